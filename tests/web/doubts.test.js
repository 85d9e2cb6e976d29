// Each doubt stops a terminal, a script, HTTP and its page, until the request names it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Gavel } from '../../client/js/src/gavel.js';
import { browserFor, logIn, press, shows } from './browser.js';
import { eur, inHouse, password, patience, programs, root, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

/** @typedef {import('./browser.js').Page} Page @typedef {import('../../client/js/types/api.js').components['schemas']['Doubt']} Doubt */
/**
 * One doubtful action, as each interface sends it.
 * @typedef {object} Case
 * @property {string} cli
 * @property {[string, object]} http
 * @property {() => Promise<unknown>} [page] goes as far as the question
 * @property {string} [choice] the label of the answer, if the page asks in a dialog of its own
 * @property {() => Promise<unknown[]>} entries lists what is booked. The action adds one element.
 */
/**
 * @typedef {object} Row
 * @property {string} code
 * @property {string} [of] tells apart the rows of a doubt that several requests raise
 * @property {(n: number) => Promise<Case>} make prepares case n. Each route has its own, from 1 to 4.
 * @property {boolean} [keyed] the request has an idempotency key
 * @property {boolean} [waivedByKey] a page always sends a key, so it meets this doubt only together with another
 */

const cases = [1, 2, 3, 4];
const started = Date.now();
const daysAgo = (/** @type {number} */ days) => new Date(started - days * 86400000).toISOString().slice(0, 10);
const today = () => new Date().toISOString().slice(0, 10);
const invoice = (/** @type {string} */ sale, /** @type {number} */ n) => `${sale}-000${n}`;
const settlement = (/** @type {string} */ sale, /** @type {number} */ n) => `${sale}-S000${n}`;
const squeezed = (/** @type {string} */ text) => text.toLowerCase().replace(/\s+/g, ' ');

/** Runs `make` when its result is first needed. @template T @param {() => T} make @returns {() => T} */
function lazy(make) {
  let made;
  return () => made ??= make();
}

await inHouse({ nodes: 1, keyed: false, nodeOptions: ['--allow-restore'], paymentOptions: ['--allow-faults'] }, async (house, claim) => {
  const { url } = await house.web();
  const open = await browserFor(house);
  const nextMail = await mailboxFor(house, url);
  await house.gavel('login office');
  let admin = await house.client(url, 'office');

  /** @param {object} [options] */
  async function openOffice(options) {
    const page = await open(`${url}/office`, options);
    await page.click('main button.main');
    await logIn(page, 'office');
    return page;
  }
  let page = await openOffice();

  // The scenarios.

  /** @param {string[]} lines */
  const prepare = async (...lines) => { for (const line of lines) await house.gavel(line); };
  /** @param {string} name @param {string[]} rows */
  const writeRows = (name, ...rows) => writeFileSync(`${house.directory}/${name}`, rows.join('\n'));
  /** @param {string} name @param {object} [details] @returns {Promise<number[]>} */
  const addPeople = async (name, details) =>
    (await admin.command('/api/people', { people: cases.map(n => ({ details: { name: `${name} ${n}`, ...details } })) })).ids;
  const buyers = await addPeople('Buyer');
  /** @param {string} sale @param {number} person @param {number} paddle */
  const register = (sale, person, paddle) => admin.command(`/api/sales/${sale}/bidders`, { bidder: `person:${person}`, person, paddle });

  let lastPrice = 200;
  /** Each price is new, so that a debit fits only its own settlement. @param {string} sale @param {number[]} lots */
  const sell = (sale, ...lots) => admin.command(`/api/sales/${sale}/results`,
    { results: lots.map(n => ({ lot: String(n), paddle: n, price: 100 * ++lastPrice })), reason: 'Sheet' });

  /**
   * Adds a sale in which lot n has the nth of four new consignors, and is meant for paddle n. Returns the consignors.
   * @param {string} sale @param {{terms?: string, details?: object}} [options]
   */
  async function addSale(sale, { terms = '', details } = {}) {
    const sellers = await addPeople('Consignor', details);
    writeRows('lots.csv', 'lot,title,start,seller', ...cases.map(n => `${n},Vase ${n},100,person:${sellers[n - 1]}`));
    await prepare(`sale add ${sale} ${sale} ${terms}`.trim(), `sale import ${sale} lots.csv`);
    for (const n of cases) await register(sale, buyers[n - 1], n);
    return sellers;
  }
  /** @param {string} sale @param {{terms?: string, details?: object, paid?: boolean, settled?: boolean}} [options] */
  async function addBilledSale(sale, { paid, settled, ...options } = {}) {
    const sellers = await addSale(sale, options);
    await sell(sale, ...cases);
    await admin.post(`/api/sales/${sale}/bill`, {});
    if (paid) for (const n of cases) await admin.command('/api/ledger/payments', { document: invoice(sale, n), method: 'cheque' });
    if (settled) await admin.post(`/api/sales/${sale}/settle`, {});
    return sellers;
  }
  const taxTable = lazy(() => prepare('ledger tax use de'));
  const taxed = () => taxTable().then(() => ({ terms: '--tax-treatment standard' }));
  const unpaidSale = lazy(() => addBilledSale('unpaid', { settled: true }));
  const paidSale = lazy(() => addBilledSale('paid', { paid: true }));
  const dueSale = lazy(() => addBilledSale('due', { paid: true, settled: true }));
  const chequeSale = lazy(() => addBilledSale('cheque', { paid: true }));

  /** @param {string} sale @returns {Promise<any[]>} */
  const documentsOf = async sale => (await admin.get(`/api/sales/${sale}/documents`)).documents;
  /** @param {string} number */
  const documentNamed = async number => (await documentsOf(number.split('-')[0])).find(one => one.number === number);
  /** @param {string} number */
  const paymentsOf = number => async () => (await documentNamed(number)).payments;
  /** @param {string} sale @param {number} n */
  const lotOf = async (sale, n) => (await admin.get(`/api/sales/${sale}/catalogue`)).lots[n - 1].view;

  /** Imports one line, and returns its ID. @param {number} minor @param {string} text */
  async function importLine(minor, text, { day = today(), options = '' } = {}) {
    writeRows('bank.csv', 'Date,Amount,Text', `${day},${(minor / 100).toFixed(2)},${text}`);
    return (await house.gavel(`ledger bank import bank.csv --yes ${options}`.trim()))[0].id;
  }

  // The actions.

  /** Opens a screen of the back office with current data. @param {string} screen */
  async function visit(screen, on = page) {
    if (on.url().endsWith(`#/${screen}`) || await on.locator('dialog[open]').count()) await on.reload();
    await on.evaluate(hash => location.hash === hash || new Promise(resolve => {
      addEventListener('hashchange', () => resolve(), { once: true });
      location.hash = hash;
    }), `#/${screen}`);
    await on.locator('#screen:not([aria-busy], [inert])').waitFor();
  }
  /** Fills the open form by its labels, and submits it without waiting for it to close. @param {Record<string, string>} values */
  async function send(values = {}, on = page) {
    const form = on.locator('dialog[open]').last();
    for (const [label, value] of Object.entries(values)) {
      const control = form.getByLabel(RegExp(`^${label}`)).first();
      await (await control.evaluate(element => element.tagName) === 'SELECT' ? control.selectOption(value) : control.fill(value));
    }
    await form.locator('button.main').click();
  }
  /** @param {string} screen @param {string | RegExp} button @param {Record<string, string>} [values] */
  const form = (screen, button, values) => () => visit(screen).then(() => press(page, button)).then(() => send(values));

  /** A payment, a refund or a payout. @param {string} document @param {number} euros @returns {Case} */
  function payment(document, euros, { method = 'cash', refund = false, day = '' } = {}) {
    const isPayout = document.includes('-S');
    return {
      cli: `${isPayout ? 'ledger payout' : 'sale paid'} ${document} ${euros} --by ${method}${refund ? ' --refund' : ''}${day && ` --date ${day}`}`,
      http: ['/api/ledger/payments', { document, amount: 100 * euros, method, refund, ...day && { date: Date.parse(`${day}T12:00Z`) } }],
      page: form(`sales/${document.split('-')[0]}/${isPayout ? 'settlements' : 'invoices'}`,
        `${isPayout ? 'Record payout' : refund ? 'Refund' : 'Record payment'}: ${document}`, { Amount: String(euros), Method: method, Date: day }),
      entries: paymentsOf(document),
    };
  }
  /** @param {string} sale @param {number} n @returns {Case} */
  const shipping = (sale, n) => ({
    cli: `ledger shipped ${sale} ${n}`,
    http: ['/api/ledger/deliveries', { sale, lots: [String(n)], state: 'shipped' }],
    page: form(`sales/${sale}/invoices`, 'Hand over lots', { 'Only these lots': String(n), Status: 'shipped' }),
    entries: async () => (await admin.get('/api/ledger/entries', { sale })).deliveries.filter(one => one.state === 'shipped'),
  });
  /** @param {string} sale @param {number} n @param {number} paddle @param {number} euros @returns {Case} */
  const newResult = (sale, n, paddle, euros) => ({
    cli: `lot change-result ${sale}/${n} --paddle ${paddle} --price ${euros} --reason Sheet`,
    http: [`/api/sales/${sale}/results`, { results: [{ lot: String(n), paddle, price: 100 * euros }], reason: 'Sheet', replace: true }],
    page: form(`sales/${sale}/day`, `Change result: Lot ${n}`, { 'Paddle number': String(paddle), 'Hammer price': String(euros) }),
    entries: async () => [await lotOf(sale, n)].filter(lot => lot.leader === paddle && lot.price.minor === 100 * euros),
  });
  /** @param {string} sale @param {number} paddle @returns {Case} */
  const billing = (sale, paddle) => ({
    cli: `sale bill ${sale}`,
    http: [`/api/sales/${sale}/bill`, {}],
    page: form(`sales/${sale}/invoices`, 'Issue invoices'),
    entries: async () => (await documentsOf(sale)).filter(one => one.kind === 'invoice' && one.paddle === paddle),
  });
  /** Books the first line of a statement on an invoice. @param {string} number @param {string[]} rows @returns {Promise<Case>} */
  async function bankImport(number, ...rows) {
    writeRows('statement.csv', ...rows);
    const request = { file: btoa(rows.join('\n')), assign: [{ line: 1, invoices: [number] }] };
    return {
      cli: `ledger bank import statement.csv --assign 1=${number}`,
      http: ['/api/ledger/bank/import', { ...request, confirm: (await admin.post('/api/ledger/bank/import', request)).fingerprint }],
      async page() {
        await visit('books/bank');
        await page.setInputFiles('input[type=file]:enabled', `${house.directory}/statement.csv`);
        await press(page, 'Assign: Row 1');
        await page.getByLabel('Search by').fill(number);
        await page.locator('dialog').getByLabel(number).check();
        await send();
        await page.locator('dialog').waitFor({ state: 'detached' });
        await press(page, 'Book the selected lines');
      },
      entries: paymentsOf(number),
    };
  }
  /** @param {string} last_day @returns {Case} */
  const closing = last_day => ({
    cli: `ledger close ${last_day}`,
    http: ['/api/ledger/closing-date', { last_day }],
    page: form('books', 'Set the closing date', { 'Last closed day': last_day }),
    entries: async () => [await admin.get('/api/ledger/closing-date')].filter(one => one.last_day === last_day),
  });
  /** @param {number} person @returns {Case} */
  const newCommission = person => ({
    cli: `person terms ${person} --commission 20`,
    http: ['/api/ledger/standing-terms', { terms: { person, commission: [{ from: 0, rate: 20000 }], currency: 'EUR' } }],
    page: form(`people/${person}`, 'Set the commission', { Rate: '20' }),
    // An agreement would keep the old commission.
    entries: async () => [...(await admin.get('/api/ledger/standing-terms', { person })).terms, ...await house.gavel('ledger agreements sold')],
  });
  /** @param {string} key @param {number} euros @returns {Case} */
  const cardRefund = (key, euros) => ({
    cli: `ledger card refund ${key} ${euros}`,
    http: ['/api/ledger/refunds', { payment: key, amount: 100 * euros }],
    page: form('books', `Refund to the card: ${key}`, { Amount: String(euros) }),
    entries: async () => (await findCard(one => one.key === key)).refunds.map(one => one.amount),
  });

  const cardPayer = lazy(() => house.client(url, 'ann'));
  /** @param {(card: any) => boolean} test */
  const findCard = test => until(async () => (await admin.get('/api/ledger/cards')).payments.find(test));
  const refundedPurchase = lazy(async () => {
    const { item } = await admin.command('/api/shop/items', { name: 'Mirror', category: 'Mirrors', price: eur(90), units: 1 });
    await (await cardPayer()).command('/api/shop/purchases', { key: 'order-0123456789abcdef', wanted: [{ item: item.id, units: 1, price: item.price }] });
    const { key } = await findCard(one => one.state === 'paid' && one.amount.minor === 9000);
    await prepare(`ledger card refund ${key} 9`);
    return key;
  });
  const disputedInvoice = lazy(async () => {
    const ann = await cardPayer();
    await prepare('sale add card Card', 'lot add card/1 --title Vase --start 100', 'sale register card --bidder ann --paddle 1');
    await sell('card', 1);
    await prepare('sale bill card');
    await ann.command('/api/sales/card/invoices/1/pay');
    const { key } = await findCard(one => one.state === 'paid' && one.document === 'card-0001');
    await prepare('sale paid card-0001 50 --by bank --excess');
    await once(house.start('gavel-payment', 'simulate', house.paymentAddress, 'dispute', key), 'close');
    await findCard(one => one.flag === 'disputed');
  });
  const reassignedSale = lazy(async () => {
    await addBilledSale('heirs', { paid: true, settled: true });
    const heirs = await addPeople('Heir');
    for (const n of cases) {
      await admin.command('/api/ledger/payments', { document: settlement('heirs', n), method: 'cash' });
      await prepare(`lot correct heirs/${n} --seller person:${heirs[n - 1]} --reason Inherited`);
    }
    await prepare('ledger settle heirs');
    return (await documentsOf('heirs')).filter(one => one.kind === 'settlement').slice(cases.length).map(one => one.number);
  });
  /** Each lot is collected. The paddles after those of the buyers are free to get them. @param {string} sale */
  async function addCollectedSale(sale) {
    await addBilledSale(sale, { paid: true });
    for (const [i, person] of (await addPeople('Underbidder')).entries()) await register(sale, person, cases.length + i + 1);
    await admin.command('/api/ledger/deliveries', { sale, lots: cases.map(String), state: 'collected' });
  }
  const collectedSale = lazy(() => addCollectedSale('gone'));
  const resoldSale = lazy(() => addCollectedSale('resold'));
  const invitedGuests = lazy(async () => {
    writeRows('guests.csv', 'name,email,paddle', ...cases.map(n => `Guest ${n},guest${n}@example.org,${n}`));
    await prepare('sale add gala Gala', 'person import guests.csv --sale gala --yes', 'sale invite gala --yes');
    return (await admin.get('/api/sales/gala/bidders')).bidders.filter(one => one.name).map(one => one.person);
  });
  const soldSale = lazy(async () => {
    const sellers = await addSale('sold', { terms: '--commission 10' });
    await sell('sold', ...cases);
    return sellers;
  });
  const untaxedSale = lazy(() => taxTable().then(() => addSale('untaxed')));
  const exportSale = lazy(async () => addSale('export', await taxed()));
  const vatSale = lazy(async () => addBilledSale('vat', { ...await taxed(), paid: true, details: { vat_number: 'NL000000000B01' } }));
  const openWork = lazy(() => importLine(130, 'Interest', { day: daysAgo(40) }));
  const closedBooks = lazy(() => prepare(`ledger close ${daysAgo(20)} --despite open_work`));
  const cancelledAndRestored = lazy(async () => {
    await addBilledSale('undone', await taxed());
    await prepare('cluster backup --to undone.gavel', ...cases.map(n => `lot cancel undone/${n} --reason Returned`),
      'cluster restore undone.gavel undone --force');
  });
  /** A restore forgets who had paddle 5, and another buyer gets that paddle. */
  const lostBuyer = lazy(async () => {
    await addSale('lost', await taxed());
    const [first, second] = await addPeople('Latecomer');
    await prepare('lot add lost/5 --title Lamp --start 100', 'cluster backup --to lost.gavel', `sale register lost --person ${first} --paddle 5`,
      'ledger extra add lost shipping 25 --paddle 5', 'sale bill lost', 'cluster restore lost.gavel lost --force',
      `sale register lost --person ${second} --paddle 5`);
    // A restored sale accepts no result until it has checked which lots have moved.
    assert.equal(await until(() => sell('lost', 5).then(() => 'sold', error => error.code !== 'move_pending' && error)), 'sold');
  });
  const restoredBooks = lazy(async () => {
    await addBilledSale('last', { ...await taxed(), paid: true, settled: true });
    await prepare('cluster backup --to all.gavel');
    house.nodes.n1.kill('SIGKILL');
    await once(house.nodes.n1, 'close');
    rmSync(`${house.directory}/n1`, { recursive: true });
    house.startNode(1, '--bootstrap', '--restore', 'all.gavel');
    admin = await until(() => house.client(url, 'office'));
    await house.gavel('login office');
    await page.close();
    page = await openOffice();
  });

  /** The rows run in this order. The tax table, the closing date and the full restore affect all later ones. @type {Row[]} */
  const table = [
    { code: 'payment_repeated', keyed: true, waivedByKey: true, async make(n) {
      await unpaidSale();
      const instalment = payment(invoice('unpaid', n), 10);
      await admin.command(...instalment.http);
      return instalment;
    } },
    { code: 'entry_repeated', keyed: true, waivedByKey: true, async make(n) {
      await soldSale();
      const party = { person: buyers[n - 1], account: `person:${buyers[n - 1]}` };
      const extra = {
        cli: `ledger extra add sold shipping 9 --paddle ${n} --text Parcel`,
        http: ['/api/ledger/extras', { extra: { sale: 'sold', paddle: n, party, kind: 'shipping', description: 'Parcel', amount: 900 } }],
        entries: async () => (await admin.get('/api/ledger/entries', { sale: 'sold' })).extras,
      };
      await prepare(extra.cli);
      return extra;
    } },
    { code: 'already_imported', keyed: true, async make(n) {
      await unpaidSale();
      await importLine(2000, invoice('unpaid', n), { options: `--assign 1=${invoice('unpaid', n)}` });
      return payment(invoice('unpaid', n), 20, { method: 'cheque' });
    } },
    { code: 'early_date', keyed: true, make: n => unpaidSale().then(() => payment(invoice('unpaid', n), 11, { day: daysAgo(300) })) },
    { code: 'open_work', make: n => openWork().then(() => closing(daysAgo(30 - n))) },
    { code: 'reopens_period', make: n => closedBooks().then(() => closing(daysAgo(20 + n))) },
    { code: 'new_commission', make: async n => newCommission((await soldSale())[n - 1]) },
    { code: 'unpaid_lots', keyed: true, make: n => unpaidSale().then(() => payment(settlement('unpaid', n), 100)) },
    { code: 'paid_before', keyed: true, make: async n => payment((await reassignedSale())[n - 1], 100) },
    { code: 'open_debit', keyed: true, async make(n) {
      await dueSale();
      await importLine(-5000, `Part of ${settlement('due', n)}`);
      return payment(settlement('due', n), 100);
    } },
    { code: 'dismissed_debit', keyed: true, async make(n) {
      const sellers = await chequeSale();
      const line = await importLine(-(await lotOf('cheque', n)).price.minor, 'Cheque');
      await prepare(`ledger bank dismiss ${line}`, `ledger settle cheque --consignor ${sellers[n - 1]}`);
      return payment(settlement('cheque', n), 100);
    } },
    { code: 'refund_not_due', keyed: true, async make(n) {
      await dueSale();
      await admin.command('/api/ledger/corrections', { document: invoice('due', n), amount: 500, reason: 'Scratched' });
      return payment(invoice('due', n), 20, { refund: true });
    } },
    { code: 'earlier_refund', keyed: true, make: async n => cardRefund(await refundedPurchase(), n) },
    { code: 'refund_disputed', keyed: true, make: n => disputedInvoice().then(() => payment('card-0001', n, { method: 'bank', refund: true })) },
    { code: 'payment_debited', async make(n) {
      await paidSale();
      await importLine(-(await documentNamed(invoice('paid', n))).total.minor, `Returned cheque ${invoice('paid', n)}`);
      return shipping('paid', n);
    } },
    { code: 'already_handed_over', of: 'a result', make: n => collectedSale().then(() => newResult('gone', n, n + 4, 150)) },
    { code: 'already_handed_over', of: 'billing', async make(n) {
      await resoldSale();
      await prepare(`${newResult('resold', n, n + 4, 150).cli} --despite already_handed_over`);
      return billing('resold', n + 4);
    } },
    { code: 'already_handed_over', of: 'a handover', async make(n) {
      await admin.command('/api/ledger/payments', { document: (await billing('resold', n + 4).entries())[0].number, method: 'cash' });
      return shipping('resold', n);
    } },
    { code: 'credit_returned', async make(n) {
      await unpaidSale();
      const [number, euros, day] = [invoice('unpaid', n), 30 + n, today()];
      await importLine(100 * euros, number, { day, options: `--assign 1=${number}` });
      await prepare(`ledger bank book ${await importLine(-100 * euros, `Returned transfer ${number}`)} --as reversal`);
      return bankImport(number, 'Date,Amount,Text', `${day},${euros}.00,${number}`);
    } },
    { code: 'balances_disagree', make: n => unpaidSale().then(() => bankImport(invoice('unpaid', n), 'Date,Amount,Text,Balance',
      `${today()},4${n}.00,${invoice('unpaid', n)},1000.00`, `${today()},0.1${n},Interest,5000.00`)) },
    { code: 'unusual_amount', of: 'a result', make: n => soldSale().then(() => newResult('sold', n, n, 4500)) },
    { code: 'unusual_amount', of: 'a pledge', async make(n) {
      await prepare(`sale add raise${n} Raise`);
      await register(`raise${n}`, buyers[0], 1);
      await admin.post(`/api/sales/raise${n}/pledges`, { amount: 5000, paddles: [1] });
      return {
        cli: `sale raise raise${n} 5000 1`,
        http: [`/api/sales/raise${n}/pledges`, { amount: 500000, paddles: [1] }],
        page: form(`sales/raise${n}/pledges`, 'Record pledges', { Amount: '5000', Paddles: '1' }),
        entries: async () => (await admin.get('/api/ledger/pledges', { sale: `raise${n}` })).pledges,
      };
    } },
    { code: 'old_address_keeps_access', async make(n) {
      const [id, email, guest] = [(await invitedGuests())[n - 1], `guest${n}@example.net`, new Gavel(url)];
      const link = linkIn(await nextMail(`guest${n}@example.org`, /invitation/), '/account/invitation');
      await guest.signUp({ password });
      await guest.command('/api/person/invitation', { token: new URL(link).searchParams.get('token') });
      return {
        cli: `person set ${id} --email ${email}`,
        http: ['/api/people', { people: [{ id, details: { name: `Guest ${n}`, email } }] }],
        page: form(`people/${id}`, 'Edit', { 'E-mail address': email }),
        choice: 'Keep it linked',
        entries: () => house.gavel(`person list ${email}`),
      };
    } },
    { code: 'missing_tax', make: n => untaxedSale().then(() => sell('untaxed', n)).then(() => billing('untaxed', n)) },
    { code: 'missing_vat_id', async make(n) {
      await exportSale();
      await prepare(`ledger buyer export ${n} --tax-status eu-business`);
      await sell('export', n);
      return billing('export', n);
    } },
    { code: 'unconfirmed_vat', async make(n) {
      const consignor = `person:${(await vatSale())[n - 1]}`;
      return {
        cli: `ledger settle vat --consignor ${consignor}`,
        http: ['/api/sales/vat/settle', { consignor }],
        page: form('sales/vat/settlements', 'Issue settlements'),
        entries: async () => (await documentsOf('vat')).filter(one => one.kind === 'settlement'),
      };
    } },
    { code: 'credited_before_restore', make: n => cancelledAndRestored().then(() =>
      ({ ...billing('undone', n), cli: `sale bill undone --paddle ${n}`, http: [`/api/sales/undone/cashier/${n}/bill`, {}] })) },
    { code: 'buyers_lost', make: n => lostBuyer().then(() => sell('lost', n)).then(() => billing('lost', n)) },
    { code: 'after_restore', keyed: true, make: n => restoredBooks().then(() => payment(settlement('last', n), 100)) },
  ];

  // The routes.

  /**
   * Runs gavel as a script. With `answer`, it runs at a terminal, where each question gets that answer.
   * @param {string} line @param {string} [answer] @returns {Promise<{status: number, said: string}>}
   */
  async function run(line, answer) {
    const words = ['--timeout', `${patience}ms`, ...line.split(' ')];
    const [program, ...rest] = answer ? ['script', '-qec', `exec "$GAVEL" ${words.join(' ')}`, '/dev/null'] : [`${programs}/gavel`, ...words];
    const child = spawn(program, rest, { cwd: house.directory, env: { ...house.env, GAVEL: `${programs}/gavel`, NO_COLOR: '1' }, timeout: patience });
    let said = '';
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', text => {
      said += text;
      if (answer && said.endsWith('[y/N] ')) child.stdin.write(answer);
    });
    const [status] = await once(child, 'close');
    return { status, said };
  }
  /** @param {Awaited<ReturnType<typeof run>>} result @param {number} expected @param {string[]} texts */
  function exited({ status, said }, expected, ...texts) {
    assert.equal(status, expected, said);
    for (const text of texts) assert.ok(squeezed(said).includes(squeezed(text)), `"${text}" is missing in: ${said}`);
  }
  /** Returns the doubts for which HTTP refuses a request. @param {Case['http']} request @returns {Promise<Doubt[]>} */
  async function doubtsOf([path, body], fields = {}) {
    const { status, verdict, body: refusal } = await admin.post(path, { ...body, ...fields }).then(() => assert.fail(`${path} has passed`), error => error);
    assert.deepEqual([status, verdict, refusal.doubts?.length > 0], [409, 'refused', true], refusal.message);
    return refusal.doubts;
  }
  const question = 'dialog[aria-label="Is this correct?"]';
  let keys = 0;
  const messagesOf = (/** @type {Doubt[]} */ doubts) => doubts.map(one => one.message);
  /** The page shows the facts in the user's format. @param {Doubt} doubt */
  const wordsOf = ({ wording }) => RegExp(wording.split(/\{\d\}/).map(RegExp.escape).join('.+'), 'i');
  /** Confirms the last dialog, and waits until the page has finished. @param {Page} on */
  async function confirm(on) {
    await send({}, on);
    await on.locator('dialog[open], [aria-busy=true]').first().waitFor({ state: 'detached' });
    assert.deepEqual(on.errors, []);
  }
  /** Two of the commands never prompt for a confirmation, and so have no --yes. @param {string} line */
  const withYes = line => /^(ledger shipped|person terms) /.test(line) ? line : `${line} --yes`;

  /**
   * Each route yields after its refusals. It then answers the doubts, and yields again before a retry.
   * @type {Record<string, (row: Row, action: Case, doubts: Doubt[]) => AsyncGenerator<void>>}
   */
  const routes = {
    async *terminal(row, { cli }, doubts) {
      const [{ otherwise }] = doubts;
      // Where "no" is a second answer, only Ctrl-C cancels.
      exited(await run(withYes(cli), otherwise ? '\x03' : 'n\n'), otherwise ? 130 : 3, ...messagesOf(doubts), '[y/N]');
      yield;
      exited(await run(cli, 'y\n'), 0, ...messagesOf(doubts));
    },
    async *script({ code, keyed, waivedByKey }, { cli }, doubts) {
      exited(await run(cli), 3, ...messagesOf(doubts), `--despite ${code}`);
      const { status, said } = await run(`-o json ${withYes(cli)}`);
      assert.deepEqual([status, JSON.parse(said.match(/^\{"code".*/m))], [3, { code, exit: 3, doubts }], said);
      if (waivedByKey) exited(await run(`${cli} --despite ${code}`), 2, '--idempotency-key');
      yield;
      const answered = `${cli} --despite ${code}${keyed ? ` --idempotency-key key-${++keys}` : ''}`;
      exited(await run(answered), 0);
      yield;
      const retry = await run(answered);
      if (keyed) exited(retry, 0);
    },
    async *HTTP({ code, keyed, waivedByKey }, { http: [path, body] }) {
      const key = keyed && { idempotency_key: `key-${++keys}` };
      // The code of another doubt is no answer.
      if (!waivedByKey) await doubtsOf([path, body], { ...key, despite: ['payment_repeated'] });
      if (keyed) await assert.rejects(admin.post(path, { ...body, despite: [code] }), { code: 'idempotency_key_required' });
      yield;
      const answered = () => admin.post(path, { ...body, ...key, despite: [code] });
      await answered();
      yield;
      // A request without a key may be refused, because its work is done.
      await answered().catch(error => assert.ok(!keyed && error.status === 409, error));
    },
    async *page(row, { page: act, choice }, [doubt]) {
      await act();
      await (choice ? shows(page, 'dialog', choice) : shows(page, question, wordsOf(doubt)));
      yield;
      if (choice || doubt.otherwise) await page.getByLabel(choice ?? wordsOf(doubt)).check();
      await confirm(page);
    },
  };

  await claim('the table has a row for each doubt of the manual and of the source', () => {
    const codesIn = (/** @type {string} */ text, /** @type {RegExp} */ pattern) => [...new Set(text.matchAll(pattern).map(found => found[1]))].sort();
    const codes = [...new Set(table.map(row => row.code))].sort();
    assert.deepEqual(codesIn(readFileSync(`${root}tools/docs/reference/doubts.md`, 'utf8'), /^\| `(\w+)`/gm), codes);
    const sources = globSync('{client,common,node,tools}/**/*.{cpp,hpp}', { cwd: root }).map(file => readFileSync(root + file, 'utf8'));
    // Billing passes its codes to make_doubt through a local function `add`.
    assert.deepEqual(codesIn(sources.filter(text => text.includes('make_doubt(')).join(''), /\b(?:make_doubt|add)\(\s*"(\w+)"_code/g), codes);
  });

  const otherSale = lazy(() => addBilledSale('other', { settled: true }));

  await claim('all doubts of a request come at once, and each needs its answer', async () => {
    await otherSale();
    const { cli, http, entries } = payment(settlement('other', 1), 10, { day: daysAgo(300) });
    exited(await run(`${cli} --despite early_date,unpaid_lots`), 0);
    const doubts = await doubtsOf(http);
    assert.deepEqual(doubts.map(one => one.code), ['early_date', 'unpaid_lots', 'payment_repeated']);
    exited(await run(cli), 3, '--despite early_date,unpaid_lots,payment_repeated');
    exited(await run(`${cli} --despite early_date --despite unpaid_lots`), 3, '--despite payment_repeated');
    assert.equal((await entries()).length, 1);
    const asked = await run(`${cli} --yes`, 'y\n');
    exited(asked, 0, ...messagesOf(doubts));
    assert.deepEqual([asked.said.match(/\[y\/N]/g).length, (await entries()).length], [1, 2]);
  });

  await claim('an answer is refused after its facts have changed', async () => {
    await otherSale();
    const { http, http: [path, body], entries } = payment(invoice('other', 2), 10);
    await admin.command(path, body);
    const [seen] = await doubtsOf(http);
    await admin.command(path, { ...body, amount: 300 });
    const [current] = await doubtsOf(http, { idempotency_key: 'sealed', despite: [seen.answer] });
    assert.deepEqual([current.code, current.message === seen.message, (await entries()).length], [seen.code, false, 2]);
    await admin.post(path, { ...body, idempotency_key: 'sealed', despite: [current.answer] });
    assert.equal((await entries()).length, 3);
  });

  await claim('the dialog lists the doubts in German, books nothing if it is cancelled, and asks about a repeated payment', async () => {
    await otherSale();
    const { cli, entries } = payment(invoice('other', 3), 10, { day: daysAgo(300) });
    await prepare(`${cli} --despite early_date`);
    const german = await openOffice({ locale: 'de-DE' });
    await visit('sales/other/invoices', german);
    await press(german, 'Zahlung erfassen: other-0003');
    await send({ Betrag: '10', Zahlungsart: 'cash', Datum: daysAgo(300) }, german);
    await shows(german, 'dialog', /Ist das richtig.*Datum liegt vor dem Verkauf zu other-0003.*gleiche Zahlung über 10,00\s€/);
    await german.locator('dialog').last().getByRole('button', { name: 'Abbrechen' }).click();
    await shows(german, 'dialog .wrong', 'Es wurde nichts gebucht.');
    assert.equal((await entries()).length, 1);
    await send({}, german);
    await german.locator('dialog').nth(1).waitFor();
    await confirm(german);
    assert.equal((await entries()).length, 2);
    await german.close();
  });

  await claim('a page asks about a repeated entry that has another doubt', async () => {
    const refund = cardRefund(await refundedPurchase(), 9);
    const doubts = await doubtsOf(refund.http);
    assert.deepEqual(doubts.map(one => one.code), ['earlier_refund', 'entry_repeated']);
    await refund.page();
    for (const doubt of doubts) await shows(page, question, wordsOf(doubt));
    assert.deepEqual(await refund.entries(), [900]);
    await confirm(page);
    assert.deepEqual(await refund.entries(), [900, 900]);
  });

  await claim('on each route, the second answer keeps the commission of sold lots', async () => {
    const sellers = await addSale('kept', { terms: '--commission 10' });
    await admin.post('/api/sales/kept/results', { results: cases.map(n => ({ lot: String(n), paddle: n, price: 10000 })), reason: 'Sheet' });
    const [atTerminal, inScript, { http: [path, body] }, onPage] = sellers.map(newCommission);
    exited(await run(atTerminal.cli, 'n\n'), 0);
    exited(await run(`${inScript.cli} --despite old_commission`), 0);
    await admin.post(path, { ...body, despite: (await doubtsOf([path, body])).map(one => one.otherwise) });
    await onPage.page();
    await page.locator(question).waitFor();
    await confirm(page);
    for (const person of sellers) assert.equal((await house.gavel(`person terms ${person}`)).commission, '20%');
    await prepare('sale bill kept');
    assert.deepEqual((await house.gavel('ledger settle kept')).map(one => one.total_minor), [9000, 9000, 9000, 9000]);
  });

  for (const row of table) await claim(`${row.code}${row.of ? ` stops ${row.of} on` : ' stops'} each route, and books once with its answer`, async () => {
    for (const [i, [name, route]] of Object.entries(routes).entries()) {
      if (name === 'page' && row.waivedByKey) continue;
      const action = await row.make(cases[i]);
      const before = await action.entries();
      const doubts = await doubtsOf(action.http);
      assert.deepEqual(new Set(doubts.map(one => one.code)), new Set([row.code]));
      const steps = route(row, action, doubts);
      await steps.next();
      assert.deepEqual(await action.entries(), before, `${name}: the refusal changes nothing`);
      for (let done = false; !done;) {
        ({ done } = await steps.next());
        assert.equal((await action.entries()).length, before.length + 1, `${name}: the answer books once`);
      }
    }
  });
});
