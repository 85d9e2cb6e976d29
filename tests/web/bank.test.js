// An admin books a bank statement and reads the accountant's reports in the browser.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, follow, logIn, look, loseResponse, press, shows, submit } from './browser.js';
import { eur, inHouse } from './house.js';
import { screenshot } from './screenshots.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  writeFileSync(`${house.directory}/lots.csv`, 'lot,title,start,seller\n1,Clock,100,Sue\n2,Vase,200,Sue\n3,Rug,300,Tom\n');
  for (const line of ['sale add winter Winter --steps 10', 'sale import winter lots.csv', 'sale start winter --duration 1h']) await house.gavel(line);
  await house.registerGuests('winter');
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
  // The page ignores a file while it is matching lines.
  const drop = csv => page.setInputFiles('input[type=file]:enabled', { name: 'bank.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
  const upload = () => drop(`Date,Moved,Other,Name,Extra,Memo\n${rows.map(row => `${day},${row.replace(',', ',1.50,')},\n`).join('')}`);

  await claim('an admin chooses a reading, corrects the columns, accepts a suggestion, and is stopped by a colleague’s payment', async () => {
    await follow(page, 'Import a bank statement');
    await upload();
    await shows(page, 'th', 'Row 2: +1.50');
    await look(page, 'office-bank-question');
    await press(page, 'Use this reading: +100.00');
    await shows(page, '.commit', '1 of 3');
    await page.locator('summary', { hasText: 'Columns' }).click();
    await page.getByLabel('Field for column Extra').selectOption('text');
    await shows(page, '.commit', '1 of 3');
    await page.getByLabel('Confirm line 2').check();
    await shows(page, 'td', '<b>Gallery</b>');
    await look(page, 'office-bank');
    await house.gavel(`sale paid winter-0001 --by bank --date ${day} --despite early_date`);
    await press(page, 'Book the selected lines');
    await shows(page, '.st', 'Already recorded?');
    assert.deepEqual(await balances(), [0, 200, 300]);
  });

  await claim('the confirmed lines are booked once, and the columns are remembered', async () => {
    await page.getByLabel('Confirm line 1').check();
    await press(page, 'Assign: Row 3');
    await look(page, 'office-bank-assign');
    await submit(page, { 'Search by': 'cyd', 'winter-0003': true });
    await press(page, 'Book the selected lines');
    await shows(page, '#notice', 'Booked: 2. Already recorded: 1.');
    await press(page, 'Keep them open');
    await shows(page, '.commit', '0 of 0');
    assert.deepEqual(await balances(), [0, 5, 250]);
    await page.reload();
    await upload();
    await shows(page, '.commit', '0 of 0');
    await shows(page, 'dd', 'Moved: Amount, Extra: Payment reference');
    await look(page, 'office-bank-layout');
    assert.deepEqual((await house.gavel('ledger bank layouts')).map(row => row.options), ['--map 2=amount --map 5=text']);
  });

  await claim('a forgotten layout is asked about again, and the answers that version 1.4.0 saved still apply', async () => {
    await press(page, 'Forget this layout');
    await page.locator('dialog').getByRole('button', { name: 'Forget' }).click();
    await shows(page, 'th', 'Row 2: +1.50');
    await page.evaluate(() => localStorage.setItem('gavel-bank:Date,Moved,Other,Name,Extra,Memo',
      JSON.stringify({ columns: ['2=amount', '5=text'], date_order: '', decimal_mark: '' })));
    await upload();
    await shows(page, 'h3', 'Saved in this browser');
    await shows(page, '.commit', '0 of 0');
  });

  await claim('a row without a date stops the import until the admin skips it', async () => {
    const csv = `Date,Amount,Name\n${day},0.40,Example Bank\n,-12.00,Sue Brandt\n`;
    await drop(csv);
    await shows(page, 'td', '-12.00 Sue Brandt');
    assert.equal(await page.locator('.commit').count(), 0);
    await look(page, 'office-bank-undated');
    const admin = await house.client(url, 'office');
    await assert.rejects(admin.post('/api/ledger/bank/import', { file: btoa(csv), confirm: '1' }), { code: 'undated_rows' });
    await page.getByLabel('Skip these rows').click();
    await shows(page, '.commit', '0 of 1');
  });

  await claim('the reports show the takings of each cashier and the money of each consignor', async () => {
    await page.goto(`${url}/office#/books/reports`);
    await page.getByLabel('First day').fill(day);
    await press(page, 'Show');
    await shows(page, 'tr', /Bank transfer.*office.*245\.00/);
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

  await claim('typing a payment that was imported needs a confirmation', async () => {
    const typeAndDecline = async () => {
      const dialogs = page.locator('dialog');
      await dialogs.getByLabel('Amount').fill('50');
      await dialogs.getByLabel('Method').selectOption('bank');
      await dialogs.locator('button.main').click();
      await shows(page, 'dialog', 'already booked €50.00');
      for (const dialog of [dialogs.nth(1), dialogs.first()]) {
        await dialog.getByRole('button', { name: 'Cancel' }).click();
        await dialog.waitFor({ state: 'detached' });
      }
    };
    await page.goto(`${url}/office#/sales/winter/cashier`);
    await page.locator('#paddle').fill('3');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Take payment' }).click();
    await typeAndDecline();
    await page.goto(`${url}/office#/sales/winter/invoices`);
    await press(page, 'Record payment: winter-0003');
    await typeAndDecline();
    assert.deepEqual(await balances(), [0, 5, 250]);
  });

  await claim('one tick confirms the suggestions in which name and amount agree, and no others', async () => {
    await page.goto(`${url}/office#/books`);
    await follow(page, 'Import a bank statement');
    const later = ['5.00,Ben,Rest', '250.00,Cyd,Auction', '30.00,Ann,winter-0001', '-9.90,,Account fee'];
    await drop(`Date,Amount,Name,Reference\n${later.map(row => `${day},${row}\n`).join('')}`);
    await page.getByLabel('Confirm all (2)').check();
    await look(page, 'office-bank-groups');
    await screenshot(page, 'how-to/bank-import');
    await press(page, 'Book the selected lines');
    await shows(page, '#notice', 'Booked: 2.');
    await press(page, 'Keep them open');
    await shows(page, '.commit', '0 of 1');
    assert.deepEqual(await balances(), [0, 0, 0]);
  });

  await claim('credits with unknown words are not selected, and one tick confirms those of one word', async () => {
    for (const invoice of ['winter-0002', 'winter-0003']) {
      const [{ payments }] = [await house.gavel(`ledger show ${invoice}`)].flat();
      await house.gavel(`ledger reverse ${invoice} --reference ${payments[0].reference}`);
    }
    await house.gavel('sale paid winter-0002 90 --by cash --reference desk');
    await house.gavel('sale paid winter-0003 10 --by cash');
    const later = ['105.00,winter-0002,Kész', '40.00,winter-0003,Függő', '-9.90,Account fee,Kész'];
    await drop(`Date,Amount,Reference,Helyzet\n${later.map(row => `${day},${row}\n`).join('')}`);
    await shows(page, '.commit', '0 of 2');
    await page.locator('.group', { hasText: 'Helyzet: Kész' }).getByLabel('Confirm all (1)').check();
    await look(page, 'office-bank-words');
    await press(page, 'Book the selected lines');
    await shows(page, '#notice', 'Booked: 1.');
    await press(page, 'Dismiss the lines');
    assert.deepEqual(await balances(), [0, 0, 40]);
    await shows(page, '.commit', '0 of 1');
  });

  await claim('a word is stored only if it has its own tick', async () => {
    const storedWords = async () => (await house.gavel('ledger bank layouts')).flatMap(row => row.booked_words);
    assert.deepEqual(await storedWords(), []);
    await house.gavel('ledger reverse winter-0002 --reference desk');
    await house.gavel('sale paid winter-0002 20 --by cash');
    const later = ['70.00,winter-0002,Kész', '40.00,winter-0003,Függő', '-9.90,Account fee,Kész'];
    await drop(`Date,Amount,Reference,Helyzet\n${later.map(row => `${day},${row}\n`).join('')}`);
    await shows(page, '.commit', '0 of 2');
    for (const [word, selected] of [['Függő', '1 of 2'], ['Függő', '0 of 2'], ['Kész', '1 of 2']]) {
      await page.getByLabel(`“Helyzet: ${word}” always means`).click();
      await shows(page, '.commit', selected);
    }
    await press(page, 'Book the selected lines');
    await shows(page, 'dd', 'Helyzet: Kész');
    await shows(page, '.commit', '0 of 1');
    assert.deepEqual(await storedWords(), ['Helyzet: Kész']);
    assert.deepEqual(await balances(), [0, 0, 40]);
    await page.locator('summary', { hasText: 'Columns' }).click();
    assert.equal(await page.getByLabel('Field for column Helyzet').inputValue(), '');
    await page.getByLabel('Field for column Helyzet').selectOption('none');
    await shows(page, '.commit', '1 of 1');
  });

  await claim('a booking whose response is lost is not reported as failed', async () => {
    await drop(`Date,Amount,Name,Reference\n${day},25.00,Cyd,winter-0003\n${day},-9.90,,Account fee\n`);
    await shows(page, 'td', '€25.00');
    await page.getByLabel('Confirm line 1').check();
    await loseResponse(page, '/bank/import');
    await press(page, 'Book the selected lines');
    await shows(page, '#notice', 'may have gone through');
    assert.deepEqual(await balances(), [0, 0, 15]);
  });
});
