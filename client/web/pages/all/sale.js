// The sale that the address names, for all of its pages.
import { $, el, set } from './dom.js';
import { complain, gavel, notice, tellConnection } from './site.js';
import { countdown, money, t, translatePage } from './words.js';

/** @import { Api } from './words.js' */

export const id = location.pathname.split('/')[2];
export const api = `/api/sales/${id}`;

translatePage();
export const watch = await gavel.watch(api).catch(error => {
  complain(error);
  $('notice').append(' ', set(el('a', t('All sales')), { href: '/' }));
  throw error;
});
export const { board } = watch;
document.querySelector('main')?.removeAttribute('hidden');

/** Has `draw` called now, with each change, and when the clock moves on. @param {(changes?: Api['SaleBoard']) => void} draw */
export function follow(draw) {
  let available = true;
  watch.onconnection = tellConnection;
  watch.onchange = changes => {
    if (!board.available) notice('out', t('Temporarily unavailable'), t('Bidding will resume automatically. No lot closes during the outage.'));
    else if (!available) tellConnection(true);
    available = board.available;
    draw(changes);
  };
  const tick = () => {
    setTimeout(tick, 1005 - watch.now() % 1000);
    draw();
  };
  tick();
}

/** All pages of an answer. @param {string} path @param {string[]} lists the fields that go on @param {number} [from] */
export async function whole(path, lists, from) {
  const all = await gavel.get(api + path, { from });
  for (let page = all; page.next;) {
    page = await gavel.get(api + path, { from: page.next });
    for (const list of lists) all[list]?.push(...page[list] ?? []);
  }
  return all;
}

/**
 * The bids that are not void, the latest first. With `atPrices`, each amount is the price that the bid produced, or 0 if that is private.
 * @param {string} path @param {number} [from]
 */
export async function bidsAt(path, from) {
  /** @type {Api['Bids']} */
  const { bids, voided, outbid, at_prices: atPrices } = await whole(path, ['bids', 'voided', 'outbid'], from);
  const valid = bids.filter(bid => !voided.includes(bid.ordinal));
  return { atPrices, bids: valid.map(bid => ({ ...bid, outbid: outbid?.includes(bid.ordinal) })).reverse() };
}

export const currency = board.sale.terms.limit.currency;
/** @param {number} minor @param {boolean} [exactly] */
export const amount = (minor, exactly) => money({ minor, currency }, exactly);
export const views = () => board.order.map(lot => board.views[lot]);

/** It stands still while the sale is paused. */
export const now = () => board.sale.paused || watch.now();
export const hasEnded = (/** @type {Api['LotView']} */ view) => ['sold', 'passed', 'withdrawn'].includes(view.state);
export const isPaused = (/** @type {Api['LotView']} */ view) => view.state === 'paused' || (view.state === 'open' && board.sale.paused > 0);
export const isSealed = (/** @type {string} */ lot) => ['sealed', 'vickrey'].includes(board.lots[lot].kind);

/** A Dutch price falls without an event. @param {Api['LotView']} view @param {number} [at] */
export function priceOf(view, at = now()) {
  const { kind, start_price, fall, every, floor } = board.lots[view.number];
  if (kind !== 'dutch' || view.state !== 'open') return view.price.minor;
  return Math.max(floor, start_price.minor - fall * Math.max(0, Math.floor((at - view.start) / every)));
}

/** The time left, or why there is none. @param {Api['LotView']} view */
export function timeLeft(view) {
  if (view.offered_to) return t('Offered');
  if (isPaused(view)) return t('Paused');
  if (view.state === 'open') return view.end ? countdown(view.end - now()) : [t('Live'), t('Going once'), t('Going twice')][view.calls];
  return { planned: t('Not yet open'), paused: '', sold: t('Sold'), passed: t('Not sold'), withdrawn: t('Withdrawn') }[view.state];
}

/** @param {string} lot */
export function pictureOf(lot) {
  const { picture, picture_hash } = board.lots[lot];
  return picture_hash ? `${api}/pictures/${picture_hash}` : picture.startsWith('https://') ? picture : '/pages/all/icon.svg';
}

/** @param {string} lot */
export function estimateOf(lot) {
  const { estimate_low: low, estimate_high: high } = board.lots[lot];
  return low && high > low ? t('Estimate {0} to {1}', amount(low), amount(high)) : low || high ? t('Estimate {0}', amount(low || high)) : '';
}

export const reserveOf = (/** @type {Api['LotView']} */ view) =>
  ({ none: '', met: t('Reserve met'), not_met: t('Reserve not met'), untold: t('Has a reserve') })[view.reserve];
export const bidderOf = (/** @type {number} */ paddle) => paddle ? t('Paddle {0}', paddle) : t('From the floor');

/** Of a sale by the hammer: the lot on the desk, the one that was there last, and those to come. */
export function atTheDesk() {
  const all = views();
  return {
    live: all.find(view => ['open', 'paused'].includes(view.state) && !view.end),
    last: all.filter(view => ['sold', 'passed'].includes(view.state) && !view.offered_to).sort((a, b) => b.end - a.end).at(0),
    next: all.filter(view => view.state === 'planned' && !view.end && board.lots[view.number].kind === 'english'),
  };
}
