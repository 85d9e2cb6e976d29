// The catalogue and its lots are one page with many addresses, so that the connection and the video survive a change of
// lot.
import { lotUrl, saleUrl } from '../all/config.js';
import { id } from '../all/sale.js';

/** @typedef {'visitor' | 'history' | 'auctioneer'} Cause */

export const route = {
  /** The catalogue's search and filters, which the link back to it restores. */
  query: '',
  /** @type {(cause: Cause) => void} */
  onchange: () => {},
};

/** Returns the lot that an address names: '' for the catalogue, and undefined for another page. @param {string} path */
function lotIn(path) {
  const lots = lotUrl(id, '');
  const trimmed = path.replace(/\/$/, '');
  if (trimmed === saleUrl(id)) return '';
  return trimmed.startsWith(lots) ? decodeURIComponent(trimmed.slice(lots.length)) : undefined;
}

export const currentLot = () => lotIn(location.pathname) ?? '';

/**
 * Following the auctioneer replaces the history entry, so that Back does not walk through every sold lot.
 * @param {string} lot
 * @param {Cause} cause
 */
export function goToLot(lot, cause) {
  history[cause === 'auctioneer' ? 'replaceState' : 'pushState'](null, '', lotUrl(id, lot));
  route.onchange(cause);
}

/** Version 1.0.0 linked to a lot as /sales/winter#lot-12A. */
function replaceOldLink() {
  const lot = location.hash.match(/^#lot-([^/?%]+)$/)?.[1];
  if (lot) history.replaceState(null, '', lotUrl(id, lot));
}

let shownPath = '';
/** Records the address that is on the screen, and returns whether it is a new one. */
export function noteAddress() {
  const isNew = shownPath !== location.pathname;
  shownPath = location.pathname;
  // The catalogue restores its own place.
  history.scrollRestoration = currentLot() ? 'auto' : 'manual';
  return isNew;
}

addEventListener('click', event => {
  const anchor = event.target instanceof Element && event.target.closest('a');
  if (!anchor || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (anchor.origin !== location.origin || anchor.hash || lotIn(anchor.pathname) === undefined) return;
  event.preventDefault();
  // Back from a lot's page returns to the list, without the bid form that led there.
  history[anchor.href === location.href || history.state?.sheet ? 'replaceState' : 'pushState'](null, '', anchor.href);
  route.onchange('visitor');
});
addEventListener('popstate', () => {
  replaceOldLink();
  route.onchange('history');
});
replaceOldLink();
