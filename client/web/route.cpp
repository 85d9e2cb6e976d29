#include "client/web/route.hpp"

#include <algorithm>

#include "common/wire/shop/desk.hpp"

namespace gavel::web {
namespace {

/// Removes the first segment from a path such as "/api/sales", and returns it. It is empty at the end of the path.
std::string_view take_segment(std::string_view& path) {
  if (path.empty()) return {};
  const std::string_view segment = path.substr(1, path.find('/', 1) - 1);
  path.remove_prefix(segment.size() + 1);
  return segment;
}

/// Whether this server or the gateway sets the field, so that a visitor cannot.
bool is_filled_in(const requests::Row& row, std::string_view field) {
  if (field == "count" || field == "thing") return row.group == requests::Group::likes;
  if (field == "room" || field == "who") return row.group == requests::Group::room;
  if (field == "recorded_by" || field == "handed_over") return true;
  if (field == "account") return row.subject.type == requests::Subject::Type::name;
  constexpr std::array<std::string_view, 15> kFilled{"by",           "by_clerk",     "copies_sale", "cover",
                                                     "cover_known",  "from_level_2", "identified",  "keeps_email",
                                                     "keeps_emails", "logo",         "receipts",    "seller_accounts",
                                                     "session",      "trust",        "vouched"};
  return std::ranges::find(kFilled, field) != kFilled.end();
}

}  // namespace

std::optional<Fields> Route::match(std::span<const std::string> segments) const {
  // Each request is compared with many routes, so a mismatch allocates nothing.
  // Routes share their first segments, so the last one decides sooner.
  if (!segments.empty() && !path.ends_with('}') && !path.ends_with(segments.back())) return {};
  std::string_view rest = path;
  for (const std::string& given : segments) {
    const std::string_view wanted = take_segment(rest);
    if (wanted.empty() || (wanted.front() != '{' && wanted != given)) return {};
  }
  if (!take_segment(rest).empty()) return {};
  Fields named;
  rest = path;
  for (const std::string& given : segments)
    if (const std::string_view wanted = take_segment(rest); wanted.starts_with('{'))
      named.emplace(wanted.substr(1, wanted.size() - 2), given);
  return named;
}

bool Route::is_in_path(std::string_view field) const {
  for (auto open = path.find('{'); open != std::string_view::npos; open = path.find('{', open + 1))
    if (const auto rest = path.substr(open + 1); rest.starts_with(field) && rest.substr(field.size()).starts_with('}'))
      return true;
  return false;
}

bool Route::accepts(std::string_view field) const { return !row || !(is_in_path(field) || is_filled_in(*row, field)); }

bool Route::logs_in() const {
  return row &&
         (row->kind == desk::Enter::kKind || row->kind == desk::SignIn::kKind || row->kind == desk::SignUp::kKind ||
          row->kind == desk::SignInByLink::kKind || row->kind == desk::SignInByResetLink::kKind);
}

}  // namespace gavel::web
