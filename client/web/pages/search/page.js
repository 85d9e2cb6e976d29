// Searches the lots of all sales. The address contains the query, so that a search can be shared.
import { lotUrl, url } from '../all/config.js';
import { $, el, fill, input, set } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { show } from '../all/photos.js';
import { complain, gavel } from '../all/site.js';
import { day, money, moneyRange, number, t } from '../all/words.js';

/** @import { Query } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

const FIELDS = /** @type {const} */ (['q', 'status', 'sort']);
const MOST_COUNTED = 1000;
const RETRY_AFTER = 4000;

/** @type {Pick<Query<'/api/lots'>, (typeof FIELDS)[number]>} */
let query = {};
let next = '';
let requests = 0;

/** @param {Api['FoundLot']} lot */
function estimateOf({ estimate_low: low, estimate_high: high, price: { currency } }) {
  if (!low && !high) return '';
  const upper = { minor: Math.max(low, high), currency };
  return t('Estimate {0}', low && high > low ? moneyRange(low, upper) : money(upper));
}

/** @param {Api['FoundLot']} lot */
function priceOf({ state, price, bids }) {
  if (state === 'passed') return [el('span.cap', t('Not sold'))];
  if (state !== 'sold' && !price.minor) return [el('span.cap', t('Still available'))];
  const label = state === 'sold' ? t('Hammer price') : bids ? t('Current bid') : t('Starting bid');
  return [el('span.fig', money(price)), el('span.cap', label)];
}

/** @param {Api['FoundLot']} lot */
function rowOf(lot) {
  const small = lot.thumbnail.startsWith('/') ? url(lot.thumbnail) : lot.thumbnail;
  const picture = small ? { small, medium: small, large: small } : undefined;
  const caption = (/** @type {(string | false)[]} */ ...parts) => el('p.cap', parts.filter(Boolean).join(' · '));
  const link = el(
    'a',
    show(set(el('img.thumb'), { alt: '', loading: 'lazy' }), picture),
    el(
      'div',
      el('h3', lot.title),
      caption(lot.maker, estimateOf(lot)),
      caption(lot.sale_title, t('Lot {0}', lot.lot), lot.date > 0 && day(lot.date)),
    ),
    el('p.num', ...priceOf(lot)),
  );
  return el('li', set(link, { href: lotUrl(lot.sale, lot.lot) }));
}

/** @param {number} count */
function countText(count) {
  if (count >= MOST_COUNTED) return t('{0} or more lots', number(count));
  return count === 1 ? t('1 lot') : t('{0} lots', number(count));
}

/** @param {string} [after] appends the page after this position */
async function search(after = '') {
  const own = ++requests;
  /** @type {Api['FoundLots'] | void} */
  const page = await gavel.get('/api/lots', { ...query, after }).catch(complain);
  if (!page || own !== requests) return;
  const rows = page.lots.map(rowOf);
  next = page.next;
  $('further').hidden = !next;
  if (after) {
    $('found').append(...rows);
    rows[0]?.querySelector('a')?.focus();
    return;
  }
  fill($('found'), ...rows);
  fill($('count'), countText(page.count));
  $('none').hidden = rows.length > 0;
  $('pending').hidden = page.pending_sales === 0;
  if (page.pending_sales) setTimeout(() => own === requests && search(), RETRY_AFTER);
}

function readAddress() {
  const given = new URLSearchParams(location.search);
  for (const name of FIELDS) {
    input(name).value = given.get(name) ?? '';
    // A list shows nothing after it is given an unknown value.
    input(name).value ||= '';
  }
  query = Object.fromEntries(FIELDS.map(name => [name, input(name).value]));
  setTitle(query.q || t('Search all sales'));
  fill($('notice'));
  $('further').hidden = true;
  void search();
}

/** @param {Event} event */
function submit(event) {
  event.preventDefault();
  // Only sold lots can be sorted by price.
  if (['highest', 'lowest'].includes(input('sort').value) && input('status').value !== 'sold') {
    if (event.target === $('status')) input('sort').value = '';
    else input('status').value = 'sold';
  }
  const given = String(new URLSearchParams(FIELDS.map(name => [name, input(name).value]).filter(([, value]) => value)));
  if (given !== location.search.slice(1)) history.pushState(null, '', url(given ? `/search?${given}` : '/search'));
  readAddress();
}

startPage(() => {}, '/search');
$('query').onsubmit = $('status').onchange = $('sort').onchange = submit;
$('further').onclick = () => search(next);
addEventListener('popstate', readAddress);
readAddress();
