// A sale for bidders: the catalogue at /sales/winter, and a lot at /sales/winter/lots/12A.
import { lotUrl, saleUrl } from '../all/config.js';
import { $, el, fill, keepingFocus, link, set } from '../all/dom.js';
import { setTitle, showPaddle, startPage } from '../all/frame.js';
import { hasEnded } from '../all/lots.js';
import { board, drawDelay, follow, id, isConnected, isCurrent, watch } from '../all/sale.js';
import { account, clearOutageNotice, explain, tellNotLoaded } from '../all/site.js';
import { adoptLocalWatchlist, readWatchlist, watchlist } from '../all/watchlist.js';
import { t } from '../all/words.js';
import { closingFirst, drawCatalogue, forgetOwnRows, readChoices } from './catalogue.js';
import { focusCard, grid } from './grid.js';
import { drawLive, followAuctioneer, stopFollowing } from './live.js';
import { fateAt, isVoided, mine, noticeChanges, readMine, register } from './mine.js';
import { holdHeading, leavePlace, returnToPlace } from './place.js';
import { currentLot, goToLot, noteAddress, route } from './route.js';

/**
 * The lot's code loads after the catalogue is on the screen, unless the address names a lot.
 * @type {typeof import('./lot.js') | undefined}
 */
let lotPage;
/** The form over the list loads when the list is first shown. @type {typeof import('./sheet.js') | undefined} */
let sheet;
/** @type {Promise<unknown> | undefined} */
let sheetLoading;
/** Only a visitor with a paddle loads the announcements. @type {typeof import('./standings.js') | undefined} */
let standings;
/** @type {Promise<unknown> | undefined} */
let standingsLoading;
/** The lots on which the visitor was outbid and has not looked since. @type {Set<string>} */
const unseen = new Set();
/** An error stays on the screen for at least this many milliseconds. */
const readingTime = 6000;
let lastLot = '';
/** @type {ReturnType<typeof setTimeout> | undefined} */
let pendingDraw;

/** The lot whose bid form is on the screen, on its own page or over the list. */
const openLot = () => currentLot() || (sheet?.sheetLot ?? '');

const loadSheet = () => (sheetLoading ??= keepLoading(async () => (sheet = await import('./sheet.js'))));

/** In the list, the link opens the bid form. @param {string} lot */
function outbidLink(lot) {
  const onclick = (/** @type {Event} */ event) => {
    if (currentLot() || !grid.isList) return;
    event.preventDefault();
    event.stopPropagation();
    grid.onbid(lot);
  };
  return set(link('a.tap', t('Lot {0}', lot), lotUrl(id, lot)), { onclick });
}

function drawOutbid() {
  for (const lot of unseen) if (lot === openLot() || fateAt(board.views[lot]) !== 'outbid') unseen.delete(lot);
  const links = [...unseen].flatMap(lot => [' ', outbidLink(lot)]);
  const words = new Set([...unseen].map(lot => (isVoided(lot) ? t('Bid voided') : t('Outbid'))));
  fill($('outbid'), ...(unseen.size ? [el('span.st.out', [...words].join(' / ')), ...links] : []));
}

/** The page receives the bids on the lots that it shows, and on those that the visitor has bid on. */
function followShownLots() {
  const lot = openLot();
  const own = [...mine.lots.keys()].filter(number => board.views[number] && !hasEnded(board.views[number]));
  watch.follow(currentLot() ? own : [...own, ...grid.drawn(), ...closingFirst], lot in board.lots ? lot : '');
}

/** When a lot closes, its buttons go away, and its title gets the focus. @param {HTMLElement} parent */
function nearestTitle(parent) {
  if (sheet?.sheetLot) return $('sheet-name');
  return currentLot() ? $('name') : (parent.closest('#lots .card')?.querySelector('a') ?? $('count'));
}

/** @param {boolean} [changed] false if only the time has passed */
const draw = (changed = true) => keepingFocus(() => drawPage(changed), nearestTitle);

/** @param {boolean} changed */
function drawPage(changed) {
  const busy = Boolean(lotPage?.isBidding());
  if (followAuctioneer(busy)) return;
  const lot = currentLot();
  const exists = board.order.includes(lot);
  $('catalogue').hidden = Boolean(lot);
  $('lot').hidden = !exists || !lotPage;
  $('missing').hidden = !lot || exists;
  $('draft').hidden = !board.draft;
  setTitle(
    exists ? `${t('Lot {0}', lot)}, ${board.lots[lot].title}` : lot ? t('Lot not found') : board.sale.terms.title,
  );
  const { viewing, collection } = board.sale.presentation ?? {};
  const visiting = [
    viewing && `${t('Viewing')}: ${viewing}`,
    collection && `${t('Collection and shipping')}: ${collection}`,
  ]
    .filter(Boolean)
    .join('\n');
  if ($('visiting').textContent !== visiting)
    Object.assign($('visiting'), { textContent: visiting, hidden: !visiting });
  showPaddle(mine.paddle);
  // A request can fail after the feed has recovered, or without its noticing the outage.
  if (isCurrent()) clearOutageNotice(Date.now() - readingTime);
  drawDelay(t('Prices may be out of date. You can still bid.'));
  drawOutbid();
  drawLive(busy);
  if (!lot) {
    drawCatalogue(changed);
    holdHeading();
    returnToPlace();
  }
  if (grid.isList) void loadSheet();
  sheet?.drawSheet();
  if (exists) lotPage?.drawLot(lot);
  else if (!sheet?.sheetLot) lotPage?.leaveLot();
  if (mine.paddle) standingsLoading ??= keepLoading(async () => (standings = await import('./standings.js')));
  standings?.announce(openLot());
  followShownLots();
}

/** A redraw of the catalogue looks at every lot, so a burst of bids shares one. */
function drawSoon() {
  pendingDraw ??= setTimeout(() => {
    pendingDraw = undefined;
    draw();
  }, 200);
}

/** Bidding works without the watchlist, so a failure to read it is not reported. A failure to change it is. */
const refreshWatchlist = () =>
  adoptLocalWatchlist(id)
    .finally(readWatchlist)
    .catch(() => {});

/** Resolves after the first attempt, and retries a failed one in the background. @param {() => Promise<unknown>} load */
async function keepLoading(load, hasFailed = false) {
  try {
    await load();
  } catch {
    // Once the visitor can bid, the error must not keep replacing the notices about bids.
    if (!hasFailed || !lotPage) tellNotLoaded();
    setTimeout(() => keepLoading(load, true), 2000);
    return;
  }
  if (hasFailed) fill($('notice'));
  draw();
}

route.onchange = cause => {
  const lot = currentLot();
  if (!noteAddress()) {
    if (lot || location.search === route.query) return;
    readChoices();
    draw();
    // On a zoomed phone, the heading fills the screen, and My bids would seem to do nothing.
    if ($('lots').getBoundingClientRect().top > innerHeight) $('total').scrollIntoView();
    return;
  }
  if (!$('catalogue').hidden) leavePlace();
  if (cause !== 'auctioneer') stopFollowing();
  if (!lot) readChoices();
  if (cause !== 'auctioneer') scrollTo(0, 0);
  draw();
  if (!lot) {
    focusCard(lastLot);
  } else if (cause !== 'auctioneer') {
    $('name').focus({ preventScroll: true });
  }
  lastLot = lot;
};

mine.onchange = watchlist.onchange = draw;
grid.onbid = lot => void loadSheet().then(() => (sheet ? sheet.openSheet(lot) : goToLot(lot, 'visitor')));
grid.onscroll = followShownLots;
mine.onoutbid = lots => {
  for (const lot of lots) unseen.add(lot);
  keepingFocus(drawOutbid, nearestTitle);
};
// Another device may have changed the watchlist or raised a maximum bid, and no event announces either.
document.addEventListener(
  'visibilitychange',
  () => !document.hidden && account.me && Promise.all([readMine(), refreshWatchlist()]),
);
// No event announces a new paddle or limit, or a bid that staff enter for the visitor.
setInterval(() => !document.hidden && account.me && isCurrent() && readMine(undefined, () => {}), 30000);

startPage(async () => {
  await Promise.all([readMine(), refreshWatchlist()]);
  forgetOwnRows();
  if (location.hash !== '#register') return;
  history.replaceState(null, '', location.pathname);
  void register();
}, '/');
set($('onward'), { href: saleUrl(id) });
noteAddress();
if (!currentLot()) readChoices();
let wasConnected = true;
follow(changes => {
  const connectionChanged = wasConnected !== isConnected();
  wasConnected = isConnected();
  if ((changes?.available || connectionChanged) && wasConnected && account.me) void readMine(undefined, explain);
  if (changes) noticeChanges(changes);
  const isHeartbeat = changes && Object.keys(changes).every(key => ['place', 'now', 'elapsed', 'ack'].includes(key));
  if (isHeartbeat && !connectionChanged) return;
  if (changes && !currentLot()) drawSoon();
  else draw(connectionChanged || !$('count').textContent);
});
void keepLoading(async () => (lotPage = await import('./lot.js')));
// The form was open before a reload.
if (history.state?.sheet) grid.onbid(history.state.sheet);
