// The closing date of the books, and the checks of a payment's date.
import { el } from '../all/dom.js';
import { confirmed, explain, gavel } from '../all/site.js';
import { day, money, t } from '../all/words.js';
import { calendarDay, doubleCheck, edit, text } from './forms.js';
import { action, h, runTask, section } from './view.js';

/** @import { Field } from './forms.js' @import { Api } from '../all/words.js' */

/** @param {string} date such as 2026-12-31 */
export const dayNamed = date => day(new Date(`${date}T12:00`));

/** @param {string} firstOpenDay */
export const movedNote = firstOpenDay => t('The period is closed, so the booking date is {0}.', dayNamed(firstOpenDay));

/** @param {string} saleDay */
export const earlyNote = saleDay => t('This date is before the sale on {0}.', dayNamed(saleDay));

export const readClosedPeriod = () => gavel.get('/api/ledger/closing-date');

/** @param {Api['DocumentSummary']} one @param {number} [chosen] in an earlier dialog @returns {Field<number>} */
export function paymentDay({ sale_day }, chosen) {
  const field = calendarDay(t('Date, if not today'), chosen);
  const check = async () => {
    if (field.read() && field.read() !== chosen && new Date(field.read()).toLocaleDateString('sv') < sale_day)
      await doubleCheck(earlyNote(sale_day));
  };
  return { ...field, check };
}

/** @param {string} last_day */
async function readOpenWork(last_day) {
  const { bank_lines, payout_runs, uninvoiced } = await gavel.get('/api/ledger/open-work', { last_day });
  return [
    ...bank_lines.map(one => t('Open bank lines: {0}, for {1}', one.count, money(one.amount, true))),
    ...payout_runs.map(one => t('Payout run {0} is not confirmed: {1}', one.run, money(one.total, true))),
    ...uninvoiced.map(one => t('Not invoiced in {0}: {1}', one.sale, one.problem || money(one.amount, true))),
  ];
}

/** If the user declines, the form stays open. @param {string} lastDay */
async function confirmOpenWork(lastDay) {
  // A sale that does not respond must not prevent the closing.
  const items = await readOpenWork(lastDay).catch(error => [`${t('Error')}: ${explain(error)}`]);
  const content = [
    el('ul', ...items.map(item => el('li', item))),
    el('p', t('If you finish this work later, it is booked after the closing date.')),
  ];
  if (items.length && !(await confirmed(t('This period has open work'), content, t('Close the period anyway'))))
    throw new Error(t('The period was not closed.'));
}

/** @param {string} seen the closing date that the page shows */
const editClosingDate = seen =>
  edit(
    t('Set the closing date'),
    { last_day: text(t('Last closed day (empty: none)'), seen, { type: 'date' }) },
    async ({ last_day }) => {
      if (last_day < seen) await doubleCheck(t('This reopens closed days, so their totals can change.'));
      if (last_day > seen) await confirmOpenWork(last_day);
      await runTask('/api/ledger/closing-date', { last_day, seen });
    },
    { about: t('Choose a day before today. No new entry can have that date or an earlier one.') },
  );

/** @param {Api['ClosedPeriod']} closed */
export const closingSection = ({ last_day }) =>
  section(
    t('Closing date'),
    action(t('Set the closing date'), () => editClosingDate(last_day)),
    h('p', null, last_day ? t('The books are closed through {0}.', dayNamed(last_day)) : t('No period is closed.')),
  );
