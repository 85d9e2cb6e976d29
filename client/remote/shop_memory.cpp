#include "client/remote/shop_memory.hpp"

#include <algorithm>
#include <clocale>
#include <cstdlib>
#include <cwctype>
#include <filesystem>
#include <memory>
#include <set>

#include "client/remote/pass.hpp"
#include "client/remote/private_file.hpp"
#include "client/remote/saved_cluster.hpp"
#include "client/remote/state_place.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kSession = "session-";
constexpr const char* kPurchase = "purchase-";
constexpr const char* kDanger = "use your shop account";

struct KeptSession {
  std::string cluster;
  shop::Caller caller;
  WallTime since;
  std::string key;
  GAVEL_FIELDS(cluster, caller, since, key);
};

/// Uses the C library's tables, because loading ICU would slow the start of every command.
std::wstring in_one_case(const std::string& name) {
  const std::unique_ptr<std::remove_pointer_t<locale_t>, void (*)(locale_t)> utf8(
      ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr), ::freelocale);
  const locale_t before = ::uselocale(utf8.get());
  std::wstring wide(name.size(), L'\0');
  const std::size_t size = std::mbstowcs(wide.data(), name.c_str(), wide.size());
  if (size > wide.size())
    wide.assign(name.begin(), name.end());
  else
    wide.resize(size);
  for (auto& letter : wide)
    letter = static_cast<wchar_t>(std::towlower(std::towupper(static_cast<std::wint_t>(letter))));
  ::uselocale(before);
  return wide;
}

bool same_name(const std::string& a, const std::string& b) { return a == b || in_one_case(a) == in_one_case(b); }

void remove(const std::string& file) {
  std::error_code ignored;
  if (!file.empty()) std::filesystem::remove(file, ignored);
}

ClusterResult<std::optional<BegunPurchase>> read_purchase(const std::string& record) {
  const auto bytes = read_private(record, kDanger);
  if (!bytes) return fail(bytes.error());
  if (!*bytes) return std::nullopt;
  if (auto purchase = wire::decode<BegunPurchase>(**bytes)) return *std::move(purchase);
  std::error_code ignored;
  std::filesystem::rename(record, record + ".damaged", ignored);
  return fail(
      ErrorKind::unknown,
      "an interrupted purchase may have completed, but its local record is corrupt and was renamed to end in .damaged. "
      "If the purchase did not complete, run the command again",
      {Remedy::see_purchases});
}

ClusterError no_place() {
  return {ErrorKind::internal, "cannot save local state: set HOME or XDG_STATE_HOME to a directory that you own"};
}

}  // namespace

ShopMemory ShopMemory::of_user(const Settings& settings) {
  const auto key = key_for(settings);
  return {credentials_name(settings), std::filesystem::path(state_file("session")).parent_path().string(),
          key && *key ? keys::fingerprint((*key)->open) : std::string()};
}

std::string ShopMemory::file(const std::string& kind, const std::string& account) const {
  if (place_.empty()) return {};
  return place_ + "/" + kind + hex(whose(account));
}

ClusterResult<std::optional<shop::Caller>> ShopMemory::logged_in(const std::string& account) const {
  std::optional<KeptSession> latest;
  std::error_code none;
  if (place_.empty()) return std::nullopt;
  for (const auto& entry : std::filesystem::directory_iterator(place_, none)) {
    const auto name = entry.path().filename().string();
    if (!name.starts_with(kSession) || name.find('.') != std::string::npos) continue;
    const auto bytes = read_private(entry.path().string(), kDanger);
    if (!bytes) return fail(bytes.error());
    if (!*bytes) continue;
    auto kept = wire::decode<KeptSession>(**bytes);
    if (!kept || kept->cluster != cluster_ || kept->key != key_) continue;
    if (!account.empty() && !same_name(kept->caller.account, account)) continue;
    if (!latest || latest->since < kept->since) latest = *std::move(kept);
  }
  return latest ? std::optional(std::move(latest->caller)) : std::nullopt;
}

ClusterResult<void> ShopMemory::keep(const shop::Caller& session, WallTime now) const {
  if (place_.empty()) return fail(no_place());
  return write_private(file(kSession, session.account), wire::encode(KeptSession{cluster_, session, now, key_}));
}

void ShopMemory::forget(const shop::Caller& session) const { remove(file(kSession, session.account)); }

std::string ShopMemory::purchase_file(const std::string& account, Typed items) const {
  std::sort(items.begin(), items.end());
  std::string whose = account + '\0';
  for (const auto item : items) whose += std::to_string(item) + ' ';
  return file(kPurchase, whose);
}

ClusterResult<std::optional<BegunPurchase>> ShopMemory::begun(const std::string& account, const Typed& items) const {
  if (place_.empty()) return std::nullopt;
  return read_purchase(purchase_file(account, items));
}

ClusterResult<std::vector<ShopMemory::Other>> ShopMemory::begun_with(const std::string& account,
                                                                     const Typed& items) const {
  std::vector<Other> others;
  if (place_.empty()) return others;
  // A corrupt or old record does not name its owner. These records can still be recognized by their file names.
  std::set<std::string> named{purchase_file(account, {})};
  for (const auto item : items) named.insert(purchase_file(account, {item}));
  std::vector<std::string> records;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(place_, none)) {
    const auto name = entry.path().filename().string();
    if (name.starts_with(kPurchase) && name.find('.') == std::string::npos) records.push_back(entry.path().string());
  }
  std::sort(records.begin(), records.end());
  for (const auto& record : records) {
    if (!named.contains(record)) {
      const auto bytes = read_private(record, kDanger);
      const auto known = bytes && *bytes ? wire::decode<BegunPurchase>(**bytes) : fail("it is not there");
      if (!known || known->whose != whose(account)) continue;
    }
    auto purchase = read_purchase(record);
    if (!purchase) return fail(purchase.error());
    if (!*purchase) continue;
    const auto& wanted = (*purchase)->wanted;
    if (std::any_of(wanted.begin(), wanted.end(), [&items](const products::Wanted& one) {
          return std::count(items.begin(), items.end(), one.item) > 0;
        }))
      others.push_back({record, **std::move(purchase)});
  }
  return others;
}

ClusterResult<void> ShopMemory::keep(const std::string& account, const Typed& items,
                                     const BegunPurchase& purchase) const {
  if (place_.empty()) return fail(no_place());
  BegunPurchase kept = purchase;
  kept.whose = whose(account);
  return write_private(purchase_file(account, items), wire::encode(kept));
}

void ShopMemory::forget_purchase(const std::string& account, const Typed& items) const {
  remove(purchase_file(account, items));
}
void ShopMemory::forget_purchase(const Other& other) const { remove(other.record); }

std::uint64_t ShopMemory::whose(const std::string& account) const { return digest_of(cluster_ + '\0' + account).value; }

}  // namespace gavel::cli
