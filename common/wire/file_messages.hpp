// Requests to the file store, and their responses. A client sends each as a local call to the metadata group, and the
// gateway handles it without the log. Every request may be repeated.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/file_setting.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::files {

inline constexpr Level kFilesSince = 3;
inline constexpr std::size_t kUploadPieceBytes = 60U << 10U;
inline constexpr std::size_t kReadPieceBytes = 256U << 10U;
inline constexpr std::size_t kUploadIdBytes = 16;
inline constexpr std::size_t kListPage = 1000;
inline constexpr std::size_t kMaxBatchFiles = 200;
/// The most files in AskPermits or ReadFiles.
inline constexpr std::size_t kMaxFilesInRead = 64;
inline constexpr Duration kPermitLifetime = std::chrono::minutes(10);
/// No file is removed sooner after its upload. The margin beyond a receipt's lifetime allows for clock differences.
inline constexpr Duration kMinAgeToRemove = 2 * kReceiptLifetime;

/// Where a file is within a store: "files/ab/abcd...".
inline std::string key_of(const Hash& hash) {
  const std::string name = to_hex(hash);
  return "files/" + name.substr(0, 2) + "/" + name;
}

/// A part of an upload. The client draws the ID at random. Pieces may arrive in any order.
struct Piece {
  Bytes upload;
  std::uint64_t offset = 0;
  Bytes bytes;
  GAVEL_FIELDS(upload, offset, bytes);
};
/// The end of an upload. The node checks the size and the hash before it stores the file.
struct Whole {
  Bytes upload;
  std::uint64_t size = 0;
  Hash hash;
  GAVEL_FIELDS(upload, size, hash);
};

/// Response: Done.
struct PutPiece {
  static constexpr std::uint64_t kKind = 1040;
  static constexpr Level kSince = kFilesSince;
  Piece piece;
  GAVEL_FIELDS(piece);
};
/// Response: Stored.
struct FinishPut {
  static constexpr std::uint64_t kKind = 1041;
  static constexpr Level kSince = kFilesSince;
  Whole whole;
  GAVEL_FIELDS(whole);
};
/// PutPiece and FinishPut for operators, who may have no account.
struct RestoreFilePiece {
  static constexpr std::uint64_t kKind = 1042;
  static constexpr Level kSince = kFilesSince;
  Piece piece;
  GAVEL_FIELDS(piece);
};
struct FinishRestore {
  static constexpr std::uint64_t kKind = 1043;
  static constexpr Level kSince = kFilesSince;
  Whole whole;
  GAVEL_FIELDS(whole);
};

/// Asks for permission to read a file that its owner shows to the caller. Response: Permit.
struct AskPermit {
  static constexpr std::uint64_t kKind = 1044;
  static constexpr Level kSince = kFilesSince;
  Owner owner;
  Hash hash;
  GAVEL_FIELDS(owner, hash);
};
/// Every node accepts it, so the node that checks the owner need not be the one that reaches the store.
struct Permit {
  static constexpr std::uint64_t kKind = 1060;
  static constexpr Level kSince = kFilesSince;
  Hash hash;
  WallTime expires;
  Bytes seal;
  GAVEL_FIELDS(hash, expires, seal);
};
/// Response: FilePiece. `former` selects the store that the files are moving away from.
struct ReadFile {
  static constexpr std::uint64_t kKind = 1046;
  static constexpr Level kSince = kFilesSince;
  Permit permit;
  std::uint64_t offset = 0;
  bool former = false;
  GAVEL_FIELDS(permit, offset, former);
};
/// AskPermit for several files. It fails if that would fail for one of them. Response: Permits.
struct AskPermits {
  static constexpr std::uint64_t kKind = 1480;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  Owner owner;
  std::vector<Hash> hashes;
  GAVEL_FIELDS(owner, hashes);
};
struct Permits {
  static constexpr std::uint64_t kKind = 1481;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  std::vector<Permit> permits;
  GAVEL_FIELDS(permits);
};
/// Reads the first piece of several files from the current store. Response: FilePieces.
struct ReadFiles {
  static constexpr std::uint64_t kKind = 1482;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  std::vector<Permit> permits;
  GAVEL_FIELDS(permits);
};
/// ReadFile for operators.
struct ExportFile {
  static constexpr std::uint64_t kKind = 1047;
  static constexpr Level kSince = kFilesSince;
  Hash hash;
  std::uint64_t offset = 0;
  bool former = false;
  GAVEL_FIELDS(hash, offset, former);
};
/// For operators: reads the archive that this node wrote when its replica of a sale retired. Response: FilePiece.
struct ExportArchive {
  static constexpr std::uint64_t kKind = 1450;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::string sale;
  std::uint64_t offset = 0;
  GAVEL_FIELDS(sale, offset);
};

struct Entry {
  Hash hash;
  std::uint64_t size = 0;
  WallTime written;  ///< By the store's clock.
  Duration age{};    ///< When it was listed.
  GAVEL_FIELDS(hash, size, written, age);
};
/// Response: FileList, with the files whose hashes come after `after`.
struct ListFiles {
  static constexpr std::uint64_t kKind = 1048;
  static constexpr Level kSince = kFilesSince;
  Hash after;
  bool former = false;
  GAVEL_FIELDS(after, former);
};
/// Removes a file if it was last written at `written`, at least kMinAgeToRemove ago. Response: Done.
struct RemoveFile {
  static constexpr std::uint64_t kKind = 1049;
  static constexpr Level kSince = kFilesSince;
  Hash hash;
  WallTime written;
  GAVEL_FIELDS(hash, written);
};
/// Sets up a store at an address, or finds this cluster's store there. Response: Prepared.
struct PrepareStore {
  static constexpr std::uint64_t kKind = 1050;
  static constexpr Level kSince = kFilesSince;
  Location location;
  bool take_over = false;  ///< Even if another cluster has set it up.
  GAVEL_FIELDS(location, take_over);
};
/// Makes the former store refuse uploads, also from nodes that have not learned of the move. Response: Done.
struct CloseFormerStore {
  static constexpr std::uint64_t kKind = 1051;
  static constexpr Level kSince = kFilesSince;
  GAVEL_FIELDS();
};
/// Tests whether this node can read a store. Response: Done.
struct CheckStore {
  static constexpr std::uint64_t kKind = 1052;
  static constexpr Level kSince = kFilesSince;
  bool former = false;
  GAVEL_FIELDS(former);
};
/// Lists the files that a group refers to, in a state that includes `slot`. Response: FilesUsed.
struct AskFilesUsed {
  static constexpr std::uint64_t kKind = 1053;
  static constexpr Level kSince = kFilesSince;
  GroupId group;
  Slot slot;
  Hash after;
  GAVEL_FIELDS(group, slot, after);
};
/// Lists the groups that may refer to files, drafts included, in a state that includes `slot`. Response: FileOwners.
struct AskFileOwners {
  static constexpr std::uint64_t kKind = 1054;
  static constexpr Level kSince = kFilesSince;
  Slot slot;
  GAVEL_FIELDS(slot);
};
/// Asks what uses each of at most kListPage files in a group. Response: FileUsers.
struct AskFileUsers {
  static constexpr std::uint64_t kKind = 1460;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  GroupId group;
  std::vector<Hash> hashes;
  GAVEL_FIELDS(group, hashes);
};
/// A dry run of RemoveFile. Response: Done, whose `changed` is false if the node protects the file.
struct AskRemovable {
  static constexpr std::uint64_t kKind = 1461;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  Hash hash;
  WallTime written;
  GAVEL_FIELDS(hash, written);
};
/// As FinishRestore, for an upload that consists of at most kMaxBatchFiles files. Response: Done.
struct FinishRestoreBatch {
  static constexpr std::uint64_t kKind = 1463;
  static constexpr Level kSince = level_of(Feature::paged_books);
  Whole whole;
  std::vector<std::uint64_t> sizes;  ///< Of the files, in their order.
  GAVEL_FIELDS(whole, sizes);
};
/// Makes the node read at most kMaxBatchFiles files of the current store and check their hashes. Response: LostFiles.
struct AskLostFiles {
  static constexpr std::uint64_t kKind = 1464;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<Hash> hashes;
  GAVEL_FIELDS(hashes);
};

using Request =
    std::variant<PutPiece, FinishPut, RestoreFilePiece, FinishRestore, AskPermit, ReadFile, ExportFile, ListFiles,
                 RemoveFile, PrepareStore, CloseFormerStore, CheckStore, AskFilesUsed, AskFileOwners, ExportArchive,
                 AskFileUsers, AskRemovable, FinishRestoreBatch, AskLostFiles, AskPermits, ReadFiles>;

enum class Problem : std::uint8_t {
  invalid = 0,      ///< The request is wrong, and no node would accept it.
  not_found = 1,    ///< The file does not exist, or the caller may not see it.
  unreachable = 2,  ///< This node cannot do it. Try another node.
  failed = 3,       ///< The store or the node's disk failed.
  start_again = 4,  ///< The upload or the permit is no longer valid.
};
constexpr bool is_known(Problem problem) { return problem <= Problem::start_again; }

struct FileRefused {
  static constexpr std::uint64_t kKind = 1061;
  static constexpr Level kSince = kFilesSince;
  Problem problem = Problem::invalid;
  std::string message;
  GAVEL_FIELDS(problem, message);
};
/// The work takes longer. Send the same request again to wait for its result.
struct Working {
  static constexpr std::uint64_t kKind = 1062;
  static constexpr Level kSince = kFilesSince;
  GAVEL_FIELDS();
};
struct Done {
  static constexpr std::uint64_t kKind = 1063;
  static constexpr Level kSince = kFilesSince;
  bool changed = false;
  GAVEL_FIELDS(changed);
};
struct Stored {
  static constexpr std::uint64_t kKind = 1064;
  static constexpr Level kSince = kFilesSince;
  Receipt receipt;
  GAVEL_FIELDS(receipt);
};
struct FilePiece {
  static constexpr std::uint64_t kKind = 1065;
  static constexpr Level kSince = kFilesSince;
  std::uint64_t size = 0;  ///< Of the whole file.
  Bytes bytes;
  GAVEL_FIELDS(size, bytes);
};
/// One piece for each of the first permits, and at least one. It is empty if the node could not read the file.
struct FilePieces {
  static constexpr std::uint64_t kKind = 1483;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  std::vector<FilePiece> pieces;
  GAVEL_FIELDS(pieces);
};
struct FileList {
  static constexpr std::uint64_t kKind = 1066;
  static constexpr Level kSince = kFilesSince;
  std::vector<Entry> entries;
  bool more = false;
  GAVEL_FIELDS(entries, more);
};
struct Prepared {
  static constexpr std::uint64_t kKind = 1067;
  static constexpr Level kSince = kFilesSince;
  Location location;
  GAVEL_FIELDS(location);
};
struct FilesUsed {
  static constexpr std::uint64_t kKind = 1068;
  static constexpr Level kSince = kFilesSince;
  std::vector<Hash> hashes;  ///< Ascending.
  bool more = false;
  GAVEL_FIELDS(hashes, more);
};
struct FileOwners {
  static constexpr std::uint64_t kKind = 1069;
  static constexpr Level kSince = kFilesSince;
  std::vector<GroupId> groups;
  std::vector<GroupId> archived;  ///< These groups may be gone.
  GAVEL_FIELDS(groups, archived);
};
struct FileUsers {
  static constexpr std::uint64_t kKind = 1462;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::vector<std::string> users;  ///< For each hash, a text such as "lot winter/7". Empty if the group knows none.
  GAVEL_FIELDS(users);
};
struct LostFiles {
  static constexpr std::uint64_t kKind = 1465;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<Hash> hashes;  ///< Those that are missing or corrupt.
  GAVEL_FIELDS(hashes);
};

using Response = std::variant<FileRefused, Working, Done, Stored, Permit, FilePiece, FileList, Prepared, FilesUsed,
                              FileOwners, FileUsers, LostFiles, Permits, FilePieces>;

}  // namespace gavel::files

GAVEL_CODECS(extern, gavel::files::Request);
GAVEL_CODECS(extern, gavel::files::Response);
