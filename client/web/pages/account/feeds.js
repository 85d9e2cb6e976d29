// Keeps the account page's lots current with the feeds of the sales that close first. A poll covers the other sales.
import { maxLots } from '../../../../client/js/src/selection.js';
import { hasEnded, isSealed } from '../all/lots.js';
import { explain, gavel, onWake, whole } from '../all/site.js';
import { watchlist } from '../all/watchlist.js';
import { bids } from './bids.js';

/** @import { Api } from '../all/words.js' @import { Sale } from './bids.js' */
/** @typedef {Sale['lots'][number]} OwnLot */
/** @typedef {{watch?: import('../../../../client/js/src/watch.js').Watch<Api['SaleBoard']>, reads: Promise<unknown>,
 *   otherPaddles?: number[]}} Feed */

const maxFeeds = 3;
/** @type {Map<string, Feed>} */
const followed = new Map();

export const feeds = { onchange: () => {} };
export const hasFeed = (/** @type {string} */ id) => followed.has(id);

const saleOf = (/** @type {string} */ id) => bids.sales.find(sale => sale.sale === id);
const watchedIn = (/** @type {string} */ id) => watchlist.lots.filter(one => one.sale === id);
const viewsIn = (/** @type {string} */ id) => [...(saleOf(id)?.lots ?? []), ...watchedIn(id)].map(one => one.view);
const runningIn = (/** @type {string} */ id) => viewsIn(id).filter(view => !hasEnded(view));
const listedSales = () => [...new Set([...bids.sales, ...watchlist.lots].map(one => one.sale))];

/**
 * Returns the sale's board if it has the lot's latest bids. Only the feed's heartbeats decide that, because some browsers
 * report that they are offline behind a VPN.
 * @param {string} id @param {string} lot
 */
export function liveBoard(id, lot) {
  const watch = followed.get(id)?.watch;
  if (!watch?.selective || !watch.connected || watch.behind) return undefined;
  return watch.board.available && watch.follows(lot) && lot in watch.board.views ? watch.board : undefined;
}

/** Whether some lots are running, and the feeds cover all of them. */
export function isAllLive() {
  const boards = listedSales().flatMap(id => runningIn(id).map(view => liveBoard(id, view.number)));
  return boards.length > 0 && boards.every(Boolean) && bids.sales.every(sale => sale.available);
}

/** @param {Sale} sale @param {OwnLot} own @param {Api['LotView']} view @returns {OwnLot['fate']} */
function fateAfter(sale, own, view) {
  // The visitor may hold the lot with a second paddle.
  const holder = ['leads', 'won', 'offered'].includes(own.fate) && (own.view.offered_to || own.view.leader);
  const paddles = [sale.paddle, holder, ...(followed.get(sale.sale)?.otherPaddles ?? [])];
  const isOwn = (/** @type {number} */ paddle) => paddle > 0 && paddles.includes(paddle);
  if (isOwn(view.offered_to)) return 'offered';
  if (hasEnded(view)) return view.state === 'sold' && isOwn(view.leader) ? 'won' : 'lost';
  if (view.state === 'planned' || isSealed(own.terms)) return 'waits';
  return isOwn(view.leader) ? 'leads' : 'outbid';
}

/** Copies the feed's views into the lists, and returns the lots whose standing has changed. @param {string} id */
function applyFeed(id) {
  for (const watched of watchedIn(id)) {
    const board = liveBoard(id, watched.lot);
    if (board) [watched.view, watched.paused] = [board.views[watched.lot], board.sale.paused];
  }
  const sale = saleOf(id);
  if (!sale) return [];
  const changed = [];
  for (const own of sale.lots) {
    const board = liveBoard(id, own.view.number);
    if (!board) continue;
    const view = board.views[own.view.number];
    const fate = fateAfter(sale, own, view);
    if (fate !== own.fate) changed.push(view.number);
    // The public view lacks the price of an offer, so an offer waits for the visitor's own read.
    if (fate !== 'offered') Object.assign(own, { view, fate });
    sale.paused = board.sale.paused;
  }
  return changed;
}

/** Reads what no feed has: maximum bids, offers and the limit. @param {string} id @param {string[]} lots */
async function readOwnLots(id, lots) {
  const feed = followed.get(id);
  const read = await whole(`/api/sales/${id}/mine`, 'lots', 'from', { lots: lots.length > 50 ? undefined : lots });
  const sale = saleOf(id);
  if (!sale || !feed || feed !== followed.get(id)) return;
  const fresh = new Map(read.lots.map(lot => [lot.view.number, lot]));
  for (const own of sale.lots) Object.assign(own, fresh.get(own.view.number));
  [sale.limit, sale.committed, feed.otherPaddles] = [read.limit, read.committed, read.other_paddles];
  applyFeed(id);
  feeds.onchange();
}

/** @param {string} id */
async function openFeed(id) {
  /** @type {Feed} */
  const feed = { reads: Promise.resolve() };
  followed.set(id, feed);
  const watch = await gavel.watch(`/api/sales/${id}`, { selective: true, catalogue: false });
  if (followed.get(id) !== feed) return watch.close();
  feed.watch = watch;
  /** A note means that staff have corrected a lot, for example by voiding a bid. @param {Api['SaleBoard']['notes']} notes */
  const update = (notes = {}) => {
    const corrected = saleOf(id)
      ?.lots.map(own => own.view.number)
      .filter(lot => notes[lot]?.reason);
    const lots = [...new Set([...applyFeed(id), ...(corrected ?? [])])];
    if (lots.length) feed.reads = feed.reads.then(() => readOwnLots(id, lots)).catch(explain);
    feeds.onchange();
  };
  watch.onchange = changes =>
    (changes.views || changes.sale || changes.notes || 'available' in changes) && update(changes.notes);
  watch.onconnection = watch.onbehind = () => update();
  selectLots(id);
}

/** Lots that have ended come last. They matter only if staff reopen or offer them. @param {string} id */
function selectLots(id) {
  const lots = new Set([...runningIn(id), ...viewsIn(id)].map(view => view.number));
  followed.get(id)?.watch?.follow([...lots].slice(0, maxLots));
}

/** Sales with the visitor's bids come before those that are only watched. @param {string} one @param {string} other */
export function byClosing(one, other) {
  const hasBids = (/** @type {string} */ id) => Number(saleOf(id)?.lots.some(own => !hasEnded(own.view)) ?? false);
  const closing = (/** @type {string} */ id) =>
    Math.min(...runningIn(id).map(view => view.end || (view.state === 'planned' ? Number.MAX_VALUE : 0)));
  return hasBids(other) - hasBids(one) || closing(one) - closing(other) || 0;
}

/** Call this after each change to the lists. A sale that has ended keeps its feed until another sale needs it. */
export function followSales() {
  const wanted = listedSales()
    .filter(id => !saleOf(id)?.archived && (runningIn(id).length > 0 || followed.has(id)))
    .sort(byClosing)
    .slice(0, maxFeeds);
  for (const [id, feed] of followed) {
    if (wanted.includes(id)) continue;
    feed.watch?.close();
    followed.delete(id);
  }
  for (const id of wanted) {
    if (!followed.has(id)) void openFeed(id);
    selectLots(id);
    applyFeed(id);
  }
}

onWake(() => followed.forEach(feed => feed.watch?.wake()));
