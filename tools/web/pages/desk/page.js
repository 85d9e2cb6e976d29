// The clerk's desk of a live sale. Each call names the bid that the clerk saw, so that a later one holds the hammer back.
import { $, el, field, fill, set } from '../all/dom.js';
import { amount, api, atTheDesk, bidderOf, bidsAt, board, currency, estimateOf, follow, hasEnded, id, pictureOf, reserveOf, timeLeft, watch } from '../all/sale.js';
import { account, accountButton, ask, complain, explain, gavel, loggedIn, notice, recognise } from '../all/site.js';
import { priceIn, t, time } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

const isClerk = () => account.me?.profile.role === 'house';
/** The house's book of a lot, and how the lot stood when it was read. @type {Map<string, {as: string, bids: Api['Offer'][]}>} */
const books = new Map();
let queue = Promise.resolve();

/** @param {Api['LotView']} view */
function bookOf(view) {
  const as = `${view.state} ${view.bids} ${view.price.minor} ${board.sale.live}`;
  if (isClerk() && books.get(view.number)?.as !== as) {
    const book = { as, bids: books.get(view.number)?.bids ?? [] };
    books.set(view.number, book);
    bidsAt(`/lots/${view.number}/book`, Math.max(1, view.bids - 10)).then(bids => book.bids = bids, complain).then(draw);
  }
  return isClerk() && books.get(view.number)?.bids || [];
}

/** @param {string} path @param {object} fields */
async function tell(path, fields) {
  const before = { ...board.views };
  const { lot, verdict } = await gavel.command(api + path, fields);
  // The next key may come sooner than the board's news of this one.
  if (lot && board.views[lot.number] === before[lot.number]) board.views[lot.number] = lot;
  if (verdict === 'outbid') notice('out', t('A maximum is higher.'));
  else if (watch.connected) fill($('notice'));
  draw();
}

/** @param {string} call @param {Api['LotView']} seen @param {number} [paddle] */
const callAt = (call, seen, paddle) => tell('/desk', { call, lot: seen.number, bids: seen.bids, amount: seen.price.minor, paddle });

/** @param {string} via @param {Api['LotView']} view */
const bidFrom = (via, view) => tell(`/lots/${view.number}/bids`, { bidder: '', via, amount: { minor: view.enough, currency }, meant: true });

/** @param {Api['LotView']} view */
const askAnother = view => ask(t('Ask for another amount'), [field(currency, { name: 'typed', inputmode: 'decimal', autocomplete: 'off' })], t('Enter'),
  ({ typed }) => tell('/desk', { call: 'ask', lot: view.number, amount: priceIn(typed, currency).minor }));

/** @param {Api['LotView']} view */
const hammer = view => view.leader || view.reserve === 'not_met' ? callAt('hammer', view)
  : ask(t('Sold to the floor for {0}', amount(view.price.minor)),
    [field(t('Paddle number'), { name: 'paddle', inputmode: 'numeric', pattern: '[0-9]{1,9}', autocomplete: 'off' })], t('Enter'),
    ({ paddle }) => callAt('hammer', view, Number(paddle)));

/** What each key does now; nothing if it is of no use. @returns {Record<string, (() => Promise<unknown>) | undefined | false>} */
function actions() {
  const { live, next } = atTheDesk();
  const undo = () => tell('/desk', { call: 'undo' });
  if (!isClerk()) return {};
  if (board.sale.paused || live?.state === 'paused')
    return { floor: () => tell('/intervene', { lot: board.sale.paused ? '' : live?.number, action: 'resume', reason: 'the clerk goes on' }) };
  if (!live) return { floor: next.length > 0 && (() => tell('/desk', { call: 'next' })), undo };
  return {
    floor: () => bidFrom('floor', live), telephone: () => bidFrom('telephone', live), ask: () => askAnother(live),
    going: live.calls < 2 && (() => callAt('going', live)), hammer: live.bids > 0 && (() => hammer(live)), pass: () => callAt('pass', live), undo,
  };
}

/** @param {Api['LotView']} view */
function drawLot(view) {
  const figure = amount(hasEnded(view) ? view.price.minor : view.enough);
  const ways = { online: t('online'), absentee: t('absentee'), floor: t('floor'), telephone: t('telephone') };
  fill($('count'), t('{0} of {1}', board.order.indexOf(view.number) + 1, board.order.length));
  fill($('no'), view.number);
  fill($('title'), board.lots[view.number].title);
  fill($('estimate'), estimateOf(view.number), '\u2002', reserveOf(view) && el(view.reserve === 'met' ? 'span.st.lead' : 'span.st.watch', reserveOf(view)));
  set($('picture'), { src: pictureOf(view.number) });
  fill($('what'), hasEnded(view) ? timeLeft(view) : t('Asking'));
  set(fill($('asking'), figure), { '--n': figure.length });
  fill($('have'), view.bids > 0 && amount(view.price.minor));
  fill($('who'), view.bids ? bidderOf(view.leader) : t('No bid'));
  fill($('call'), timeLeft(view));
  fill($('bids'), ...bookOf(view).slice(0, 5).map(bid => el('li', el('span.fig', amount(bid.amount)),
    el('span', bidderOf(bid.paddle)), el('span.quiet', ways[bid.via], bid.maximum && `, ${t('maximum')}`))));
}

function draw() {
  const { live, last, next } = atTheDesk();
  const shown = live ?? last ?? next.at(0);
  fill($('sale'), board.sale.terms.title);
  fill($('me'), accountButton());
  fill($('sold'), amount(board.sale.hammer));
  fill($('clock'), time(watch.now()));
  if (shown) drawLot(shown);
  else fill($('title'), t('No lot waits for a clerk.'));
  fill($('next'), ...next.slice(0, 3).map(view => el('li', el('span.fig', view.number), el('span.serif', board.lots[view.number].title),
    el('span.small', bookOf(view).length > 0 && t('Bids: {0}', bookOf(view).length)))));
  fill($('main'), board.sale.paused || live?.state === 'paused' ? t('Resume')
    : live ? t('Floor bids {0}', amount(live.enough)) : t('Next lot {0}', next.at(0)?.number ?? ''));
  fill($('calls'), live?.calls ? t('Going twice') : t('Going once'));
  $('hammer').classList.toggle('due', Boolean(live?.calls && live.bids));
  const possible = actions();
  for (const key of keys) key.disabled = !possible[key.id];
}

/**
 * One after the other, however fast they are pressed. A lot ends only as it stood at the key press, and a key that had to wait
 * is dropped: it was probably pressed again because nothing happened.
 * @param {string} action
 */
function press(action) {
  const [seen, pressed] = [actions(), performance.now()];
  queue = queue.then(async () => {
    if (performance.now() - pressed > 1000) return notice('out', t('A key came while the house was busy, and was not taken.'));
    const act = (['hammer', 'pass'].includes(action) ? seen : actions())[action];
    if (act) await act();
  }).catch(complain);
}

const keys = [.../** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('[data-key]'))];
for (const key of keys) key.onclick = () => press(key.id);
addEventListener('keydown', event => {
  const key = keys.find(one => one.dataset.key === event.key.toLowerCase());
  if (!key || document.querySelector('dialog[open]') || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  if (!event.repeat) press(key.id);
});
set($('hall'), { href: `/sales/${id}/hall` });

account.onchange = () => {
  if (isClerk()) fill($('notice'));
  else notice('out', t('The desk needs a log-in with the role house.'));
  draw();
};
// Without a sign of the clerk the lot pauses. News drives it too, for a hidden tab's timers hardly run.
let signed = 0;
follow(() => {
  draw();
  if (!isClerk() || watch.now() - signed < Math.min(5000, board.sale.terms.patience / 3 || Infinity)) return;
  signed = watch.now();
  gavel.command(`${api}/desk`, { call: 'here' }).catch(explain);
});
await recognise();
await loggedIn();
