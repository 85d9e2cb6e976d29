#include "tools/sniffer/rows/row_text.hpp"

#include <algorithm>

#include "client/screen/frame.hpp"
#include "common/base/print.hpp"
#include "common/requests/row.hpp"
#include "common/wire/cursor.hpp"
#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/shop/desk.hpp"
#include "tools/sniffer/diagnosis/diagnosis.hpp"
#include "tools/sniffer/message/body_json.hpp"
#include "tools/sniffer/message/contents.hpp"
#include "tools/sniffer/message/public_fields.hpp"
#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/view/lines.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kLongestRowText = 200;
constexpr std::size_t kMostLotsInRow = 100;

std::string clipped_for_row(const std::string& text) {
  if (text.size() <= kLongestRowText) return text;
  return screen::displayable(text.substr(0, kLongestRowText)) + "…";
}

/// Empty if the field is private or absent.
std::string public_text(const cli::Row& fields, const char* name) {
  const auto found = fields.find(name);
  const std::string text = found == fields.end() ? "" : cli::cell(*found);
  return text == kPrivate ? "" : text;
}

/// A row's own wording for a common request. It leaves out what `fields` lacks. Empty for other requests.
std::string row_phrase(std::uint64_t type, const cli::Row& fields) {
  const auto part = [&fields](const char* before, const char* name, const char* after = "") {
    const std::string text = public_text(fields, name);
    return text.empty() ? text : before + text + after;
  };
  switch (type) {
    case wire::kHealthCheck:
      return "health check";
    case auction::AskShow::kKind:
      return "read the auction";
    case desk::Enrol::kKind:
      return "create an account";
    case desk::Enter::kKind:
      return "log in";
    case sale::Enrol::kKind:
      return "register to bid";
    case directory::AddItem::kKind:
      return "add item" + part(" ", "id");
    case directory::StartAuction::kKind:
      return "start auction" + part(" ", "item");
    case directory::AddSale::kKind:
      return "create a sale";
    case directory::OpenStanding::kKind:
      return "open group" + part(" ", "name");
    case auction::Join::kKind:
      return "join the auction";
    case auction::Leave::kKind:
      return "leave the auction";
    case chat::Say::kKind:
      return "chat" + part(" \"", "text", "\"") + part(" in ", "room");
    case chat::Enter::kKind:
      return "enter room" + part(" ", "room");
    case chat::Leave::kKind:
      return "leave room" + part(" ", "room");
    case chat::Stay::kKind:
      return "stay in room" + part(" ", "room");
    case likes::Like::kKind:
      return "like" + part(" ", "thing") + (public_text(fields, "count") == "1" ? "" : part(" x", "count"));
    default:
      return {};
  }
}

/// A filter examines every bid under load, so bids avoid the conversion to JSON.
CommandSummary summarize_auction_bid(const Bytes& command) {
  const Schema& schema = *schema_of_kind(auction::Bid::kKind);
  static const bool kIsPublic = is_public(schema, "bidder") && is_public(schema, "amount");
  const wire::Decoded<auction::Command> decoded(command);
  const auto* bid = decoded.get_if<auction::Bid>();
  if (bid == nullptr || !kIsPublic) return {};
  const std::string bidder = clipped_for_row(cli::harmless(bid->bidder));
  return {.who = bidder, .text = "bid " + format_amount(bid->amount), .bidder = bidder};
}

/// It reads only the first two fields, because the erased ones after them no longer decode.
CommandSummary summarize_sale_bid(const Bytes& command) {
  const Schema& schema = *schema_of_kind(sale::Bid::kKind);
  static const bool kIsPublic = is_public(schema, schema.field(0)) && is_public(schema, schema.field(1));
  wire::Cursor cursor(command);
  std::size_t elements = 0;
  BytesView lot;
  BytesView name;
  if (!kIsPublic || !cursor.array(elements) || !cursor.skip() || !cursor.array(elements) || !cursor.bin(lot) ||
      !cursor.bin(name))
    return {};
  const std::string bidder = clipped_for_row(cli::harmless(std::string(name)));
  const std::string number = clipped_for_row(cli::harmless(std::string(lot)));
  return {
      .who = bidder.empty() ? "(floor)" : bidder, .text = "bid on lot " + number, .bidder = bidder, .lots = {number}};
}

CommandSummary summarize_close(const cli::Row& fields) {
  const cli::Row outcome = fields.value("outcome", cli::Row::object());
  if (!outcome.contains("winner") || outcome["winner"].is_null()) return {.text = "ends unsold"};
  const std::string winner = clipped_for_row(public_text(outcome, "winner"));
  const std::string price = public_text(outcome, "price");
  return {.who = winner, .text = "wins at " + price.substr(0, price.find(' ')), .bidder = winner};
}

std::string member_changes_text(const RequestRow& row, const Names& names) {
  std::vector<std::string> clauses;
  for (const MemberChange& change : row.changes) {
    std::vector<std::string> nodes;
    for (const Uid node : change.nodes) nodes.push_back(names.node(node));
    std::ranges::sort(nodes, cli::counts_before);
    clauses.push_back(std::string(change.verb).append(" ").append(cli::joined(nodes, " ")));
  }
  return cli::joined(clauses);
}

std::string request_cell(const RequestRow& row, const Names& names) {
  if (!row.changes.empty()) return member_changes_text(row, names);
  if (row.kind == RequestRow::Kind::session) return "open a session";
  if (row.kind == RequestRow::Kind::election) {
    if (!row.previous_leader) return "becomes leader";
    return row.previous_leader == row.term.uid ? "stays leader" : "replaces " + names.node(row.previous_leader);
  }
  if (const std::string& text = summary_of(row, names).text; !text.empty()) {
    if (row.type != chat::Say::kKind) return text;
    const std::string own_room = " in " + names.group(row.group);
    return text.ends_with(own_room) ? text.substr(0, text.size() - own_room.size()) : text;
  }
  if (row.type == auction::Bid::kKind || row.type == sale::Bid::kKind) return "bid";
  if (std::string phrase = row_phrase(row.type, {}); !phrase.empty()) return phrase;
  const Schema* schema = schema_of_kind(row.type);
  if (schema == nullptr && row.type != 0) return "kind " + std::to_string(row.type);
  if (schema == nullptr) return row.kind == RequestRow::Kind::command ? "command" : "request";
  return (requests::row_of(row.type).mode == requests::Mode::query ? "read " : "") + std::string(schema->short_name());
}

std::string result_cell(const RequestRow& row) {
  if (!row.outcome.empty()) return std::string(row.outcome);
  if (row.state == RequestRow::State::waiting) return "waiting";
  if (row.kind == RequestRow::Kind::election) return "elected";
  if (row.kind == RequestRow::Kind::close) return "closed";
  if (row.kind == RequestRow::Kind::members || row.follows_log)
    return row.state == RequestRow::State::settled ? "committed" : "no commit seen";
  if (!row.status) return "no response seen";
  if (row.is_in_doubt && row.status != wire::AnswerStatus::ok) return "outcome unknown";
  if (!row.refusal.empty()) return "refused (" + cli::harmless(row.refusal) + ")";
  switch (*row.status) {
    case wire::AnswerStatus::ok:
      break;
    case wire::AnswerStatus::busy:
      return "busy";
    case wire::AnswerStatus::unknown_group:
      return "unknown group";
    case wire::AnswerStatus::lost:
      return "outcome unknown";
    case wire::AnswerStatus::expired:
    case wire::AnswerStatus::stale:
      return "session expired";
    case wire::AnswerStatus::malformed:
      return "refused (malformed)";
    case wire::AnswerStatus::forbidden:
      return "refused (forbidden)";
    case wire::AnswerStatus::needs_log_in:
      return "refused (no login)";
  }
  return row.has_verdict ? "accepted" : "answered";
}

std::string took_cell(Duration took) {
  if (took < 1ms) return "<1 ms";
  if (took < 1s) return std::to_string(took / 1ms) + " ms";
  return std::to_string(took / 1s) + "." + std::to_string(took / 100ms % 10) + " s";
}

RowCells cells_without_times(const RequestRow& row, const Names& names) {
  return {std::string(),
          row.is_group_event() && row.kind != RequestRow::Kind::close ? names.node(row.term.uid)
                                                                      : summary_of(row, names).who,
          request_cell(row, names),
          names.group(row.group),
          row.via ? names.node(row.via) : "",
          row.index ? std::to_string(row.index.value) : "",
          result_cell(row),
          std::string(),
          names.label(row.client)};
}

}  // namespace

CommandSummary summarize_command(const Bytes& command, const Names& names) {
  const std::uint64_t type = wire::claimed_kind(command).value_or(0);
  if (type == auction::Bid::kKind) return summarize_auction_bid(command);
  if (type == sale::Bid::kKind) return summarize_sale_bid(command);
  const cli::Row fields = fields_as_json(command, names);
  if (fields.is_null()) return {};
  if (type == directory::AuctionClosed::kKind) return summarize_close(fields);
  const std::string phrase = row_phrase(type, fields);
  CommandSummary summary{.text = clipped_for_row(phrase.empty() ? words_for_message(command, names) : phrase),
                         .bidder = clipped_for_row(public_text(fields, "bidder"))};
  if (const auto speaker = fields.find("who"); speaker != fields.end())
    summary.who = clipped_for_row(public_text(*speaker, "name"));
  else if (type == auction::Join::kKind || type == auction::Leave::kKind)
    summary.who = clipped_for_row(public_text(fields, "name"));
  else
    summary.who = summary.bidder;
  if (fields.contains("lot") || fields.contains("lots"))
    for (const Bytes& lot : lots_in(command))
      if (summary.lots.size() < kMostLotsInRow) summary.lots.push_back(clipped_for_row(lot));
  return summary;
}

const CommandSummary& summary_of(const RequestRow& row, const Names& names) {
  static const CommandSummary kUnknown;
  if (!row.summary && !row.command.empty())
    row.summary = std::make_unique<CommandSummary>(summarize_command(row.command, names));
  return row.summary ? *row.summary : kUnknown;
}

RowCells row_headings() { return {"TIME", "WHO", "REQUEST", "GROUP", "VIA", "INDEX", "RESULT", "TOOK", "CLIENT"}; }

RowCells cells_of(const RequestRow& row, const Names& names) {
  RowCells cells = cells_without_times(row, names);
  cells[row_column::time] = shown_second(row.at);
  if (row.took) cells[row_column::took] = took_cell(*row.took);
  return cells;
}

cli::Ink ink_of_cell(const RequestRow& row, std::size_t column) {
  if (column == row_column::time || (is_routine(row) && row.changes.empty())) return cli::Ink::faint;
  if (row.kind == RequestRow::Kind::connection) return cli::Ink::warning;
  if (row.kind == RequestRow::Kind::election || row.kind == RequestRow::Kind::close) return cli::Ink::strong;
  if (column != row_column::result) return cli::Ink::plain;
  if (row.state != RequestRow::State::settled) return cli::Ink::warning;
  if (row.is_group_event() || row.follows_log) return cli::Ink::plain;
  if (row.status != wire::AnswerStatus::ok || !row.refusal.empty()) return cli::Ink::bad;
  return row.has_verdict ? cli::Ink::good : cli::Ink::plain;
}

std::string searchable_text(const RequestRow& row, const Names& names) {
  std::string text;
  for (const std::string& cell : cells_without_times(row, names))
    if (!cell.empty()) text.append(text.empty() ? "" : " ").append(cell);
  return text;
}

cli::Row row_as_json(const RequestRow& row, const Names& names) {
  constexpr std::array kKindNames{"command", "read",       "session", "election", "members", "close",
                                  "frame",   "connection", "watch",   "event",    "gap"};
  const auto text = [](const std::string& value) { return value.empty() ? cli::Row() : cli::Row(value); };
  const auto number = [](std::uint64_t value) { return value == 0 ? cli::Row() : cli::Row(value); };
  const RowCells cells = cells_of(row, names);
  const Schema* schema = schema_of_kind(row.type);
  cli::Row json;
  json["time"] = shown_moment(row.at);
  json["kind"] = kKindNames.at(static_cast<std::size_t>(row.kind));
  json["who"] = text(cells[row_column::who]);
  json["request"] = cells[row_column::request];
  json["group"] = cells[row_column::group];
  json["via"] = text(cells[row_column::via]);
  json["index"] = number(row.index.value);
  json["result"] = cells[row_column::result];
  json["took_us"] = row.took ? cli::Row(row.took->count()) : cli::Row();
  json["type"] =
      text(schema ? std::string(wire::service_of_kind(row.type)) + "." + std::string(schema->short_name()) : "");
  json["client"] = text(row.client ? hex(row.client.value) : "");
  json["label"] = text(cells[row_column::client]);
  json["session"] = number(row.session.value);
  json["number"] = number(row.number.value);
  json["attempts"] = number(row.attempts);
  json["term"] = text(row.term ? shown_term(row.term, names) : "");
  return json;
}

}  // namespace gavel::sniffer
