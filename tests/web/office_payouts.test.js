// An admin pays consignors with a payout run.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, shows, submit, submitWithoutResponse } from './browser.js';
import { inHouse } from './house.js';
import { screenshot } from './screenshots.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  for (const name of ['Sue', 'Tom', 'Ann']) await house.gavel(`person add --name ${name} --email ${name}@example.org`);
  await house.gavel('person bank 1 --holder Sue --number DE02120300000000202051');
  await house.gavel('sale add may May --commission 10');
  for (const lot of [1, 2]) await house.gavel(`lot add may/${lot} --title Vase --start 100 --seller person:${lot}`);
  for (const person of [3, 1]) await house.gavel(`sale register may --person ${person}`);
  await house.registerGuests('may');
  writeFileSync(`${house.directory}/results.csv`, 'lot,price,paddle\n1,500,1\n2,200,2');
  await house.gavel('sale import-results may results.csv --reason Sheets --yes');
  await house.gavel('sale bill may');
  await house.gavel('ledger settle may');
  const { url } = await house.web();
  const open = await browserFor(house);
  const page = await open(`${url}/office#/books`);
  await press(page, 'Log in');
  await logIn(page, 'office');

  /** @returns {Promise<void>} */
  async function chooseSue() {
    await page.getByLabel('may-S0001').check();
    await page.getByLabel('Deduct debt: Sue').check();
    await shows(page, 'p', 'Transfers: 1, total: €250.00');
  }

  await claim('unpaid lots and new bank accounts start unticked, and a debt can be deducted', async () => {
    await follow(page, 'Payout runs');
    await fillIn(page, 'Add your IBAN', { 'Account holder': 'Moor GmbH', IBAN: 'DE89 3704 0044 0532 0130 00' });
    await shows(page, 'button', 'Edit your bank account');
    await fillIn(page, 'Your address for SEPA', { 'Street and number': 'Kai 12', City: 'Hamburg', 'Country code, such as DE': 'de' });
    await shows(page, 'tr', /Sue.*Unpaid lots.*Bank account changed/);
    await shows(page, 'tr', /Tom.*No bank account/);
    await press(page, 'Select all without warnings');
    await press(page, 'Accept new bank accounts');
    await shows(page, 'p', 'Transfers: 0');
    await press(page, 'Accept unpaid lots');
    await shows(page, 'p', 'Transfers: 1');
    await chooseSue();
    await look(page, 'office-payouts');
    await screenshot(page, 'how-to/payout-run');
  });

  await claim('a long list draws 100 rows, and its total covers the others too, and Accept does not', async () => {
    const long = await open(`${url}/office#/books`);
    await press(long, 'Log in');
    await logIn(long, 'office');
    const reply = await (await page.request.get(`${url}/api/ledger/due-payouts`)).json();
    const sue = reply.due.find(one => one.settlement.name === 'Sue');
    const due = Array.from({ length: 250 }, (_, i) => ({
      ...sue, new_account: i === 249, proposed: i < 249, warnings: [],
      settlement: { ...sue.settlement, id: i + 1, person: i + 1, number: `big-S${1000 + i}`, unpaid: false, debt: 0 },
    }));
    await long.route('**/api/ledger/due-payouts*', route => route.fulfill({ json: { ...reply, due } }));
    await follow(long, 'Payout runs');
    await shows(long, 'p', 'Transfers: 249');
    assert.equal(await long.locator('tbody tr').count(), 100);
    assert.equal(await long.getByRole('button', { name: 'Accept new bank accounts' }).count(), 0);
    await long.getByRole('searchbox').fill('S1200');
    await shows(long, 'p', 'Selected, but hidden by the filter: 248');
    await long.getByLabel('big-S1200').uncheck();
    await long.getByRole('searchbox').fill('');
    await press(long, 'To check 1');
    await shows(long, 'tr', /big-S1249.*Bank account changed/);
    await shows(long, 'p', 'Transfers: 248');
    await press(long, 'Accept new bank accounts');
    await shows(long, 'p', 'Transfers: 249');
    await press(long, 'Select none');
    await shows(long, 'p', 'Transfers: 0');
    await long.close();
  });

  await claim('a run never pays a bank account that its creator did not see', async () => {
    await house.gavel('person bank 1 --holder Σοφία --number GR1601101250000000012300695');
    await press(page, 'Create a payout run');
    await shows(page, 'dialog', 'Lot 1: Invoice may-0001 is unpaid.');
    await submitWithoutResponse(page, '/payout-runs');
    await press(page, 'Create');
    await shows(page, 'dialog', /the bank account has changed.*Nothing was booked/);
    await press(page, 'Cancel');
    await shows(page, 'tr', 'GR16');
    assert.deepEqual([await page.getByLabel('may-S0001').isChecked(), await page.getByLabel('Deduct debt: Sue').isChecked()], [false, true]);
  });

  await claim('an admin creates a run and downloads its file', async () => {
    await chooseSue();
    await fillIn(page, 'Create a payout run');
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'SEPA file' }).click()]);
    assert.match(String(readFileSync(await download.path())), />250\.00<\/InstdAmt>.*<Nm>Sophia<.*<IBAN>GR16/);
    await look(page, 'office-payout-run');
  });

  await claim('after a restore, the file of an open run waits for a check of the bank statement', async () => {
    await page.route('**/api/ledger/restore-check', route => route.fulfill({ json: { restored: true } }));
    await page.getByRole('link', { name: 'SEPA file' }).click();
    await shows(page, '#notice', 'Check your bank statement first.');
    await look(page, 'office-payout-run-restored');
    await page.unroute('**/api/ledger/restore-check');
  });

  await claim('a settlement in an open run says so, and offers no payout by hand', async () => {
    const runsIn = (/** @type {{payout_run: number}[]} */ rows) => rows.map(row => row.payout_run).filter(Boolean);
    for (const rows of [await house.gavel('ledger list may'), [await house.gavel('ledger show may-S0001')],
      (await house.gavel('ledger balance --person 1')).documents, await house.gavel('ledger report open-items')])
      assert.deepEqual(runsIn(rows), [1]);
    assert.match(await house.outputOf(`${house.key('ops.key').join(' ')} ledger list --open`), /PAYOUT RUN\n[^]*may-S0001.* 1\n/);
    await page.goto(`${url}/office#/books/reports/open-items`);
    await shows(page, 'thead', 'Open payout run');
    for (const [screen, title] of [['books', 'Books'], ['sales/may/settlements', 'May']]) {
      await page.goto(`${url}/office#/${screen}`);
      await shows(page, 'h1', title);
      await shows(page, 'tr', /may-S0001.*In payout run 1/);
      assert.deepEqual(await page.getByRole('button', { name: /^Record payout/ }).evaluateAll(all => all.map(one => one.ariaLabel)), ['Record payout: may-S0002']);
    }
    await look(page, 'office-settlement-in-run');
    await follow(page, 'Payout run 1');
  });

  await claim('an admin confirms the run, and reverses a returned transfer', async () => {
    await fillIn(page, 'Confirm the run');
    await press(page, 'Mark as returned: Σοφία');
    await submit(page);
    await shows(page, 'tr', 'Returned by the bank');
    await follow(page, 'Payout runs');
    await shows(page, 'tr', /may-S0001.*Returned by the bank.*€250\.00/);
    assert.equal((await house.gavel('ledger show may-S0001')).payout_run, null);
  });

  await claim('a download stops if a payment has bounced since the page was drawn', async () => {
    await house.gavel('sale paid may-0001 --by cheque');
    await house.gavel('person bank 1 --holder Sue --number DE02120300000000202051');
    const stale = await open(`${url}/office#/books`);
    await press(stale, 'Log in');
    await logIn(stale, 'office');
    await shows(stale, 'tr', /may-S0001.*Unpaid/);
    await page.reload();
    await press(page, 'Accept new bank accounts');
    await fillIn(page, 'Create a payout run');
    await shows(page, 'p', 'Upload the file');
    await press(stale, 'Record payout: may-S0001');
    await shows(stale, '#notice', 'Payout run 2 is paying may-S0001. Do not pay it by hand.');
    await stale.close();
    await house.gavel('ledger reverse may-0001');
    assert.equal((await page.request.get(`${url}/api/ledger/payout-runs/2/file?format=xml`)).status(), 409);
    await page.getByRole('link', { name: 'SEPA file' }).click();
    await shows(page, 'dialog', 'A payment of invoice may-0001 was taken back.');
    await look(page, 'office-payout-stopped');
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download anyway')]);
    assert.match(String(readFileSync(await download.path())), /<TwnNm>Hamburg<.*>250\.00</s);
  });

  await claim('a cancelled run has no file, but can be booked', async () => {
    await fillIn(page, 'Cancel the run');
    await shows(page, 'dd', 'Cancelled');
    assert.equal(await page.locator('a[download]').count(), 0);
    await fillIn(page, 'The bank paid it anyway');
    await shows(page, 'dd', 'Paid out');
  });

  await claim('each form of a run stays open if its response is lost, and a retry books once', async () => {
    /** @param {string} button @param {string} path */
    async function submitTwice(button, path) {
      await press(page, button);
      await submitWithoutResponse(page, path);
      assert.equal(await page.locator('dialog :is(input, select):enabled').count(), 0);
      await submit(page);
    }
    await submitTwice('Mark as returned: Sue', '/return');
    await shows(page, '#notice', 'Booked Returned by the bank, Sue, €250.00');
    for (const [button, path, state] of [['Cancel the run', '/3/cancel', 'Cancelled'], ['Confirm the run', '/4/confirm', 'Paid out']]) {
      await follow(page, 'Payout runs');
      await page.getByLabel('may-S0001').check();
      await submitTwice('Create a payout run', '/payout-runs');
      await submitTwice(button, path);
      await shows(page, 'dd', state);
    }
    await shows(page, '#notice', 'Booked €250.00, Payout run 4');
    assert.equal((await house.gavel('ledger payouts list')).length, 4);
    const { documents } = await (await page.request.get(`${url}/api/sales/may/documents`)).json();
    assert.equal(documents.find(one => one.number === 'may-S0001').balance.minor, 0);
  });

  await claim('a payout over HTTP is on hold as soon as its price is corrected', async () => {
    const data = { results: [{ lot: '2', paddle: 2, price: 15000 }], reason: 'Typo', replace: true };
    assert.equal((await page.request.post(`${url}/api/sales/may/results`, { data })).status(), 200);
    const payout = await page.request.post(`${url}/api/ledger/payments`, { data: { document: 'may-S0002', method: 'bank' } });
    assert.equal((await payout.json()).code, 'payout_held');
  });

  await claim('an admin records an advance, and removes it', async () => {
    await page.goto(`${url}/office#/books/payouts`);
    await follow(page, 'Advances');
    await press(page, 'Record an advance');
    await page.getByLabel('Consignor').selectOption('2');
    await page.getByLabel('Amount').fill('300');
    await page.locator('dialog button.main').click();
    await shows(page, 'dialog', 'settlement may-S0002 is not paid out yet');
    await look(page, 'office-advance-form');
    await page.getByLabel('Consignor').selectOption('3');
    await submit(page, { Reference: '100234' });
    await shows(page, 'tr', /Ann.*100234.*€300\.00/);
    await look(page, 'office-advances');
    assert.equal((await (await page.request.get(`${url}/api/ledger/advances`)).json()).advances[0].recorded_by, 'office');
    const unknown = await page.request.post(`${url}/api/ledger/advances`, { data: { person: 999, amount: { minor: 100, currency: 'EUR' } } });
    assert.equal((await unknown.json()).code, 'unknown_person');
    await fillIn(page, 'Remove: Ann, €300.00');
    await shows(page, 'main', 'No advance is waiting for a settlement.');
  });

  await claim('a customer sees a cancelled settlement as cancelled, and dates in the zone of the document', async () => {
    await house.gavel('ledger credit may-S0002 --reason Typo');
    await house.client(url, 'tom');
    await house.gavel('person link 2 tom');
    await house.gavel('sale add june June --zone Pacific/Kiritimati');
    await house.gavel('sale register june --person 2 --paddle 9');
    await house.gavel('lot add june/3 --title Rug --start 100');
    await page.request.post(`${url}/api/sales/june/results`, { data: { results: [{ lot: '3', paddle: 9, price: 10000 }], reason: 'Sheet' } });
    await house.gavel('sale bill june');
    const { documents } = await (await page.request.get(`${url}/api/sales/june/documents`)).json();
    const { due, zone, overdue } = documents.find(one => one.paddle === 9);
    assert.deepEqual([zone, overdue], ['Pacific/Kiritimati', false]);
    // These zones are 25 hours apart, so they never have the same date.
    const tom = await open(`${url}/account`, { timezoneId: 'Pacific/Pago_Pago' });
    await tom.click('#enter');
    await logIn(tom, 'tom');
    await shows(tom, '.invoice', /Settlement may-S0002 \(PDF\)Cancelled/);
    await shows(tom, '.invoice', `Due ${new Date(due).toLocaleDateString('en-GB', { day: 'numeric', timeZone: zone })} `);
  });
});
