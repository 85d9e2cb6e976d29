// The accountant's reports, on the screen and as files.
import { url } from '../all/config.js';
import { gavel } from '../all/site.js';
import { money, t } from '../all/words.js';
import { ListState, h, heading, screen, table } from './view.js';

/** @import { Draw, View } from './view.js' @import { Api } from '../all/words.js' */

/** @returns {Record<string, string>} */
const titles = () => ({
  takings: t('Takings'),
  tax: t('Tax by code'),
  'open-items': t('Open items'),
  consignors: t('Money held for consignors'),
});

/** @returns {Record<string, string>} */
const headings = () => ({
  method: t('Payment method'),
  cashier: t('Cashier'),
  received: t('Money in'),
  returned: t('Refunded or reversed'),
  takings: t('Takings'),
  paid_out: t('Paid out'),
  net: t('Net change'),
  supply_code: t('Supply code'),
  tax_code: t('Tax code'),
  treatment: t('Tax treatment'),
  base: t('Tax base'),
  tax: t('Tax'),
  document: t('Document'),
  date: t('Date'),
  due: t('Due date'),
  party: t('Name'),
  buyer_owes: t('Buyer owes'),
  owed_to_consignor: t('Owed to consignor'),
  consignor: t('Consignor'),
  party_id: 'ID',
  unsettled: t('Not settled'),
  settled: t('Settled, not paid out'),
  held: t('Total'),
  payout_run: t('Open payout run'),
  waits_for_run: t('Waits for run'),
});

/** Any other text, such as the name of a tax treatment, stays as it is. @returns {Record<string, Record<string, string>>} */
export const cellWords = () => ({
  method: {
    bank: t('Bank transfer'),
    cash: t('Cash'),
    'card online': t('Card, online'),
    'card terminal': t('Card terminal'),
    cheques: t('Cheque'),
  },
  supply_code: { taxed: t('Taxed'), margin: t('Margin scheme'), untaxed: t('No tax') },
  consignor: { '(no seller)': t('No consignor') },
});

/** @typedef {{from?: string, until?: string}} Period */

/** The days that the user has chosen for each report. @type {Record<string, Period>} */
const periods = {};
let splitsTax = false;

function treatmentSwitch() {
  const onChange = () => {
    splitsTax = !splitsTax;
    void screen.reload();
  };
  return h(
    'label.check',
    null,
    h('input', { type: 'checkbox', checked: splitsTax, onChange }),
    t('Split by tax treatment'),
  );
}

/** @param {string} name @returns {Period} */
function usualPeriod(name) {
  const until = new Date().toLocaleDateString('sv');
  if (name === 'tax') return { from: `${until.slice(0, 8)}01`, until };
  return name === 'takings' ? { from: until, until } : { until };
}

/** @param {string} name @param {Record<string, string>} period */
function periodForm(name, period) {
  const onSubmit = (/** @type {Event & {currentTarget: HTMLFormElement}} */ event) => {
    event.preventDefault();
    const days = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(event.currentTarget)));
    periods[name] = days.from > days.until ? { from: days.until, until: days.from } : days;
    void screen.reload();
  };
  return h(
    'form.line.period',
    { onSubmit, key: JSON.stringify(period) },
    Object.entries(period).map(([key, defaultValue]) =>
      h(
        'label',
        null,
        h('span', null, key === 'from' ? t('First day') : t('Last day')),
        h('input', { type: 'date', name: key, defaultValue, required: true, min: '2000-01-01', max: '2099-12-31' }),
      ),
    ),
    h('button', null, t('Show')),
  );
}

/** @param {string} title @param {Api['ReportTable']} report @param {Api['ReportRow'][]} rows */
function reportTable(title, { columns, totals }, rows) {
  const words = cellWords();
  const cell = (/** @type {Api['ReportRow']} */ row, /** @type {number} */ i) => {
    const text = row.texts[i];
    const shown =
      i < row.texts.length ? (words[columns[i]]?.[text] ?? text) : money(row.amounts[i - row.texts.length], true);
    return totals.includes(row) && (!i || shown) ? h('b', null, i ? shown : t('Total')) : shown;
  };
  /** @type {[string, (row: Api['ReportRow']) => View, string?][]} */
  const shown = columns.map((key, i) => [
    headings()[key],
    row => cell(row, i),
    i < rows[0]?.texts.length ? undefined : 'num fig',
  ]);
  return table(title, [...rows, ...totals], shown, { empty: t('There is nothing to report for these dates.') });
}

/** @returns {Promise<Draw>} */
export async function reportScreen(name = 'takings') {
  const period = periods[name] ?? usualPeriod(name);
  const path = /** @type {const} */ (`/api/ledger/reports/${encodeURIComponent(name)}`);
  const by_treatment = name === 'tax' && splitsTax;
  const report = await gavel.get(path, { ...period, by_treatment });
  const list = new ListState();
  return () => [
    heading(
      titles()[name],
      h('a', { href: '#/books' }, t('Books')),
      ['xlsx', 'csv', 'pdf'].map(format =>
        h(
          'a.button',
          {
            href: url(
              `${path}/file?${new URLSearchParams({ ...period, format, ...(by_treatment && { by_treatment: 'true' }) })}`,
            ),
          },
          format.toUpperCase(),
        ),
      ),
    ),
    h(
      'nav.tabs',
      { 'aria-label': t('Reports') },
      Object.entries(titles()).map(([key, title]) =>
        h('a', { href: `#/books/reports/${key}`, 'aria-current': key === name ? 'page' : undefined }, title),
      ),
    ),
    periodForm(name, period),
    name === 'tax' && treatmentSwitch(),
    list.paged(report.rows, rows => reportTable(titles()[name], report, rows)),
    name === 'tax' &&
      report.rows.some(row => row.texts[1].startsWith('input-')) &&
      h('p.quiet', null, t('The total tax base counts only sales. The total tax is after deducting input tax.')),
  ];
}
