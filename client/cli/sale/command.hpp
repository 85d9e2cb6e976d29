// What the commands about sales share: how they are declared, and how what was typed for them is read. Whatever cannot
// be read throws Failure{usage}.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"
#include "client/remote/remote_sale.hpp"

namespace gavel::cli {

/// The value; without it, what was typed for that option is wrong.
template <class T>
T typed_right(const std::string& option, Result<T> result) {
  if (!result) fail_with(Exit::usage, (option.empty() ? "" : option + ": ") + harmless(result.error().message));
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

/// By the names of arguments and options: "SALE", "--limit". What was not given is empty.
struct TypedWords {
  const std::string& operator[](const std::string& name) const { return words.at(name); }
  bool has(const std::string& name) const { return !words.at(name).empty(); }
  /// These are 0 if it was not given, or is "none".
  sale::Amount amount(const std::string& name, Currency currency) const;
  Duration duration(const std::string& name) const;
  std::uint64_t number(const std::string& name, std::uint64_t most = UINT32_MAX) const;

  std::map<std::string, std::string> words;
};

class SaleCommand {
 public:
  using Run = void (*)(Context&, const TypedWords&);
  /// `examples`: a line each, without "gavel".
  SaleCommand(args::Command& under, Context& context, Run run, const char* name, const char* about,
              const char* examples);
  /// One that has commands of its own.
  static args::Command& group(args::Command& under, const char* name, const char* about, const char* examples);

  /// "SALE", or "--limit AMOUNT".
  SaleCommand& takes(std::string_view name, std::string_view about);
  SaleCommand& needs(std::string_view name, std::string_view about);
  /// An argument that can be repeated. Its values have line breaks between them.
  SaleCommand& takes_many(const char* name, const char* about);
  /// Of the one that was declared last.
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
/// One that has both.
LotAddress lot_named(const std::string& typed);

/// A sale, and how it stood when it was opened.
struct OpenedSale {
  RemoteSale sale;
  sale::SaleView view;

  const std::string& id() const { return sale.id(); }
  Currency currency() const { return view.terms.limit.currency; }
  std::string money(sale::Amount amount) const { return format({amount, currency()}); }
};
/// `file`: a backup or an archive; empty: the cluster.
OpenedSale open_sale(Context& context, const std::string& id, const std::string& file = {});
/// The IDs of the sales that are drafts, if this user may see them. `id`: only that sale.
std::vector<std::string> draft_sales(Context& context, const std::string& id = {});
/// In which its times are meant; empty if none was named.
std::string zone_of(Context& context, const OpenedSale& opened);
/// As whom this user takes part in sales.
std::string own_bidder(Context& context);
/// In a shell: its notices are to show from now on.
void take_part(Context& context);
/// Whole or not at all, and for its owner alone.
void save_file(const std::string& file, BytesView bytes);

/// A line on a terminal's stderr that tells how far long work is, and is gone after it.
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

// Each file's commands: under `gavel sale`, under `gavel lot`, and under `gavel` itself.
struct SaleGroups {
  args::Command& sale;
  args::Command& lot;
  args::Command& top;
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
