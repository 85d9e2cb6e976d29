// What a sale has come to: the visitor's invoices and lots, and everybody's results.
import { $, button, el, fill, set } from '../all/dom.js';
import { amount, api, board, follow, hasEnded, id, timeLeft, views, whole } from '../all/sale.js';
import { account, accountButton, complain, gavel, recognise } from '../all/site.js';
import { date, number, rate, t } from '../all/words.js';
import { fateAt, mine, noticeChanges, readMine, standingAt } from '../sale/mine.js';

/** @import { Api } from '../all/words.js' @import { Child } from '../all/dom.js' */

/** @type {Api['Invoice'][]} */
let invoices = [];

const sum = (/** @type {number[]} */ amounts) => amounts.reduce((a, b) => a + b, 0);
const nameOf = (/** @type {number} */ invoice) => `${id}-${String(invoice).padStart(4, '0')}`;
const totalOf = (/** @type {Api['Invoice']} */ invoice) => sum(invoice.lines.flatMap(line => Object.values(line.charges)));
const isUnderWay = (/** @type {Api['Invoice']} */ invoice) => invoice.payments.some(({ state }) => ['pending', 'cancelling'].includes(state));
const paidFor = (/** @type {Api['Invoice']} */ invoice) => sum(invoice.payments.filter(({ state }) => state === 'made').map(one => one.amount));
const openOf = (/** @type {Api['Invoice']} */ invoice) => invoice.corrects ? 0 : totalOf(invoice) - invoice.credited - paidFor(invoice);

async function readInvoices() {
  invoices = account.me ? (await whole('/invoices', ['invoices'])).invoices : [];
  if (invoices.some(isUnderWay)) setTimeout(() => readInvoices().catch(complain), 1000);
  draw();
}

/** @param {Api['Invoice']} invoice */
function standingOf(invoice) {
  const open = openOf(invoice);
  if (isUnderWay(invoice)) return el('span.st.watch', t('Payment under way'));
  if (open <= 0) return el('span.st.lead', open ? t('You get {0} back', amount(-open, true)) : t('Settled'));
  return el('span.st.out', invoice.payments.at(-1)?.state === 'declined' ? t('Payment declined') : t('To be paid'));
}

/** @param {Api['Invoice']} invoice */
function sheetOf(invoice) {
  const { number: own, corrects, lines, credited } = invoice;
  const first = invoices.find(one => openOf(one) > 0) === invoice;
  const pay = () => gavel.command(`${api}/invoices/${own}/pay`).then(readInvoices).catch(complain);
  const rates = [...new Set(lines.map(line => rate(line.tax_rate)))].join(', ');
  return el('article.invoice',
    el('h2.section', corrects ? t('Credit note {0}, for invoice {1}', nameOf(own), nameOf(corrects)) : t('Invoice {0}', nameOf(own))),
    el('p.serif.lines', board.sale.terms.letterhead),
    el('p.small.quiet', `${invoice.bidder}, ${t('Paddle {0}', invoice.paddle)}, ${date(invoice.time)}`),
    el('table', el('tr', ...[t('Lot'), t('Hammer price'), t('Premium'), `${t('Tax')} ${rates}`].map(head => el('th', head))),
      ...lines.map(line => el('tr', el('td.serif', `${line.lot} ${line.title}${line.taxed === 'both' ? ' *' : ''}`), ...Object.values(line.charges).map(part => el('td.fig', amount(part, true)))))),
    lines.some(line => line.taxed === 'both') && el('p.small.quiet', `* ${t('Tax is on the hammer price too.')}`),
    el('p.sum.fig', amount(totalOf(invoice), true)),
    !corrects && el('p', standingOf(invoice), credited > 0 && ` ${t('Credited: {0}.', amount(credited, true))}`,
      paidFor(invoice) > 0 && ` ${t('Paid: {0}.', amount(paidFor(invoice), true))}`),
    el('p.acts', openOf(invoice) > 0 && !isUnderWay(invoice) && button(first ? 'button.main' : 'button', t('Pay {0}', amount(openOf(invoice), true)), pay),
      button('button', t('Print'), () => print())));
}

/** @param {Api['LotView']} view @param {Child} standing */
const rowOf = (view, standing) => el('tr',
  el('td', set(el('a', el('span.fig', view.number), ' ', el('span.serif', board.lots[view.number].title)), { href: `/sales/${id}#lot-${view.number}` })),
  el('td.small', standing), el('td.fig', (view.state === 'sold' || !hasEnded(view)) && amount(fateAt(view) === 'waits' ? mine.lots.get(view.number)?.highest ?? 0 : view.price.minor)));

function draw() {
  const sold = views().filter(view => view.state === 'sold');
  const billed = invoices.flatMap(invoice => invoice.lines.map(line => line.lot));
  set(fill($('title'), board.sale.terms.title), { href: `/sales/${id}` });
  fill($('me'), set(el('a', t('All lots')), { href: `/sales/${id}` }), accountButton());
  fill($('invoices'), ...invoices.map(sheetOf));
  $('own').hidden = !mine.lots.size;
  fill($('paddle'), t('Your lots, paddle {0}', mine.paddle));
  fill($('mine'), ...views().filter(fateAt).map(view => rowOf(view, standingAt(view))));
  fill($('unbilled'), sold.some(view => fateAt(view) === 'won' && !billed.includes(view.number)) && t('Your invoice will stand here when the house has issued it.'));
  fill($('hammer'), amount(sum(sold.map(view => view.price.minor))));
  fill($('sold'), t('{0} of {1} lots are sold.', number(sold.length), number(board.order.length)));
  fill($('results'), ...views().filter(hasEnded).map(view => rowOf(view, view.state !== 'sold' && timeLeft(view))));
}

mine.onchange = draw;
account.onchange = () => Promise.all([readMine(), readInvoices()]).catch(complain);
follow(changes => changes ? noticeChanges(changes.views ?? {}) : draw());
// No event tells of an invoice.
setInterval(() => !document.hidden && $('unbilled').textContent && readInvoices().catch(complain), 10000);
void recognise();
