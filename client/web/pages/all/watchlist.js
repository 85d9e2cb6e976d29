// The visitor's watchlist. It belongs to the account, so it spans sales and devices.
import { loggedIn } from './login.js';
import { account, complain, gavel } from './site.js';

/** @import { Api } from './words.js' */

export const watchlist = {
  /** @type {Api['Watchlist']['lots']} */
  lots: [],
  onchange: () => {},
};

/** @type {Set<string>} */
let keys = new Set();
/** Counts reads and changes, so that a slow response cannot undo a later one. */
let version = 0;
/** Changes are sent one at a time, in the order of the taps. @type {Promise<unknown>} */
let queue = Promise.resolve();

export const isWatched = (/** @type {string} */ sale, /** @type {string} */ lot) => keys.has(`${sale}/${lot}`);

export async function readWatchlist() {
  const reading = ++version;
  await queue;
  const { lots } = account.me ? await gavel.get('/api/account/watchlist') : { lots: [] };
  if (reading !== version) return;
  watchlist.lots = lots;
  keys = new Set(watchlist.lots.map(({ sale, lot }) => `${sale}/${lot}`));
  watchlist.onchange();
}

/**
 * Shows the change immediately, and takes it back if the cluster refuses it.
 * @param {string} sale
 * @param {string} lot
 */
export async function toggleWatched(sale, lot) {
  const adds = !isWatched(sale, lot);
  if (!(await loggedIn())) return;
  const mark = (/** @type {boolean} */ watched) => {
    keys[watched ? 'add' : 'delete'](`${sale}/${lot}`);
    watchlist.onchange();
  };
  ++version;
  mark(adds);
  queue = queue
    .then(() => gavel.command(`/api/account/watchlist/${adds ? 'add' : 'remove'}`, { sale, lot }))
    .catch(error => {
      mark(!adds);
      complain(error);
    });
}

/** Version 1.0.0 kept a sale's watchlist in the browser. This moves it to the account. @param {string} sale */
export async function adoptLocalWatchlist(sale) {
  const key = `favourites ${sale}`;
  const lots = account.me && navigator.cookieEnabled && localStorage.getItem(key);
  if (!lots) return;
  for (const lot of lots.split(' ').filter(Boolean)) await gavel.command('/api/account/watchlist/add', { sale, lot });
  localStorage.removeItem(key);
}
