// The part of the visitor's bids that the account page shows. The server pages and searches them.
import { hasEnded } from '../all/lots.js';
import { gavel } from '../all/site.js';

/** @import { Query } from '../all/api.js' */

/** @typedef {import('../all/words.js').Api['AccountBids']} Bids @typedef {Bids['sales'][number]} Sale */

const pageSize = 5;

/** @type {Bids & {words: string}} */
export const bids = { sales: [], next: null, now: 0, words: '' };
/** How many sales the visitor wants to see. */
let wanted = pageSize;
let readings = 0;
/** Whether `bids` has the result of the current search, with its archived sales. */
let isComplete = false;

/** A sale for which the visitor has only registered is not shown. */
export const isShown = (/** @type {Sale} */ sale) => sale.lots.length > 0 || !sale.available;

/**
 * Reads pages until it has the wanted number of sales, and has passed those that are still running.
 * @param {Query<'/api/account/bids'>['archived']} archived
 * @param {Sale[]} [known] @param {number} [from] @returns {Promise<Bids>}
 */
async function readPages(archived, known = [], from = 0) {
  const reading = readings;
  /** @type {Bids} */
  const page = await gavel.get('/api/account/bids', { archived, limit: pageSize, from, q: bids.words });
  // A sale that ends or is archived between two pages changes its position.
  const sales = [...known.filter(old => !page.sales.some(one => one.sale === old.sale)), ...page.sales];
  const shown = sales.filter(isShown);
  const isRunning = !page.sales.at(-1)?.archived && shown.at(-1)?.lots.some(own => !hasEnded(own.view));
  return page.next && reading === readings && (shown.length < wanted || isRunning)
    ? readPages(archived, sales, page.next)
    : { ...page, sales };
}

/** Archived sales never change, so they are read again only if other sales have joined or left the list. */
export async function readBids() {
  const reading = ++readings;
  const ids = (/** @type {Sale[]} */ sales) => String(sales.filter(one => !one.archived).map(one => one.sale));
  const archived = bids.sales.filter(one => one.archived);
  const recent = isComplete && archived.every(one => one.available) && (await readPages('exclude'));
  const read =
    recent && ids(recent.sales) === ids(bids.sales)
      ? { now: recent.now, sales: [...recent.sales, ...archived] }
      : await readPages('include');
  if (reading !== readings) return;
  Object.assign(bids, read);
  isComplete = true;
}

export async function readMoreBids() {
  const reading = ++readings;
  wanted = bids.sales.filter(isShown).length + pageSize;
  isComplete = false;
  const read = await readPages('include', bids.sales, bids.next ?? 0);
  if (reading !== readings) return;
  Object.assign(bids, read);
  isComplete = true;
}

/** Returns to the first page, for another search or another account. @param {string} words */
export function restartBids(words) {
  ++readings;
  [wanted, isComplete, bids.words, bids.next] = [pageSize, false, words, null];
}
