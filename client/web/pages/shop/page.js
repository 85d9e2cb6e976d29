// The shop: search, cart and purchases.
import { $, button, el, fill, input, set } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { loggedIn } from '../all/login.js';
import { goToCheckout, hadNoCheckout, showProvider, testNotice } from '../all/payment.js';
import { account, complain, confirmed, gavel, notice, verdictOf } from '../all/site.js';
import { date, fromServer, money, t } from '../all/words.js';
import { deliveriesOf, deliveryLines, recipientForm } from './delivery.js';
import { cardOf, listed, listingsOf, photosOf, rowOf } from './items.js';
import { drawOwnItems } from './selling.js';

/** @import { Body } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/** @type {Api['CartLine'][]} */
let inCart = [];

/** Each change of the cart waits for the previous one, so that a double tap cannot exceed the stock. */
let changing = Promise.resolve();

/** Keys of the purchases under way. */
const followed = new Set();
/** Keys of the purchases whose items are back in the cart. */
const returned = new Set();

/** The key of the purchase whose checkout the page opens as soon as it exists. */
let awaited = '';
let searches = 0;
/**
 * It is kept until the login changes, so that a refused order does not lose what was typed.
 * @type {ReturnType<typeof recipientForm> | undefined}
 */
let addressForm;

const attempt = (/** @type {() => Promise<unknown>} */ deed) => () => deed().catch(complain);

/** @param {unknown} next from the previous page @returns {Promise<{items: Api['ShopItem'][], next?: unknown}>} */
async function findItems(next) {
  const [category, text] = [input('category').value, input('q').value];
  if (!input('category').childElementCount) return { items: [] };
  return gavel.get('/api/shop/find', { category, text, before: /** @type {Api['Items']['next']} */ (next) });
}

/** @param {unknown} [next] @param {HTMLElement[]} [before] the cards of earlier pages */
async function search(next = null, before = []) {
  const searching = ++searches;
  const found = await findItems(next);
  const [photos, listings] = await Promise.all([photosOf(found.items), listingsOf(found.items)]);
  if (searching !== searches) return;
  const items = [
    ...before,
    ...found.items.map(item =>
      cardOf(
        item,
        photos.get(item.id),
        listings.get(item.id)?.description,
        button(
          'button',
          t('Add to cart'),
          attempt(() => changeCart('add', item)),
        ),
      ),
    ),
  ];
  $('items').replaceChildren(...items);
  const none = !$('find').hidden
    ? t('No items found. Try other keywords or another category.')
    : t('Nothing is for sale at the moment.');
  $('further').replaceChildren(
    found.next
      ? button(
          'button',
          t('Show more'),
          attempt(() => search(found.next, items)),
        )
      : items.length
        ? ''
        : none,
  );
}

async function drawShelves() {
  const chosen = input('category').value;
  const categories = await listed('/api/shop/categories', 'categories', 'after');
  fill(
    $('category'),
    categories.length > 0 && set(el('option', t('All categories')), { value: '' }),
    ...categories.map(name => set(el('option', name), { selected: name === chosen && '' })),
  );
  $('find').hidden = !categories.length;
  await search();
}

/** @param {'add' | 'remove'} how @param {Api['ShopItem']} item */
async function changeCart(how, item) {
  if (await loggedIn()) await (changing = changing.catch(() => {}).then(() => sendCartChange(how, item)));
}

/** @param {'add' | 'remove'} how @param {Api['ShopItem']} item */
async function sendCartChange(how, item) {
  if (how === 'add' && inCart.some(line => line.item === item.id && line.units >= item.units))
    return notice('out', t('Not enough in stock.'), item.name);
  await gavel.command(`/api/account/cart/${how}`, { line: { item: item.id, units: 1 } });
  await drawCart(await gavel.command('/api/account/cart/save'));
  if (how === 'add') notice('lead', t('Added to cart'), item.name);
}

/** @param {Api['CartNow']} cart */
async function drawCart({ lines }) {
  inCart = lines;
  const { items } = lines.length
    ? await gavel.get('/api/shop/items', { items: lines.map(line => line.item) })
    : { items: [] };
  const wanted = items.map(item => ({
    item: item.id,
    price: item.price,
    units: lines.find(line => line.item === item.id)?.units ?? 0,
  }));
  const totals = [...new Set(items.map(item => item.price.currency))].map(currency =>
    money(
      {
        currency,
        minor: wanted.reduce(
          (sum, { price, units }) => sum + (price.currency === currency ? price.minor * units : 0),
          0,
        ),
      },
      true,
    ),
  );
  $('in-cart').hidden = !items.length;
  fill(
    $('cart'),
    ...items.map((item, i) =>
      rowOf(
        { ...item, name: `${wanted[i].units} × ${item.name}` },
        button(
          'button',
          t('Remove one'),
          attempt(() => changeCart('remove', item)),
        ),
      ),
    ),
  );
  fill($('total'), totals.join(' + '));
  $('buy').onclick = attempt(() => checkOut(items, wanted, totals.join(' + ')));
}

/**
 * The purchase names these prices, so the shop refuses it if one has changed.
 * @param {Api['ShopItem'][]} items
 * @param {Api['Wanted'][]} wanted
 * @param {string} total
 */
async function checkOut(items, wanted, total) {
  const [provider, address] = await Promise.all([
    showProvider('/api/shop/provider'),
    (addressForm ??= recipientForm()),
  ]);
  const rows = wanted.map(({ units, price }, i) =>
    el(
      'tr',
      el('td.serif', `${units} × ${items[i].name}`),
      el('td.fig.num', money({ ...price, minor: units * price.minor }, true)),
    ),
  );
  const isConfirmed = await confirmed(
    t('Confirm your order'),
    [
      testNotice(provider),
      el('table.data', el('tbody', ...rows), el('tfoot', el('tr', el('td', t('Total')), el('td.fig.num', total)))),
      address.element,
    ],
    t('Buy and pay'),
  );
  if (!isConfirmed) return;
  await buy(wanted, address.read()).catch(async error => {
    if (verdictOf(error) !== 'not_enough') throw error;
    const now = await gavel.get('/api/shop/items', { items: items.map(item => item.id) });
    const short = items.filter(({ id }, i) => !now.items.some(one => one.id === id && one.units >= wanted[i].units));
    notice('out', t('Not enough in stock.'), short.map(item => item.name).join(', '));
  });
}

/** Puts the items of an unpaid purchase back, once. @param {Api['Purchase']} purchase */
async function returnToCart({ key, lines }) {
  if (returned.has(key)) return;
  returned.add(key);
  localStorage.removeItem(`unpaid ${key}`);
  for (const { item, units } of lines)
    if (item) await gavel.command('/api/account/cart/add', { line: { item, units } });
  await gavel.command('/api/account/cart/save');
}

/**
 * Its key is kept until the cart is empty: so it is bought once, also after a reload.
 * @param {Api['Wanted'][]} wanted
 * @param {Body<'/api/shop/purchases'>['recipient']} recipient
 */
async function buy(wanted, recipient) {
  const cart = `cart ${account.me?.account} ${JSON.stringify(wanted)}`;
  // Keys that start with the time are neighbours in the database's index.
  const key = (localStorage[cart] ??=
    Date.now().toString(36) + [...crypto.getRandomValues(new Uint32Array(4))].map(part => part.toString(36)).join('-'));
  input('buy').disabled = true;
  try {
    const made = await gavel.command('/api/shop/purchases', { key, wanted, recipient });
    await gavel.command('/api/account/cart/clear');
    await gavel.command('/api/account/cart/save');
    localStorage.removeItem(cart);
    // The visitor may leave for the checkout, so drawOwn() returns the items if the payment fails.
    localStorage[`unpaid ${key}`] = '1';
    awaited = key;
    await settle(made);
  } finally {
    input('buy').disabled = false;
    await Promise.all([drawOwn(), drawShelves()]);
  }
}

/** @param {string} [reason] */
const failureOf = reason => (hadNoCheckout(reason) ? t('Card payment unavailable') : t('Payment declined'));

/** @param {Api['Purchase']} purchase @param {string} [reason] @returns {['lead' | 'out' | 'watch', string]} */
function stateOf({ state }, reason) {
  if (state === 'paid' || state === 'done') return ['lead', t('Paid')];
  if (state === 'reserved' || state === 'cancelling') return ['watch', t('Payment in progress')];
  return ['out', { due: t('Payment due'), declined: failureOf(reason), expired: t('Expired') }[state]];
}

/** Returns the addresses of the open checkouts, by purchase key. @param {Api['Purchase'][]} purchases */
async function checkoutsOf(purchases) {
  const keys = purchases
    .filter(({ state }) => state === 'reserved')
    .slice(0, 50)
    .map(({ key }) => key);
  /** @type {Partial<Api['Checkouts']>} */
  const { checkouts = [] } = keys.length ? await gavel.get('/api/shop/checkouts', { keys }).catch(() => ({})) : {};
  return new Map(checkouts.map(({ key, url }) => [key, url]));
}

/**
 * Opens the checkout of the purchase that the visitor has just made, once it exists.
 * @param {Api['Purchase']} purchase
 */
async function openCheckout(purchase) {
  const address = purchase.key === awaited && (await checkoutsOf([purchase])).get(purchase.key);
  if (!address) return;
  awaited = '';
  await drawOwn();
  goToCheckout(address);
}

/** Follows a purchase to its end, and returns whether it is paid. @param {Api['PurchaseNow']} made */
async function settle({ purchase }) {
  const { key } = purchase;
  const isNew = !followed.has(key);
  followed.add(key);
  notice('watch', t('Payment in progress'), money(purchase.total, true));
  try {
    if (isNew) await drawOwn();
    for (let pause = 500; stateOf(purchase)[0] === 'watch'; pause = Math.min(1.2 * pause, 10000)) {
      await new Promise(resolve => setTimeout(resolve, pause));
      ({ purchase } = await gavel.get(`/api/shop/purchases/${encodeURIComponent(key)}`));
      await openCheckout(purchase);
    }
  } finally {
    followed.delete(key);
  }
  const [shape, word] = stateOf(purchase, (await declinesOf([purchase])).get(key));
  notice(shape === 'out' ? 'out' : 'lead', word, money(purchase.total, true));
  await Promise.all([drawOwn(), drawShelves()]);
  return shape === 'lead';
}

/**
 * Why the latest 50 unpaid purchases were declined, by key.
 * @param {Api['Purchase'][]} purchases
 */
async function declinesOf(purchases) {
  const keys = purchases
    .filter(({ state }) => ['declined', 'due'].includes(state))
    .slice(0, 50)
    .map(({ key }) => key);
  /** @type {Partial<Api['Declines']>} */
  const { declines = [] } = keys.length ? await gavel.get('/api/shop/declines', { keys }).catch(() => ({})) : {};
  return new Map(declines.map(({ key, reason }) => [key, reason]));
}

/**
 * @param {Api['Purchase']} purchase
 * @param {string} [reason] why its payment was declined
 * @param {string} [checkout] where the buyer can pay
 * @param {Api['Delivery']} [delivery]
 */
function purchaseOf(purchase, reason, checkout, delivery) {
  const [shape, word] = stateOf(purchase, reason);
  const path = /** @type {const} */ (`/api/shop/purchases/${encodeURIComponent(purchase.key)}`);
  const pay = () => {
    awaited = purchase.key;
    return gavel.command(`${path}/pay`).then(settle);
  };
  const cancel = async () => {
    if (!(await settle(await gavel.command(`${path}/cancel`)))) await returnToCart(purchase);
    await drawOwn();
  };
  const rating = (/** @type {number} */ item, /** @type {boolean} */ up) =>
    button(
      'button',
      up ? t('Thumbs up') : t('Thumbs down'),
      attempt(() =>
        gavel.command('/api/account/feedback', { item, up }).then(() => notice('lead', t('Thank you for your rating'))),
      ),
    );
  return el(
    'li.row',
    el('span.small', el(`span.st.${shape}`, word), ` ${date(purchase.made)}`),
    el('span.fig', money(purchase.total, true)),
    ...purchase.lines.flatMap(({ item, units, name }) => [
      el('span.serif', `${units} × ${name}`),
      el(
        'span.line',
        purchase.state === 'due' && button('button', t('Pay {0}', money(purchase.total)), attempt(pay)),
        ...(shape === 'lead' && item ? [rating(item, true), rating(item, false)] : []),
      ),
    ]),
    ...(shape === 'lead' ? deliveryLines(delivery) : []),
    checkout &&
      el(
        'span.line',
        button('button', t('Continue to payment'), () => goToCheckout(checkout)),
        button('button', t('Cancel payment'), attempt(cancel)),
      ),
    reason && el('span.wrong.small', `${failureOf(reason)}. ${t('Reason: {0}', fromServer('decline', reason))}`),
  );
}

async function drawOwn() {
  const purchases = account.me ? await listed('/api/shop/purchases', 'purchases', 'before') : [];
  for (const purchase of purchases.filter(one => localStorage[`unpaid ${one.key}`])) {
    if (stateOf(purchase)[0] === 'out') await returnToCart(purchase);
    if (stateOf(purchase)[0] === 'lead') localStorage.removeItem(`unpaid ${purchase.key}`);
  }
  await drawCart(account.me ? await gavel.get('/api/account/cart') : { lines: [] });
  const [reasons, checkouts, deliveries] = await Promise.all([
    declinesOf(purchases),
    checkoutsOf(purchases),
    deliveriesOf(purchases),
  ]);
  $('bought').hidden = !purchases.length;
  fill(
    $('purchases'),
    ...purchases.map(purchase =>
      purchaseOf(purchase, reasons.get(purchase.key), checkouts.get(purchase.key), deliveries.get(purchase.number)),
    ),
  );
  for (const purchase of purchases.filter(one => stateOf(one)[0] === 'watch' && !followed.has(one.key))) {
    followed.add(purchase.key);
    settle({ purchase }).catch(complain);
  }
  await drawOwnItems(drawShelves);
}

setTitle(t('Shop'));
$('category').onchange = attempt(search);
$('find').onsubmit = event => {
  event.preventDefault();
  search().catch(complain);
};
startPage(
  attempt(() => {
    addressForm = undefined;
    return drawOwn();
  }),
  '/shop',
);
drawShelves().catch(complain);
void showProvider('/api/shop/provider');
