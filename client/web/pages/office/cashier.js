// The cashier's desk: one buyer at a time, by keyboard, also while the sale runs.
import { url } from '../all/config.js';
import { $, el, fill } from '../all/dom.js';
import { ask, explain, gavel, inform, isStaff, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { methodName } from './adjustments.js';
import { titleOf } from './agreements.js';
import { showBooked } from './booking.js';
import { BuyerSearch } from './buyer_search.js';
import { sum } from './data.js';
import { describeHolder, duplicatesOfBuyer, mergeHolders } from './duplicate_bidders.js';
import { amount, choice, edit, editMoney, text, tick } from './forms.js';
import { debitWarning, lostCorrections } from './payout_warnings.js';
import { cellWords } from './reports.js';
import { figures, h, report, rowAction, screen, status, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['CashierView']} Buyer @typedef {Api['CashierLine']} Line */
/** @typedef {{key: string, label: string, possible: unknown, run: () => unknown}} Step */

const isReady = (/** @type {Line} */ line) =>
  line.kind === 'lot' && line.paid && !line.outdated && line.handover === 'waiting';

/** @param {Line} line */
function stateOf({ handover, invoice, outdated, paid, total }) {
  if (handover !== 'waiting') return status('done', handover === 'shipped' ? t('Shipped') : t('Collected'));
  if (!invoice) return status('move', total < 0 ? t('To be credited') : t('Not invoiced'));
  if (outdated) return status('move', t('Invoice out of date'));
  return paid ? status('lead', t('Paid')) : status('watch', t('Unpaid'));
}

/** What stays open in a sale that the desk does not check out. @param {Api['CashierSale']} other */
function noteOn({ title, uninvoiced, balance, problem }) {
  if (problem) return h('p', null, status('out', t('Purchases in {0} cannot be checked now. Ask an admin.', title)));
  const owed = uninvoiced.minor + balance.minor;
  const sum = money({ ...balance, minor: Math.abs(owed) }, true);
  const note = owed > 0 ? t('Also to pay in {0}: {1}', title, sum) : t('Refund due in {0}: {1}', title, sum);
  return owed !== 0 && h('p', null, status('watch', note));
}

async function showOwnTakings() {
  const { columns, rows } = await gavel.get('/api/ledger/own-takings');
  const lines = rows.map(({ texts, amounts }) =>
    el(
      'p.spread',
      el('span', cellWords().method[texts[0]] ?? texts[0]),
      el('span.fig', money(amounts[columns.indexOf('net') - texts.length], true)),
    ),
  );
  await inform(t('Your takings today'), lines.length ? lines : [el('p', t('You have recorded no payment today.'))]);
}

class CashiersDesk {
  /** @type {Buyer | undefined} */
  buyer;
  /** @type {Awaited<ReturnType<typeof duplicatesOfBuyer>>} */
  duplicates = [];
  debitWarning = '';
  isBusy = false;
  /** Counts the requests for a buyer, so that a slow response cannot replace a later one. */
  requests = 0;
  /** Whether the cashier has confirmed an invoice without tax since the desk was opened. */
  acceptsNoTax = false;
  /** Whether the steps also cover the buyer's purchases in other sales. */
  allSales = true;

  /** @param {Sale} sale */
  constructor(sale) {
    this.sale = sale;
    this.search = new BuyerSearch(
      sale,
      () => this.forget(),
      paddle => this.find(paddle),
    );
  }

  /** @param {number} minor */
  money(minor) {
    return money({ minor, currency: this.sale.currency }, true);
  }

  /** @param {number} paddle */
  api(paddle) {
    return /** @type {const} */ (`${this.sale.api}/cashier/${paddle}`);
  }

  /** @param {number} paddle */
  async load(paddle) {
    const request = ++this.requests;
    const showError = (/** @type {unknown} */ error) => {
      // The outcome of the step before, such as the change to give, must stay on the screen.
      const outcome = this.isBusy && $('notice').textContent;
      notice('out', t('Error'), outcome ? `${explain(error)}\n${outcome}` : explain(error));
      return undefined;
    };
    const buyer = await gavel.get(this.api(paddle), { all_sales: this.allSales }).catch(showError);
    // A step does not repeat a search that found nothing.
    const searches = buyer && (!this.isBusy || this.duplicates.length > 0);
    const duplicates = searches && (await duplicatesOfBuyer(this.sale, buyer).catch(showError));
    const warning = await debitWarning(buyer?.lines.filter(isReady) ?? []);
    if (request === this.requests)
      [this.buyer, this.duplicates, this.debitWarning] = [buyer, duplicates || [], warning];
  }

  /** @param {number} [paddle] by default, the one that is typed */
  async find(paddle) {
    const input = /** @type {HTMLInputElement} */ ($('paddle'));
    fill($('notice'));
    if (paddle) input.value = String(paddle);
    this.search.typed = '';
    this.allSales = true;
    this.focus();
    await this.load(Number(input.value));
    screen.draw();
  }

  /** The steps must not apply to the previous buyer while another number is in the field. */
  forget() {
    ++this.requests;
    this.buyer = undefined;
    screen.draw();
  }

  /** Runs one step at a time, and then shows the buyer's new state. @param {() => unknown} step */
  async run(step) {
    if (this.isBusy) return false;
    this.isBusy = true;
    screen.draw();
    try {
      await step();
    } catch (error) {
      report(error);
    }
    if (this.buyer) this.focus();
    if (this.buyer) await this.load(this.buyer.bidder.paddle);
    this.isBusy = false;
    screen.draw();
    return false;
  }

  /** Names the sale or paddle of a line, unless it is the one at the desk. @param {Line} line */
  originOf({ sale, paddle }) {
    const other = this.buyer?.other_sales.find(one => one.sale === sale);
    return other ? other.title : paddle === this.buyer?.bidder.paddle ? '' : t('Paddle {0}', paddle);
  }

  /** @param {Line} line */
  labelOf(line) {
    const origin = this.originOf(line);
    return `${line.lot} ${titleOf(line)}${origin && ` (${origin})`}`;
  }

  focus() {
    const input = /** @type {HTMLInputElement | null} */ (document.querySelector('#paddle'));
    input?.focus();
    input?.select();
  }

  /** @param {Buyer} buyer @param {'donation' | 'shipping'} kind @param {string} title */
  addLine({ bidder }, kind, title) {
    const label = kind === 'donation' ? t('Amount') : t('Amount before tax');
    const party = { person: bidder.person, account: bidder.name, key: bidder.party };
    const highestPrice = Math.max(0, ...this.sale.lots.map(lot => lot.view.price.minor));
    return editMoney(
      title,
      { amount: amount(label, 0, this.sale.currency, highestPrice), description: text(t('Description')) },
      (line, book) =>
        book('/api/ledger/extras', { extra: { ...line, kind, sale: this.sale.id, paddle: bidder.paddle, party } }),
    );
  }

  /** @param {Buyer} buyer */
  bill({ bidder, name, lines, uninvoiced, has_address, credited_before_restore = [] }) {
    const row = (/** @type {string} */ label, /** @type {number} */ minor) =>
      el('p.spread', el('span', label), el('span.fig', this.money(minor)));
    return ask(
      `${t('Invoice')}: ${name}`,
      [
        ...lines.filter(line => !line.invoice).map(line => row(this.labelOf(line), line.total)),
        el('b', row(t('Total'), uninvoiced)),
        !has_address && el('p.wrong', t('This buyer has no address, which an invoice may need.')),
        credited_before_restore.length > 0 && el('p.wrong', lostCorrections(credited_before_restore)),
      ],
      t('Issue'),
      async () => {
        const answers = this.acceptsNoTax ? ['missing_tax'] : [];
        const fields = { uninvoiced, all_sales: this.allSales };
        await gavel.post(`${this.api(bidder.paddle)}/bill`, fields, undefined, { answers });
        this.acceptsNoTax = answers.some(answer => answer.startsWith('missing_tax'));
      },
    );
  }

  /** @param {Buyer} buyer */
  async pay({ name, balance, invoices }) {
    const fields = {
      received: amount(t('Amount received'), balance, this.sale.currency),
      method: choice(t('Method'), [
        ['cash', t('Cash')],
        ['terminal', t('Card terminal')],
        ['cheque', t('Cheque')],
        ['bank', t('Bank transfer')],
      ]),
      reference: text(t('Reference')),
    };
    const answer = editMoney(
      `${t('Take payment')}: ${name}`,
      fields,
      async ({ received, ...how }, book) => {
        const { method } = how;
        if (!received) throw new Error(t('Enter an amount above zero.'));
        if (received > balance && method !== 'cash') throw new Error(t('Only {0} is due.', this.money(balance)));
        const parts = this.spread(received, invoices);
        await book('/api/ledger/transfers', { ...how, parts });
        const paid = sum(parts, part => part.amount);
        const booked = [this.money(paid), methodName(method), name];
        if (paid === received) showBooked(...booked);
        else
          notice('watch', t('Give change: {0}', this.money(received - paid)), `${t('Booked')}: ${booked.join(', ')}`);
      },
      { action: t('Record payment') },
    );
    fields.received.element.querySelector('input')?.select();
    await answer;
  }

  /** Pays this sale's invoices first, starting with the oldest. @param {number} left @param {Buyer['invoices']} invoices */
  spread(left, invoices) {
    const isOfOtherSale = (/** @type {{sale: string}} */ one) => Number(one.sale !== this.sale.id);
    return [...invoices]
      .sort((a, b) => isOfOtherSale(a) - isOfOtherSale(b))
      .flatMap(invoice => {
        const part = Math.max(Math.min(left, invoice.balance), 0);
        left -= part;
        return part ? [{ document: invoice.number, amount: part }] : [];
      });
  }

  /** @param {Buyer} buyer */
  async mail({ invoices, email }) {
    for (const { number } of invoices.filter(one => one.paid > 0))
      await gavel.command('/api/ledger/send-receipt', { number });
    notice('lead', t('Done'), t('The receipt is queued for {0}.', email));
  }

  /** @param {Buyer} buyer */
  handOver({ name, lines }) {
    const ready = lines
      .filter(isReady)
      .map(line => ({ ...line, box: tick(this.labelOf(line), line.sale === this.sale.id) }));
    /** If one sale refuses, another attempt must not repeat those before it. */
    const handedOver = new Set();
    return edit(
      `${t('Hand over lots')}: ${name}`,
      {
        state: choice(t('Status'), [
          ['collected', t('Collected')],
          ['shipped', t('Shipped')],
        ]),
        note: text(t('Who collected them, or a tracking number'), '', { autofocus: '' }),
      },
      async values => {
        const chosen = ready.filter(one => one.box.read());
        if (!chosen.length) throw new Error(t('Select at least one lot.'));
        for (const sale of new Set(chosen.map(one => one.sale))) {
          const lots = chosen.filter(one => one.sale === sale).map(one => one.lot);
          if (!handedOver.has(sale))
            await gavel.command('/api/ledger/deliveries', { ...values, sale, lots }).catch(error => {
              if (error.code !== 'not_confirmed' || !handedOver.size) throw error;
              throw new Error(t('Only a part was booked. Submit it again to book the rest.'));
            });
          handedOver.add(sale);
        }
      },
      {
        action: t('Confirm'),
        about: el('div', this.debitWarning && el('p.wrong', this.debitWarning), ...ready.map(one => one.box.element)),
      },
    );
  }

  /** @param {Buyer} buyer @returns {Step[]} */
  steps(buyer) {
    const print = (/** @type {string} */ what) =>
      open(url(`${this.api(buyer.bidder.paddle)}/${what}?all_sales=${this.allSales}`));
    const hasPaid = buyer.invoices.some(one => one.paid > 0);
    const needsInvoice = buyer.lines.some(line => !line.invoice);
    return [
      { key: 'd', label: t('Donation'), possible: true, run: () => this.addLine(buyer, 'donation', t('Donation')) },
      { key: 's', label: t('Shipping'), possible: true, run: () => this.addLine(buyer, 'shipping', t('Shipping')) },
      { key: 'i', label: t('Issue invoice'), possible: needsInvoice, run: () => this.bill(buyer) },
      { key: 'p', label: t('Take payment'), possible: !needsInvoice && buyer.balance > 0, run: () => this.pay(buyer) },
      { key: 'h', label: t('Hand over lots'), possible: buyer.lines.some(isReady), run: () => this.handOver(buyer) },
      { key: 'v', label: t('Print invoice'), possible: buyer.invoices.length, run: () => print('invoices') },
      { key: 'r', label: t('Print receipt'), possible: hasPaid, run: () => print('receipt') },
      { key: 'm', label: t('Mail receipt'), possible: hasPaid && buyer.email, run: () => this.mail(buyer) },
    ];
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (document.querySelector('dialog[open]') || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.target === $('buyer-name')) return;
    if (/^\d$/.test(event.key) && event.target !== $('paddle')) return this.focus();
    if (!/^[a-z]$/i.test(event.key)) return;
    event.preventDefault();
    if (event.key.toLowerCase() === 'n') return $('buyer-name').focus();
    const step = this.buyer && this.steps(this.buyer).find(one => one.key === event.key.toLowerCase());
    if (step?.possible && !event.repeat) void this.run(step.run);
  }

  /** @param {Line} line */
  undoing(line) {
    const { sale } = line;
    if (line.handover !== 'waiting')
      return rowAction(t('Undo'), t('Lot {0}', line.lot), () =>
        this.run(() => gavel.command('/api/ledger/deliveries', { sale, lots: [line.lot], state: 'waiting' })),
      );
    return (
      line.extra > 0 &&
      !line.invoice &&
      line.total > 0 &&
      rowAction(
        t('Remove'),
        titleOf(line),
        () => this.run(() => gavel.command('/api/ledger/extras/remove', { sale, id: line.extra })),
        `extra ${line.extra}`,
      )
    );
  }

  /** @param {Buyer} buyer */
  drawOtherSales({ other_sales }) {
    const included = other_sales.filter(one => one.can_include).map(one => one.title);
    const onChange = () => this.run(() => (this.allSales = !this.allSales));
    return [
      included.length > 0 &&
        h(
          'label.check',
          null,
          h('input', { type: 'checkbox', checked: this.allSales, disabled: this.isBusy, onChange }),
          t('Include other sales: {0}', included.join(', ')),
        ),
      other_sales.filter(one => !one.can_include || !this.allSales).map(noteOn),
    ];
  }

  /** The ledger learns of a merge a moment later. @param {Parameters<typeof mergeHolders>[0]} pair */
  async merge(pair) {
    if (!(await mergeHolders(pair))) return;
    for (const until = Date.now() + 10000; Date.now() < until;) {
      /** @type {Buyer[]} */
      const [one, other] = await Promise.all(pair.map(holder => gavel.get(this.api(holder.paddle))));
      if (JSON.stringify(one.lines) === JSON.stringify(other.lines)) return;
      await new Promise(resolve => setTimeout(resolve, 250));
    }
    throw new Error(t('The amount due has changed. Check the invoice and try again.'));
  }

  drawDuplicates() {
    return this.duplicates.map(({ pair, owed }) =>
      h(
        'p.line',
        null,
        status('out', t('Is this the same person?')),
        `${describeHolder(pair[0])}. ${t('To pay')}: ${this.money(owed)}`,
        isStaff() && rowAction(t('Merge'), t('Paddle {0}', pair[0].paddle), () => this.run(() => this.merge(pair))),
      ),
    );
  }

  /** @param {Buyer} buyer */
  drawBuyer(buyer) {
    const steps = this.steps(buyer);
    const next = steps.find(one => one.possible && 'iph'.includes(one.key));
    const owed = buyer.uninvoiced + buyer.balance;
    return [
      figures([
        [t('Not invoiced'), this.money(buyer.uninvoiced)],
        [t('Open on invoices'), this.money(buyer.balance)],
        [
          owed < 0 ? t('Refund due') : t('To pay'),
          this.money(Math.abs(owed)),
          owed < 0 && t('An admin records refunds under Invoices.'),
        ],
        [t('Lots to hand over'), buyer.lines.filter(isReady).length],
      ]),
      this.debitWarning && h('p.wrong', { role: 'alert' }, this.debitWarning),
      buyer.earlier_handovers.map(({ sale, lot, paddle }) => {
        const name = sale === this.sale.id ? lot : `${sale}/${lot}`;
        return h('p.wrong', null, t('Lot {0} was handed over to paddle {1} before its result changed.', name, paddle));
      }),
      this.drawDuplicates(),
      this.drawOtherSales(buyer),
      buyer.balance > 0 && next?.key === 'i' && h('p', null, t('Issue the invoice before you take the payment.')),
      !buyer.email && h('p.quiet', null, t('This buyer has no e-mail address, so print the receipt.')),
      buyer.leading.length > 0 &&
        h('p', null, status('watch', t('Still leading on lots: {0}', buyer.leading.join(', ')))),
      h(
        'div.line',
        null,
        steps.map(step =>
          h(
            step === next ? 'button.main' : 'button',
            {
              type: 'button',
              disabled: !step.possible || this.isBusy,
              'aria-keyshortcuts': step.key,
              onClick: () => this.run(step.run),
            },
            step.label,
            h('kbd', null, step.key.toUpperCase()),
          ),
        ),
      ),
      table(
        t('Lots'),
        buyer.lines,
        [
          [
            t('Lot'),
            line => [
              h('span.fig', null, line.lot),
              ' ',
              h('span.serif', null, titleOf(line)),
              this.originOf(line) && h('span.cap', null, this.originOf(line)),
            ],
          ],
          [t('Status'), stateOf],
          [t('Invoice'), line => line.invoice],
          [t('Price'), line => this.money(line.amount), 'num fig'],
          [t('With premium and tax'), line => this.money(line.total), 'num fig'],
          ['', line => this.undoing(line), 'num'],
        ],
        { empty: t('This buyer has not bought anything yet.') },
      ),
    ];
  }

  draw() {
    const { buyer } = this;
    return h(
      'section.cashier.stack',
      { 'aria-label': t('Cashier') },
      h(
        'div.spread',
        null,
        h(
          'form.line',
          {
            onSubmit: (/** @type {SubmitEvent} */ event) => {
              event.preventDefault();
              void this.find();
            },
          },
          h(
            'label',
            null,
            t('Paddle number'),
            h('input.fig', {
              id: 'paddle',
              inputmode: 'numeric',
              pattern: '[0-9]{1,5}',
              required: true,
              autocomplete: 'off',
              onInput: () => this.forget(),
            }),
          ),
          h('button', null, t('Find')),
          h(
            'output.holder',
            null,
            buyer && (buyer.person ? h('a', { href: `#/people/${buyer.person}` }, buyer.name) : buyer.name),
          ),
        ),
        this.search.drawField(),
        h('button', { type: 'button', onClick: () => showOwnTakings().catch(report) }, t('Your takings today')),
      ),
      buyer
        ? this.drawBuyer(buyer)
        : (this.search.drawMatches() ?? h('p.quiet', null, t('Type a paddle number and press Enter.'))),
    );
  }
}

/** @param {Sale} sale @returns {Draw} */
export function cashierTab(sale) {
  const desk = new CashiersDesk(sale);
  const onKey = (/** @type {KeyboardEvent} */ event) => desk.onKey(event);
  let wasDrawn = false;
  // Only a screen that is drawn listens, because the user may have left while it was loading.
  return () => {
    if (!wasDrawn) {
      addEventListener('keydown', onKey);
      screen.onLeave.push(() => removeEventListener('keydown', onKey));
    }
    wasDrawn = true;
    return desk.draw();
  };
}
