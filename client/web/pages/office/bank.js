// Imports a bank statement. The server matches the lines again after each change to a column or an assignment.
import { notice } from '../all/site.js';
import { asSentence, day, money, t } from '../all/words.js';
import { dismissUnmatched, markAdvance, reopen } from './bank_debits.js';
import { DATE_ORDERS, decimalMarks, fieldNames, savedInBrowser, storedLayout } from './bank_layout.js';
import { choice, edit, editMoney, required, text } from './forms.js';
import { earlyNote, movedNote, readClosedPeriod } from './closing.js';
import { encodingChoice } from './encodings.js';
import { base64Of } from './import.js';
import { invoicePicker } from './invoice_picker.js';
import { dropTarget, pickFiles } from './chosen_files.js';
import { ListState, action, h, heading, report, rowAction, runTask, screen, section, status, table } from './view.js';

/** @import { Body } from '../all/api.js' */
/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['BankPreviewLine']} Line */

const PATH = '/api/ledger/bank/import';
const MAX_FILE_BYTES = 24e6;
const NAME_AND_AMOUNT = 'name_and_amount';
const UNKNOWN_WORD = 'unknown_word';

/** @param {Line} line */
const statusOf = line =>
  ({
    match: status('lead', t('Matches')),
    suggestion: status('watch', t('Suggestion')),
    recorded: status('watch', t('Already recorded?')),
    unmatched: status('out', t('Not assigned')),
    imported: status('done', t('Imported')),
    debit: status(line.state === 'open' ? 'watch' : 'done', t('Money out')),
  })[line.status];

/** @param {Line} line */
const unknownWordsOf = line =>
  t('Gavel does not know what “{0}” means. Check that the money has arrived.', line.unknown_words);

/** Each unknown word has its own group, because one may mean booked and another pending. @param {Line} line */
const groupOf = line => (line.group === UNKNOWN_WORD ? `${line.group} ${line.unknown_words}` : line.group);

/** @param {string} reason */
export const reasonText = reason =>
  ({
    assigned: t('You assigned it.'),
    similar_number: t('The number is similar.'),
    replaced: t('This invoice replaces the named one.'),
    other_amount: t('The amount differs.'),
    already_paid: t('Nothing is due on this invoice.'),
    other_currency: t('The invoice is in another currency.'),
    name: t('The name is the same.'),
    amount: t('The amount is the same.'),
    typed: t('It resembles a typed payment. Confirming it books no money.'),
    other_statement: t('It resembles a line of another statement. Confirming it books no money.'),
    returned: t('The bank returned this transfer. If you have booked it, reverse it.'),
    reversed: t('Its payment was reversed.'),
    second_payment: t('The invoice already has such a payment. Confirm only a further one.'),
    name_and_amount: t('The name and the amount agree.'),
    dismissed: t('It was dismissed earlier.'),
    future_date: t('The date is in the future. Import it again on that day.'),
    equal_reversed: t('An equal payment was reversed.'),
    debited: t('A debit on this statement may take it back.'),
    other_payer: t('It names one buyer’s invoice, but comes from another buyer who owes this amount.'),
    several_buyers: t('Several buyers fit. Assign it to one.'),
    takes_back: t('This debit names an invoice. If it takes back a booked payment, reverse that payment.'),
    payout: t('It may be a payout.'),
    payout_amount: t('It has the amount of an unpaid settlement, which payout runs omit for now.'),
    advance: t('It is an advance.'),
    payout_returned: t('It names a payout. If the bank returned it, record that with the payout.'),
  })[reason];

/** Whether a line that imports do not book needs no more work. @param {Line} line */
const isFinished = line =>
  ['debit', 'unmatched'].includes(line.status) && line.reason !== 'reversed' && !['', 'open'].includes(line.state);

/** Whether an imported credit has left again, and the books know it. @param {Line} line */
const wasReturned = line => line.status === 'imported' && line.reason === 'returned' && !line.invoices.length;

/** @param {Line} line */
function openDebitText({ reason, runs }) {
  if (reason === 'returned' || reason === 'takes_back') return reasonText(reason);
  if (runs.length) return t('It has the sum or the reference of payout run {0}.', runs.join(', '));
  const advice = t('Book it after the import, or dismiss it if it is something else, such as a wage.');
  return `${reasonText(reason) ?? t('The books lack this debit.')} ${advice}`;
}

/** @param {Line} line */
function reasonOf(line) {
  if (wasReturned(line)) return t('The bank returned this transfer, and its payment is reversed.');
  if (line.status === 'debit' && line.is_duplicate)
    return t('It repeats bank line {0}. If it is a further transfer, import a statement that has both.', line.id);
  if (isFinished(line)) return line.state === 'dismissed' ? reasonText('dismissed') : t('It is already recorded.');
  if (line.is_unmatched_debit) return t('It fits nothing in the books, so it stops all payout runs.');
  if (line.status === 'debit' && line.state) return openDebitText(line);
  return line.group === UNKNOWN_WORD ? unknownWordsOf(line) : reasonText(line.group || line.reason);
}

/** @param {Line} line */
const invoicesOf = ({ invoices, amount: { currency } }) =>
  invoices.map(({ invoice, buyer, amount, open }) =>
    h(
      'div',
      null,
      invoice,
      h('span.cap', null, buyer),
      amount > 0 &&
        amount !== open &&
        h(
          'span.cap',
          null,
          t('Pays {0} of {1}', ...[amount, Math.max(open, 0)].map(minor => money({ minor, currency }, true))),
        ),
    ),
  );

/** @param {Api['BankPreview']} preview */
function balanceCheck({ statements, warnings: missingParts }) {
  const warnings = statements.flatMap(({ account, difference }) =>
    difference?.minor
      ? h(
          'p.wrong',
          { role: 'alert' },
          account && `${account}: `,
          t(
            'The lines differ from the statement’s balances by {0}. Check that the file is complete.',
            money(difference, true),
          ),
        )
      : [],
  );
  warnings.push(...missingParts.map(warning => h('p.wrong', { role: 'alert' }, warning)));
  if (warnings.length || !statements.length) return warnings;
  return statements.every(one => one.difference)
    ? h('p', null, status('lead', t('The lines agree with the statement’s balances.')))
    : h('p.cap', null, t('Without an opening and a closing balance, Gavel cannot check that the file is complete.'));
}

const noOptions = () => ({
  currency: '',
  date_order: '',
  decimal_mark: '',
  encoding: '',
  columns: /** @type {string[]} */ ([]),
  booked_words: /** @type {string[]} */ ([]),
  skip_bad_rows: false,
});

/** What a tick refers to. A line loses its tick when its proposal changes. @param {Line} line */
const proposalOf = line => JSON.stringify({ ...line, id: 0 });

const canConfirm = (/** @type {Line} */ line) => ['match', 'suggestion', 'recorded'].includes(line.status);
const isOpenCredit = (/** @type {Line} */ line) => canConfirm(line) || line.status === 'unmatched';
const needsCheck = (/** @type {Line} */ line) =>
  !isFinished(line) &&
  !wasReturned(line) &&
  line.status !== 'match' &&
  line.state !== 'dismissed' &&
  (isOpenCredit(line) || line.state === 'open' || ['returned', 'takes_back'].includes(line.reason));

/** The stored debits that staff may dismiss together. @param {Api['BankPreview']} [preview] */
const dismissibleIn = preview =>
  !preview || preview.holder_problem ? [] : preview.lines.filter(line => line.is_unmatched_debit && line.id > 0);

/** Records a second transfer that no field distinguishes from an imported one. @param {Line} line */
async function bookAgain({ amount, date, invoices }) {
  const { first_open_day } = await readClosedPeriod();
  const isClosed = date < first_open_day;
  const noon = new Date(`${isClosed ? first_open_day : date}T12:00`).getTime();
  await editMoney(
    `${t('Book again')}: ${money(amount, true)}`,
    {
      document: choice(
        t('Invoice'),
        invoices.map(({ invoice }) => [invoice, invoice]),
      ),
      // An invoice accepts each reference once, so two users cannot both book the transfer.
      reference: required(t('Reference'), `${date}/${amount.minor}/2`),
    },
    async (values, book) => {
      await book('/api/ledger/payments', {
        ...values,
        amount: amount.minor,
        method: 'bank',
        allow_excess: true,
        date: noon < Date.now() ? noon : 0,
      });
      const details = `${values.document}, ${money(amount, true)}`;
      notice('lead', t('Saved'), isClosed ? `${details}. ${movedNote(first_open_day)}` : details);
    },
    {
      action: t('Record payment'),
      // The user has chosen to repeat an imported line, and its date is the bank's.
      answers: ['already_imported', 'early_date'],
      about: t('Do this only if the money arrived twice. An overpayment pays other invoices, or is due as a refund.'),
    },
  );
  return false;
}

/** @param {Api['BankPreview']} preview */
function keptNote({ new_lines, lines }) {
  if (new_lines) return t('This is a preview. When you confirm it, Gavel keeps the unfinished lines for later.');
  const open = lines.filter(line => line.state === 'open').length;
  return open > 0 && h('a', { href: '#/books/bank/lines' }, t('Finish the open lines ({0})', open));
}

class BankImport {
  name = '';
  file = '';
  options = noOptions();
  /** @type {Api['BankAssignment'][]} */
  assign = [];
  /** @type {Map<string, boolean>} */
  ticks = new Map();
  /** @type {Line[]} */
  refused = [];
  layoutProblem = '';
  /** @type {Api['BankPreview'] | undefined} */
  preview;
  list = new ListState();
  undatedList = new ListState();
  /** The length of each group of suggestions. @type {Record<string, ListState>} */
  groupLists = {};
  isBusy = false;
  isEdited = false;
  showsColumns = false;

  /** The controls are disabled meanwhile, so responses cannot overtake each other. @param {Body<typeof PATH>} fields */
  async send(fields = {}) {
    this.isBusy = true;
    screen.draw();
    try {
      return await runTask(PATH, { file: this.file, ...this.options, assign: this.assign, ...fields });
    } finally {
      this.isBusy = false;
      screen.draw();
    }
  }

  /** Keeps the changes only if the server accepts them. */
  async update(options = this.options, assign = this.assign) {
    const preview = await this.send({ ...options, assign });
    Object.assign(this, { preview, options, assign });
    this.showsColumns ||= Boolean(preview.problem) && !preview.choices.length && !preview.undated_rows.length;
    screen.draw();
    return preview;
  }

  /** Like the other actions, it returns false, so that the screen keeps its state. @param {File} file */
  async open(file) {
    if (this.isBusy) return false;
    if (file.size > MAX_FILE_BYTES) throw new Error(t('The file is larger than 24 MB. Download a shorter period.'));
    Object.assign(this, new BankImport(), { name: file.name, file: await base64Of(file) });
    const saved = savedInBrowser(await this.update());
    this.showsColumns ||= Boolean(saved);
    if (saved) await this.update({ ...noOptions(), ...saved });
    return false;
  }

  async editOptions() {
    const { options } = this;
    const layout = this.preview?.layout;
    await edit(
      t('Import options'),
      {
        currency: text(t('Currency, if the file names none'), options.currency, { maxlength: 3 }),
        date_order: choice(
          t('Read dates as'),
          [['', layout?.date_order ? t('Stored layout') : t('Automatic')], ...Object.entries(DATE_ORDERS)],
          options.date_order,
        ),
        decimal_mark: choice(
          t('Read amounts as'),
          [['', layout?.decimal_mark ? t('Stored layout') : t('Automatic')], ...Object.entries(decimalMarks())],
          options.decimal_mark,
        ),
        encoding: encodingChoice(options.encoding, layout?.encoding ? t('Stored layout') : undefined),
      },
      values => this.update({ ...options, ...values, currency: values.currency.toUpperCase() }, []),
    );
    return false;
  }

  /** @param {Line} line */
  async editAssignment(line) {
    await edit(
      t('Assign to an invoice'),
      { invoices: invoicePicker(line, this.preview?.open_invoices ?? []) },
      ({ invoices }) => {
        const others = this.assign.filter(one => one.line !== line.line);
        return this.update(this.options, invoices.length ? [...others, { line: line.line, invoices }] : others);
      },
      { about: [money(line.amount, true), line.name, line.text].filter(Boolean).join(', ') },
    );
    return false;
  }

  /** @param {Line} line */
  isTicked(line) {
    return canConfirm(line) && (this.ticks.get(proposalOf(line)) ?? line.status === 'match');
  }

  /** @param {Api['BankPreview']} preview */
  async commit(preview) {
    const numbers = (/** @type {(line: Line) => boolean} */ test) => preview.lines.filter(test).map(one => one.line);
    let isStored = false;
    try {
      const { lines, layout, layout_problem } = await this.send({
        confirm: preview.fingerprint,
        accept: numbers(line => line.status !== 'match' && this.isTicked(line)),
        skip: numbers(line => line.status === 'match' && !this.isTicked(line)),
      });
      isStored = true;
      const having = (/** @type {string} */ result) => lines.filter(line => line.status === result);
      this.refused = having('refused');
      this.assign = [];
      this.isEdited = false;
      notice(
        this.refused.length ? 'out' : 'lead',
        t('Bank statement'),
        t(
          'Booked: {0}. Already recorded: {1}. Refused: {2}.',
          having('booked').length,
          having('linked').length,
          this.refused.length,
        ),
      );
      this.layoutProblem = layout_problem;
      if (layout && !layout_problem) this.options.booked_words = [];
    } catch (error) {
      report(error);
    }
    await (isStored ? this.askToDismiss() : this.update());
  }

  /** @param {Api['BankPreview']} preview */
  columns(preview) {
    const map = (/** @type {string} */ mapping) =>
      this.update({ ...this.options, columns: [...this.options.columns, mapping] }, []).catch(report);
    return h(
      'details',
      {
        open: this.showsColumns,
        onToggle: (/** @type {{currentTarget: HTMLDetailsElement}} */ event) =>
          (this.showsColumns = event.currentTarget.open),
      },
      h('summary', null, t('Columns')),
      table(
        t('Columns'),
        preview.columns.map((column, i) => ({ ...column, number: i + 1 })),
        [
          [t('Your column'), column => column.header || column.number],
          [t('Samples'), column => h('span.sample', null, column.sample)],
          [
            t('Import as'),
            ({ header, number, field, is_mapped }) =>
              h(
                'select',
                {
                  value: is_mapped ? field : '',
                  'aria-label': t('Field for column {0}', header || number),
                  onChange: (/** @type {{currentTarget: HTMLSelectElement}} */ event) =>
                    map(`${number}=${event.currentTarget.value}`),
                },
                !is_mapped &&
                  h(
                    'option',
                    { value: '' },
                    field === 'none' ? t('Search for invoice numbers') : `${t('Automatic')}: ${fieldNames()[field]}`,
                  ),
                Object.entries(fieldNames()).map(([value, label]) => h('option', { value }, label)),
              ),
          ],
        ],
      ),
    );
  }

  /** @param {Api['BankReading']} reading */
  async choose({ columns, date_order, decimal_mark }) {
    const { options } = this;
    await this.update(
      {
        ...options,
        columns: [...options.columns, ...columns],
        date_order: date_order || options.date_order,
        decimal_mark: decimal_mark || options.decimal_mark,
      },
      [],
    );
    return false;
  }

  /** @param {Api['BankPreview']} preview */
  question({ choices, columns, layout }) {
    const headers = (/** @type {Api['BankReading']} */ reading) =>
      reading.columns
        .map(mapping => columns[parseInt(mapping) - 1].header)
        .filter(Boolean)
        .join(', ');
    const shown = (/** @type {string} */ value) =>
      /^\d{4}-\d\d-\d\d$/.test(value) ? day(new Date(`${value}T12:00`)) : value;
    return section(
      t('Which reading is right?'),
      null,
      h(
        'p',
        { role: 'alert' },
        t('This file can be read in more than one way. Compare these rows with your bank account.'),
      ),
      layout &&
        h(
          'p',
          null,
          t('The stored layout does not settle this file. Your choice will also apply to later files, for all staff.'),
        ),
      table(t('Which reading is right?'), choices, [
        [
          t('Samples'),
          reading => [
            reading.examples.map(one => h('div', null, `${t('Row {0}', one.row)}: ${shown(one.reading)}`)),
            h('span.cap', null, headers(reading)),
          ],
        ],
        [
          '',
          reading =>
            rowAction(t('Use this reading'), reading.examples.map(one => one.reading).join(', '), () =>
              this.choose(reading),
            ),
        ],
      ]),
    );
  }

  /** Skipping rows moves no line, so the assignments stay valid. @param {Api['BankPreview']} preview */
  undatedRows({ undated_rows }) {
    const checked = this.options.skip_bad_rows;
    const onChange = () => this.update({ ...this.options, skip_bad_rows: !checked }).catch(report);
    return section(
      t('Rows without a date'),
      null,
      h(
        checked ? 'p' : 'p.wrong',
        { role: 'alert' },
        t(
          'These rows have an amount but no date. Fill in their dates, or download the statement as CAMT.053. A payout in a skipped row can be paid again.',
        ),
      ),
      this.undatedList.paged(undated_rows, some =>
        table(t('Rows without a date'), some, [
          [t('Row'), one => one.row, 'fig'],
          [t('Details'), one => one.text],
        ]),
      ),
      h(
        'label.check',
        null,
        h('input', { type: 'checkbox', checked, onChange }),
        t('Skip these rows, because they are totals, parts of a batch or pending'),
      ),
    );
  }

  /** Staff confirm a word separately from its lines, because it also books later files. @param {Api['BankPreview']} preview */
  unknownWords({ lines, columns }) {
    const chosen = this.options.booked_words;
    const offered = lines.flatMap(line => (line.status === 'suggestion' ? line.new_words : []));
    const words = [...new Set([...chosen, ...offered.map(one => `${one.column}=${one.word}`)])].sort();
    if (!words.length) return null;
    const box = (/** @type {string} */ word) => {
      const checked = chosen.includes(word);
      const booked_words = checked ? chosen.filter(one => one !== word) : [...chosen, word];
      const onChange = () => this.update({ ...this.options, booked_words }).catch(report);
      const shown = word.replace(/^(\d+)=/, (_, column) => `${columns[column - 1]?.header || column}: `);
      return h(
        'label.check',
        { key: word },
        h('input', { type: 'checkbox', checked, onChange }),
        t('“{0}” always means that the money has arrived', shown),
      );
    };
    return section(
      t('Unknown words'),
      null,
      h('p.cap', null, t('When you book, Gavel stores the ticked words for all staff and no longer asks about them.')),
      words.map(box),
    );
  }

  /** @param {Line[]} lines @param {string} [label] */
  tickBox(lines, label) {
    const checked = lines.every(line => this.isTicked(line));
    const onChange = () => {
      for (const line of lines) this.ticks.set(proposalOf(line), !checked);
      this.isEdited = true;
      screen.draw();
    };
    const indeterminate = !checked && lines.some(line => this.isTicked(line));
    return h('input', { type: 'checkbox', 'aria-label': label, checked, indeterminate, onChange });
  }

  /** @param {Line} line */
  actionFor(line) {
    const row = t('Row {0}', line.line);
    if (line.status === 'imported' && line.invoices.length > 0)
      return rowAction(t('Book again'), row, () => bookAgain(line));
    if (line.status === 'debit' && line.state === 'dismissed')
      return rowAction(t('Reopen'), row, () => this.updateAfter(reopen(line.id)));
    if (line.status === 'debit' && line.state === 'open' && line.id > 0) {
      const summary = [money(line.amount, true), line.name, line.text].filter(Boolean).join(', ');
      return rowAction(t('Mark as an advance'), row, () => this.updateAfter(markAdvance(line.id, summary)));
    }
    return (isOpenCredit(line) || wasReturned(line)) && rowAction(t('Assign'), row, () => this.editAssignment(line));
  }

  /** @param {Promise<unknown>} change resolves to false if nothing has changed */
  async updateAfter(change) {
    if ((await change) !== false) await this.update();
    return false;
  }

  /** It matches the file again, because a colleague may since have issued a settlement that a debit fits. */
  async askToDismiss() {
    const preview = await this.update();
    const debits = dismissibleIn(preview);
    const byAmount = preview.lines.filter(line => line.reason === 'payout_amount');
    return debits.length > 0 && this.updateAfter(dismissUnmatched(debits, byAmount));
  }

  dismissAction() {
    const { length } = dismissibleIn(this.preview);
    return length > 0 && action(t('Dismiss the debits that fit nothing ({0})', length), () => this.askToDismiss());
  }

  /** @param {string} label @param {Line[]} lines */
  table(label, lines) {
    return table(
      label,
      lines,
      [
        [
          t('Booking date'),
          line => [
            day(new Date(`${line.date}T12:00`)),
            line.status === 'debit' && line.id > 0 && h('span.cap', null, t('Bank line {0}', line.id)),
          ],
        ],
        [t('Name'), line => [line.name, h('span.cap', null, line.text), h('span.cap', null, line.extra_text)]],
        [t('Amount'), line => money(line.amount, true), 'num fig'],
        [
          t('Status'),
          line => [
            isFinished(line) && line.status !== 'debit' ? status('done', t('Done')) : statusOf(line),
            !line.group && h('span.cap', null, reasonOf(line)),
            line.unknown_words &&
              line.group !== UNKNOWN_WORD &&
              isOpenCredit(line) &&
              h('span.cap', null, unknownWordsOf(line)),
            line.moved_to && h('span.cap', null, movedNote(line.moved_to)),
            line.before_sale && h('span.cap', null, earlyNote(line.before_sale)),
          ],
        ],
        [t('Documents'), line => (line.invoices.length ? invoicesOf(line) : line.people.join(', '))],
        [t('Confirm'), line => canConfirm(line) && this.tickBox([line], t('Confirm line {0}', line.line))],
        ['', line => this.actionFor(line)],
      ],
      { name: 'table.data.transfers', props: line => ({ key: line.line }) },
    );
  }

  /** The suggestions by their reason, and then all other lines. @param {Line[]} lines */
  groups(lines) {
    const names = [...new Set([NAME_AND_AMOUNT, ...lines.map(groupOf).filter(Boolean), ''])];
    return names.map(name => {
      const members = lines.filter(line => groupOf(line) === name);
      if (!members.length) return null;
      const title = (name && reasonOf(members[0])) || t('Other transfers');
      const list = name ? (this.groupLists[name] ??= new ListState()) : this.list;
      return h(
        'div.group',
        { key: name },
        (name || members.length < lines.length) &&
          h(
            'div.spread',
            null,
            h('h3', null, title),
            [NAME_AND_AMOUNT, UNKNOWN_WORD].includes(members[0].group) &&
              h('label.check', null, this.tickBox(members), t('Confirm all ({0})', members.length)),
          ),
        members[0].group === UNKNOWN_WORD &&
          h(
            'p.cap',
            null,
            t(
              'Confirming a line applies only to that line. If the column is harmless, open “Columns” and choose “Do not import”, or “Payment reference” if it is read as that.',
            ),
          ),
        list.paged(members, some => this.table(title, some)),
      );
    });
  }

  /** @param {Line[]} lines */
  lines(lines) {
    const [filters, rows] = this.list.filtered(
      lines.filter(
        line =>
          !this.list.text ||
          this.list.matches(line.name, line.text, line.extra_text, ...line.invoices.map(one => one.invoice)),
      ),
      [
        [t('All'), () => true],
        [t('To check'), needsCheck],
        [t('Matches'), line => line.status === 'match'],
      ],
    );
    return section(
      t('Transfers'),
      [this.list.search(t('Search')), this.dismissAction()],
      filters,
      lines.some(line => line.status === 'imported') &&
        h(
          'p.cap',
          null,
          t(
            'Lines marked “Imported” are identical to lines of an earlier statement, and are not booked again. If one is a second transfer, choose “Book again”.',
          ),
        ),
      rows.length ? this.groups(rows) : this.table(t('Transfers'), []),
    );
  }

  /** @param {Api['BankPreview']} preview */
  footer(preview) {
    const ticked = preview.lines.filter(line => this.isTicked(line));
    const isEdited = this.isEdited || this.assign.length > 0;
    return h(
      'div.commit.spread',
      { 'data-unsaved': isEdited ? 'true' : undefined },
      h(
        'p',
        { role: 'status' },
        t('{0} of {1} open credits selected', ticked.length, preview.lines.filter(isOpenCredit).length),
        h('span.cap', null, keptNote(preview)),
      ),
      h(
        'button.main',
        {
          type: 'button',
          disabled: !ticked.length && !preview.new_lines,
          onClick: () => this.commit(preview).catch(report),
        },
        ticked.length || !preview.new_lines ? t('Book the selected lines') : t('Keep the open lines'),
      ),
    );
  }

  draw() {
    const { preview } = this;
    const take = (/** @type {File[]} */ [file]) => this.open(file);
    return [
      heading(
        t('Bank statement'),
        h('a', { href: '#/books' }, t('Books')),
        !preview?.new_lines && h('a.button', { href: '#/books/bank/lines' }, t('Open bank lines')),
      ),
      h(
        'fieldset.stack.bank',
        { disabled: this.isBusy, 'aria-label': t('Bank statement'), 'aria-busy': String(this.isBusy) },
        h(
          'div.drop',
          dropTarget(take),
          pickFiles(t('Drop a bank statement here, or choose a file'), take, {
            accept: '.xml,.zip,.csv,.tsv,.txt,.xlsx,.ods',
          }),
          h(
            'p.cap',
            { role: 'status' },
            this.isBusy
              ? t('Matching the lines…')
              : this.name || t('CAMT.053, also zipped, CSV or a workbook, up to 50,000 lines and 24 MB'),
          ),
        ),
        preview && [
          preview.choices.length
            ? this.question(preview)
            : preview.undated_rows.length
              ? this.undatedRows(preview)
              : preview.problem && h('p.wrong', { role: 'alert' }, preview.problem),
          this.refused.map(line => h('p.wrong', null, `${line.name} ${money(line.amount, true)}: ${line.refusal}`)),
          this.layoutProblem && h('p.wrong', { role: 'alert' }, this.layoutProblem),
          preview.holder_problem && h('p.wrong', { role: 'alert' }, preview.holder_problem),
          balanceCheck(preview),
          preview.remarks.map(remark => h('p.cap', null, asSentence(remark))),
          storedLayout(preview, () => this.update(noOptions(), [])),
          (preview.problem || preview.columns.length > 0) &&
            h(
              'p',
              null,
              action(t('Import options'), () => this.editOptions()),
            ),
          preview.columns.length > 0 && this.columns(preview),
          this.unknownWords(preview),
          !preview.problem && [this.lines(preview.lines), this.footer(preview)],
        ],
      ),
    ];
  }
}

/** @returns {Draw} */
export function bankScreen() {
  const state = new BankImport();
  return () => state.draw();
}
