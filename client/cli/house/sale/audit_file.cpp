#include "client/cli/house/sale/audit_file.hpp"

#include <algorithm>
#include <fstream>
#include <memory>
#include <span>
#include <utility>

#include "client/house/sheet/text_file.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/public_fields.hpp"

namespace gavel::cli {
namespace {

/// The file is this line, followed by an encoded AuditFile.
constexpr std::string_view kAuditMagic = "GAVLAUD1\n";
constexpr std::size_t kMaxAuditBytes = std::size_t{1} << 30U;

struct AuditFile {
  sale::SaleView sale;
  std::vector<LotRecordForAudit> lots;
  GAVEL_FIELDS(sale, lots);
};

bool begins_with_audit_magic(const std::string& file) {
  std::string head(kAuditMagic.size(), '\0');
  std::ifstream(file, std::ios::binary).read(head.data(), static_cast<std::streamsize>(head.size()));
  return head == kAuditMagic;
}

/// A response cannot hold all bids of a large lot. `from` counts the file's bids from 1.
sale::Bids page_of_bids(const sale::Bids& all, std::uint64_t from) {
  constexpr std::size_t kMostBids = 8'192;
  const auto rest = std::span(all.bids).subspan(from - 1);
  const auto bids = rest.first(std::min(rest.size(), kMostBids));
  sale::Bids page{{bids.begin(), bids.end()}, {}, bids.size() < rest.size() ? from + bids.size() : 0, all.at_prices};
  for (const sale::Offer& bid : bids) {
    if (std::ranges::binary_search(all.voided, bid.ordinal)) page.voided.push_back(bid.ordinal);
    if (std::ranges::binary_search(all.outbid, bid.ordinal)) page.outbid.push_back(bid.ordinal);
  }
  return page;
}

/// Answers the questions that an audit asks, as the sale did when the file was written.
Bytes answer_from(const AuditFile& audit, BytesView encoded) {
  const wire::Decoded<sale::Question> question(encoded);
  const auto answer = wire::encode_as<sale::Answer>;
  const auto first_from = [&audit](std::string_view number) {
    return std::ranges::lower_bound(audit.lots, number, sale::LotNumberLess{},
                                    [](const LotRecordForAudit& lot) { return std::string_view(lot.story.number); });
  };
  if (question.get_if<sale::AskSale>() != nullptr) return answer(audit.sale);
  if (const auto* ask = question.get_if<sale::AskAuditPage>()) {
    const auto lot = ask->from.lot.empty() ? audit.lots.begin() : first_from(ask->from.lot);
    sale::BidPage page;
    if (lot == audit.lots.end()) return answer(page);
    page.lots.push_back({lot->story.number, lot->story, page_of_bids(lot->bids, ask->from.ordinal)});
    if (const std::uint64_t next = std::exchange(page.lots.back().bids.next, 0); next != 0)
      page.next = {lot->story.number, next};
    else if (std::next(lot) != audit.lots.end())
      page.next = {std::next(lot)->story.number, 1};
    return answer(page);
  }
  const auto* story = question.get_if<sale::AskStory>();
  const auto* bids = question.get_if<sale::AskBids>();
  if (!story && !bids) return answer(sale::Refused{"the audit file does not contain this information"});
  const std::string& number = story ? story->lot : bids->lot;
  const auto lot = first_from(number);
  if (lot == audit.lots.end() || sale::compare_lot_numbers(lot->story.number, number) != 0)
    return answer(sale::Refused{"the audit file has no lot " + number});
  return story ? answer(lot->story) : answer(page_of_bids(lot->bids, bids->from));
}

/// Paging relies on the order of the lots, and must come to an end whatever the file holds.
bool is_well_formed(const AuditFile& audit) {
  const std::string* previous = nullptr;
  for (const LotRecordForAudit& lot : audit.lots) {
    const std::string& number = lot.story.number;
    if (!sale::is_lot_number(number) || lot.story.lot.terms.number != number || lot.bids.next != 0) return false;
    if (previous && sale::compare_lot_numbers(*previous, number) >= 0) return false;
    previous = &number;
  }
  return audit.lots.size() <= sale::kMaxLots;
}

}  // namespace

void write_audit_file(const std::string& file, const sale::SaleView& sale, std::vector<LotRecordForAudit> lots) {
  AuditFile audit{sale, std::move(lots)};
  audit.sale.terms = sale::Public(sale.terms).record();
  Bytes bytes(kAuditMagic);
  wire::encode_to(bytes, audit);
  save_file(file, bytes);
}

std::optional<OpenedSale> open_audit_file(const std::string& file, const std::string& id) {
  if (file.empty() || !begins_with_audit_magic(file)) return {};
  const auto bytes = sheet::read_file(file, kMaxAuditBytes);
  if (!bytes) fail_with(Exit::rejected, bytes.error().message);
  auto read = wire::decode<AuditFile>(BytesView(*bytes).substr(std::min(kAuditMagic.size(), bytes->size())));
  if (!read || !is_well_formed(*read))
    fail_with(Exit::internal, "the audit file " + file + " is corrupt. Ask the auction house to export it again");
  if (read->sale.terms.sale != id)
    fail_with(Exit::not_found,
              file + " is the audit of sale " + harmless(read->sale.terms.sale) + ", not of " + harmless(id));
  const auto audit = std::make_shared<const AuditFile>(*std::move(read));
  return OpenedSale{{id, [audit](BytesView question) { return answer_from(*audit, question); }}, audit->sale};
}

}  // namespace gavel::cli
