// Items of the shop, as buyers and sellers see them.
import { el, set } from '../all/dom.js';
import { gavel, verdictOf } from '../all/site.js';
import { money, number, t } from '../all/words.js';

/** The first ten pages; none in a house without a shop. @param {string} path @param {string} list @param {string} cursor @returns {Promise<any[]>} */
export async function listed(path, list, cursor) {
  const all = [];
  for (let next, pages = 0; pages === 0 || (next && pages < 10); ++pages) {
    /** @type {any} */
    const page = await gavel.get(path, { [cursor]: next }).catch(error => verdictOf(error) === 'not_open' ? {} : Promise.reject(error));
    all.push(...page[list] ?? []);
    next = page.next;
  }
  return all;
}

/** @param {import('../all/words.js').Api['ShopItem']} item @param {HTMLElement} action */
export function entryOf(item, action) {
  const facts = [item.seller, item.condition === 'used' ? t('used') : t('new'), t('{0} in stock', number(item.units))];
  if (item.thumbs_up + item.thumbs_down) facts.push(t('{0} of {1} ratings positive', item.thumbs_up, item.thumbs_up + item.thumbs_down));
  return set(el('li.entry', el('span.serif', item.name), el('span.fig', money(item.price)), el('span.small.quiet', facts.join(', ')), action),
    { 'data-item': item.id });
}
