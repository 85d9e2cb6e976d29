// The staff tutorial leads from gavel serve to two settled sales, with the buttons and amounts that it names.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { browserFor, fillIn, follow, press, read, shows, submit } from './browser.js';
import { House, password, root, until } from './house.js';
import { ownPorts } from './ports.js';
import { screenshot } from './screenshots.js';

/** @typedef {import('playwright-core').Page} Page */

const tutorial = String(readFileSync(`${root}tools/docs/tutorials/run-a-sale-in-the-browser.md`));
const sections = tutorial.split(/^## /m).slice(1);
const inDays = (/** @type {number} */ days) => new Date(Date.now() + days * 86400000).toISOString().slice(0, 16);
const python = (/** @type {string} */ code, /** @type {string} */ input = '') =>
  String(execFileSync('python3', ['-Bc', code], { input }));

const house = new House();
/** @type {Page} */
let page;
/** @type {Awaited<ReturnType<typeof browserFor>>} */
let open;
let [site, section] = ['', ''];

/** Fails unless the current section of the tutorial contains the text. @param {string} text */
function quoted(text) {
  assert.ok(section.includes(text), `the tutorial does not mention "${text}" here`);
  return text;
}
const go = (/** @type {string} */ link) => follow(page, quoted(link));
/** @param {string} button @param {object} [values] @param {string} [row] */
const select = (button, values, row) => fillIn(page, quoted(button) + (row ? `: ${row}` : ''), values);

/** Presses a key that opens a dialog, and types into it. @param {string} key @param {string} typed */
async function typeAfter(key, typed) {
  await page.locator('dialog[open], #screen[aria-busy]').first().waitFor({ state: 'detached' });
  await page.keyboard.press(key);
  await page.waitForSelector('dialog[open]');
  await page.keyboard.type(typed);
}

/** Waits for a message in house/mail, and returns its text. @param {RegExp} subject */
async function mailToBo(subject) {
  const folder = `${house.directory}/house/mail`;
  const message = await until(() => readdirSync(folder).filter(name => name.endsWith('.eml')).map(name => String(readFileSync(`${folder}/${name}`)))
    .find(text => /^To:.*bo@example.org/m.test(text) && subject.test(text.match(/^Subject: (.*)/m)[1])));
  return python('import email.policy, sys; print(email.message_from_file(sys.stdin, policy=email.policy.default).get_body(["plain"]).get_content())', message);
}

const steps = {
  async 'Start the house'() {
    const port = await ownPorts(14);
    const serve = house.start(...quoted('gavel serve house --set payment.provider=simulator').split(' '), '--listen', `127.0.0.1:${port + 13}`, '--set', `machine.port=${port}`,
      ...process.env.PAGES ? ['--set', `site.options=--pages ${process.env.PAGES}`] : []);
    house.atEnd.push(() => serve.kill('SIGINT') && once(serve, 'exit'));
    const link = await until(() => serve.said.match(/private link:\s+(http\S+)\n/)?.[1] ?? assert.fail(serve.said));
    site = new URL(link).origin;
    open = await browserFor(house);
    page = await open(link);
    await select('Create the first admin account', { 'User name': 'office', Password: password });
    await select('Set up your auction house', { Name: 'Lindqvist & Moor', 'Example tax': 'de', [quoted('Add a sample sale')]: false });
    await go('Settings');
    await select('Edit invoice details', { Address: 'Musterkai 12\nHamburg' });
    await press(page, quoted('Edit default terms'));
    for (const [name, rate] of [[/premium/, '20'], [/commission/, '10']]) await page.getByRole('group', { name }).getByLabel('Rate').fill(quoted(rate));
    await submit(page, { 'Tax treatment': quoted('agent') });
  },

  async 'Build the catalogue'() {
    await go('Sales');
    await select('New sale', { Title: quoted('Winter sale'), 'Short name': quoted('winter') });
    await go('Lots');
    await go('Import a spreadsheet');
    const buffer = Buffer.from(section.match(/```csv\n(.*?)```/s)[1].replace(/^ +/gm, ''));
    await page.getByLabel('Drop a spreadsheet').setInputFiles({ name: 'lots.csv', mimeType: 'text/csv', buffer });
    await press(page, 'Import');
    await page.getByLabel('Select lot 3').check();
    await screenshot(page, 'tutorials/lots', 'html');
    await select('Delete');
    await shows(page, 'h2', 'Lots: 4');
    await select('Number from 1');
    await until(async () => await page.getByLabel('Title, Lot 3').inputValue() === 'Brass lamp');
    await select('Add consignors to People');
    await page.locator('p', { hasText: 'Consignors without a record' }).waitFor({ state: 'hidden' });
  },

  async 'Publish the sale'() {
    await go('Overview');
    await select('Schedule', { 'Kind of sale': 'live', [quoted('Open bidding')]: inDays(30) });
    await select('Publish');
    await shows(page, '.stages .past', 'Published');
    assert.deepEqual(await page.getByRole('button', { name: /schedule/i }).allTextContents(), ['Reschedule']);
    await select('Reschedule', { 'Open bidding': '' });
    await screenshot(page, 'tutorials/overview');
    await go('Bidders');
    for (const [, Name, Paddle, email] of section.matchAll(/\| (.*) \| (\d+) \| `(.*)` \|/g))
      await select('Register a walk-in', { Name, Paddle, 'E-mail': email });
    await shows(page, 'h2', 'Registered for this sale: 2');
  },

  async 'Sell the lots'() {
    await go('Sale day');
    await page.goto(await page.getByRole('link', { name: /^Clerk.s desk/ }).evaluate(link => link.href));
    await shows(page, '#me', 'office');
    const space = (/** @type {string} */ label) => read(page, '#main', label).then(() => page.keyboard.press(' '));
    /** @param {string} key @param {string} paddle @param {string} name */
    async function enterBuyer(key, paddle, name) {
      await typeAfter(key, quoted(paddle));
      await shows(page, 'dialog output', name);
      await page.keyboard.press('Enter');
      await shows(page, 'body:not(:has(dialog)) #who', `Paddle ${paddle}, ${name}`);
    }
    for (const [lot, price, paddle, name] of [[1, '€100', '71', 'Di Dahl'], [2, '€200', '17', 'Bo Berg'], [3, '€50', '71', 'Di Dahl']]) {
      await space(`Open lot ${lot}`);
      await space(`Floor bid ${price}`);
      await read(page, '#have', price);
      if (lot === 1) await screenshot(page, 'tutorials/desk');
      await enterBuyer('h', paddle, name);
    }
    await read(page, '#main', 'Open lot 4');
    await enterBuyer('c', '17', 'Bo Berg');
    await space('Open lot 4');
    await read(page, '#main', 'Floor bid €100');
    await page.keyboard.press('p');
    await shows(page, '#call', 'Not sold');
  },

  async 'Check out a buyer'() {
    await page.goto(`${site}/office#/sales/winter/day`);
    await go('Cashier');
    await page.keyboard.type('17\n');
    await shows(page, '.figures', `Not invoiced${quoted('€309.50')}`);
    await typeAfter('s', '10\n');
    await shows(page, '.figures', 'Not invoiced€321.40');
    await typeAfter('i', '\n');
    await shows(page, '.figures', `Open on invoices€321.40To pay${quoted('€321.40')}`);
    await screenshot(page, 'tutorials/cashier');
    await typeAfter('p', '350\n');
    await shows(page, '#notice', quoted('Give change: €28.60'));
    await shows(page, '.figures', 'To pay€0.00Lots to hand over2');
    await typeAfter('h', '\n');
    await shows(page, 'body:not(:has(dialog)) tbody', /Collected.*Collected/);
    await page.keyboard.press('m');
    assert.match(await mailToBo(/receipt/i), /receipt for invoice winter-0001/);
  },

  async 'Invoice and settle'() {
    await go('Invoices');
    await press(page, quoted('Issue invoices'));
    await shows(page, '.preview', `Di DahlInvoice1${quoted('€123.80')}`);
    await submit(page);
    await go('Settlements');
    await press(page, quoted('Issue settlements'));
    await shows(page, '.preview', RegExp(`Sue MillerSettlement2, 3${quoted('€220.25')}.*Left out: Lot 1: Invoice winter-0002 is unpaid`));
    await screenshot(page, 'tutorials/settlement', 'dialog[open]');
    await submit(page);
    await select('Record payout', {}, 'winter-S0001');
    await shows(page, 'tr', 'Sue MillerPaid');
  },

  async 'Handle a non-payer and a return'() {
    await go('Invoices');
    await select('Credit', { Reason: 'Not paid' }, quoted('winter-0002'));
    await shows(page, 'tr', 'Di DahlNothing due');
    await select('Credit', { [quoted('Only these lots')]: '3', Reason: 'Returned' }, quoted('winter-0001'));
    await shows(page, 'tr', RegExp(`Bo BergRefund due.*${quoted('€61.90')}`));
    await select('Refund', {}, 'winter-0001');
    await go('Settlements');
    await shows(page, 'tr', RegExp(`Repayment due.*${quoted('€44.05')}`));
    await select('Record repayment', {}, 'winter-S0001');
    await go('Overview');
    await shows(page, '.stages .past', quoted('Settled'));
  },

  async 'Offer the rest in a timed sale'() {
    await go('Sales');
    await select('New sale', { Title: quoted('Spring sale'), 'Short name': 'spring', 'Copy the terms': 'winter', [quoted('Also move its unsold lots here')]: true });
    await select('Schedule', { 'Close the first lot': inDays(1) });
    await select('Publish');
    await shows(page, '.stages .past', 'Published');
    await go('Bidders');
    await select('Register a walk-in', { Name: quoted('B. Berg'), Paddle: '5' });
    await select('Absentee bid', { 'Lot number': '1', 'Maximum bid': quoted('150') }, 'Paddle 5');
    await go('People');
    await go('B. Berg');
    await select('Merge into another record', { Search: quoted('Bo Berg') });
    await submit(page);
    await shows(page, 'h1', 'Bo Berg');

    const bidder = await open(site + quoted('/sales/spring'));
    await bidder.getByRole('link', { name: 'Brass lamp' }).first().click();
    await bidder.fill('#amount', quoted('120'));
    await bidder.click('#review');
    await press(bidder, quoted('Create an account'));
    await shows(bidder, 'dialog h2', 'Create an account');
    await submit(bidder, { 'E-mail': 'ines@example.org', Password: password });
    await shows(bidder, 'dialog h2', 'Your details');
    await submit(bidder, { 'Full name': 'Ines Roth', Street: 'Kai 4', City: 'Hamburg', Country: 'DE' });
    await press(bidder, 'Accept');
    await read(bidder, '#confirm:visible #yes', '€120');
    await bidder.click('#yes');
    await shows(bidder, '#standing', 'Your maximum bid is €120.');

    await go('Sales');
    await go('Spring sale');
    await go('Sale day');
    await select('End all lots', { Reason: 'Tutorial' });
    await go('Invoices');
    await select('Issue invoices');
    await bidder.goto(`${site}/account#invoices`);
    await shows(bidder, '#who', 'Logged in as Ines Roth');
    await fillIn(bidder, `Pay ${quoted('€61.90')}`);
    await shows(bidder, 'article.invoice .st', /^Paid/);
    const bo = await open((await mailToBo(/^Invoice spring/)).match(/http\S+\/pay\?\S+/)[0]);
    await press(bo, `Pay ${quoted('€123.80')}`);
    await shows(bo, '#state', 'Nothing is due.');
    await go('Settlements');
    await select('Issue settlements');
    await select('Record payout', {}, 'spring-S0001');
    await shows(page, 'tr', `Sue MillerPaid${quoted('€132.15')}`);
  },

  async 'Check the books'() {
    await go('Books');
    for (const [label, amount] of Object.entries({ Invoiced: '€445.20', Settled: '€308.35', Tax: '€21.85', 'Your income': '€115.00',
      'Not settled': '€0.00', 'Still to collect': '€0.00', 'Still to pay out': '€0.00' }))
      await shows(page, 'dl', label + quoted(amount));
    assert.deepEqual(page.errors, []);
  },
};

await test('every section of the tutorial works as it is written', async () => {
  try {
    assert.deepEqual(sections.map(text => text.split('\n')[0]), Object.keys(steps));
    for (section of sections) await steps[section.split('\n')[0]]();
  } finally {
    await house.close();
  }
});
