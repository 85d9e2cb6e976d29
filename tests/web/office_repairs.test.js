// An admin repairs mistakes with people and money in the browser, and ends with every balance at zero.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Gavel } from '../../client/js/src/gavel.js';
import { browserFor, confirming, fillIn, follow, logIn, look, press, shows, submit, submitWithoutResponse } from './browser.js';
import { eur, inHouse, password, root, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.gavel('person add --name Sue');
  writeFileSync(`${house.directory}/lots.csv`, 'lot,title,start,seller\n1,Clock,100,person:1\n2,Vase,100,person:1\n3,Rug,100,person:1\n');
  for (const line of ['sale add winter Winter --steps 10 --commission 20', 'sale import winter lots.csv', 'sale start winter --duration 1h']) await house.gavel(line);
  const { url } = await house.web();
  const winter = '/api/sales/winter';
  const [ann, ben, admin] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter'), await house.client(url, 'office')];
  const page = await (await browserFor(house))(`${url}/office#/sales`);
  await page.click('main button.main');
  await logIn(page, 'office');
  await shows(page, 'h1', 'Sales');
  const go = async (/** @type {string} */ path) => {
    await page.evaluate(hash => new Promise(resolve => {
      addEventListener('hashchange', resolve, { once: true });
      location.hash = hash;
    }), path);
    await page.locator('#screen:not([aria-busy])').waitFor();
  };
  const bid = (/** @type {typeof ann} */ who, /** @type {number} */ lot) => who.command(`${winter}/lots/${lot}/bids`, { amount: eur(100) });
  const documents = async () => (await admin.get(`${winter}/documents`)).documents;
  const balanceOf = async (/** @type {string} */ number) => (await documents()).find(one => one.number === number).balance.minor;
  const download = async (/** @type {() => Promise<unknown>} */ start) => {
    const [file] = await Promise.all([page.waitForEvent('download'), start()]);
    return String(readFileSync(await file.path()));
  };

  await claim('a blocked bidder cannot bid, and a muted one cannot chat', async () => {
    await go('/sales/winter/bidders');
    await fillIn(page, 'Block: Paddle 2');
    await shows(page, 'tr', 'Blocked');
    await assert.rejects(bid(ben, 3), { code: 'bidder_blocked' });
    assert.deepEqual(await house.gavel('sale block winter'), [{ paddle: 2, name: 'ben' }]);
    await house.gavel('sale unblock winter 2');
    await bid(ben, 3);
    await ben.command(`${winter}/room/enter`);
    await ben.command(`${winter}/room/say`, { text: 'Fakes!' });
    await go('/sales/winter/day');
    await fillIn(page, 'Mute: Paddle 2');
    await assert.rejects(ben.command(`${winter}/room/say`, { text: 'Fakes!' }), { verdict: 'muted' });
  });

  await claim('an admin links, blocks, exports, merges and deletes people', async () => {
    await go('/people');
    await press(page, 'Add a person');
    await look(page, 'office-long-form');
    await submit(page, { Name: 'Ben Berg', Country: 'uk', 'E-mail': 'ben@example.org' });
    await fillIn(page, 'Add a person', { Name: 'Benjamin B.', Phone: '040 1234' });
    await fillIn(page, 'Add a person', { Name: 'Zed' });
    await follow(page, 'Benjamin B.');
    await fillIn(page, 'Merge into another record', { Search: 'berg' });
    await submit(page);
    await shows(page, 'h1', 'Ben Berg');
    await fillIn(page, 'Link an account', { 'User name': 'ben' });
    await fillIn(page, 'Role and limit', { 'Bidding limit': '900' });
    await press(page, 'Block');
    await shows(page, 'dialog', 'highest bid on: winter/3');
    await submit(page);
    await shows(page, '.st', 'Blocked');
    await look(page, 'office-blocked-person');
    const { profile } = await ben.get('/api/account');
    assert.deepEqual([profile.role, profile.limit], ['guest', eur(900)]);
    await assert.rejects(bid(ben, 2), { code: /role_required|bidder_blocked/ });
    const data = JSON.parse(await download(() => page.getByRole('link', { name: 'Download all data' }).click()));
    assert.deepEqual([data.person.phone, data.person.billing_country, data.sales[0].paddle], ['040 1234', 'GB', 2]);
    await go('/people');
    await follow(page, 'Zed');
    await fillIn(page, 'Delete');
    await shows(page, 'h1', 'People');
    await until(async () => (await admin.get('/api/people')).people.every(one => one.details.name !== 'Zed'));
  });

  await claim('a credit cancels the sale of a lot or reissues the invoice, and a payment can be reversed', async () => {
    for (const lot of [1, 2]) await bid(ann, lot);
    await house.gavel('sale end winter --reason test');
    await until(async () => {
      const { sales: [{ last_end }], now } = await admin.get('/api/sales');
      return last_end > 0 && last_end <= now;
    });
    await admin.post(`${winter}/bill`, {});
    await go('/settings');
    await fillIn(page, 'Add a treatment', { Name: 'zero' });
    await fillIn(page, 'Add a rule', { 'Tax status': 'export' });
    await press(page, 'Remove: zero');
    await shows(page, '#notice', 'zero is still in use, so it was not removed. First change it under: Tax rules.');
    await go('/sales/winter/invoices');
    await press(page, 'Credit: winter-0002');
    await submitWithoutResponse(page, '/cancel', { Reason: 'Not paid' });
    await submit(page);
    await shows(page, '#notice', 'Done Issued: winter-0003.');
    assert.deepEqual(await admin.post(`${winter}/bill`, {}), { issued: false });
    await Promise.all([fillIn(page, 'Record payment: winter-0001', { Amount: '2000', 'Accept an overpayment': true }),
      shows(page, 'dialog', '10 times as much').then(() => press(page, 'Confirm'))]);
    assert.equal(await balanceOf('winter-0001'), -180000);
    await fillIn(page, 'Reverse: winter-0001');
    await fillIn(page, 'Write off: winter-0001', { Reason: 'A slip' });
    await fillIn(page, 'Reverse: winter-0001');
    assert.equal(await balanceOf('winter-0001'), 20000);
    await fillIn(page, 'Set a tax status', { Paddle: '1', 'Tax status': 'export' });
    await fillIn(page, 'Credit: winter-0001', { 'What happens': 'reissue', Reason: 'Export' });
    await submit(page);
    await fillIn(page, 'Record payment: winter-0005');
    assert.equal((await ann.get('/api/ledger/documents')).documents.at(-1).statement.document.lines[0].treatment.name, 'zero');
    await fillIn(page, 'Hand over lots', { 'Only these lots': '2' });
    assert.deepEqual((await admin.get('/api/ledger/entries', { sale: 'winter' })).deliveries.map(one => one.lot), ['2']);
  });

  await claim('a settlement is cancelled, and issued again with another commission and a fee', async () => {
    await admin.post(`${winter}/settle`, {});
    await go('/sales/winter/settlements');
    await press(page, 'Cancel settlement: winter-S0001');
    await submitWithoutResponse(page, '/corrections', { Reason: 'Wrong commission' });
    await submit(page);
    await fillIn(page, 'Set commission: Sue', { Rate: '10' });
    await press(page, 'Add a charge: Sue');
    await page.getByLabel('Kind').selectOption('discount');
    await page.getByLabel('Description').fill('Photography');
    await page.getByLabel('Amount before tax').fill('50000');
    await press(page, 'Save');
    await shows(page, 'dialog', 'more than the hammer total');
    await page.getByRole('button', { name: 'Cancel', exact: true }).last().click();
    await submit(page, { Kind: 'fee', Amount: '5' });
    await shows(page, 'tr', /Sue.*10\s?%/);
    await press(page, 'Issue settlements');
    await submitWithoutResponse(page, '/settle');
    await press(page, 'Issue');
    await shows(page, 'dialog .wrong', 'Your earlier attempt may have issued documents.');
    await press(page, 'Cancel');
    await shows(page, 'tr', 'winter-S0003');
    assert.equal(await balanceOf('winter-S0003'), 17500);
  });

  await claim('the books show what is open and export the journal, and the sale can be archived', async () => {
    await go('/books');
    await fillIn(page, 'Set an account number', { 'Journal account': 'bank', Number: 'B1800' });
    await look(page, 'documents-in-books');
    await fillIn(page, 'Record payout: winter-S0003');
    await shows(page, 'main', 'Every balance is zero');
    const prompts = [];
    page.on('dialog', prompt => prompt.accept().then(() => prompts.push(prompt.type())));
    assert.match(await download(() => fillIn(page, 'Export the journal', { Format: 'csv' })), /B1800/);
    assert.deepEqual(prompts, []);
    for (const query of [{ format: 'doc' }, { format: 'csv', from: 'May' }])
      await assert.rejects(admin.get('/api/ledger/journal', query), { status: 400 });
    await go('/sales/winter/settlements');
    await fillIn(page, 'Archive the sale');
    await shows(page, 'main', 'archived and read-only');
    await until(async () => (await admin.get('/api/sales')).sales.length === 0);
    assert.equal((await house.gavel('ledger pdf --store-missing')).stored, 0);
  });

  await claim('an admin is warned of a missing VAT ID, gives sold lots their owners, and reissues a settlement', async () => {
    writeFileSync(`${house.directory}/lots.csv`, 'lot,title,start\n1,Urn,100\n2,Jug,100\n3,Mat,100\n');
    for (const line of ['ledger tax treatment intra-eu --hammer 0', 'sale add spring Spring --commission 20 --tax-treatment intra-eu',
      'sale import spring lots.csv', 'sale register spring --bidder Eva',
      ...[1, 2, 3].map(lot => `lot sell spring/${lot} --paddle 1 --price 100 --reason Sheet`)]) await house.gavel(line);
    await go('/sales/spring/invoices');
    await press(page, 'Issue invoices');
    await shows(page, 'dialog', 'VAT ID, which is missing for: Eva');
    await look(page, 'office-missing-vat-id');
    await confirming(page, 'requires the VAT ID of Eva.', submit(page));
    await go('/sales/spring/settlements');
    await look(page, 'office-sellerless-lots');
    await press(page, 'Set the owner');
    await look(page, 'office-lot-owner');
    await submit(page, { Lots: '1, 2', Owner: 'donated' });
    await assert.rejects(admin.post('/api/sales/spring/owners', { lots: ['3', '1'], ownership: 'own' }), /already has an owner/);
    assert.deepEqual((await house.gavel('ledger owner spring --seller person:1')).lots, ['3']);
    for (const line of ['ledger settle spring', 'person terms 1 --commission 5']) await house.gavel(line);
    await press(page, 'Issue settlements');
    await page.getByLabel('Only lots that').uncheck();
    await page.getByLabel('Also replace').check();
    await shows(page, 'dialog', '95.00');
    await submit(page);
    const [summary] = await house.gavel('ledger summary spring');
    assert.deepEqual([summary.unsettled_minor, summary.income_minor], [0, 20500]);
  });

  await claim('a refund above what is due needs a confirmation', async () => {
    for (const line of ['sale paid spring-0001 --by cheque', 'ledger credit spring-0001 --amount 50 --reason Chipped']) await house.gavel(line);
    await go('/sales/spring/invoices');
    await confirming(page, '€300.00 is more than the €50.00 that is due back on spring-0001.', fillIn(page, 'Refund: spring-0001', { Amount: '300' }));
    await shows(page, '#notice', 'Booked €300.00, Cheque');
  });

  await claim('an admin discards a message, changes the login rules and removes a picture from the shop', async () => {
    await ann.command('/api/person', { details: { email: 'ann@example.org' } });
    await go('/settings/mail');
    await look(page, 'office-mail');
    await fillIn(page, 'Sending of documents', { 'From now on': 'asked' });
    await press(page, 'Retry all');
    const jobs = async () => (await admin.get('/api/people/mail/jobs')).jobs;
    const [{ job: { id } }] = await jobs();
    await page.getByRole('button', { name: /^Remove/ }).first().click();
    await submit(page);
    await until(async () => (await jobs()).every(one => one.job.id !== id));
    await assert.rejects(admin.command('/api/people/mail/retry', { job: id }), { status: 404 });
    await go('/settings');
    await fillIn(page, 'Login rules', { 'Minimum length': '14' });
    await until(async () => (await admin.get('/api/account/policy')).minimum_length === 14);
    await fillIn(page, 'Resale royalty', { Rate: '4', Lowest: '400' });
    assert.deepEqual((await admin.get('/api/ledger/settings')).settings.tax.royalty.bands, [{ from: 0, rate: 4000 }]);

    const { item } = await admin.command('/api/shop/items', { name: 'Lamp', category: 'Lamps', price: eur(25), units: 1 });
    const photos = async () => (await admin.get('/api/shop/photos', { items: [item.id] })).items.flatMap(one => one.photos);
    await admin.upload(`/api/shop/items/${item.id}/photos`, new Blob([readFileSync(`${root}tools/docs/sample/book.jpg`)]));
    await page.goto(`${url}/shop`);
    await fillIn(page, 'Edit', { 'Remove the picture': true });
    await until(async () => (await photos()).length === 0);
  });

  await claim('the books refund a card payment, and offer to assign an unmatched one', async () => {
    const { item } = await admin.command('/api/shop/items', { name: 'Mirror', category: 'Mirrors', price: eur(25), units: 1 });
    await ann.command('/api/shop/purchases', { key: 'order-0123456789abcdef', wanted: [{ item: item.id, units: 1, price: item.price }] });
    const card = async () => (await admin.get('/api/ledger/cards')).payments.find(one => one.state === 'paid');
    const paid = await until(card);
    // The simulated provider never reports an unmatched payment, so only the page sees the flag.
    await page.route(/\/api\/ledger\/cards\/search\?/, route => route.fulfill({ json: { payments: [{ payment: { ...paid, flag: 'unmatched' }, name: 'ann' }] } }));
    await page.goto(`${url}/office#/books`);
    await press(page, /^Assign to an invoice/);
    await submitWithoutResponse(page, '/assignments', { Invoice: 'winter-0005' });
    await press(page, 'Save');
    await shows(page, 'dialog .wrong', RegExp(`Cannot assign ${paid.key}: .*belongs to.*Nothing was booked`));
    await press(page, 'Cancel');
    await page.route('**/api/ledger/restore-check', route => route.fulfill({ json: { restored: true } }));
    await press(page, /^Refund to the card/);
    await shows(page, 'dialog', /cannot be undone.*refunds may already have left/s);
    await look(page, 'office-card-refund-restored');
    await page.unroute('**/api/ledger/restore-check');
    await press(page, 'Cancel');
    await fillIn(page, /^Refund to the card/, { Amount: '5' });
    await until(async () => (await card()).refunds.length === 1);
    await confirming(page, 'already has refunds of €5.00', fillIn(page, /^Refund to the card/, { Amount: '3' }));
    assert.deepEqual((await card()).refunds.map(one => one.amount), [500, 300]);
    await press(page, /^Mark as resolved/);
    await page.getByLabel('What you did').fill('Nothing');
    await press(page, 'Save');
    await shows(page, 'dialog .wrong', /is not flagged\.$/);
  });

  await claim('the server pages the card payments, and finds an old one by its key', async () => {
    const search = query => admin.get('/api/ledger/cards/search', query);
    const keys = found => found.payments.map(one => one.payment.key);
    const old = keys(await search());
    const { item } = await admin.command('/api/shop/items', { name: 'Card', category: 'Cards', price: eur(5), units: 50 });
    for (let i = 0; i < 50; i++) {
      await ann.command('/api/shop/purchases', { key: `order-fedcba9876543210-${i}`, wanted: [{ item: item.id, units: 1, price: item.price }] });
    }
    await until(async () => !keys(await search()).includes(old[0]));
    const first = await search();
    const second = await search({ after: first.next });
    assert.deepEqual([keys(first).length, keys(second), second.next], [50, old, 0]);
    assert.deepEqual(keys(await search({ q: 'nobody' })), []);

    await page.unrouteAll();
    await page.reload();
    const hasRows = count => until(async () => await page.getByRole('group', { name: 'Card payments' }).locator('tbody tr').count() === count);
    await hasRows(50);
    await page.getByLabel('Search card payments').fill(`ANN ${old[0]}`);
    await hasRows(1);
  });

  await claim('staff see a visitor’s address or name in place of a generated user name', async () => {
    const visitor = new Gavel(url);
    const { account } = await visitor.signUp({ password });
    const { ids: [id] } = await visitor.command('/api/person', { details: { email: 'zoe@example.org' } });
    /** @param {string} selector @param {string} name */
    async function showsName(selector, name) {
      await shows(page, selector, name);
      assert.doesNotMatch(await page.locator(selector).first().textContent(), /bidder-\d/);
    }
    /** @param {string | RegExp} button @param {string} name */
    async function dialogShows(button, name) {
      await press(page, button);
      await showsName('dialog', name);
      await press(page, 'Cancel');
    }
    await page.goto(`${url}/office#/people/${id}`);
    await shows(page, 'h1', 'zoe@example.org');
    for (const button of ['Block', 'Role and limit', 'Delete']) await dialogShows(button, 'zoe@example.org');

    await house.gavel(`person set ${id} --name`, 'Zoë Quist');
    const { item } = await admin.command('/api/shop/items', { name: 'Stool', category: 'Chairs', price: eur(5), units: 1 });
    await visitor.command('/api/shop/purchases', { key: 'order-fedcba9876543210', wanted: [{ item: item.id, units: 1, price: item.price }] });
    await admin.command('/api/accounts/rights', { name: account, role: 'house' });
    await go('/settings');
    await showsName('main', 'Zoë Quist');
    await dialogShows('Edit: Zoë Quist', 'Zoë Quist');
    await dialogShows('Change any account', `Zoë Quist, zoe@example.org, Person ${id}, Has a login, Not verified`);
    await go('/log');
    await showsName('main', 'Zoë Quist');
    await press(page, 'Log out');
    await press(page, 'Log in');
    await logIn(page, account);
    await showsName('#rail', 'Zoë Quist');
    await page.goto(`${url}/shop`);
    await showsName('#orders', 'Zoë Quist');
  });
});
