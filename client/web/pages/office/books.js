// The books of all sales and the shop: totals, open balances, card payments and the journal.
import { changeWarning } from '../all/changes.js';
import { url } from '../all/config.js';
import { el } from '../all/dom.js';
import { gavel } from '../all/site.js';
import { day, money, t } from '../all/words.js';
import { showBooked } from './booking.js';
import { leftOnCard, refundToCard } from './card_refunds.js';
import { closingSection, readClosedPeriod } from './closing.js';
import { amount, choice, edit, editMoney, required, text } from './forms.js';
import { documentTable } from './money.js';
import { restoreNote, restoreWarning, wasRestored } from './payouts.js';
import { RemoteList } from './remote.js';
import { readUninvoiced } from './results.js';
import {
  ListState,
  action,
  facts,
  h,
  heading,
  orEmpty,
  report,
  rowAction,
  screen,
  section,
  status,
  table,
} from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const openList = new ListState();

/** @param {Api['CurrencyTotals']} totals */
function totalsOf(totals) {
  const shown = (/** @type {number} */ minor) => h('span.fig', null, money({ minor, currency: totals.currency }, true));
  return h(
    'div.columns',
    null,
    facts([
      [t('Invoiced'), shown(totals.invoiced)],
      [t('Your income'), shown(totals.income)],
      [t('Tax'), shown(totals.tax)],
      [t('Resale royalty'), shown(totals.royalties)],
      [t('Settled'), shown(totals.settled)],
      [t('Not settled'), shown(totals.unsettled)],
    ]),
    facts([
      [t('Still to collect'), shown(totals.buyers_owe)],
      [t('To refund to buyers'), shown(totals.to_refund)],
      [t('Still to pay out'), shown(totals.to_pay_out)],
      [t('Owed by consignors'), shown(totals.to_reclaim)],
      [t('Written off'), shown(totals.written_off)],
    ]),
  );
}

/** @param {Api['UninvoicedSale'][]} sales */
const uninvoicedSection = sales =>
  sales.length > 0 &&
  section(
    t('Not invoiced'),
    null,
    h('p.quiet', null, t('These amounts are sold or pledged, and come on top of the open balances.')),
    table(t('Not invoiced'), sales, [
      [t('Sale'), one => h('a', { href: `#/sales/${one.sale}/invoices` }, one.sale)],
      [t('Amount'), one => (one.problem ? status('out', one.problem) : money(one.amount, true)), 'num fig'],
    ]),
  );

/** @param {Api['CardPayment']} card */
function cardState(card) {
  const { flag, state } = card;
  if (flag !== 'none')
    return status(
      'out',
      {
        refund_failed: t('Refund failed'),
        disputed: t('Payment disputed'),
        dispute_lost: t('Dispute lost'),
        unmatched: t('Matches no invoice'),
      }[flag],
    );
  if (state === 'pending' || state === 'cancelling') return status('move', t('Processing'));
  if (state === 'paid' && !leftOnCard(card)) return status('done', t('Refunded'));
  return state === 'paid' ? status('lead', t('Paid')) : status('done', t('Not completed'));
}

/** @param {Api['CardPayment']} card */
function cardActions(card) {
  const [payment, name] = [card.key, card.document || card.key];
  const assign = () =>
    editMoney(
      t('Assign to an invoice'),
      { document: required(t('Invoice')) },
      async (values, book) => {
        await book.withoutKey(() => gavel.command('/api/ledger/assignments', { payment, ...values }));
        showBooked(money(card.amount, true), values.document);
      },
      { about: `${money(card.amount, true)}, ${card.description || payment}` },
    );
  const refund = async () =>
    editMoney(
      `${t('Refund to the card')}: ${name}`,
      { amount: amount(t('Amount'), 0, card.amount.currency) },
      (values, book) => {
        if (!values.amount) throw new Error(t('Enter an amount above zero.'));
        return refundToCard(payment, values.amount, book);
      },
      {
        action: t('Refund'),
        about: el(
          'div',
          t('This sends money, and cannot be undone. The payment was {0}.', money(card.amount, true)),
          await restoreNote(),
        ),
      },
    );
  const resolve = () =>
    edit(`${t('Mark as resolved')}: ${name}`, { note: required(t('What you did about it')) }, values =>
      gavel.command('/api/ledger/cards/resolve', { payment, ...values }),
    );
  return h(
    'div.line',
    null,
    card.flag === 'unmatched' && rowAction(t('Assign to an invoice'), name, assign),
    leftOnCard(card) > 0 && rowAction(t('Refund to the card'), name, refund),
    card.flag !== 'none' && rowAction(t('Mark as resolved'), name, resolve),
  );
}

const cardList = new RemoteList(async (q, after) => {
  const { payments, next } = await gavel.get('/api/ledger/cards/search', { q, after: Number(after) });
  return { rows: payments.map(({ payment, name }) => ({ ...payment, name })), next };
});

function cardsSection() {
  return section(
    t('Card payments'),
    cardList.search(t('Search card payments')),
    cardList.paged(some =>
      table(
        t('Card payments'),
        some,
        [
          [
            t('Invoice'),
            card => [card.document || card.description || card.key, h('span.cap', null, day(card.started))],
          ],
          [t('Name'), card => card.name],
          [t('Status'), card => [cardState(card), h('span.cap', null, card.note || card.reason)]],
          [t('Amount'), card => money(card.amount, true), 'num fig'],
          ['', cardActions],
        ],
        { props: card => ({ key: card.key }) },
      ),
    ),
  );
}

async function exportJournal() {
  let query = '';
  const isChosen = await edit(
    t('Journal for your accountant'),
    {
      from: text(t('First day'), '', { type: 'date' }),
      until: text(t('Last day'), '', { type: 'date' }),
      format: choice(t('Format'), [
        ['xlsx', 'XLSX'],
        ['csv', 'CSV'],
        ['pdf', 'PDF'],
      ]),
    },
    values => {
      if (values.until && values.until < values.from)
        throw new Error(t('The last day must not be before the first day.'));
      query = String(new URLSearchParams(values));
    },
    { action: t('Download') },
  );
  // While an edited form is open, the browser would ask whether to leave the page.
  if (isChosen) location.assign(url(`/api/ledger/journal?${query}`));
  return false;
}

/** @param {string[]} accounts @param {Api['AccountNumber']} [old] */
function editAccountNumber(accounts, old) {
  const warn = changeWarning();
  return edit(
    t('Set an account number'),
    {
      account: choice(
        t('Journal account'),
        (old ? [old.account] : accounts).map(name => [name, name]),
      ),
      tax_code: text(t('Only for this tax code, such as output-19'), old?.tax_code, { readonly: old && '' }),
      number: text(t('Number (empty: remove it)'), old?.number),
    },
    async values => {
      /** @type {Api['AccountNumbers']} */
      const { numbers } = await orEmpty(gavel.get('/api/ledger/accounts'), { numbers: [] });
      const stored = numbers.find(one => one.account === values.account && one.tax_code === values.tax_code)?.number;
      warn([old?.number, values.number].includes(stored) ? [] : [`${values.account}: ${stored ?? '–'}`]);
      await gavel.command('/api/ledger/accounts', { numbers: [values] });
    },
  );
}

/** @returns {Promise<Draw>} */
export async function booksScreen() {
  /** @type {[Api['BookTotals'], Api['DocumentSummaries'], Api['AccountNumbers'], Api['ClosedPeriod'], void]} */
  const [{ totals, accounts }, { documents }, { numbers }, closed] = await Promise.all([
    gavel.get('/api/ledger/summary'),
    gavel.get('/api/ledger/open-documents'),
    orEmpty(gavel.get('/api/ledger/accounts'), { numbers: [] }),
    readClosedPeriod(),
    cardList.reload(),
  ]);
  const restored = totals.some(one => one.to_refund) && (await wasRestored().catch(() => false));
  /** @type {Api['UninvoicedSale'][]} */
  let uninvoiced = [];
  // A sale that does not respond must not hold up the books.
  void readUninvoiced().then(sales => {
    uninvoiced = sales;
    screen.draw();
  }, report);
  let openLines = 0;
  void gavel.get('/api/ledger/bank/lines/count').then(({ count }) => {
    openLines = count;
    screen.draw();
  }, report);
  return () => [
    heading(
      t('Books'),
      t('All sales and the shop'),
      h('a.button', { href: '#/books/bank' }, t('Import a bank statement')),
      h('a.button', { href: '#/books/bank/lines' }, t('Open bank lines'), openLines > 0 && ` (${openLines})`),
      h('a.button', { href: '#/books/reports' }, t('Reports')),
      action(t('Export the journal'), exportJournal, 'button.main'),
    ),
    restored && restoreWarning(),
    totals.map(totalsOf),
    uninvoicedSection(uninvoiced),
    section(
      t('Open balances'),
      [openList.search(t('Search')), h('a.button', { href: '#/books/payouts' }, t('Payout runs'))],
      documents.length
        ? openList.paged(
            documents.filter(one => openList.matches(one.number, one.recipient)),
            some => documentTable(t('Open balances'), some),
          )
        : h('p', null, status('lead', t('Every balance is zero.'))),
    ),
    cardsSection(),
    closingSection(closed),
    section(
      t('Account numbers'),
      action(t('Set an account number'), () => editAccountNumber(accounts)),
      table(
        t('Account numbers'),
        numbers,
        [
          [t('Journal account'), one => [one.account, h('span.cap', null, one.tax_code)]],
          [t('Number'), one => one.number, 'fig'],
          [
            '',
            one =>
              rowAction(t('Edit'), `${one.account} ${one.tax_code}`.trim(), () => editAccountNumber(accounts, one)),
            'num',
          ],
        ],
        { empty: t('Enter the numbers from your chart of accounts, and the journal includes them.') },
      ),
    ),
  ];
}
