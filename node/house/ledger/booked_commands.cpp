#include "node/house/ledger/booked_commands.hpp"

#include <optional>
#include <utility>

#include "common/base/plain_text.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kMaxIdempotencyKey = 255;

struct MoneyCommand {
  std::string key;
  std::string content;
  bool names_doubts = false;
  std::uint64_t refusal_kind = 0;
  Bytes (*refuse)(RefusalCode code, const std::string& why) = nullptr;

  std::string name() const { return key.empty() ? content : "key " + key; }
};

/// The first alternative of each family of replies is its refusal.
template <class Message, class Family, class Replies>
std::optional<MoneyCommand> read_money_command(BytesView bytes, Level level) {
  using Refusal = std::variant_alternative_t<0, Replies>;
  const wire::Decoded<Family> command(bytes, level);
  auto* message = command.template get_if<Message>();
  if (message == nullptr) return {};
  std::string key = std::exchange(message->idempotency_key, {});
  bool names_doubts = false;
  if constexpr (requires { message->despite; }) names_doubts = !std::exchange(message->despite, {}).empty();
  if constexpr (std::is_same_v<Message, RecordPayment>) message->force = false;
  if constexpr (requires { message->recorded_by; }) message->recorded_by.clear();
  // The gateway may fill in the party's key, and a merge may change it between two attempts.
  if constexpr (std::is_same_v<Message, AddExtra>) message->extra.party.key = {};
  return MoneyCommand{
      std::move(key), std::to_string(digest_of(wire::encode_as<Family>(*message)).value), names_doubts, Refusal::kKind,
      [](RefusalCode code, const std::string& why) { return wire::encode_as<Replies>(with_code(code, Refusal{why})); }};
}

std::optional<MoneyCommand> money_command_in(BytesView bytes, Level level) {
  if (!has(level, Feature::ledger_corrections)) return {};
  switch (wire::claimed_kind(bytes).value_or(0)) {
    case RecordPayment::kKind:
      return read_money_command<RecordPayment, Command, Reply>(bytes, level);
    case RecordTransfer::kKind:
      return read_money_command<RecordTransfer, TransferCommand, Reply>(bytes, level);
    case ReverseTransfer::kKind:
      return read_money_command<ReverseTransfer, TransferCommand, Reply>(bytes, level);
    case OffsetBalances::kKind:
      return read_money_command<OffsetBalances, TransferCommand, Reply>(bytes, level);
    case RecordAdvance::kKind:
      return read_money_command<RecordAdvance, TransferCommand, Reply>(bytes, level);
    case WriteOff::kKind:
      return read_money_command<WriteOff, Command, Reply>(bytes, level);
    case AddExtra::kKind:
      return read_money_command<AddExtra, OfficeCommand, OfficeReply>(bytes, level);
    case CorrectDocument::kKind:
      return read_money_command<CorrectDocument, OfficeCommand, OfficeReply>(bytes, level);
    case cards::RefundCard::kKind:
      return read_money_command<cards::RefundCard, cards::Command, cards::Reply>(bytes, level);
    default:
      return {};
  }
}

}  // namespace

Bytes BookedCommands::apply_once(const Context& context, BytesView command, const std::function<Bytes()>& run) {
  const auto money = money_command_in(command, context.level);
  if (!money) return run();
  if (!is_plain_text(money->key, 0, kMaxIdempotencyKey))
    return money->refuse("idempotency_key_invalid"_code, "the idempotency key must be plain text of at most " +
                                                             std::to_string(kMaxIdempotencyKey) + " bytes");
  if (money->names_doubts && money->key.empty())
    return money->refuse("idempotency_key_required"_code,
                         "a request with `despite` needs an idempotency key, so that a retry books nothing more");
  const bool has_key = !money->key.empty() && !sale::broken(sale::Mistake::ignores_idempotency_key);
  if (const auto earlier = has_key ? rows_.find(money->name()) : std::nullopt) {
    if (earlier->content == money->content) return earlier->reply.bytes;
    return money->refuse("idempotency_key_reused"_code,
                         "the idempotency key '" + money->key + "' belongs to a different command; use a new key");
  }
  Bytes reply = run();
  if (wire::claimed_kind(reply) == money->refusal_kind) return reply;
  put_row(rows_, rows_.find(money->content), Row{money->content, money->content, context.time});
  if (has_key) rows_.insert({money->name(), money->content, context.time, {reply}});
  return reply;
}

WallTime BookedCommands::last_identical(BytesView command, Level level) const {
  return rows_.find(money_command_in(command, level).value().content).value_or(Row{}).time;
}

WallTime BookedCommands::last_booked(BytesView command) const {
  const auto money = money_command_in(command, kLevel);
  if (!money) return {};
  const auto row = rows_.find(money->name());
  return row && row->content == money->content ? row->time : WallTime{};
}

}  // namespace gavel::ledger
