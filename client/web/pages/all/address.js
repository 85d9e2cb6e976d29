// The fields of a postal address.
import { el, field, labelled, set } from './dom.js';
import { language, t } from './words.js';

/** @import { Api } from './words.js' */

export const addressParts = /** @type {const} */ (['street', 'postcode', 'city', 'region', 'country']);
/** The browser also names these regions, which are groups of countries, obsolete or reserved. */
const notCountries = 'AC AN BU CP CQ CS DD DG DY EA EU EZ FX HV IC NH QO RH SU TA TP UK UN VD XA XB YD YU ZR ZZ';

/** Returns the code and the name of each country, in the order of the page's language. */
function countries() {
  const names = new Intl.DisplayNames(language, { type: 'region', fallback: 'none' });
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
  return letters
    .flatMap(first => letters.map(second => first + second))
    .filter(code => names.of(code) && !notCountries.includes(code))
    .map(code => [code, names.of(code) ?? code])
    .sort((a, b) => a[1].localeCompare(b[1], language));
}

/** The time zone is the better guess, because many people use a browser in American English. */
function likelyCountry() {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const inZone = countries().find(([region]) => {
    /** @type {Intl.Locale & {getTimeZones?: () => string[], timeZones?: string[]}} */
    const locale = new Intl.Locale('und', { region });
    return (locale.getTimeZones?.() ?? locale.timeZones)?.includes(timeZone);
  });
  return inZone?.[0] ?? navigator.language.match(/-([A-Z]{2})\b/)?.[1] ?? '';
}

/**
 * A value that is not among the options is kept, because staff may have entered it.
 * @param {string[][]} options
 * @param {string} chosen
 */
export function select(options, chosen) {
  const all = options.some(([value]) => value === chosen) ? options : [[chosen, chosen], ...options];
  return el(
    'select',
    ...all.map(([value, label]) => set(el('option', label), { value, selected: value === chosen && '' })),
  );
}

/**
 * @param {string} label
 * @param {string} name
 * @param {string | undefined} value
 * @param {Record<string, unknown>} attributes
 */
export const optional = (label, name, value, attributes) =>
  field(label, { name, value, required: false, ...attributes });

/** @param {'billing' | 'delivery'} kind @param {string} legend @param {Api['Address'] | undefined} address */
export function addressFields(kind, legend, address) {
  const about = (/** @type {string} */ part, /** @type {string} */ token) => ({
    name: `${kind}_${part}`,
    autocomplete: `${kind === 'billing' ? kind : 'shipping'} ${token}`,
  });
  const line = (
    /** @type {string} */ label,
    /** @type {typeof addressParts[number]} */ part,
    /** @type {string} */ token,
  ) => optional(label, '', address?.[part], about(part, token));
  const country = /** @type {HTMLSelectElement} */ (select(countries(), address?.country ?? ''));
  const fields = el(
    'fieldset.stack',
    el('legend', legend),
    labelled(
      t('Street and number'),
      set(el('textarea', address?.street), { rows: 2, ...about('street', 'street-address') }),
    ),
    el('div.pair', line(t('Postcode'), 'postcode', 'postal-code'), line(t('City'), 'city', 'address-level2')),
    el(
      'div.pair',
      labelled(t('Country'), set(country, about('country', 'country'))),
      line(t('State (optional)'), 'region', 'address-level1'),
    ),
  );
  // The proposal waits for the first letter, so that an address that the visitor skips stays empty.
  if (!country.value) fields.addEventListener('input', () => (country.value ||= likelyCountry()), { once: true });
  return fields;
}

/** @param {string} kind @param {(name: string) => string} text reads a field */
export const addressIn = (kind, text) =>
  /** @type {Api['Address']} */ (Object.fromEntries(addressParts.map(part => [part, text(`${kind}_${part}`)])));
