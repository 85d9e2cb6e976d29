// No page has content outside a phone's screen, in English or in German.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { browserFor } from './browser.js';
import { eur, inHouse, password, root } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

/** @typedef {import('playwright-core').Page} Page */

const pages = `${root}client/web/pages`;
const viewport = { width: 360, height: 740 };
const today = new Date().toISOString().slice(0, 10);
const longName = 'Maximiliane von Hohenberg-Schwarzenfels';
const longAddress = 'maximiliane.von.hohenberg-schwarzenfels@kunsthandlung.example.org';

/**
 * Returns the texts and controls that are beyond an edge of the screen or of a box that scrolls sideways. The public
 * site's tabs are exempt: they are one line that fades out, and visitors swipe it. @param {Page} page
 */
const outsideScreen = page => page.evaluate(() => {
  const found = document.documentElement.scrollWidth > innerWidth ? ['the page'] : [];
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  for (let node; (node = nodes.nextNode());) {
    const isText = node instanceof Text;
    const element = isText ? node.parentElement : node;
    if (!(isText ? node.data.trim() : node.matches('input, select, textarea, button, img')) || !element.checkVisibility()) continue;
    if (element.closest('body:not(:has(#rail)) .tabs')) continue;
    const range = new Range();
    range.selectNode(node);
    let { left, right } = (isText ? range : element).getBoundingClientRect();
    let [from, to] = [0, innerWidth];
    for (let parent = element; parent; parent = parent.parentElement) {
      const [box, { overflowX, clipPath, textOverflow }] = [parent.getBoundingClientRect(), getComputedStyle(parent)];
      if (clipPath === 'inset(50%)') [left, right] = [Infinity, -Infinity]; // Only screen readers get this.
      else if (textOverflow === 'ellipsis') right = Math.min(right, box.right);
      else if (overflowX !== 'visible') [from, to] = [Math.max(from, box.left), Math.min(to, box.right)];
    }
    if (left < from - 1 || right > to + 1) found.push(isText ? node.data : `${element.localName} ${element.ariaLabel ?? element.textContent}`);
  }
  return found;
});

await inHouse({ nodes: 1 }, async (house, claim) => {
  const write = (/** @type {string} */ name, /** @type {string[]} */ ...rows) => writeFileSync(`${house.directory}/${name}`, rows.join('\n'));
  write('lots.csv', 'lot,title,start,estimate,reserve,buy now,seller', ...[1, 2, 3].map(lot =>
    `${lot},Two-day marine chronometer in a brass-bound mahogany box,10000,120000-180000,100000,250000,person:${lot === 2 ? 4 : 1}`));
  write('legal.txt', 'Musterkai 12, Hamburg');
  write('results.csv', 'lot,price,paddle', '1,125000,1', '2,110000,2');
  write('bank.csv', 'Date,Amount,Name,Text', `${today},1250.00,${longName},Deposit`, `${today},-900.00,Lee,Wages`, `${today},-15.00,Bank,Fees`);
  await house.gavel('cluster profile --name', 'Lindqvist & Moor', '--legal', 'legal.txt');
  await house.gavel('ledger house --name Moor --address', 'Musterkai 12|20457 Hamburg');
  await house.gavel('person add --city Garmisch-Partenkirchen --name', longName, '--email', longAddress, '--phone', '+49 8821 1234567');
  for (const name of ['Ann', 'Bob', 'Sue']) await house.gavel(`person add --name ${name} --email ${name.toLowerCase()}@example.org`);
  await house.gavel('person bank 1 --number DE02120300000000202051 --holder', longName);
  for (const sale of ['may', 'june']) {
    await house.gavel(`sale add ${sale} --premium 25 --tax 19 --commission 10`, 'Scientific instruments from two country estates');
    await house.gavel(`sale import ${sale} lots.csv --yes`);
    for (const person of [2, 3]) await house.gavel(`sale register ${sale} --person ${person}`);
  }
  for (const line of ['sale import-results may results.csv --reason Sheets --yes', 'sale bill may', 'sale paid may-0001 --by cheque', 'ledger settle may',
    'ledger payouts create --only may-S0001 --csv',
    'ledger extra add may fee 15 --paddle 2', 'lot add june/4 --title Cabin --start 400 --live yes', 'sale start june --duration 1h', 'sale raise june 500 1 --yes',
    'bid june/4 --max 900 --bidder person:2 --yes', 'ledger bank import bank.csv --yes', 'ledger bank dismiss 3 --yes', 'ledger tax use de',
  ]) await house.gavel(line);
  const { url } = await house.web('--house', 'staff');
  const nextMail = await mailboxFor(house, url);
  const [admin, cleo] = [await house.client(url, 'office'), await house.client(url, 'cleo', 'june')];
  await cleo.command('/api/sales/june/lots/1/bids', { amount: eur(115000), maximum: true, meant: true });
  await admin.command('/api/shop/items', { name: 'A brass lamp from a Scottish library', category: 'Lamps', price: eur(1250), units: 2 });
  await house.gavel('sale invite june 1 --yes');
  const invitation = linkIn(await nextMail('ann@example.org', /invitation/), '/account/invitation').slice(url.length);
  const open = await browserFor(house);

  const saleTabs = [...String(readFileSync(`${pages}/office/sales.js`)).matchAll(/^ {4}\['(\w+)', .*, \w+\],$/gm)].map(found => found[1]);
  const ofEndedSale = ['cashier', 'invoices', 'settlements', 'entry'];
  const office = ['sales', ...saleTabs.map(tab => `sales/${ofEndedSale.includes(tab) ? 'may' : 'june'}/${tab}`), 'people', 'people/1', 'people/2',
    'people/import', 'shop', 'books', 'books/bank', 'books/bank/lines', 'books/bank/closed', 'books/advances', 'books/payouts', 'books/payouts/1',
    ...['takings', 'tax', 'open-items', 'consignors'].map(report => `books/reports/${report}`), 'settings', 'settings/mail', 'setup', 'log'];
  /** The addresses of each folder of pages. */
  const addresses = {
    office: office.map(screen => `/office#/${screen}`), desk: ['/sales/june/desk'], house: ['/house'],
    account: ['/account'], hall: ['/sales/june/hall'], home: ['/'], link: [invitation], missing: ['/nothing'], pay: ['/pay?token=expired'],
    results: ['/sales/may/results'], sale: ['/sales/june', '/sales/june?show=mine&view=list', '/sales/june/lots/1'], search: ['/search?q=marine'],
    settings: ['/account/settings'], shop: ['/shop'], text: ['/legal'],
  };
  /** What a user does to see the table of these screens. @type {Record<string, (page: Page) => Promise<unknown>>} */
  const steps = {
    '/office#/sales/may/cashier': page => page.locator('#paddle').pressSequentially('2\n'),
    '/office#/sales/june/import': page => page.setInputFiles('input[type=file]', `${house.directory}/lots.csv`),
    '/office#/books/bank': page => page.setInputFiles('input[type=file]:enabled', `${house.directory}/bank.csv`),
  };

  /** @param {string} name @param {string} locale */
  async function openAs(name, locale) {
    const page = await open('about:blank', { viewport, locale, hasTouch: true });
    await page.request.post(`${url}/api/account/sign-in`, { data: { name, password }, failOnStatusCode: true });
    return page;
  }

  /** @param {Page} page @param {string} address */
  async function visit(page, address) {
    await page.goto(url + address);
    if (!address.startsWith('/office')) return page.waitForLoadState('networkidle');
    await page.evaluate(() => new Promise(resolve => setTimeout(resolve)));
    await page.locator('#screen:not([inert], [aria-busy]) h1').waitFor();
    // A screen that fails to load has the name of the back office as its heading.
    assert.notEqual(await page.textContent('h1'), await page.textContent('#rail small'), address);
    if (!steps[address]) return;
    await steps[address](page);
    await page.locator('#screen table:visible').first().waitFor();
    await page.locator('#screen details').evaluateAll(all => all.forEach(one => one.open = true));
  }

  await claim('the sweep has every page, and every tab of a sale', async () => {
    assert.deepEqual(Object.keys(addresses).sort(), readdirSync(pages).filter(folder => existsSync(`${pages}/${folder}/page.html`)).sort());
    assert.ok(saleTabs.length >= 14, String(saleTabs));
  });

  await claim('the check reports a table that scrolls sideways, and a phone labels each cell instead', async () => {
    const page = await openAs('office', 'en-GB');
    await visit(page, '/office#/sales');
    assert.match(await page.locator('tbody td').last().evaluate(cell => getComputedStyle(cell, '::before').content), /^"Hammer total"/);
    await page.locator('table').evaluate(table => Object.assign(table.style, { width: '900px', paddingLeft: '400px' }));
    assert.ok((await outsideScreen(page)).includes('€235,000'));
    await page.close();
  });

  for (const locale of ['en-GB', 'de-DE'])
    await claim(`every page fits 360 pixels in ${locale}`, async () => {
      const [staff, bidder] = [await openAs('office', locale), await openAs('cleo', locale)];
      const outside = {};
      for (const [folder, all] of Object.entries(addresses))
        for (const address of all) {
          const page = ['office', 'desk', 'house'].includes(folder) ? staff : bidder;
          await visit(page, address);
          const found = await outsideScreen(page);
          if (found.length) outside[address] = found.slice(0, 3);
          for (const width of process.env.PICTURES ? [1280, viewport.width] : []) {
            await page.setViewportSize({ ...viewport, width });
            await page.screenshot({ path: `${process.env.PICTURES}/sweep-${locale}-${width}${address.replace(/\W+/g, '-').slice(0, 40)}.png`, fullPage: true });
          }
        }
      assert.deepEqual(outside, {});
      assert.deepEqual([...staff.errors, ...bidder.errors], []);
      await Promise.all([staff.close(), bidder.close()]);
    });
});
