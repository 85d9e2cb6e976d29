#include "common/wire/services/refusals.hpp"

#include "common/base/features.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/file_messages.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/services/released_refusals.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::wire {
namespace {

template <class... Reply>
struct ReplyList {
  /// Decodes the reply and passes it to `use`, if it is of a listed type.
  template <class Use>
  static void visit(BytesView bytes, const Use& use) {
    Cursor cursor(bytes);
    std::size_t elements = 0;
    std::uint64_t kind = 0;
    if (!cursor.array(elements) || !cursor.number(kind)) return;
    const auto read = [&](auto reply) {
      if (take(cursor, erased(reply))) use(reply);
    };
    ((kind == Reply::kKind ? read(Reply{}) : void()), ...);
  }

  /// Whether the reply is of a listed type and has fields that `level` lacks. It reads only the first bytes.
  static bool exceeds(BytesView bytes, Level level) {
    Cursor cursor(bytes);
    std::size_t count = 0;
    std::uint64_t kind = 0;
    return cursor.array(count) && cursor.number(kind) && cursor.array(count) &&
           ((kind == Reply::kKind && count > fields_at<Reply>(level)) || ...);
  }
};

using RepliesWithCode = ReplyList<sale::Refused, sale::Done, sale::BidReply, ledger::Refused, ledger::OfficeRefused,
                                  ledger::Finished, cards::CardRefused, filing::FilingRefused, products::Refused,
                                  customers::Refused, people::Refused, chat::Refused>;
/// The verdicts of these replies are specific enough to be their codes.
using RepliesWithVerdict =
    ReplyList<directory::Refused, auction::BidReply, auction::Presence, chat::RoomReply, chat::NoRoom, likes::Liked,
              people::LinkOutcome, mail::MailDone, files::FileRefused>;
using RepliesToMalformed = ReplyList<auction::Refused, likes::Refused, mail::Refused>;

template <class Reply>
std::string code_of_verdict(const Reply& reply) {
  if constexpr (requires { reply.verdict; })
    return reply.verdict == decltype(reply.verdict){} ? "" : shown(reply.verdict);
  else if constexpr (requires { reply.refusal; })
    return shown(reply.refusal);
  else if constexpr (requires { reply.not_found; })
    return reply.not_found ? "not_found" : "refused";
  else
    return "refused";
}

std::string code_of_verdict(const sale::BidReply& reply) {
  return sale::is_recorded(reply.verdict) ? "" : shown(reply.verdict);
}

std::string code_of_verdict(const chat::Refused& /*reply*/) { return "malformed"; }

std::string code_of_verdict(const ledger::Finished& reply) { return reply.refusal.empty() ? "" : "refused"; }

std::string code_of_verdict(const mail::MailDone& reply) {
  constexpr RefusalCode kCodes[]{{}, "not_found"_code, "malformed"_code, "mail_queue_full"_code};
  static_assert(!is_known(static_cast<mail::Verdict>(std::size(kCodes))), "each verdict needs a code");
  return kCodes[static_cast<std::size_t>(reply.verdict)].name;
}

std::string code_of_verdict(const files::FileRefused& reply) {
  constexpr RefusalCode kCodes[]{"file_request_invalid"_code, "file_not_found"_code, "file_store_unreachable"_code,
                                 "file_store_failed"_code, "upload_expired"_code};
  static_assert(!is_known(static_cast<files::Problem>(std::size(kCodes))), "each problem needs a code");
  return kCodes[static_cast<std::size_t>(reply.problem)].name;
}

}  // namespace

std::string refusal_code_in(BytesView reply) {
  std::string code;
  RepliesWithCode::visit(reply, [&](const auto& one) {
    code = one.code;
    if constexpr (requires { one.message; }) code = code_or_released(one.code, one.message);
    if (code.empty()) code = code_of_verdict(one);
  });
  RepliesWithVerdict::visit(reply, [&](const auto& one) { code = code_of_verdict(one); });
  RepliesToMalformed::visit(reply, [&](const auto& /*one*/) { code = "malformed"_code; });
  return code;
}

void fit_refusal_to_level(Bytes& reply, Level level) {
  if (has(level, Feature::refusal_codes) || !RepliesWithCode::exceeds(reply, level)) return;
  // Cutting off the last field is not enough: optional fields before it were written only because it followed them.
  RepliesWithCode::visit(reply, [&]<class Reply>(Reply& one) {
    one.code.clear();
    reply = encode_alternative({erased(one), Reply::kKind}, kLevel);
  });
}

}  // namespace gavel::wire
