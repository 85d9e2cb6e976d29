// Dialogs that edit a record. Each field shows a value and reads it back in the same type.
import { fieldMerger, same, wordsIn } from '../all/changes.js';
import { button, checkbox, el, labelled, set } from '../all/dom.js';
import { ask, explain, gavel, notice, verdictOf } from '../all/site.js';
import { checkAmount, doubleCheck } from '../all/slips.js';
import { bareAmount, day, readAmount, t } from '../all/words.js';
import { Booking } from './booking.js';
import { retryOnConflict } from '../all/conflicts.js';
import { hasWords } from './view.js';

export { doubleCheck };

/**
 * `check` asks about a value that is probably a slip.
 * @template T
 * @typedef {{element: HTMLElement, read: () => T, check?: () => Promise<void>, currency?: string, isRare?: boolean}} Field
 */
/** @template {Record<string, Field<unknown>>} Fields @typedef {{[Key in keyof Fields]: ReturnType<Fields[Key]['read']>}} Values */
/** @typedef {{action?: string, about?: import('../all/dom.js').Child}} Wording */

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
  if (/^0?[.,]0*[1-9]\d*$/.test(typed))
    throw new Error(t('{0}: {1} is less than 1%. Write 19 for 19%, or add % if the rate is right.', label, typed));
  return Math.round(10 ** decimals * (parseFloat(typed.replace(',', '.')) || 0));
}

const rateText = (/** @type {number} */ percent) => `${percent}${percent > 0 && percent < 1 ? '%' : ''}`;

export const amountText = (/** @type {number} */ minor, /** @type {string} */ currency) =>
  minor ? bareAmount({ minor, currency }) : '';

/**
 * @param {string} label @param {number} minor @param {string} currency
 * @param {number} [usual] the form asks about an amount far above this one, unless it is 0
 * @returns {Field<number>}
 */
export function amount(label, minor, currency, usual = minor) {
  const field = converted(text(`${label}, ${currency}`, amountText(minor, currency), { inputmode: 'decimal' }), typed =>
    minorIn(label, typed, currency),
  );
  return { ...field, currency, check: () => checkAmount(label, { minor: field.read(), currency }, usual) };
}

/** @param {string} label @param {number} thousandths */
export const percentage = (label, thousandths) =>
  converted(text(`${label}, %`, rateText(thousandths / 1000), { inputmode: 'decimal' }), typed => rateIn(label, typed));

/** A percentage with a fourth decimal, which records keep in a field of its own. @param {string} label */
export const taxRate = (label, thousandths = 0, tenths = 0) =>
  converted(text(`${label}, %`, rateText((10 * thousandths + tenths) / 10000), { inputmode: 'decimal' }), typed => {
    const millionths = rateIn(label, typed, 4);
    return { rate: Math.floor(millionths / 10), tenths: millionths % 10 };
  });

/** Noon of a day in the browser's time zone, in milliseconds. An empty field is 0. @param {string} label */
export const calendarDay = (label, value = 0) =>
  converted(text(label, value ? new Date(value).toLocaleDateString('sv') : '', { type: 'date' }), typed =>
    typed ? new Date(`${typed}T12:00`).getTime() : 0,
  );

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
 * @template {string} const T
 * @param {string} label
 * @param {[T, string][]} options
 * @param {string} [value]
 * @returns {Field<T>}
 */
export function choice(label, options, value) {
  // Saving must not replace a stored value that the form does not offer.
  if (value && !options.some(([key]) => key === value)) options = [...options, [/** @type {T} */ (value), value]];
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
    select.replaceChildren(...all.filter(option => hasWords(search.read(), option.text)));
    select.selectedIndex = 0;
    select.required = select.length === 0;
  };
  return { element: el('div.stack', search.element, list.element), read: list.read };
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
 * Percentages that replace the usual ones. The value is null unless the box is ticked.
 * @param {string} question @param {string} label @param {{from: number, rate: number}[] | null | undefined} bands
 * @param {string} currency
 */
export function ownRates(question, label, bands, currency) {
  const [isOwn, rates] = [tick(question, Boolean(bands)), tiers(label, 'rate', bands ?? [], currency)];
  rates.element.hidden = !bands;
  isOwn.element.onchange = () => void (rates.element.hidden = !isOwn.read());
  return { element: el('div', isOwn.element, rates.element), read: () => (isOwn.read() ? rates.read() : null) };
}

/** Puts fields under "More fields". @template {Record<string, Field<unknown>>} Fields @param {Fields} fields */
export function rare(fields) {
  for (const field of Object.values(fields)) field.isRare = true;
  return fields;
}

/** @template {Record<string, Field<unknown>>} Fields @param {Fields} fields */
const valuesOf = fields =>
  /** @type {Values<Fields>} */ (
    Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field.read()]))
  );

/** Translates the refusal of a closed date. Returns any other error unchanged. @param {unknown} error */
async function withFirstOpenDay(error) {
  if (/** @type {{code?: string} | undefined} */ (error)?.code !== 'period_closed') return error;
  const closed = await gavel.get('/api/ledger/closing-date').catch(() => null);
  if (!closed?.first_open_day) return error;
  const first = day(new Date(`${closed.first_open_day}T12:00`));
  return new Error(t('That day is closed. Use the first open day, {0}, or a later one.', first), { cause: error });
}

/**
 * Shows a dialog, and passes its values to `save`. Returns false if the user cancels.
 * @template {Record<string, Field<unknown>>} Fields
 * @param {string} title @param {Fields} fields @param {(values: Values<Fields>) => unknown} save
 * @param {Wording & {repeatable?: boolean, check?: () => Promise<void>, booking?: Booking}} [options] `repeatable` means
 *   that saving twice does no harm. `check` runs just before `save`.
 */
export async function edit(
  title,
  fields,
  save,
  { action = t('Save'), about, repeatable = false, check, booking = new Booking() } = {},
) {
  const [usual, more] = [false, true].map(isRare =>
    Object.entries(fields)
      .filter(([, field]) => Boolean(field.isRare) === isRare)
      .map(([name, field]) => set(field.element, { 'data-field': name })),
  );
  const content = [
    about && el('div.small', about),
    ...usual,
    more.length > 0 && el('details', el('summary', t('More fields')), el('div.stack', ...more)),
  ];
  const submit = async () => {
    try {
      const values = valuesOf(fields);
      // The checks would mistake this form's own booking for a colleague's.
      if (!booking.isFixed) {
        for (const field of Object.values(fields)) await field.check?.();
        await check?.();
      }
      await save(values);
    } catch (error) {
      if (booking.wasUsed) for (const part of content) if (part) lock(part, booking.isFixed);
      if (verdictOf(error) !== 'unknown' || repeatable || booking.wasUsed)
        throw booking.explain(await withFirstOpenDay(error));
      // The change may have been made. The dialog closes and the screen reloads, so that the user sees the result
      // before retrying.
      notice('out', t('Error'), explain(error));
    }
  };
  let attempt = Promise.resolve();
  if (await ask(title, content, action, () => (attempt = submit()))) return true;
  booking.isClosed = true;
  if (!booking.wasUsed) return false;
  // Closing the dialog does not stop a command that is in flight.
  await attempt.catch(() => notice('out', title, booking.outcome()));
  return true;
}

/**
 * As `edit`, for a form whose `save` moves money through `book`. The form stays open until the outcome is known.
 * @template {Record<string, Field<unknown>>} Fields @param {string} title @param {Fields} fields
 * @param {(values: Values<Fields>, book: import('./booking.js').Book) => unknown} save
 * @param {Wording & {check?: () => Promise<void>, answers?: string[]}} [options] for `answers`, see Booking
 */
export function editMoney(title, fields, save, options) {
  const booking = new Booking(options?.answers);
  return edit(title, fields, values => save(values, booking.begin()), { ...options, booking });
}

/** Disables or enables the controls in a part of a form. @param {HTMLElement} part @param {boolean} isLocked */
function lock(part, isLocked) {
  for (const control of part.querySelectorAll('input, select, textarea')) control.toggleAttribute('disabled', isLocked);
  // Enter must still submit the form.
  if (isLocked)
    /** @type {HTMLElement | null | undefined} */ (part.closest('form')?.querySelector('button.main'))?.focus();
}

/**
 * Edits a record that colleagues may change meanwhile. `save` gets the current record, and its current values for the
 * fields that the user has not edited. Returns false if the screen needs no reload.
 * @template Stored @template {Record<string, Field<unknown>>} Fields
 * @param {string} title @param {Stored} seen @param {() => Promise<NoInfer<Stored>>} read gets the current record
 * @param {(record: Stored) => Fields | Promise<Fields>} fieldsOf
 * @param {(values: Values<Fields>, current: Stored, version?: string) => unknown} save
 * @param {Wording & {together?: boolean | RegExp[], version?: () => Promise<string | undefined>}} [options] For
 *   `together`, see fieldMerger. `version` reads the version that `save` gets.
 */
export async function editRecord(title, seen, read, fieldsOf, save, { together, version, ...wording } = {}) {
  const fields = await fieldsOf(seen);
  const merge = fieldMerger(valuesOf(fields), together);
  let wasSubmitted = false;
  const submit = async (/** @type {Values<Fields>} */ typed) => {
    wasSubmitted = true;
    const versionRead = await version?.();
    const current = await read();
    const stored = await fieldsOf(current);
    for (const name in fields) requireUnchanged(fields[name].currency, stored[name]?.currency);
    await save(
      merge(typed, valuesOf(stored), name => wordsIn(stored[name].element)),
      current,
      versionRead,
    );
  };
  await edit(title, fields, typed => retryOnConflict(() => submit(typed)), { ...wording, repeatable: true });
  return wasSubmitted;
}

/** @template T @param {T} seen @param {T} current */
export function requireUnchanged(seen, current) {
  if (!same(seen, current))
    throw new Error(
      t('A colleague has just changed this, so your change was not saved. Reload the page, then try again.'),
    );
}

/**
 * Applies one user's edit to the current record. It fails if another user has changed one of the same fields meanwhile.
 * @template {object} T @param {T} seen @param {Partial<T>} edited @param {T} current @returns {T}
 */
export function merged(seen, edited, current) {
  const result = { ...current };
  for (const key of /** @type {(keyof T)[]} */ (Object.keys(edited))) {
    if (same(edited[key], seen[key])) continue;
    if (!same(current[key], edited[key])) requireUnchanged(seen[key], current[key]);
    Object.assign(result, { [key]: edited[key] });
  }
  return result;
}

/**
 * For a command that keeps the fields that it does not name, so that another admin's change stays.
 * @template {object} T
 * @param {Record<string, unknown>} seen
 * @param {T} values
 */
export const onlyChanged = (seen, values) =>
  /** @type {Partial<T>} */ (Object.fromEntries(Object.entries(values).filter(([key, value]) => value !== seen[key])));
