// The closing date of the books.
import { gavel } from '../all/site.js';
import { day, t } from '../all/words.js';
import { edit, text } from './forms.js';
import { action, h, runTask, section } from './view.js';

/** @import { Api } from '../all/words.js' */

/** @param {string} date such as 2026-12-31 */
export const dayNamed = date => day(new Date(`${date}T12:00`));

/** @param {string} firstOpenDay */
export const movedNote = firstOpenDay => t('The period is closed, so the booking date is {0}.', dayNamed(firstOpenDay));

/** @param {string} saleDay */
export const earlyNote = saleDay => t('This date is before the sale on {0}.', dayNamed(saleDay));

export const readClosedPeriod = () => gavel.get('/api/ledger/closing-date');

/** @param {string} seen the closing date that the page shows */
const editClosingDate = seen =>
  edit(
    t('Set the closing date'),
    { last_day: text(t('Last closed day (empty: none)'), seen, { type: 'date' }) },
    ({ last_day }) => runTask('/api/ledger/closing-date', { last_day, seen }),
    { about: t('Choose a day before today. No new entry can have that date or an earlier one.') },
  );

/** @param {Api['ClosedPeriod']} closed */
export const closingSection = ({ last_day }) =>
  section(
    t('Closing date'),
    action(t('Set the closing date'), () => editClosingDate(last_day)),
    h('p', null, last_day ? t('The books are closed through {0}.', dayNamed(last_day)) : t('No period is closed.')),
  );
