#include "client/house/staff/bank_dates.hpp"

#include "client/house/office/bank/values.hpp"
#include "client/house/office/books/booking_days.hpp"

namespace gavel::staff {

std::vector<BankDateNote> bank_date_notes(const std::vector<bank::Proposal>& proposals, const bank::LedgerView& books) {
  std::map<std::string_view, const ledger::Document*> by_number;
  for (const ledger::Statement& one : books.documents) by_number[one.document.number] = &one.document;
  std::vector<BankDateNote> notes;
  for (const bank::Proposal& proposal : proposals) {
    BankDateNote& note = notes.emplace_back();
    const std::string day = bank::print_day(proposal.line.day);
    for (const bank::Share& share : proposal.shares) {
      if (share.amount == 0) continue;
      if (day <= books.closed.last_day) note.moved_to = books.closed.first_open_day;
      if (const std::string sold = office::sale_day_of(*by_number.at(share.invoice)); day < sold)
        note.before_sale = sold;
    }
  }
  return notes;
}

}  // namespace gavel::staff
