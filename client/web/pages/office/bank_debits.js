// Dismisses the debits of a statement that fit nothing, and reopens closed debits.
import { el } from '../all/dom.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { dayNamed } from './closing.js';
import { ListState, h, heading, rowAction, runTask, section, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();

/**
 * The ledger does not store the words of these debits, so the dialog shows them from the file.
 * @param {Api['BankPreviewLine'][]} lines @returns {Promise<boolean>} whether they are dismissed
 */
export async function dismissUnmatched(lines) {
  const rows = lines.map(({ id, date, amount, name, text, extra_text }) =>
    el(
      'li',
      [t('Bank line {0}', id), dayNamed(date), money(amount, true), name, text, extra_text].filter(Boolean).join(', '),
    ),
  );
  const content = [el('p', t('If one of them is a payout or a refund, book it first.')), el('ul', ...rows)];
  if (!(await confirmed(t('Dismiss these lines?'), content, t('Dismiss the lines')))) return false;
  await runTask('/api/ledger/bank/lines/dismiss', { lines: lines.map(line => line.id) });
  return true;
}

/** @param {number} line */
export async function reopen(line) {
  await gavel.command('/api/ledger/bank/lines/reopen', { line });
  notice('lead', t('Reopened a bank line'), t('Bank line {0}', line));
}

/** @returns {Promise<Draw>} */
export async function closedDebitsScreen() {
  const { lines } = await runTask('/api/ledger/bank/lines/closed', {});
  const nameOf = (/** @type {Api['ClosedDebit']} */ line) => t('Bank line {0}', line.id);
  return () => [
    heading(t('Closed debits'), h('a', { href: '#/books/bank/lines' }, t('Open bank lines'))),
    section(
      t('Money out'),
      list.search(t('Search')),
      h('p.cap', null, t('A closed line has no name or text. To see them, import its file again.')),
      list.paged(
        lines.filter(line => list.matches(nameOf(line), money(line.amount, true), ...line.documents)),
        some =>
          table(
            t('Closed debits'),
            some,
            [
              [t('Booking date'), line => [dayNamed(line.date), h('span.cap', null, nameOf(line))]],
              [t('Status'), line => (line.state === 'dismissed' ? t('Dismissed') : t('Its booking was reversed'))],
              [t('Documents'), line => line.documents.join(', ')],
              [t('Amount'), line => money(line.amount, true), 'num fig'],
              ['', line => rowAction(t('Reopen'), nameOf(line), () => reopen(line.id)), 'num'],
            ],
            { props: line => ({ key: line.id }), empty: t('No debit is dismissed or reversed.') },
          ),
      ),
    ),
  ];
}
