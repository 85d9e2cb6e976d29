// Items of the shop, as buyers and sellers see them.
import { el, set } from '../all/dom.js';
import { photosAt, show } from '../all/photos.js';
import { gavel, untypedGavel, verdictOf } from '../all/site.js';
import { money, number, t } from '../all/words.js';
import { zoom } from '../all/zoom.js';

/** @import { GetPath, GetReply, Query } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/**
 * The first ten pages; none in a house without a shop.
 * @template {string} Path @template {keyof GetReply<Path>} List
 * @param {GetPath<Path>} path
 * @param {List} list
 * @param {keyof Query<Path>} cursor
 */
export async function listed(path, list, cursor) {
  const all = [];
  for (let next, pages = 0; pages === 0 || (next && pages < 10); ++pages) {
    /** @type {any} */
    const page = await untypedGavel
      .get(path, { [cursor]: next })
      .catch(error => (verdictOf(error) === 'not_open' ? {} : Promise.reject(error)));
    all.push(...(page[list] ?? []));
    next = page.next;
  }
  return /** @type {GetReply<Path>[List]} */ (all);
}

/** @param {Api['ShopItem']} item */
function factsOf(item) {
  const facts = [item.condition === 'used' ? t('used') : t('new'), t('{0} in stock', number(item.units))];
  if (item.thumbs_up + item.thumbs_down)
    facts.push(t('{0} of {1} ratings positive', item.thumbs_up, item.thumbs_up + item.thumbs_down));
  return facts.join(', ');
}

/** @param {Api['ShopItem']} item @param {HTMLElement} action */
export const rowOf = (item, action) =>
  set(
    el(
      'li.row',
      el('span.serif', item.name),
      el('span.fig', money(item.price)),
      el('span.small.quiet', factsOf(item)),
      action,
    ),
    { 'data-item': item.id },
  );

/** @param {Api['ShopItem'][]} items */
export async function photosOf(items, firstOnly = true) {
  const query = { items: items.map(item => item.id), first_only: firstOnly };
  const found = items.length ? await gavel.get('/api/shop/photos', query).catch(() => null) : null;
  return new Map(found?.items.map(({ item, photos }) => [item, photos]));
}

/** By item. @param {Api['ShopItem'][]} items */
export async function listingsOf(items) {
  /** @type {Map<number, Api['Listing']>} */
  const all = new Map();
  for (let first = 0; first < items.length; first += 50) {
    const { listings } = await gavel.get('/api/shop/listings', {
      items: items.slice(first, first + 50).map(item => item.id),
    });
    for (const listing of listings) all.set(listing.item, listing);
  }
  return all;
}

/**
 * @param {Api['ShopItem']} item
 * @param {{hash: string}[] | undefined} photos
 * @param {string | undefined} description
 * @param {HTMLElement} action
 */
export function cardOf(item, photos, description, action) {
  const pictures = photosAt(`/api/shop/items/${item.id}`, photos);
  const image = show(set(el('img'), { alt: '', loading: 'lazy' }), pictures[0], '(min-width: 900px) 300px, 45vw');
  const showAll = async () =>
    zoom(item.name, photosAt(`/api/shop/items/${item.id}`, (await photosOf([item], false)).get(item.id) ?? photos), 0);
  const stage = pictures.length
    ? set(el('button.stage', image), {
        type: 'button',
        'aria-label': t('Pictures of {0}', item.name),
        'aria-haspopup': 'dialog',
        onclick: showAll,
      })
    : image;
  return set(
    el(
      'li.card.item',
      stage,
      el('h3', item.name),
      el(
        'div.cap',
        factsOf(item),
        description && el('details', el('summary', t('Description')), el('p.lines', description)),
      ),
      el('div.state', el('span.price.fig', money(item.price)), action),
    ),
    { 'data-item': item.id },
  );
}
