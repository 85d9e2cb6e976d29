// A seller's own items, and the orders for them.
import { fieldMerger } from '../all/changes.js';
import { retryOnConflict } from '../all/conflicts.js';
import { $, button, checkbox, el, field, fill, labelled, set } from '../all/dom.js';
import { readPeople } from '../all/person.js';
import { account, ask, explain, gavel, isStaff, notice } from '../all/site.js';
import { checkPrice } from '../all/slips.js';
import { protectTypedWork } from '../all/unsaved.js';
import { isGenerated, nameOf } from '../all/user_names.js';
import { date, money, priceIn, t } from '../all/words.js';
import { deliveriesOf, deliveryLines } from './delivery.js';
import { listed, listingsOf, rowOf } from './items.js';

/** @import { Api } from '../all/words.js' */

protectTypedWork();

const picturesField = () =>
  field(t('Add pictures'), { name: 'pictures', type: 'file', accept: 'image/*,.heic', multiple: '', required: false });

/**
 * Uploads the files that are chosen in the field. One bad file does not stop the others.
 * @param {number} item
 * @param {HTMLElement} chooser
 */
async function upload(item, chooser) {
  /** @type {string[]} */
  const failures = [];
  for (const file of [...(chooser.querySelector('input')?.files ?? [])]) {
    notice('watch', t('Uploading'), file.name);
    await gavel.upload(`/api/shop/items/${item}/photos?name=${encodeURIComponent(file.name)}`, file).then(
      () => notice('lead', t('Picture added'), file.name),
      error => failures.push(explain(error)),
    );
  }
  if (failures.length) notice('out', t('Picture not added'), failures.join(' '));
}

/** @param {Api['ShopItem']} [item] @param {string} [description] */
const textFields = (item, description) => [
  field(t('Name'), { name: 'name', value: item?.name, maxlength: 256 }),
  labelled(t('Description'), set(el('textarea', description), { name: 'description', rows: 4, maxlength: 32000 })),
  el(
    'div.pair',
    field(t('Category'), { name: 'category', value: item?.category, maxlength: 32 }),
    field(t('Keywords'), { name: 'keywords', value: item?.keywords.join(' '), required: false }),
  ),
];

/** @param {Record<string, string>} values */
const textsIn = ({ name, description, category, keywords }) => ({
  name: name.trim(),
  description: description.replaceAll('\r', '').trim(),
  category: category.trim(),
  keywords: keywords.split(/[\s,]+/).filter(Boolean),
});

function offer() {
  const chooser = picturesField();
  return ask(
    t('List an item'),
    [
      ...textFields(),
      el(
        'div.pair',
        field(t('Price'), { name: 'price', inputmode: 'decimal' }),
        field(t('Currency'), { name: 'currency', value: 'EUR', pattern: '[A-Z]{3}' }),
      ),
      el(
        'div.pair',
        field(t('Quantity'), { name: 'units', type: 'number', min: 1, value: 1 }),
        el(
          'label',
          el('span.small', t('Condition')),
          set(
            el(
              'select',
              set(el('option', t('new')), { value: 'as_new' }),
              set(el('option', t('used')), { value: 'used' }),
            ),
            { name: 'condition' },
          ),
        ),
      ),
      chooser,
    ],
    t('Save'),
    async ({ condition, price, currency, units, ...texts }) => {
      const { item } = await gavel.command('/api/shop/items', {
        ...textsIn(texts),
        condition: /** @type {Api['ShopItem']['condition']} */ (condition),
        price: priceIn(price, currency),
        units: Number(units),
      });
      await upload(item.id, chooser);
    },
  );
}

/** @param {Api['ShopItem']} item @param {Api['Listing']} [listing] */
const editableIn = ({ name, category, keywords, price }, listing) => ({
  name,
  description: listing?.description,
  category,
  keywords,
  listed: listing?.listed,
  price: price.minor,
});

/** @param {Api['ShopItem']} item @param {Api['Listing']} listing */
async function change(item, listing) {
  /** @returns {Promise<Api['Photo'][]>} */
  const readPhotos = async () => (await gavel.get('/api/shop/photos', { items: [item.id] })).items[0]?.photos ?? [];
  const photos = await readPhotos();
  const chooser = picturesField();
  const merge = fieldMerger(editableIn(item, listing));
  return ask(
    item.name,
    [
      ...textFields(item, listing.description),
      checkbox(t('Show this item in the shop'), { name: 'listed', checked: listing.listed && '' }),
      field(t('Price'), { name: 'price', inputmode: 'decimal', required: false, placeholder: money(item.price) }),
      field(t('Stock change (for example, 5 or -2)'), { name: 'more', type: 'number', required: false }),
      ...photos.map(({ name, hash }, i) => checkbox(t('Remove the picture {0}', name || i + 1), { name: hash })),
      chooser,
    ],
    t('Save'),
    async ({ price, more, listed: isListed, ...texts }) => {
      const wanted = price ? priceIn(price, item.price.currency) : item.price;
      await checkPrice(t('Price'), wanted, item.price.minor);

      const now = (await listed('/api/shop/managed', 'items', 'from')).find(one => one.id === item.id) ?? item;
      const stored = editableIn(now, (await listingsOf([item])).get(item.id));
      /** @type {Record<string, unknown>} */
      const shown = { ...stored, price: money(now.price) };
      const values = merge(
        { ...textsIn(texts), listed: Boolean(isListed), price: wanted.minor },
        stored,
        name => String(shown[name]) || '–',
      );
      await gavel.command(`/api/shop/items/${item.id}/edit`, { ...values, price: undefined });
      if (price) await gavel.command(`/api/shop/items/${item.id}/price`, { price: wanted });
      if (Number(more)) await gavel.command(`/api/shop/items/${item.id}/units`, { difference: Number(more) });
      if (photos.some(({ hash }) => texts[hash]))
        await retryOnConflict(async () => {
          const present = (await readPhotos()).map(({ hash }) => ({ hash }));
          const order = present.filter(({ hash }) => !texts[hash]);
          await gavel.command(`/api/shop/items/${item.id}/photo-order`, {
            append: order.length > 0,
            order,
            seen: present,
          });
        });
      await upload(item.id, chooser);
    },
  );
}

/** @param {Api['Purchase']} order @param {string} [seller] for an admin, who sees the items of all sellers */
const ship = (order, seller) =>
  ask(
    t('Order {0}', order.number),
    [field(t('Carrier and tracking number (optional)'), { name: 'tracking', maxlength: 200, required: false })],
    t('Mark as shipped'),
    ({ tracking }) => gavel.command(`/api/shop/sold/${order.number}/ship`, { tracking: tracking.trim(), seller }),
  );

/** The orders that are not shipped come first. */
async function drawOrders() {
  /** @type {Api['Purchase'][]} */
  const orders = (await listed('/api/shop/sold', 'purchases', 'before')).filter(
    ({ state }) => state === 'paid' || state === 'done',
  );
  const deliveries = await deliveriesOf(orders);
  const sellersOf = (/** @type {Api['Purchase']} */ order) => [...new Set(order.lines.map(line => line.seller))];
  const waitingFor = (/** @type {Api['Purchase']} */ order) =>
    sellersOf(order).filter(seller => deliveries.get(order.number)?.shipments.every(one => one.seller !== seller));
  const isOpen = (/** @type {Api['Purchase']} */ order) => waitingFor(order).length > 0;
  // Only staff can read people's records. A seller knows such a buyer by the order's number and its delivery address.
  const generated = orders.flatMap(order => [order.buyer, ...sellersOf(order)]).filter(isGenerated);
  const people = isStaff() ? await readPeople(generated).catch(() => []) : [];
  const names = new Map(people.map(one => [one.account, nameOf(one)]));
  const shown = (/** @type {string} */ name) => (isGenerated(name) ? names.get(name) : name);
  $('ordered').hidden = !orders.length;
  fill(
    $('orders'),
    ...[...orders.filter(isOpen), ...orders.filter(order => !isOpen(order))].map(order =>
      el(
        'li.row',
        el(
          'span.small',
          [t('Order {0}', order.number), shown(order.buyer), date(order.made)].filter(Boolean).join(', '),
        ),
        el('span.fig', money(order.total, true)),
        ...order.lines.map(({ units, name }) => el('span.line.serif', `${units} × ${name}`)),
        ...deliveryLines(deliveries.get(order.number)),
        isOpen(order) &&
          el(
            'span.line',
            ...waitingFor(order).map(seller =>
              sellersOf(order).length > 1
                ? button('button', `${t('Mark as shipped')}: ${shown(seller) ?? seller}`, () =>
                    ship(order, seller).then(drawOrders),
                  )
                : button('button', t('Mark as shipped'), () => ship(order).then(drawOrders)),
            ),
          ),
      ),
    ),
  );
}

/** @param {() => Promise<unknown>} onchange */
export async function drawOwnItems(onchange) {
  const seller = account.me && ['seller', 'house'].includes(account.me.profile.role) && account.me.account;
  $('selling').hidden = !seller;
  if (!seller) return void ($('ordered').hidden = true);
  // What everybody sees is up to a quarter of a second old.
  const again = () => setTimeout(() => Promise.all([drawOwnItems(onchange), onchange()]), 300);
  $('offer').onclick = () => offer().then(again);
  const items = await listed('/api/shop/managed', 'items', 'from');
  const listings = await listingsOf(items);
  fill(
    $('own'),
    ...items.map(item =>
      rowOf(
        listings.get(item.id)?.listed === false ? { ...item, name: t('{0} (delisted)', item.name) } : item,
        button('button', t('Edit'), () =>
          change(item, /** @type {Api['Listing']} */ (listings.get(item.id))).then(again),
        ),
      ),
    ),
  );
  await drawOrders();
}
