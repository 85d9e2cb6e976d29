// Collects the rows at compile time, and stops the build if a request has no row, a row contradicts itself,
// or a reply is not declared a success or a refusal.
#include <array>

#include "common/requests/define.hpp"
// The rows must follow define.hpp.
#include "common/requests/all.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/services/replies.hpp"

namespace gavel::requests {
namespace {

/// Not constexpr, so that a call stops the build. The compiler's notes name the request.
void stop_the_build(const char* /*reason*/) {}

/// Not constexpr either. The compiler's error shows this name with the reply's type.
template <class Reply>
void declare_this_reply_a_success_or_a_refusal_in_replies_hpp() {}

template <class Reply>
constexpr void check_reply() {
  if (Reply::kKind != NoReply::kKind && !wire::is_declared_reply(Reply::kKind))
    declare_this_reply_a_success_or_a_refusal_in_replies_hpp<Reply>();
}

/// Returns nothing for a family that clients do not send.
constexpr std::optional<Mode> mode_of(std::string_view family) {
  if (family == "from-client") return Mode::frame;
  if (family == "files-request") return Mode::local;
  if (family == "desk-request" || family.ends_with("-command")) return Mode::command;
  return family.ends_with("-question") ? std::optional(Mode::query) : std::nullopt;
}

constexpr void check_row(const Row& row) {
  const Role role = row.permission.role;
  if (row.permission.deed.empty()) stop_the_build("give the role and the deed with needs()");
  if (role >= Role::guest && role <= Role::seller && row.subject.type == Subject::Type::none)
    stop_the_build("an ordinary account may send this request, so name its subject field with kSubject");
  if (row.group == Group::auction && row.mode == Mode::query && row.subject.type == Subject::Type::name)
    stop_the_build("teach node/access/auction_rules.cpp to check account names in queries");
  if (row.route.manner == Manner::none) return;
  if (row.mode != (row.route.manner <= Manner::ask ? Mode::query : Mode::command))
    stop_the_build("the route of a query is a GET, and the route of a command is a POST");
}

class Table {
 public:
  template <class... Message>
  constexpr void operator()(std::string_view family, wire::Form /*form*/,
                            std::type_identity<std::variant<Message...>> /*messages*/) {
    if (family.ends_with("-reply") || family == "files-response") (check_reply<Message>(), ...);
    const auto mode = mode_of(family);
    if (!mode) return;
    if constexpr ((Request<Message> || ...)) {
      decltype(Row::family) decoder = nullptr;
      if constexpr (wire::kFormOf<std::variant<Message...>> == wire::Form::service)
        decoder = wire::family_table<std::variant<Message...>>;
      (add(row_for<Message>(*mode), *mode, decoder), ...);
    } else {
      stop_the_build("give each request of this family a row in common/requests");
    }
  }

  const Row& find(std::uint64_t kind) const { return rows_[kind < places_.size() ? places_[kind] : 0]; }
  std::span<const Row> rows() const { return std::span(rows_).subspan(1, size_); }

 private:
  template <class Message>
  static constexpr Row row_for(Mode mode) {
    static_assert(Request<Message>, "give this request a row in common/requests");
    if (mode == Mode::command) check_reply<ReplyTo<Message>>();
    return defined_row<Message>();
  }

  constexpr void add(Row row, Mode mode, decltype(Row::family) decoder) {
    row.mode = mode;
    row.family = decoder;
    check_row(row);
    if (places_[row.kind] != 0) stop_the_build("two requests have this number");
    if (++size_ == rows_.size()) stop_the_build("enlarge rows_");
    rows_[size_] = row;
    places_[row.kind] = size_;
  }

  std::array<Row, 512> rows_{};  ///< The first one stands for every unknown number.
  std::array<std::uint16_t, wire::kKindLimit> places_{};
  std::uint16_t size_ = 0;
};

constexpr Table kTable = [] {
  Table table;
  wire::for_each_family(table);
  return table;
}();

struct DecodedRequest : wire::DecodedMessage {
  using DecodedMessage::DecodedMessage;
  using DecodedMessage::message_of_kind;
};

}  // namespace

const Row& row_of(std::uint64_t kind) { return kTable.find(kind); }

std::span<const Row> all_rows() { return kTable.rows(); }

LogEntry log_entry_for(BytesView request) {
  const Row& row = row_of(wire::claimed_kind(request).value_or(0));
  if (row.log == nullptr || row.family == nullptr) return {};
  const DecodedRequest decoded(row.family(), request, kLevel);
  return decoded ? row.log(decoded.message_of_kind(row.kind)) : LogEntry();
}

std::string_view standing_name(Group group) {
  constexpr std::pair<Group, ServiceKind> kServices[]{{Group::likes, ServiceKind::likes},
                                                      {Group::products, ServiceKind::products},
                                                      {Group::customers, ServiceKind::customers},
                                                      {Group::people, ServiceKind::people},
                                                      {Group::ledger, ServiceKind::ledger}};
  for (const auto& [known, kind] : kServices)
    for (const StandingService& service : kStandingServices)
      if (known == group && service.kind == kind) return service.name;
  return {};
}

}  // namespace gavel::requests
