// The invoices and settlements of a sale or of the shop.
import { url } from '../all/config.js';
import { el } from '../all/dom.js';
import { confirmed, gavel, notice, whole } from '../all/site.js';
import { dayIn, money, t } from '../all/words.js';
import {
  cancelSettlement,
  credit,
  lotsIn,
  paymentMethods,
  reverse,
  reversible,
  withCorrections,
} from './adjustments.js';
import { addExtra, consignorsSection, readAgreements, setTaxStatus, taxStatuses, titleOf } from './agreements.js';
import {
  bookOffset,
  offsetParts,
  opposites,
  otherBalances,
  readBalanceOf,
  readStatus,
  requireNoPayoutRun,
  showBalance,
  stillSold,
} from './balances.js';
import { showBooked } from './booking.js';
import { refundableByCard, refundCheck, refundToCard } from './card_refunds.js';
import { Sale, balanceCheck, nameOf, personFinder, readDocuments, readPeople } from './data.js';
import { amount, calendarDay, choice, count, edit, editMoney, reason, required, text, tick } from './forms.js';
import { payoutNotes, refundNotes } from './payout_warnings.js';
import { restoreNote } from './payouts.js';
import { sellerlessLots } from './lot_owners.js';
import { billWithPreview, issueWithPreview, settleWithPreview } from './previews.js';
import { readUninvoiced, results } from './results.js';
import { ListState, action, h, heading, orEmpty, rowAction, runTask, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['DocumentSummary'] & {awaitsReissue?: boolean}} Issued */

const [invoiceList, settlementList, shopList] = [new ListState(), new ListState(), new ListState()];
const isSettlement = (/** @type {Issued} */ one) => one.kind.startsWith('settlement');
const isCorrection = (/** @type {Issued} */ one) => one.kind === 'credit_note' || one.kind === 'settlement_correction';
const isOverdue = (/** @type {Issued} */ one) => one.overdue;

/** @param {Issued} one */
function stateOf(one) {
  if (isCorrection(one)) return status('done', isSettlement(one) ? t('Correction') : t('Credit note'));
  if (one.payout_run) return status('move', t('In payout run {0}', one.payout_run));
  if (one.waits_for_run) return status('watch', t('Unpaid. Waits for payout run {0}', one.waits_for_run));
  if (one.awaitsReissue) return status('watch', t('To be reissued'));
  if (one.payments.some(payment => payment.state === 'pending')) return status('move', t('Processing'));
  if (one.balance.minor < 0) return status('out', isSettlement(one) ? t('Repayment due') : t('Refund due'));
  const paid = one.payments.reduce((all, payment) => all + (payment.state === 'made' ? payment.amount : 0), 0);
  if (one.balance.minor === 0) return status('lead', paid > 0 ? t('Paid') : t('Nothing due'));
  return isOverdue(one) ? status('out', t('Overdue')) : status('watch', t('Unpaid'));
}

/**
 * How the latest payment that staff recorded was made. A reissued document has its money through an offset.
 * @param {Issued} one @returns {Promise<string | undefined>}
 */
async function methodOfPayment(one) {
  const ownMethod = (/** @type {Issued} */ { payments, payment_kinds }) =>
    payments.findLast((payment, i) => payment.amount > 0 && payment_kinds[i].reversible)?.method;
  const source = one.payment_kinds.findLast((row, i) => row.kind === 'offset' && one.payments[i].amount > 0);
  if (ownMethod(one) || !source) return ownMethod(one);
  const earlier = (await readDocuments(one.sale)).find(other => other.number === source.counterpart);
  return earlier && ownMethod(earlier);
}

/**
 * Offers to deduct the consignor's debts first. The payout's own dialog then shows what is left to transfer.
 * @param {Issued} one @param {string} title
 */
async function recordPayout(one, title) {
  await requireNoPayoutRun(one);
  const open = await readBalanceOf(one);
  const debts = opposites(one, open);
  if (!debts.length) return recordPayment(one, title, false);
  const deducted = offsetParts(one, debts).reduce((sum, part) => sum + part.amount, 0);
  const rest = { ...one.balance, minor: one.balance.minor - deducted };
  const deduct = tick(
    t('Deduct {0} now, and pay out {1}', money({ ...rest, minor: deducted }, true), money(rest, true)),
  );
  const date = calendarDay(t('Date, if not today'));
  /** @type {string[]} */
  const answers = [];
  /** It stays unset if the outcome of the deduction is unknown. @type {Issued | undefined} */
  let payable;
  /** @param {unknown} _ @param {import('./booking.js').Book} book */
  const save = async (_, book) => {
    if (deduct.read()) await bookOffset(one, debts, book, date.read());
    payable = deduct.read() ? { ...one, balance: rest } : one;
  };
  const restored = await restoreNote();
  const about = otherBalances(one, open);
  const saved = await editMoney(`${title}: ${one.number}`, { deduct, date }, save, {
    action: t('Confirm'),
    answers,
    about: el('div', restored, ...(await payoutNotes(one.number)), about),
  });
  if (payable?.balance.minor) await recordPayment(payable, title, false, date.read(), answers);
  return saved;
}

/** @param {Issued} one @param {string} title @param {boolean} refund @param {string[]} [answers] */
async function recordPayment(one, title, refund, chosenDay = 0, answers) {
  const onCard = refund ? await refundableByCard(one) : 0;
  const byCard = onCard > 0;
  const about = otherBalances(one, await readBalanceOf(one));
  const leavesHouse = isSettlement(one) ? !refund : refund;
  const restored = leavesHouse && (await restoreNote());
  const notes = refund ? await refundNotes(one.number) : isSettlement(one) ? await payoutNotes(one.number) : [];
  const sold = refund ? (await readStatus(one.number)).lots_to_invoice_again : [];
  if (sold.length) notes.push(el('p.wrong', stillSold(sold)));
  const methods = paymentMethods();
  if (byCard) methods.unshift(['service', t('Back to the buyer’s card')]);
  const paidBy = refund && !byCard ? await methodOfPayment(one) : undefined;
  const due = Math.abs(one.balance.minor);
  const proposed = byCard ? Math.min(due, onCard) : due;
  const asText = (/** @type {number} */ minor) => money({ ...one.total, minor }, true);
  if (proposed < due)
    notes.push(
      el(
        'p',
        t(
          'Only {0} can go back to the card. Refund the other {1} in another way.',
          asText(proposed),
          asText(due - proposed),
        ),
      ),
    );
  /** @type {Record<string, ReturnType<typeof tick>>} */
  const exceptions = {};
  if (!refund && isSettlement(one)) exceptions.force = tick(t('Even if it is out of date or a payment is disputed'));
  if (!refund && !isSettlement(one))
    exceptions.allow_excess = tick(t('Accept an overpayment. It pays other invoices, or is due as a refund'));
  return editMoney(
    `${title}: ${one.number}`,
    {
      // The ledger asks about a refund that is too high.
      amount: amount(t('Amount'), proposed, one.total.currency, refund && leavesHouse ? 0 : due),
      method: choice(t('Method'), methods, paidBy),
      reference: text(t('Reference')),
      date: calendarDay(t('Date, if not today'), chosenDay),
      ...exceptions,
    },
    async ({ amount, method, reference, ...rest }, book) => {
      if (!amount) throw new Error(t('Enter an amount above zero.'));
      const shown = asText(amount);
      // To the ledger, 0 means what is owed. It refuses that if a colleague has just refunded it.
      if (refund && amount === -one.balance.minor && (method !== 'service' || amount <= onCard)) amount = 0;
      if (method === 'service') return refundToCard(one.number, amount, book);
      await book('/api/ledger/payments', { document: one.number, amount, method, reference, refund, ...rest });
      showBooked(shown, new Map(methods).get(method), one.number, one.recipient);
    },
    {
      about: restored || notes.length ? el('div', restored, ...notes, about) : about,
      check: balanceCheck(one),
      answers,
    },
  );
}

/** @param {Issued} one */
const writeOff = one =>
  editMoney(
    `${t('Write off')}: ${one.number}`,
    {
      amount: amount(t('Amount'), Math.abs(one.balance.minor), one.total.currency),
      reason: required(t('Reason (the recipient can see it)')),
    },
    async (values, book) => {
      await book('/api/ledger/write-offs', { document: one.number, ...values });
      showBooked(
        `${t('Write off')}: ${one.number}`,
        money({ ...one.total, minor: values.amount || Math.abs(one.balance.minor) }, true),
      );
    },
    {
      action: t('Write off'),
      about: t('This clears the balance without a payment. The tax stays the same.'),
      check: refundCheck(one),
    },
  );

/** @param {Sale} sale */
const takeBack = sale =>
  withCorrections(sale.id, () =>
    editMoney(
      t('Take back a lot'),
      { lot: required(t('Lot')), reason: reason() },
      ({ lot, ...rest }, book) => {
        // The paddle protects a lot that has been sold to another buyer since.
        const paddle = sale.lots.find(one => one.terms.number.toLowerCase() === lot.toLowerCase())?.view.leader;
        return book.withoutKey(() => gavel.command(`${sale.lotApi(lot)}/cancel`, { ...rest, paddle }));
      },
      {
        action: t('Take back'),
        about: t(
          'This cancels the lot’s sale, credits the buyer and corrects the settlement. You can then sell the lot again.',
        ),
      },
    ),
  );

/** @param {Issued[]} documents @param {boolean} reminders */
async function send(documents, reminders) {
  let [queued, withoutAddress] = [0, 0];
  for (let i = 0; i < documents.length; i += 500) {
    /** @type {Api['DocumentsSent']} */
    const sent = await gavel.command('/api/ledger/send', {
      numbers: documents.slice(i, i + 500).map(one => one.number),
      reminders,
    });
    queued += sent.queued.length;
    withoutAddress += sent.without_address.length;
  }
  notice(
    withoutAddress ? 'watch' : 'lead',
    t('Done'),
    t('Queued: {0}. Without an e-mail address: {1}.', queued, withoutAddress),
  );
}

/** @param {Issued} one */
const sendAgain = async one =>
  (await confirmed(t('Send by e-mail'), [el('p', `${one.number}, ${one.recipient}`)], t('Send'))) && send([one], false);

/** @param {Issued[]} unpaid */
function remind(unpaid) {
  const overdue = unpaid.filter(isOverdue);
  return edit(
    t('Send reminders'),
    { all: tick(t('Also remind those whose invoice is not due yet: {0}', unpaid.length - overdue.length)) },
    ({ all }) => send(all ? unpaid : overdue, true),
    { action: t('Send'), about: t('Overdue invoices: {0}', overdue.length) },
  );
}

/** @param {Issued} one */
function actionsFor(one) {
  const hasBalance = !isCorrection(one) && one.balance.minor !== 0 && !one.payout_run && !one.waits_for_run;
  const [payment, refund] = [
    isSettlement(one) ? t('Record payout') : t('Record payment'),
    isSettlement(one) ? t('Record repayment') : t('Refund'),
  ];
  return h(
    'div.line',
    null,
    one.payout_run > 0 && h('a', { href: `#/books/payouts/${one.payout_run}` }, t('Payout run {0}', one.payout_run)),
    hasBalance &&
      one.balance.minor > 0 &&
      rowAction(payment, one.number, () =>
        isSettlement(one) ? recordPayout(one, payment) : recordPayment(one, payment, false),
      ),
    !isCorrection(one) &&
      (one.balance.minor < 0 || (!one.sale && !isSettlement(one))) &&
      rowAction(refund, one.number, () => recordPayment(one, refund, true)),
    one.kind === 'invoice' &&
      rowAction(t('Credit'), one.number, () => credit(one, async () => billWithPreview(await Sale.load(one.sale)))),
    one.kind === 'settlement' && rowAction(t('Cancel settlement'), one.number, () => cancelSettlement(one)),
    hasBalance &&
      one.balance.minor > 0 === isSettlement(one) &&
      rowAction(t('Offset'), one.number, () => showBalance(one)),
    reversible(one).length > 0 && rowAction(t('Reverse'), one.number, () => reverse(one)),
    hasBalance && rowAction(t('Write off'), one.number, () => writeOff(one)),
    rowAction(t('Send'), one.number, () => sendAgain(one)),
  );
}

/** @param {string} label @param {Issued[]} documents */
export const documentTable = (label, documents) =>
  table(
    label,
    documents,
    [
      [
        t('Number'),
        one => [
          h(
            'a',
            { href: url(`/api/ledger/documents/${encodeURIComponent(one.number)}/pdf`), target: '_blank' },
            one.number,
          ),
          h('span.cap', null, dayIn(one.issued, one.zone)),
        ],
      ],
      [t('Name'), one => [one.paddle > 0 && h('span.paddle', null, one.paddle), ' ', one.recipient]],
      [t('Status'), stateOf],
      [t('Total'), one => money(one.total, true), 'num fig'],
      [t('Balance'), one => !isCorrection(one) && money(one.balance, true), 'num fig'],
      ['', actionsFor],
    ],
    { props: one => ({ key: one.number }) },
  );

/** @param {Sale} sale @returns {Promise<Api['Extra'][]>} */
const readExtras = async sale =>
  (await orEmpty(whole('/api/ledger/entries', 'extras', 'from', { sale: sale.id }), { extras: [] })).extras;

/** @param {Sale} sale */
async function tellUnsettled(sale) {
  const { totals } = await gavel.get('/api/ledger/summary', { sale: sale.id });
  for (const { unsettled } of totals.filter(one => one.unsettled))
    notice(
      'watch',
      t('Archived'),
      t('{0} of hammer prices stays unsettled, because no settlement pays it to a seller.', sale.money(unsettled)),
    );
}

/** @param {Sale} sale */
async function archive(sale) {
  const unsettled = tick(t('Even if not everything is billed, paid and settled'));
  const warning = el(
    'p',
    t(
      'The sale stays on the site and in the back office, but becomes read-only. Move its unsold lots first. Only an operator can reopen it.',
    ),
  );
  if (!(await confirmed(t('Archive the sale'), [warning, unsettled.element], t('Archive the sale')))) return false;
  const { message } = await runTask(`${sale.api}/archive`, { unsettled: unsettled.read() });
  if (message) await tellUnsettled(sale);
  return true;
}

/** @param {Sale} sale @param {Api['Extra'][]} extras */
function extrasSection(sale, extras, findPerson = personFinder([])) {
  const remove = async (/** @type {Api['Extra']} */ extra) =>
    (await confirmed(
      titleOf(extra),
      [el('p', t('If this charge is on a document, bill or settle again to credit it.'))],
      t('Remove'),
    )) && gavel.command('/api/ledger/extras/remove', { sale: sale.id, id: extra.id });
  return (
    extras.length > 0 &&
    section(
      t('Charges'),
      null,
      table(t('Charges'), extras, [
        [
          t('Name'),
          ({ paddle, party }) => {
            const person = findPerson(`person:${party.person}`);
            return paddle ? t('Paddle {0}', paddle) : person ? nameOf(person) : party.account;
          },
        ],
        [t('Description'), titleOf],
        [t('Amount before tax'), one => sale.money(one.kind === 'discount' ? -one.amount : one.amount), 'num fig'],
        ['', one => rowAction(t('Remove'), titleOf(one), () => remove(one)), 'num'],
      ]),
    )
  );
}

/** @param {Sale} sale */
const handOver = sale =>
  edit(
    t('Hand over lots'),
    {
      paddle: count(t('Paddle'), 0),
      lots: text(t('Only these lots, separated by spaces')),
      state: choice(t('Status'), [
        ['collected', t('Collected')],
        ['shipped', t('Shipped')],
        ['waiting', t('Still here (undo a handover)')],
      ]),
      note: text(t('Who collected them, or a tracking number')),
      allow_unpaid: tick(t('Even if the invoice is unpaid')),
      force: tick(t('Even if it is out of date or a payment is disputed')),
    },
    async values => {
      const { lots } = await gavel.command('/api/ledger/deliveries', {
        ...values,
        lots: lotsIn(values.lots),
        sale: sale.id,
      });
      notice('lead', t('Done'), t('Lots: {0}', lots.join(', ')));
    },
  );

/**
 * @param {ListState} list @param {string} label @param {Issued[]} documents
 * @param {(one: Issued) => number[]} [paddlesOf] further paddles by which the search finds a document
 */
function filteredTable(list, label, documents, paddlesOf = () => []) {
  /** @type {[string, (one: Issued) => boolean][]} */
  const overpaid = [
    [t('Refund due'), one => one.kind === 'invoice' && one.balance.minor < 0 && !one.awaitsReissue],
    [t('Repayment due'), one => one.kind === 'settlement' && one.balance.minor < 0],
  ];
  const [tabs, shown] = list.filtered(documents, [
    [t('All'), () => true],
    [t('Unpaid'), one => !isCorrection(one) && one.balance.minor > 0],
    .../** @type {[string, (one: Issued) => boolean][]} */ (list === invoiceList ? [[t('Overdue'), isOverdue]] : []),
    ...overpaid.filter(([, test]) => documents.some(test)),
  ]);
  return [
    h('div.spread', null, tabs, h('div.line', null, list.search(t('Search')))),
    list.paged(
      shown.filter(one => list.matches(one.number, one.recipient, one.paddle, ...paddlesOf(one))),
      some => documentTable(label, some),
    ),
  ];
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function invoicesTab(sale) {
  const [documents, extras, agreements, [uninvoiced]] = await Promise.all([
    sale.documents(),
    readExtras(sale),
    readAgreements(sale),
    readUninvoiced(sale.id),
  ]);
  /** @type {Issued[]} */
  const invoices = documents.filter(one => !isSettlement(one));
  const unpaid = invoices.filter(one => one.kind === 'invoice' && one.balance.minor > 0);
  // An invoice shows one paddle, but can have the lots and pledges of its buyer's other paddles.
  const winners = new Map(sale.lots.map(({ terms, view }) => [terms.number, view.leader]));
  const donors = new Map(extras.map(one => [one.id, one.paddle]));
  const latest = new Map(invoices.flatMap(one => one.lots.map(lot => [lot, one])));
  const sold = new Set(sale.lots.filter(({ view }) => view.state === 'sold').map(({ terms }) => terms.number));
  for (const one of invoices)
    one.awaitsReissue =
      one.balance.minor < 0 &&
      one.lots.some(lot => sold.has(lot) && winners.get(lot) === one.paddle && latest.get(lot)?.kind === 'credit_note');
  const paddlesOf = (/** @type {Issued} */ one) => [
    ...one.lots.map(lot => (!isCorrection(one) && latest.get(lot) === one && winners.get(lot)) || one.paddle),
    ...one.donations.map(({ id }) => donors.get(id) ?? one.paddle),
  ];
  return () => [
    results(sale, invoices, uninvoiced),
    section(
      t('Invoices'),
      [
        !sale.view.archived && action(t('Add a charge'), () => addExtra(sale)),
        !sale.view.archived && action(t('Set a tax status'), () => setTaxStatus(sale)),
        invoices.length > 0 && action(t('Hand over lots'), () => handOver(sale)),
        unpaid.length > 0 && action(t('Send reminders'), () => remind(unpaid)),
        !sale.view.archived && invoices.length > 0 && action(t('Take back a lot'), () => takeBack(sale)),
        !sale.view.archived && action(t('Issue invoices'), () => billWithPreview(sale), 'button.main'),
      ],
      filteredTable(invoiceList, t('Invoices'), invoices, paddlesOf),
    ),
    extrasSection(
      sale,
      extras.filter(one => one.paddle),
    ),
    taxStatuses(sale, agreements),
  ];
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function settlementsTab(sale) {
  const settlements = (await sale.documents()).filter(isSettlement);
  const [consignors, extras] = await Promise.all([consignorsSection(sale), readExtras(sale)]);
  const people = await readPeople(extras.map(extra => extra.party.person));
  return () => [
    section(
      t('Settlements'),
      [
        !sale.view.archived && action(t('Archive the sale'), () => archive(sale)),
        !sale.view.archived && action(t('Issue settlements'), () => settleWithPreview(sale), 'button.main'),
      ],
      filteredTable(settlementList, t('Settlements'), settlements),
    ),
    sellerlessLots(sale),
    consignors(),
    extrasSection(
      sale,
      extras.filter(one => !one.paddle),
      personFinder(people),
    ),
  ];
}

/** @returns {Promise<Draw>} */
export async function shopScreen() {
  /** @type {[Api['ProceedsPage'], Api['DocumentSummaries']]} */
  const [{ proceeds }, { documents }] = await Promise.all([
    gavel.get('/api/ledger/shop/proceeds'),
    gavel.get('/api/ledger/shop/documents'),
  ]);
  return () => [
    heading(t('Shop'), null, h('a.button', { href: url('/shop') }, t('Items and orders'))),
    section(
      t('Sold for others'),
      action(
        t('Issue settlements'),
        () => issueWithPreview(t('Issue settlements'), '/api/ledger/shop/settle'),
        'button.main',
      ),
      table(
        t('Sold for others'),
        proceeds,
        [
          [t('Invoice'), one => one.invoice],
          [t('Title'), one => one.goods.lot.title],
          [
            t('Consignor'),
            ({
              goods: {
                lot: { consignor },
              },
            }) => consignor.company || consignor.name || consignor.account,
          ],
          [
            t('Status'),
            one => (one.state === 'on_hold' ? status('out', t('Payment disputed')) : status('watch', t('Not settled'))),
          ],
          [
            t('Amount before tax'),
            ({ goods }) => money({ minor: goods.lot.hammer, currency: goods.terms.currency }, true),
            'num fig',
          ],
        ],
        { empty: t('Nothing is waiting for a settlement.') },
      ),
    ),
    section(t('Invoices and settlements'), null, filteredTable(shopList, t('Invoices and settlements'), documents)),
  ];
}
