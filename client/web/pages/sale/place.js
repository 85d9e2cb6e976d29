// Keeps the visitor's place in the catalogue. A place names a lot, because a reload may sort the lots differently.
import { saleUrl } from '../all/config.js';
import { $ } from '../all/dom.js';
import { hasEnded } from '../all/lots.js';
import { board, id } from '../all/sale.js';
import { drawGrid, grid, topOf } from './grid.js';
import { route } from './route.js';

/** @typedef {{query: string, lot: string, top: number, wasOpen: boolean, scroll: number}} Place */

const key = `place ${saleUrl(id)}`;
const pinned = /** @type {HTMLElement} */ (document.querySelector('.pinned'));
const listTop = () => $('lots').getBoundingClientRect().top;
/** The distance from the top of the page to the list, while the catalogue is shown. */
let listOffset = NaN;

/** @returns {Place | undefined} */
function placeBeforeLoad() {
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  const stored = load?.type !== 'navigate' && navigator.cookieEnabled && sessionStorage.getItem(key);
  if (!stored) return undefined;
  /** @type {Place} */
  const place = JSON.parse(stored);
  // "Closing soonest" moves a lot that has ended to the bottom, and the lots that followed it to the top.
  const hasMoved = place.wasOpen && place.lot in board.views && hasEnded(board.views[place.lot]);
  return hasMoved && !new URLSearchParams(place.query).has('sort') ? undefined : place;
}

/** The place to which the catalogue has yet to return. */
let pending = placeBeforeLoad();

/** @returns {Place} */
function currentPlace() {
  const onScreen = listTop() < 0 ? grid.drawn().filter(lot => topOf(lot) >= 0 && topOf(lot) < innerHeight) : [];
  const open = onScreen.find(lot => !hasEnded(board.views[lot]));
  const lot = open ?? onScreen[0] ?? '';
  return { query: route.query, lot, top: topOf(lot), wasOpen: Boolean(open), scroll: scrollY };
}

/** Call this before a lot's page replaces the catalogue. */
export function leavePlace() {
  [pending, listOffset] = [currentPlace(), NaN];
}

export const scrollToList = () => moveBy(listTop() - pinned.offsetHeight);

/** @param {number} pixels */
function moveBy(pixels) {
  scrollBy(0, pixels);
  listOffset = listTop() + scrollY;
  drawGrid();
}

/** Call this after each draw. A search, the visitor's bids and the watchlist arrive after the first one. */
export function returnToPlace() {
  if (!pending || !grid.lots.length) return;
  const { query, lot, top, scroll } = pending;
  pending = undefined;
  if (query === route.query) moveBy(grid.lots.includes(lot) ? topOf(lot) - top : scroll - scrollY);
}

function storePlace() {
  const place = pending ?? ($('catalogue').hidden ? undefined : currentPlace());
  if (navigator.cookieEnabled) sessionStorage.setItem(key, place ? JSON.stringify(place) : '');
}

// A phone may discard a hidden page without another event.
document.addEventListener('visibilitychange', storePlace);
addEventListener('pagehide', storePlace);

// A notice must not push the rows from under a finger. Safari has no scroll anchoring of its own.
const anchoring = new ResizeObserver(() => {
  const previous = listOffset;
  listOffset = $('catalogue').hidden ? NaN : listTop() + scrollY;
  const shift = listOffset - previous;
  // At the end of a page that shrinks, the browser has scrolled already.
  const isDone = shift < 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  if (shift && !isDone && (scrollY > 0 || (grid.isList && previous < innerHeight))) scrollBy(0, shift);
});
for (const above of document.querySelectorAll('.pinned, .salehead, #mast, #video, #categories, #total'))
  anchoring.observe(above);

const heading = /** @type {HTMLElement} */ (document.querySelector('.salehead'));
let headingWidth = 0;

/** Call this after each draw. At the top of the page, no scrolling can make up for a heading that shrinks. */
export function holdHeading() {
  if (!grid.isList || heading.offsetWidth !== headingWidth) heading.style.minHeight = '';
  headingWidth = heading.offsetWidth;
  if (grid.isList) heading.style.minHeight = `${heading.offsetHeight}px`;
}

addEventListener('resize', holdHeading);
