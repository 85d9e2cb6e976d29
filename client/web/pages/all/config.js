// What the server writes into every page: the site's sub-path, the auction house's profile and the available languages.

/**
 * @type {{base: string, house: import('./words.js').Api['HouseProfile'], languages: string[], shop: 'none' | 'empty' |
 * 'open',
 *   currency?: string, sale?: string, page?: string, missing?: string}}
 */
export const config = JSON.parse(document.getElementById('data')?.textContent ?? '');

/** Returns the address of a path of this site, which may be served under a sub-path. @param {string} path */
export const url = path => config.base + path;
export const saleUrl = (/** @type {string} */ sale) => url(`/sales/${sale}`);
export const lotUrl = (/** @type {string} */ sale, /** @type {string} */ lot) =>
  `${saleUrl(sale)}/lots/${encodeURIComponent(lot)}`;
export const houseName = config.house.name || 'Gavel';
