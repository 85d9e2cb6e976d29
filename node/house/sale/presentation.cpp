// The commands that change how a sale and its lots look: photographs, the cover, the description and the video.
#include <algorithm>
#include <string>
#include <utility>

#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/terms.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/services/edit_conflict.hpp"

namespace gavel::sale {
namespace {

/// Makes watchers read the sale again, without a note in its audit trail.
void announce_change(const Context& context, const char* what, Events& events) {
  events.push_back({wire::encode_any(Event{SaleNews{{context.slot, context.time, what, {}}}})});
}

constexpr const char* kRescaledReason = "the same photographs were uploaded again";

/// Whether each photograph is still there, or was replaced by new copies of its original.
bool keeps_all_originals(const Photos& before, const Photos& after) {
  return std::ranges::all_of(before, [&](const Photo& photo) {
    const Bytes renewed = photo_id(photo.hash);
    return std::ranges::count(after, photo) > 0 ||
           (renewed != photo.hash && std::ranges::count(after, renewed, &Photo::hash) > 0);
  });
}

/// A browser uploads one file at a time. One note covers them all, so that they do not fill the audit trail.
bool has_recent_rescaling_note(const Lot& lot, WallTime now) {
  const auto& notes = lot.record().notes;
  return !notes.empty() && notes.back().reason == kRescaledReason && now < notes.back().time + std::chrono::hours(1);
}

}  // namespace

bool SaleService::shows_file(const std::string& /*key*/, const files::Hash& hash, bool /*staff*/) const {
  const auto& cover = book_->record().presentation.cover;
  return (cover && cover->has_file(hash)) || book_->galleries().has_file(hash);
}

std::string SaleService::user_of_file(const files::Hash& hash) const {
  constexpr std::size_t kLongest = 200;
  const auto has_it = [&hash](const Photo& photo) { return photo.has_file(hash); };
  const auto& cover = book_->record().presentation.cover;
  std::string users = cover && has_it(*cover) ? "the cover of " + book_->terms().sale : "";
  if (!book_->galleries().has_file(hash)) return users;
  for (const auto& [number, index] : book_->by_number()) {
    if (std::ranges::none_of(book_->galleries().of(index), has_it)) continue;
    if (users.size() > kLongest) return users + " and more";
    users.append(users.empty() ? "lot " : ", lot ").append(book_->terms().sale).append("/").append(number);
  }
  return users;
}

void SaleService::for_each_file(const files::HashVisitor& visit) const {
  if (const auto& cover = book_->record().presentation.cover) cover->for_each_file(visit);
  book_->galleries().for_each_file(visit);
  for_each_archived_file(*book_, visit);
}

Result<void> SaleService::check_files(const Context& context, const Photos& photos,
                                      const std::vector<files::Receipt>& receipts) const {
  if (broken(Mistake::needs_no_receipt)) return {};
  return check_stored(photos, receipts, context.time,
                      [this](const files::Hash& hash) { return shows_file({}, hash, true); });
}

Reply SaleService::on(const Context& context, const SetPhotos& set, Events& events) {
  const auto index = book_->find(set.lot);
  if (!index) return refused("there is no lot " + gavel::quoted(set.lot), Verdict::unknown_lot);
  const Lot& lot = book_->lot(*index);
  const std::string which = "lot " + lot.terms().number + ": ";
  const Galleries& galleries = book_->galleries();
  const Photos& before = galleries.of(*index);
  if (set.seen && !std::ranges::equal(*set.seen, before, {}, &PhotoRef::hash, &Photo::hash))
    return refused("edit_conflict"_code, which + kEditConflict);
  auto after = changed_photos(before, set.photos, set.append, context.level, set.order);
  if (!after) return refused(after.error().refusal, which + after.error().message);
  if (*after == before) return done(*index);
  if (auto stored = check_files(context, *after, set.receipts); !stored)
    return refused(stored.error().refusal, which + stored.error().message);
  if (galleries.photos() - before.size() + after->size() > kMaxSalePhotos)
    return refused("too_many_photos"_code, which + "the sale has reached its limit of " +
                                               std::to_string(kMaxSalePhotos) + " photographs; remove some first");

  // A bidder may have relied on a photograph, so its removal goes into the audit trail.
  const bool removes = std::ranges::any_of(before, [&](Photo photo) {
    if (std::ranges::contains(*after, photo)) return false;
    photo.folders.clear();
    return !std::ranges::contains(*after, photo);
  });
  const bool rescales = has(context.level, Feature::large_catalogues) && removes && keeps_all_originals(before, *after);
  const std::string reason = rescales && set.reason.empty() ? kRescaledReason : set.reason;
  const bool is_recorded = (removes || !reason.empty()) && (lot.state() != State::planned || lot.size() > 0) &&
                           !(rescales && has_recent_rescaling_note(lot, context.time));
  if (is_recorded && !is_reason(reason)) return refused("reason_required"_code, which + reason_required());
  if (is_recorded && lot.record().notes.size() >= kMaxNotes)
    return refused("audit_trail_full"_code, which + "its audit trail is full");
  book_->set_photos(*index, *std::move(after));
  if (is_recorded) tell(context, *index, events, Note{context.slot, context.time, "photographs corrected", reason});
  announce_change(context, "catalogue changed", events);
  return done(*index);
}

Reply SaleService::on(const Context& context, const SetPresentation& set, Events& events) {
  Presentation& present = book_->record().presentation;
  if (set.seen && *set.seen != present) return refused("edit_conflict"_code, kEditConflict);
  Presentation after{set.description.value_or(present.description), set.video.value_or(present.video),
                     set.cover || set.remove_cover ? set.cover : present.cover, set.viewing.value_or(present.viewing),
                     set.collection.value_or(present.collection)};
  if (auto valid = check_presentation(after); !valid) return done_if(valid);
  if (after == present) return Done{};
  if (set.cover)
    if (auto stored = check_files(context, {*set.cover}, set.receipts); !stored) return done_if(stored);
  present = std::move(after);
  announce_change(context, "presentation changed", events);
  return Done{};
}

}  // namespace gavel::sale
