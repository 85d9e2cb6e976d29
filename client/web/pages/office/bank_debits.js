// Dismisses the debits of a statement that fit nothing, marks advances, and reopens closed debits.
import { el } from '../all/dom.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { dayNamed } from './closing.js';
import { edit } from './forms.js';
import { personChoice } from './parties.js';
import { ListState, h, heading, rowAction, runTask, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();

/**
 * The ledger does not store the words of these debits, so the dialog shows them from the file.
 * @param {Api['BankPreviewLine'][]} lines @param {Api['BankPreviewLine'][]} byAmount those that stay open, because
 *   they fit only an amount. One of them may be an advance to someone else.
 * @returns {Promise<boolean>} whether they are dismissed
 */
export async function dismissUnmatched(lines, byAmount) {
  /** @param {Api['BankPreviewLine']} line */
  const row = ({ id, date, amount, name, text, extra_text }) =>
    el(
      'li',
      [t('Bank line {0}', id), dayNamed(date), money(amount, true), name, text, extra_text].filter(Boolean).join(', '),
    );
  const content = [
    el('p', t('These debits fit nothing in the books. No payout run is possible while they are open.')),
    el('ul', ...lines.map(row)),
    el('p', t('If one of them is a payout, an advance or a refund, keep them open and finish that one first.')),
    byAmount.length > 0 && el('p', t('Debits that fit only an amount, and stay open: {0}.', byAmount.length)),
    byAmount.length > 0 && el('ul', ...byAmount.map(row)),
  ];
  if (!(await confirmed(t('Dismiss these lines?'), content, t('Dismiss the lines'), t('Keep them open')))) return false;
  await runTask('/api/ledger/bank/lines/dismiss', { lines: lines.map(line => line.id), in_bulk: true });
  return true;
}

/** @param {number} line @param {string} summary */
export const markAdvance = async (line, summary) =>
  edit(
    t('Mark as an advance'),
    { person: await personChoice(t('Consignor'), one => one.state === 'active', [['', t('Choose…')]]) },
    async ({ person }) => {
      if (!person) throw new Error(t('Choose the consignor.'));
      await runTask('/api/ledger/bank/lines/advance', { line, person: Number(person) });
      notice('lead', t('Marked an advance'), summary);
    },
    {
      about: el('div', el('p', summary), el('p', t('Payout runs omit this person’s settlements until you book it.'))),
      repeatable: true,
    },
  );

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
        lines.filter(line => list.matches(nameOf(line), money(line.amount, true), ...line.documents, ...line.equals)),
        some =>
          table(
            t('Closed debits'),
            some,
            [
              [t('Booking date'), line => [dayNamed(line.date), h('span.cap', null, nameOf(line))]],
              [t('Status'), line => (line.state === 'dismissed' ? t('Dismissed') : t('Its booking was reversed'))],
              [
                t('Documents'),
                line => [
                  line.documents.join(', '),
                  line.equals.length > 0 &&
                    h('div', null, status('watch', t('Same amount as {0}', line.equals.join(', ')))),
                ],
              ],
              [t('Amount'), line => money(line.amount, true), 'num fig'],
              ['', line => rowAction(t('Reopen'), nameOf(line), () => reopen(line.id)), 'num'],
            ],
            { props: line => ({ key: line.id }), empty: t('No debit is dismissed or reversed.') },
          ),
      ),
    ),
  ];
}
