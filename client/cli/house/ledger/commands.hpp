// The commands below `gavel ledger`, and what they share.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "client/cli/house/sale/command.hpp"
#include "client/remote/house/ledger_queries.hpp"

namespace gavel::cli {

// add_ledger_commands() in client/cli/commands.hpp calls these.
void add_ledger_settings(args::Command& ledger, Context& context);
void add_ledger_entries(args::Command& ledger, Context& context);
void add_ledger_documents(args::Command& ledger, Context& context);
void add_ledger_settlements(args::Command& ledger, Context& context);
void add_ledger_payout_runs(args::Command& ledger, Context& context);
void add_ledger_accounts(args::Command& ledger, Context& context);
void add_ledger_bank(args::Command& ledger, Context& context);
void add_ledger_closing(args::Command& ledger, Context& context);
void add_ledger_reports(args::Command& ledger, Context& context);
void add_ledger_cards(args::Command& ledger, Context& context);
void add_ledger_pickup(args::Command& ledger, Context& context);

void add_lot_cancellation(args::Command& lot, Context& context);

/// The values of an argument that was declared with SaleCommand::takes_many().
std::vector<std::string> typed_list(const TypedWords& typed, const char* name);
/// 0 if the option was not given.
sale::Paddle typed_paddle(const TypedWords& typed, const char* name);
/// The party for a paddle or a consignor of the sale, without details. Fails if the sale has none.
ledger::Party buyer_with(OpenedSale& opened, sale::Paddle paddle);
/// The documents that match the filter. Its paddle stands for all the paddles that the same person has in the sale.
std::vector<ledger::Statement> documents_of_buyer(Context& context, ledger::AskDocuments filter);
/// The value of --paddle, and the other paddles on that person's invoices. Empty without the option.
std::set<sale::Paddle> typed_invoice_paddles(Context& context, const TypedWords& typed);
ledger::Party consignor_named(Context& context, OpenedSale& opened, const std::string& name);

/// Noon of the day in --date, in the document's time zone. 0 if the option was not given.
WallTime typed_date(const TypedWords& typed, const ledger::Document& document);

/// Adds a row for each document, with the open payout run that is paying it. A table shows that column only if needed.
void add_document_rows(Context& context, Section& section, const std::vector<ledger::Statement>& statements,
                       Row (*row_of)(const ledger::Statement&));

/// Declares AMOUNT, --by, --reference, --date, --refund and --idempotency-key.
SaleCommand& takes_payment(SaleCommand& command, const char* about_refund);
/// Records what was typed for those, and returns the document afterwards, if it can be read.
std::optional<ledger::Statement> record_typed_payment(Context& context, const TypedWords& typed,
                                                      const ledger::Statement& before, bool allow_excess);
/// Warns if a restore may have lost the record of payouts.
void warn_of_lost_payouts(Context& context);
/// The same for a command that shows a refund that is due.
void warn_of_lost_refunds(Context& context);
/// Warns if documents lack what the law requires, or use a tax table that is only an example.
void warn_about_drafts(Context& context, const std::vector<ledger::Statement>& issued);

}  // namespace gavel::cli
