// sale audit: shows a lot's audit trail, and verifies its hash chain and its result on this machine.
#include <numeric>

#include "client/cli/house/sale/audit_file.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/receipts.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "common/house/sale/proof.hpp"

namespace gavel::cli {
namespace {

struct AuditedLot {
  sale::Story story;
  sale::Bids bids;
  std::string fault;
  bool is_unsold_despite_bids = false;

  bool has_proof() const { return has_ended(story.lot.view.state); }
  /// The sale did not show this user the amounts and keys that the proof needs.
  bool is_withheld() const { return has_proof() && (story.keys.empty() || bids.at_prices); }
  bool is_entered() const { return story.outcome && story.outcome->entered; }
  std::string verdict() const {
    if (fault.empty() && !is_withheld() && is_entered()) return "entered by staff";
    return !fault.empty() ? fault : is_withheld() ? "withheld" : has_proof() ? "holds" : "not ended";
  }
};

[[noreturn]] void refuse_private_audit(const OpenedSale& opened, const AuditedLot& lot) {
  fail_with(Exit::not_authorised,
            "cannot audit " + harmless(opened.id() + "/" + lot.story.number) +
                ": its bids and its reserve are private. Check your own bid with --receipt FILE, or "
                "ask the auction house for an audit file (gavel sale audit " +
                opened.id() + " --export FILE)",
            std::string("bids_private"_code));
}

AuditedLot audit_lot(OpenedSale& opened, sale::Story story, sale::Bids bids) {
  AuditedLot lot{std::move(story), std::move(bids), {}};
  if (!lot.has_proof() || lot.is_withheld()) return lot;
  const sale::LotView& view = lot.story.lot.view;
  if (const auto held = sale::verify_lot(lot.story, lot.bids.bids, opened.view.terms.steps); !held)
    lot.fault = harmless(held.error().message);
  else if (const auto& proven = *lot.story.outcome;
           proven.state != view.state ||
           (view.state == sale::State::sold && (proven.buyer != view.leader || proven.price != view.price.minor)))
    lot.fault = "the displayed result differs from the verified one";
  else if (proven.state != sale::State::sold)
    lot.is_unsold_despite_bids = sale::has_winning_bid(proven, lot.bids.bids, opened.view.terms.steps);
  const std::string& number = lot.story.number;
  if (!lot.fault.empty() && need(opened.sale.call(sale::AskStory{number})).chain != lot.story.chain)
    fail_with(Exit::rejected, "lot " + number + " changed during the audit. Try again");
  return lot;
}

/// Completes the sentence about a verified hash chain.
std::string what_the_bids_prove(const AuditedLot& lot) {
  if (lot.is_entered()) return ". Staff entered this result, so it was not checked against the recorded bids";
  if (lot.story.lot.view.state == sale::State::withdrawn)
    return ". Staff withdrew the lot, which voids the recorded bids";
  if (lot.is_unsold_despite_bids) return ". The lot was left unsold, although the recorded bids produce a winner";
  if (lot.story.lot.view.state == sale::State::sold && lot.story.outcome && lot.story.outcome->offered_on)
    return ". The buyer accepted a second-chance offer at the amount of one of their recorded bids";
  return ", and the recorded bids produce this result";
}

/// Returns an empty string if the lot's hash chain includes the receipt's bid.
std::string fault_with_receipt(OpenedSale& opened, const AuditedLot& lot, const sale::Receipt& receipt) {
  if (receipt.signer != opened.view.signer || receipt.lot != lot.story.number)
    fail_with(Exit::usage, "the receipt belongs to another lot or sale: " + harmless(receipt.sale + "/" + receipt.lot));
  if (!lot.has_proof()) fail_with(Exit::rejected, "cannot compare the receipt with the record until the lot has ended");
  constexpr const char* kMissing = "the receipt's bid is missing from the record, or an earlier entry was changed";
  if (lot.is_withheld()) {
    const auto chain = opened.sale.call(sale::AskChain{receipt.lot, receipt.bid.ordinal});
    const bool has_no_such_bid =
        !chain && !lot.story.notes.empty() && receipt.bid.ordinal > lot.story.notes.back().bids;
    return !has_no_such_bid && need(chain).value == receipt.chain ? "" : kMissing;
  }
  bool found = false;
  std::size_t next = 0;
  const auto walked = sale::walk_chain(lot.story, lot.bids.bids, [&](const Bytes& chain) {
    found = (lot.bids.bids[next++] == receipt.bid && chain == receipt.chain) || found;
  });
  return walked && found ? "" : kMissing;
}

Section story_of(const OpenedSale& opened, const AuditedLot& lot) {
  Section section = sale_section("story", "time what paddle amount via reason", "the lot has no public events yet");
  auto next = lot.bids.bids.begin();
  const auto add_bids_before = [&](const sale::Note* note) {
    for (; next != lot.bids.bids.end() &&
           (!note || (lot.has_proof() ? next->ordinal <= note->bids : next->slot <= note->slot));
         ++next) {
      SaleRow one = bid_row(*next, lot.bids, opened.currency());
      section.rows.push_back(one.text("what", "bid " + std::to_string(next->ordinal) +
                                                  (next->maximum ? ", a maximum" : "") +
                                                  (one.row["outbid"].get<bool>() ? ", outbid at this price" : "") +
                                                  (one.row["voided"].get<bool>() ? " (void)" : ""))
                                 .row);
    }
  };
  for (const auto& note : lot.story.notes) {
    add_bids_before(&note);
    section.rows.push_back(SaleRow().time("time", note.time).text("what", note.what).text("reason", note.reason).row);
  }
  add_bids_before(nullptr);
  return section;
}

void tell_audit(Context& context, const OpenedSale& opened, Row all, const Section& section, std::string text) {
  if (context.output().for_people()) context.output().list(section);
  all[section.name] = section.rows;
  all["restores"] = restore_rows(opened.view);
  for (const sale::Restore& restore : opened.view.restores)
    text += "\nthe sale was restored from a backup or recovered at " + moment(restore.time) +
            "; any bids that were lost then are not in the record";
  context.output().record(all, text);
}

void audit_whole_sale(Context& context, OpenedSale& opened, const std::string& export_to) {
  Section section = sale_section("lots", "lot state price leader bids proof");
  Bytes seal = opened.view.signer;
  std::size_t proven = 0;
  std::size_t entered = 0;
  std::vector<std::string> broken;
  std::vector<std::string> left_unsold;
  std::vector<LotRecordForAudit> exported;
  {
    ProgressLine progress("auditing");
    const std::size_t expected = std::reduce(opened.view.lots.begin(), opened.view.lots.end());
    need(opened.sale.for_each_lot(sale::AskAuditPage{}, [&](sale::LotOnPage read) {
      if (!read.story) fail_with(Exit::internal, "the node sent no audit trail for lot " + harmless(read.number));
      const AuditedLot lot = audit_lot(opened, *std::move(read.story), std::move(read.bids));
      if (lot.is_withheld()) refuse_private_audit(opened, lot);
      if (!export_to.empty()) exported.push_back({lot.story, lot.bids});
      section.rows.push_back(lot_row(opened.id(), lot.story.lot.view)
                                 .text("chain", in_hex(lot.story.chain))
                                 .text("proof", lot.verdict())
                                 .flag("unsold_despite_bids", lot.is_unsold_despite_bids)
                                 .row);
      seal = sale::hash_of(seal.append(lot.story.chain));
      if (!lot.fault.empty()) broken.push_back(read.number);
      if (lot.fault.empty() && lot.has_proof()) ++proven;
      if (lot.is_entered()) ++entered;
      if (lot.is_unsold_despite_bids) left_unsold.push_back(read.number);
      progress.show(section.rows.size(), expected);
    }));
  }
  if (proven != section.rows.size()) seal.clear();
  std::string text = "verified " + std::to_string(proven) + " of " + plural(section.rows.size(), "lot");
  if (entered > 0)
    text += "\nstaff entered the result of " + plural(entered, "lot") + ", where only the hash chain can be verified";
  if (!left_unsold.empty())
    text += "\nthese lots were withdrawn or left unsold, although their bids produce a winner: " +
            harmless(joined(left_unsold));
  if (!seal.empty()) text += "\nseal (a hash of all lots' hash chains): " + in_hex(seal);
  if (!export_to.empty()) {
    sale::SaleView exported_view = opened.view;
    // An audit needs neither field, and an auditor's older program lacks them.
    exported_view.closed = {};
    exported_view.last_live.clear();
    write_audit_file(export_to, exported_view, std::move(exported));
    text += "\nwrote " + export_to + ". It contains every bid and reserve of the closed lots, so share it with care";
  }
  tell_audit(context, opened,
             SaleRow()
                 .text("sale", opened.id())
                 .count("proven", proven)
                 .count("entered", entered)
                 .text("seal", in_hex(seal))
                 .row,
             section, text);
  if (!broken.empty())
    fail_with(Exit::internal,
              opened.id() + " failed verification. Audit each of these lots for details: " + harmless(joined(broken)));
}

void run_audit(Context& context, const TypedWords& typed) {
  const LotAddress address = typed.has("--receipt") ? lot_named(typed["LOT"]) : LotAddress(typed["LOT"]);
  if (typed.has("--export") && !address.lot.empty())
    fail_with(Exit::usage,
              "--export writes a whole sale. Run: gavel sale audit " + harmless(address.sale) + " --export FILE");
  auto from_audit_file = open_audit_file(typed["--file"], address.sale);
  auto opened = from_audit_file ? *std::move(from_audit_file) : open_sale(context, address.sale, typed["--file"]);
  if (address.lot.empty()) return audit_whole_sale(context, opened, typed["--export"]);
  sale::Story story = need(opened.sale.call(sale::AskStory{address.lot}));
  AuditedLot lot = audit_lot(opened, std::move(story), need(opened.sale.bids(address.lot, false)));
  if (lot.is_withheld() && !typed.has("--receipt")) refuse_private_audit(opened, lot);
  if (typed.has("--receipt") && lot.fault.empty())
    lot.fault = fault_with_receipt(opened, lot, read_receipt(typed["--receipt"]));
  std::string text = describe_lot(opened.id(), lot.story.lot.view);
  const sale::Amount reserve = lot.story.outcome ? lot.story.outcome->terms.reserve : 0;
  if (reserve != 0) text += "; the reserve was " + opened.money(reserve);
  if (!lot.has_proof())
    text += "\nthe lot can be verified once it has ended";
  else if (lot.fault.empty() && lot.is_withheld())
    text +=
        "\nyour receipt matches the lot's hash chain at that bid. The other bids are private, so the result itself was "
        "not "
        "verified";
  else if (lot.fault.empty())
    text += "\nverified: the hash chain is intact" + what_the_bids_prove(lot) +
            (typed.has("--receipt") ? ". They include the receipt's bid" : "") +
            "\nhash chain: " + in_hex(lot.story.chain);
  tell_audit(context, opened,
             lot_row(opened.id(), lot.story.lot.view, lot.story.lot.terms.title)
                 .money_if_any("reserve_price", reserve)
                 .text("chain", in_hex(lot.story.chain))
                 .text("proof", lot.verdict())
                 .flag("unsold_despite_bids", lot.is_unsold_despite_bids)
                 .row,
             story_of(opened, lot), text);
  if (!lot.fault.empty()) fail_with(Exit::internal, harmless(typed["LOT"]) + " failed verification: " + lot.fault);
}

}  // namespace

void add_sale_audit(const SaleGroups& under, Context& context) {
  SaleCommand(
      under.sale, context, run_audit, "audit", "Verify from the recorded bids that each lot went to the right bidder",
      "sale audit winter/12A\nsale audit winter/12A --receipt bid.json\nsale audit winter --export winter.audit\n"
      "sale audit winter --file winter.audit")
      .needs("LOT", "A lot, or a sale for all its lots. For a single auction, use gavel cluster verify")
      .takes("--receipt FILE", "Check that this bid is in the record. Any bidder can do this")
      .takes("--export FILE", "Write an audit file that a third party can verify (admin)")
      .takes("--file FILE", "Read an audit file, a backup or an archive instead of the cluster");
}

}  // namespace gavel::cli
