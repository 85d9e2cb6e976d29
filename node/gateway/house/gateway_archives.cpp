// The Gateway's functions for requests to an archived sale that has no replica here.
#include <utility>

#include "node/gateway/gateway.hpp"

namespace gavel::gateway {

void Gateway::take_for_archive(Now now, BytesView routing_id, Client& client, wire::Call& call,
                               host::NodeEffects& effects) {
  // Older clients know this status from a retired sale. An empty query, like a mark, tests whether the group has a log.
  if ((call.kind != wire::CallKind::query && call.kind != wire::CallKind::local) || call.body.empty())
    return answer(
        routing_id, client,
        with_code("sale_archived"_code,
                  declined(call, wire::AnswerStatus::unknown_group,
                           "sale " + archives_.archived_sale(call.group)->id +
                               " is archived and cannot change. To correct it, an operator must restore it")));
  Waiter waiter{Bytes(routing_id), call.id, client.visit, client.reply_level};
  if (front_.enter(client, waiter, call, Front::Attach::never, client.max_calls()) == Front::Entry::full ||
      !front_.gathered.has_room() || !archives_.has_room() || files_.is_setting_up())
    return answer(routing_id, client, busy(call));
  const auto id = begin_call(now, client, std::move(waiter), call, effects);
  if (auto finished = archives_.take({id, std::move(call), !client.node, now.at}, effects))
    finish_archive_read(now, *std::move(finished));
}

void Gateway::finish_archive_read(Now now, ArchiveCache::Finished finished) {
  ArchiveCache::Read& read = finished.read;
  if (finished.answer) return on_answer(now, *std::move(finished.answer));
  if (!read.may_forward)
    return finish(now, read.id,
                  declined(read.call, wire::AnswerStatus::unknown_group, "this node cannot read the archive"));
  if (!passing_.has_room()) return finish(now, read.id, busy(read.call));
  passing_.take(now.at, read.id, std::move(read.call), {});
}

void Gateway::serve_archives(Now now, host::NodeEffects& effects) {
  for (auto& finished : archives_.run(now.at, effects)) finish_archive_read(now, std::move(finished));
}

void Gateway::on_file_result(Now now, host::FileResult result, host::NodeEffects& effects) {
  if (result.id == Archiver::kTask) return archiver_.on_result(now, result, effects);
  if (archives_.on_result(now.at, result, effects)) return serve_archives(now, effects);
  files_.on_result(now, std::move(result));
}

}  // namespace gavel::gateway
