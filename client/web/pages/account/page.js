// The visitor's account: bids, watchlist and invoices across all sales.
import { announceStandings } from '../all/announcer.js';
import { Card } from '../all/card.js';
import { lotUrl, saleUrl, url } from '../all/config.js';
import { $, arrange, el, fill, link, set } from '../all/dom.js';
import { startPage } from '../all/frame.js';
import { hasEnded, isCountingDown, nameOf, priceLabel, priceText, standingOf, timeOrState } from '../all/lots.js';
import { isBackFromCheckout } from '../all/payment.js';
import { picturesOf, show } from '../all/photos.js';
import { swapPaymentLink } from '../all/resume.js';
import { account, clearOutageNotice, complain, onWake } from '../all/site.js';
import { readWatchlist, watchlist } from '../all/watchlist.js';
import { money, t } from '../all/words.js';
import { bids, isShown, readBids, readMoreBids, restartBids } from './bids.js';
import { byClosing, feeds, followSales, hasFeed, isAllLive, liveBoard } from './feeds.js';
import { drawHeading, scrollToSection } from './heading.js';
import { isPayable } from './invoice.js';
import { drawInvoices, invoices, isBilled, readInvoices } from './invoices.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {Api['AccountBids']['sales'][number]} Sale @typedef {Sale['lots'][number]} OwnLot */

/** No feed announces invoices, limits or new lots of the visitor, so the page polls. All times are in milliseconds. */
const refreshInterval = 10000;
/** The interval while feeds cover all running lots. */
const slowInterval = 30000;
/** A read stands in for a feed for this long, which is enough to connect. */
const connectingTime = 2000;
/** What needs the visitor's attention comes first. */
const urgency = ['offered', 'outbid', 'leads', 'waits', 'won', 'lost'];

/** Sales and rows keep their first rank, so that no bid moves them from under a finger. @type {Map<string, number>} */
const ranks = new Map();
/** The cluster's time minus the device's, which also runs during sleep. */
let clockOffset = 0;
let readings = 0;
/** A refresh must not interrupt a search, which can take long. */
let requested = 0;
/**
 * Sections, rows and cards are updated in place, so that the focus survives the countdown.
 * @type {Map<string, HTMLElement>}
 */
const parts = new Map();
/** @type {Map<string, Card>} */
const cards = new Map();

/** When the bids were last read, or 0 if the device has been offline or asleep since. */
let readAt = 0;

/** @param {string} sale @param {string} lot */
const isCurrent = (sale, lot) =>
  Boolean(liveBoard(sale, lot)) || Date.now() - readAt < (hasFeed(sale) ? connectingTime : 2 * refreshInterval);
/** The clock of a paused sale stands still. @param {number} paused */
const clockOf = paused => ({ now: paused || Date.now() + clockOffset, paused: paused > 0 });
const hasBalance = () => invoices.all().some(one => one.balance !== 0);
const awaitsInvoice = () =>
  bids.sales.some(
    sale => !sale.archived && sale.lots.some(own => own.fate === 'won' && !isBilled(sale.sale, own.view.number)),
  );

/**
 * Sorts items by the rank that each had when it first appeared.
 * @template T @param {T[]} items @param {(item: T) => string} keyOf @param {(item: T) => number} rankOf
 */
function inFirstOrder(items, keyOf, rankOf) {
  // The fraction keeps equal ranks in their order, although the server moves a sale when it ends.
  for (const item of items) if (!ranks.has(keyOf(item))) ranks.set(keyOf(item), rankOf(item) + ranks.size / 1e6);
  return items.toSorted((a, b) => Number(ranks.get(keyOf(a))) - Number(ranks.get(keyOf(b))));
}

/** @param {string} key @param {() => HTMLElement} build */
function partOf(key, build) {
  const part = parts.get(key) ?? build();
  parts.set(key, part);
  return part;
}

/** @param {Sale} sale @param {OwnLot} own @returns {[string, string]} the label and the address of the row's link */
function actionFor(sale, { fate, view }) {
  if (fate === 'won' && isBilled(sale.sale, view.number)) return [t('View invoice'), '#invoices'];
  const label = {
    offered: t('View offer'),
    outbid: t('Bid again'),
    leads: t('Raise bid'),
    waits: t('Edit bid'),
    won: t('View lot'),
    lost: t('View lot'),
  }[fate];
  return [label, lotUrl(sale.sale, view.number)];
}

/** @param {Sale} sale @param {OwnLot} own */
function rowOf(sale, own) {
  const { terms, view, fate, highest } = own;
  const lot = { sale: sale.sale, terms, view, ...clockOf(sale.paused) };
  const row = partOf(`${sale.sale}/${view.number}`, () =>
    el(
      'li',
      set(el('img.thumb'), { alt: '', loading: 'lazy' }),
      el('div.what', el('a'), el('p')),
      el('p.price'),
      el('a.button.act'),
    ),
  );
  const [image, name, state, price, action] = /** @type {NodeListOf<HTMLElement>} */ (
    row.querySelectorAll('img, .what > *, .price, .act')
  );
  const [label, href] = actionFor(sale, own);
  const ownBid = money({ ...view.price, minor: highest });
  show(image, picturesOf(sale.sale, terms)[0]);
  set(fill(name, ...nameOf(terms)), { href: lotUrl(sale.sale, view.number) });
  fill(
    state,
    standingOf(own, isCurrent(sale.sale, view.number)),
    ' ',
    !['won', 'offered'].includes(fate) &&
      el('span.quiet', isCountingDown(lot) && `${t('Closes in')} `, timeOrState(lot)),
  );
  fill(
    price,
    el('span.cap', priceLabel(lot)),
    el('span.fig', fate === 'offered' ? money(view.price) : priceText(lot)),
    highest > 0 &&
      !hasEnded(view) &&
      el('span.cap', terms.kind === 'english' ? t('Your maximum {0}', ownBid) : t('Your bid {0}', ownBid)),
  );
  set(fill(action, label, el('span.sr', `, ${t('Lot {0}', view.number)}`)), { href });
  return row;
}

/** @param {Sale} sale */
function sectionOf(sale) {
  const section = partOf(sale.sale, () => el('div', el('h3.group'), el('p.cap'), el('ul.mine')));
  const [heading, about, list] = section.children;
  const amount = (/** @type {number} */ minor) => money({ minor, currency: sale.currency });
  fill(heading, link('a.tap', sale.title, `${saleUrl(sale.sale)}?show=mine&view=list`));
  if (!sale.available) fill(about, el('span.st.out', t('Temporarily unavailable')));
  else
    fill(
      about,
      `${t('Paddle {0}', sale.paddle)}. `,
      sale.limit > 0 &&
        !sale.lots.every(own => hasEnded(own.view)) &&
        t('Your bids use {0} of your {1} bidding limit.', amount(sale.committed), amount(sale.limit)),
    );
  arrange(
    list,
    inFirstOrder(
      sale.lots,
      own => `${sale.sale}/${own.view.number}`,
      own => urgency.indexOf(own.fate),
    ).map(own => rowOf(sale, own)),
  );
  return section;
}

function drawWatchlist() {
  arrange(
    $('watched'),
    watchlist.lots.map(({ sale, lot, terms, view, paused }) => {
      const card = cards.get(`${sale}/${lot}`) ?? new Card();
      const own = bids.sales.find(one => one.sale === sale)?.lots.find(one => one.view.number === lot);
      cards.set(`${sale}/${lot}`, card);
      return card.draw({ sale, terms, view, ...clockOf(paused) }, own && standingOf(own, isCurrent(sale, lot)));
    }),
  );
  $('no-watched').hidden = watchlist.lots.length > 0;
}

/** Returns the balance of all invoices, with one amount for each currency. It is empty if nothing is due. */
function amountsDue() {
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const { currency, balance } of invoices.all().filter(isPayable))
    totals.set(currency, (totals.get(currency) ?? 0) + balance);
  return [...totals].map(([currency, minor]) => money({ minor, currency }, true)).join(' + ');
}

/** @param {Sale} sale */
const standingsIn = ({ sale, paddle, lots }) =>
  lots.map(own => ({
    key: `${sale}/${paddle}/${own.view.number}`,
    terms: own.terms,
    own,
    isCurrent: isCurrent(sale, own.view.number),
  }));

function draw() {
  followSales();
  // Sales that need no attention keep the server's order, which is newest first.
  const rank = (/** @type {Sale} */ sale) =>
    Math.min(urgency.indexOf('won'), ...sale.lots.map(own => urgency.indexOf(own.fate)));
  const soonestFirst = bids.sales.filter(isShown).sort((a, b) => byClosing(a.sale, b.sale));
  const shown = inFirstOrder(soonestFirst, sale => sale.sale, rank);
  const due = amountsDue();
  arrange($('sales'), shown.map(sectionOf));
  announceStandings(shown.flatMap(standingsIn));
  fill($('no-bids'), bids.words ? t('No lots match.') : t('You have not placed any bids yet.')).hidden =
    shown.length > 0;
  $('more-bids').hidden = !bids.next;
  if (bids.next || shown.flatMap(sale => sale.lots).length > 10) $('find-bids').hidden = false;
  drawWatchlist();
  drawInvoices(awaitsInvoice());
  $('due').hidden = !due;
  if (due)
    fill(
      $('due'),
      el('span', el('span.st.out', t('Payment due')), ' ', due),
      link('a.tap', t('View and pay'), '#invoices'),
    );
}

/** Invoices are read once, and then only while one is expected or unpaid. @param {boolean} all */
async function read(all, readList = readBids) {
  const reading = ++readings;
  const began = Date.now();
  const setClock = () => reading === readings && (clockOffset = bids.now - Date.now());
  await Promise.all([readList().then(setClock), readWatchlist().catch(complain)]);
  if (reading !== readings) return;
  readAt = Date.now();
  followSales();
  if (all || awaitsInvoice() || hasBalance()) await readInvoices().catch(complain);
  clearOutageNotice(began);
  draw();
  $('own').hidden = !account.me;
}

/** Reads the bids that the visitor has asked for. @param {() => Promise<void>} readList */
async function request(readList) {
  ++requested;
  $('sales').ariaBusy = 'true';
  await read(false, readList).catch(complain);
  if (--requested === 0) $('sales').ariaBusy = null;
}

const searchField = /** @type {HTMLInputElement} */ ($('bid-words'));
$('more-bids').onclick = () => request(readMoreBids);
$('find-bids').onsubmit = event => {
  event.preventDefault();
  restartBids(searchField.value.trim());
  void request(readBids);
};

/** The notice about the latest refresh that failed. The next one that succeeds removes it. */
let failure = '';

async function refresh() {
  if (!account.me || requested || document.hidden) return;
  try {
    await read(Boolean($('own').hidden));
    if ($('notice').textContent === failure) fill($('notice'));
    failure = '';
  } catch (error) {
    complain(error);
    failure = $('notice').textContent ?? '';
  }
}

// Every checkout returns here, so that the payment provider never sees the token of a payment link.
const token = swapPaymentLink();
if (token && isBackFromCheckout) location.replace(url(`/pay?${new URLSearchParams({ token })}`));

watchlist.onchange = invoices.onchange = draw;
feeds.onchange = () => void (document.hidden || draw());
startPage(async () => {
  ++readings;
  [bids.sales, watchlist.lots] = [[], []];
  ranks.clear();
  followSales();
  restartBids((searchField.value = ''));
  invoices.forget();
  drawHeading();
  if (!account.me) return;
  await read(true).catch(complain);
  scrollToSection();
});
setInterval(() => $('own').hidden || document.hidden || draw(), 1000);
setInterval(() => {
  const canWait = isAllLive() && !hasBalance() && !failure && Date.now() - readAt < slowInterval - refreshInterval;
  if (!canWait) void refresh();
}, refreshInterval);

function distrustRead() {
  readAt = 0;
  draw();
}

addEventListener('offline', distrustRead);
onWake(() => {
  distrustRead();
  void refresh();
});
