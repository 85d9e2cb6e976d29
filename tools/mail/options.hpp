// The command line of gavel-mail.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "client/print/settings.hpp"
#include "tools/mail/transport.hpp"

namespace gavel::mail {

struct Options {
  enum class Action : std::uint8_t { run, store_pdfs, test, alert, write_templates };

  Action action = Action::run;
  cli::Settings settings = {};
  std::string site = {};  ///< Without a final slash.
  std::string from = {};
  std::string from_name = {};  ///< Empty for the name of the house.
  SmtpSettings smtp = {};      ///< Without a URL, messages go to `folder`.
  std::string folder = {};
  std::string templates = {};
  std::string language = {};  ///< Empty for the language of the house.
  std::string test_address = {};
  struct {
    std::string to;
    std::string subject;
    std::string text;
  } alert = {};
  std::size_t connections = 3;
  bool check_config = false;
};

/// Returns the exit code if the program has nothing more to do.
std::variant<int, Options> parse_options(int argc, char** argv);

}  // namespace gavel::mail
