// An admin reopens the lots that closed during an outage.
import assert from 'node:assert/strict';
import { browserFor, logIn, look, press, shows, submit } from './browser.js';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const admin = await house.client(url, 'office');
  const states = async () => (await admin.get('/api/sales/june/catalogue')).lots.map(lot => lot.view.state).join();
  for (const line of ['sale add june June --disclosure full', 'lot add june/1 --title Vase --start 100', 'lot add june/2 --title Rug --start 100',
    'lot add june/3 --title Lamp --start 100 --kind sealed', 'sale start june --duration 1s']) await house.gavel(line);
  await until(async () => await states() === 'passed,passed,passed');
  const page = await (await browserFor(house))(`${url}/office#/sales/june/overview`);
  await page.click('main button.main');
  await logIn(page, 'office');

  await claim('the preview lists the lots and warns of disclosed bids, and only its confirmation reopens them', async () => {
    const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 16);
    await press(page, 'Reopen after an outage');
    await page.getByLabel('Lots that closed since').fill(inDays(-2));
    await page.getByLabel('Close the first lot').fill(inDays(2));
    await page.getByLabel(/^Reason/).fill('The network was down');
    await look(page, 'office-reopening');
    await press(page, 'Preview');
    await shows(page, 'dialog', /Lot 1: Unsold.*Lot 2: Unsold.*stay closed.*: Lot 3.*maximum bids/s);
    await look(page, 'office-reopening-preview');
    assert.equal(await states(), 'passed,passed,passed');
    await submit(page);
    await until(async () => await states() === 'open,open,passed');
  });
});
