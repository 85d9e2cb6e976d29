// The answers about a bank's files: those that the ledger stores, and those that older releases saved in this browser.
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { action, facts, h, section } from './view.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {{columns: string[], date_order: string, decimal_mark: string}} Answers */

/** @type {Record<string, string>} */
export const DATE_ORDERS = { dmy: '31/12/26', mdy: '12/31/26', ymd: '26/12/31' };
/** @returns {Record<string, string>} */
export const decimalMarks = () => ({ point: '1,234.50', comma: '1.234,50', cents: t('123450 (in cents)') });

/** @returns {Record<string, string>} */
export const fieldNames = () => ({
  none: t('Do not import'),
  date: t('Booking date'),
  amount: t('Amount'),
  credit: t('Money in'),
  debit: t('Money out'),
  fee: t('Fee'),
  sign: t('Credit or debit mark'),
  currency: t('Currency'),
  name: t('Name'),
  text: t('Payment reference'),
  account: t('Your bank account'),
  balance: t('Account balance'),
  status: t('Status'),
});

/** @param {Api['BankPreview']} preview */
const storageKey = preview => `gavel-bank:${preview.columns.map(column => column.header).join()}`;

/** @param {Answers} answers */
const hasAny = ({ columns, date_order, decimal_mark }) => Boolean(columns.length || date_order || decimal_mark);

/** Whether two mappings set the same column, or a field that only one column can have. @param {string[]} pair */
function conflict(...pair) {
  const [one, other] = pair.map(mapping => mapping.replace(/=(debit|credit)/, '=amount').split(/[=:]/));
  return one[0] === other[0] || (one[1] === other[1] && !['text', 'none'].includes(one[1]));
}

/**
 * The saved answers that the stored layout leaves open. The keys of booked lines depend on them, also in the bank's
 * other accounts, so they stay after the ledger has stored them for one.
 * @param {Api['BankPreview']} preview @returns {Answers | undefined}
 */
export function savedInBrowser(preview) {
  const saved = JSON.parse(localStorage.getItem(storageKey(preview)) ?? '{}');
  const { layout } = preview;
  const isOpen = (/** @type {string} */ mapping) => !layout?.columns.some(stored => conflict(stored, mapping));
  const answers = {
    columns: (saved.columns ?? []).filter(isOpen),
    date_order: layout?.date_order ? '' : (saved.date_order ?? ''),
    decimal_mark: layout?.decimal_mark ? '' : (saved.decimal_mark ?? ''),
  };
  return hasAny(answers) ? answers : undefined;
}

/** @param {Answers & Partial<Api['BankLayout']>} layout @param {Api['BankPreview']} preview */
function answersOf(layout, preview) {
  const header = (/** @type {number} */ column) => preview.columns[column - 1]?.header || column;
  const words = (/** @type {Api['BankWord'][]} */ list = []) =>
    list.map(one => `${header(one.column)}: ${one.word}`).join(', ');
  const columns = layout.columns.map(mapping => {
    const [column, field, debit] = mapping.split(/[=:]/);
    return `${header(Number(column))}: ${fieldNames()[field]}${debit ? ` (${t('Money out')}: ${debit})` : ''}`;
  });
  /** @type {[string, string | undefined][]} */
  const all = [
    [t('Columns'), columns.join(', ')],
    [t('Currency'), layout.currency],
    [t('Read dates as'), DATE_ORDERS[layout.date_order]],
    [t('Read amounts as'), decimalMarks()[layout.decimal_mark]],
    [t('Character encoding'), layout.encoding],
    [t('Confirmed words'), words(layout.booked_words)],
    [t('Words that mark no debit'), words(layout.credit_words)],
  ];
  return all.filter(([, value]) => value);
}

/** @param {Api['BankPreview']} preview @param {() => Promise<unknown>} onForgotten */
export function storedLayout(preview, onForgotten) {
  const { layout } = preview;
  const answers = layout ? answersOf(layout, preview) : [];
  const saved = savedInBrowser(preview);
  if (!answers.length && !saved) return null;
  const forget = async () => {
    const about = el('p', t('Gavel will ask about this bank’s files again. The payments stay booked.'));
    if (!(await confirmed(t('Stored layout'), [about], t('Forget')))) return false;
    if (layout) await gavel.command('/api/ledger/bank/layouts/forget', { id: layout.id });
    localStorage.removeItem(storageKey(preview));
    await onForgotten();
    return false;
  };
  return section(
    t('Stored layout'),
    action(t('Forget this layout'), forget),
    answers.length > 0 && facts(answers),
    saved && [h('h3', null, t('Saved in this browser')), facts(answersOf(saved, preview))],
  );
}
