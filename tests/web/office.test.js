// Staff run a house's week in the back office, from a spreadsheet to the settlements.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, read, shows, submit, submitWithoutResponse } from './browser.js';
import { eur, inHouse, root, until } from './house.js';

const sample = `${root}tools/docs/sample`;
const photos = readdirSync(sample).filter(name => name.endsWith('.jpg')).map(name => readFileSync(`${sample}/${name}`));
const picture = (name, i) => ({ name, mimeType: 'image/jpeg', buffer: photos[i] });
const sheet = lines => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });

await inHouse({}, async (house, claim) => {
  const { url } = await house.web();
  const visit = await browserFor(house);
  const open = async (path, options) => {
    const opened = await visit(`${url}${path}`, options);
    if (path.startsWith('/office')) await opened.click('main button.main');
    await logIn(opened, 'office');
    return opened;
  };
  const page = await open('/office');
  const admin = await house.client(url, 'office');
  const winter = '/api/sales/winter';
  const termsOf = async (lot, sale = winter) => (await admin.get(`${sale}/catalogue`, { lot, alone: true })).lots[0];
  const publish = async sale => {
    await fillIn(page, 'Publish');
    await until(async () => (await admin.get('/api/sales')).sales.some(one => one.sale === sale && !one.draft));
  };

  await claim('an admin sets up the house', async () => {
    await follow(page, 'Settings');
    await shows(page, 'main', '3 of 3 nodes are up');
    await fillIn(page, 'Edit branding', { Name: 'Moor & <Sons>' });
    await page.getByLabel('Choose a logo').setInputFiles(picture('logo.jpg', 0));
    await shows(page, 'dd', 'logo.jpg');
    await fillIn(page, 'Edit rules', { 'Time zone': 'Europe/Berlin', 'Every bidder': true, 'Staff approve': true });
    await fillIn(page, 'Edit invoice details', { 'Legal name': 'Moor GmbH', Address: 'Kai 1\nHamburg' });
    await fillIn(page, 'Start from an example', { Country: 'de' });
    await fillIn(page, 'Add a staff member', { 'User name': 'cleo', Password: 'seven violins in the attic' });
    await shows(page, 'tr', /cleo.*Clerk/);
    await look(page, 'settings-office');
    assert.equal((await admin.get('/api/settings')).rules.zone, 'Europe/Berlin');
  });

  await claim('a draft gets its terms, and its lots from a spreadsheet with a bad row and a totals row', async () => {
    await follow(page, 'Sales');
    await fillIn(page, 'New sale', { Title: 'Winter sale', 'Short name': 'winter' });
    await fillIn(page, 'Edit terms', { Rate: '25', 'Tax on premium': '19' });
    await shows(page, 'dd', '25%');
    await follow(page, 'Lots');
    await follow(page, 'Import a spreadsheet');
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheet(['Lot;Title;Start;Estimate;Reserve;Seller;Category;Shelf;Picture',
      '1;"Brass &lt;b&gt;lamp&lt;/b&gt;";100;200-300;;sue;Lighting;Oak;front.jpg', '2;Clock;about forty;100-150;;sue;Clocks;Teak;', '3;Vase;100;400-500;400;tom;Glass;;', '4;Rug;100;;;tom;;;', '5;Spare;10;;;;;;', ';Total;;;;;;;']));
    await shows(page, '.commit', '4 ready, 1 to fix');
    await look(page, 'office-import');
    await page.getByLabel('Field for column Shelf').selectOption('maker');
    await page.locator('tr', { hasText: 'Spare' }).getByRole('button', { name: 'Skip' }).click();
    await shows(page, '.commit', '1 to fix, 1 skipped');
    await fillIn(page, 'Fix', { Start: '40' });
    await page.getByLabel('Drop photographs').setInputFiles([picture('FRONT.jpg', 0), picture('1-2.jpg', 1), picture('3.jpg', 2)]);
    await press(page, 'Import');
    await shows(page, 'h2', 'Lots: 4');
    assert.deepEqual((await termsOf('1')).photos.map(photo => photo.name), ['FRONT.jpg', '1-2.jpg']);
    const { terms } = await termsOf('2');
    assert.deepEqual([terms.start_price, terms.maker], [eur(40), 'Teak']);
    await look(page, 'office-lots');
    await fillIn(page, 'Add consignors to People');
    await shows(page, '#notice', /^Done ?$/);
    assert.deepEqual([(await termsOf('2')).terms.seller, (await termsOf('3')).terms.seller], ['person:1', 'person:2']);
    await page.locator('p', { hasText: 'Consignors without a record' }).waitFor({ state: 'hidden' });
  });

  await claim('two editors keep each other’s changes, and cannot both change one cell', async () => {
    const other = await open('/office#/sales/winter/lots');
    const type = async (on, label, text) => on.getByLabel(label).fill(text).then(() => on.keyboard.press('Tab'));
    await shows(other, 'h2', 'Lots: 4');
    await type(page, 'Title, Lot 2', 'Bracket clock');
    await shows(page, '#notice', 'Saved');
    await type(other, 'Reserve, Lot 2', '90');
    await shows(other, '#notice', 'Saved');
    await type(other, 'Title, Lot 4', 'Wool rug');
    await until(async () => (await termsOf('4')).terms.title === 'Wool rug');
    await type(page, 'Title, Lot 4', 'Silk rug');
    await shows(page, '#notice', 'Title: Wool rug');
    const [{ terms }, rug] = [await termsOf('2'), await termsOf('4')];
    assert.deepEqual([terms.title, terms.reserve, rug.terms.title], ['Bracket clock', 9000, 'Wool rug']);
    await page.reload();
    await other.close();
  });

  await claim('staff import, register and approve bidders, and enter an absentee bid', async () => {
    await house.client(url, 'ann');
    await follow(page, 'Bidders');
    await follow(page, 'Import a spreadsheet');
    await shows(page, 'h1', 'Import people');
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheet(['Name,E-mail,Paddle', 'Bo Berg,bo@example.org,7', 'Cy Dahl,,8']));
    await press(page, 'Import');
    await shows(page, 'h2', 'Registered for this sale: 2');
    await look(page, 'office-bidders');
    await press(page, 'Approve: ann');
    await page.getByRole('button', { name: 'Approve: ann' }).waitFor({ state: 'hidden' });
    const edit = await page.getByRole('button', { name: 'Edit: Paddle 7' }).elementHandle();
    await fillIn(page, 'Register a walk-in', { Name: 'Di Eck' });
    await shows(page, 'tr', 'Di Eck');
    assert.equal(await edit.getAttribute('aria-label'), 'Edit: Paddle 7', 'a new row does not take over the button of another bidder');
    await fillIn(page, 'Edit: Paddle 7', { 'Bidding limit': '5000' });
    await shows(page, 'tr', /Bo Berg.*€5,000/);
    await fillIn(page, 'Absentee bid: Paddle 7', { 'Lot number': '1', 'Maximum bid': '250' });
  });

  await claim('a timed sale runs through the loss of its leader, and takes corrections', async () => {
    await follow(page, 'Overview');
    await look(page, 'office-overview');
    await fillIn(page, 'Schedule', { 'Close the first lot': new Date(Date.now() + 2 * 86400000).toISOString().slice(0, 16) });
    await publish('winter');
    await follow(page, 'Sale day');
    const ann = await until(() => house.client(url, 'ann', 'winter'));
    await house.allVoteIn('winter');
    house.nodes[await house.leaderOf('winter')].kill('SIGKILL');
    for (const [lot, euros] of [[1, 150], [2, 100], [3, 100], [4, 100]]) await ann.command(`${winter}/lots/${lot}/bids`, { amount: eur(euros) });
    await shows(page, '.tabs button', 'Under reserve 1');
    await look(page, 'office-day');
    await fillIn(page, 'Correct: Lot 4', { Correction: '1', Reason: 'a slip' });
    await shows(page, '.tabs button', 'Without bids 1');
    await fillIn(page, 'End all lots', { Reason: 'closing time' });
    await shows(page, 'tr', /Brass <b>lamp<\/b>Sold/);
  });

  await claim('a reopened lot of a timed sale gets a closing time, and staff answer an offer for a bidder', async () => {
    await fillIn(page, 'Correct: Lot 4', { Correction: 'reopen', Reason: 'by mistake' });
    assert.ok((await termsOf('4')).view.end > Date.now());
    await fillIn(page, 'End all lots', { Reason: 'closing time' });
    await fillIn(page, 'Correct: Lot 3', { Correction: 'offer_next', Reason: 'the seller agrees' });
    await shows(page, 'tr', /VaseOffered to paddle/);
    await press(page, 'Correct: Lot 3');
    await shows(page, 'dialog select', /Accept the offer of €[1-9]\d* for paddle/);
    await submit(page, { Correction: 'decline', Reason: 'by telephone' });
    await shows(page, 'tr', /VaseUnsold/);
  });

  await claim('staff issue invoices, record a payment, refund a card, and settle', async () => {
    await follow(page, 'Invoices');
    await fillIn(page, 'Add a charge', { Paddle: '7', Description: 'Courier', Amount: '20' });
    await shows(page, 'tr', /7Courier€20/);
    await assert.rejects(admin.command('/api/ledger/extras', { extra: { sale: 'winter', paddle: 7, kind: 'fee', description: 'x', amount: 1 } }), { message: /needs its party/ });
    await fillIn(page, 'Issue invoices');
    await shows(page, 'tr', /Bo BergUnpaid€231\.40/);
    const rowOf = name => page.locator('tr', { hasText: name }).first();
    const numberOf = name => rowOf(name).locator('a').textContent();
    const [bos, anns] = [await numberOf('Bo Berg'), await numberOf('ann')];
    await look(page, 'office-invoices');
    await fillIn(page, `Record payment: ${bos}`, { Method: 'cash' });
    await shows(page, 'tr', /Bo BergPaid/);
    const ann = await house.client(url, 'ann');
    await ann.command(`${winter}/invoices/${Number(anns.slice(-4))}/pay`);
    await until(async () => (await admin.get(`${winter}/documents`)).documents.every(one => one.balance.minor === 0));
    await page.reload();
    await fillIn(page, `Credit: ${anns}`, { 'Only this amount': '10', Reason: 'a scratch' });
    await shows(page, '.tabs', /Unpaid 0Overdue 0Refund due 1/);
    const colleague = await open('/office#/sales/winter/invoices');
    await press(colleague, `Refund: ${anns}`);
    // The balance changes only when the payment service accepts the refund.
    house.payment.kill('SIGSTOP');
    try {
      await fillIn(page, `Refund: ${anns}`);
      for (const [method, amount, refusal] of [['cash', '10', 'the rest is being refunded to a card'], ['service', '9', 'already being refunded'],
        ['service', '10', 'not overpaid']]) {
        await colleague.getByLabel('Method').selectOption(method);
        await colleague.getByLabel('Amount').fill(amount);
        await press(colleague, 'Save');
        await shows(colleague, 'dialog .wrong', refusal);
        if (method === 'cash') await look(colleague, 'office-pending-refund');
      }
    } finally {
      house.payment.kill('SIGCONT');
    }
    await until(async () => (await admin.get(`${winter}/documents`)).documents.find(one => one.number === anns).balance.minor === 0);
    await colleague.click('dialog[open] button.main');
    await read(colleague, 'dialog .wrong', 'Balance: €0.00');
    await colleague.click('dialog[open] button.main');
    await shows(colleague, 'dialog .wrong', 'not overpaid');
    await colleague.close();
    const [card] = (await admin.get(`/api/ledger/cards?payment=${anns}`)).payments;
    assert.deepEqual(card.refunds.map(one => one.amount), [1000]);
    assert.equal((await admin.post('/api/ledger/assignments', { payment: card.key, document: anns })).payment.document, anns);
    const numbers = [{ account: 'bank', tax_code: '', number: '1800' }];
    await admin.post('/api/ledger/accounts', { numbers });
    assert.deepEqual((await admin.get('/api/ledger/accounts')).numbers, numbers);
    await follow(page, 'Settlements');
    await fillIn(page, 'Issue settlements');
    await fillIn(page, /^Record payout: .*S0001/);
    await shows(page, 'tr', /suePaid/);
    assert.equal(await page.getByRole('button', { name: 'Set commission: sue' }).count(), 1);
    await follow(page, 'People');
    await follow(page, 'Bo Berg');
    await shows(page, 'tr', /Brass.*Won/);
    await shows(page, 'tr', bos);
    await look(page, 'office-person');
  });

  await claim('every list downloads, and the upload formats import again unchanged', async () => {
    await page.goto(`${url}/office#/sales/winter/print`);
    await shows(page, 'th', 'Pickup list');
    await look(page, 'office-print');
    for (const href of await page.locator('a[href*=exports]').evaluateAll(links => links.map(link => link.href))) {
      const response = await page.request.get(href);
      const body = await response.body();
      assert.match(body.toString('latin1'), { pdf: /^%PDF/, xlsx: /^PK/, csv: /^\xef\xbb\xbf"?\w/ }[href.split('.').pop()], href);
      if (process.env.PICTURES) writeFileSync(`${process.env.PICTURES}/${href.split('/').pop()}`, body);
      if (href.endsWith('auctioneer.csv')) assert.match(String(body), /250\.00 \(paddle 7\)/);
      if (href.endsWith('bidders.csv')) assert.match(String(body), /7,"Bo Berg"/);
      if (!/liveauctioneers|the-saleroom/.test(href)) continue;
      const plan = await admin.post(`${winter}/import`, { file: body.toString('base64') });
      assert.deepEqual([plan.ready, plan.rows.map(row => row.finding)], [true, Array(4).fill('same')], JSON.stringify(plan));
    }
    await follow(page, 'Lot labels');
    await page.getByRole('img', { name: `${url}/sales/winter/lots/3` }).waitFor();
    await look(page, 'office-labels');
  });

  await claim('an unsold lot moves to the shop once, with its photograph, and returns', async () => {
    await page.goto(`${url}/office#/sales/winter/lots`);
    await fillIn(page, 'List in shop: Lot 3', { Price: '450' });
    const { item } = await admin.post(`${winter}/lots/3/shop`, { price: 1 });
    assert.deepEqual([item.id, item.name, item.price, item.units], [1, 'Vase', eur(450), 1]);
    await until(async () => (await admin.get('/api/shop/photos', { items: [1] })).items[0].photos.length === 1);
    await assert.rejects(admin.post(`${winter}/lots/1/shop`, {}), { message: /ended unsold/ });
    await shows(page, 'tr', /In the shop/);
    await look(page, 'office-moved-lot');
    await press(page, 'Recall: Lot 3');
    await page.getByRole('button', { name: 'List in shop: Lot 3' }).waitFor();
    await follow(page, 'Shop');
    await shows(page, 'h2', 'Sold for others');
    await look(page, 'office-shop');
  });

  await claim('a copy has the unsold lots, and the desk jumps, opens low, and sells below the reserve to a walk-in', async () => {
    await follow(page, 'Sales');
    await fillIn(page, 'New sale', { Title: 'Spring sale', 'Short name': 'spring', 'Soft close': '7', 'Copy the terms': 'winter', 'Also move': true });
    assert.equal((await admin.get('/api/sales/spring')).sale.terms.window, (await admin.get('/api/sales/winter')).sale.terms.window);
    await admin.post('/api/sales', { sale: 'spring', title: 'Spring sale', copy_of: 'winter', with_unsold: true });
    await fillIn(page, 'Schedule', { 'Kind of sale': 'live' });
    assert.equal((await termsOf('3', '/api/sales/spring')).photos.length, 1);
    await publish('spring');
    await page.goto(`${url}/sales/spring/desk`);
    await fillIn(page, /^Go to lot/, { 'Lot number': '4' });
    await read(page, '#main', 'Floor bid');
    assert.equal(await page.textContent('#no'), '4');
    await page.click('#pass');
    await fillIn(page, /^Go to lot/, { 'Lot number': '3' });
    await fillIn(page, /^Ask/, { EUR: '80', Reason: 'no interest' });
    await read(page, '#main', 'Floor bid €80');
    await page.click('#floor');
    await read(page, '#have', '€80');
    await fillIn(page, /^Sell below reserve/, { Reason: 'the seller agrees', 'Name, if': 'Fay Gold' });
    const { view } = await termsOf('3', '/api/sales/spring');
    assert.deepEqual([view.state, view.price, view.leader], ['sold', eur(80), 1]);
  });

  await claim('a moved lot is for sale only at its target, until it is recalled', async () => {
    await assert.rejects(admin.post(`${winter}/lots/3/shop`, { price: 1 }), { message: /has moved to sale spring/ });
    await page.goto(`${url}/office#/sales/winter/lots`);
    await press(page, 'Recall: Lot 4');
    await fillIn(page, 'Move: Lot 4', { Sale: 'spring', 'Lot number': '40' });
    const stateOf = async lot => (await termsOf(lot, '/api/sales/spring')).view.state;
    assert.deepEqual([await stateOf('4'), await stateOf('40')], ['withdrawn', 'planned']);
  });

  await claim('the log says who changed what, and omits what was refused', async () => {
    await assert.rejects(admin.command(`${winter}/lots/2/void`, { ordinal: 9, reason: 'no such bid' }));
    await follow(page, 'Staff log');
    await page.getByLabel('Sale', { exact: true }).selectOption('winter');
    await page.locator('tr', { hasText: 'spring' }).first().waitFor({ state: 'detached' });
    await shows(page, 'tr', /officeVoided a bidwinter4/);
    await look(page, 'office-log');
    const { changes } = await admin.get('/api/accounts/log', { sale: 'winter' });
    const subjectsOf = action => changes.filter(change => change.action === action).map(change => change.subject);
    assert.deepEqual([subjectsOf('edit_lot'), subjectsOf('void_bid')], [['4', '2', '2'], ['4']]);
    assert.deepEqual(subjectsOf('confirm_party'), ['person:2', 'person:1']);
  });

  await claim('billing warns of a credited lot, and a lot that was taken back is not billed again', async () => {
    const documents = async () => (await admin.get(`${winter}/documents`)).documents;
    const { number, lots: [lot] } = (await documents()).find(one => one.recipient === 'Bo Berg');
    await page.goto(`${url}/office#/sales/winter/invoices`);
    await fillIn(page, `Credit: ${number}`, { 'What happens': 'reissue', 'Only these lots': lot, Reason: 'Returned' });
    await shows(page, 'dialog .wrong', `take them back first: ${lot}`);
    await look(page, 'office-credited-lot');
    await page.keyboard.press('Escape');
    await shows(page, '#notice', `${number} is credited, but not replaced yet`);
    await shows(page, 'tr', 'Bo BergTo be reissued');
    await press(page, `Refund: ${number}`);
    await shows(page, 'dialog .wrong', `These lots are still sold: ${lot}.`);
    assert.equal(await page.getByLabel('Method').inputValue(), 'cash');
    await look(page, 'office-refund-still-sold');
    await press(page, 'Cancel');
    await press(page, 'Take back a lot');
    await submitWithoutResponse(page, '/cancel', { Lot: lot, Reason: 'Returned' });
    await submit(page);
    await shows(page, '#notice', /Issued: winter-S0002\. sue was already paid, and now owes you €\d/);
    await look(page, 'office-lot-taken-back');
    assert.deepEqual(await admin.post(`${winter}/bill`, {}), { issued: false });
    await Promise.all([
      fillIn(page, `Refund: ${number}`, { Amount: '207', Date: new Date(Date.now() - 3 * 86400000).toLocaleDateString('sv') }),
      read(page, 'dialog', 'The date is before the sale').then(() => press(page, 'Confirm')),
    ]);
    await fillIn(page, `Write off: ${number}`, { Reason: 'Rounding' });
    const { balance, payments } = (await documents()).find(one => one.number === number);
    assert.deepEqual([balance.minor, payments.at(-1).amount], [0, -60]);
    assert.ok(payments.at(-2).time < Date.now() - 86400000);
  });

  await claim('the books ask about a card refund that is not due', async () => {
    await page.goto(`${url}/office#/books`);
    await press(page, 'Refund to the card: winter-0001');
    await page.getByLabel('Amount').fill('5');
    await page.click('dialog[open] button.main');
    await shows(page, 'dialog', '€5.00 is more than the €0.00 that is due back on winter-0001.');
    await page.getByRole('button', { name: 'Cancel', exact: true }).last().click();
    await shows(page, 'dialog .wrong', 'Nothing was booked.');
    await press(page, 'Cancel');
  });

  await claim('People lists a likely duplicate, and an admin merges it', async () => {
    const twin = { details: { name: 'Tess Twin', email: 'tess@example.org' } };
    const { ids } = await admin.command('/api/people', { people: [twin, twin] });
    await follow(page, 'People');
    await fillIn(page, 'Merge: Tess Twin');
    await until(async () => (await admin.get('/api/people')).people.find(one => one.id === ids[0]).merged_ids.includes(ids[1]));
  });

  await claim('the pages are in German too', async () => {
    const german = await open('/office#/sales/winter/invoices', { locale: 'de-DE', viewport: { width: 820, height: 1100 } });
    await shows(german, 'dt', 'Verkaufsquote');
    await look(german, 'office-german');
  });
});
