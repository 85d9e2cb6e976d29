// One customer's balance across sales, and offsets between their documents.
import { el } from '../all/dom.js';
import { confirmed, gavel, verdictOf, whole } from '../all/site.js';
import { money, t } from '../all/words.js';
import { showBooked } from './booking.js';
import { refundCheck } from './card_refunds.js';
import { editMoney, tick } from './forms.js';
import { payoutNotes } from './payout_warnings.js';
import { figures } from './view.js';

/** @import { Query } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */
/** @typedef {Api['DocumentSummary']} Issued @typedef {Api['OpenDocument'] & {run?: number, waits?: number}} Open */

/** @param {Pick<Query<'/api/ledger/balance'>, 'document' | 'person'>} customer @returns {Promise<Open[]>} */
export const readBalance = customer =>
  whole('/api/ledger/balance', 'documents', 'after', customer).then(
    all => all.documents,
    error => (verdictOf(error) === 'not_open' ? [] : Promise.reject(error)),
  );

/** @param {string} number @returns {Promise<Api['DocumentStatus']>} */
export const readStatus = number => gavel.get(`/api/ledger/documents/${encodeURIComponent(number)}/status`);

/** Fails before a form opens, because staff may transfer the money before they submit it. @param {Issued} one */
export async function requireNoPayoutRun({ number, kind }) {
  if (kind !== 'settlement') return;
  const { payout_run: run, waits_for_run } = await readStatus(number);
  if (waits_for_run)
    throw new Error(t('{0} waits for payout run {1}. Confirm or cancel the run first.', number, waits_for_run));
  if (run)
    throw new Error(t('Payout run {0} is paying {1}. Do not pay it by hand. Confirm or cancel the run.', run, number));
}

/** @param {string[]} lots */
export const stillSold = lots =>
  t('These lots are still sold: {0}. Issue invoices, and this money pays the new invoice.', lots.join(', '));

/** As readBalance, with the open payout run of each settlement. @param {Issued} one @returns {Promise<Open[]>} */
export async function readBalanceOf({ number }) {
  const open = await readBalance({ document: number });
  return Promise.all(
    open.map(async one => {
      const status = one.kind === 'settlement' ? await readStatus(one.number) : undefined;
      return { ...one, run: status?.payout_run, waits: status?.waits_for_run };
    }),
  );
}

const sizeOf = (/** @type {Pick<Open, 'owed' | 'currency'>} */ { owed, currency }) =>
  money({ minor: Math.abs(owed), currency }, true);
const directionOf = (/** @type {number} */ owed) => (owed < 0 ? t('The house owes') : t('The customer owes'));
const describe = (/** @type {Open} */ one) =>
  [
    `${one.number}: ${directionOf(one.owed)} ${sizeOf(one)}`,
    one.run && t('In payout run {0}', one.run),
    one.waits && t('Unpaid. Waits for payout run {0}', one.waits),
  ]
    .filter(Boolean)
    .join('. ');

/** One total for each currency. @param {Open[]} open @returns {[string, string][]} */
const totalsOf = open =>
  [...new Set(open.map(one => one.currency))].map(currency => {
    const owed = open.reduce((sum, one) => sum + (one.currency === currency ? one.owed : 0), 0);
    return [directionOf(owed), sizeOf({ owed, currency })];
  });

/** @param {Open[]} open */
export const balanceFigures = open => open.length > 0 && figures(totalsOf(open));

/** The documents that are open in the other direction. @param {Issued} one @param {Open[]} open */
export function opposites({ number }, open) {
  const own = open.find(other => other.number === number);
  return open.filter(
    other => own?.currency === other.currency && own.owed * other.owed < 0 && !other.run && !other.waits,
  );
}

/** Spreads the document's balance over `others`, oldest first. @param {Issued} one @param {Open[]} others */
export function offsetParts(one, others) {
  let left = Math.abs(one.balance.minor);
  return others.flatMap(other => {
    const amount = Math.min(left, Math.abs(other.owed));
    left -= amount;
    return amount ? [{ document: other.number, amount }] : [];
  });
}

/** @param {Issued} one @param {Open[]} others @param {import('./booking.js').Book} book */
export async function bookOffset(one, others, book, date = 0) {
  const against = offsetParts(one, others);
  await book('/api/ledger/offsets', { document: one.number, against, date });
  showBooked(
    `${t('Offset')}: ${one.number}`,
    ...against.map(part => `${part.document}: ${money({ ...one.balance, minor: part.amount }, true)}`),
  );
}

/** Lists the customer's other open documents in a dialog. @param {Issued} one @param {Open[]} open */
export function otherBalances({ number }, open) {
  const others = open.filter(other => other.number !== number);
  if (!others.length) return undefined;
  return el('div', el('b', t('Other open documents')), ...others.map(other => el('p', describe(other))));
}

/** Shows the whole balance of the document's recipient, and offers to offset the document. @param {Issued} one */
export async function showBalance(one) {
  await requireNoPayoutRun(one);
  const open = await readBalanceOf(one);
  const title = `${t('Offset')}: ${one.number}`;
  const choices = opposites(one, open).map(other => ({ other, box: tick(describe(other), true) }));
  const summary = [
    ...open.filter(other => !choices.some(choice => choice.other === other)).map(other => el('p', describe(other))),
    ...choices.map(choice => choice.box.element),
    ...totalsOf(open).map(total => el('p', el('b', `${t('Total')}: ${total.join(' ')}`))),
  ];
  if (!choices.length)
    return confirmed(
      title,
      [...summary, el('p', t('This customer has no balance in the other direction.'))],
      t('Done'),
    );
  if (one.kind === 'settlement' && one.balance.minor > 0) summary.push(...(await payoutNotes(one.number)));
  /** @param {unknown} _ @param {import('./booking.js').Book} book */
  const save = (_, book) => {
    const chosen = choices.filter(choice => choice.box.read()).map(choice => choice.other);
    if (!chosen.length) throw new Error(t('Select at least one document.'));
    return bookOffset(one, chosen, book);
  };
  return editMoney(title, {}, save, {
    action: t('Offset'),
    about: el('div.stack', ...summary),
    check: refundCheck(one),
  });
}
