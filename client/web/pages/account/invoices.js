// The visitor's invoices, credit notes and settlements, and paying an invoice. The account page and a sale's results
// page show them.
import { url } from '../all/config.js';
import { $, button, el, fill, link } from '../all/dom.js';
import {
  goToCheckout,
  hadNoCheckout,
  isBackFromCheckout,
  showProvider,
  testNotice,
  waitingForCheckout,
} from '../all/payment.js';
import { ifThere } from '../all/person.js';
import { account, complain, confirmed, gavel, notice, whole } from '../all/site.js';
import { dayIn, fromServer, money, t } from '../all/words.js';
import { isPayable, isUnderWay, summaryOfDocument } from './invoice.js';

/** @import { Api } from '../all/words.js' @import { Summary } from './invoice.js' */

/** @type {Summary[]} */
let documents = [];
/** The open checkouts' addresses, by invoice number. @type {Map<string, string>} */
let checkouts = new Map();
/** @type {Api['ProviderInfo'] | undefined} */
let provider;
/** The invoice whose checkout the page opens as soon as it exists. */
let awaited = '';
let readings = 0;
/** A payment that has just changed is read often, and a checkout that stays open less and less often. */
let pause = 500;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextRead;

export const invoices = {
  all: () => documents,
  forget() {
    ++readings;
    clearTimeout(nextRead);
    [documents, awaited] = [[], ''];
  },
  onchange: () => {},
};

/** @returns {Promise<Summary[]>} */
async function readDocuments() {
  /** @type {Api['OwnDocuments'] | null} */
  const own = await ifThere(whole('/api/ledger/documents', 'documents', 'after'));
  return own?.documents.map(summaryOfDocument) ?? [];
}

/** Keeps reading while a payment is in progress. */
export async function readInvoices() {
  const reading = ++readings;
  clearTimeout(nextRead);
  try {
    const read = await readDocuments();
    /** @type {Api['CardPayments'] | null} */
    const open = read.some(isUnderWay) ? await ifThere(gavel.get('/api/ledger/checkouts')) : null;
    if (read.some(isPayable) && !provider?.name) provider = await showProvider('/api/ledger/provider');
    if (reading !== readings) return;
    const settled = read.find(
      one =>
        one.kind === 'invoice' &&
        one.balance <= 0 &&
        documents.some(old => old.number === one.number && isUnderWay(old) && old.paid < one.paid),
    );
    if (settled) notice('lead', t('Payment received'), t('Invoice {0}', settled.number));
    documents = read.sort((a, b) => b.issued - a.issued || a.position - b.position);
    checkouts = new Map(open?.payments.filter(one => one.url).map(one => [one.document, one.url]));
    invoices.onchange();
    const address = checkouts.get(awaited);
    if (!address) return;
    awaited = '';
    goToCheckout(address);
  } finally {
    if (reading === readings && account.me && documents.some(isUnderWay))
      nextRead = setTimeout(() => readInvoices().catch(complain), (pause = Math.min(1.2 * pause, 10000)));
  }
}

export const isBilled = (/** @type {string} */ sale, /** @type {string} */ lot) =>
  documents.some(one => one.kind === 'invoice' && one.sale === sale && one.lots.includes(lot));
export const amountIn = (/** @type {Summary} */ { currency }, /** @type {number} */ minor) =>
  money({ minor, currency }, true);

/** @param {Summary} shown */
async function pay(shown) {
  fill($('notice'));
  provider = await showProvider('/api/ledger/provider');
  // A provider with its own page asks for confirmation there.
  if (
    !provider?.checkout &&
    !(await confirmed(
      t('Pay invoice {0}?', shown.number),
      [testNotice(provider), el('p.figure.fig', amountIn(shown, shown.balance))],
      provider?.test ? t('Simulate payment') : t('Pay now'),
    ))
  )
    return;
  // No event announces a refund or a credit note, so the balance is read again.
  await readInvoices();
  const latest = documents.find(one => one.number === shown.number);
  if (latest && latest.balance <= 0)
    return notice('lead', t('Nothing due'), t('This invoice is already settled, so nothing more was charged.'));
  if (latest?.balance !== shown.balance)
    return notice('out', t('Not paid'), t('The amount due has changed. Check the invoice and try again.'));
  await gavel
    .command(`/api/sales/${shown.sale}/invoices/${shown.position}/pay`)
    .catch(error =>
      error.code === 'sale_archived'
        ? gavel.command('/api/ledger/pay', { document: shown.number })
        : Promise.reject(error),
    );
  [awaited, pause] = [shown.number, 200];
  await readInvoices();
}

/** @param {Summary} one */
function statusOf(one) {
  const { kind, balance, due } = one;
  const isCancelled =
    !balance && one.credited !== 0 && (kind === 'invoice' ? one.credited >= one.total : one.credited === one.total);
  if (isCancelled && !one.corrects && !isUnderWay(one)) return el('span.st.done', t('Cancelled'));
  if (kind === 'settlement' && !balance && one.paid <= 0) return el('span.st.done', t('Nothing due'));
  if (kind === 'settlement')
    return balance > 0
      ? el('span.st.watch', t('Payout pending'))
      : el('span.st.lead', balance ? t('To repay: {0}', amountIn(one, -balance)) : t('Paid out'));
  if (kind !== 'invoice') return undefined;
  if (isUnderWay(one)) return el('span.st.watch', t('Payment in progress'));
  if (balance < 0) return el('span.st.lead', t('Refund due: {0}', amountIn(one, -balance)));
  if (!balance) return el('span.st.lead', t('Paid in full'));
  return el(
    'span.st.out',
    one.payments.at(-1)?.state === 'declined'
      ? t('Payment declined')
      : due
        ? t('Due {0}', dayIn(due, one.zone))
        : t('Payment due'),
  );
}

/** @param {Summary} one */
const titleOf = ({ kind, number, corrects }) =>
  ({
    invoice: t('Invoice {0}', number),
    credit_note: t('Credit note {0} for invoice {1}', number, corrects),
    settlement: t('Settlement {0}', number),
    settlement_correction: t('Correction {0} to settlement {1}', number, corrects),
  })[kind];

/** @param {Summary} one @param {boolean} isFirstDue */
function actionFor(one, isFirstDue) {
  const name = isFirstDue ? 'button.main' : 'button';
  if (!isPayable(one) || !one.sale) return undefined;
  if (provider?.name === 'none' && !isUnderWay(one)) return undefined;
  if (!isUnderWay(one)) return button(name, t('Pay {0}', amountIn(one, one.balance)), () => pay(one).catch(complain));
  return (
    checkouts.has(one.number) &&
    button(name, t('Continue to payment'), () => goToCheckout(checkouts.get(one.number) ?? ''))
  );
}

/**
 * Shows the balance and its payment. The server renders the document itself.
 * @param {Summary} one
 * @param {boolean} isFirstDue
 */
function articleOf(one, isFirstDue) {
  const { corrects, credited, paid } = one;
  const last = one.payments.at(-1);
  const facts = [
    `${one.sale ? one.title : t('Shop')}.`,
    !corrects && credited > 0 && t('Credited: {0}.', amountIn(one, credited)),
    !corrects && paid > 0 && t('Paid: {0}.', amountIn(one, paid)),
    !corrects && paid > 0 && t('The PDF shows no later payments.'),
  ];
  return el(
    isPayable(one) ? 'article.invoice.stack.due' : 'article.invoice.stack',
    el(
      'div',
      el('p.spread.small', link('a.tap', `${titleOf(one)} (PDF)`, url(one.path)), statusOf(one)),
      el('p.price.fig', amountIn(one, one.total)),
      el('p.small.quiet', facts.filter(Boolean).join(' ')),
    ),
    last?.state === 'declined' &&
      last.reason &&
      isPayable(one) &&
      el('p.wrong.small', t('Reason: {0}', fromServer('decline', last.reason))),
    last &&
      hadNoCheckout(last.reason) &&
      isPayable(one) &&
      el('p.wrong.small', `${t('Card payment unavailable')}. ${t('Reason: {0}', fromServer('decline', last.reason))}`),
    one.number === awaited && isUnderWay(one) && provider?.checkout && el('p.small', waitingForCheckout()),
    isBackFromCheckout &&
      isUnderWay(one) &&
      el('p.small', t('If you have paid, the confirmation will appear here. Do not pay again.')),
    actionFor(one, isFirstDue),
  );
}

/**
 * @param {boolean} awaitsInvoice whether the visitor has won a lot that is on no invoice yet
 * @param {string} [sale] shows only this sale's documents
 */
export function drawInvoices(awaitsInvoice, sale) {
  const all = documents
    .filter(one => !sale || one.sale === sale)
    .sort((a, b) => Number(isPayable(b)) - Number(isPayable(a)));
  const [bought, sold] = [false, true].map(isSettlement =>
    all.filter(one => one.kind.startsWith('settlement') === isSettlement),
  );
  fill($('issued'), ...bought.map((one, i) => articleOf(one, i === 0)));
  fill($('settled'), ...sold.map(one => articleOf(one, false)));
  $('settlements').hidden = !sold.length;
  $('test-mode').hidden = !bought.length;
  fill(
    $('unbilled'),
    awaitsInvoice
      ? t('Your invoice will appear here once the auction house issues it.')
      : !bought.length && t('You have no invoices.'),
  );
}
