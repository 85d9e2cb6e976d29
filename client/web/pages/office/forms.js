// Dialogs that edit a record. Each field shows a value and reads it back in the same type.
import { button, checkbox, el, labelled, set } from '../all/dom.js';
import { ask, confirmed, explain, notice, verdictOf } from '../all/site.js';
import { bareAmount, readAmount, t } from '../all/words.js';

/** @template T @typedef {{element: HTMLElement, read: () => T}} Field */

/**
 * @param {string} label
 * @param {string} value
 * @param {Record<string, unknown>} [attributes]
 * @returns {Field<string>}
 */
export function text(label, value = '', attributes = {}) {
  const control = /** @type {HTMLInputElement} */ (
    set(el(attributes.rows ? 'textarea' : 'input'), { autocomplete: 'off', ...attributes })
  );
  control.value = value;
  return {
    element: labelled(label, control),
    read: () => (attributes.type === 'password' ? control.value : control.value.trim()),
  };
}

export const required = (/** @type {string} */ label, value = '') => text(label, value, { required: '' });
export const lines = (/** @type {string} */ label, value = '') => text(label, value, { rows: 3 });
export const reason = () => required(t('Reason (bidders can see it)'));

/** @template T @param {Field<string>} field @param {(typed: string) => T} convert @returns {Field<T>} */
const converted = (field, convert) => ({ element: field.element, read: () => convert(field.read()) });

/** An empty text is 0. @param {string} label @param {string} typed @param {string} currency */
export function minorIn(label, typed, currency) {
  const minor = typed.trim() ? readAmount(typed, currency) : 0;
  if (Number.isNaN(minor))
    throw new Error(t('{0}: enter an amount such as {1}.', label, bareAmount({ minor: 125000, currency })));
  return minor;
}

/** A percentage in units of its last decimal. @param {string} label @param {string} typed */
function rateIn(label, typed, decimals = 3) {
  if (!new RegExp(`^\\d{0,3}([.,]\\d{1,${decimals}})?\\s*%?$`).test(typed))
    throw new Error(t('{0}: enter a percentage such as 19.', label));
  return Math.round(10 ** decimals * (parseFloat(typed.replace(',', '.')) || 0));
}

export const amountText = (/** @type {number} */ minor, /** @type {string} */ currency) =>
  minor ? bareAmount({ minor, currency }) : '';

/** @param {string} label @param {number} minor @param {string} currency */
export const amount = (label, minor, currency) =>
  converted(text(`${label}, ${currency}`, amountText(minor, currency), { inputmode: 'decimal' }), typed =>
    minorIn(label, typed, currency),
  );

/** @param {string} label @param {number} thousandths */
export const percentage = (label, thousandths) =>
  converted(text(`${label}, %`, String(thousandths / 1000), { inputmode: 'decimal' }), typed => rateIn(label, typed));

/** A percentage with a fourth decimal, which records keep in a field of its own. @param {string} label */
export const taxRate = (label, thousandths = 0, tenths = 0) =>
  converted(text(`${label}, %`, String((10 * thousandths + tenths) / 10000), { inputmode: 'decimal' }), typed => {
    const millionths = rateIn(label, typed, 4);
    return { rate: Math.floor(millionths / 10), tenths: millionths % 10 };
  });

/** Noon of a day in the browser's time zone, in milliseconds. An empty field is 0. @param {string} label */
export const calendarDay = label =>
  converted(text(label, '', { type: 'date' }), typed => (typed ? new Date(`${typed}T12:00`).getTime() : 0));

/** @param {string} label @param {number} value @param {number} [unit] what 1 in the field stands for */
export const count = (label, value, unit = 1) =>
  converted(
    text(label, value ? String(value / unit) : '', { type: 'number', min: 0, step: unit === 1 ? 1 : 'any' }),
    typed => Math.round(Number(typed) * unit),
  );

/** Milliseconds, typed in the browser's time zone. An empty field is 0. @param {string} label */
export const moment = (label, value = 0) =>
  converted(
    text(label, value ? new Date(value).toLocaleString('sv').replace(' ', 'T') : '', {
      type: 'datetime-local',
      step: 1,
    }),
    typed => (typed ? new Date(typed).getTime() : 0),
  );

/** @param {string} label @param {boolean} value @returns {Field<boolean>} */
export function tick(label, value = false) {
  const element = checkbox(label, { checked: value && '' });
  return { element, read: () => Boolean(element.querySelector('input')?.checked) };
}

/**
 * @template {string} T
 * @param {string} label
 * @param {[T, string][]} options
 * @param {string} [value]
 * @returns {Field<T>}
 */
export function choice(label, options, value) {
  const control = /** @type {HTMLSelectElement} */ (
    el(
      'select',
      ...options.map(([key, words]) => set(el('option', words), { value: key, selected: key === value && '' })),
    )
  );
  return { element: labelled(label, control), read: () => /** @type {T} */ (control.value) };
}

/**
 * A choice among many, with a field that narrows the list.
 * @param {string} label @param {[string, string][]} options @returns {Field<string>}
 */
export function searchable(label, options) {
  const [search, list] = [text(t('Search'), '', { type: 'search' }), choice(label, options)];
  const select = /** @type {HTMLSelectElement} */ (list.element.querySelector('select'));
  const all = [...select.options];
  search.element.oninput = () => {
    const words = search.read().toLowerCase().split(/\s+/);
    select.replaceChildren(...all.filter(option => words.every(word => option.text.toLowerCase().includes(word))));
    select.selectedIndex = 0;
    select.required = select.length === 0;
  };
  return { element: el('div.stack', search.element, list.element), read: list.read };
}

/** Asks about a value that is probably a slip. If the user declines, the form stays open. @param {string} doubt */
export async function doubleCheck(doubt) {
  if (!(await confirmed(t('Is this correct?'), [el('p', doubt)], t('Confirm')))) throw new Error(doubt);
}

/**
 * A table of bid increments, or of percentages, by price.
 * @template {'step' | 'rate'} Key
 * @param {string} label
 * @param {Key} key
 * @param {({from: number} & Record<Key, number>)[]} rows
 * @param {string} currency
 * @returns {Field<({from: number} & Record<Key, number>)[]>}
 */
export function tiers(label, key, rows, currency) {
  const list = el('div.tiers');
  /** @type {[Field<number>, Field<number>][]} */
  const fields = [];
  const add = (from = 0, value = 0) => {
    fields.push([
      amount(t('From'), from, currency),
      key === 'step' ? amount(t('Increment'), value, currency) : percentage(t('Rate'), value),
    ]);
    list.append(el('div', ...fields[fields.length - 1].map(field => field.element)));
  };
  for (const row of rows) add(row.from, row[key]);
  if (!rows.length) add();
  const read = () =>
    fields
      .map(
        ([from, value]) =>
          /** @type {{from: number} & Record<Key, number>} */ ({ from: from.read(), [key]: value.read() }),
      )
      .filter((row, i) => row[key] > 0 || (key === 'rate' && (row.from > 0 || (i === 0 && fields.length > 1))))
      .sort((a, b) => a.from - b.from);
  return {
    element: el(
      'fieldset',
      el('legend.section', label),
      list,
      button('button.link', t('Add a row'), () => add()),
    ),
    read,
  };
}

/**
 * Shows a dialog, and passes its values to `save`. Returns false if the user cancels.
 * @template {Record<string, Field<unknown>>} Fields
 * @param {string} title @param {Fields} fields
 * @param {(values: {[Key in keyof Fields]: ReturnType<Fields[Key]['read']>}) => unknown} save
 * @param {{action?: string, about?: import('../all/dom.js').Child}} [options]
 */
export const edit = (title, fields, save, { action = t('Save'), about } = {}) =>
  ask(
    title,
    [about && el('div.small', about), ...Object.values(fields).map(field => field.element)],
    action,
    async () => {
      try {
        await save(
          /** @type {any} */ (Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field.read()]))),
        );
      } catch (error) {
        // The change may have been made. The dialog closes and the screen reloads, so that the user sees the result
        // before retrying.
        if (verdictOf(error) !== 'unknown') throw error;
        notice('out', t('Error'), explain(error));
      }
    },
  );

/**
 * Applies one user's edit to the current record. It fails if another user has changed one of the same fields meanwhile.
 * @template {object} T @param {T} seen @param {Partial<T>} edited @param {T} current @returns {T}
 */
export function merged(seen, edited, current) {
  const same = (/** @type {unknown} */ a, /** @type {unknown} */ b) => JSON.stringify(a) === JSON.stringify(b);
  const result = { ...current };
  for (const key of /** @type {(keyof T)[]} */ (Object.keys(edited))) {
    if (same(edited[key], seen[key])) continue;
    if (!same(current[key], seen[key]) && !same(current[key], edited[key]))
      throw new Error(
        t('A colleague has just changed this, so your change was not saved. Reload the page, then try again.'),
      );
    Object.assign(result, { [key]: edited[key] });
  }
  return result;
}

/**
 * For a command that keeps the fields that it does not name, so that another admin's change stays.
 * @param {Record<string, unknown>} seen
 * @param {Record<string, unknown>} values
 */
export const onlyChanged = (seen, values) =>
  Object.fromEntries(Object.entries(values).filter(([key, value]) => value !== seen[key]));
