#include "common/wire/services/refusals.hpp"

#include "common/base/features.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/services/replies.hpp"

namespace gavel::wire {
namespace {

template <class Reply>
constexpr bool kHasCode = requires(Reply reply) {
  reply.code;
};

template <class Reply>
constexpr bool kCanRefuse = requires(Reply reply) {
  reply.verdict;
}
|| requires(Reply reply) { reply.refusal; }
|| kHasCode<Reply>;

template <class... Reply>
constexpr bool can_refuse(ReplyList<Reply...> /*list*/) {
  return (kCanRefuse<Reply> || ...);
}

static_assert(!can_refuse(SuccessReplies()), "a reply with the field verdict, refusal or code is not always a success");

/// Decodes the reply and passes it to `use`, if it is of a listed type.
template <class... Reply, class Use>
void visit_listed(ReplyList<Reply...> /*list*/, BytesView bytes, const Use& use) {
  Cursor cursor(bytes);
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  if (!cursor.array(elements) || !cursor.number(kind)) return;
  const auto read = [&](auto reply) {
    if (take(cursor, erased(reply))) use(reply);
  };
  ((kind == Reply::kKind ? read(Reply{}) : void()), ...);
}

template <class Use>
void visit_possible_refusal(BytesView bytes, const Use& use) {
  visit_listed(VerdictReplies(), bytes, use);
  visit_listed(RefusalReplies(), bytes, use);
}

/// Whether the reply is of a listed type with a code, and has fields that `level` lacks. It reads only the first bytes.
template <class... Reply>
bool exceeds_level(ReplyList<Reply...> /*list*/, BytesView bytes, Level level) {
  Cursor cursor(bytes);
  std::size_t count = 0;
  std::uint64_t kind = 0;
  return cursor.array(count) && cursor.number(kind) && cursor.array(count) &&
         ((kHasCode<Reply> && kind == Reply::kKind && count > fields_at<Reply>(level)) || ...);
}

template <class Reply>
std::string code_of_verdict(const Reply& reply) {
  if constexpr (VerdictReplies::contains(Reply::kKind))
    return reply.verdict == decltype(reply.verdict){} ? "" : shown(reply.verdict);
  else if constexpr (requires { reply.refusal; })
    return shown(reply.refusal);
  else if constexpr (requires { reply.not_found; })
    return reply.not_found ? "not_found" : "refused";
  else
    return kHasCode<Reply> ? "refused" : "malformed";
}

std::string code_of_verdict(const sale::BidReply& reply) {
  return sale::is_recorded(reply.verdict) ? "" : shown(reply.verdict);
}

std::string code_of_verdict(const chat::Refused& /*reply*/) { return "malformed"; }

std::string code_of_verdict(const ledger::Finished& reply) { return reply.refusal.empty() ? "" : "refused"; }

std::string code_of_verdict(const handover::MoveReply& reply) { return reply.refusal.empty() ? "" : "refused"; }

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

template <class Reply>
std::string code_of_reply(const Reply& reply) {
  std::string code;
  if constexpr (kHasCode<Reply>) code = reply.code;
  return code.empty() ? code_of_verdict(reply) : code;
}

template <class Reply>
std::string words_of_refusal(const Reply& reply) {
  if constexpr (requires { words_for(reply.verdict); })
    return std::string(words_for(reply.verdict));
  else if constexpr (requires { words_for(reply.refusal); })
    return std::string(words_for(reply.refusal));
  else
    return type_name<Reply>() == "Refused" ? code_of_reply(reply) : code_of_verdict(reply);
}

}  // namespace

std::string refusal_code_in(BytesView reply) {
  std::string code;
  visit_possible_refusal(reply, [&](const auto& one) { code = code_of_reply(one); });
  return code;
}

std::string refusal_words_in(BytesView reply) {
  std::string words;
  visit_possible_refusal(reply, [&](const auto& one) {
    if (!code_of_verdict(one).empty()) words = words_of_refusal(one);
  });
  return words;
}

Doubts doubts_in(BytesView reply) {
  Doubts doubts;
  visit_possible_refusal(reply, [&](auto& one) {
    if constexpr (requires { one.doubts; }) doubts = std::move(one.doubts);
  });
  return doubts;
}

void add_doubts(Bytes& reply, const Doubts& doubts) {
  const Bytes before = reply;
  visit_possible_refusal(before, [&]<class Reply>(Reply& one) {
    if constexpr (requires { one.doubts; }) {
      one.doubts = doubts;
      reply = encode_alternative({erased(one), Reply::kKind}, kLevel);
    }
  });
}

void fit_refusal_to_level(Bytes& reply, Level level) {
  if (has(level, Feature::doubts)) return;
  if (!exceeds_level(VerdictReplies(), reply, level) && !exceeds_level(RefusalReplies(), reply, level)) return;
  // Cutting off the last field is not enough: optional fields before it were written only because it followed them.
  Bytes fitted;  // The visit reads `reply` until it returns.
  visit_possible_refusal(reply, [&]<class Reply>(Reply& one) {
    if constexpr (kHasCode<Reply>) {
      if (!has(level, Feature::refusal_codes)) one.code.clear();
      if constexpr (requires { one.doubts; }) one.doubts.clear();
      fitted = encode_alternative({erased(one), Reply::kKind}, kLevel);
    }
  });
  if (!fitted.empty()) reply = std::move(fitted);
}

}  // namespace gavel::wire
