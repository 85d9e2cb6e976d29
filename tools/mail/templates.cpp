#include "tools/mail/templates.hpp"

#include <algorithm>
#include <fstream>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/base/bounded_file.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::mail {
namespace {

constexpr std::string_view kSubject = "Subject: ";
constexpr std::string_view kContent = "{{content}}";
constexpr const char* kLayout = "layout.html";

std::map<std::string, std::string> built_in_templates() {
  return {
#include "built_in_templates.inc"
  };
}

/// Every value appears in a built-in template, except for these.
std::set<std::string> known_names() {
  std::set<std::string> names{"site_url", "sale_url", "sale", "house_phone", "house_email", "account", "picture_url"};
  for (const auto& [path, source] : built_in_templates()) names.merge(names_in(source).value());
  return names;
}

Result<void> check_template(const std::filesystem::path& path, const std::string& source) {
  static const std::set<std::string> kKnownNames = known_names();
  static const auto kBuiltIn = built_in_templates();
  const bool is_message = path.extension() == ".txt" && path.stem() != "footer";
  const bool is_named =
      std::distance(path.begin(), path.end()) == 2 && kBuiltIn.contains("en/" + path.stem().string() + ".txt");
  if (!is_named && path != kLayout)
    return fail("no message has this name; expected LANGUAGE/NAME.txt, such as en/outbid.txt");
  const auto names = names_in(source);
  if (!names) return fail(names.error().message);
  for (const std::string& name : *names)
    if (!kKnownNames.contains(name)) return fail("there is no value {{" + name + "}}; check its spelling");
  if (path == kLayout && source.find(kContent) == std::string::npos) return fail("the layout must contain {{content}}");
  if (!is_message) return {};
  const auto end = source.find('\n');
  if (!source.starts_with(kSubject) || end == std::string::npos || source.compare(end, 2, "\n\n") != 0)
    return fail("the file must begin with a \"Subject: \" line and an empty line");
  if (!names_in(source.substr(0, end))) return fail("line 1: a section of the subject must end in the same line");
  return {};
}

}  // namespace

Result<Templates> Templates::load(const std::filesystem::path& directory, std::string default_language) {
  namespace fs = std::filesystem;
  Templates templates;
  templates.files_ = built_in_templates();
  std::error_code error;
  auto entry =
      directory.empty() ? fs::recursive_directory_iterator() : fs::recursive_directory_iterator(directory, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    const fs::path& path = entry->path();
    if (path.extension() != ".txt" && path.extension() != ".html") continue;
    if (!fs::is_regular_file(path)) return fail("cannot read the template " + path.string());
    const auto bytes = read_bounded_file(path);
    if (!bytes) return tl::unexpected(bytes.error());
    auto text = unicode::decode_text(*bytes);
    if (!text) return fail("invalid template " + path.string() + ": " + text.error().message);
    std::string source = *std::move(text);
    if (!source.ends_with('\n')) source += '\n';
    const fs::path name = path.lexically_relative(directory);
    if (const auto checked = check_template(name, source); !checked)
      return fail("invalid template " + path.string() + ": " + checked.error().message);
    templates.files_[name.string()] = std::move(source);
  }
  if (error) return fail("cannot read the templates in " + directory.string() + ": " + error.message());
  const auto next = templates.files_.lower_bound(default_language + "/");
  if (!default_language.empty() && (next == templates.files_.end() || !next->first.starts_with(default_language + "/")))
    return fail("there are no templates for the language " + default_language +
                "; use en or de, or add them with --templates");
  templates.default_language_ = std::move(default_language);
  return templates;
}

Result<std::size_t> Templates::write_built_in(const std::filesystem::path& directory) {
  std::size_t written = 0;
  for (const auto& [name, source] : built_in_templates()) {
    const auto path = directory / name;
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    if (std::filesystem::exists(path, error)) continue;
    std::ofstream file(path, std::ios::binary);
    if (!(file << source << std::flush))
      return fail("cannot write " + path.string() + "; check the directory's permissions");
    ++written;
  }
  return written;
}

const std::string* Templates::find(const std::string& path) const {
  const auto found = files_.find(path);
  return found == files_.end() ? nullptr : &found->second;
}

std::string Templates::language_for(const std::string& name, const std::string& wanted,
                                    const std::string& house) const {
  const std::string file = "/" + name + ".txt";
  for (std::string language : {wanted, default_language_, house}) {
    if (find(language + file)) return language;
    language = lower_case(language.substr(0, language.find_first_of("-_")));
    if (find(language + file)) return language;
  }
  return "en";
}

void Templates::render(const std::string& name, const std::string& wanted_language, Values values,
                       Message& message) const {
  const std::string language = language_for(name, wanted_language);
  const std::string& source = files_.at(language + "/" + name + ".txt");
  const auto end = source.find('\n');
  const std::string body = source.substr(end + 2);
  const std::string footer_path = language_for("footer", language) + "/footer";
  const std::string& footer = files_.at(footer_path + ".txt");
  values.fields["language"] = language;
  message.subject = fill(source.substr(kSubject.size(), end - kSubject.size()), values, Markup::text);
  values.fields["subject"] = message.subject;
  message.text = fill(body + "\n" + footer, values, Markup::text);

  const auto as_html = [this](const std::string& path, const std::string& text, bool is_body) {
    const std::string* own = find(path + ".html");
    return own ? *own : html_template_from(text, is_body);
  };
  std::string page = files_.at(kLayout);
  constexpr std::string_view kFooter = "{{footer}}";
  if (const auto at = page.find(kFooter); at != std::string::npos)
    page.replace(at, kFooter.size(), as_html(footer_path, footer, false));
  page.replace(page.find(kContent), kContent.size(), as_html(language + "/" + name, body, true));
  message.html = fill(page, values, Markup::html);
}

}  // namespace gavel::mail
