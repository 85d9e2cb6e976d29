// A seller's own items.
import { $, button, el, field, fill, set } from '../all/dom.js';
import { account, ask, explain, gavel, notice } from '../all/site.js';
import { money, priceIn, t } from '../all/words.js';
import { listed, rowOf } from './items.js';

const picturesField = () => field(t('Add pictures'), { name: 'pictures', type: 'file', accept: 'image/*,.heic', multiple: '', required: false });

/** Uploads the files that are chosen in the field. One bad file does not stop the others. @param {number} item @param {HTMLElement} chooser */
async function upload(item, chooser) {
  /** @type {string[]} */
  const failures = [];
  for (const file of [...chooser.querySelector('input')?.files ?? []]) {
    notice('watch', t('Uploading'), file.name);
    await gavel.upload(`/api/shop/items/${item}/photos?name=${encodeURIComponent(file.name)}`, file)
      .then(() => notice('lead', t('Picture added'), file.name), error => failures.push(explain(error)));
  }
  if (failures.length) notice('out', t('Picture not added'), failures.join(' '));
}

function offer() {
  const chooser = picturesField();
  return ask(t('List an item'), [
    field(t('Name'), { name: 'name', maxlength: 32 }),
    el('div.pair', field(t('Category'), { name: 'category', maxlength: 32 }), field(t('Keywords'), { name: 'keywords', required: false })),
    el('div.pair', field(t('Price'), { name: 'price', inputmode: 'decimal' }), field(t('Currency'), { name: 'currency', value: 'EUR', pattern: '[A-Z]{3}' })),
    el('div.pair', field(t('Quantity'), { name: 'units', type: 'number', min: 1, value: 1 }), el('label', el('span.small', t('Condition')),
      set(el('select', set(el('option', t('new')), { value: 'as_new' }), set(el('option', t('used')), { value: 'used' })), { name: 'condition' }))),
    chooser,
  ], t('Save'), async ({ name, category, condition, price, currency, units, keywords }) => {
    const { item } = await gavel.command('/api/shop/items',
      { name, category, condition, price: priceIn(price, currency), units: Number(units), keywords: keywords.split(/[\s,]+/).filter(Boolean) });
    await upload(item.id, chooser);
  });
}

/** @param {import('../all/words.js').Api['ShopItem']} item */
function change(item) {
  const chooser = picturesField();
  return ask(item.name, [
    field(t('Price'), { name: 'price', inputmode: 'decimal', required: false, placeholder: money(item.price) }),
    field(t('Stock change (for example, 5 or -2)'), { name: 'more', type: 'number', required: false }),
    chooser,
  ], t('Save'), async ({ price, more }) => {
    if (price) await gavel.command(`/api/shop/items/${item.id}/price`, { price: priceIn(price, item.price.currency) });
    if (Number(more)) await gavel.command(`/api/shop/items/${item.id}/units`, { difference: Number(more) });
    await upload(item.id, chooser);
  });
}

/** @param {() => Promise<unknown>} onchange */
export async function drawOwnItems(onchange) {
  const seller = account.me && ['seller', 'house'].includes(account.me.profile.role) && account.me.account;
  $('selling').hidden = !seller;
  if (!seller) return;
  // What everybody sees is up to a quarter of a second old.
  const again = () => setTimeout(() => Promise.all([drawOwnItems(onchange), onchange()]), 300);
  $('offer').onclick = () => offer().then(again);
  const items = await listed(`/api/shop/sellers/${encodeURIComponent(seller)}`, 'items', 'from');
  fill($('own'), ...items.map(item => rowOf(item, button('button', t('Edit'), () => change(item).then(again)))));
}
