// One lot: its pictures, price, time, description and terms. The bid form, the history and the chat have their own
// files.
import { config, lotUrl, saleUrl, url } from '../all/config.js';
import { $, el, fill, link, percent, roundStep, set, svg } from '../all/dom.js';
import {
  endsSoon,
  estimate,
  estimateRange,
  hasEnded,
  isCountingDown,
  isPaused,
  nameOf,
  priceLabel,
  priceText,
  timeOrState,
} from '../all/lots.js';
import { picturesOf } from '../all/photos.js';
import { amount, api, atTheDesk, board, currency, id, lotOf, priceOf, reserveOf } from '../all/sale.js';
import { complain, gavel } from '../all/site.js';
import { isWatched, toggleWatched } from '../all/watchlist.js';
import { bareAmount, deadline, fromServer, language, moment, number, opensAt, t } from '../all/words.js';
import { drawBid, leaveBid } from './bid.js';
import { chargesOf } from './charges.js';
import { drawGallery } from './gallery.js';
import { grid } from './grid.js';
import { drawHistory } from './history.js';
import { fateAt, mine, offeredPrice, softClose, standingAt } from './mine.js';
import { drawRoom } from './room.js';
import { route } from './route.js';

export { isBidding } from './bid.js';

/** @import { Api } from '../all/words.js' @import { Lot } from '../all/lots.js' */

/** The story has what the board leaves out: the description, the condition report, the notes and all photographs. */
let read = { lot: '', state: '', revision: 0, story: /** @type {Api['Story'] | undefined} */ (undefined) };
/**
 * The server's table of lot fields defines the details.
 * @type {(Api['LotFields']['fields'][number] & {key: keyof Api['LotTerms'], label: Record<string, string>})[]}
 */
let fields = [];

/** @param {string} lot @param {string} state describes the lot, apart from its bids */
async function readStory(lot, state) {
  const again = read.lot === lot;
  const reading = (read = again ? { ...read, state } : { lot, state, revision: 0, story: undefined });
  // After a change, everyone who looks at the lot asks at once, and the server's cached response may predate the
  // change.
  if (again) await new Promise(resolve => setTimeout(resolve, 300 + 700 * Math.random()));
  [reading.story, { fields }] = await Promise.all([
    gavel.get(`${api}/lots/${lot}`),
    fields.length ? { fields } : /** @type {Promise<{fields: typeof fields}>} */ (gavel.get('/api/lot-fields')),
  ]);
  if (again) ++reading.revision;
  mine.onchange();
}

/** @param {Lot} lot */
function drawScale({ terms, view }) {
  const { estimate_low: low, estimate_high: high, start_price: start } = terms;
  $('scale').hidden = !low || (hasEnded(view) && view.state !== 'sold');
  if ($('scale').hidden) return;
  const values = [low, high || low, start.minor, priceOf(view)];
  const step = Math.ceil(roundStep(Math.max(Math.max(...values) - Math.min(...values), low / 2) / 3));
  const first = Math.floor(Math.min(...values) / step) * step;
  const steps = Math.floor((Math.max(...values) - first) / step) + 1;
  const at = (/** @type {number} */ value) => percent((value - first) / (steps * step));
  const label = (/** @type {number} */ i) => bareAmount({ minor: first + i * step, currency });
  const ticks = Array.from({ length: 5 * steps + 1 }, (_, i) => at(first + (i * step) / 5));
  set($('scale'), { 'aria-label': estimate(terms) });
  fill(
    $('scale'),
    svg('svg', { class: 'ticks' }, ...ticks.map((x, i) => svg('line', { x1: x, x2: x, y2: i % 5 ? 5 : 9 }))),
    set(el('span.span'), { '--at': at(low), '--to': at(high || low) }),
    set(el('span.lbl.up', estimate(terms)), { '--at': at((low + (high || low)) / 2) }),
    set(el('span.needle'), { '--at': at(priceOf(view)) }),
    ...Array.from(
      { length: steps + 1 },
      (_, i) =>
        (i % steps === 0 || label(steps).length < 8) &&
        set(el(`span.lbl${i === 0 ? '.start' : i === steps ? '.end' : ''}`, label(i)), {
          '--at': at(first + i * step),
        }),
    ),
  );
}

/** Returns the caption, the figure and the exact time that say when the lot opens or closes. @param {Lot} lot */
function timing(lot) {
  const { view, now } = lot;
  if (view.state === 'planned' && board.sale.start && !view.end) {
    const before = atTheDesk().next.findIndex(other => other.number === view.number);
    if (board.sale.start > now) return [t('Live sale'), timeOrState(lot), opensAt(board.sale.start, now)];
    if (before >= 0) return [t('Comes up'), before ? t('In {0} lots', number(before + 1)) : t('Next'), ''];
  }
  if (view.state === 'planned') return ['', timeOrState(lot), view.start > 0 && opensAt(view.start, now)];
  return [
    isCountingDown(lot) && t('Closes in'),
    timeOrState(lot),
    view.end > 0 && !isPaused(lot) && deadline(view.end, now),
  ];
}

/** @param {Lot} lot */
function afterStanding({ terms, view }) {
  const fate = fateAt(view);
  const highest = mine.lots.get(view.number)?.highest;
  if (fate === 'won') return link('a.tap', t('Your invoices'), url('/account#invoices'));
  if (!highest || !fate || hasEnded(view)) return '';
  if (fate === 'outbid') return t('Your highest bid was {0}.', amount(highest));
  if (terms.kind !== 'english') return t('Your bid is {0}.', amount(highest));
  // After an undone opening, a waiting bid may be an exact one.
  if (fate === 'waits') return t('Your highest bid is {0}.', amount(highest));
  return highest >= view.price.minor && t('Your maximum bid is {0}.', amount(highest));
}

/** @param {Lot} lot */
function drawPrice(lot) {
  const offered = offeredPrice(lot.view);
  const price = offered === undefined ? priceText(lot) : amount(offered);
  const [phase, left, ends] = timing(lot);
  const labels = [priceLabel(lot), !hasEnded(lot.view) && reserveOf(lot.view)].filter(Boolean);
  fill($('priced'), labels.join('. ') + (labels.length > 1 ? '.' : ''));
  set(fill($('price'), price), { '--n': price.length || 1 });
  fill($('phase'), phase);
  fill($('left'), left).classList.toggle('soon', endsSoon(lot));
  fill($('ends'), ends);
  // On a phone, the bid form covers these figures, so it repeats them.
  fill($('current'), `${priceLabel(lot)} `, el('b.fig', price));
  fill($('closing'), phase, ' ', el(endsSoon(lot) ? 'b.left.fig.soon' : 'b.left.fig', left));
  fill($('standing'), standingAt(lot.view), ' ', afterStanding(lot));
}

/** @param {Lot} lot */
function drawTerms({ terms, view, now }) {
  const notes = [...(read.story?.notes ?? []), ...board.sale.notes]
    .filter(note => note.reason && note.what !== 'scheduled')
    .sort((a, b) => a.time - b.time);
  const facts = [
    terms.quantity > 1 && t('{0} items, sold as one lot.', terms.quantity),
    terms.buy_now > 0 &&
      t('Buy-now price: {0}. A bid or maximum bid of this amount buys the lot immediately.', amount(terms.buy_now)),
    terms.kind === 'dutch' && t('The price falls until a bidder buys the lot.'),
    terms.kind === 'vickrey' && t('The winner pays the second-highest bid.'),
    terms.kind === 'english' && view.end > 0 && !hasEnded(view) && softClose(),
    ...chargesOf(terms.number),
    board.sale.presentation?.collection,
    ...new Set(
      notes.map(
        note => `${moment(note.time, now)}, ${fromServer('event', note.what)}: ${fromServer('reason', note.reason)}`,
      ),
    ),
  ].filter(Boolean);
  fill($('facts'), ...facts.map(fact => el('li', fact)));
  $('conditions').hidden = !facts.length;
}

/** @param {Api['LotTerms']} terms */
function drawDescription(terms) {
  const { description = '', condition = '' } = read.story?.lot.terms ?? {};
  const details = fields
    .filter(({ key }) => !['maker', 'condition'].includes(key))
    .map(({ key, money, label }) => {
      const value = terms[key] || read.story?.lot.terms[key];
      return [label[language] ?? t(label.en), !value ? '' : money ? amount(Number(value)) : String(value)];
    });
  const rows = [[t('Estimate'), estimateRange(terms)], ...details].filter(([, value]) => value);
  fill($('description'), description).hidden = !description;
  fill($('details'), ...rows.map(([name, value]) => el('div', el('dt', name), el('dd.lines', value))));
  $('described').hidden = !description && !rows.length;
  fill($('condition'), condition);
  $('examined').hidden = !condition;
}

/** @param {Lot} lot */
function drawLinks({ terms }) {
  const order = grid.lots.length > 1 && grid.lots.includes(terms.number) ? grid.lots : board.order;
  const place = order.indexOf(terms.number);
  const { title } = board.sale.terms;
  set(fill($('back'), `‹ ${title}`), { href: saleUrl(id) + route.query });
  for (const [name, other] of [
    ['previous', order[place - 1]],
    ['following', order[place + 1]],
  ])
    set($(name), { href: other && lotUrl(id, other) }).hidden = !other;
  set($('watch'), {
    'aria-pressed': String(isWatched(id, terms.number)),
    onclick: () => toggleWatched(id, terms.number),
  });
  const subject = encodeURIComponent(`${title}: ${t('Lot {0}', terms.number)}, ${terms.title}`);
  set($('enquire'), { href: `mailto:${config.house.email}?subject=${subject}` }).hidden = !config.house.email;
}

/** @param {string} shown */
export function drawLot(shown) {
  const lot = lotOf(shown);
  const { terms, view } = lot;
  const state = [view.state, board.sale.edition, board.notes[shown]?.slot, picturesOf(id, terms)[0]?.small].join();
  if (read.lot !== shown || read.state !== state)
    readStory(shown, state).catch(error => {
      complain(error);
      setTimeout(() => (read.state = ''), 5000); // A later draw tries again.
    });
  fill($('name'), ...nameOf(terms));
  fill($('maker'), terms.maker);
  drawGallery(shown, terms.title, picturesOf(id, terms, read.story?.lot.photos));
  drawLinks(lot);
  drawPrice(lot);
  drawBid(shown);
  drawScale(lot);
  drawDescription(terms);
  drawTerms(lot);
  drawHistory(shown, read.revision);
  drawRoom(shown);
}

/** The next visit to the lot reads its story again. */
export function leaveLot() {
  read.lot = '';
  leaveBid();
}
