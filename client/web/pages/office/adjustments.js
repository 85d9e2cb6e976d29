// Repairs of an issued document: credit notes, cancelled settlements and reversed payments.
import { $, fill } from '../all/dom.js';
import { gavel, notice } from '../all/site.js';
import { day, money, t } from '../all/words.js';
import { showBooked } from './booking.js';
import { balanceCheck, readDocuments } from './data.js';
import { amount, calendarDay, choice, editMoney, required, text } from './forms.js';

/** @import { Body } from '../all/api.js' */
/** @import { Book } from './booking.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['DocumentSummary']} Issued */

export const lotsIn = (/** @type {string} */ typed) => typed.split(/[\s,]+/).filter(Boolean);

/** @param {Issued} one */
function describeCorrected({ number, kind, recipient, balance, payout_run }) {
  const owed = money({ ...balance, minor: -balance.minor }, true);
  if (payout_run) return t('Payout run {0} still pays {1} in full. Check the run.', payout_run, number);
  if (balance.minor >= 0) return '';
  return kind === 'settlement'
    ? t('{0} was already paid, and now owes you {1} on {2}.', recipient, owed, number)
    : t('You owe {0} a refund of {1} on {2}.', recipient, owed, number);
}

/**
 * Runs a form that corrects documents. Then says what it has issued, and who must pay money back.
 * @param {string} sale @param {() => Promise<boolean>} form returns false if nothing was sent
 */
export async function withCorrections(sale, form, isFinal = () => true) {
  fill($('notice'));
  const before = new Map((await readDocuments(sale)).map(one => [one.number, one.balance.minor]));
  if (!(await form())) return false;
  // The form has reported an unknown outcome, or another step follows.
  if ($('notice').textContent || !isFinal()) return true;
  const after = await readDocuments(sale);
  const issued = after.filter(one => !before.has(one.number)).map(one => one.number);
  const debts = after
    .filter(one => before.get(one.number) !== one.balance.minor)
    .map(describeCorrected)
    .filter(Boolean);
  if (!issued.length) notice('watch', t('No document was issued.'));
  else notice(debts.length ? 'watch' : 'lead', t('Done'), [t('Issued: {0}.', issued.join(', ')), ...debts].join(' '));
  return true;
}

/** @param {Issued} invoice @param {string[]} chosen @param {string} reason @param {Book} book */
async function cancelLots({ sale, lots, paddle }, chosen, reason, book) {
  const foreign = chosen.find(lot => !lots.some(one => one.toLowerCase() === lot.toLowerCase()));
  if (foreign) throw new Error(t('Lot {0} is not on this invoice.', foreign));
  // The paddle protects a lot that has been sold to another buyer since.
  for (const lot of chosen.length ? chosen : lots)
    await book.withoutKey(() =>
      gavel.command(`/api/sales/${sale}/lots/${encodeURIComponent(lot)}/cancel`, { reason, paddle }),
    );
}

/** @param {string} sale @param {number} id @param {string} reason @param {Book} book */
export const cancelPledge = (sale, id, reason, book) =>
  book.withoutKey(() =>
    gavel
      .command('/api/ledger/pledges/cancel', { sale, id, reason })
      // A colleague or an earlier attempt has already cancelled it.
      .catch(error => (error.code === 'unknown_line' ? undefined : Promise.reject(error))),
  );

/** The key of a pledge is its ID. @param {Issued} invoice @param {boolean} hasLots */
function outcomeChoice({ donations, total: { currency } }, hasLots) {
  if (!donations.length)
    return choice(t('What happens to the lots'), [
      ['cancel', t('Cancel their sale: returned or not paid')],
      ['reissue', t('Reissue the invoice: they stay sold')],
    ]);
  /** @type {[string, string][]} */
  const options = donations.map(({ id, amount: minor }) => [
    String(id),
    t('Cancel the pledge of {0}', money({ minor, currency }, true)),
  ]);
  if (hasLots) options.unshift(['cancel', t('Cancel the sale of the lots: the pledges stay due')]);
  if (options.length > 1) options.push(['all', hasLots ? t('Cancel all lots and pledges') : t('Cancel all pledges')]);
  return choice(t('What happens'), [...options, ['reissue', t('Reissue the invoice: everything stays due')]]);
}

/** @param {Issued} invoice @param {boolean} hasLots */
function aboutCredit({ sale, donations }, hasLots) {
  if (hasLots)
    return t(
      'Without lots, this applies to all lots of the invoice. An amount only reduces the price. Bidders can see why a sale was cancelled.',
    );
  if (donations.length) return t('A cancelled pledge is on no later invoice. An amount only reduces this invoice.');
  return sale
    ? t('Without an amount, this cancels the whole invoice. Its charges are invoiced again unless you remove them.')
    : t('Without lots or an amount, this cancels the whole invoice.');
}

/** @param {Issued} invoice @param {() => Promise<boolean>} reissue shows the dialog that bills the sale again */
export async function credit(invoice, reissue) {
  const hasLots = Boolean(invoice.sale) && invoice.lots.length > 0;
  const hasChoice = hasLots || invoice.donations.length > 0;
  const outcome = outcomeChoice(invoice, hasLots);
  const only = text(
    invoice.sale ? t('Only these lots, separated by spaces') : t('Only these line numbers, separated by spaces'),
  );
  const part = amount(t('Only this amount, including tax'), 0, invoice.total.currency);
  const showFields = () => {
    outcome.element.hidden = !hasChoice || Boolean(part.element.querySelector('input')?.value);
    const concernsLots = outcome.element.hidden || ['cancel', 'reissue'].includes(outcome.read());
    only.element.hidden = Boolean(invoice.sale) && !(hasLots && concernsLots);
  };
  part.element.oninput = outcome.element.onchange = showFields;
  showFields();
  let reissues = false;
  const form = () =>
    editMoney(
      `${t('Credit note')}: ${invoice.number}`,
      {
        outcome,
        lots: { ...only, read: () => (only.element.hidden ? [] : lotsIn(only.read())) },
        amount: part,
        reason: required(
          hasLots
            ? t('Reason (on the credit note, and public on the page of a cancelled lot)')
            : t('Reason (the credit note prints it)'),
        ),
      },
      async ({ outcome: chosen, lots, ...rest }, book) => {
        const decides = !outcome.element.hidden;
        if (hasChoice && !decides && !rest.amount) throw new Error(t('Enter an amount above zero.'));
        if (!decides || chosen === 'reissue') {
          await book('/api/ledger/corrections', { document: invoice.number, lots, ...rest });
          reissues = decides;
          return;
        }
        for (const { id } of invoice.donations)
          if (chosen === 'all' || chosen === String(id)) await cancelPledge(invoice.sale, id, rest.reason, book);
        if (chosen === 'all' || chosen === 'cancel') await cancelLots(invoice, lots, rest.reason, book);
      },
      { action: t('Issue'), check: balanceCheck(invoice), about: aboutCredit(invoice, hasLots) },
    );
  const done = await withCorrections(invoice.sale, form, () => !reissues);
  if (reissues && !(await reissue()))
    notice(
      'watch',
      t('To be reissued'),
      t('{0} is credited, but not replaced yet. Select Issue invoices.', invoice.number),
    );
  return done;
}

/** @param {Issued} settlement */
export const cancelSettlement = ({ number, sale }) =>
  withCorrections(sale, () =>
    editMoney(
      `${t('Cancel settlement')}: ${number}`,
      {
        lots: text(t('Only these lots, separated by spaces')),
        reason: required(t('Reason (the recipient can see it)')),
      },
      ({ lots, reason }, book) => book('/api/ledger/corrections', { document: number, lots: lotsIn(lots), reason }),
      {
        action: t('Issue'),
        about: t('This issues a correction. Change the commission or the fees, then issue settlements again.'),
      },
    ),
  );

/** @typedef {NonNullable<Body<'/api/ledger/payments'>['method']>} Method */

/** @returns {[Method, string][]} */
export const paymentMethods = () => [
  ['bank', t('Bank transfer')],
  ['cash', t('Cash')],
  ['terminal', t('Card terminal')],
  ['cheque', t('Cheque')],
];

export const methodName = (/** @type {string} */ method) => paymentMethods().find(([key]) => key === method)?.[1];

/** @param {Issued} one */
const classifiedPayments = ({ payments, payment_kinds }) => payments.map((one, i) => ({ ...one, ...payment_kinds[i] }));

/** The entries that staff have recorded and not reversed yet, latest first. @param {Issued} issued @returns {[string, string][]} */
export function reversible(issued) {
  const payments = classifiedPayments(issued);
  const { currency } = issued.total;
  const methods = new Map(paymentMethods());
  const shown = (/** @type {number} */ minor) => money({ minor, currency }, true);
  /** @type {[string, string][]} */
  const entries = payments
    .filter(one => one.reversible)
    .map(one => [
      String(one.id),
      [shown(one.amount), methods.get(one.method), day(one.time), one.reference].filter(Boolean).join(', '),
    ]);
  const writtenOff = payments.reduce((all, one) => all + (one.kind === 'write_off' ? one.amount : 0), 0);
  if (writtenOff) entries.push(['write-off', `${shown(writtenOff)}, ${t('Written off')}`]);
  return entries.reverse();
}

/** @param {Issued} one @param {string} entry @param {number} date @param {Book} book */
async function bookReversal({ number: document, payments }, entry, date, book) {
  const payment = payments.find(({ id }) => String(id) === entry);
  if (!payment) return book('/api/ledger/write-offs', { document, undo: true, date, reason: t('Recorded by mistake') });
  return book('/api/ledger/reversals', { document, payment: payment.id, date });
}

/** @param {Issued} one */
export const reverse = one =>
  editMoney(
    `${t('Reverse')}: ${one.number}`,
    {
      entry: choice(t('Entry that bounced or was recorded by mistake'), reversible(one)),
      date: calendarDay(t('Date, if not today')),
    },
    async ({ entry, date }, book) => {
      await bookReversal(one, entry, date, book);
      showBooked(`${t('Reverse')}: ${one.number}`, new Map(reversible(one)).get(entry));
    },
    {
      action: t('Reverse'),
      about: t('This books the opposite entry on every document that it paid. No money is sent.'),
    },
  );
