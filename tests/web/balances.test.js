// One customer's money across paddles and sales, in the back office and at a terminal.
import assert from 'node:assert/strict';
import { browserFor, confirming, fillIn, follow, logIn, look, press, shows, submit } from './browser.js';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const run = async (/** @type {string[]} */ ...lines) => {
    for (const line of lines) await house.gavel(line);
  };
  /** @returns {Promise<Record<string, number>>} in euros, by document */
  const joyOwes = async () =>
    Object.fromEntries((await house.gavel('ledger balance --person 1')).documents.map(one => [one.document, one.owes_minor / 100]));
  await run('sale add day Afternoon', 'sale add night Evening', 'sale add abroad London --currency GBP');
  for (const lot of ['day/1', 'day/2', 'night/1', 'abroad/1']) await run(`lot add ${lot} --title Vase --start 10`);
  await house.gavel('person add --sale day --paddle 11 --name', 'Joy Young');
  await house.gavel('person add --sale day --paddle 77 --name', 'J. Young');
  await run('sale register night --person 1 --paddle 5', 'sale register abroad --person 1 --paddle 5',
    'lot add night/2 --title Clock --start 10 --seller person:1');
  for (const [lot, paddle, price] of [['day/1', 11, 10], ['day/2', 77, 20], ['night/1', 5, 40], ['abroad/1', 5, 15]])
    await run(`lot sell ${lot} --paddle ${paddle} --price ${price} --reason Sheet`);
  await run('sale bill day', 'person merge 2 1', 'account add cleo --role cashier');
  await house.registerGuests('day');
  await until(async () => (await house.gavel('sale cashier day 11')).lines.length === 2);
  const { url } = await house.web();
  const open = await browserFor(house);
  const visit = async (/** @type {string} */ path, /** @type {string} */ account) => {
    const page = await open(url + path);
    await page.getByRole('button', { name: 'Log in' }).first().click();
    await logIn(page, account);
    return page;
  };

  await claim('a cashier finds a guest by name, who pays once for two paddles and two sales', async () => {
    const desk = await visit('/office#/sales/day/cashier', 'cleo');
    await desk.getByLabel('Or find by name').pressSequentially('young');
    await press(desk, 'Joy Young (11)');
    await shows(desk, '.figures', 'Not invoiced€40.00');
    await shows(desk, '.cashier', 'Also to pay in London: £15.00');
    await look(desk, 'office-cashier-sales');
    await fillIn(desk, /^Issue invoice/);
    await shows(desk, '.figures', 'Open on invoices€70.00To pay€70.00');
    await fillIn(desk, /^Take payment/, { Method: 'cheque', Reference: '77' });
    await shows(desk, '#notice', 'Booked €70.00, Cheque, Joy Young');
    await shows(desk, '.figures', 'To pay€0.00Lots to hand over3');
    await fillIn(desk, /^Hand over lots/, { '1 Vase .Evening': true });
    await shows(desk, 'tbody', /Collected.*Paddle 77Collected.*EveningCollected/);
    assert.deepEqual(await joyOwes(), {});
  });

  const office = await visit('/office#/people/1', 'office');
  const unpaid = { 'day-0001': 10, 'day-0002': 20, 'night-0001': 40 };

  await claim('a bounced cheque opens all its invoices again', async () => {
    await fillIn(office, 'Reverse: day-0002');
    await shows(office, '.figures', 'The customer owes€70.00');
    assert.deepEqual(await joyOwes(), unpaid);
  });

  await claim('at a terminal, the desk includes other sales only on request', async () => {
    assert.deepEqual((await house.gavel('sale cashier night --find young')).map(one => one.paddle), [5]);
    const { other_sales } = await house.gavel('sale cashier day 77 --pay cash');
    assert.deepEqual(other_sales.map(one => one.sale), ['abroad', 'night']);
    assert.deepEqual(await joyOwes(), { 'night-0001': 40 });
    await run('ledger reverse day-0001', 'sale cashier day 11 --all-sales --pay cheque --reference 77');
    assert.deepEqual(await joyOwes(), {});
    await run('ledger reverse night-0001 --reference 77');
    assert.deepEqual(await joyOwes(), unpaid);
  });

  await claim('an excess crosses into an archived sale only when staff confirm it, and returns with a reversal', async () => {
    await run('sale archive day --unsettled', 'sale paid night-0001 65 --by bank --excess');
    assert.deepEqual(await joyOwes(), { ...unpaid, 'night-0001': -25 });
    await run('ledger offset night-0001 day-0002');
    await office.reload();
    await press(office, 'Offset: night-0001');
    await shows(office, 'dialog', 'day-0001: The customer owes €10.00');
    await look(office, 'office-offset');
    await submit(office);
    assert.deepEqual(await joyOwes(), { 'day-0001': 5 });
    await run('ledger reverse night-0001');
    assert.deepEqual(await joyOwes(), unpaid);
  });

  await claim('a payout offers to deduct the consignor\'s debts, and asks once about its unpaid lot', async () => {
    const ann = await house.client(url, 'ann', 'night');
    const { paddle } = await ann.get('/api/sales/night/mine');
    await run(`lot sell night/2 --paddle ${paddle} --price 90 --reason Sheet`, 'sale bill night', 'ledger settle night', 'sale paid day-0001 --by cash');
    await office.reload();
    await press(office, 'Record payout: night-S0001');
    await shows(office, 'dialog', 'Deduct €60.00 now, and pay out €30.00');
    await look(office, 'office-deduct');
    assert.equal(await office.getByLabel(/^Deduct/).isChecked(), false);
    await confirming(office, 'is unpaid, and has these lots: 2.', submit(office, { Deduct: true }));
    await submit(office);
    assert.deepEqual(await joyOwes(), {});
    await run('ledger reverse night-S0001', 'ledger reverse day-0001', 'ledger payout night-S0001 --by bank --deduct --despite unpaid_lots');
    assert.equal((await house.gavel('ledger show night-S0001')).payments.at(-1).amount_minor, 2000);
    assert.deepEqual(await joyOwes(), {});
  });

  await claim('a buyer pays by card after the sale is archived', async () => {
    await run('sale archive night --unsettled');
    const account = await visit('/account#invoices', 'ann');
    await fillIn(account, 'Pay €90.00');
    await shows(account, 'article.invoice', 'Paid in full');
  });

  await claim('staff are asked about a guest’s second record before they bill, and a merge gives one invoice', async () => {
    await run('sale add party Party', ...[1, 2, 3].map(lot => `lot add party/${lot} --title Vase --start 10`));
    await house.gavel('person add --sale party --paddle 307 --email nina@example.org --name', 'Nina Never');
    // One account has only her address, and the other has only her name.
    await (await house.client(url, 'nina', 'party')).command('/api/person', { details: { email: 'Nina@example.org' } });
    await house.client(url, 'never');
    const guest = await visit('/sales/party/lots/1', 'never');
    await guest.locator('dialog').waitFor({ state: 'detached' });
    await guest.click('#review');
    await submit(guest, { 'Full name': 'Never, Nina' });
    await guest.close();
    for (const [lot, paddle] of [[1, 1], [2, 2], [3, 307]]) await run(`lot sell party/${lot} --paddle ${paddle} --price ${lot}0 --reason Sheet`);
    await office.goto(`${url}/office#/sales/party/invoices`);
    await shows(office, 'h2', 'Possible duplicates: 2');
    await follow(office, 'Cashier');
    await office.getByLabel('Paddle number').pressSequentially('307\n');
    await shows(office, '.cashier', /same person\?Paddle 1, Nina@example.org, Not verified. To pay: €10.00.*Paddle 2, Never, Nina.*€20.00/);
    await fillIn(office, 'Merge: Paddle 1');
    await shows(office, '.figures', 'To pay€40.00');
    await fillIn(office, /^Issue invoice/);
    await shows(office, 'tbody', /party-0001.*party-0001/);
    await follow(office, 'Invoices');
    await office.getByRole('searchbox', { name: 'Search', exact: true }).fill('308');
    await office.getByRole('row', { name: /party-0001/ }).waitFor({ state: 'detached' });
    await office.getByRole('searchbox', { name: 'Search', exact: true }).fill('307');
    await office.getByRole('row', { name: /party-0001/ }).waitFor();
  });

  await claim('a merged consignor has one row, with every commission that applies', async () => {
    const admin = await house.client(url, 'office');
    const { ids } = await admin.command('/api/people', { people: ['Gret', 'Greta'].map(name => ({ details: { name } })) });
    await run('sale add clocks Clocks', ...ids.map(id => `lot add clocks/${id} --title Clock --start 10 --seller person:${id}`));
    await office.goto(`${url}/office#/sales/clocks/settlements`);
    await fillIn(office, 'Set commission: Gret', { Rate: '5' });
    await fillIn(office, 'Set commission: Greta', { Rate: '10' });
    await run(`person merge ${ids.join(' ')}`);
    await office.reload();
    await shows(office, 'tbody', /^Greta5% \/ 10%Set commissionAdd a charge$/);
    await fillIn(office, 'Set commission: Greta', { Rate: '8' });
    await shows(office, 'tbody', /^Greta8%Set commissionAdd a charge$/);
  });
});
