// Names for the changes that wait for a feature level (level.hpp). Each value is the level that enables the change.
#pragma once

#include "common/base/level.hpp"

namespace gavel {

enum class Feature : Level {
  quiet_learners = 4,      ///< The metadata group's learners exchange heartbeats only with its voters.
  party_ids = 4,           ///< Sales and the ledger identify a party by an ID, and follow merges.
  lot_handover = 4,        ///< A lot is for sale in one place, and the shop's sellers are settled.
  ledger_corrections = 4,  ///< Cancelled lots, stable invoices, tax for each rate, payment dates and write-offs.
  card_safeguards = 4,     ///< Refund limits, more dispute states, and payments that are found after a restore.
  journal_accounts = 4,    ///< The house sets the journal's account numbers.
  account_safeguards = 4,  ///< Verified address changes, security notices, and protection of the last admin.
  large_catalogues = 4,    ///< More photographs, longer descriptions and larger imports.
  mail_pauses = 4,         ///< Trouble with the house's mail account pauses the sender.
  refusal_codes = 4,       ///< A refusal has a stable code in addition to its verdict.
  sale_preparation = 4,    ///< Default and standing terms, editing a draft's lots, and rescheduling.
  sale_day = 4,            ///< A hammer that can be undone, results that staff enter, and the cashier's desk.
  blocked_bidders = 4,     ///< Staff can stop a bidder's further bids.
  bidder_messages = 4,     ///< Payment links, and one summary for a live sale.
  deployments = 4,         ///< The cluster records how its machines are set up, and where payment runs.
  restore_holds = 4,       ///< Overdue lots and old mail wait for staff after a restore.
  stored_archives = 4,     ///< Archived sales live in the file store, which protects them.
  named_calls = 4,         ///< The tap says which request a client's call contains.
  visitor_batches = 4,     ///< A web server sends several visitors' calls in one frame.
  customer_balances = 5,   ///< Balances across sales, and transfers that can be reversed as a whole.
  fixed_terms = 5,         ///< A correction keeps its rates and commission, and a lost dispute holds the payout.
  bank_imports = 5,        ///< The ledger books the lines of a bank statement, each only once.
  payout_runs = 5,         ///< Payouts are reserved, sent to the bank in one file, and confirmed together.
  checked_edits = 5,       ///< An edit applies only to the record and the values that its author saw.
  checked_imports = 5,     ///< Imports fill empty bank accounts, and an entered result may be below the start price.
  charity_sales = 5,       ///< Timed and live lots in one sale, paddle raises, and more mail for bidders.
  guest_invitations = 5,   ///< A link in an e-mail sets up the login of an imported guest.
  folded_search = 5,       ///< Searches ignore accents and case in the same way.
  remembered_copies = 5,   ///< A replica remembers after a restart that its state is an unconfirmed copy.
  stall_outages = 6,       ///< A stall, a sleep and unreadable accounts extend lots, as the loss of a leader does.
  received_money = 6,      ///< Payouts, releases and receipts depend on the money that an invoice has received.
  checked_payouts = 6,     ///< A payout run is checked against corrections, earlier payouts and changed accounts.
  cluster_rules = 6,       ///< The cluster completes the rules that span two groups, and refuses more stale edits.
  forgiving_guests = 6,    ///< An invited guest who signs up or resets a password keeps one paddle and one bill.
  gala_corrections = 6,    ///< Silent lots end alone, donors bid on their gifts, and staff cancel pledges.
  quorum_reads = 7,        ///< A replica serves a linearizable read outside the log, after it has asked a quorum.
  person_bids = 7,         ///< Bids, limits and standings cover all paddles of one person.
  confirmed_guests = 7,    ///< An invitation asks before it merges two names, and links are mailed first.
  joined_wins = 7,         ///< A buyer's later wins in a timed sale share a message.
  site_outages = 7,        ///< A site's outage extends lots, a long one postpones them, and an admin reopens many.
  bank_layouts = 7,        ///< The ledger stores the staff's answers about each bank's files.
  closed_periods = 7,      ///< No entry is dated in a closed period, and an offset has the date of its payment.
  stored_tax_facts =
      7,             ///< Standing terms decide a consignor's VAT, and a margin lot's credit lowers its premium first.
  waiting_lots = 7,  ///< A settlement names the sold lots that wait for a later one.

  level_checksums = 8,   ///< The tables of each new level have their own checksum, and empty bank layouts are dropped.
  mailer_levels = 8,     ///< A mailer states its level, and gets only the messages that it knows.
  late_openings = 8,     ///< An outage counts from a lot's announced opening.
  restore_warnings = 8,  ///< The bidders of a restored sale are warned that bids may be missing.
  office_queries = 8,    ///< The office reads payments by time, and only the records that have changed.
  open_bank_lines = 8,   ///< A statement's line stays open until it is booked, linked or dismissed.
  link_logins = 8,       ///< A bidder logs in with a mailed link.
  returning_guests = 8,  ///< A guest who has a login is invited to each sale.
  merged_invoices = 8,   ///< A merge, a link or a restore keeps a buyer's invoices, reductions and tax status.

  one_person_question = 9,  ///< An invitation's refusal asks whether two names are one person.
  lasting_invitations = 9,  ///< An invited guest can request a link after the invitation has expired.
  staff_promotions = 9,     ///< A first staff role ends the logins that a mailed link has created.
  house_country = 9,        ///< An address without a country has the format of the auction house's country.
  kept_debits = 9,          ///< Every debit of a statement is a line, and staff can reopen one.
  replaced_houses = 9,      ///< A house holds its mail after a restored copy of it has taken over.

  long_outages = 10,       ///< An outage of any length extends lots and auctions.
  restored_auctions = 10,  ///< A restore reopens an overdue auction with the time that it had left.
  shrinking_groups = 10,   ///< A group of four drops a lost member if no spare node exists.
  shared_stores = 10,      ///< New photographs need a file store that all machines share.
  complete_pdfs = 10,      ///< The mailer reports a character that no font has.
  explained_debits = 10,   ///< A payout run waits until every debit is explained, and a debit can be an advance.
  checked_refunds = 10,    ///< The ledger refuses a payment, a refund or a payout that repeats an earlier one.
  named_steps = 10,        ///< Undo and the hammer name what the clerk saw, and a changed asking price is a step.
  kept_pictures = 10,      ///< A lot stores the names of the picture files that its row lists.
  chosen_details = 10,     ///< Staff choose which details a merge keeps, and a walk-in can require a new paddle.
  honest_sign_ups = 10,    ///< A sign-up with a verified account's address mails a link to the login.
  listed_pauses = 10,      ///< A list of sales shows which ones are paused.
  card_receipts = 10,      ///< A buyer who pays online by card gets a receipt by e-mail.
  mail_languages = 10,     ///< The mailer reads the language of the auction house.
  paged_bids = 10,         ///< Staff read a sale's bids in pages, and its photographs in batches.
  paged_books = 10,        ///< Staff read bank accounts and documents of many people in one request.
  batched_people = 10,     ///< Staff import and invite people, and assign lots, in batches.

  sealed_maximums = 11,       ///< A first-price sealed lot refuses a maximum bid.
  checked_sepa_address = 11,  ///< A change of the address for SEPA files names the one that its user saw.
  reserved_names = 11,        ///< The public key alone cannot use the paddle of an account, or one that staff gave out.
  doubts = 11,                ///< The node refuses a doubtful request until it names its doubts.
  client_labels = 11,         ///< A client has a public label, which sniffers show.
  exact_watches = 11,         ///< A query's reply has a position, and a watch learns its progress or its refusal.
  service_versions = 11,      ///< A library group stores the version of its service's rules.
  recorded_advances = 11,     ///< Staff record an advance to a consignor, and a settlement deducts it.
  photo_folders = 11,         ///< A photograph records the folders that its file came from.
  seen_results = 11,          ///< A correction, a call or a resumption names the state that its clerk saw.
  lasting_steps = 11,         ///< An online bid does not prevent a clerk's Undo.
  web_outages = 11,           ///< A sale whose bidders use the web site counts an outage while no web server is up.
  released_lots = 11,         ///< After a restore or a lossy recovery, lots pause instead of closing.
  sign_up_logins = 11,        ///< A sign-up with an account's address and password logs in to that account.
  recorded_owners = 11,       ///< The sale itself checks that a recorded owner replaces no other.
  mail_bursts = 11,           ///< The mailer reports and takes in one command, and reads recipients ahead.
  own_takings = 11,           ///< A cashier reads the payments that they have recorded.
};

constexpr Level level_of(Feature feature) { return static_cast<Level>(feature); }

/// Whether a group or a client at this level has the feature.
constexpr bool has(Level level, Feature feature) { return level >= level_of(feature); }

}  // namespace gavel
