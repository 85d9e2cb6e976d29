// The list of lots, with search and favourites. It has rows only as far as somebody has scrolled.
import { $, el, fill, input, set } from '../all/dom.js';
import { amount, board, hasEnded, isSealed, now, pictureOf, timeLeft, views } from '../all/sale.js';
import { number, t } from '../all/words.js';
import { fateAt, favourites, mine, shownPrice, standingAt } from './mine.js';

/** @import { Api } from '../all/words.js' */

const atOnce = 40;
let shown = atOnce;
let onlyMine = false;
/** @type {Map<string, HTMLElement>} */
const rows = new Map();

const plain = (/** @type {string} */ text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
const searchText = (/** @type {Api['LotTerms']} */ { title, maker, category }) => plain([title, maker, category].join(' '));
export const endsSoon = (/** @type {Api['LotView']} */ view) => view.state === 'open' && (view.end ? view.end - now() < 60000 : view.calls > 0);

/** @param {Api['LotView']} view */
export function bidsOn(view) {
  if (isSealed(view.number) && !hasEnded(view)) return t('Sealed bids');
  return view.state === 'planned' ? t('Starting price') : [t('No bids'), t('1 bid')][view.bids] ?? t('{0} bids', number(view.bids));
}

/** @param {Api['LotView']} view @param {boolean} current */
function rowOf(view, current) {
  const lot = view.number;
  const row = rows.get(lot) ?? el('li', set(el('a.row', set(el('img.pic'), { alt: '', loading: 'lazy', fetchpriority: 'low' }), el('span.no.fig', lot),
    ...['title.serif', 'price.fig', 'bids.small.quiet', 'stand.small', 'left.fig'].map(name => el(`span.${name}`)),
  ), { href: `#lot-${lot}`, id: `row-${lot}` }));
  rows.set(lot, row);
  const [link, picture, , title, price, bids, stand, left] = /** @type {NodeListOf<HTMLElement>} */ (row.querySelectorAll('a, a > *'));
  set(link, { 'aria-current': current && 'true' });
  set(picture, { src: pictureOf(lot) });
  fill(title, board.lots[lot].title);
  fill(price, shownPrice(view));
  fill(bids, bidsOn(view));
  fill(stand, standingAt(view));
  fill(left, timeLeft(view)).classList.toggle('soon', endsSoon(view));
  return row;
}

function tally() {
  const fates = views().map(fateAt);
  const count = (/** @type {string} */ fate) => fates.filter(one => one === fate).length;
  return [fates.some(Boolean) && t('Your lots: {0} leading, {1} outbid, {2} won.', count('leads'), count('outbid'), count('won')),
    mine.limit > 0 && t('Your bids use {0} of your {1} bidding limit.', amount(mine.committed), amount(mine.limit))].filter(Boolean).join(' ');
}

/** Those that have ended stand last. @param {string} current */
export function drawList(current) {
  const words = plain(input('q').value).split(/\s+/).filter(Boolean);
  const found = views().filter(view => (!onlyMine || fateAt(view) || favourites.has(view.number))
    && words.every(word => plain(view.number).startsWith(word) || searchText(board.lots[view.number]).includes(word)));
  const past = (/** @type {Api['LotView']} */ view) => Number(hasEnded(view) && now() - view.end > 60000);
  const wanted = found.sort((a, b) => past(a) - past(b)).slice(0, shown).map(view => rowOf(view, view.number === current));
  const stays = new Set(/** @type {Element[]} */ (wanted));
  for (const row of [...$('lots').children]) if (!stays.has(row)) row.remove();
  wanted.forEach((row, i) => $('lots').children[i] === row || $('lots').insertBefore(row, $('lots').children[i]));
  $('none').hidden = found.length > 0;
  $('further').hidden = found.length <= shown;
  set($('all'), { 'aria-pressed': String(!onlyMine) });
  set($('mine'), { 'aria-pressed': String(onlyMine) });
  fill($('tally'), tally());
}

/** @param {number} count @param {boolean} own */
function show(count, own) {
  [shown, onlyMine] = [count, own];
  mine.onchange();
}

$('q').oninput = () => show(atOnce, onlyMine);
$('all').onclick = () => show(atOnce, false);
$('mine').onclick = () => show(atOnce, true);
$('further').onclick = () => show(shown + atOnce, onlyMine);
new IntersectionObserver(([seen]) => seen.isIntersecting && $('further').click()).observe($('further'));
