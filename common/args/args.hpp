// The part of CLI11 that the programs use, behind an interface that is cheap to compile. A function without a comment
// does what the CLI11 function of the same name does.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace gavel::args {

using Words = std::vector<std::string>;
/// Returns what is wrong with a value, or an empty string.
using Check = std::function<std::string(const std::string&)>;

/// A check that the help describes.
struct Validator {
  Validator& description(std::string_view text);

  Check check;
  std::string shown;
};
struct Range : Validator {
  /// T is double, or an integer of 32 or 64 bits.
  template <class T>
  Range(T least, T most);
};
struct IsMember : Validator {
  explicit IsMember(const Words& words);
};

class Option {
 public:
  explicit Option(CLI::Option* option) : option_(option) {}

  Option* required(bool value = true);
  Option* check(const Check& check);
  Option* check(const Validator& validator);
  /// Like check(), but runs first and may change the value.
  Option* transform(const std::function<std::string(std::string&)>& change);
  Option* each(const std::function<void(std::string)>& call);
  Option* needs(Option* other);
  Option* excludes(Option* other);
  Option* delimiter(char between);
  Option* join(char between);
  Option* allow_extra_args(bool value);
  Option* envname(std::string_view name);
  Option* type_name(std::string_view name);
  Option* group(std::string_view name);
  Option* description(std::string_view text);
  Option* default_str(std::string_view text);
  Option* capture_default_str();
  /// Puts a name in front of the others, unless the option has it. A name of one letter is a short one.
  void add_name(std::string_view name);
  /// Sets the option as if the words had been typed. Returns what is wrong with them, or an empty string.
  std::string supply(const Words& words);

  std::string get_name() const;
  const Words& get_snames() const;
  const Words& get_lnames() const;
  bool check_lname(std::string_view name) const;
  std::string get_type_name() const;
  std::string get_description() const;
  std::string get_default_str() const;
  std::string get_envname() const;
  bool get_positional() const;
  bool get_required() const;
  bool takes_value() const;
  std::size_t count() const;
  const Words& results() const;
  /// T is bool, double, std::int64_t, std::string or Words.
  template <class T>
  T as() const;

 private:
  CLI::Option* option_;
};

/// Why the program must not run the line that it was given.
struct Stop {
  /// `answered`: the help or the version has been printed.
  enum class Reason : std::uint8_t { answered, missing, extra, invalid };
  bool is_error() const { return reason != Reason::answered; }
  /// Prints an error as CLI11 does. Returns the exit code.
  int report() const;

  Reason reason;
  std::string message;
};

/// A program or one of its subcommands.
class Command {
 public:
  using Variable = std::variant<std::string*, Words*, double*, int*, std::vector<int>*, std::int64_t*, std::uint16_t*,
                                std::uint32_t*, std::uint64_t*, std::vector<std::uint64_t>*,
                                std::optional<std::uint16_t>*, std::optional<std::uint32_t>*>;
  /// Returns the help of a command that was called as `path`.
  using Formatter = std::string (*)(const Command& command, const std::string& path);

  explicit Command(std::string_view description = {}, std::string_view name = {});
  Command(const Command&) = delete;
  Command& operator=(const Command&) = delete;
  ~Command();

  /// Creates an object that lives as long as this command, such as the values of its options. Each parse starts with
  /// the value that the object had before the first one.
  template <class T, class... Arguments>
  T* keep(Arguments... arguments) {
    auto* value = new T(arguments...);
    kept_.push_back({{value, destroy<T>}, {new T(*value), destroy<T>}, assign<T>});
    return value;
  }

  Command* add_subcommand(std::string_view name, std::string_view description);
  template <class T>
  Option* add_option(std::string_view names, T& variable, std::string_view help = {}) {
    return bind(names, &variable, help);
  }
  /// T is std::string or std::size_t.
  template <class T>
  Option* add_option_function(std::string_view names, const std::function<void(const T&)>& call, std::string_view help);
  Option* add_flag(std::string_view names);
  Option* add_flag(std::string_view names, bool& variable, std::string_view help);
  Option* add_flag(std::string_view names, std::string& variable, std::string_view help);
  Option* add_flag_callback(std::string_view names, const std::function<void()>& call, std::string_view help);
  void remove_option(std::string_view name);
  void set_help_flag(std::string_view names, std::string_view help);
  void set_version_flag(std::string_view names, std::string_view version,
                        std::string_view help = "Display program version information and exit");
  Command* require_subcommand(std::size_t least, std::size_t most = 1);
  Command* fallthrough();
  void alias(std::string_view name);
  void footer(std::string_view text);
  Command* hide();
  void formatter(Formatter format) { format_ = format; }
  void callback(const std::function<void()>& call);
  void preparse_callback(const std::function<void(std::size_t)>& call);

  /// Both read "010" as 10, not as an octal number. The second also reads "[a, b]" as one word, not as a list.
  std::optional<Stop> parse(int argc, const char* const* argv);
  std::optional<Stop> parse(Words words);
  /// The innermost command of the parsed line.
  const Command& chosen() const;
  /// The words of the parsed line that no command accepted.
  Words remaining() const;
  std::size_t count(std::string_view option) const;

  const std::string& get_name() const;
  /// The names from the program down to this command: "gavel room add".
  std::string path() const;
  std::string usage(const std::string& path) const;
  std::string get_description() const;
  std::string get_footer() const;
  bool is_hidden() const;
  Command* get_parent() const { return parent_; }
  const std::vector<Command*>& subcommands() const { return subcommands_; }
  std::vector<Option*> get_options() const;
  /// Both return null if nothing has that name.
  Command* find_subcommand(std::string_view name) const;
  Option* find_option(std::string_view name) const;

 private:
  struct Kept {
    std::unique_ptr<void, void (*)(void*)> value;
    std::unique_ptr<void, void (*)(void*)> initial;
    void (*assign)(void* to, const void* from);
  };
  template <class T>
  static void destroy(void* object) {
    delete static_cast<T*>(object);
  }
  template <class T>
  static void assign(void* to, const void* from) {
    *static_cast<T*>(to) = *static_cast<const T*>(from);
  }

  Command(std::shared_ptr<CLI::App> app, Command* parent);
  void remember_defaults();
  void restore_defaults();
  Option* bind(std::string_view names, Variable variable, std::string_view help);
  Option* wrap(CLI::Option* option) const;
  std::optional<Stop> parse_reversed(Words words);

  std::shared_ptr<CLI::App> app_;
  Command* parent_ = nullptr;
  std::vector<Command*> subcommands_;
  std::vector<std::unique_ptr<Command>> owned_;
  mutable std::map<CLI::Option*, Option> options_;
  std::vector<Kept> kept_;
  std::vector<CLI::Option*> required_;  ///< One option can make another optional, but only for its own line.
  bool has_parsed_ = false;
  Formatter format_ = nullptr;
};

/// For a callback: stops the parser with "`what` is required".
[[noreturn]] void fail_required(const std::string& what);
/// Reads a number in the way that an unsigned option does.
std::optional<std::uint64_t> read_unsigned(const std::string& text);

}  // namespace gavel::args
