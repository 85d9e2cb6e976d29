// sale cashier: one buyer's lots, invoice, payment and pickup.
#include "client/house/staff/cashier.hpp"

#include <iostream>
#include <map>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {
namespace {

class CashiersDesk {
 public:
  CashiersDesk(Context& context, const TypedWords& typed)
      : context_(context), typed_(typed), opened_(open_sale(context, typed["SALE"])) {}

  void run() {
    try {
      run_steps();
    } catch (Failure& failure) {
      if (failure.doubts.empty() || finished_.empty()) throw;
      const std::string done = "these steps are done, so do not repeat them: " + joined(finished_, "; ");
      if (somebody_is_there(context_)) fail_with(Exit::rejected, "cancelled; " + done);
      failure.message = done + ". But " + failure.message;
      throw;
    }
  }

 private:
  void run_steps() {
    if ((typed_.has("--amount") || typed_.has("--reference")) && !typed_.has("--pay"))
      fail_with(Exit::usage, "--amount and --reference require --pay");
    const sale::Amount donation = amount_of("--donation");
    const sale::Amount shipping = amount_of("--shipping");
    const sale::Amount payment = amount_of("--amount");
    refresh();
    if (typed_.has("--remove")) remove_line(typed_.number("--remove"));
    if (donation != 0) add_line(ledger::LineKind::donation, donation);
    if (shipping != 0) add_line(ledger::LineKind::shipping, shipping);
    if (typed_.has("--bill")) bill();
    if (typed_.has("--pay")) take_payment(payment);
    if (typed_.has("--invoice")) save("--invoice", staff::print_invoices);
    if (typed_.has("--receipt")) save("--receipt", staff::print_receipt);
    if (typed_.has("--mail")) mail_receipts();
    if (typed_.has("--collect")) hand_over();
    show();
  }

  sale::Amount amount_of(const std::string& option) const {
    const sale::Amount amount = typed_.amount(option, opened_.currency());
    if (typed_.has(option) && amount <= 0) fail_with(Exit::usage, option + " must be above 0");
    return amount;
  }

  std::string key_for(std::string_view step) const {
    return typed_.has(kIdempotencyKey) ? typed_[kIdempotencyKey] + "/" + std::string(step) : "";
  }

  void refresh() {
    account_ = need(staff::read_cashier_account(context_.cluster(), opened_.sale, typed_paddle(typed_, "PADDLE"),
                                                typed_.has("--all-sales")));
  }

  /// A later step can fail, so each one reports at once.
  void finish_step(const std::string& what) {
    finished_.push_back(what);
    if (context_.output().for_people()) context_.output().text(what);
    // While a prompt was waiting, the buyer may have won another lot or changed their details.
    if (needs_confirmation(context_)) return refresh();
    need(staff::update_cashier_account(context_.cluster(), opened_.id(), typed_.has("--all-sales"), account_));
  }

  void remove_line(std::uint64_t id) {
    const auto is_it = [&](const staff::CashierLine& line) { return line.extra == id && line.sale == opened_.id(); };
    if (id == 0 || std::ranges::none_of(account_.lines(), is_it))
      fail_with(Exit::not_found, "this buyer has no extra line " + std::to_string(id) + "; see the column EXTRA");
    need(context_.cluster().call(ledger::RemoveExtra{opened_.id(), id}));
    finish_step("removed extra line " + std::to_string(id));
  }

  void add_line(ledger::LineKind kind, sale::Amount amount) {
    const ledger::Extra extra{0, opened_.id(), account_.buyer.entry.paddle, account_.party(), kind, {}, amount};
    add_extra_line(context_, {extra, key_for(words_for(kind))});
    finish_step("added " + std::string(words_for(kind)) + " of " + opened_.money(amount));
  }

  void bill() {
    if (!account_.needs_billing()) return;
    confirm(context_,
            "invoice " + opened_.money(account_.uninvoiced()) + " to " + harmless(account_.buyer.name()) + "?");
    need(staff::bill_buyer(context_.cluster(), account_));
    finish_step("issued the invoice");
  }

  /// The first attempt may have closed an invoice, so that a retry would pay the next one, on which the ledger sees no
  /// repeat.
  void resolve_repeat_on_other_invoice(const ledger::RecordTransfer& transfer) {
    const ledger::TransferPart& part = transfer.parts.front();
    for (const ledger::Statement& one : account_.documents())
      for (const ledger::Payment& row : one.payments)
        if (one.document.number != part.document && row.amount == part.amount && row.method == transfer.method &&
            row.reference == transfer.reference && ledger::is_reversible(one, row)) {
          const wire::Doubt doubt = wire::make_doubt(
              "payment_repeated"_code, phrase("this payment is already recorded on {0}", one.document.number));
          need(context_.cluster().resolve({doubt}));
          // The answer also applies if the ledger finds the same payment on the invoice that it pays now.
          context_.cluster().answers().despite.push_back(doubt.code);
          return;
        }
  }

  /// An amount goes to the oldest open invoice, this sale first. Without one, every open invoice is paid in full.
  void take_payment(sale::Amount amount) {
    if (account_.needs_billing())
      fail_with(Exit::rejected, "this buyer has lots or corrections that are not invoiced; add --bill");
    if (account_.balance() <= 0 && amount == 0) return finish_step("nothing is due, so no payment was recorded");
    if (account_.balance() <= 0) fail_with(Exit::rejected, "nothing is due, so no payment was recorded");
    const std::string payment = "a payment of " + opened_.money(amount != 0 ? amount : account_.balance());
    confirm(context_, "record " + payment + "?");
    const auto method = static_cast<ledger::Method>(std::ranges::find(ledger::kMethodNames, typed_["--pay"]) -
                                                    ledger::kMethodNames.begin());
    ledger::RecordTransfer transfer{.method = method, .reference = typed_["--reference"]};
    std::vector<ledger::Statement> invoices = account_.documents();
    std::stable_partition(invoices.begin(), invoices.end(),
                          [this](const ledger::Statement& one) { return one.document.sale == opened_.id(); });
    for (const ledger::Statement& one : invoices)
      if (ledger::balance_of(one) > 0 && (amount == 0 || transfer.parts.empty()))
        transfer.parts.push_back({one.document.number, amount != 0 ? amount : ledger::balance_of(one)});
    // A payment of the whole balance cannot be a repeat, because nothing would be due.
    transfer.idempotency_key = amount == 0 ? new_idempotency_key() : key_for("payment");
    if (transfer.idempotency_key.empty()) resolve_repeat_on_other_invoice(transfer);
    need(staff::record_desk_payment(context_.cluster(), transfer));
    finish_step("recorded " + payment);
  }

  void save(const char* option, decltype(staff::print_receipt)& render) {
    FileClient files(context_.settings);
    staff::DocumentSource source(context_.cluster(), files);
    save_file(typed_[option], need(render(source, account_)));
  }

  void mail_receipts() {
    const auto paid = account_.paid_invoices();
    if (paid.empty()) fail_with(Exit::not_found, "this buyer has not paid; record the payment first");
    for (const ledger::Statement& one : paid)
      if (need(context_.cluster().call(filing::SendReceipt{one.document.number})).queued.empty())
        std::cerr << "gavel: warning: " << one.document.number
                  << " has no e-mail address; print its receipt with --receipt\n";
  }

  void hand_over() {
    std::map<std::string, std::vector<std::string>> by_sale;
    for (const staff::CashierLine& line : account_.lines())
      if (line.kind == ledger::LineKind::lot && line.handover == ledger::Handover::waiting)
        by_sale[line.sale].push_back(line.lot);
    if (!by_sale.empty() && account_.needs_billing())
      fail_with(Exit::rejected, "this buyer has lots or corrections that are not invoiced; add --bill");
    for (const auto& [id, lots] : by_sale)
      finish_step("handed over" + (id == opened_.id() ? "" : " in " + id) + ": " +
                  joined(need(context_.cluster().call(ledger::MarkLots{id, lots})).lots));
  }

  /// Mentions what this command leaves open in other sales, and returns it as rows.
  Row mention_other_sales() const {
    Row rows = Row::array();
    for (const staff::CashierSale& other : account_.others) {
      const Money open{other.uninvoiced.minor + other.balance.minor, other.balance.currency};
      if (!other.problem.empty())
        std::cerr << "gavel: warning: cannot check the sale " << other.sale << ": " << harmless(other.problem) << '\n';
      if (open.minor == 0 || (other.can_include && typed_.has("--all-sales"))) continue;
      std::cerr << "gavel: in the sale " << other.sale << ", this buyer " << (open.minor > 0 ? "owes " : "is owed ")
                << format({std::abs(open.minor), open.currency})
                << (other.can_include ? ". To include it, add --all-sales\n" : "\n");
      rows.push_back(SaleRow(open.currency)
                         .text("sale", other.sale)
                         .money("uninvoiced", other.uninvoiced.minor)
                         .money("balance", other.balance.minor)
                         .row);
    }
    return rows;
  }

  void warn_of_debits() const {
    std::map<std::string, std::vector<std::string>> by_sale;
    for (const staff::CashierLine& line : account_.lines())
      if (line.kind == ledger::LineKind::lot && line.paid) by_sale[line.sale].push_back(line.lot);
    for (const auto& [id, lots] : by_sale)
      if (const std::string warning = staff::debited_lots_warning(context_.cluster(), id, lots); !warning.empty())
        std::cerr << "gavel: warning: " << (id == opened_.id() ? "" : "in the sale " + id + ", ") << harmless(warning)
                  << '\n';
  }

  void show() {
    if (!typed_.has("--collect")) warn_of_debits();
    for (const staff::CashierLine& one : account_.earlier_handovers())
      std::cerr << "gavel: warning: lot " << one.sale << '/' << one.lot << " was handed over to paddle " << one.paddle
                << " before its result changed\n";
    Section section = sale_section(
        "lines", std::string(typed_.has("--all-sales") ? "sale " : "") + "lot title amount total invoice status extra",
        "this buyer has no lots");
    for (const staff::CashierLine& line : account_.lines()) {
      const std::string_view status = line.handover != ledger::Handover::waiting ? words_for(line.handover)
                                      : line.invoice.empty()                     ? "not invoiced"
                                      : line.outdated                            ? "invoice out of date"
                                      : line.paid                                ? "paid"
                                                                                 : "unpaid";
      section.rows.push_back(SaleRow(opened_.currency())
                                 .text("lot", line.lot)
                                 .text("title", line.description.empty() ? words_for(line.kind) : line.description)
                                 .money("amount", line.amount)
                                 .money("total", line.total)
                                 .text("invoice", line.invoice)
                                 .text("status", status)
                                 .number("extra", line.extra)
                                 .text("sale", line.sale)
                                 .number("paddle", line.paddle)
                                 .row);
    }
    if (context_.output().for_people()) context_.output().list(section);
    Row all = SaleRow(opened_.currency())
                  .number("paddle", account_.buyer.entry.paddle)
                  .text("name", account_.buyer.name())
                  .money("uninvoiced", account_.uninvoiced())
                  .money("balance", account_.balance())
                  .row;
    all["lines"] = section.rows;
    all["other_sales"] = mention_other_sales();
    context_.output().record(all, as_lines(all, "paddle name uninvoiced balance"));
  }

  Context& context_;
  const TypedWords& typed_;
  OpenedSale opened_;
  staff::CashierAccount account_;
  std::vector<std::string> finished_;
};

void find_buyers_by_name(Context& context, const TypedWords& typed) {
  for (const auto& [name, value] : typed.words)
    if (!value.empty() && name != "SALE" && name != "--find")
      fail_with(Exit::usage, "--find only lists paddles, so omit " + name);
  auto opened = open_sale(context, typed["SALE"]);
  Section section = sale_section("buyers", "paddle name", "no bidder in this sale has that name");
  for (const staff::Buyer& buyer : need(staff::list_buyers(context.cluster(), opened.sale)))
    if (office::contains_words(buyer.name(), typed["--find"]))
      section.rows.push_back(SaleRow().number("paddle", buyer.entry.paddle).text("name", buyer.name()).row);
  context.output().list(section);
}

void run_cashier(Context& context, const TypedWords& typed) {
  if (typed.has("--find")) return find_buyers_by_name(context, typed);
  if (!typed.has("PADDLE")) fail_with(Exit::usage, "PADDLE is required. To look it up, use --find NAME");
  CashiersDesk(context, typed).run();
}

}  // namespace

void add_sale_cashier(const SaleGroups& under, Context& context) {
  SaleCommand command(under.sale, context, run_cashier, "cashier",
                      "Show, invoice and check out one buyer (cashier or admin)\n\n"
                      "The steps run in the order of the options below, and stop at the first failure.",
                      "sale cashier winter --find young\n"
                      "sale cashier winter 218\n"
                      "sale cashier winter 218 --donation 20 --bill --pay cash --receipt 218.pdf --collect");
  command.of_sale()
      .takes("PADDLE", "One of the buyer's paddles")
      .takes("--find NAME", "List the paddles of the buyers with this name instead")
      .flag("--all-sales", "Include the buyer's purchases in other sales of the same currency")
      .takes("--remove ID", "Remove a donation or shipping")
      .takes("--donation AMOUNT", "Add a donation")
      .takes("--shipping AMOUNT", "Add shipping, before tax")
      .flag("--bill", "Invoice this buyer")
      .takes("--pay METHOD", "Record a payment of the whole balance")
      .one_of({"bank", "cash", "terminal", "cheque"})
      .takes("--amount AMOUNT", "Pay only this much of the oldest open invoice, this sale first")
      .takes("--reference TEXT", "Record the reference of the bank, terminal or cheque")
      .takes("--invoice FILE", "Write the invoices to this PDF file")
      .takes("--receipt FILE", "Write the payment receipt to this PDF file")
      .flag("--mail", "Send the receipt by e-mail")
      .flag("--collect", "Mark the buyer's lots as collected");
  takes_idempotency_key(command);
}

}  // namespace gavel::cli
