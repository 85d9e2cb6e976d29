// What the pages say about money is what happens: refunds, paid invoices, declined checkouts, takings and payout runs.
import assert from 'node:assert/strict';
import { browserFor, fillIn, look, press, shows, submit } from './browser.js';
import { eur, freeAddress, inHouse, password, until } from './house.js';

const site = await freeAddress();

await inHouse({ nodes: 1, paymentOptions: ['--checkout', '--site-url', `http://${site}`] }, async (house, claim) => {
  const { url } = await house.web('--listen', site);
  const open = await browserFor(house);
  const run = async (...lines) => { for (const line of lines) await house.gavel(line); };
  async function visit(path, name) {
    const page = await open('about:blank');
    await page.request.post(`${url}/api/account/sign-in`, { data: { name, password }, failOnStatusCode: true });
    await page.goto(url + path);
    return page;
  }
  await run('sale add may May', 'person add --name Sue', 'account add cleo --role cashier', 'account add carl --role cashier');
  await run('lot add may/1 --title Vase --start 100', 'lot add may/2 --title Jug --start 100 --seller person:1', 'sale start may --duration 1h');
  for (const [lot, name] of [[1, 'ann'], [2, 'bob']]) await (await house.client(url, name, 'may')).command(`/api/sales/may/lots/${lot}/bids`, { amount: eur(100) });
  await run('sale end may --reason over', 'sale bill may');
  const [cleo, carl] = [await house.client(url, 'cleo'), await house.client(url, 'carl')];
  const takeCash = (cashier, document, euros) => cashier.command('/api/ledger/payments', { document, amount: 100 * euros, method: 'cash' });

  await claim('each cashier sees only their own takings', async () => {
    await takeCash(cleo, 'may-0001', 30);
    await takeCash(carl, 'may-0002', 45);
    const desk = await visit('/office#/sales/may/cashier', 'cleo');
    await press(desk, 'Your takings today');
    await shows(desk, 'dialog', /^Your takings todayCash€30\.00\D*$/);
    await look(desk, 'own-takings');
    assert.deepEqual((await carl.get('/api/ledger/own-takings')).rows.map(row => row.texts), [['cash', 'carl']]);
    await assert.rejects(carl.get('/api/ledger/reports/takings'), { status: 403 });
  });

  await claim('an invoice that was paid at the desk meanwhile does not say "Not paid"', async () => {
    const page = await visit('/account', 'bob');
    await shows(page, '#issued', 'Pay €55.00');
    await takeCash(carl, 'may-0002', 55);
    await press(page, 'Pay €55.00');
    await shows(page, '#notice', 'This invoice is already settled');
    await shows(page, '#issued', 'Paid: €100.00. The PDF shows no later payments.');
    await look(page, 'invoice-paid');
  });

  await claim('a settlement names a run only if that run pays it', async () => {
    await run('person bank 1 --holder Sue --number DE89370400440532013000', 'ledger house --name Moor --account-holder Moor --iban DE02120300000000202051', 'ledger settle may');
    await run('ledger payouts create --new-accounts');
    await run('lot add may/3 --title Lamp --start 10 --seller person:1', 'lot sell may/3 --paddle 2 --price 10 --reason Sheet', 'sale bill may');
    await takeCash(carl, 'may-0003', 10);
    await run('ledger settle may');
    const rows = (await house.gavel('ledger list may')).filter(row => row.type === 'settlement');
    assert.deepEqual(rows.map(row => [row.payout_run, row.waits_for_run]), [[1, null], [null, 1]]);
    const office = await visit('/office#/sales/may/settlements', 'office');
    await shows(office, 'tr', /may-S0002.*Unpaid\. Waits for payout run 1/);
    await look(office, 'settlement-waits');
    await run('ledger payouts cancel 1');
  });

  await claim('a refund to the card proposes and announces what the card has paid', async () => {
    const buyer = await visit('/account', 'ann');
    await press(buyer, 'Pay €70.00');
    await buyer.click('#pay');
    await until(async () => (await house.gavel('ledger show may-0001')).open_minor === 0);
    await run('lot cancel may/1 --reason Returned');
    const office = await visit('/office#/sales/may/invoices', 'office');
    await press(office, 'Refund: may-0001');
    await shows(office, 'dialog', 'Only €70.00 can go back to the card. Refund the other €30.00 in another way.');
    await look(office, 'refund-part-to-card');
    await submit(office);
    await shows(office, '#notice', '€70.00 is booked when');
    await until(async () => (await house.gavel('ledger show may-0001')).open_minor === -3000);
    await office.reload();
    await fillIn(office, 'Refund: may-0001');
    await shows(office, '#notice', '€30.00, Cash');
  });

  await claim('the cashier sees an invoice that is out of date, and a handover from before a change of buyer', async () => {
    const desk = await visit('/office#/sales/may/cashier', 'cleo');
    async function find(paddle, selector, expected) {
      await desk.fill('#paddle', paddle);
      await desk.press('#paddle', 'Enter');
      await shows(desk, selector, expected);
    }
    await run('lot change-result may/3 --paddle 2 --price 12 --reason Sheet');
    await find('2', 'tr', /Lamp.*Invoice out of date/);
    await shows(desk, '.figures', 'Lots to hand over1');
    await look(desk, 'cashier-outdated');
    await run('lot change-result may/3 --paddle 2 --price 10 --reason Sheet', 'ledger collected may 3');
    await run('lot change-result may/3 --paddle 1 --price 10 --reason Sheet --despite already_handed_over');
    const warning = 'Lot 3 was handed over to paddle 2 before its result changed.';
    await find('1', 'p.wrong', warning);
    await run('sale bill may --despite already_handed_over');
    await find('2', '.cashier', new RegExp(`bob.*${warning}`));
    await look(desk, 'cashier-earlier-handover');
  });

  await claim('a declined checkout puts the items back into the cart, once', async () => {
    const { item: mug } = await (await house.client(url, 'office')).command('/api/shop/items', { name: 'Mug', category: 'Kitchen', price: eur(12), units: 5, keywords: [], condition: 'used' });
    const page = await visit('/shop', 'ann');
    await press(page, 'Add to cart');
    await press(page, 'Review order');
    await press(page, 'Buy and pay');
    await page.click('#decline');
    await page.waitForURL(`${url}/**`);
    for (let visits = 0; visits < 2; ++visits) {
      await page.goto(`${url}/shop`);
      await shows(page, '#purchases', 'Payment declined');
      await shows(page, '#total', '€12.00');
    }
    await press(page, 'Review order');
    await cleo.command('/api/shop/purchases', { key: 'all-the-mugs', wanted: [{ item: mug.id, price: mug.price, units: 5 }] });
    await press(page, 'Buy and pay');
    await shows(page, '#notice', 'Not enough in stock. Mug');
    await look(page, 'shop-sold-out');
  });
});
