// An admin finishes the open lines of a bank statement without the file.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, follow, logIn, look, press, read, shows, submit } from './browser.js';
import { inHouse } from './house.js';

const started = Date.now();
const daysAgo = (/** @type {number} */ days) => new Date(started - days * 86400000).toISOString().slice(0, 10);

await inHouse({ nodes: 1 }, async (house, claim) => {
  writeFileSync(`${house.directory}/results.csv`, 'lot,price,paddle\n1,1000,1\n2,200,2');
  for (const line of ['person add --name Jan', 'person add --name Ann', 'person add --name Bob', 'sale add may May',
    ...[1, 2].map(lot => `lot add may/${lot} --title Vase --start 100 --seller person:1`),
    'sale register may --person 2', 'sale register may --person 3', 'sale import-results may results.csv --reason Sheets --yes', 'sale bill may',
    'sale paid may-0001 --by cheque', 'ledger settle may', 'ledger extra add may fee 15 --paddle 2',
  ]) await house.gavel(line);
  const { url } = await house.web();
  const page = await (await browserFor(house))(`${url}/office#/books/bank`);
  await press(page, 'Log in');
  await logIn(page, 'office');
  const confirm = (/** @type {string} */ text) => read(page, 'dialog', text).then(() => submit(page));

  await claim('an import with nothing to book keeps its open lines', async () => {
    const rows = ['-1200.00,Jan,Proceeds', '-1008.00,Ann,Cheque may-0001', '50.00,<b>Gallery</b>,Deposit', '1.20,,Interest', '7.00,,Rebate', '-900.00,Lee,Wages'];
    const csv = `Date,Amount,Name,Text\n${rows.map(row => `${daysAgo(3)},${row}\n`).join('')}`;
    await page.setInputFiles('input[type=file]:enabled', { name: 'bank.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await shows(page, 'td', /It may be a payout.*dismiss it/);
    assert.deepEqual(await house.gavel('ledger bank lines'), []);
    await look(page, 'office-bank-debits');
    await page.route('**/api/ledger/bank/import', async route => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...await response.json(), holder_problem: 'cannot read the account holders' } });
    });
    await press(page, 'Keep the open lines');
    await shows(page, 'tr', /Bank line 6.*Lee.*Wages.*fits nothing/);
    await shows(page, '[role=alert]', 'cannot read the account holders');
    assert.doesNotMatch(await page.locator('#screen').innerText(), /Dismiss the debits/);
    await page.unroute('**/api/ledger/bank/import');
    await page.setInputFiles('input[type=file]:enabled', { name: 'again.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await press(page, 'Dismiss the debits that fit nothing (1)');
    await shows(page, 'dialog', 'Lee, Wages');
    await look(page, 'office-bank-dismiss-unmatched');
    await confirm('Lee, Wages');
    await shows(page, 'tr', /Wages.*dismissed earlier.*Reopen/);
    await follow(page, 'Finish the open lines (5)');
    await shows(page, 'tr', /Jan.*Payout to a consignor.*may-S0001/);
    await look(page, 'office-bank-lines');
  });

  await claim('payout runs, a single payout, the cashier and the closing date show the open work', async () => {
    await page.goto(`${url}/office#/books/payouts`);
    await shows(page, 'tr', 'bank line 1');
    await page.goto(`${url}/office#/sales/may/settlements`);
    await press(page, 'Record payout: may-S0001');
    await shows(page, 'dialog', /bank line 1.*may have paid it already/);
    await press(page, 'Cancel');
    await page.goto(`${url}/office#/sales/may/cashier`);
    await page.locator('#paddle').fill('1');
    await page.keyboard.press('Enter');
    await shows(page, 'p', 'taken back the payment for these lots: 1.');
    await look(page, 'office-cashier-debit');
    await page.goto(`${url}/office#/books`);
    await press(page, 'Set the closing date');
    await page.getByLabel('Last closed day').fill(daysAgo(2));
    await press(page, 'Save');
    await read(page, 'dialog', /has 2 open bank lines.*has 3 open bank lines.*€15\.00 of sale may is not invoiced/);
    await look(page, 'office-open-work');
    assert.equal((await house.gavel('ledger close')).last_day, null);
    await press(page, 'Confirm');
    await shows(page, 'p', 'The books are closed through');
  });

  await claim('each booking is shown before it is confirmed', async () => {
    await follow(page, 'Open bank lines (5)');
    await press(page, 'Confirm: Bank line 1');
    await confirm('The period is closed');
    await press(page, 'Assign: Bank line 2');
    await page.getByLabel('Book as').selectOption('reversal');
    await look(page, 'office-bank-line-assign');
    await press(page, 'Preview');
    await confirm('fee of €8.00 is not booked');
    await press(page, 'Assign: Bank line 3');
    await page.getByLabel('may-0002').check();
    await press(page, 'Preview');
    await page.getByLabel('Book as').waitFor({ state: 'detached' });
    await confirm('Payment from a buyer');
    assert.deepEqual((await house.gavel('ledger list')).map(row => row.open_minor / 100), [1000, 150, 0]);
  });

  await claim('staff dismiss selected lines, or all before a day', async () => {
    await page.getByLabel('Select bank line 3').waitFor({ state: 'detached' });
    await page.getByLabel('Select bank line 4').check();
    await press(page, 'Dismiss the selected lines');
    await confirm('Credits: 1. Debits: 0.');
    await page.getByLabel('Select bank line 4').waitFor({ state: 'detached' });
    await press(page, 'Dismiss older lines');
    await page.getByLabel('All lines before').fill(daysAgo(2));
    await press(page, 'Preview');
    await confirm('Credits: 1. Debits: 0.');
    await shows(page, 'p', 'No bank line is open');
  });

  await claim('staff reopen a dismissed debit, and book it on a settlement that it does not fit', async () => {
    await follow(page, 'Closed debits');
    await look(page, 'office-bank-closed-debits');
    await press(page, 'Reopen: Bank line 6');
    await shows(page, 'p', 'No debit is dismissed or reversed');
    await follow(page, 'Open bank lines');
    await shows(page, 'tr', /Bank line 6.*fits nothing/);
    assert.doesNotMatch(await page.locator('#screen').innerText(), /Lee|Wages/);
    await look(page, 'office-bank-unmatched-line');
    await press(page, 'Assign: Bank line 6');
    await page.getByLabel('Book as').selectOption('payout');
    await page.getByLabel('Invoices or settlements').fill('may-S0001');
    await press(page, 'Preview');
    await confirm('the consignor will owe you the rest');
    await shows(page, 'p', 'No bank line is open');
    assert.equal((await house.gavel('ledger list')).at(-1).open_minor, -90000);
  });

  await claim('an open debit that fits nothing stops every run, until it is marked as an advance', async () => {
    writeFileSync(`${house.directory}/cheque.csv`, `Date,Amount,Text\n${new Date().toISOString().slice(0, 10)},-77.00,Cheque 12`);
    for (const line of ['person add --name Eva', 'person bank 4 --holder Eva --number 12345678', 'sale add june June',
      'lot add june/1 --title Desk --start 100 --seller person:4', 'sale register june --person 3 --paddle 1',
      'lot sell june/1 --paddle 1 --price 300 --reason Sheet', 'sale bill june', 'sale paid june-0001 --by cash', 'ledger settle june',
      'ledger bank import cheque.csv',
    ]) await house.gavel(line);
    await page.goto(`${url}/office#/books/payouts`);
    await shows(page, '[role=alert]', 'An open debit');
    await page.getByLabel('june-S0001').check();
    await look(page, 'office-payouts-open-debit');
    await press(page, 'Create a payout run');
    await shows(page, '#notice', /no run can be created.*Bank line 7/);
    await follow(page, 'Open bank lines');
    await press(page, 'Mark as an advance: Bank line 7');
    await press(page, 'Save');
    await shows(page, 'dialog', 'Choose the consignor.');
    await page.getByLabel('Consignor').selectOption('1');
    await look(page, 'office-bank-advance');
    await submit(page);
    await shows(page, 'tr', /It is an advance.*Jan/);
    await press(page, 'Dismiss older lines');
    await page.getByLabel('All lines before').fill(daysAgo(-2));
    await press(page, 'Preview');
    await shows(page, 'dialog', 'stay open because they fit something: 1');
    await press(page, 'Cancel');
  });

  await claim('an import asks about the debits that fit nothing, and a run omits what equals a dismissed one', async () => {
    const csv = `Date,Amount,Name,Text\n${['-300.00,,Cheque 13', '-12.00,,Fee', '-200.00,,Returned transfer may-0002'].map(row => `${daysAgo(0)},${row}\n`).join('')}`;
    await page.goto(`${url}/office#/books/bank`);
    await page.setInputFiles('input[type=file]:enabled', { name: 'more.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await shows(page, 'tr', /Cheque 13.*amount of an unpaid settlement.*june-S0001/);
    await shows(page, 'tr', /may-0002.*The bank returned this transfer/);
    await press(page, 'Keep the open lines');
    await confirm(/Fee.*only an amount, and stay open: 1.*Cheque 13/);
    await shows(page, 'tr', /Fee.*dismissed earlier/);
    await look(page, 'office-bank-equal-amount');
    await follow(page, 'Open bank lines');
    for (const line of [8, 10]) await page.getByLabel(`Select bank line ${line}`).check();
    await page.getByLabel('Search').fill('may-0002');
    await page.getByLabel('Select bank line 8').waitFor({ state: 'detached' });
    await press(page, 'Dismiss the selected lines');
    await confirm(/Bank line 10.*Debits: 1/);
    await page.getByLabel('Search').fill('');
    await shows(page, 'tr', /Bank line 8.*june-S0001/);
    await look(page, 'office-bank-lines-advance');
    for (const line of ['ledger bank dismiss 8', 'ledger credit june-S0001 --reason Address', 'ledger settle june']) await house.gavel(line);
    await page.goto(`${url}/office#/books/payouts`);
    await shows(page, 'tr', 'The dismissed bank line 8 may have paid this');
    await page.goto(`${url}/office#/sales/june/settlements`);
    await press(page, 'Record payout: june-S0003');
    await page.locator('dialog button.main').click();
    await read(page, 'dialog[aria-label="Is this correct?"]', /dismissed bank line 8, a debit of €300\.00 on \d+ \w+ \d{4}, may have paid june-S0003/);
    await look(page, 'office-payout-dismissed-debit');
    await page.goto(`${url}/office#/books/payouts`);
    await page.reload();
    await press(page, 'Accept new bank accounts');
    assert.equal(await page.getByLabel('june-S0003').isChecked(), false);
    await page.getByLabel('june-S0003').check();
    await look(page, 'office-payouts-dismissed-debit');
    await press(page, 'Create a payout run');
    await page.getByLabel('Format').selectOption('csv');
    await confirm('dismissed bank line 8');
    await shows(page, 'h1', 'Payout run 1');
    await house.gavel('ledger bank reopen 9');
    await page.reload();
    await shows(page, 'p.wrong', 'An open debit');
    await follow(page, 'CSV file');
    await shows(page, '#notice', /no run can be created or downloaded.*Bank line 9/);
    await look(page, 'office-payout-run-open-debit');
    await house.gavel('ledger bank dismiss 9');
  });

  await claim('an outdated page does not dismiss a debit that fits a newer settlement', async () => {
    const csv = `Date,Amount,Name,Text\n${daysAgo(1)},-55.00,Uma,Advance\n${daysAgo(1)},-66.00,Lee,Bonus\n`;
    await page.goto(`${url}/office#/books/bank`);
    await page.setInputFiles('input[type=file]:enabled', { name: 'late.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await press(page, 'Keep the open lines');
    await press(page, 'Keep them open');
    for (const line of ['person add --name Uma', 'lot add june/2 --title Lamp --start 100 --seller person:5',
      'lot sell june/2 --paddle 1 --price 100 --reason Sheet', 'sale bill june', 'ledger settle june --consignor 5',
    ]) await house.gavel(line);
    await press(page, 'Dismiss the debits that fit nothing (2)');
    await confirm('Lee, Bonus');
    await shows(page, 'tr', /Bonus.*dismissed earlier/);
    assert.deepEqual((await house.gavel('ledger bank lines')).map(line => line.amount_minor).sort(), [-5500, -7700]);
  });

  await claim('a debit that fits only by name is dismissed in its own row', async () => {
    writeFileSync(`${house.directory}/wage.csv`, `Date,Amount,Name,Text\n${daysAgo(1)},-2400.00,Uma,Salary\n`);
    const [{ id, invoices }] = await house.gavel('ledger bank import wage.csv');
    assert.deepEqual(invoices.map(one => one.buyer), ['Uma']);
    await page.goto(`${url}/office#/books/bank/lines`);
    await shows(page, 'p', 'such as a wage, dismiss it');
    await press(page, `Dismiss the line: Bank line ${id}`);
    await confirm('Uma, Salary');
    assert.deepEqual((await house.gavel('ledger bank lines --closed')).filter(line => line.id === id).map(line => line.state), ['dismissed']);
  });
});
