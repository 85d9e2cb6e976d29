// The sale that the address names, for all of its pages.
import { url } from './config.js';
import { $, el, fill, link } from './dom.js';
import { currentPrice, estimate, timeOrState } from './lots.js';
import { complain, gavel, markReady, notice, onWake, tellConnection, verdictOf } from './site.js';
import { money, t } from './words.js';

/** @import { Api } from './words.js' */

export const id = location.pathname.slice(url('/sales/').length).split('/')[0];
export const api = /** @type {const} */ (`/api/sales/${id}`);

/** Keeps trying during an outage, so that the visitor need not reload the page. */
async function openBoard() {
  for (let failed = false; ; failed = true) {
    try {
      const opened = await gavel.watch(api, { selective: document.body.dataset.feed === 'selective' });
      if (failed) fill($('notice'));
      return opened;
    } catch (error) {
      complain(error);
      $('notice').append(' ', link('a', t('All sales'), url('/')));
      markReady();
      if (!['unavailable', 'unknown', 'busy'].includes(verdictOf(error))) throw error;
    }
  }
}

export const watch = await openBoard();
export const { board } = watch;
document.querySelector('main')?.removeAttribute('hidden');

/** The socket notices a lost network only after several seconds, so this lasts from then until its next message. */
let wasOffline = false;
/** A message after this time proves that the feed works, although some browsers stay "offline" behind a VPN. */
let provenFrom = 0;
export const isConnected = () => watch.connected && board.available && !wasOffline;
export const isCurrent = () => isConnected() && !watch.behind;

/**
 * Warns in `#behind` while the board may be outdated. Any other notice replaces the one about a lost connection, so
 * this line then repeats it.
 */
export function drawDelay(whenSlow = t('Prices may be out of date.')) {
  const isReported = [t('Not connected'), t('Temporarily unavailable')].some(words =>
    $('notice').textContent?.startsWith(words),
  );
  const [state, advice] = isConnected()
    ? [t('Slow connection'), whenSlow]
    : [t('Not connected'), t('Prices may be out of date. Reconnecting…')];
  fill($('behind'), ...(isCurrent() || isReported ? [] : [el('span.st.out', state), ' ', advice]));
}

/**
 * Has `draw` called now, with each change, and when the clock moves on.
 * @param {(changes?: Api['SaleBoard']) => void} draw
 */
export function follow(draw) {
  let available = true;
  // A web server can be back before the sale is.
  watch.onconnection = connected => {
    if (!connected || board.available) tellConnection(connected);
    draw();
  };
  watch.onbehind = () => draw();
  onWake(() => watch.wake());
  addEventListener('offline', () => {
    wasOffline = true;
    provenFrom = performance.now() + 2000;
    tellConnection(false);
    draw();
  });
  watch.onchange = changes => {
    const isBack = wasOffline && (navigator.onLine || performance.now() > provenFrom);
    if (isBack) wasOffline = false;
    if (!board.available)
      notice(
        'out',
        t('Temporarily unavailable'),
        t('Bidding will resume automatically. No lot closes during the outage.'),
      );
    else if (!available || isBack) tellConnection(true);
    available = board.available;
    draw(changes);
  };
  const tick = () => {
    setTimeout(tick, 1005 - (watch.now() % 1000));
    draw();
  };
  tick();
}

export const currency = board.sale.terms.limit.currency;
/** @param {number} minor @param {boolean} [exactly] */
export const amount = (minor, exactly) => money({ minor, currency }, exactly);
export const views = () => board.order.map(lot => board.views[lot]);

/** It stands still while the sale is paused. */
export const now = () => board.sale.paused || watch.now();
/** @param {string} number @returns {import('./lots.js').Lot} */
export const lotOf = number => ({
  sale: id,
  terms: board.lots[number],
  view: board.views[number],
  now: now(),
  paused: board.sale.paused > 0,
});
export const priceOf = (/** @type {Api['LotView']} */ view) => currentPrice(board.lots[view.number], view, now());
export const timeLeft = (/** @type {Api['LotView']} */ view) => timeOrState(lotOf(view.number));
export const estimateOf = (/** @type {string} */ number) => estimate(board.lots[number]);

export const reserveOf = (/** @type {Api['LotView']} */ view) =>
  ({ none: '', met: t('Reserve met'), not_met: t('Reserve not met'), untold: t('Has a reserve') })[view.reserve];
export const bidderOf = (/** @type {number} */ paddle) => (paddle ? t('Paddle {0}', paddle) : t('From the floor'));

/**
 * Returns the lot on the clerk's desk, the one that was there last, and those to come. `last` can also be a timed lot or
 * an entered result, unless the sale marks its live lots.
 */
export function atTheDesk() {
  const all = views();
  const isMarked = (/** @type {Api['LotView']} */ view) => board.lots[view.number].live;
  // The clerk can also sell a lot that is not marked. The sale still calls it `live` for a moment after its result.
  const wasLive = (/** @type {Api['LotView']} */ view) =>
    isMarked(view) || [board.sale.live, board.sale.last_live].includes(view.number);
  const isMixed = all.some(isMarked) && all.every(view => view.state !== 'planned' || view.end || isMarked(view));
  const results = all
    .filter(view => ['sold', 'passed'].includes(view.state) && !view.offered_to)
    .sort((a, b) => b.end - a.end);
  const lastLive = results.find(wasLive);
  return {
    live: all.find(view => ['open', 'paused'].includes(view.state) && !view.end),
    last: isMixed ? lastLive : results.at(0),
    lastLive,
    next: all.filter(view => view.state === 'planned' && !view.end && board.lots[view.number].kind === 'english'),
  };
}
