// What a sale has come to: the visitor's invoices and lots, and everybody's results.
import { $, button, el, fill, set } from '../all/dom.js';
import { amount, api, board, follow, hasEnded, id, timeLeft, views, watch, whole } from '../all/sale.js';
import { account, accountButton, complain, gavel, notice, recognise } from '../all/site.js';
import { language, number, t } from '../all/words.js';
import { fateAt, mine, noticeChanges, readMine, standingAt } from '../sale/mine.js';
import { isUnderWay, nameOf, openOf, paidFor, sum, totalOf } from './invoice.js';

/** @import { Api } from '../all/words.js' @import { Child } from '../all/dom.js' */

/** @type {Api['Invoice'][]} */
let invoices = [];

async function readInvoices() {
  invoices = account.me ? (await whole('/invoices', ['invoices'])).invoices : [];
  if (invoices.some(isUnderWay)) setTimeout(() => readInvoices().catch(complain), 1000);
  draw();
}

/** @param {Api['Invoice']} invoice */
function standingOf(invoice) {
  const open = openOf(invoice);
  if (isUnderWay(invoice)) return el('span.st.watch', t('Payment in progress'));
  if (open <= 0) return el('span.st.lead', open ? t('Refund due: {0}', amount(-open, true)) : t('Paid in full'));
  return el('span.st.out', invoice.payments.at(-1)?.state === 'declined' ? t('Payment declined') : t('Payment due'));
}

/** No event announces a refund or a credit note, so the balance is read again first. @param {Api['Invoice']} shown */
async function pay(shown) {
  if (watch.connected) fill($('notice'));
  await readInvoices();
  if (!invoices.some(one => one.number === shown.number && openOf(one) === openOf(shown)))
    return notice('out', t('Not paid'), t('The amount due has changed. Check the invoice and try again.'));
  await gavel.command(`${api}/invoices/${shown.number}/pay`);
  await readInvoices();
}

/** @param {Api['Invoice']} invoice */
function declineOf(invoice) {
  const last = invoice.payments.at(-1);
  return last?.state === 'declined' && last.reason && openOf(invoice) > 0 && el('p.wrong', t('Reason: {0}', last.reason));
}

/** The balance and its payment. The server renders the invoice itself. @param {Api['Invoice']} invoice */
function summaryOf(invoice) {
  const { number: own, corrects, credited } = invoice;
  const first = invoices.find(one => openOf(one) > 0) === invoice;
  const name = nameOf(board.sale, own);
  return el('article.invoice',
    el('h2.section', corrects ? t('Credit note {0} for invoice {1}', name, nameOf(board.sale, corrects)) : t('Invoice {0}', name)),
    el('p.sum.fig', amount(totalOf(invoice), true)),
    !corrects && el('p', standingOf(invoice), credited > 0 && ` ${t('Credited: {0}.', amount(credited, true))}`,
      paidFor(invoice) > 0 && ` ${t('Paid: {0}.', amount(paidFor(invoice), true))}`),
    declineOf(invoice),
    el('p.acts', openOf(invoice) > 0 && !isUnderWay(invoice)
      && button(first ? 'button.main' : 'button', t('Pay {0}', amount(openOf(invoice), true)), () => pay(invoice).catch(complain)),
      set(el('a', t('View or print {0}', name)), { href: `${api}/invoices/${own}/document?language=${language}` })));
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
  fill($('invoices'), ...invoices.map(summaryOf));
  $('own').hidden = !mine.lots.size;
  fill($('paddle'), t('Your lots (paddle {0})', mine.paddle));
  fill($('mine'), ...views().filter(fateAt).map(view => rowOf(view, standingAt(view))));
  fill($('unbilled'), sold.some(view => fateAt(view) === 'won' && !billed.includes(view.number)) && t('Your invoice will appear here once the auction house issues it.'));
  fill($('hammer'), amount(sum(sold.map(view => view.price.minor))));
  fill($('sold'), t('{0} of {1} lots sold.', number(sold.length), number(board.order.length)));
  fill($('results'), ...views().filter(hasEnded).map(view => rowOf(view, view.state !== 'sold' && timeLeft(view))));
}

mine.onchange = draw;
account.onchange = () => Promise.all([readMine(), readInvoices()]).catch(complain);
follow(changes => changes ? noticeChanges(changes.views ?? {}) : draw());
// No event tells of an invoice.
setInterval(() => !document.hidden && $('unbilled').textContent && readInvoices().catch(complain), 10000);
void recognise();
