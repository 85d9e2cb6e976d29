// The lines that imports of bank statements have left open.
import { el } from '../all/dom.js';
import { ask, confirmed, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { reasonText } from './bank.js';
import { markAdvance } from './bank_debits.js';
import { dayNamed, movedNote } from './closing.js';
import { choice, edit, text } from './forms.js';
import { invoicePicker } from './invoice_picker.js';
import { ListState, action, h, heading, rowAction, runTask, screen, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['OpenBankLine']} Line */

const BOOK = '/api/ledger/bank/lines/book';
const list = new ListState();

const isDebit = (/** @type {Line} */ line) => line.amount.minor < 0;
const dismissalNote = () =>
  t('A debit can fit by its name or amount alone. If it is something else, such as a wage, dismiss it.');
const nameOf = (/** @type {Line} */ line) => t('Bank line {0}', line.id);
const summaryOf = (/** @type {Line} */ line) =>
  [money(line.amount, true), dayNamed(line.date), line.name, line.text].filter(Boolean).join(', ');

/** What the line can be booked as. @param {Line} line @returns {Record<string, string>} */
const kindsOf = line => ({
  ...(isDebit(line)
    ? {
        payout: t('Payout to a consignor'),
        refund: t('Refund to a buyer'),
        reversal: t('Returned payment'),
        run: t('Confirmation of a whole payout run'),
      }
    : {
        payment: t('Payment from a buyer'),
        reversal: t('Returned payout or refund'),
        refund: t('Repayment from a consignor'),
      }),
  link: t('Already recorded: books no money'),
});

/** @param {Line} line @returns {string[]} */
const notesOf = line =>
  [
    isDebit(line) && line.reason === 'returned'
      ? t('The bank returned this transfer. If its credit is still open, book that first.')
      : line.reason !== 'assigned' && reasonText(line.reason),
    line.is_unmatched_debit && t('It fits nothing in the books. To see its name and text, import its file again.'),
    line.has_unknown_word && t('Its row had an unknown word. Check that the money has arrived.'),
    line.fee > 0 && t('The bank’s fee of {0} is not booked.', money({ ...line.amount, minor: line.fee }, true)),
    line.book_as === 'payout' &&
      line.documents.some(one => one.amount > one.open) &&
      t('This is more than is due, so the consignor will owe you the rest.'),
    line.moved_to && movedNote(line.moved_to),
  ].flatMap(note => note || []);

/** @param {Line} line @returns {string[]} */
const documentsOf = line => [
  ...line.runs.map(run => t('Payout run {0}', run)),
  ...line.documents.map(one => `${one.invoice}, ${one.buyer}`),
  ...(line.documents.length ? [] : line.people),
];

/**
 * Shows exactly what will be booked. The server refuses it if the books have changed since.
 * @param {Line} plan @param {{book_as?: string, documents?: string[]}} chosen
 */
async function confirmPlan(plan, chosen = {}) {
  const content = [
    el('p', summaryOf(plan)),
    el('p', el('b', kindsOf(plan)[plan.book_as])),
    ...[...documentsOf(plan), ...notesOf(plan)].map(note => el('p', note)),
  ];
  await ask(nameOf(plan), content, t('Confirm'), async () => {
    await runTask(BOOK, { ...chosen, line: plan.id, confirm: plan.fingerprint });
    notice('lead', t('Booked'), summaryOf(plan));
  });
}

/** @param {Line} line @param {Api['BankOpenInvoice'][]} invoices */
async function assign(line, invoices) {
  const typed = text(
    t('Invoices or settlements, separated by commas'),
    line.documents.map(one => one.invoice).join(', '),
  );
  const isSure = line.book_as || line.documents.length === 1;
  const documents = isDebit(line)
    ? {
        ...typed,
        read: () =>
          typed
            .read()
            .split(/[\s,]+/)
            .filter(Boolean),
      }
    : invoicePicker({ ...line, invoices: line.documents, status: isSure ? 'suggestion' : 'unmatched' }, invoices);
  const kinds = Object.entries({ ...(isDebit(line) && { '': t('Choose…') }), ...kindsOf(line) });
  /** @type {Parameters<typeof confirmPlan> | undefined} */
  let next;
  await edit(
    nameOf(line),
    { book_as: choice(t('Book as'), kinds, line.book_as || kinds[0][0]), documents },
    async chosen => (next = [await runTask(BOOK, { ...chosen, line: line.id }), chosen]),
    {
      about: el(
        'div',
        el('p', summaryOf(line)),
        isDebit(line) && line.documents.length > 0 && el('p', dismissalNote()),
      ),
      action: t('Preview'),
      repeatable: true,
    },
  );
  return next ? confirmPlan(...next) : false;
}

/** @param {Line[]} chosen @param {boolean} [in_bulk] the user has not ticked each line, so debits that fit stay open */
async function dismiss(chosen, in_bulk = false) {
  const lines = chosen.filter(line => !in_bulk || !isDebit(line) || line.is_unmatched_debit);
  const skipped = chosen.length - lines.length;
  const skipNote = skipped > 0 && t('Debits that stay open because they fit something: {0}.', skipped);
  if (!lines.length) throw new Error(skipNote || t('No open line is selected.'));
  const debits = lines.filter(isDebit).length;
  const isSingle = lines.length === 1;
  const content = [
    !in_bulk && el('ul', ...lines.map(line => el('li', `${nameOf(line)}, ${summaryOf(line)}`))),
    el(
      'p',
      t(
        'Credits: {0}. Debits: {1}. They close without a booking, and no import reopens them.',
        lines.length - debits,
        debits,
      ),
    ),
    debits > 0 && el('p.wrong', t('If a dismissed debit was a payout, a run can pay that consignor again.')),
    skipNote && el('p', skipNote),
  ];
  const [question, answer] = isSingle
    ? [t('Dismiss this line?'), t('Dismiss the line')]
    : [t('Dismiss these lines?'), t('Dismiss the lines')];
  if (!(await confirmed(question, content, answer))) return false;
  const { dismissed } = await runTask('/api/ledger/bank/lines/dismiss', { lines: lines.map(line => line.id), in_bulk });
  notice('lead', t('Dismissed bank lines'), String(dismissed.length));
  return true;
}

/** @param {Line[]} lines */
const dismissOlder = lines =>
  edit(
    t('Dismiss older lines'),
    { before: text(t('All lines before this day'), '', { type: 'date', required: '' }) },
    ({ before }) =>
      dismiss(
        lines.filter(line => line.date < before),
        true,
      ),
    { action: t('Preview') },
  );

/** @param {Line[]} lines @param {Api['BankOpenInvoice'][]} invoices @param {Set<Line>} selected */
function linesTable(lines, invoices, selected) {
  const box = (/** @type {Line} */ line) =>
    h('input', {
      type: 'checkbox',
      'aria-label': t('Select bank line {0}', line.id),
      checked: selected.has(line),
      onChange() {
        if (!selected.delete(line)) selected.add(line);
        screen.draw();
      },
    });
  return table(
    t('Open bank lines'),
    lines,
    [
      [t('Booking date'), line => [dayNamed(line.date), h('span.cap', null, nameOf(line))]],
      [t('Name'), line => [line.name, line.text && h('span.cap', null, line.text)]],
      [t('Amount'), line => money(line.amount, true), 'num fig'],
      [
        t('Suggestion'),
        line => [
          kindsOf(line)[line.book_as] ?? status('out', t('Not assigned')),
          notesOf(line).map(note => h('span.cap', null, note)),
          isDebit(line) &&
            h(
              'div',
              null,
              rowAction(t('Dismiss the line'), nameOf(line), () => dismiss([line])),
            ),
        ],
      ],
      [t('Documents'), line => documentsOf(line).map(name => h('div', null, name))],
      [t('Select'), box],
      [
        '',
        line => [
          line.book_as &&
            h(
              'div',
              null,
              rowAction(t('Confirm'), nameOf(line), () => confirmPlan(line)),
            ),
          h(
            'div',
            null,
            rowAction(t('Assign'), nameOf(line), () => assign(line, invoices)),
          ),
          isDebit(line) &&
            h(
              'div',
              null,
              rowAction(t('Mark as an advance'), nameOf(line), () => markAdvance(line.id, summaryOf(line))),
            ),
        ],
      ],
    ],
    { name: 'table.data.transfers', props: line => ({ key: line.id }) },
  );
}

/** @returns {Promise<Draw>} */
export async function bankLinesScreen() {
  const { lines, open_invoices } = await runTask('/api/ledger/bank/lines/review', {});
  /** @type {Set<Line>} */
  const selected = new Set();
  return () => {
    const [filters, rows] = list.filtered(
      lines.filter(line => list.matches(nameOf(line), line.name, line.text, ...documentsOf(line))),
      [
        [t('All'), () => true],
        [t('Money out'), isDebit],
        [t('Money in'), line => !isDebit(line)],
      ],
    );
    return [
      heading(
        t('Open bank lines'),
        h('a', { href: '#/books' }, t('Books')),
        h('a.button', { href: '#/books/bank/closed' }, t('Closed debits')),
        h('a.button', { href: '#/books/bank' }, t('Import a bank statement')),
      ),
      lines.length
        ? section(
            t('Transfers'),
            [
              list.search(t('Search')),
              action(t('Dismiss the selected lines'), () => dismiss(rows.filter(line => selected.has(line)))),
              action(t('Dismiss older lines'), () => dismissOlder(lines)),
            ],
            h(
              'p.cap',
              null,
              t('Payout runs omit the settlements that an open debit fits. A debit that fits nothing stops all runs.'),
              ' ',
              dismissalNote(),
            ),
            filters,
            h(
              'div.bank',
              null,
              list.paged(rows, some => linesTable(some, open_invoices, selected)),
            ),
          )
        : h('p', null, status('lead', t('No bank line is open.'))),
    ];
  };
}
