// The built-in templates, and the files that override them. A template is LANGUAGE/NAME.txt: a "Subject:" line, an
// empty line and the text. The HTML part is made from the same text and layout.html, unless LANGUAGE/NAME.html exists.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "common/base/result.hpp"
#include "tools/mail/message.hpp"
#include "tools/mail/template.hpp"

namespace gavel::mail {

class Templates {
 public:
  /// `directory` and `default_language` may be empty. An error names the file and what is wrong in it.
  static Result<Templates> load(const std::filesystem::path& directory, std::string default_language);
  /// Writes the built-in templates, but replaces no file. Returns how many it wrote.
  static Result<std::size_t> write_built_in(const std::filesystem::path& directory);

  /// The language in which a reader of `wanted` gets that template, such as "de" for "de-AT". If there is none, it is
  /// the default language, or else that of the house, or else English.
  std::string language_for(const std::string& name, const std::string& wanted, const std::string& house = {}) const;
  /// Sets the message's subject, text and HTML.
  void render(const std::string& name, const std::string& wanted_language, Values values, Message& message) const;

 private:
  const std::string* find(const std::string& path) const;

  std::map<std::string, std::string> files_;
  std::string default_language_;
};

}  // namespace gavel::mail
