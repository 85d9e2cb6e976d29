// One lot: picture, price, time, standing, scale, description and bids.
import { $, el, fill, percent, roundStep, set, svg } from '../all/dom.js';
import { amount, api, bidderOf, bidsAt, board, estimateOf, hasEnded, isPaused, now, pictureOf, priceOf, reserveOf, timeLeft } from '../all/sale.js';
import { complain, gavel } from '../all/site.js';
import { language, moment, t } from '../all/words.js';
import { bidsOn, endsSoon } from './list.js';
import { charges, fateAt, favourites, isVoided, mine, shownPrice, standingAt } from './mine.js';

/** @import { Api } from '../all/words.js' */

const fewBids = 5;
/** What the board does not have of the lot. */
let read = {
  lot: '',
  as: '',
  /** @type {Api['Story'] | undefined} */
  story: undefined,
  /** @type {(Pick<Api['Offer'], 'amount' | 'paddle' | 'time'> & {outbid?: boolean})[]} */
  bids: [],
  atPrices: false,
  all: false,
};
/** A price that is new in these was seen to come, so that its time is known. */
let drawn = read.bids;
/** The server's table of lot fields defines the details. @type {{key: keyof Api['LotTerms'], money: boolean, label: Record<string, string>}[]} */
let fields = [];

/** @param {string} lot @param {string} as it stands, but for its bids @param {boolean} all of its bids */
async function readLot(lot, as, all) {
  const again = read.lot === lot;
  const reading = read = again ? { ...read, as, all } : { lot, as, all, story: undefined, bids: [], atPrices: false };
  // After a change all who look at the lot ask, and the server's answer may be a moment old.
  if (again && !all) await new Promise(resolve => setTimeout(resolve, 300 + 700 * Math.random()));
  [reading.story, { bids: reading.bids, atPrices: reading.atPrices }, { fields }] = await Promise.all([gavel.get(`${api}/lots/${lot}`),
    bidsAt(`/lots/${lot}/bids`, all ? 1 : Math.max(1, board.views[lot].bids - 2 * fewBids)), fields.length ? { fields } : gavel.get('/api/lot-fields')]);
  mine.onchange();
}

/** The price as it stands comes first: it may be a maximum's, which is no bid that anybody sees. @param {Api['LotView']} view */
function drawBids(view) {
  const latest = read.bids.at(0);
  const lacksLeader = hasEnded(view) ? view.state === 'sold' && latest?.outbid : latest?.amount !== view.price.minor || latest.paddle !== view.leader;
  if (read.story && view.bids > 0 && lacksLeader)
    read.bids.unshift({ amount: view.price.minor, paddle: view.leader, time: read.bids === drawn && !hasEnded(view) ? now() : 0 });
  drawn = read.bids;
  fill($('h-bids'), t('Bids on lot {0}', view.number));
  fill($('bids'), ...read.bids.slice(0, read.all ? Infinity : fewBids).map(bid => el('li', el('span.fig', bid.amount > 0 && amount(bid.amount)),
    bid.paddle && bid.paddle === mine.paddle ? el('b', t('You')) : el('span', bidderOf(bid.paddle)),
    el('time.small.quiet', bid.time > 0 && moment(bid.time, now())), bid.outbid && el('span.note.small.quiet', t('Outbid by an earlier maximum bid')))));
  $('at-prices').hidden = !read.atPrices || !read.bids.length;
  $('all-bids').hidden = read.all || view.bids <= fewBids;
}

/** @param {Api['LotView']} view */
function drawScale(view) {
  const { estimate_low: low, estimate_high: high, start_price } = board.lots[view.number];
  $('scale').hidden = !low || view.offered_to > 0;
  const values = [low, high || low, start_price.minor, priceOf(view)];
  const step = Math.ceil(roundStep(Math.max(Math.max(...values) - Math.min(...values), low / 2) / 3));
  const first = Math.floor(Math.min(...values) / step) * step;
  const steps = Math.floor((Math.max(...values) - first) / step) + 1;
  const at = (/** @type {number} */ value) => percent((value - first) / (steps * step));
  const ticks = Array.from({ length: 5 * steps + 1 }, (_, i) => at(first + i * step / 5));
  set($('scale'), { 'aria-label': estimateOf(view.number) });
  fill($('scale'), svg('svg', { class: 'ticks' }, ...ticks.map((x, i) => svg('line', { x1: x, x2: x, y2: i % 5 ? 5 : 9 }))),
    set(el('span.span'), { '--at': at(low), '--to': at(high || low) }),
    set(el('span.lbl.up.start', estimateOf(view.number)), { '--at': '0%' }),
    set(el('span.needle'), { '--at': at(priceOf(view)) }),
    ...Array.from({ length: steps + 1 }, (_, i) => (i % steps === 0 || amount(first + steps * step).length < 8) &&
      set(el(`span.lbl${i === 0 ? '.start' : i === steps ? '.end' : ''}`, amount(first + i * step)), { '--at': at(first + i * step) })));
}

/** @param {Api['LotView']} view */
function afterStanding(view) {
  const fate = fateAt(view);
  const highest = mine.lots.get(view.number)?.highest ?? 0;
  if (fate === 'outbid' && !isVoided(view)) return view.leader ? t('by paddle {0}', view.leader) : t('from the floor');
  return (fate === 'waits' || (fate === 'leads' && highest > view.price.minor)) && t('up to {0}', amount(highest));
}

/** @param {Api['LotView']} view */
function when(view) {
  if (view.state === 'planned') return view.start > 0 && t('opens {0}', moment(view.start, now()));
  if (!view.end || isPaused(view)) return '';
  return hasEnded(view) && !view.offered_to ? moment(view.end, now()) : t('ends {0}', moment(view.end, now()));
}

/** @param {string} lot */
function facts(lot) {
  const { quantity, buy_now, kind, taxed } = board.lots[lot];
  const notes = [...read.story?.notes ?? [], ...board.sale.notes].filter(note => note.reason && note.what !== 'scheduled')
    .sort((a, b) => a.time - b.time);
  return [quantity > 1 && t('{0} items, sold as one lot.', quantity), buy_now > 0 && t('Buy-now price: {0}. A bid or maximum bid of this amount buys the lot immediately.', amount(buy_now)),
    kind === 'dutch' && t('The price falls until a bidder buys the lot.'), kind === 'vickrey' && t('The winner pays the second-highest bid.'),
    charges(), taxed === 'both' && t('Tax also applies to the hammer price.'),
    ...new Set(notes.map(note => `${moment(note.time, now())}, ${note.what}: ${note.reason}`))];
}

/** The board omits the condition report, so that comes from the lot's story. @param {string} lot */
function drawDetails(lot) {
  const details = fields.flatMap(({ key, money, label }) => {
    const value = board.lots[lot][key] || read.story?.lot.terms[key];
    return value ? [[label[language], money ? amount(Number(value)) : String(value)]] : [];
  });
  fill($('details'), ...details.flatMap(([name, value]) => [el('dt.small.quiet', name), el('dd.lines', value)])).hidden = !details.length;
}

/** @param {string} lot */
export function drawLot(lot) {
  const view = board.views[lot];
  const as = `${view.state} ${board.sale.edition} ${board.notes[lot]?.slot}`;
  if (read.lot !== lot || read.as !== as) readLot(lot, as, false).catch(complain);
  const { title, marks } = board.lots[lot];
  const place = board.order.indexOf(lot);
  fill($('beside'), ...[board.order[place - 1], board.order[place + 1]].map(other => other && set(el('a', t('Lot {0}', other)), { href: `#lot-${other}` })));
  set($('picture'), { src: pictureOf(lot) });
  set($('watch'), { 'aria-pressed': String(favourites.has(lot)) });
  fill($('name'), el('span.fig', lot, marks && el('span.marks', marks)), ' ', title);
  set(fill($('price'), shownPrice(view)), { '--n': shownPrice(view).length || 1 });
  fill($('left'), timeLeft(view)).classList.toggle('soon', endsSoon(view));
  fill($('count'), [bidsOn(view), reserveOf(view)].filter(Boolean).join('. '));
  fill($('ends'), when(view));
  fill($('standing'), standingAt(view), ' ', afterStanding(view));
  fill($('description'), read.story?.lot.terms.description);
  fill($('facts'), ...facts(lot).map(fact => fact && el('li', fact)));
  drawDetails(lot);
  drawScale(view);
  drawBids(view);
}

$('watch').onclick = () => favourites.toggle(read.lot);
$('all-bids').onclick = () => readLot(read.lot, read.as, true).catch(complain);
