// Payout runs: who is due, the file for the bank, and what the bank did with it.
import { url } from '../all/config.js';
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { day, money, t, wordsFor } from '../all/words.js';
import { showBooked } from './booking.js';
import { movedNote } from './closing.js';
import { calendarDay, choice, edit, editMoney, text } from './forms.js';
import { editHouseAccount, editPayerAddress, readHouseAccount, usesSepa } from './house_account.js';
import { describeDebits, describeFinding, describeLots } from './payout_warnings.js';
import {
  ListState,
  act,
  action,
  facts,
  h,
  heading,
  rowAction,
  runTask,
  screen,
  section,
  status,
  table,
} from './view.js';

/** @import { Body, Exact, PostPath } from '../all/api.js' */
/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['DuePayout']} Due */

const dueList = new ListState();
const runList = new ListState();

/** @returns {Promise<boolean>} */
export const wasRestored = async () => (await gavel.command('/api/ledger/restore-check', {})).restored;

const restoreText = () =>
  t('The books were restored, so payouts and refunds may already have left. Check your bank statement first.');

/** For a single payout or refund. */
export const restoreNote = () =>
  wasRestored().then(
    restored => restored && el('p.wrong', restoreText()),
    error =>
      ['unavailable', 'unknown', 'busy'].includes(error.verdict) &&
      el('p.wrong', t('The ledger did not say whether it was restored. If it was, check your bank statement first.')),
  );

const markChecked = () =>
  edit(t('Mark as checked'), {}, () => gavel.command('/api/ledger/restore-check', { checked: true }), {
    action: t('Confirm'),
    about: t('Confirm that you have recorded every payout and refund on your bank statement.'),
  });

export const restoreWarning = () =>
  h('div.spread', { role: 'alert' }, h('p.wrong', null, restoreText()), action(t('Mark as checked'), markChecked));

/** @param {Api['PayoutRun']} run */
const stateOf = ({ state }) =>
  ({
    open: status('move', t('Awaiting confirmation')),
    confirmed: status('lead', t('Paid out')),
    cancelled: status('done', t('Cancelled')),
  })[state];

/** @param {Api['BankAccount']} account */
const accountCell = ({ holder, number }) => [holder, number && h('span.cap', null, number)];

/** @param {number} line */
const dismissedDebitText = line =>
  t('The dismissed bank line {0} may have paid this. If it is a payout, reopen and book it.', line);

/** @param {Due} due */
const warningsOf = ({ settlement, bank_account, new_account, bounced, account_changed, needs_csv, ...due }) =>
  [
    settlement.hold && h('span.wrong', null, wordsFor({ message: settlement.hold })),
    !bank_account.number && status('out', t('No bank account')),
    settlement.unpaid && status('watch', t('Unpaid lots')),
    due.paid_before && status('out', t('Paid out before')),
    due.dismissed_debits.length > 0 && status('out', t('Dismissed debit')),
    ...due.dismissed_debits.map(line => h('span.cap', null, dismissedDebitText(line))),
    ...due.warnings.map(one => h('span.cap', null, describeLots(one))),
    due.other_account && status('watch', t('Not the account last paid')),
    due.invalid_iban && status('out', t('Invalid IBAN')),
    due.needs_address && status('watch', t('Needs your address')),
    new_account && status('watch', t('Bank account changed on {0}', day(account_changed))),
    bounced && status('out', t('Returned by the bank')),
    needs_csv && status('watch', t('Not a SEPA account')),
  ].map(warning => warning && h('div', null, warning));

/** What the user has ticked or unticked. It survives a reload of the list. @type {Map<string, boolean>} */
const ticks = new Map();
addEventListener('hashchange', () => ticks.clear());

/** A tick applies only to the values that the user saw. @param {Due} due */
const settlementKey = ({ settlement: { id, balance, unpaid }, bank_account, warnings, bounced, dismissed_debits }) =>
  JSON.stringify([id, balance, unpaid, bank_account, warnings, bounced, dismissed_debits]);
/** @param {Due} due */
const debtKey = ({ settlement: { person, balance } }) => `${person} ${balance.currency}`;
/** @param {Due} due */
const isChosen = due => due.payable && (ticks.get(settlementKey(due)) ?? due.proposed);
/** @param {Due} due */
const deductionOf = due => (ticks.get(debtKey(due)) ? due.settlement.debt : 0);

/** @param {Due[]} rows all in one currency */
function transfersOf(rows) {
  /** @type {Map<number, number>} */
  const byPerson = new Map();
  for (const one of rows.filter(isChosen)) {
    const { person, balance } = one.settlement;
    byPerson.set(person, (byPerson.get(person) ?? -deductionOf(one)) + balance.minor);
  }
  const amounts = [...byPerson.values()].filter(minor => minor > 0);
  return { count: amounts.length, minor: amounts.reduce((sum, one) => sum + one, 0) };
}

/** @param {Due[]} rows all in one currency */
function summaryOf(rows) {
  const { count, minor } = transfersOf(rows);
  return t('Transfers: {0}, total: {1}', count, money({ ...rows[0].settlement.balance, minor }, true));
}

/** @param {string[]} keys @param {boolean} ticked */
function setTicks(keys, ticked) {
  for (const key of keys) ticks.set(key, ticked);
  screen.draw();
  return false;
}

/** The warnings that the user can accept for all rows. @type {Record<string, (due: Due) => boolean>} */
const acceptable = { account: due => due.new_account || due.other_account, unpaid: due => due.settlement.unpaid };
/** @param {Due} due @param {string} warning */
const acceptanceKey = (due, warning) => `${warning} ${settlementKey(due)}`;
/** @param {Due} due */
const allKeysOf = due => [settlementKey(due), ...Object.keys(acceptable).map(one => acceptanceKey(due, one))];

/** Accepts one kind of warning, and ticks only the rows that have no other left. @param {Due[]} rows @param {string} warning @param {string} label */
function acceptAction(rows, warning, label) {
  const affected = rows.filter(due => due.payable && acceptable[warning](due));
  const isClear = (/** @type {Due} */ due) =>
    !(
      due.paid_before ||
      due.dismissed_debits.length ||
      due.bounced ||
      due.invalid_iban ||
      due.needs_csv ||
      due.needs_address
    ) && Object.entries(acceptable).every(([one, applies]) => !applies(due) || ticks.get(acceptanceKey(due, one)));
  const accept = () => {
    for (const due of affected) ticks.set(acceptanceKey(due, warning), true);
    return setTicks(affected.filter(isClear).map(settlementKey), true);
  };
  return affected.length > 0 && action(label, accept);
}

/** @param {string} key @param {string} shown @param {{checked: boolean} & Record<string, unknown>} props */
const box = (key, shown, props) =>
  h(
    'label.pick',
    null,
    h('input', { type: 'checkbox', ...props, onChange: () => setTicks([key], !props.checked) }),
    shown,
  );

/** @param {Due} due */
const settlementCell = due =>
  box(settlementKey(due), due.settlement.number, { checked: isChosen(due), disabled: !due.payable });

/** @param {Due} due */
const debtCell = due =>
  due.settlement.debt > 0 &&
  box(debtKey(due), money({ ...due.settlement.balance, minor: due.settlement.debt }, true), {
    checked: deductionOf(due) > 0,
    disabled: !due.payable,
    'aria-label': `${t('Deduct debt')}: ${due.settlement.name}`,
  });

/** @param {number} id @returns {Promise<Api['PayoutRun']>} */
const readRun = id => gavel.get(`/api/ledger/payout-runs/${id}`);

/** Finds a run after `lastRun` that pays the chosen rows. @param {Due[]} rows @param {number} lastRun */
async function findCreatedRun(rows, lastRun) {
  const chosen = new Set(rows.filter(isChosen).map(one => one.settlement.number));
  const { minor } = transfersOf(rows);
  for (const { run, state, total } of await readRuns()) {
    if (run <= lastRun || state === 'cancelled' || total.minor !== minor) continue;
    const found = await readRun(run);
    if (found.transfers.every(one => one.parts.every(part => chosen.has(part.settlement)))) return found;
  }
  return undefined;
}

/** @param {Due[]} rows @param {string} currency @param {number} lastRun the newest run on the screen @param {string} debitNote */
async function createRun(rows, currency, lastRun, debitNote) {
  if (debitNote) throw new Error(debitNote);
  const chosen = rows
    .filter(isChosen)
    .map(one => ({
      ...one.bank_account,
      settlement: one.settlement.number,
      balance: one.settlement.balance.minor,
      unpaid: one.settlement.unpaid,
      debt: deductionOf(one),
      paid_before: one.paid_before,
      dismissed_debits: one.dismissed_debits,
    }));
  if (!chosen.length) throw new Error(t('Select at least one settlement.'));
  /** @type {[string, string][]} */
  const sepa = currency === 'EUR' ? [['xml', t('SEPA file')]] : [];
  return editMoney(
    t('Create a payout run'),
    {
      day: text(t('Day of payment'), new Date().toLocaleDateString('sv'), { type: 'date', required: '' }),
      format: choice(t('Format'), [...sepa, ['csv', t('CSV file')]]),
    },
    async ({ format, ...values }, book) => {
      const { run } = await book.withoutKey(
        () => runTask('/api/ledger/payout-runs', { ...values, chosen, csv: format === 'csv' }),
        () => findCreatedRun(rows, lastRun),
      );
      location.hash = `#/books/payouts/${run}`;
    },
    {
      action: t('Create'),
      about: el(
        'div',
        el(
          'p',
          `${summaryOf(rows)}. ${chosen.some(one => one.debt) ? t('Deductions stay booked if you cancel the run.') : ''}`,
        ),
        ...rows
          .filter(isChosen)
          .flatMap(({ settlement, warnings, dismissed_debits }) =>
            [...warnings.map(describeLots), ...dismissed_debits.map(dismissedDebitText)].map(note =>
              el('p.wrong', `${settlement.number}, ${note}`),
            ),
          ),
      ),
    },
  );
}

/** A run pays all selected rows, but staff accept only the warnings that are shown. @param {Due[]} rows @param {string} currency @param {number} lastRun @param {string} debitNote */
function dueSection(rows, currency, lastRun, debitNote) {
  const title = t('Due in {0}', currency);
  const [tabs, found] = dueList.filtered(
    rows.filter(({ settlement }) => dueList.matches(settlement.number, settlement.name)),
    [
      [t('All'), () => true],
      [t('To check'), due => !due.proposed],
    ],
  );
  const shown = found.slice(0, dueList.shown);
  const hidden = rows.filter(isChosen).length - found.filter(isChosen).length;
  return section(
    title,
    [
      action(t('Select all without warnings'), () =>
        setTicks(rows.filter(one => one.proposed).map(settlementKey), true),
      ),
      acceptAction(shown, 'account', t('Accept new bank accounts')),
      acceptAction(shown, 'unpaid', t('Accept unpaid lots')),
      action(t('Select none'), () => setTicks(rows.flatMap(allKeysOf), false)),
      action(t('Create a payout run'), () => createRun(rows, currency, lastRun, debitNote), 'button.main'),
    ],
    h(
      'p',
      { role: 'status' },
      summaryOf(rows),
      hidden > 0 && `. ${t('Selected, but hidden by the filter: {0}', hidden)}`,
    ),
    h('div.spread', null, tabs, h('div.line', null, dueList.search(t('Search')))),
    dueList.paged(found, some =>
      table(
        title,
        some,
        [
          [t('Settlement'), settlementCell],
          [
            t('Consignor'),
            ({ settlement: { person, name } }) => (person ? h('a', { href: `#/people/${person}` }, name) : name),
          ],
          [t('Bank account'), one => accountCell(one.bank_account)],
          [t('To check'), warningsOf],
          [t('Deduct debt'), debtCell, 'fig'],
          [t('Amount'), one => money(one.settlement.balance, true), 'num fig'],
        ],
        { props: one => ({ key: one.settlement.id }) },
      ),
    ),
  );
}

/** @returns {Promise<Api['PayoutRun'][]>} */
async function readRuns(before = 0) {
  const { runs, next } = await gavel.get('/api/ledger/payout-runs', { before });
  return next ? [...runs, ...(await readRuns(next))] : runs;
}

/** @returns {Promise<Draw>} */
export async function payoutsScreen() {
  const restored = await wasRestored();
  /** @type {[Api['DuePayouts'], Api['PayoutRun'][], Api['HouseAccount'] | null]} */
  const [{ due, open_debits }, runs, house] = await Promise.all([
    gavel.get('/api/ledger/due-payouts'),
    readRuns(),
    readHouseAccount(),
  ]);
  due.sort((a, b) => a.settlement.name.localeCompare(b.settlement.name));
  const debitNote = describeDebits(open_debits);
  const currencies = [...new Set(due.map(one => one.settlement.balance.currency))];
  return () => [
    heading(
      t('Payout runs'),
      h('a', { href: '#/books' }, t('Books')),
      h('a.button', { href: '#/books/advances' }, t('Advances')),
      house &&
        (usesSepa(house) || currencies.includes('EUR')) &&
        action(house.iban ? t('Edit your bank account') : t('Add your IBAN'), () => editHouseAccount(house)),
      house?.iban && action(t('Your address for SEPA'), editPayerAddress),
    ),
    restored && restoreWarning(),
    debitNote &&
      h(
        'div.spread',
        { role: 'alert' },
        h('p.wrong', null, debitNote),
        h('a.button', { href: '#/books/bank/lines' }, t('Open bank lines')),
      ),
    due.length
      ? currencies.map(currency =>
          dueSection(
            due.filter(one => one.settlement.balance.currency === currency),
            currency,
            runs[0]?.run ?? 0,
            debitNote,
          ),
        )
      : h('p.quiet', null, t('Every settlement is paid out or in a run.')),
    section(
      t('Runs'),
      null,
      runList.paged(runs, some =>
        table(t('Runs'), some, [
          [t('Number'), ({ run }) => h('a', { href: `#/books/payouts/${run}` }, t('Payout run {0}', run))],
          [t('Date'), run => day(run.created)],
          [t('Status'), stateOf],
          [t('Transfers'), run => run.count, 'num fig'],
          [t('Total'), run => money(run.total, true), 'num fig'],
        ]),
      ),
    ),
  ];
}

/**
 * @template {string} Path @template {Body<Path>} Given
 * @param {import('./booking.js').Book} book @param {number} run
 * @param {PostPath<Path>} path @param {Exact<Given, Body<Path>>} fields
 * @param {(run: Api['PayoutRun']) => boolean} isChanged
 */
const changeRun = (book, run, path, fields, isChanged) =>
  book.withoutKey(
    () => /** @type {Promise<Api['PayoutRun']>} */ (gavel.command(path, fields)),
    () => readRun(run).then(now => (isChanged(now) ? now : undefined)),
  );

/** @param {Api['PayoutRun']} run */
function runActions({ run, sepa, total, state }) {
  const confirm = () =>
    editMoney(
      t('Confirm the run'),
      { date: calendarDay(t('Day of payment (empty: the run’s day, at the latest today)')) },
      async (values, book) => {
        const { moved_to } = await changeRun(
          book,
          run,
          `/api/ledger/payout-runs/${run}/confirm`,
          values,
          now => now.state === 'confirmed',
        );
        showBooked(money(total, true), t('Payout run {0}', run), moved_to && movedNote(moved_to));
      },
      { action: t('Confirm'), about: t('Confirm only after your bank has paid {0}.', money(total, true)) },
    );
  if (state === 'cancelled') return action(t('The bank paid it anyway'), confirm);
  const cancel = () =>
    editMoney(
      t('Cancel the run'),
      {},
      (_, book) => changeRun(book, run, `/api/ledger/payout-runs/${run}/cancel`, {}, now => now.state === 'cancelled'),
      {
        action: t('Cancel the run'),
        about: t('The settlements become due again. This does not stop a file that your bank already has.'),
      },
    );
  return [
    sepa && fileLink(run, 'xml', t('SEPA file')),
    action(t('Cancel the run'), cancel),
    action(t('Confirm the run'), confirm, 'button.main'),
  ];
}

/** The books may have changed since the page was drawn. @param {number} run @param {string} href */
async function downloadChecked(run, href) {
  if ((await wasRestored()) && (await readRun(run)).state === 'open') throw new Error(restoreText());
  const { findings } = await gavel.get(`/api/ledger/payout-runs/${run}/outdated`, { latest: true });
  const debits = findings.find(one => one.problem === 'open_debits');
  if (debits) throw new Error(describeFinding(debits));
  const stops = findings.some(one => one.stops);
  const notes = [...findings.map(one => el('p.wrong', describeFinding(one))), el('p', outdatedText())];
  if (stops && !(await confirmed(t('Check this run'), notes, t('Download anyway')))) return;
  Object.assign(el('a'), { href: stops ? `${href}&force=true` : href, download: '' }).click();
}
const outdatedText = () => t('If your bank does not have the file, cancel the run and create a new one.');

/** @param {number} run @param {string} format @param {string} label */
function fileLink(run, format, label) {
  const href = url(`/api/ledger/payout-runs/${run}/file?format=${format}`);
  const onClick = (/** @type {Event} */ event) => {
    event.preventDefault();
    return act(() => downloadChecked(run, href));
  };
  return h('a.button', { href, download: '', onClick }, label);
}

/** @param {number} run @param {number} transfer @param {string} about */
const markReturned = (run, transfer, about) =>
  editMoney(
    t('Mark as returned'),
    { date: calendarDay(t('Day of the return (empty: today)')) },
    async (values, book) => {
      await changeRun(
        book,
        run,
        `/api/ledger/payout-runs/${run}/return`,
        { transfer, ...values },
        now => now.transfers[transfer - 1].returned,
      );
      showBooked(t('Returned by the bank'), about);
    },
    { about },
  );

/** @param {number} id @returns {Promise<Draw>} */
export async function payoutRunScreen(id) {
  /** @type {[Api['PayoutRun'], Api['OutdatedPayouts'], boolean]} */
  const [run, outdated, restored] = await Promise.all([
    readRun(id),
    gavel.get(`/api/ledger/payout-runs/${id}/outdated`),
    wasRestored(),
  ]);
  const shown = (/** @type {number} */ minor) => money({ minor, currency: run.total.currency }, true);
  const amountOf = (/** @type {Api['Payout']} */ one) => shown(one.parts.reduce((sum, part) => sum + part.amount, 0));
  const numberOf = (/** @type {Api['Payout']} */ one) => run.transfers.indexOf(one) + 1;
  /** @param {Api['Payout']} one */
  const returnCell = one =>
    one.returned
      ? status('out', t('Returned by the bank'))
      : run.state === 'confirmed' &&
        rowAction(t('Mark as returned'), one.bank_account.holder, () =>
          markReturned(id, numberOf(one), `${one.bank_account.holder}, ${amountOf(one)}`),
        );
  return () => [
    heading(
      t('Payout run {0}', id),
      h('a', { href: '#/books/payouts' }, t('Payout runs')),
      run.state !== 'cancelled' && fileLink(id, 'csv', t('CSV file')),
      run.state !== 'confirmed' && runActions(run),
    ),
    run.state === 'open' &&
      (restored
        ? restoreWarning()
        : h(
            'p',
            null,
            outdated.findings.some(one => one.stops && one.problem !== 'open_debits')
              ? outdatedText()
              : outdated.findings.some(one => one.stops)
                ? h('a', { href: '#/books/bank/lines' }, t('Open bank lines'))
                : t('Upload the file to your bank. Once it is paid, confirm the run.'),
          )),
    run.state === 'confirmed' && h('p', null, t('This run is paid. Do not send its file to your bank again.')),
    run.state === 'cancelled' &&
      h(
        'p',
        null,
        t('Your bank may already have the file. Make sure that it will not pay it before you create another run.'),
      ),
    outdated.findings.map(one => h('p.wrong', null, describeFinding(one))),
    facts([
      [t('Status'), stateOf(run)],
      [t('Total'), h('span.fig', null, money(run.total, true))],
      [t('Day of payment'), day(new Date(`${run.day}T12:00`).getTime())],
      [t('Your bank account'), run.house.iban],
      [t('Reference'), run.reference],
    ]),
    table(t('Transfers'), run.transfers, [
      [t('Number'), numberOf, 'fig'],
      [t('Bank account'), one => accountCell(one.bank_account)],
      [t('Settlements'), one => one.parts.map(part => part.settlement).join(', ')],
      [t('Deducted'), one => one.deducted > 0 && shown(one.deducted), 'num fig'],
      [t('Amount'), amountOf, 'num fig'],
      ['', returnCell],
    ]),
  ];
}
