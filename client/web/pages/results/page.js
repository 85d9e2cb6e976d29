// A sale's results, and the visitor's invoices for it.
import { drawInvoices, invoices, isBilled, readInvoices } from '../account/invoices.js';
import { lotUrl, saleUrl } from '../all/config.js';
import { $, el, fill, set } from '../all/dom.js';
import { setTitle, showPaddle, startPage } from '../all/frame.js';
import { hasEnded, nameOf } from '../all/lots.js';
import { picturesOf, show } from '../all/photos.js';
import { amount, board, follow, id, timeLeft, views } from '../all/sale.js';
import { account, complain } from '../all/site.js';
import { number, t } from '../all/words.js';
import { fateAt, mine, noticeChanges, readMine, standingAt } from '../sale/mine.js';

const pageSize = 200;
let rowCount = pageSize;

const awaitsInvoice = () => views().some(view => fateAt(view) === 'won' && !isBilled(id, view.number));

/** @param {import('../all/words.js').Api['LotView']} view */
function rowOf(view) {
  const terms = board.lots[view.number];
  const picture = show(set(el('img.thumb'), { alt: '', loading: 'lazy' }), picturesOf(id, terms)[0]);
  return el(
    'tr',
    el('td', set(el('a.result', picture, el('span', ...nameOf(terms))), { href: lotUrl(id, view.number) })),
    el(
      'td.num',
      view.state === 'sold' ? el('p.fig', amount(view.price.minor)) : el('p.small.quiet', timeLeft(view)),
      el('p.small', standingAt(view)),
    ),
  );
}

function draw() {
  const { title } = board.sale.terms;
  const ended = views().filter(hasEnded);
  const sold = ended.filter(view => view.state === 'sold');
  setTitle(`${t('Results')}, ${title}`);
  showPaddle(mine.paddle);
  set(fill($('back'), `‹ ${t('All lots')}`), { href: saleUrl(id) });
  fill($('title'), title);
  fill($('hammer'), amount(sold.reduce((total, view) => total + view.price.minor, 0)));
  fill($('sold'), t('{0} of {1} lots sold.', number(sold.length), number(board.order.length)));
  fill($('results'), ...ended.slice(0, rowCount).map(rowOf));
  $('none').hidden = ended.length > 0;
  $('further').hidden = ended.length <= rowCount;
  $('invoices').hidden = !invoices.all().some(one => one.sale === id) && !awaitsInvoice();
  drawInvoices(awaitsInvoice(), id);
}

mine.onchange = invoices.onchange = draw;
startPage(() => {
  invoices.forget();
  return Promise.all([readMine(), account.me && readInvoices()]).catch(complain);
}, '/#past');
follow(changes => {
  noticeChanges(changes ?? {});
  if (changes) draw();
});
draw();
$('further').onclick = () => {
  rowCount += pageSize;
  draw();
};
// No event announces an invoice.
setInterval(() => !document.hidden && awaitsInvoice() && readInvoices().catch(complain), 10000);
