// An admin closes a period and records a consignor's VAT, in the browser and in the CLI.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, confirming, fillIn, logIn, look, press, shows, submit } from './browser.js';
import { inHouse } from './house.js';

const started = Date.now();
const daysAgo = (/** @type {number} */ days) => new Date(started - days * 86400000).toISOString().slice(0, 10);

await inHouse({ nodes: 1 }, async (house, claim) => {
  writeFileSync(`${house.directory}/results.csv`, 'lot,price,paddle\n1,1000,1\n2,200,2');
  writeFileSync(`${house.directory}/bank.csv`, `Date,Amount,Text\n${daysAgo(8)},1190.00,may-0001\n`);
  for (const line of ['ledger tax use de', 'person add --name Jan --vat-number NL000000000B01', 'person add --name Ann', 'person add --name Bob',
    'sale add may May --tax-treatment standard', ...[1, 2].map(lot => `lot add may/${lot} --title Vase --start 100 --seller person:1`),
    'sale register may --person 2', 'sale register may --person 3', 'sale import-results may results.csv --reason Sheets --yes', 'sale bill may',
  ]) await house.gavel(line);
  const { url } = await house.web();
  const page = await (await browserFor(house))(`${url}/office#/books`);
  await press(page, 'Log in');
  await logIn(page, 'office');

  await claim('a closed date is refused with the first open day, and the log names who closed it', async () => {
    await fillIn(page, 'Set the closing date', { 'Last closed day': daysAgo(5) });
    await shows(page, 'p', 'The books are closed through');
    await look(page, 'office-closing-date');
    await assert.rejects(house.gavel(`sale paid may-0002 --by cash --date ${daysAgo(5)}`), RegExp(`first open day, ${daysAgo(4)}`));
    await assert.rejects(house.gavel(`ledger close ${daysAgo(-1)}`), /before today/);
    await page.goto(`${url}/office#/log`);
    await shows(page, 'tr', RegExp(`office.*Closed the books.*${daysAgo(5)}`));
  });

  await claim('an imported line moves to the first open day', async () => {
    await page.goto(`${url}/office#/books/bank`);
    await page.locator('input[type=file]').setInputFiles(`${house.directory}/bank.csv`);
    await shows(page, 'tr', /The period is closed.*before the sale/);
    await look(page, 'office-closed-bank-line');
    await house.gavel('ledger bank import bank.csv --yes');
    const journal = await house.gavel('ledger journal');
    assert.deepEqual(journal.filter(row => row.account === 'bank').map(row => [row.date, row.supply_date]), [[daysAgo(4), null]]);
    assert.ok(journal.find(row => row.account === 'tax').supply_date >= daysAgo(0));
  });

  await claim('a payment before its sale needs a confirmation', async () => {
    assert.equal((await house.gavel('ledger close --remove --despite reopens_period')).last_day, null);
    await page.goto(`${url}/office#/sales/may/invoices`);
    await press(page, 'Record payment: may-0002');
    await page.getByLabel('Date, if not today').fill(daysAgo(300));
    await press(page, 'Save');
    await shows(page, 'dialog', /The date is before the sale of may-0002, which was at \d+ \w+ \d{4}, /);
    await page.reload();
  });

  await claim('a settlement warns of VAT until staff record it, and names its waiting lot', async () => {
    await page.goto(`${url}/office#/sales/may/settlements`);
    await press(page, 'Issue settlements');
    await shows(page, 'dialog', 'Jan gets €190.00 of VAT');
    await confirming(page, 'a VAT number: Jan (€190.00).', submit(page));
    assert.deepEqual((await house.gavel('ledger show may-S0001')).waiting_lots, ['2']);
    await page.goto(`${url}/office#/people/1`);
    await press(page, 'Set VAT');
    await page.getByLabel('VAT on payouts').selectOption('no');
    await submit(page);
    await shows(page, 'dd', 'Add no VAT');
    await look(page, 'office-consignor-vat');
    assert.deepEqual(await house.gavel('person terms 1'), { id: 1, commission: null, vat: 'no' });
    for (const option of ['--preview', '--net'])
      assert.deepEqual((await house.gavel(`ledger settle may --paid-only --reissue ${option}`)).map(row => row.total_minor), [-119000, 100000]);
    await house.gavel('person terms 1 --commission 10 --despite new_commission');
    assert.deepEqual(await house.gavel('person terms 1 --vat yes'), { id: 1, commission: '10%', vat: 'yes' });
  });

  await claim('the tax report can name each treatment', async () => {
    await page.goto(`${url}/office#/books/reports/tax`);
    await page.getByLabel('First day').fill(daysAgo(9));
    await press(page, 'Show');
    await page.getByLabel('Split by tax treatment').check();
    await shows(page, 'tr', /output-19.*standard.*€228\.00/);
    await look(page, 'office-tax-by-treatment');
  });

  await claim('a deduction has the date of its payout, so a closed day books neither', async () => {
    for (const line of ['sale register may --person 1', 'ledger extra add may fee 100 --paddle 3', 'sale bill may', `ledger close ${daysAgo(5)}`])
      await house.gavel(line);
    await page.goto(`${url}/office#/sales/may/settlements`);
    await press(page, 'Record payout: may-S0003');
    await page.getByLabel(/^Deduct/).check();
    const deductOn = async (/** @type {string} */ day) => {
      await page.getByLabel('Date, if not today').fill(day);
      await press(page, 'Confirm');
    };
    await deductOn(daysAgo(7));
    await shows(page, 'dialog .wrong', /That day is closed\. Use the first open day, \d+ \w+ \d{4}, .*Nothing was booked/);
    await confirming(page, 'The date is before the sale', deductOn(daysAgo(2)));
    await shows(page, 'dialog[open]', 'Reference');
    assert.equal(await page.getByLabel('Date, if not today').last().inputValue(), daysAgo(2));
    await submit(page);
    assert.deepEqual((await house.gavel('ledger show may-S0003')).payments.map(row => row.amount_minor), [11900, 88100]);
  });

  await claim('a settlement warns of the VAT that a removed VAT number omits', async () => {
    for (const line of ['person terms 1 --vat default', 'sale paid may-0002 --by cash']) await house.gavel(line);
    await house.gavel('person set 1 --vat-number none');
    await page.reload();
    await press(page, 'Issue settlements');
    await shows(page, 'dialog', 'they have no VAT number: Jan (€38.00)');
  });
});
