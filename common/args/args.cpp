#include "common/args/args.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <iterator>
#include <utility>

#include "common/base/typed_words.hpp"

namespace gavel::args {

using std::string;
using std::string_view;

namespace {

/// CLI11 2.4 ignores an environment variable that fails its check, so a typo would select the default. This throws.
void check_environment(CLI::App& app) {
  for (CLI::Option* option : app.get_options()) {
    const char* value = std::getenv(option->get_envname().c_str());
    if (option->count() == 0 && value != nullptr && *value != '\0') option->add_result(string(value))->run_callback();
  }
  for (CLI::App* command : app.get_subcommands()) check_environment(*command);
}

Validator validator_of(const CLI::Validator& validator) { return {validator, validator.get_description()}; }

/// A number without trailing zeros after its decimal point.
template <class T>
string short_number(T number) {
  string text = std::to_string(number);
  if (const auto point = text.find('.'); point != string::npos) {
    const auto last = text.find_last_not_of('0');
    text.erase(last == point ? point : last + 1);
  }
  return text;
}

/// Prints "N=16 (from 1 to 10000)" where CLI11 prints "UINT:INT in [1 - 10000]=16".
class PlainTypesFormatter : public CLI::Formatter {
 public:
  string make_option_opts(const CLI::Option* option) const override {
    string text = CLI::Formatter::make_option_opts(option);
    const string type = option->get_type_name();
    if (type.empty() || !text.starts_with(" " + type)) return text;
    const auto [name, range] = name_and_range(type);
    if (!range.empty()) text.insert(std::min(text.find(" (Env:"), text.size()), " (" + range + ")");
    return text.replace(1, type.size(), name);
  }

 private:
  static std::pair<string, string> name_and_range(const string& type) {
    string name = type.substr(0, type.find(':'));
    const string check = type.substr(name.size());
    if (name == "UINT" || name == "INT" || name == "FLOAT") name = "N";
    if (check.starts_with(":{")) return {check.substr(1), ""};
    if (check.starts_with(":from ")) return {name, check.substr(1)};
    if (check.find(" in [") == string::npos) return {name + check, ""};
    const auto first = check.find('[') + 1;
    return {name, "from " + CLI::detail::find_and_replace(check.substr(first, check.find(']') - first), " - ", " to ")};
  }
};

}  // namespace

Validator& Validator::description(string_view text) { return shown = text, *this; }

template <class T>
Range::Range(T least, T most) : Validator(validator_of(CLI::Range(least, most))) {
  check = [in_range = check, bounds = short_number(least) + " to " + short_number(most)](const string& value) {
    return in_range(value).empty() ? string() : "'" + value + "' is not a number from " + bounds;
  };
}
template Range::Range(std::int32_t, std::int32_t);
template Range::Range(std::uint32_t, std::uint32_t);
template Range::Range(std::int64_t, std::int64_t);
template Range::Range(std::uint64_t, std::uint64_t);
template Range::Range(double, double);

IsMember::IsMember(const Words& words) : Validator(validator_of(CLI::IsMember(Words(words)))) {
  check = [words](const string& value) {
    if (std::ranges::find(words, value) != words.end()) return string();
    return "'" + value + "' is not a valid choice; use one of " + CLI::detail::join(words, ", ");
  };
}

Option* Option::required(bool value) { return option_->required(value), this; }
Option* Option::check(const Check& check) { return option_->check(check), this; }
Option* Option::check(const Validator& validator) { return option_->check(validator.check, validator.shown), this; }
Option* Option::transform(const std::function<string(string&)>& change) {
  return option_->transform(CLI::Validator(change, "")), this;
}
Option* Option::each(const std::function<void(string)>& call) { return option_->each(call), this; }
Option* Option::needs(Option* other) { return option_->needs(other->option_), this; }
Option* Option::excludes(Option* other) { return option_->excludes(other->option_), this; }
Option* Option::delimiter(char between) { return option_->delimiter(between), this; }
Option* Option::join(char between) { return option_->join(between), this; }
Option* Option::allow_extra_args(bool value) { return option_->allow_extra_args(value), this; }
Option* Option::envname(string_view name) { return option_->envname(string(name)), this; }
Option* Option::type_name(string_view name) { return option_->type_name(string(name)), this; }
Option* Option::group(string_view name) { return option_->group(string(name)), this; }
Option* Option::description(string_view text) { return option_->description(string(text)), this; }
Option* Option::default_str(string_view text) { return option_->default_str(string(text)), this; }
Option* Option::capture_default_str() { return option_->capture_default_str(), this; }

void Option::add_name(string_view name) {
  // CLI11 has no call that adds a name to an option. The option itself is not const, so the cast is safe.
  auto& names = const_cast<Words&>(name.size() == 1 ? get_snames() : get_lnames());
  if (std::ranges::find(names, name) == names.end()) names.insert(names.begin(), string(name));
}

string Option::supply(const Words& words) {
  try {
    for (const string& word : words) option_->add_result(word);
    option_->run_callback();
    return {};
  } catch (const CLI::Error& error) {
    const string why = error.what();
    const string name = get_name() + ": ";
    return why.starts_with(name) ? why.substr(name.size()) : why;
  }
}

string Option::get_name() const { return option_->get_name(); }
const Words& Option::get_snames() const { return option_->get_snames(); }
const Words& Option::get_lnames() const { return option_->get_lnames(); }
bool Option::check_lname(string_view name) const { return option_->check_lname(string(name)); }
string Option::get_type_name() const { return option_->get_type_name(); }
string Option::get_description() const { return option_->get_description(); }
string Option::get_default_str() const { return option_->get_default_str(); }
string Option::get_envname() const { return option_->get_envname(); }
bool Option::get_positional() const { return option_->get_positional(); }
bool Option::get_required() const { return option_->get_required(); }
bool Option::takes_value() const { return option_->get_items_expected_max() > 0; }
std::size_t Option::count() const { return option_->count(); }
const Words& Option::results() const { return option_->results(); }

template <class T>
T Option::as() const {
  return option_->as<T>();
}
template bool Option::as() const;
template double Option::as() const;
template std::int64_t Option::as() const;
template string Option::as() const;
template Words Option::as() const;

int Stop::report() const {
  if (!is_error()) return 0;
  std::cerr << message << "\nRun with --help for more information.\n";
  return 2;
}

Command::Command(string_view description, string_view name)
    : app_(std::make_shared<CLI::App>(string(description), string(name))) {
  app_->formatter(std::make_shared<PlainTypesFormatter>());
}
Command::Command(std::shared_ptr<CLI::App> app, Command* parent) : app_(std::move(app)), parent_(parent) {}
Command::~Command() = default;

void Command::remember_defaults() {
  for (const Kept& kept : kept_) kept.assign(kept.initial.get(), kept.value.get());
  required_ = app_->get_options([](CLI::Option* option) { return option->get_required(); });
  for (Command* command : subcommands_) command->remember_defaults();
}

void Command::restore_defaults() {
  for (const Kept& kept : kept_) kept.assign(kept.value.get(), kept.initial.get());
  for (CLI::Option* option : required_) option->required();
  for (Command* command : subcommands_) command->restore_defaults();
}

Option* Command::wrap(CLI::Option* option) const {
  return option == nullptr ? nullptr : &options_.try_emplace(option, option).first->second;
}

Command* Command::add_subcommand(string_view name, string_view description) {
  const auto added = app_->get_subcommand_ptr(app_->add_subcommand(string(name), string(description)));
  return subcommands_.emplace_back(owned_.emplace_back(new Command(added, this)).get());
}

Option* Command::bind(string_view names, Variable variable, string_view help) {
  const string name(names);
  const string about(help);
  return wrap(std::visit([&](auto* value) { return app_->add_option(name, *value, about); }, variable));
}

template <class T>
Option* Command::add_option_function(string_view names, const std::function<void(const T&)>& call, string_view help) {
  return wrap(app_->add_option_function<T>(string(names), call, string(help)));
}
template Option* Command::add_option_function(string_view, const std::function<void(const string&)>&, string_view);
template Option* Command::add_option_function(string_view, const std::function<void(const std::size_t&)>&, string_view);

Option* Command::add_flag(string_view names) { return wrap(app_->add_flag(string(names))); }
Option* Command::add_flag(string_view names, bool& variable, string_view help) {
  return wrap(app_->add_flag(string(names), variable, string(help)));
}
Option* Command::add_flag(string_view names, string& variable, string_view help) {
  return wrap(app_->add_flag(string(names), variable, string(help)));
}
Option* Command::add_flag_callback(string_view names, const std::function<void()>& call, string_view help) {
  return wrap(app_->add_flag_callback(string(names), call, string(help)));
}
void Command::remove_option(string_view name) { app_->remove_option(app_->get_option(string(name))); }
void Command::set_help_flag(string_view names, string_view help) { app_->set_help_flag(string(names), string(help)); }
void Command::set_version_flag(string_view names, string_view version, string_view help) {
  app_->set_version_flag(string(names), string(version), string(help));
}
Command* Command::require_subcommand(std::size_t least, std::size_t most) {
  return app_->require_subcommand(least, most), this;
}
Command* Command::fallthrough() { return app_->fallthrough(), this; }
void Command::alias(string_view name) { app_->alias(string(name)); }
void Command::footer(string_view text) { app_->footer(string(text)); }
Command* Command::hide() { return app_->group(""), this; }
void Command::callback(const std::function<void()>& call) { app_->callback(call); }
void Command::preparse_callback(const std::function<void(std::size_t)>& call) { app_->preparse_callback(call); }

std::optional<Stop> Command::parse(int argc, const char* const* argv) {
  return parse_reversed({std::reverse_iterator(argv + argc), std::reverse_iterator(argv + std::min(argc, 1))});
}
std::optional<Stop> Command::parse(Words words) { return parse_reversed(words_to_parse(std::move(words))); }

std::optional<Stop> Command::parse_reversed(Words words) {
  using enum Stop::Reason;
  if (!std::exchange(has_parsed_, true)) {
    take_words_as_typed(*app_);
    app_->parse_complete_callback([this] { check_environment(*app_); });
    remember_defaults();
  }
  restore_defaults();
  try {
    app_->parse(std::move(words));
    return {};
  } catch (const CLI::RequiredError& error) {
    return Stop{missing, error.what()};
  } catch (const CLI::ExtrasError& error) {
    return Stop{extra, error.what()};
  } catch (const CLI::CallForHelp&) {
    std::cout << (format_ == nullptr ? app_->help() : format_(chosen(), chosen().path()));
  } catch (const CLI::CallForVersion& version) {
    std::cout << version.what() << std::endl;
  } catch (const CLI::ParseError& error) {
    return Stop{invalid, error.what()};
  }
  return Stop{answered, {}};
}

const Command& Command::chosen() const {
  const auto parsed = app_->get_subcommands();
  return parsed.empty() ? *this : find_subcommand(parsed.front()->get_name())->chosen();
}
Words Command::remaining() const { return app_->remaining(true); }
std::size_t Command::count(string_view option) const { return app_->count(string(option)); }

const string& Command::get_name() const { return app_->get_name(); }
string Command::path() const {
  const string above = parent_ == nullptr ? "" : parent_->path();
  return above.empty() ? get_name() : above + " " + get_name();
}
string Command::usage(const string& path) const {
  CLI::Formatter plain;
  plain.label("SUBCOMMAND", "COMMAND");
  return plain.make_usage(app_.get(), path);
}
string Command::get_description() const { return app_->get_description(); }
string Command::get_footer() const { return app_->get_footer(); }
bool Command::is_hidden() const { return app_->get_group().empty(); }

std::vector<Option*> Command::get_options() const {
  std::vector<Option*> all;
  for (CLI::Option* option : app_->get_options()) all.push_back(wrap(option));
  return all;
}

Command* Command::find_subcommand(string_view name) const {
  for (Command* command : subcommands_)
    if (command->app_->check_name(string(name))) return command;
  return nullptr;
}
Option* Command::find_option(string_view name) const { return wrap(app_->get_option_no_throw(string(name))); }

void fail_required(const string& what) { throw CLI::RequiredError(what); }

std::optional<std::uint64_t> read_unsigned(const string& text) {
  std::uint64_t number = 0;
  return CLI::detail::lexical_cast(text, number) ? std::optional(number) : std::nullopt;
}

}  // namespace gavel::args
