// The home page: the current sale, the sales to come and the past ones.
import { Card } from '../all/card.js';
import { config, saleUrl, url } from '../all/config.js';
import { $, arrange, el, fill, link, set } from '../all/dom.js';
import { offerClusterPage, startPage } from '../all/frame.js';
import { account, clearOutageNotice, complain, gavel } from '../all/site.js';
import { readWatchlist, watchlist } from '../all/watchlist.js';
import { closesFrom, countdown, number, opensAt, t, weekday, zonedTime } from '../all/words.js';
import { coverOf, hasPastSales, readPast, revealPast } from './past.js';

/** @typedef {import('../all/words.js').Api['SaleBrief']} Sale */

/** @type {Sale | undefined} */
let featured;
/** The cluster's time minus this page's clock. */
let clockOffset = 0;
let readings = 0;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextRead;
/** The first lots of the featured sale. @type {import('../all/words.js').Api['Watchlist']['lots']} */
let preview = [];
/** @type {Card[]} */
const cards = [];

const now = () => performance.now() + clockOffset;
const isRunning = (/** @type {Sale} */ sale) => sale.open > 0 || (sale.start > 0 && sale.start <= now());
const lotCount = (/** @type {Sale} */ sale) => (sale.lots === 1 ? t('1 lot') : t('{0} lots', number(sale.lots)));

/** @param {Sale} sale */
function statusOf(sale) {
  if (!sale.available) return el('span.st.out', t('Temporarily unavailable'));
  if (sale.draft) return el('span.st.watch', t('Draft'));
  if (sale.paused) return el('span.st.out', t('Paused'));
  if (isRunning(sale)) return el('span.st.move', sale.live ? t('Live now') : t('Open for bidding'));
  return el('span.st.watch', !sale.start ? t('Not yet open') : sale.live ? t('Live sale') : t('Timed sale'));
}

/** @param {Sale} sale */
function scheduleOf(sale) {
  if (sale.paused) return '';
  if (isRunning(sale)) return sale.closes > 0 && closesFrom(sale.closes, now());
  return sale.start > 0 && opensAt(sale.start, now());
}

function drawCountdown() {
  if (!featured) return;
  const [label, planned] = isRunning(featured)
    ? [t('Next lot closes in'), featured.closes]
    : [t('Opens in'), featured.start];
  const when = featured.paused ? 0 : planned;
  const figure = (/** @type {string} */ caption, /** @type {string} */ value) =>
    el('div', el('dt.cap', caption), el('dd.fig', value));
  fill(
    $('when'),
    ...(when ? [figure(label, countdown(when - now())), figure(weekday(when), zonedTime(when))] : []),
  ).hidden = !when;
}

/** @param {Sale} sale */
function drawHero(sale) {
  const key = JSON.stringify([
    sale.sale,
    sale.title,
    sale.description,
    sale.cover,
    sale.lots,
    statusOf(sale).textContent,
  ]);
  if ($('featured').dataset.key === key) return;
  $('featured').dataset.key = key;
  fill(
    $('featured'),
    sale.cover && coverOf('img', sale, '(min-width: 900px) 58vw, 100vw'),
    el(
      'div.words',
      el('p', statusOf(sale)),
      set(el('h2.display', sale.title), { id: 'current' }),
      sale.description && el('p.lede.lines', sale.description),
      set(el('dl.when'), { id: 'when' }),
      el(
        'p.line',
        link('a.button.main', t('Browse {0}', lotCount(sale)), saleUrl(sale.sale)),
        set(link('a.button', t('Register to bid'), `${saleUrl(sale.sale)}#register`), { id: 'join' }),
      ),
    ),
  );
}

/** Offers registration only to a visitor who has no paddle in this sale. @param {Sale} sale @param {number} reading */
async function drawRegistration(sale, reading) {
  // The page after the last lot has only the paddle.
  // If the request fails, the offer stays: registering twice does no harm.
  const own = account.me && (await gavel.get(`/api/sales/${sale.sale}/mine`, { from: 2 ** 32 - 1 }).catch(() => null));
  if (reading === readings) $('join').hidden = Boolean(own?.paddle);
}

function drawPreview() {
  arrange(
    $('first-lots'),
    preview.map(({ sale, terms, view, paused }, i) =>
      (cards[i] ??= new Card()).draw({ sale, terms, view, now: paused || now(), paused: paused > 0 }, false),
    ),
  );
  $('preview').hidden = !preview.length;
}

/**
 * Shows lots of the featured sale when there are no other sales to show.
 * @param {Sale | undefined} sale
 * @param {number} reading
 */
async function readPreview(sale, reading) {
  const read = sale && (await gavel.get(`/api/sales/${sale.sale}/preview`).catch(() => null));
  if (reading !== readings) return;
  preview = read?.lots ?? [];
  fill($('h-preview'), t('In this sale'));
  set($('all-lots'), { href: sale && saleUrl(sale.sale) });
  drawPreview();
}

/** @param {Sale} sale */
const upcomingEntry = sale =>
  el(
    'li',
    set(
      el(
        'a',
        coverOf('img', sale, '(min-width: 640px) 33vw, 100vw'),
        el('p.small', statusOf(sale)),
        el('h3', sale.title),
        sale.available && el('p', el('b', scheduleOf(sale))),
        sale.available && el('p.small.quiet', lotCount(sale)),
      ),
      { href: saleUrl(sale.sale) },
    ),
  );

async function drawSales() {
  const [reading, began] = [++readings, Date.now()];
  // The next attempt is scheduled first, in case this one gets no response.
  clearTimeout(nextRead);
  nextRead = setTimeout(refresh, 30000);
  /** @type {[import('../all/words.js').Api['SaleList'], void]} */
  const [{ sales, outdated, now: clusterTime }] = await Promise.all([
    gavel.get('/api/sales', { state: 'current' }),
    readPast(),
  ]);
  if (reading !== readings) return;
  clearOutageNotice(began);
  clearTimeout(waiting);
  $('waiting').hidden = true;
  clockOffset = clusterTime - performance.now();
  const nextDate = (/** @type {Sale} */ sale) =>
    (isRunning(sale) ? sale.closes || 1 : sale.start) || Number.MAX_SAFE_INTEGER;
  const current = sales.sort((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || nextDate(a) - nextDate(b));
  featured = current.find(sale => sale.available && !sale.draft && sale.lots > 0);
  const others = current.filter(sale => sale !== featured);
  if (featured) drawHero(featured);
  if (featured) void drawRegistration(featured, reading);
  void readPreview(others.length ? undefined : featured, reading);
  drawCountdown();
  fill($('h-sales'), others.some(isRunning) ? t('More sales') : t('Upcoming sales'));
  fill($('sales'), ...others.map(upcomingEntry));
  $('hero').hidden = !featured;
  $('upcoming').hidden = !others.length;
  $('outdated').hidden = !outdated;
  $('none').hidden = current.length > 0;
  set($('to-office'), { href: url('/office') }).hidden = sales.length > 0 || hasPastSales();
  set($('estimate'), { href: `mailto:${config.house.email}` });
  $('sell').hidden = !config.house.email;
  clearTimeout(nextRead);
  nextRead = setTimeout(refresh, !outdated && sales.every(sale => sale.available) ? 30000 : 3000);
}

/** @param {unknown} error */
function retrySoon(error) {
  complain(error);
  clearTimeout(nextRead);
  nextRead = setTimeout(refresh, 3000);
}

function refresh() {
  if (!document.hidden) drawSales().catch(retrySoon);
}

// The first request already carries the login cookie, so the sales are read again only when the account changes.
let isFirstAccount = true;
startPage(() => {
  if (!isFirstAccount) refresh();
  else if (featured) void drawRegistration(featured, readings);
  isFirstAccount = false;
  offerClusterPage().catch(complain);
  readWatchlist().catch(() => {}); // The page works without the watchlist.
}, '/');
// The client retries for 15 seconds before it reports an outage, and the page is empty until then.
const waiting = setTimeout(() => ($('waiting').hidden = false), 2000);
drawSales().then(() => location.hash === '#past' && $('past').scrollIntoView(), retrySoon);
addEventListener('hashchange', () => {
  revealPast();
  if (location.hash === '#past') $('past').scrollIntoView();
});
watchlist.onchange = drawPreview;
setInterval(() => {
  drawCountdown();
  drawPreview();
}, 1000);
document.addEventListener('visibilitychange', refresh);
