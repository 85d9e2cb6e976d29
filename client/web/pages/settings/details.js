// The form with the visitor's name, contact details and addresses.
import { config } from '../all/config.js';
import { checkbox, el, field, fill, labelled, set } from '../all/dom.js';
import { commandWithRecentLogin } from '../all/login.js';
import { resendButton, sendLink } from '../all/person.js';
import { explain, markField } from '../all/site.js';
import { language, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

const addressParts = /** @type {const} */ (['street', 'postcode', 'city', 'region', 'country']);
/** The browser also names these regions, which are groups of countries, obsolete or reserved. */
const notCountries = 'AC AN BU CP CQ CS DD DG DY EA EU EZ FX HV IC NH QO RH SU TA TP UK UN VD XA XB YD YU ZR ZZ';

/** Returns the code and the name of each country, in the order of the page's language. */
function countries() {
  const names = new Intl.DisplayNames(language, { type: 'region', fallback: 'none' });
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
  return letters.flatMap(first => letters.map(second => first + second)).filter(code => names.of(code) && !notCountries.includes(code))
    .map(code => [code, names.of(code) ?? code]).sort((a, b) => a[1].localeCompare(b[1], language));
}

/** A value that is not among the options is kept, because staff may have entered it. @param {string[][]} options @param {string} chosen */
function select(options, chosen) {
  const all = options.some(([value]) => value === chosen) ? options : [[chosen, chosen], ...options];
  return el('select', ...all.map(([value, label]) => set(el('option', label), { value, selected: value === chosen && '' })));
}

/** @param {string} label @param {string} name @param {string | undefined} value @param {Record<string, unknown>} attributes */
const optional = (label, name, value, attributes) => field(label, { name, value, required: false, ...attributes });

/** @param {'billing' | 'delivery'} kind @param {string} legend @param {Api['Address'] | undefined} address */
function addressFields(kind, legend, address) {
  const about = (/** @type {string} */ part, /** @type {string} */ token) => ({ name: `${kind}_${part}`, autocomplete: `${kind === 'billing' ? kind : 'shipping'} ${token}` });
  const line = (/** @type {string} */ label, /** @type {typeof addressParts[number]} */ part, /** @type {string} */ token) =>
    optional(label, '', address?.[part], about(part, token));
  return el('fieldset.stack', el('legend', legend),
    labelled(t('Street and number'), set(el('textarea', address?.street), { rows: 2, ...about('street', 'street-address') })),
    el('div.pair', line(t('Postcode'), 'postcode', 'postal-code'), line(t('City'), 'city', 'address-level2')),
    el('div.pair', labelled(t('Country'), set(select(countries(), address?.country ?? ''), about('country', 'country'))),
      line(t('State (optional)'), 'region', 'address-level1')));
}

/** @param {HTMLFormElement} form */
function detailsIn(form) {
  const data = new FormData(form);
  const text = (/** @type {string} */ name) => String(data.get(name) ?? '').replaceAll('\r', '').trim();
  const address = (/** @type {string} */ kind) => Object.fromEntries(addressParts.map(part => [part, text(`${kind}_${part}`)]));
  return { ...Object.fromEntries(['name', 'company', 'phone', 'vat_number', 'language'].map(name => [name, text(name)])), email: text('email'),
    billing: address('billing'), delivery: data.has('delivers_elsewhere') ? address('delivery') : {} };
}

/** @param {Api['Person'] | undefined} person */
export const emailStatus = person => person?.details.email && (person.email_verified ? [el('span.st.lead', t('Verified'))]
  : [el('span.st.out', t('Not verified')), ' ', resendButton(person.details.email)]) || [];

/** @param {Api['Person'] | undefined} person @param {() => Promise<unknown>} onsaved */
export function detailsForm(person, onsaved) {
  const details = person?.details;
  const languages = [...new Set(['en', ...config.languages])].map(code => [code, new Intl.DisplayNames(code, { type: 'language' }).of(code) ?? code]);
  const delivery = addressFields('delivery', t('Delivery address'), details?.delivery);
  delivery.hidden = !addressParts.some(part => details?.delivery[part]);
  let savedEmail = details?.email;
  const outcome = set(el('p.small'), { role: 'status' });
  const form = fill(set(document.createElement('form'), { class: 'stack' }),
    optional(t('Full name'), 'name', details?.name, { autocomplete: 'name' }),
    optional(t('E-mail address'), 'email', details?.email, { inputmode: 'email', autocomplete: 'email', autocapitalize: 'none', spellcheck: 'false' }),
    set(el('p.small.verified', ...emailStatus(person)), { id: 'verified' }),
    el('div.pair', optional(t('Phone (optional)'), 'phone', details?.phone, { type: 'tel', autocomplete: 'tel' }),
      labelled(t('Language of e-mails'), set(select(languages, details?.language || language), { name: 'language' }))),
    el('div.pair', optional(t('Company (optional)'), 'company', details?.company, { autocomplete: 'organization' }),
      optional(t('VAT number (optional)'), 'vat_number', details?.vat_number, { autocomplete: 'off' })),
    details?.tax_exemption && el('p.small', t('Tax exemption: {0}', details.tax_exemption)),
    addressFields('billing', t('Billing address'), details?.billing),
    checkbox(t('Deliver to a different address'), { name: 'delivers_elsewhere', checked: !delivery.hidden && '', onchange: () => void (delivery.hidden = !delivery.hidden) }),
    delivery, el('div.line', el('button.main', t('Save details')), outcome));
  form.oninput = () => fill(outcome);
  form.onsubmit = async event => {
    event.preventDefault();
    fill(outcome);
    markField(form, null);
    try {
      const typed = detailsIn(form);
      if (!await commandWithRecentLogin('/api/person', { details: typed })) return void fill(outcome, el('span.error', t('Not saved')));
      if (typed.email && typed.email !== savedEmail) await sendLink(typed.email);
      savedEmail = typed.email;
      await onsaved();
      fill(outcome, el('span.st.lead', t('Saved')));
    } catch (error) {
      markField(form, error);
      fill(outcome, el('span.error', explain(error)));
    }
  };
  return form;
}
