// Which optional messages each person gets, and the unsubscribe links that change that.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "common/wire/people/mail.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::mail {

struct ChoiceRow {
  static constexpr std::string_view kTable = "mail_choices";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t person = 0;
  std::uint32_t kinds_off = 0;  ///< One bit for each Kind.
  WallTime last_outbid = {};    ///< When the last outbid message was sent.
  GAVEL_FIELDS(person, kinds_off, last_outbid);
};

struct UnsubscribeRow {
  static constexpr std::string_view kTable = "mail_unsubscribe_links";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  shop::Blob hash = {};
  std::uint64_t person = 0;
  Kind kind = Kind::outbid;
  WallTime expires = {};
  GAVEL_FIELDS(hash, person, kind, expires);
};

class Choices {
 public:
  static constexpr Duration kLinkLifetime = std::chrono::hours(24 * 180);

  Choices(SQLite::Database& database, shop::RowSum& sum);

  bool wants(std::uint64_t person, Kind kind) const;
  MailPreferences preferences_of(std::uint64_t person) const;
  /// Has no effect on a kind that is not optional.
  void choose(std::uint64_t person, Kind kind, bool wanted);

  WallTime last_outbid(std::uint64_t person) const { return row_of(person).last_outbid; }
  void record_outbid(std::uint64_t person, WallTime now);

  void add_link(WallTime now, const Bytes& hash, std::uint64_t person, Kind kind);
  /// Returns nothing if the link is unknown or has expired.
  std::optional<UnsubscribeRow> find_link(WallTime now, const Bytes& hash) const;

  void forget(std::uint64_t person);
  /// A kind that either of the two turned off stays off.
  void merge(std::uint64_t duplicate, std::uint64_t into);
  std::uint64_t count() const { return rows_.count() + links_.count(); }

 private:
  ChoiceRow row_of(std::uint64_t person) const { return rows_.find(person).value_or(ChoiceRow{person}); }
  void save(const ChoiceRow& row);

  shop::Table<ChoiceRow> rows_;
  shop::Table<UnsubscribeRow> links_;
  shop::Selection<UnsubscribeRow> links_of_;
  shop::Selection<UnsubscribeRow> expired_links_;
};

}  // namespace gavel::mail
