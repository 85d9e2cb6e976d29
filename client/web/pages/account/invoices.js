// The visitor's invoices and their payment, on the account page and on a sale's results page.
import { url } from '../all/config.js';
import { $, button, el, fill, link } from '../all/dom.js';
import { complain, gavel, notice, whole } from '../all/site.js';
import { language, money, t } from '../all/words.js';
import { isUnderWay, nameOf, openOf, paidFor, totalOf } from './invoice.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {{sale: Api['SaleView'], invoice: Api['Invoice']}} Issued */

/** The invoices of each sale that has been read. @type {Map<string, Issued[]>} */
const bySale = new Map();
/** The server prints invoices in these languages. */
const documentLanguage = ['en', 'de'].includes(language) ? language : 'en';

export const invoices = {
  all: () => [...bySale.values()].flat().sort((a, b) => b.invoice.time - a.invoice.time || a.invoice.number - b.invoice.number),
  forget: () => bySale.clear(),
  onchange: () => {},
};

/** Keeps reading while a payment is in progress. @param {Api['SaleView']} sale */
export async function readInvoices(sale) {
  /** @type {Api['Invoices']} */
  const read = await whole(`/api/sales/${sale.terms.sale}/invoices`, 'invoices');
  const wasPolling = bySale.get(sale.terms.sale)?.some(({ invoice }) => isUnderWay(invoice));
  bySale.set(sale.terms.sale, read.invoices.map(invoice => ({ sale, invoice })));
  if (!wasPolling) void pollPayments(sale);
  invoices.onchange();
}

/** @param {Api['SaleView']} sale */
async function pollPayments(sale) {
  while (bySale.get(sale.terms.sale)?.some(({ invoice }) => isUnderWay(invoice))) {
    await new Promise(resolve => setTimeout(resolve, 1000));
    await readInvoices(sale).catch(complain);
  }
}

export const isBilled = (/** @type {string} */ sale, /** @type {string} */ lot) =>
  Boolean(bySale.get(sale)?.some(({ invoice }) => invoice.lines.some(line => line.lot === lot)));
export const amountIn = (/** @type {Api['SaleView']} */ sale, /** @type {number} */ minor) => money({ minor, currency: sale.terms.limit.currency }, true);

/** No event announces a refund or a credit note, so the balance is read again first. @param {Issued} shown */
async function pay({ sale, invoice: shown }) {
  fill($('notice'));
  await readInvoices(sale);
  if (!bySale.get(sale.terms.sale)?.some(({ invoice }) => invoice.number === shown.number && openOf(invoice) === openOf(shown)))
    return notice('out', t('Not paid'), t('The amount due has changed. Check the invoice and try again.'));
  await gavel.command(`/api/sales/${sale.terms.sale}/invoices/${shown.number}/pay`);
  await readInvoices(sale);
}

/** @param {Issued} issued */
function statusOf({ sale, invoice }) {
  const open = openOf(invoice);
  if (isUnderWay(invoice)) return el('span.st.watch', t('Payment in progress'));
  if (open <= 0) return el('span.st.lead', open ? t('Refund due: {0}', amountIn(sale, -open)) : t('Paid in full'));
  return el('span.st.out', invoice.payments.at(-1)?.state === 'declined' ? t('Payment declined') : t('Payment due'));
}

/** Shows the balance and its payment. The server renders the invoice itself. @param {Issued} issued @param {boolean} isFirstDue */
function summaryOf(issued, isFirstDue) {
  const { sale, invoice } = issued;
  const { corrects, credited } = invoice;
  const [name, open, last] = [nameOf(sale, invoice.number), openOf(invoice), invoice.payments.at(-1)];
  const address = url(`/api/sales/${sale.terms.sale}/invoices/${invoice.number}/document?language=${documentLanguage}`);
  const facts = [`${sale.terms.title}.`, !corrects && credited > 0 && t('Credited: {0}.', amountIn(sale, credited)),
    !corrects && paidFor(invoice) > 0 && t('Paid: {0}.', amountIn(sale, paidFor(invoice)))];
  return el(open > 0 ? 'article.invoice.stack.due' : 'article.invoice.stack',
    el('div',
      el('p.spread.small', link('a.tap', corrects ? t('Credit note {0} for invoice {1}', name, nameOf(sale, corrects)) : t('Invoice {0}', name), address),
        !corrects && statusOf(issued)),
      el('p.price.fig', amountIn(sale, totalOf(invoice))), el('p.small.quiet', facts.filter(Boolean).join(' '))),
    last?.state === 'declined' && last.reason && open > 0 && el('p.wrong.small', t('Reason: {0}', last.reason)),
    open > 0 && !isUnderWay(invoice) && button(isFirstDue ? 'button.main' : 'button', t('Pay {0}', amountIn(sale, open)), () => pay(issued).catch(complain)));
}

/** @param {boolean} awaitsInvoice whether the visitor has won a lot that is on no invoice yet */
export function drawInvoices(awaitsInvoice) {
  const all = invoices.all().sort((a, b) => Number(openOf(b.invoice) > 0) - Number(openOf(a.invoice) > 0));
  fill($('issued'), ...all.map((issued, i) => summaryOf(issued, i === 0)));
  fill($('unbilled'), awaitsInvoice ? t('Your invoice will appear here once the auction house issues it.') : !all.length && t('You have no invoices.'));
}
