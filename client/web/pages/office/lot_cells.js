// The cells of the lot table, which staff edit in place.
import { changeWarning } from '../all/changes.js';
import { t } from '../all/words.js';
import { amountText, edit, minorIn, reason } from './forms.js';
import { needsReason, saveLot } from './lot_form.js';
import { h, report, screen } from './view.js';

/** @import { Lot, Sale } from './data.js' @import { View } from './view.js' @import { Api } from '../all/words.js' */
/**
 * @typedef {object} Column
 * @property {string} label
 * @property {(terms: Api['LotTerms']) => string} show
 * @property {(typed: string) => Partial<Api['LotTerms']>} read
 */

/** Cells are saved one at a time. */
let saving = Promise.resolve();
/** @type {WeakMap<Element, ReturnType<typeof changeWarning>>} */
const warnings = new WeakMap();

/**
 * `data-shown` has the stored value that the user last saw in the cell.
 * @param {Sale} sale @param {Lot} lot @param {Column} column @param {HTMLInputElement} input
 */
async function commit(sale, lot, { label, show, read }, input) {
  const [typed, { number }] = [input.value, lot.terms];
  if (typed === input.dataset.shown) return;
  const change = read(typed);
  const warn = warnings.get(input) ?? changeWarning();
  warnings.set(input, warn);
  const save = async (/** @type {Lot} */ current, why = '') => {
    const stored = show(current.terms);
    warn([input.dataset.shown, typed].includes(stored) ? [] : [`${label}: ${stored || '–'}`]);
    lot.terms = await saveLot(sale, current, change, why);
  };
  const current = await sale.current(lot);
  if (!needsReason(current)) await save(current);
  else if (
    !(await edit(t('Lot {0}', number), { why: reason() }, async ({ why }) => save(await sale.current(lot), why)))
  )
    throw new Error(t('Not saved'));
  input.dataset.shown = show(lot.terms);
  if (input.value === typed) input.value = input.dataset.shown;
  if (lot.terms.number !== number) await screen.reload();
}

/** A redraw must not replace what the user is typing, or what could not be saved. @param {string} shown */
const showUnlessEdited = shown => (/** @type {HTMLInputElement | null} */ input) => {
  if (!input || input === document.activeElement || input.value !== (input.dataset.shown ?? '')) return;
  if (input.dataset.shown !== shown) input.value = input.dataset.shown = shown;
};

/** @param {string} element @param {Sale} sale @param {Lot} lot @param {Column} column */
function cell(element, sale, lot, column) {
  const mark = (/** @type {HTMLInputElement} */ input) =>
    (input.dataset.unsaved = String(input.value !== input.dataset.shown));
  const submit = (/** @type {HTMLInputElement} */ input) => {
    input.dataset.unsaved = 'saving';
    saving = saving
      .then(() => commit(sale, lot, column, input))
      .then(
        () => {
          input.removeAttribute('aria-invalid');
          // The user may have typed again during the save.
          if (mark(input) === 'true' && input !== document.activeElement) submit(input);
        },
        error => {
          input.setAttribute('aria-invalid', 'true');
          mark(input);
          report(error);
        },
      )
      .then(screen.draw);
  };
  /** @typedef {KeyboardEvent & {currentTarget: HTMLInputElement}} CellEvent */
  return h(element, {
    // The table's columns depend on the lots, so another column can take this place.
    key: column.label,
    'aria-label': `${column.label}, ${t('Lot {0}', lot.terms.number)}`,
    ref: showUnlessEdited(column.show(lot.terms)),
    onInput(/** @type {CellEvent} */ { currentTarget: input }) {
      input.removeAttribute('aria-invalid');
      mark(input);
    },
    // Leaving a refused cell must not count as submitting it again.
    onChange(/** @type {CellEvent} */ { currentTarget: input }) {
      if (input.dataset.unsaved === 'true' && !input.hasAttribute('aria-invalid')) submit(input);
    },
    onKeyDown(/** @type {CellEvent} */ event) {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      if (event.currentTarget.dataset.unsaved === 'true') submit(event.currentTarget);
    },
  });
}

/** An invisible copy of the title gives the field its height. @param {Sale} sale @param {Lot} lot */
export const titleCell = (sale, lot) =>
  h(
    'div.lot-title.serif',
    { 'data-title': lot.terms.title },
    cell('textarea', sale, lot, {
      label: t('Title'),
      show: terms => terms.title,
      read(typed) {
        if (!typed.trim()) throw new Error(t('A lot needs a title.'));
        return { title: typed.replaceAll('\n', ' ').trim() };
      },
    }),
  );

/**
 * @param {Sale} sale @param {string} label @param {'estimate_low' | 'estimate_high' | 'reserve' | 'start_price' | 'fair_value'} key
 * @returns {[string, (lot: Lot) => View, string]}
 */
export function amountColumn(sale, label, key) {
  const { currency } = sale;
  /** @type {Column} */
  const column = {
    label,
    show: terms => amountText(key === 'start_price' ? terms[key].minor : terms[key], currency),
    read(typed) {
      const minor = minorIn(label, typed, currency);
      return { [key]: key === 'start_price' ? { minor, currency } : minor };
    },
  };
  return [label, lot => cell('input.fig', sale, lot, column), 'num'];
}
