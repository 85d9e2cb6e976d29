// An admin books a bank statement and reads the accountant's reports in the browser.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, shows } from './browser.js';
import { eur, inHouse } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  writeFileSync(`${house.directory}/lots.csv`, 'lot,title,start,seller\n1,Clock,100,Sue\n2,Vase,200,Sue\n3,Rug,300,Tom\n');
  for (const line of ['sale add winter Winter --steps 10', 'sale import winter lots.csv', 'sale start winter --duration 1h']) await house.gavel(line);
  const { url } = await house.web();
  for (const [i, name] of ['ann', 'ben', 'cyd'].entries())
    await (await house.client(url, name, 'winter')).command(`/api/sales/winter/lots/${i + 1}/bids`, { amount: eur(100 * (i + 1)) });
  for (const line of ['sale end winter --reason test', 'sale bill winter']) await house.gavel(line);
  const balances = async () => (await house.gavel('ledger list')).map(row => row.open_minor / 100);
  const page = await (await browserFor(house))(`${url}/office#/books`);
  await page.click('main button.main');
  await logIn(page, 'office');

  const day = new Date(Date.now() - 2 * 86400000).toISOString().slice(0, 10);
  const rows = ['100.00,A Smith,winter-0001', '195.00,B Jones,winter 2', '50.00,<b>Gallery</b>,deposit', '-9.90,,fee'];
  const upload = async () => {
    await page.setInputFiles('input[type=file]', { name: 'bank.csv', mimeType: 'text/csv',
      buffer: Buffer.from(`Date,Amount,Name,Extra,Memo\n${rows.map(row => `${day},${row},\n`).join('')}`) });
    await shows(page, '.wrong', 'names no currency');
    await fillIn(page, 'Import options', { Currency: 'eur' });
  };

  await claim('an admin corrects the columns, accepts a suggestion, and is stopped by a colleague’s payment', async () => {
    await follow(page, 'Import a bank statement');
    await upload();
    await page.getByLabel('Field for column Extra').selectOption('text');
    await shows(page, '.commit', '1 of 3');
    await page.getByLabel('Confirm line 2').check();
    await shows(page, 'td', '<b>Gallery</b>');
    await look(page, 'office-bank');
    await house.gavel(`sale paid winter-0001 --by bank --date ${day}`);
    await press(page, 'Book the selected lines');
    await shows(page, '.st', 'Already recorded?');
    assert.deepEqual(await balances(), [0, 200, 300]);
  });

  await claim('the confirmed lines are booked once, and the columns are remembered', async () => {
    await page.getByLabel('Confirm line 1').check();
    await fillIn(page, 'Assign: Row 3', { 'Invoice numbers': 'WINTER-0003' });
    await press(page, 'Book the selected lines');
    await shows(page, '#notice', 'Booked: 2. Already recorded: 1.');
    await shows(page, '.commit', '0 of 0');
    assert.deepEqual(await balances(), [0, 5, 250]);
    await upload();
    await shows(page, '.commit', '0 of 0');
  });

  await claim('the reports show the takings of each cashier and the money of each consignor', async () => {
    await page.goto(`${url}/office#/books/reports`);
    await page.getByLabel('First day').fill(day);
    await press(page, 'Show');
    await shows(page, 'tr', /bank.*office.*245\.00/);
    await look(page, 'office-takings');
    assert.deepEqual((await house.gavel('sale export winter payments')).map(row => row.cashier), [null, 'office', 'office']);
    await follow(page, 'Money held for consignors');
    await page.getByLabel('Last day').fill('2099-01-01');
    await press(page, 'Show');
    await page.locator('a[href*="2099"]').first().waitFor();
    await shows(page, 'tr', /Total.*600\.00/);
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'CSV' }).click()]);
    assert.match(String(readFileSync(await file.path())), /"Sue","name:winter\/Sue",300\.00,0\.00,300\.00/);
  });
});
