// Shared helpers that declare the sale commands and parse their arguments. Invalid input throws Failure{usage}.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {

/// Returns the value, or throws a usage error that names the option.
template <class T>
T typed_right(const std::string& option, Result<T> result) {
  if (!result) fail_with(Exit::usage, (option.empty() ? "" : option + ": ") + harmless(result.error().message));
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

/// The values of arguments and options by name, such as "SALE" or "--limit". An omitted value is empty.
struct TypedWords {
  const std::string& operator[](const std::string& name) const { return words.at(name); }
  bool has(const std::string& name) const { return !words.at(name).empty(); }
  /// These return 0 if the value is omitted or is "none".
  sale::Amount amount(const std::string& name, Currency currency) const;
  Duration duration(const std::string& name) const;
  std::uint64_t number(const std::string& name, std::uint64_t most = UINT32_MAX) const;

  std::map<std::string, std::string> words;
};

class SaleCommand {
 public:
  using Run = void (*)(Context&, const TypedWords&);
  /// `examples` has one command per line, without the leading "gavel".
  SaleCommand(args::Command& under, Context& context, Run run, const char* name, const char* about,
              const char* examples);
  /// Declares a command that has subcommands.
  static args::Command& group(args::Command& under, const char* name, const char* about, const char* examples);

  /// Declares an argument ("SALE") or an option ("--limit AMOUNT"). needs() makes it required.
  SaleCommand& takes(std::string_view name, std::string_view about);
  SaleCommand& needs(std::string_view name, std::string_view about);
  /// An argument that can be repeated. Its values have line breaks between them.
  SaleCommand& takes_many(const char* name, const char* about);
  /// Restricts the last declared argument or option to these values.
  SaleCommand& one_of(const std::vector<std::string>& words);
  /// Lets the user repeat the last option. Its values have line breaks between them.
  SaleCommand& can_repeat();
  SaleCommand& flag(const char* name, const char* about);
  SaleCommand& of_sale() { return needs("SALE", "The sale ID, such as winter"); }
  SaleCommand& of_lot() { return needs("LOT", "The sale and lot number, such as winter/12A"); }
  SaleCommand& with_reason() {
    return needs("--reason TEXT", "Give the reason. It is public and stays in the audit trail");
  }
  SaleCommand& or_of_file() { return takes("--file FILE", "Read from this backup or archive instead of the cluster"); }

 private:
  args::Command* app_;
  args::Option* last_ = nullptr;
  std::shared_ptr<TypedWords> typed_ = std::make_shared<TypedWords>();
};

/// "winter/12A", or "winter" alone.
struct LotAddress {
  explicit LotAddress(const std::string& typed);
  std::string sale;
  std::string lot;
};
/// Requires both a sale and a lot.
LotAddress lot_named(const std::string& typed);

/// A sale, with its status at the time of open_sale().
struct OpenedSale {
  RemoteSale sale;
  sale::SaleView view;

  const std::string& id() const { return sale.id(); }
  Currency currency() const { return view.terms.limit.currency; }
  std::string money(sale::Amount amount) const { return format({amount, currency()}); }
};
/// Reads from the backup or archive `file`, or from the cluster if `file` is empty.
OpenedSale open_sale(Context& context, const std::string& id, const std::string& file = {});
/// The IDs of the sales that are drafts, if this user may see them. `id`: only that sale.
std::vector<std::string> draft_sales(Context& context, const std::string& id = {});
/// The time zone for the sale's times, or empty if none is set.
std::string zone_of(Context& context, const OpenedSale& opened);
/// The name under which this user bids.
std::string own_bidder(Context& context);
/// In a shell, starts showing the user's notices from a sale that they have just joined.
void take_part(Context& context);
/// Writes the file atomically, and makes it readable only by its owner.
void save_file(const std::string& file, BytesView bytes);

/// Shows progress on stderr if that is a terminal. The destructor clears the line.
class ProgressLine {
 public:
  explicit ProgressLine(const char* what) : what_(what) {}
  ~ProgressLine();
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  void show(std::size_t done, std::size_t all);

 private:
  const char* what_;
  std::size_t percent_ = 0;
};

// The parent commands to which each file adds its own: `gavel sale` and `gavel lot`.
struct SaleGroups {
  args::Command& sale;
  args::Command& lot;
};
void add_sale_setup(const SaleGroups& under, Context& context);
void add_sale_catalogue(const SaleGroups& under, Context& context);
void add_sale_corrections(const SaleGroups& under, Context& context);
void add_sale_bidding(const SaleGroups& under, Context& context);
void add_sale_guests(const SaleGroups& under, Context& context);
void add_sale_watching(const SaleGroups& under, Context& context);
void add_sale_invoices(const SaleGroups& under, Context& context);
void add_sale_export(const SaleGroups& under, Context& context);
void add_sale_audit(const SaleGroups& under, Context& context);
void add_sale_receipts(const SaleGroups& under, Context& context);
void add_sale_clerk(const SaleGroups& under, Context& context);
void add_sale_results(const SaleGroups& under, Context& context);
void add_sale_cashier(const SaleGroups& under, Context& context);
void add_sale_view(const SaleGroups& under, Context& context);

}  // namespace gavel::cli
