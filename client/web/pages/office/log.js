// The log of changes by staff.
import { gavel } from '../all/site.js';
import { date, t } from '../all/words.js';
import { isInternalName, listSales, nameOf, readPersonFinder } from './data.js';
import { action, h, heading, screen, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** Turns an action without a label, such as "void_bid", into "Void bid". @param {string} code */
const inWords = code => code.charAt(0).toUpperCase() + code.slice(1).replaceAll('_', ' ');

/** @returns {Record<string, string>} */
const actionNames = () => ({
  create_sale: t('Created the sale'),
  publish_sale: t('Published the sale'),
  change_terms: t('Changed the terms'),
  archive_sale: t('Archived the sale'),
  change_replicas: t('Changed the number of replicas'),
  change_settings: t('Changed the rules'),
  change_profile: t('Changed the branding'),
  change_house_account: t('Changed the house’s bank account'),
  create_payout_run: t('Created a payout run'),
  confirm_payout_run: t('Confirmed a payout run'),
  cancel_payout_run: t('Cancelled a payout run'),
  check_payouts: t('Checked the payouts after a restore'),
  return_payout: t('Reversed a returned payout'),
  edit_lot: t('Saved a lot'),
  correct_lot: t('Corrected a lot, with a public reason'),
  import_lots: t('Imported lots'),
  change_photos: t('Changed photographs'),
  schedule: t('Scheduled the lots'),
  register_bidder: t('Registered a bidder or set a limit'),
  block_paddle: t('Blocked a paddle'),
  unblock_paddle: t('Unblocked a paddle'),
  enter_bid: t('Entered a bid'),
  void_bid: t('Voided a bid'),
  answer_offer: t('Answered an offer'),
  cancel_sale: t('Cancelled the sale of a lot'),
  write_off: t('Wrote off a balance'),
  undo_write_off: t('Reversed a write-off'),
  store_bank_layout: t('Stored a bank’s layout'),
  forget_bank_layout: t('Forgot a bank’s layout'),
  keep_bank_lines: t('Stored the lines of a bank statement'),
  book_bank_line: t('Booked a bank line'),
  dismiss_bank_lines: t('Dismissed bank lines'),
  reopen_bank_line: t('Reopened a bank line'),
  record_advance: t('Recorded an advance'),
  remove_advance: t('Removed an advance'),
  mark_advance: t('Marked an advance'),
  import_bank_statement: t('Imported a bank statement'),
  pause: t('Paused bidding'),
  resume: t('Resumed bidding'),
  end: t('Ended bidding'),
  withdraw: t('Withdrew a lot'),
  reopen: t('Reopened a lot'),
  offer_lot: t('Offered a lot to the next bidder'),
  hammer: t('Sold a lot at the desk'),
  enter_results: t('Entered results'),
  correct_result: t('Corrected a result'),
  pass_lot: t('Passed a lot at the desk'),
  undo_call: t('Undid a call at the desk'),
  issue_invoices: t('Issued invoices'),
  issue_settlements: t('Issued settlements'),
  issue_credit_note: t('Issued a credit note'),
  offset_balances: t('Offset balances'),
  reverse_payment: t('Reversed a payment'),
  record_payment: t('Recorded a payment or payout'),
  record_refund: t('Recorded a refund'),
  refund_card: t('Refunded a card payment'),
  clear_card_flag: t('Reviewed a card payment'),
  change_invoice_settings: t('Changed the invoice or tax settings'),
  add_line: t('Added an extra line'),
  remove_line: t('Removed an extra line'),
  change_agreement: t('Changed a tax status or commission'),
  mark_lots: t('Marked lots as collected or shipped'),
  send_documents: t('Sent documents'),
  send_reminders: t('Sent reminders'),
  save_people: t('Saved personal details'),
  approve_person: t('Approved a person'),
  withdraw_approval: t('Withdrew an approval'),
  link_account: t('Linked an account'),
  merge_people: t('Merged two people'),
  confirm_party: t('Identified a bidder or consignor'),
  delete_person: t('Requested a deletion'),
  cancel_deletion: t('Cancelled a deletion'),
  add_account: t('Added an account'),
  reset_password: t('Reset a password'),
  change_rights: t('Changed a role or limit'),
  reset_second_factor: t('Reset two-step login'),
  list_in_shop: t('Listed a lot in the shop'),
  move_lots: t('Moved lots to another sale'),
  delete_lots: t('Deleted lots'),
  renumber_lots: t('Renumbered lots'),
  change_currency: t('Changed the currency'),
  invite_guests: t('Invited guests'),
  add_pledge: t('Recorded a pledge'),
  remove_pledge: t('Removed a pledge'),
  cancel_pledge: t('Cancelled a pledge'),
  reschedule: t('Rescheduled the sale'),
  change_default_terms: t('Changed the default terms'),
  change_standing_terms: t('Changed standing terms'),
  set_closing_date: t('Closed the books'),
  remove_closing_date: t('Removed the closing date'),
  change_bank_account: t('Changed a bank account'),
  recall_lot: t('Recalled a lot'),
  drain_node: t('Drained a node'),
  undrain_node: t('Returned a node to service'),
  remove_node: t('Removed a node'),
  transfer_leadership: t('Transferred leadership'),
  back_up: t('Took a backup'),
  start_restore: t('Started a restore'),
  start_recovery: t('Started the recovery of a group'),
  change_file_store: t('Changed the file store'),
  move_payment: t('Moved the payment service'),
  mute_user: t('Muted a chat user'),
  unmute_user: t('Unmuted a chat user'),
  remove_files: t('Removed unused files'),
  change_log_level: t('Changed the log level'),
  correct_time: t('Corrected the cluster time'),
  retry_mail: t('Retried e-mail'),
  release_mail: t('Released held e-mail'),
  replace_lost_file: t('Replaced a lost PDF'),
  discard_mail: t('Discarded e-mail'),
});

/** @param {string} [sale] shows only the changes to this sale @returns {Promise<Draw>} */
export async function logScreen(sale = '') {
  /** @type {[Api['Changes'], Api['SaleList']['sales']]} */
  const [log, sales] = await Promise.all([gavel.get('/api/accounts/log', { sale }), listSales()]);
  const names = actionNames();
  const readNames = () => readPersonFinder(log.changes.flatMap(one => [one.account, one.subject]));
  let findPerson = await readNames();
  const linked = (/** @type {string} */ name) => {
    const person = isInternalName(name) && findPerson(name);
    return person ? h('a', { href: `#/people/${person.id}` }, nameOf(person)) : name;
  };
  const readMore = async () => {
    const page = await gavel.get('/api/accounts/log', { sale, before: log.next });
    Object.assign(log, { changes: [...log.changes, ...page.changes], next: page.next });
    findPerson = await readNames();
    screen.draw();
    return false;
  };
  return () => [
    heading(
      t('Staff log'),
      null,
      h(
        'select',
        {
          value: sale,
          'aria-label': t('Sale'),
          onChange: (/** @type {{currentTarget: HTMLSelectElement}} */ event) =>
            (location.hash = `#/log/${event.currentTarget.value}`),
        },
        h('option', { value: '' }, t('All changes')),
        sales.map(one => h('option', { value: one.sale }, one.title)),
      ),
    ),
    table(t('Staff log'), log.changes, [
      [t('Time'), change => date(change.time)],
      [t('Staff member'), change => linked(change.account) || t('Operator key')],
      [t('Action'), change => names[change.action] ?? inWords(change.action)],
      [t('Sale'), change => change.sale],
      [t('Lot, document or person'), change => linked(change.subject)],
    ]),
    log.next !== null && h('p', null, action(t('Show more'), readMore)),
  ];
}
