// cluster profile.
#include <algorithm>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/photo_import.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/requests/directory.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::cli {
namespace {

/// The two pages go in commands of their own, because both together may not fit into one.
std::vector<directory::SetHouseProfile> typed_changes(Context& context, const TypedWords& typed) {
  const auto line = [&typed](const char* option) -> std::optional<std::string> {
    if (!typed.has(option)) return std::nullopt;
    return typed[option] == "none" ? "" : sheet::tidied(typed[option], '\n');
  };
  std::vector<directory::SetHouseProfile> changes{
      {line("--name"), line("--tagline"), line("--colour"), line("--address"), line("--email"), line("--phone")}};
  // A shell takes "#" for the start of a comment, so it may be left out.
  if (auto& colour = changes.front().colour; colour && colour->size() == 6 && !colour->starts_with('#'))
    colour->insert(0, 1, '#');
  if (typed.has("--legal")) changes.push_back({.legal = text_in_file(typed, "--legal")});
  if (typed.has("--privacy")) changes.push_back({.privacy = text_in_file(typed, "--privacy")});
  for (const auto& change : changes) typed_right({}, changed_profile({}, change, {}));
  changes.front().remove_logo = typed["--logo"] == "none";
  if (typed.has("--logo") && typed["--logo"] != "none")
    changes.front().logo = upload_photo(context, typed["--logo"], changes.front().receipts, true);
  return changes;
}

void show_profile(Context& context, const directory::HouseProfile& profile) {
  const Row all = SaleRow()
                      .text("name", profile.name)
                      .text("tagline", profile.tagline)
                      .text("colour", profile.colour)
                      .text("logo", !profile.logo                ? ""
                                    : profile.logo->name.empty() ? "set"
                                                                 : profile.logo->name)
                      .text("address", profile.address)
                      .text("email", profile.email)
                      .text("phone", profile.phone)
                      .text("legal", profile.legal)
                      .text("privacy", profile.privacy)
                      .row;
  Row brief = all;
  if (!profile.address.empty()) brief["address"] = joined(sheet::split_at(profile.address, "\n"));
  if (!profile.legal.empty()) brief["legal"] = plural(profile.legal.size(), "byte");
  if (!profile.privacy.empty()) brief["privacy"] = plural(profile.privacy.size(), "byte");
  const std::string text = as_lines(brief, "name tagline colour logo address email phone legal privacy");
  context.output().record(
      all, text.empty() ? "the house has no profile yet. Start with: gavel cluster profile --name NAME" : text);
}

void run_profile(Context& context, const TypedWords& typed) {
  if (std::ranges::any_of(typed.words, [](const auto& word) { return !word.second.empty(); })) {
    for (const auto& change : typed_changes(context, typed)) need(context.cluster().call(change));
  }
  show_profile(context, need(context.cluster().call(directory::AskHouseProfile{})).profile);
}

}  // namespace

std::string text_in_file(const TypedWords& typed, const char* option) {
  if (typed[option] == "none") return {};
  const Bytes bytes = typed_right(option, sheet::read_file(typed[option], std::size_t{1} << 20U));
  std::string text = sheet::tidied(typed_right(option, unicode::decode_text(bytes)), '\n');
  if (text.empty())
    fail_with(Exit::usage, std::string(option) + ": " + harmless(typed[option]) + " is empty. To clear the text, use " +
                               option + " none");
  return text;
}

void add_profile_command(args::Command& cluster, Context& context) {
  SaleCommand(cluster, context, run_profile, "profile",
              "Show or change the auction house's public profile; the value 'none' clears a field",
              "cluster profile\ncluster profile --name \"Moor Auctions\" --colour 1f4d3a --logo logo.png\n"
              "cluster profile --legal legal.txt --privacy privacy.txt")
      .takes("--name TEXT", "Set the name in the header and the title of every page")
      .takes("--tagline TEXT", "Set the line below the name")
      .takes("--colour RRGGBB", "Set the colour of the banner and the footer, as six hexadecimal digits")
      .takes("--logo FILE", "Set the logo from a picture file. A PNG keeps its transparency")
      .takes("--address TEXT", "Set the postal address, which may have several lines")
      .takes("--email ADDRESS", "Set the contact email address")
      .takes("--phone NUMBER", "Set the contact phone number")
      .takes("--legal FILE", "Set the legal notice from a text file")
      .takes("--privacy FILE", "Set the privacy policy from a text file");
}

}  // namespace gavel::cli
