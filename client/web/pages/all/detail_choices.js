// Lets staff choose between two values of a person's detail, in a merge or for a walk-in.
import { checkbox, el } from './dom.js';
import { t } from './words.js';

/** @import { Api } from './words.js' */

/** @returns {Record<string, string>} */
const detailNames = () => ({
  name: t('Name'),
  company: t('Company'),
  email: t('E-mail address'),
  phone: t('Phone'),
  billing: t('Billing address'),
  delivery: t('Delivery address'),
  vat_number: t('VAT number'),
  tax_exemption: t('Tax exemption'),
  language: t('Language'),
  reference: t('Customer number'),
});

/**
 * One of two options. The user must select one, unless `chosen` does.
 * @param {string} legend @param {[string, string]} labels @param {number} [chosen]
 */
export function eitherOr(legend, labels, chosen) {
  const options = labels.map((label, i) =>
    checkbox(label, { type: 'radio', name: legend, required: '', checked: i === chosen && '' }),
  );
  const inputs = options.map(option => /** @type {HTMLInputElement} */ (option.querySelector('input')));
  return {
    element: el('fieldset.either', el('legend', legend), ...options),
    read: () => inputs.findIndex(input => input.checked),
    select: (/** @type {number} */ index) => void (inputs[index].checked = true),
  };
}

/**
 * The stored value is option 0, and the duplicate's is option 1.
 * @param {Api['MergeConflict'][]} conflicts @param {number} [chosen]
 */
export function detailChoices(conflicts, chosen) {
  const names = detailNames();
  const open = conflicts
    .filter(one => !one.is_fixed)
    .map(one => ({ field: one.field, ...eitherOr(names[one.field], [one.of_into, one.of_duplicate], chosen) }));
  const fixed = conflicts
    .filter(one => one.is_fixed)
    .map(({ of_into, of_duplicate, takes_duplicate }) =>
      el(
        'p.wrong',
        t(
          'The e-mail address {0} stays, and {1} is discarded. An admin can change the address afterwards.',
          ...(takes_duplicate ? [of_duplicate, of_into] : [of_into, of_duplicate]),
        ),
      ),
    );
  return {
    content: [
      open.length > 0 && el('p', t('Select the details to keep. The others are discarded.')),
      ...open.map(one => one.element),
      ...fixed,
    ],
    /** The fields in which this option is selected. @param {number} index */
    fieldsWith: index => open.filter(one => one.read() === index).map(one => one.field),
    selectAll: (/** @type {number} */ index) => open.forEach(one => one.select(index)),
  };
}
