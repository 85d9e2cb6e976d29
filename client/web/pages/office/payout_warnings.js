// Why a payout, a refund or an invoice needs a second look, in the user's language.
import { el } from '../all/dom.js';
import { gavel } from '../all/site.js';
import { t, wordsFor } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** @param {Api['LotWarning']} warning @returns {string} */
export function describeLots({ risk, document, lots, since_run }) {
  const reason = {
    not_invoiced: t('There is no current invoice.'),
    unpaid: since_run ? t('A payment of invoice {0} was taken back.', document) : t('Invoice {0} is unpaid.', document),
    written_off: t('Invoice {0} is unpaid and was written off.', document),
    disputed: t('The payment of invoice {0} is disputed.', document),
    uncovered: t('The money received for invoice {0} does not cover the payouts.', document),
    paid_before: t('The earlier settlement {0} is paid out, or is in an open payout run.', document),
  }[risk];
  return `${lots.length === 1 ? t('Lot') : t('Lots')} ${lots.join(', ')}: ${reason}`;
}

/** @param {{lines: number[]}} debits those that stop all runs @returns {string} empty if there are none */
export function describeDebits({ lines }) {
  if (!lines.length) return '';
  const listed = lines.slice(0, 10).map(line => t('Bank line {0}', line));
  const why = t(
    'An open debit fits nothing, or only an amount, and may have paid a consignor already. Book it, mark it as an advance or dismiss it. Until then, no run can be created or downloaded.',
  );
  return `${why} (${listed.join(', ')}${lines.length > listed.length ? ', …' : ''})`;
}

/** @param {Api['RunFinding']} finding @returns {string} */
export function describeFinding({ problem, transfer, message, warning, lines }) {
  /** @type {Record<string, string>} */
  const known = {
    unchecked: t('A sale does not respond, so the run was not fully checked.'),
    account_changed: t('The consignor’s bank account has changed.'),
    house_account_changed: t('Your own bank account has changed.'),
    balance_changed: t('The balance of a settlement has changed.'),
    open_debits: describeDebits({ lines }),
    invalid_iban: t('Invalid IBAN'),
    past_date: t('The day of payment has passed. If your bank pays on another day, enter it when you confirm the run.'),
    no_payer_address: t('Needs your address'),
    house_outside_sepa: t('Your own IBAN is not a valid SEPA account. Use the CSV file.'),
  };
  const words = warning ? describeLots(warning) : (known[problem] ?? message.replace(/^transfer \d+: /, ''));
  return transfer ? t('Transfer {0}: {1}', transfer, words) : words;
}

/** The paragraphs for a dialog that pays out this settlement. @param {string} number @returns {Promise<HTMLElement[]>} */
export async function payoutNotes(number) {
  const { warnings, hold } = await gavel.get(`/api/ledger/settlements/${encodeURIComponent(number)}/warnings`);
  const notes = [...warnings.map(describeLots), ...(hold ? [wordsFor({ message: hold })] : [])];
  return notes.map(note => el('p.wrong', note));
}

/** The same for a refund. @param {string} invoice @returns {Promise<HTMLElement[]>} */
export async function refundNotes(invoice) {
  /** @type {Api['DisputedInvoices']} */
  const { invoices } = await gavel.get('/api/ledger/disputed-invoices', { invoice }).catch(() => ({ invoices: [] }));
  return invoices.map(() =>
    el(
      'p.wrong',
      t('A card payment is disputed. If you refund it and lose the dispute, the buyer gets the money twice.'),
    ),
  );
}

/** @param {string[]} lots */
export const lostCorrections = lots =>
  t('These lots were credited before the sale was restored: {0}. Repeat any lost correction first.', lots.join(', '));

/**
 * Names the lots whose payment an open debit may take back. A buyer is waiting, so a failure stops no handover.
 * @param {{sale: string, lot: string}[]} lots @returns {Promise<string>} empty if there are none
 */
export async function debitWarning(lots) {
  const debited = [];
  for (const sale of new Set(lots.map(one => one.sale))) {
    const found = await gavel.get('/api/ledger/debited-lots', { sale }).catch(() => null);
    debited.push(...lots.filter(one => one.sale === sale && found?.lots.includes(one.lot)).map(one => one.lot));
  }
  return debited.length
    ? t('The bank may have taken back the payment for these lots: {0}. Ask an admin to check it.', debited.join(', '))
    : '';
}
