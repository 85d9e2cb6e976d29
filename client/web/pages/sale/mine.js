// The visitor's paddle and bids in this sale.
import { el } from '../all/dom.js';
import { chargesText, hasEnded, isSealed, standingOf } from '../all/lots.js';
import { api, board, isCurrent, watch } from '../all/sale.js';
import { loggedIn } from '../all/login.js';
import { account, complain, explain, inform, tellNotLoaded, whole } from '../all/site.js';
import { duration, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

export const mine = {
  paddle: 0,
  /** @type {number[]} */
  other_paddles: [],
  limit: 0,
  committed: 0,
  /** @type {Map<string, Api['MyLot']>} */
  lots: new Map(),
  /** When the latest successful read of all lots began, by `performance.now`. */
  readSince: 0,
  /** When a bid on each lot last went without a response. @type {Map<string, number>} */
  unansweredAt: new Map(),
  onchange: () => {},
  /** Called after each read with the lots on which the visitor has lost the lead. @type {(lots: string[]) => void} */
  onoutbid: () => {},
};

let readings = 0;
/** The latest read of all lots, and the latest that succeeded. */
let [wholeAsked, wholeRead] = [0, -1];
let wholeDone = Promise.resolve();
/** The latest read that has returned each lot. The key '' stands for the totals. @type {Map<string, number>} */
const readAt = new Map();

/** @param {string[]} [lots] reads only these, once all lots are known @returns {Promise<void>} */
export function readMine(lots, onerror = complain) {
  const reading = ++readings;
  if (!lots || lots.length > 50 || wholeRead !== wholeAsked) [lots, wholeAsked] = [undefined, reading];
  const done = readAndApply(reading, lots, onerror);
  if (!lots) wholeDone = done;
  return done;
}

/** @param {number} reading @param {string[] | undefined} lots @param {(error: unknown) => void} onerror */
async function readAndApply(reading, lots, onerror) {
  const began = performance.now();
  /** @type {Omit<Api['Mine'], 'next'> | void} */
  const read = account.me
    ? await whole(`${api}/mine`, 'lots', 'from', { lots }).catch(lots ? () => {} : onerror)
    : { paddle: 0, other_paddles: [], limit: 0, committed: 0, lots: [] };
  // The caller relies on current data, so it waits for the read that has replaced this one.
  if (reading < wholeAsked) return wholeDone;
  // The next read of single lots would not return the ones that this read has missed.
  if (!read) return lots && readMine(undefined, onerror);
  const isNew = (/** @type {string} */ key) => reading >= (readAt.get(key) ?? 0) && readAt.set(key, reading);
  const fresh = read.lots.filter(lot => isNew(lot.view.number));
  const lost = fresh.filter(lot => lot.fate === 'outbid' && mine.lots.get(lot.view.number)?.fate === 'leads');
  for (const lot of lots ?? mine.lots.keys()) if (isNew(lot)) mine.lots.delete(lot);
  for (const lot of fresh) mine.lots.set(lot.view.number, lot);
  if (isNew('')) Object.assign(mine, read, { lots: mine.lots });
  if (!lots) [wholeRead, mine.readSince] = [reading, began];
  mine.onchange();
  mine.onoutbid(lost.map(lot => lot.view.number));
}

/**
 * Records an accepted bid from its response, because the next read can take long on a weak connection.
 * @param {Api['LotView']} view @param {number} minor @param {string} [verdict]
 */
export function recordBid(view, minor, verdict) {
  // Staff may have merged the visitor's records since the last read.
  if (verdict === 'accepted' && view.leader && !isOwnPaddle(view.leader)) mine.other_paddles.push(view.leader);
  const terms = board.lots[view.number];
  const highest = isSealed(terms) ? minor : Math.max(minor, mine.lots.get(view.number)?.highest ?? 0);
  readAt.set(view.number, ++readings);
  mine.lots.set(view.number, { title: terms.title, taxed: terms.taxed, view, fate: fateIn(view), highest });
}

export const isOwnPaddle = (/** @type {number} */ paddle) =>
  paddle > 0 && (paddle === mine.paddle || mine.other_paddles.includes(paddle));

/** The visitor has bid on this lot. @param {Api['LotView']} view @returns {Api['MyLot']['fate']} */
function fateIn(view) {
  const leads = isOwnPaddle(view.leader);
  if (hasEnded(view)) return leads && view.state === 'sold' ? 'won' : 'lost';
  return view.state === 'planned' || isSealed(board.lots[view.number]) ? 'waits' : leads ? 'leads' : 'outbid';
}

/** @param {Api['LotView']} view @returns {Api['MyLot']['fate'] | undefined} */
function fateOnBoard(view) {
  if (!mine.paddle) return undefined;
  if (isOwnPaddle(view.offered_to)) return 'offered';
  if (!isOwnPaddle(view.leader) && !mine.lots.has(view.number)) return undefined;
  // Until the page follows the lot, the board may lack its latest bids.
  return hasEnded(view) || watch.follows(view.number) ? fateIn(view) : mine.lots.get(view.number)?.fate;
}

/** Returns the visitor's own read of the lot while it has bids that the board lacks. @param {Api['LotView']} view */
function newerRead(view) {
  const own = mine.lots.get(view.number);
  return own && !hasEnded(view) && own.view.bids > view.bids ? own : undefined;
}

export const fateAt = (/** @type {Api['LotView']} */ view) => newerRead(view)?.fate ?? fateOnBoard(view);

/** Adds the prices of the lots that the visitor leads or has won. @param {Api['LotView'][]} views */
export function ownTotal(views) {
  let total = 0;
  for (const view of views.filter(one => ['leads', 'won'].includes(fateAt(one) ?? '')))
    total += (newerRead(view)?.view ?? view).price.minor;
  return total;
}

/** Whether staff have voided all of the visitor's bids on the lot. @param {string} lot */
export const isVoided = lot => mine.lots.get(lot)?.highest === 0;

/**
 * The price of a second-chance offer to the visitor, once it is known. The shared view does not have it.
 * @param {Api['LotView']} view
 */
export function offeredPrice(view) {
  const own = mine.lots.get(view.number);
  return fateAt(view) === 'offered' && own?.fate === 'offered' ? own.view.price.minor : undefined;
}

/** A note means that staff have corrected the lot, for example by voiding a maximum bid. @param {Partial<Api['SaleBoard']>} changes */
export function noticeChanges({ views = {}, notes = {} }) {
  const lots = Object.keys({ ...views, ...notes }).filter(
    lot =>
      lot in board.lots &&
      (fateOnBoard(board.views[lot]) !== mine.lots.get(lot)?.fate || (notes[lot]?.reason && mine.lots.has(lot))),
  );
  if (lots.length) void readMine(lots, explain);
}

/** @param {Api['LotView']} view */
export function standingAt(view) {
  const fate = fateAt(view);
  if (!isCurrent() && (mine.unansweredAt.get(view.number) ?? 0) > mine.readSince)
    return el('span.st.watch', t('Status unknown'));
  return fate && standingOf({ ...mine.lots.get(view.number), fate, view }, isCurrent());
}

export const softClose = () =>
  board.sale.terms.window > 0 &&
  (board.sale.last_end > 0 || !board.sale.start) &&
  t('A bid in the last {0} extends the lot’s closing time.', duration(board.sale.terms.window));

export function saleTerms() {
  const { conditions } = board.sale.terms;
  const charges = chargesText(board.sale.terms, Object.values(board.lots));
  return [
    el('p', t('Every bid is binding. Other bidders see only your paddle number. The auction house sees your name.')),
    softClose() && el('p', softClose()),
    charges && el('p', charges),
    conditions && el('p.serif.lines', conditions),
  ];
}

export const showTerms = () => inform(t('Sale terms'), saleTerms());

/**
 * Leads the visitor through the login, their details and the terms, and returns whether they have a paddle then.
 * @param {() => void} [onlogin] runs before the steps that may take the visitor to another page
 */
export async function register(onlogin) {
  if (!mine.paddle && (await loggedIn()) && !mine.paddle) {
    onlogin?.();
    await import('./registration.js').then(steps => steps.obtainPaddle(), tellNotLoaded);
  }
  return mine.paddle > 0;
}
