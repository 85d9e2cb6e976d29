// A clerk knocks down, corrects and enters results, a cashier checks a buyer out, and an admin previews the rest.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, loseResponse, press, read, shows, submit } from './browser.js';
import { eur, guests, inHouse, password } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const api = '/api/sales/live';
  await house.sale('live', 8, '--premium', '20', '--patience', '1h');
  writeFileSync(`${house.directory}/terms.csv`, 'lot,seller,reserve\n1,Selma,110\n3,Selma,\n');
  await house.gavel('sale import live terms.csv');
  await house.gavel('sale start live --live');
  await house.gavel('account add cleo --role clerk');
  const { url } = await house.web();
  const [ann, cleo, admin] = [await house.client(url, 'ann', 'live'), await house.client(url, 'cleo'), await house.client(url, 'office')];
  const { ids } = await admin.command('/api/people', { people: [{ details: { name: 'Bo Berg', email: 'bo@example.org' } }, { details: { name: 'Di Dahl' } }] });
  await admin.post(`${api}/paddles`, { person: ids[0], paddle: 17 });
  await admin.post(`${api}/paddles`, { person: ids[1], paddle: 71 });
  await ann.command(`${api}/lots/8/bids`, { amount: eur(300), maximum: true });
  const open = await browserFor(house);
  const page = await open(`${url}/sales/live/desk`);
  await logIn(page, 'cleo');
  const office = await open(`${url}/office#/settings`);
  await press(office, 'Log in');
  await logIn(office, 'office');
  const resultOf = async (/** @type {number} */ lot) => {
    const { view } = (await admin.get(`${api}/catalogue`, { lot, alone: true })).lots[0];
    return `${view.state} ${view.leader} ${view.price.minor / 100}`;
  };
  const inDialog = async (/** @type {string} */ key, /** @type {string} */ typed) => {
    await page.keyboard.press(key);
    await page.waitForSelector('dialog[open]');
    await page.keyboard.type(typed);
  };

  await claim('the hammer stops online bids while the clerk types the paddle, and can be undone', async () => {
    for (const label of ['Open lot 1', 'Floor bid €100', 'Floor bid €110']) {
      await read(page, '#main', label);
      await page.keyboard.press(' ');
    }
    await shows(page, '#estimate', 'Reserve €110');
    await read(page, '#have', '€110');
    await inDialog('h', '');
    await shows(page, '#call', 'Knocked down');
    await assert.rejects(ann.command(`${api}/lots/1/bids`, { amount: eur(120) }), { verdict: 'closed' });
    await page.keyboard.press('Escape');
    await page.keyboard.press('u');
    await read(page, '#main', 'Floor bid €120');
    await inDialog('h', '71');
    await shows(page, 'dialog output', 'Di Dahl');
    await look(page, 'desk-hammer');
    await page.keyboard.press('Enter');
    await read(page, 'body:not(:has(dialog)) #who', 'Paddle 71, Di Dahl');
  });

  await claim('the clerk corrects the paddle while the next lot is open', async () => {
    await page.keyboard.press('n');
    await shows(page, '#no', '2');
    await inDialog('c', '17');
    await shows(page, 'dialog output', 'Bo Berg');
    await look(page, 'desk-correction');
    await submit(page, { 'Hammer price': '150' });
    assert.deepEqual([await resultOf(1), await resultOf(2)], ['sold 17 150', 'open 0 100']);
  });

  await claim('results are typed with the number pad, and imported after a preview', async () => {
    await page.goto(`${url}/office#/sales/live/absentee`);
    await shows(page, 'tbody', /ann.*€300/);
    await look(page, 'office-absentee');
    await follow(page, 'Sale day');
    await follow(page, 'Enter results');
    await page.focus('[name=lot]');
    await page.keyboard.type('3\n200\n71\n');
    await shows(page, 'tbody', /Di Dahl€200/);
    await page.keyboard.type('8\n200\n71\n');
    await shows(page, '.wrong', 'paddle 1 has bid at least as much');
    await look(page, 'office-entry');
    const buffer = Buffer.from('Lot,Realised,Buyer,Name\n3,200,71,\n4,250,bo@example.org,\n5,50,71,\n6,100,71,Eve Ek\n');
    await page.setInputFiles('[type=file]', { name: 'results.csv', mimeType: 'text/csv', buffer });
    await fillIn(page, 'Choose columns', { Realised: 'price' });
    await shows(page, 'tbody', /below the reserve or start price.*belongs to .Di Dahl.*Unchanged.*Bo Berg/);
    await look(page, 'office-results-import');
    for (const button of ['Skip: Row 4', 'Skip: Row 5', 'Record the results']) await press(page, button);
    await shows(page, '#notice', 'Results recorded: 1');
    assert.deepEqual([await resultOf(4), await resultOf(5)], ['sold 17 250', 'planned 0 100']);
  });

  await claim('a clerk whom an admin has made a cashier checks a buyer out by keyboard', async () => {
    await assert.rejects(cleo.get(`${api}/cashier/17`), { status: 403 });
    await fillIn(office, 'Edit: cleo', { Role: 'cashier' });
    await page.reload();
    await follow(page, 'Cashier');
    await page.keyboard.type('99\n');
    await shows(page, '#notice', 'Paddle 99 is not registered');
    await page.keyboard.type('17\n');
    await shows(page, '.figures', 'Not invoiced€480.00');
    await inDialog('d', '20\n');
    await shows(page, '.figures', 'Not invoiced€500.00');
    await inDialog('i', '\n');
    await shows(page, '.figures', 'Open on invoices€500.00To pay€500.00');
    await look(page, 'office-cashier');
    await inDialog('p', '550\n');
    await shows(page, '#notice', 'Give change: €50.00');
    await shows(page, '.figures', 'To pay€0.00Lots to hand over2');
    await inDialog('h', '\n');
    await shows(page, 'tbody', /Collected.*Collected.*DonationPaid/);
    await page.keyboard.press('m');
    await shows(page, '#notice', 'queued for bo@example.org');
    for (const paper of ['receipt', 'invoices'])
      assert.match(await (await page.request.get(`${url}${api}/cashier/17/${paper}`)).text(), /^%PDF/);
    const { documents } = await admin.get(`${api}/documents`);
    assert.deepEqual(documents.map(one => [one.paddle, one.balance.minor, one.payments[0].amount]), [[17, 0, 50000]]);
  });

  await claim('a cashier cannot read the books, refund, discount or release unpaid lots', async () => {
    for (const path of [`${api}/documents`, '/api/ledger/settings', '/api/ledger/entries?sale=live'])
      await assert.rejects(cleo.get(path), { status: 403 });
    for (const [path, fields] of [['payments', { document: 'live-0001', amount: 100, refund: true }], ['extras/remove', { sale: 'live', id: 1 }],
      ['extras', { extra: { sale: 'live', paddle: 71, party: { person: ids[1] }, kind: 'discount', amount: 100 } }],
      ['deliveries', { sale: 'live', paddle: 71, allow_unpaid: true }]])
      await assert.rejects(cleo.command(`/api/ledger/${path}`, fields), { code: 'admin_required' });
    await assert.rejects(cleo.command(`${api}/results`, { results: [{ lot: '5', paddle: 71, price: 1 }], reason: 'x', force: true }), { code: 'admin_required' });
    await assert.rejects(cleo.post(`${api}/cashier/71/bill`, { uninvoiced: 1 }), { code: 'edit_conflict' });
  });

  await claim('billing and settling show a preview, and issue nothing that was not shown', async () => {
    await office.goto(`${url}/office#/sales/live/invoices`);
    await press(office, 'Issue invoices');
    await shows(office, '.preview', /Di DahlInvoice3€240.00.*Without an address/);
    await house.gavel('lot sell live/5 --paddle 71 --price 50 --force --reason After-sale');
    await press(office, 'Issue');
    await shows(office, 'dialog', /3, 5€300.00.*nothing was issued/);
    await look(office, 'office-billing-preview');
    await submit(office);
    await follow(office, 'Settlements');
    await press(office, 'Issue settlements');
    await shows(office, '.preview', /SelmaSettlement1€150.00.*left out.*: 4, 5.*Lot 3: Invoice live-0002 is unpaid/);
    await office.getByLabel('Only lots that').uncheck();
    await shows(office, '.preview', '1, 3€350.00');
    await submit(office);
    await shows(office, 'tbody', '€350.00');
  });

  await claim('the CLI corrects, imports, checks out a merged buyer, and audits the results as entered by staff', async () => {
    await house.gavel('lot change-result live/5 --price 100 --reason Misheard');
    writeFileSync(`${house.directory}/results.csv`, 'lot,price,paddle\n6,100,71\n7,100,72\n');
    await assert.rejects(house.gavel('sale import-results live results.csv --reason Sheets'), /nothing was imported/);
    writeFileSync(`${house.directory}/results.csv`, 'lot,paid,paddle\n6,100,71\n');
    await house.gavel('sale import-results live results.csv --reason Sheets --map paid=price');
    await house.gavel(`person merge ${ids[1]} ${ids[0]} --yes`);
    const checkOut = 'sale cashier live 71 --shipping 10 --bill --pay cash --receipt 71.pdf --collect --idempotency-key a';
    const account = await house.gavel(checkOut);
    assert.deepEqual([account.balance_minor, account.uninvoiced_minor, account.lines.find(one => one.lot === '6').status], [0, 0, 'collected']);
    await house.gavel(checkOut);
    const { documents } = await admin.get(`${api}/documents`);
    assert.equal(documents.flatMap(one => one.payments).reduce((sum, one) => sum + one.amount, 0), 99000);
    assert.match(String(readFileSync(`${house.directory}/71.pdf`)), /^%PDF/);
    const audit = await house.gavel('sale audit live');
    assert.deepEqual([audit.entered, audit.lots[0].proof], [5, 'entered by staff']);
  });

  await claim('a walk-in who is refused at the hammer and entered again has one record', async () => {
    await admin.command(`${api}/lots/2/bids`, { bidder: '', via: 'floor', amount: eur(100) });
    await page.goto(`${url}/sales/live/desk`);
    await shows(page, '#me', 'cleo');
    await read(page, '#have', '€100');
    await inDialog('h', '99999');
    await page.locator('dialog [name=name]').pressSequentially('Eve Ek\n');
    await shows(page, 'dialog .wrong', 'paddle number must be between');
    await page.keyboard.press('Escape');
    await inDialog('h', '9');
    await page.locator('dialog [name=name]').pressSequentially('Eve Ek\n');
    await shows(page, '#who', 'Paddle 9, Eve Ek');
    assert.equal((await admin.get('/api/people')).people.filter(one => one.details.name === 'Eve Ek').length, 1);
  });

  await claim('staff find guests by a plain spelling, and edit and block the highest paddle', async () => {
    const paddlesOf = (/** @type {string} */ name) => guests.filter(one => one.name === name).map(one => one.paddle);
    assert.deepEqual((await house.gavel('sale cashier live --find', 'sean mueller')).map(one => one.paddle), paddlesOf('Seán Müller'));
    await follow(office, 'Cashier');
    await office.getByLabel('Or find by name').fill('zoe obrien');
    await shows(office, '.cashier', paddlesOf('Zoë O’Brien').map(paddle => `Zoë O’Brien (${paddle})`).join(''));
    await follow(office, 'Bidders');
    const fonts = await office.locator('.section :is(button, .button)').evaluateAll(all => all.map(one => getComputedStyle(one).font));
    assert.equal(new Set(fonts).size, 1, 'neighbouring buttons have one font');
    await office.getByLabel('Search people').fill('chloe dvorak');
    await fillIn(office, 'Edit: Paddle 1501', { 'Bidding limit': '500' });
    await fillIn(office, 'Block: Paddle 1501');
    await shows(office, 'tr', /1501.*Blocked/);
    const [last] = (await admin.get(`${api}/bidders`, { from: 1501 })).bidders;
    assert.deepEqual([last.limit, last.blocked], [50000, true]);
  });

  await claim('a payment’s form stays open until the outcome is known, and a retry books once', async () => {
    await house.gavel('lot sell live/7 --paddle 304 --price 100 --force --reason Sheet');
    await house.gavel('sale cashier live 304 --bill');
    const payments = async () => (await admin.get(`${api}/documents`)).documents.find(one => one.paddle === 304).payments.map(one => one.amount);
    await follow(office, 'Cashier');
    await office.getByLabel('Paddle number').pressSequentially('304\n');
    await office.getByRole('button', { name: 'Take payment' }).click();
    await office.getByLabel('Amount received').fill('30');
    await office.context().clearCookies();
    await press(office, 'Record payment');
    await shows(office, 'dialog', 'log in again as office');
    await submit(office, { Password: password });
    assert.deepEqual(await payments(), []);
    await loseResponse(office, '/api/ledger/transfers');
    await press(office, 'Record payment');
    await shows(office, 'dialog .wrong', 'may have been booked. Submit it again');
    assert.ok(await office.getByLabel('Amount received').isDisabled());
    await look(office, 'office-payment-unknown');
    await submit(office);
    await shows(office, '#notice', 'Booked €30.00, Cash, Seán Müller');
    assert.deepEqual(await payments(), [3000]);

    await follow(office, 'Invoices');
    await office.getByRole('row', { name: /Seán Müller/ }).getByRole('button', { name: /^Record payment/ }).click();
    await office.getByLabel('Amount').fill('1000');
    await press(office, 'Save');
    await read(office, 'dialog h2', 'Is this correct?');
    await press(office, 'Confirm');
    await shows(office, 'dialog .wrong', 'Nothing was booked.');
    await office.getByLabel('Amount').fill('20');
    await loseResponse(office, '/api/ledger/payments');
    await press(office, 'Save');
    await shows(office, 'dialog .wrong', 'may have been booked');
    await press(office, 'Cancel');
    await shows(office, '#notice', 'Check the balance before you enter it again.');
    await shows(office, 'tr', /Seán Müller.*€70.00/);
    assert.deepEqual(await payments(), [3000, 2000]);
  });

  await claim('the desk does not carry a payment method over to the next payment', async () => {
    await follow(office, 'Cashier');
    await office.getByLabel('Paddle number').pressSequentially('304\n');
    await fillIn(office, /^Take payment/, { 'Amount received': '5', Method: 'terminal' });
    await shows(office, '.figures', 'To pay€65.00');
    await fillIn(office, /^Take payment/, { 'Amount received': '6' });
    await shows(office, '#notice', 'Booked €6.00, Cash');
  });

  await claim('a script cannot repeat a payment or a charge, and a reversal counts for the cashier who took the money', async () => {
    const { number } = (await admin.get(`${api}/documents`)).documents.find(one => one.paddle === 304);
    const payment = { document: number, amount: 700, method: 'cheque' };
    const attempts = await Promise.allSettled([cleo, admin].map(user => user.command('/api/ledger/payments', { ...payment, amount: 300 })));
    assert.deepEqual(attempts.map(one => one.reason?.code).sort(), ['payment_repeated', undefined]);
    await cleo.command('/api/ledger/payments', payment);
    await assert.rejects(house.gavel('sale cashier live 304 --pay cheque --amount 7'), /7\.00 EUR is already recorded.*add --despite payment_repeated/);
    await house.gavel('sale cashier live 304 --donation 4');
    await assert.rejects(house.gavel('sale cashier live 304 --donation 4'), /already has the same charge.*add --despite entry_repeated/);

    const cheques = async () => Object.fromEntries((await house.gavel('ledger report takings --from 2020-01-01'))
      .filter(row => row.method === 'cheques').map(row => [row.cashier, row.takings_minor]));
    const { cleo: before, ...others } = await cheques();
    const { id } = (await admin.get(`${api}/documents`)).documents.find(one => one.number === number).payments.at(-1);
    await admin.command('/api/ledger/reversals', { document: number, payment: id });
    assert.deepEqual(await cheques(), { cleo: before - 700, ...others });
  });

  await claim('the server refuses a time zone that it cannot use', async () => {
    const { terms, revision } = await admin.get(`${api}/terms`);
    for (const [path, fields] of [['/api/settings', { zone: 'Etc/Unknown' }], [`${api}/terms`, { terms: { ...terms, zone: 'Mars/Gale' }, revision }]])
      await assert.rejects(admin.command(path, fields), { status: 400, message: /unknown time zone/ });
    await admin.command('/api/settings', { zone: 'Asia/Calcutta' });
  });
});
