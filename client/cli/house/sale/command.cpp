#include "client/cli/house/sale/command.hpp"

#include <unistd.h>

#include <filesystem>
#include <sstream>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/saved_sale.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/private_file.hpp"
#include "common/base/numbers.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

std::string with_examples(const char* about, const char* examples) {
  std::string text = std::string(about) + "\n\nExamples:";
  std::istringstream lines(examples);
  for (std::string line; std::getline(lines, line);) text += "\n  gavel " + line;
  return text;
}

/// Spreadsheets and other programs write 19 % as 0.19.
void warn_of_fractions(const TypedWords& typed) {
  for (const char* option : {"--tax", "--premium", "--commission", "--hammer", "--payout", "--royalty"}) {
    if (!typed.words.contains(option)) continue;
    const std::string rate = typed[option].substr(0, typed[option].find(' '));
    if ((rate.starts_with("0.") || rate.starts_with("0,")) && rate.find_first_of("123456789") != std::string::npos &&
        typed[option].find('%') == std::string::npos)
      std::cerr << "gavel: warning: " << option << " is a percentage, so " << harmless(rate)
                << " is less than 1%. Write 19 for 19%, or add % if the rate is right\n";
  }
}

}  // namespace

sale::Amount TypedWords::amount(const std::string& name, Currency currency) const {
  if (!has(name) || words.at(name) == "none") return 0;
  const Money money = read_amount(words.at(name), {}, currency);
  if (money.currency != currency) fail_with(Exit::usage, name + ": the sale is in " + std::string(currency.code()));
  if (money.minor == 0) fail_with(Exit::usage, name + ": the amount must be above 0");
  return money.minor;
}

Duration TypedWords::duration(const std::string& name) const {
  return has(name) && words.at(name) != "none" ? duration_option(name, words.at(name)) : Duration{};
}

std::uint64_t TypedWords::number(const std::string& name, std::uint64_t most) const {
  const std::string& text = words.at(name);
  if (text.empty() || text == "none") return 0;
  const auto number = number_in(text);
  if (!number || *number > most)
    fail_with(Exit::usage,
              name + ": " + gavel::quoted(text) + " is not a whole number from 0 to " + std::to_string(most));
  return *number;
}

SaleCommand::SaleCommand(args::Command& under, Context& context, Run run, const char* name, const char* about,
                         const char* examples)
    : app_(under.add_subcommand(name, with_examples(about, examples))) {
  app_->preparse_callback([typed = typed_](std::size_t /*words*/) {
    for (auto& [option, word] : typed->words) word.clear();
  });
  app_->callback([&context, run, typed = typed_] {
    context.action = [&context, run, typed] {
      warn_of_fractions(*typed);
      run(context, *typed);
    };
  });
}

args::Command& SaleCommand::group(args::Command& under, const char* name, const char* about, const char* examples) {
  return *under.add_subcommand(name, with_examples(about, examples))->require_subcommand(1);
}

SaleCommand& SaleCommand::takes(std::string_view name, std::string_view about) {
  const std::string word(name.substr(0, name.find(' ')));
  last_ = app_->add_option(word, typed_->words[word], std::string(about))->check(given);
  if (word != name) last_->type_name(std::string(name.substr(word.size() + 1)));
  return *this;
}

SaleCommand& SaleCommand::needs(std::string_view name, std::string_view about) {
  takes(name, about).last_->required();
  return *this;
}

SaleCommand& SaleCommand::takes_many(const char* name, const char* about) {
  last_ = app_->add_option(name, *app_->keep<args::Words>(), about)->check(given);
  last_->each([&all = typed_->words[name]](const std::string& word) { all += word + '\n'; });
  return *this;
}

SaleCommand& SaleCommand::one_of(const std::vector<std::string>& words) {
  last_->check(args::IsMember(std::vector<std::string>(words)));
  return *this;
}

SaleCommand& SaleCommand::can_repeat() {
  last_->join('\n');
  return *this;
}

SaleCommand& SaleCommand::flag(const char* name, const char* about) {
  app_->add_flag_callback(
      name, [&word = typed_->words[name]] { word = "yes"; }, about);
  return *this;
}

LotAddress::LotAddress(const std::string& typed) : sale(typed.substr(0, typed.find('/'))) {
  if (sale != typed) lot = typed.substr(sale.size() + 1);
}

LotAddress lot_named(const std::string& typed) {
  LotAddress address(typed);
  if (address.sale.empty() || address.lot.empty())
    fail_with(Exit::usage, gavel::quoted(typed) +
                               " is not a lot; write SALE/NUMBER, such as winter/12A. For a whole sale use gavel sale, "
                               "and for a single auction use gavel auction");
  return address;
}

bool names_lot(const std::string& typed) { return typed.find('/') != std::string::npos && !standing_service(typed); }

bool is_of_sale(Context& context, const std::string& typed) {
  if (typed.empty() || names_lot(typed)) return !typed.empty();
  const auto near = need(checked(context.cluster().connection().local(
      kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{typed}))));
  const auto known = expect<directory::Sales, directory::Answer>(near);
  if (known && !known->sales.empty()) return true;
  // A known auction needs no metadata quorum. Any other miss may come from an outdated replica.
  const auto as_auction = need(checked(context.cluster().connection().local(
      kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskAuction{typed}))));
  return !expect<directory::AuctionAnswer, directory::Answer>(as_auction) &&
         !need(context.cluster().sales(typed)).empty();
}

OpenedSale open_sale(Context& context, const std::string& id, const std::string& file) {
  if (names_lot(id))
    fail_with(Exit::usage, gavel::quoted(id) + " is a lot, but this command needs a whole sale; see gavel lot --help");
  OpenedSale opened{file.empty() ? need(RemoteSale::open(context.cluster(), id)) : sale_in_file(file, id), {}};
  opened.view = need(opened.sale.view());
  return opened;
}

std::vector<std::string> draft_sales(Context& context, const std::string& id) {
  const auto near = need(checked(context.cluster().connection().local(
      kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{id}))));
  return expect<directory::Sales, directory::Answer>(near).value_or({}).drafts;
}

std::string zone_of(Context& context, const OpenedSale& opened) {
  return opened.view.terms.zone.empty() ? need(context.cluster().house_rules()).zone : opened.view.terms.zone;
}

std::string own_bidder(Context& context) {
  std::string name = need(own_names(context.cluster())).name;
  if (context.settings.as_given && name != context.settings.as)
    std::cerr << "gavel: this cluster requires accounts, so --as is ignored; you act as " << harmless(name) << '\n';
  return name;
}

void take_part(Context& context) {
  if (context.notices) context.notices->look_now();
}

void save_file(const std::string& file, BytesView bytes) {
  need(write_private(std::filesystem::absolute(place_for_archive(file)), bytes));
}

ProgressLine::~ProgressLine() {
  if (percent_ != 0) std::cerr << '\r' << std::string(std::string_view(what_).size() + 8, ' ') << '\r';
}

void ProgressLine::show(std::size_t done, std::size_t all) {
  if (::isatty(STDERR_FILENO) == 0 || 100 * done / all == percent_) return;
  percent_ = 100 * done / all;
  std::cerr << '\r' << what_ << ": " << percent_ << " %";
}

void add_sale_commands(args::Command& app, Context& context) {
  const SaleGroups under{SaleCommand::group(app, "sale", "Run a sale of many lots, or take part in one",
                                            "sale add winter \"Winter sale\" --premium 25 --tax 19\n"
                                            "sale import winter lots.xlsx\n"
                                            "sale start winter --duration 2h --every 1m\n"
                                            "sale register winter\n"
                                            "bid winter/12A --max 400"),
                         SaleCommand::group(app, "lot", "Show and manage the lots of a sale",
                                            "lot list winter\nlot add winter/12A --title \"A lamp\" --start 100\n"
                                            "lot void winter/12A 7 --reason \"typed 4000 for 400\"")};
  for (const auto add : {add_sale_setup, add_sale_catalogue, add_sale_watching, add_sale_bidding, add_sale_corrections,
                         add_sale_invoices, add_sale_export, add_sale_view, add_sale_clerk, add_sale_results,
                         add_sale_guests, add_sale_cashier, add_sale_audit, add_sale_receipts})
    add(under, context);
}

}  // namespace gavel::cli
