// The delivery address of a purchase, and its shipments.
import { addressFields, addressIn } from '../all/address.js';
import { checkbox, el, field, set } from '../all/dom.js';
import { ifThere, readPerson } from '../all/person.js';
import { gavel } from '../all/site.js';
import { date, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** The checkout's address form. It starts with the address in the visitor's account. */
export async function recipientForm() {
  const details = (await readPerson().catch(() => undefined))?.details;
  const address = details?.delivery.street ? details.delivery : details?.billing;
  const fields = /** @type {HTMLFieldSetElement} */ (addressFields('delivery', t('Delivery address'), address));
  fields.firstElementChild?.after(
    field(t('Full name'), { name: 'name', value: details?.name, autocomplete: 'shipping name' }),
  );
  fields.append(
    field(t('Phone (optional)'), {
      name: 'phone',
      value: details?.phone,
      type: 'tel',
      autocomplete: 'shipping tel',
      required: false,
    }),
  );
  for (const control of fields.querySelectorAll('[name$=street], [name$=city], [name$=country]'))
    control.setAttribute('required', '');
  const collects = el('p.cap', t('Without a delivery address, you collect the items from the seller.'));
  const show = (/** @type {boolean} */ delivers) =>
    void ([fields.hidden, fields.disabled, collects.hidden] = [!delivers, !delivers, delivers]);
  show(Boolean(address?.street));
  const text = (/** @type {string} */ name) =>
    /** @type {HTMLInputElement} */ (fields.elements.namedItem(name)).value.trim();
  return {
    element: el(
      'div.stack',
      checkbox(t('Deliver to me'), { checked: !fields.hidden && '', onchange: () => show(Boolean(fields.hidden)) }),
      collects,
      fields,
    ),
    read: () =>
      fields.hidden ? null : { name: text('name'), phone: text('phone'), address: addressIn('delivery', text) },
  };
}

/** By purchase number. @param {Api['Purchase'][]} purchases */
export async function deliveriesOf(purchases) {
  /** @type {Map<number, Api['Delivery']>} */
  const all = new Map();
  for (let first = 0; first < purchases.length; first += 50) {
    const numbers = purchases.slice(first, first + 50).map(({ number }) => number);
    const found = await ifThere(gavel.get('/api/shop/deliveries', { purchases: numbers }));
    for (const delivery of found?.deliveries ?? []) all.set(delivery.purchase, delivery);
  }
  return all;
}

/** @param {Api['Delivery'] | undefined} delivery */
export function deliveryLines(delivery) {
  if (!delivery) return [];
  const { recipient: to, shipments } = delivery;
  const address = to && [
    to.name,
    to.address.street,
    `${to.address.postcode} ${to.address.city}`.trim(),
    to.address.region,
    to.address.country,
    to.phone,
  ];
  return [
    set(
      el('span.line.small', address ? t('Deliver to {0}', address.filter(Boolean).join(', ')) : t('For collection')),
      { translate: 'no' },
    ),
    ...shipments.map(({ shipped, tracking }) =>
      el('span.line.small', el('span.st.lead', t('Shipped on {0}', date(shipped))), tracking),
    ),
  ];
}
