#include "client/cli/house/sale/saved_sale.hpp"

#include <fstream>
#include <memory>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/cli/commands.hpp"
#include "common/text/text.hpp"
#include "common/wire/ledger/messages.hpp"
#include "node/survivor/held_group.hpp"
#include "node/survivor/ledger_copy.hpp"

namespace gavel::cli {
namespace {

/// The ledger of a backup, in a temporary file. It is verified before the first query.
class SavedLedger {
 public:
  explicit SavedLedger(std::string file) : file_(std::move(file)) {}

  Result<void> take(const wire::ArchivedGroup& group, std::uint64_t offset, BytesView piece) {
    if (offset == 0 && !group_) {
      const auto snapshot = wire::snapshot_in(group);
      if (!snapshot || snapshot->service != static_cast<std::uint16_t>(ServiceKind::ledger)) return {};
      group_ = group;
      scratch_.emplace(scratch_place_for(std::string(kStandardStream)));
    }
    if (!group_ || group_->group != group.group) return {};
    if (!(std::ofstream(path(), std::ios::binary | std::ios::app) << piece << std::flush))
      return fail("cannot write " + path() + "; set TMPDIR to a directory with room for the ledger");
    return {};
  }

  bool exists() const { return group_.has_value(); }

  Bytes query(BytesView question) {
    if (!group_)
      fail_with(Exit::not_found, file_ +
                                     " does not contain the ledger, which has this sale's invoices. Use a full "
                                     "backup, or one that names both the sale and house/ledger");
    if (!std::exchange(is_verified_, true)) check(survivor::check_copy(*group_, path()));
    auto response = survivor::query_ledger_copy(path(), question);
    check(response);
    return *std::move(response);
  }

 private:
  std::string path() const { return scratch_ ? scratch_->path() + "/ledger.db" : std::string(); }
  template <class T>
  void check(const Result<T>& result) const {
    if (!result) fail_with(Exit::internal, file_ + ": cannot read the ledger: " + result.error().message);
  }

  std::string file_;
  std::optional<wire::ArchivedGroup> group_;
  std::optional<Scratch> scratch_;
  bool is_verified_ = false;
};

Bytes query_saved(const sale::SaleService& sale, SavedLedger& saved, BytesView question) {
  const wire::Decoded<sale::Question> outer(question);
  const auto* wrapped = outer.get_if<sale::Query>();
  const wire::Decoded<sale::Question> inner(wrapped != nullptr ? BytesView(wrapped->question) : question);
  if (const auto* ask = inner.get_if<sale::AskArchivedDocuments>(); ask != nullptr && saved.exists()) {
    const ledger::AskDocuments documents{.sale = sale.book().terms().sale, .after = ask->after};
    return wire::encode_as<sale::Answer>(
        sale::ArchivedDocuments{saved.query(wire::encode_as<ledger::Question>(documents))});
  }
  Bytes response = sale.query(question);
  if (wire::claimed_kind(response) != sale::InLedger::kKind) return response;
  // A sale that was restored but never billed refers to a ledger that need not exist.
  if (!saved.exists() && !sale.book().billing().link().started) return wire::encode_as<sale::Answer>(sale::Invoices{});
  const Bytes referred = wire::Decoded<sale::Answer>(response).get_if<sale::InLedger>()->question;
  if (saved.exists() || sale.book().record().archived == WallTime{}) return saved.query(referred);
  const wire::Decoded<ledger::Question> invoices(referred);
  return wire::encode_any(sale::archived_invoices(sale.book(), *invoices.get_if<ledger::AskSaleInvoices>()));
}

}  // namespace

RemoteSale sale_in_file(const std::string& file, const std::string& id) {
  const auto saved = std::make_shared<SavedLedger>(file);
  const auto take = [&saved](const wire::ArchivedGroup& group, std::uint64_t offset, BytesView piece) {
    return saved->take(group, offset, piece);
  };
  const auto open = [&](const UnpackedGroup& parts) {
    return RemoteSale::in_backup(
        id, [state = parts.sale, saved](BytesView question) { return query_saved(*state, *saved, question); });
  };
  std::vector<std::string> others;
  std::map<GroupId, directory::StoredArchive> archives;
  for (const auto& group : read_archive(file, take).groups) {
    const auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, file + ": " + parts.error().message);
    if (parts->directory) archives = parts->directory->archives;
    if (!parts->sale) continue;
    if (parts->title() == id) return open(*parts);
    others.push_back(harmless(parts->title()));
  }
  for (const auto& [group, stored] : archives) {
    if (stored.pieces.empty()) continue;
    if (stored.sale == id) return open(archived_sale_in(file, stored).parts);
    others.push_back(harmless(stored.sale));
  }
  fail_with(Exit::not_found, file + " contains no sale " + gavel::quoted(id) +
                                 (others.empty() ? "" : "; it contains " + joined(others)));
}

}  // namespace gavel::cli
