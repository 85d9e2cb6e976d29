// The answers about a bank's files: those that the ledger stores, and those that this browser has saved.
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { action, facts, section } from './view.js';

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

/** Below feature level 7, the ledger stores no layouts. @param {Api['BankPreview']} preview @param {Answers} answers */
export function saveInBrowser(preview, { columns, date_order, decimal_mark }) {
  const answers = { columns, date_order, decimal_mark };
  if (hasAny(answers)) localStorage.setItem(storageKey(preview), JSON.stringify(answers));
}

/**
 * The saved answers that the stored layout leaves open. The keys of booked lines depend on them, also in the bank's
 * other accounts, so they stay after the ledger has stored them for one.
 * @param {Api['BankPreview']} preview @returns {Answers | undefined}
 */
export function savedInBrowser(preview) {
  const saved = JSON.parse(localStorage.getItem(storageKey(preview)) ?? '{}');
  const open = (/** @type {keyof Answers} */ name) => (preview.layout?.[name].length ? undefined : saved[name]);
  const answers = {
    columns: open('columns') ?? [],
    date_order: open('date_order') ?? '',
    decimal_mark: open('decimal_mark') ?? '',
  };
  return hasAny(answers) ? answers : undefined;
}

/** @param {Api['BankLayout']} layout @returns {[string, string][]} */
function answersOf(layout) {
  const header = (/** @type {number} */ column) => layout.headers[column - 1] || column;
  const words = (/** @type {Api['BankWord'][]} */ list) =>
    list.map(one => `${header(one.column)}: ${one.word}`).join(', ');
  const columns = layout.columns.map(mapping => {
    const [column, field, debit] = mapping.split(/[=:]/);
    return `${header(Number(column))}: ${fieldNames()[field]}${debit ? ` (${t('Money out')}: ${debit})` : ''}`;
  });
  return [
    [t('Columns'), columns.join(', ')],
    [t('Currency'), layout.currency],
    [t('Read dates as'), DATE_ORDERS[layout.date_order]],
    [t('Read amounts as'), decimalMarks()[layout.decimal_mark]],
    [t('Character encoding'), layout.encoding],
    [t('Confirmed words'), words(layout.booked_words)],
    [t('Words that mark no debit'), words(layout.credit_words)],
  ];
}

/** @param {Api['BankPreview']} preview @param {() => Promise<unknown>} onForgotten */
export function storedLayout(preview, onForgotten) {
  const { layout } = preview;
  if (!layout) return null;
  const answers = answersOf(layout).filter(([, value]) => value);
  const forget = async () => {
    const about = el('p', t('Gavel will ask about this bank’s files again. The payments stay booked.'));
    if (!(await confirmed(t('Stored layout'), [about], t('Forget')))) return false;
    await gavel.command('/api/ledger/bank/layouts/forget', { id: layout.id });
    localStorage.removeItem(storageKey(preview));
    await onForgotten();
    return false;
  };
  return answers.length > 0 && section(t('Stored layout'), action(t('Forget this layout'), forget), facts(answers));
}
