// audit: a lot's whole story, with its chain walked and its result reckoned anew on this machine.
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/receipts.hpp"
#include "client/cli/sale/rows.hpp"
#include "common/sale/proof.hpp"

namespace gavel::cli {
namespace {

struct AuditedLot {
  sale::Story story;
  sale::Bids bids;
  std::string fault;

  bool has_proof() const { return has_ended(story.lot.view.state); }
  std::string verdict() const { return !fault.empty() ? fault : has_proof() ? "holds" : "not ended"; }
};

AuditedLot audit_lot(OpenedSale& opened, const std::string& number) {
  const auto story = [&] { return need(opened.calls.ask<sale::Story>(sale::AskStory{number})); };
  AuditedLot lot{story(), need(opened.calls.bids(number, false)), {}};
  if (!lot.has_proof()) return lot;
  const sale::LotView& view = lot.story.lot.view;
  if (const auto held = sale::verify_lot(lot.story, lot.bids.bids, opened.view.terms.steps); !held)
    lot.fault = harmless(held.error().message);
  else if (const auto& proven = *lot.story.outcome;
           proven.state != view.state ||
           (view.state == sale::State::sold && (proven.buyer != view.leader || proven.price != view.price.minor)))
    lot.fault = "the result that is shown is not the one that is proven";
  if (!lot.fault.empty() && story().chain != lot.story.chain)
    fail_with(Exit::rejected, "lot " + number + " has changed while it was read: try again");
  return lot;
}

/// Empty if the lot's chain leads through the receipt's bid.
std::string fault_with_receipt(const OpenedSale& opened, const AuditedLot& lot, const sale::Receipt& receipt) {
  if (receipt.signer != opened.view.signer || receipt.lot != lot.story.number)
    fail_with(Exit::usage, "the receipt is of another lot or sale: " + harmless(receipt.sale + "/" + receipt.lot));
  if (!lot.has_proof()) fail_with(Exit::rejected, "a receipt is compared with the record when its lot has ended");
  bool found = false;
  std::size_t next = 0;
  const auto walked = sale::walk_chain(lot.story, lot.bids.bids, [&](const Bytes& chain) {
    found = (lot.bids.bids[next++] == receipt.bid && chain == receipt.chain) || found;
  });
  return walked && found ? "" : "the bid of the receipt, or what came before it, is not in the record";
}

Section story_of(const OpenedSale& opened, const AuditedLot& lot) {
  Section section = sale_section("story", "time what paddle amount via reason", "nothing has happened that is public");
  auto next = lot.bids.bids.begin();
  const auto add_bids_before = [&](const sale::Note* note) {
    for (; next != lot.bids.bids.end() &&
           (!note || (lot.has_proof() ? next->ordinal <= note->bids : next->slot <= note->slot));
         ++next) {
      SaleRow one = bid_row(*next, lot.bids, opened.currency());
      section.rows.push_back(one.text("what", "bid " + std::to_string(next->ordinal) +
                                                  (next->maximum ? ", a maximum" : "") +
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

void tell_audit(Context& context, Row all, const Section& section, const std::string& text) {
  if (context.output().for_people()) context.output().list(section);
  all[section.name] = section.rows;
  context.output().record(all, text);
}

void audit_whole_sale(Context& context, OpenedSale& opened) {
  Section section = sale_section("lots", "lot state price leader bids proof");
  const auto lots = need(opened.calls.lots());
  Bytes seal = opened.view.signer;
  std::size_t proven = 0;
  std::vector<std::string> broken;
  {
    ProgressLine progress("auditing");
    for (const auto& entry : lots) {
      const AuditedLot lot = audit_lot(opened, entry.terms.number);
      section.rows.push_back(lot_row(opened.id(), lot.story.lot.view)
                                 .text("chain", in_hex(lot.story.chain))
                                 .text("proof", lot.verdict())
                                 .row);
      seal = sale::hash_of(seal.append(lot.story.chain));
      if (!lot.fault.empty()) broken.push_back(entry.terms.number);
      if (lot.fault.empty() && lot.has_proof()) ++proven;
      progress.show(section.rows.size(), lots.size());
    }
  }
  if (proven != lots.size()) seal.clear();
  tell_audit(context, SaleRow().text("sale", opened.id()).count("proven", proven).text("seal", in_hex(seal)).row,
             section,
             "proven: " + std::to_string(proven) + " of " + plural(lots.size(), "lot") +
                 (seal.empty() ? "" : "; the seal over all their chains is " + in_hex(seal)));
  if (!broken.empty()) fail_with(Exit::internal, opened.id() + " DOES NOT HOLD: lot " + harmless(joined(broken)));
}

void run_audit(Context& context, const TypedWords& typed) {
  const LotAddress address = typed.has("--receipt") ? lot_named(typed["LOT"]) : LotAddress(typed["LOT"]);
  auto opened = open_sale(context, address.sale, typed["--file"]);
  if (address.lot.empty()) return audit_whole_sale(context, opened);
  AuditedLot lot = audit_lot(opened, address.lot);
  if (typed.has("--receipt") && lot.fault.empty())
    lot.fault = fault_with_receipt(opened, lot, read_receipt(typed["--receipt"]));
  std::string text = describe_lot(opened.id(), lot.story.lot.view);
  const sale::Amount reserve = lot.story.outcome ? lot.story.outcome->terms.reserve : 0;
  if (reserve != 0) text += "; the reserve was " + opened.money(reserve);
  if (!lot.has_proof())
    text += "\nsecret amounts and the proof are told when it has ended";
  else if (lot.fault.empty())
    text += "\nthe chain holds, and the bids lead to this result" +
            std::string(typed.has("--receipt") ? "; the receipt's bid is among them" : "") + "\nchain " +
            in_hex(lot.story.chain);
  tell_audit(context,
             lot_row(opened.id(), lot.story.lot.view, lot.story.lot.terms.title)
                 .money_if_any("reserve_price", reserve)
                 .text("chain", in_hex(lot.story.chain))
                 .text("proof", lot.verdict())
                 .row,
             story_of(opened, lot), text);
  if (!lot.fault.empty()) fail_with(Exit::internal, harmless(typed["LOT"]) + " DOES NOT HOLD: " + lot.fault);
}

}  // namespace

void add_sale_audit(const SaleGroups& under, Context& context) {
  SaleCommand(under.top, context, run_audit, "audit", "The whole story of a lot, and the proof that its winner won",
              "audit winter/12A\naudit winter/12A --receipt bid.json\naudit winter --file winter.gavel")
      .needs("LOT", "A lot, or a sale for all its lots; for an auction there is gavel verify")
      .takes("--receipt FILE", "Also see that this bid is in the record")
      .or_of_file();
}

}  // namespace gavel::cli
