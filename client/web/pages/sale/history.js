// A lot's bid history. Every row and every time comes from the cluster, and the feed sends the newest rows. For a
// longer list, or on the whole feed, the page reads the rows again whenever the lot changes.
import { $, el, fill } from '../all/dom.js';
import { hasEnded, isSealed } from '../all/lots.js';
import { amount, api, bidderOf, board, now, watch } from '../all/sale.js';
import { gavel } from '../all/site.js';
import { moment, t } from '../all/words.js';
import { isOwnPaddle, mine } from './mine.js';

/** @typedef {import('../all/words.js').Api['BidHistory']['rows'][number]} Row */

const [fewRows, mostRows] = [6, 1000];
/** The least time between two requests in milliseconds, so that a bidding war does not flood the server. */
const interval = 400;

/** `state` describes the lot as it was when the rows were requested. */
let shown = {
  lot: '',
  state: '',
  limit: fewRows,
  rows: /** @type {Row[]} */ ([]),
  more: false,
  at_prices: false,
  reading: false,
};

/** @param {typeof shown} history @param {string} state */
async function read(history, state) {
  history.reading = true;
  try {
    const { rows, more, at_prices } = await gavel.get(`${api}/lots/${history.lot}/history`, {
      bids: board.views[history.lot].bids,
      limit: history.limit,
    });
    Object.assign(history, { state, rows, more, at_prices });
    mine.onchange();
  } catch {
    // The page reports a lost connection, and the next draw tries again.
  }
  setTimeout(
    () => {
      history.reading = false;
      mine.onchange();
    },
    history.state === state ? interval : 5 * interval,
  );
}

/**
 * The row of a beaten bid has the price that beat it, and the bid may have been lower or equal. An amount of 0 is
 * withheld, because it
 * would reveal a reserve or a sealed bid.
 * @param {Row} row
 */
function amountOf(row) {
  if (!row.amount) return el('td.small.quiet', t('Private'));
  return el('td', row.outbid && el('span.small.quiet', `${t('Up to')} `), el('span.fig', amount(row.amount)));
}

/** @param {Row} row */
function rowOf(row) {
  const isOwn = isOwnPaddle(row.paddle);
  return el(
    'tr',
    amountOf(row),
    el(
      'td',
      isOwn ? el('b', t('You, paddle {0}', row.paddle)) : bidderOf(row.paddle),
      row.outbid && el('span.cap', t('Outbid by an earlier maximum bid')),
      row.automatic && el('span.cap', t('Automatic bid')),
    ),
    el('td.num.small.quiet', moment(row.time, now())),
  );
}

/**
 * @param {string} lot
 * @param {number} revision changes when the house has changed the lot, for example by voiding a bid
 */
export function drawHistory(lot, revision) {
  const view = board.views[lot];
  if (shown.lot !== lot)
    shown = { lot, state: '', limit: fewRows, rows: [], more: false, at_prices: false, reading: false };
  const state = [view.state, view.bids, view.price.minor, view.leader, revision, shown.limit].join();
  if (!view.bids) Object.assign(shown, { rows: [], more: false, state: '' });
  else if (watch.selective && shown.limit === fewRows) Object.assign(shown, board.history?.[lot]);
  else if (state !== shown.state && !shown.reading) void read(shown, state);
  fill($('bids'), ...shown.rows.map(rowOf));
  $('bid-table').hidden = !shown.rows.length;
  $('all-bids').hidden = !shown.more || shown.limit === mostRows;
  if (view.bids) fill($('bids-note'), shown.at_prices && t('Maximum bids stay private.'));
  else fill($('bids-note'), isSealed(board.lots[lot]) && !hasEnded(view) ? t('Sealed bids') : t('No bids'));
}

$('all-bids').onclick = () => {
  shown.limit = mostRows;
  mine.onchange();
};
