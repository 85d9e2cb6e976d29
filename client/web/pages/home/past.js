// The home page's past sales. The server pages and searches them.
import { saleUrl } from '../all/config.js';
import { $, el, fill, set } from '../all/dom.js';
import { photoAt, show } from '../all/photos.js';
import { complain, gavel } from '../all/site.js';
import { day, money, number, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

const pageSize = 10;
let limit = pageSize;
let words = '';
let readings = 0;
/** The list is drawn only when it changes, so that the focus survives a refresh. */
let drawn = '';

/** @param {string} name @param {Api['SaleBrief']} sale @param {string} [sizes] */
export const coverOf = (name, sale, sizes) =>
  show(set(el(name), { alt: '' }), sale.cover ? photoAt(`/api/sales/${sale.sale}`, sale.cover) : undefined, sizes);

/** @param {Api['SaleBrief']} sale */
const pastEntry = sale =>
  el(
    'li',
    set(
      el(
        'a',
        coverOf('img.thumb', sale),
        el(
          'div',
          el('h3', sale.title),
          el(
            'p.small.quiet',
            sale.last_end > 0 && t('Closed {0}', day(sale.last_end)),
            sale.last_end > 0 && el('br'),
            t('{0} of {1} lots sold.', number(sale.sold), number(sale.lots)),
          ),
        ),
        el('p.num', el('span.cap', t('Hammer total')), el('span.fig', money(sale.hammer))),
      ),
      { href: `${saleUrl(sale.sale)}/results` },
    ),
  );

export const hasPastSales = () => Boolean(words || $('ended').querySelector('a'));

/** Without past sales, the section appears only for a visitor who has followed the link to the results. */
export function revealPast() {
  $('past').hidden = !hasPastSales() && location.hash !== '#past';
}

export async function readPast() {
  const reading = ++readings;
  /** @type {Api['SaleList']} */
  const { sales, total } = await gavel.get('/api/sales', {
    state: 'past',
    archived: 'include',
    limit,
    ...(words && { q: words }),
  });
  const key = JSON.stringify([words, total, sales]);
  if (reading !== readings || key === drawn) return;
  drawn = key;
  const none = words ? t('No sales match.') : t('Results appear here when a sale has ended.');
  fill($('ended'), ...sales.map(pastEntry), !sales.length && el('li.empty', none));
  fill($('more-past'), t('Show more ({0} left)', number(total - sales.length))).hidden = total <= sales.length;
  if (total > pageSize) $('find-past').hidden = false;
  revealPast();
}

$('more-past').onclick = async () => {
  const shown = $('ended').children.length;
  limit = shown + 3 * pageSize;
  await readPast().catch(complain);
  $('ended').children[shown]?.querySelector('a')?.focus();
};
$('find-past').onsubmit = event => {
  event.preventDefault();
  words = /** @type {HTMLInputElement} */ ($('past-words')).value.trim();
  limit = pageSize;
  readPast().catch(complain);
};
