// The metadata group's record of the archived sales that are in the file store.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/ids.hpp"
#include "common/base/money.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/party.hpp"
#include "common/wire/services/photo.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::directory {

inline constexpr std::size_t kArchivePieceBytes = std::size_t{32} << 20U;
inline constexpr std::size_t kMaxArchivePieces = 128;
/// The most sales that a cluster can have, archived or not. Their list still fits into one frame.
inline constexpr std::size_t kMaxStoredArchives = 16'384;
inline constexpr std::size_t kMaxCardDescription = 500;
inline constexpr std::uint32_t kMaxCardsInPage = 256;
inline constexpr Duration kMaxArchiveDelay = std::chrono::hours(24 * 3'650);

/// What a list of sales shows about an archived one. All of it is public.
struct ArchiveCard {
  std::string sale = {};
  GroupId group = {};  ///< A sale that is restored and archived again has a new group.
  std::string title = {};
  std::string description = {};  ///< Shortened to kMaxCardDescription bytes.
  // These five are as in sale::SaleView.
  WallTime start = {};
  WallTime first_end = {};
  WallTime last_end = {};
  WallTime closed = {};
  WallTime archived = {};
  std::uint32_t lots = 0;
  std::uint32_t sold = 0;
  Money hammer = {};
  std::string zone = {};
  std::optional<Photo> cover = {};  ///< The sale's cover, or else the first lot's photograph.
  GAVEL_FIELDS(sale, group, title, description, start, first_end, last_end, closed, archived, lots, sold, hammer, zone,
               cover);
};

struct ArchiveSummary {
  ArchiveCard card = {};
  Bytes bidders = {};  ///< A Bloom filter of the paddles' holders. No query returns it.
  GAVEL_FIELDS(card, bidders);
};

struct StoredArchive {
  std::string sale = {};
  GroupId group = {};
  /// Joined, these files are an archive (common/wire/archive.hpp) of that group. Empty if no node has the sale any
  /// more.
  std::vector<files::Hash> pieces = {};
  /// A file that consists of the hashes of the sale's photographs and documents. Empty if the sale has none.
  files::Hash file_list = {};
  std::optional<ArchiveSummary> summary = {};  ///< Absent until a node has verified the stored copy.
  std::uint64_t revision = 0;  ///< Of the stored copy. It rises when a lot moves out of the sale or returns.
  std::uint64_t latest = 0;    ///< The highest revision that a replica has reported.
  GAVEL_FIELDS(sale, group, pieces, file_list, summary, revision, latest);

  bool is_outdated() const { return revision < latest; }
};

/// Sent after the files were stored and read back. For each revision, the first record from a node counts. An
/// operator's record replaces the files, but not the summary. A replica sends one without files to report `latest`.
/// The reply is Done.
struct RecordArchive {
  static constexpr std::uint64_t kKind = 1650;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  StoredArchive archive = {};
  GAVEL_FIELDS(archive);
};

/// Lists the cards of the archived sales that are not drafts, the sale that closed last first.
struct AskArchives {
  static constexpr std::uint64_t kKind = 1651;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::uint32_t offset = 0;
  std::uint32_t limit = kMaxCardsInPage;
  std::string sale = {};  ///< If set, only this sale.
  /// Only the sales in which the caller's login has a paddle. About one in 2,000 of the other sales is listed too.
  bool own = false;
  AccountLinks account = {};  ///< The gateway overwrites this.
  GAVEL_FIELDS(offset, limit, sale, own, account);
};

struct Archives {
  static constexpr std::uint64_t kKind = 1652;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::vector<ArchiveCard> cards = {};
  std::uint32_t total = 0;    ///< Of all pages.
  std::uint64_t version = 0;  ///< Changes whenever the list of all cards changes.
  GAVEL_FIELDS(cards, total, version);
};

/// The reply is Done.
struct SetArchiving {
  static constexpr std::uint64_t kKind = 1653;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  Duration after = {};    ///< A settled sale is archived this long after its last lot closed. 0 turns that off.
  std::string seen = {};  ///< If set, the command fails unless this is still the SettingsVersion.
  GAVEL_FIELDS(after, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 2 : 1; }
};

struct AskArchiving {
  static constexpr std::uint64_t kKind = 1654;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  GAVEL_FIELDS();
};

struct ArchivingNow {
  static constexpr std::uint64_t kKind = 1655;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  Duration after = {};
  GAVEL_FIELDS(after);
};

}  // namespace gavel::directory
