// A new house is set up in the browser with the setup token, and then runs its shop.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { browserFor, fillIn, follow, logIn, look, press, shows, submit } from './browser.js';
import { eur, inHouse, password, until } from './house.js';

await inHouse({ nodes: 1, withAdmin: false }, async (house, claim) => {
  const { url } = await house.web();
  const visit = await browserFor(house);
  const page = await visit(`${url}/office`);
  const token = await until(() => house.nodes.n1.said.match(/setup token (\w+)$/m)?.[1]);
  const signUp = (name, setup_token) => fetch(`${url}/api/account/sign-up`,
    { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ name, password, setup_token }) });

  await claim('only the printed token creates the first admin, and only once', async () => {
    await shows(page, 'h1', 'Welcome');
    await look(page, 'office-welcome');
    for (const wrong of ['', '0'.repeat(32)]) assert.equal((await signUp('mallory', wrong)).status, 401);
    await fillIn(page, 'Enter the setup token', { 'Setup token': token, 'User name': 'office', Password: password });
    await shows(page, 'p', 'Your admin account is ready');
    await assert.rejects(house.gavel('account set office --role bidder'), { code: 3, message: /last admin/ });
    assert.equal((await signUp('mallory', token)).status, 409);
    assert.deepEqual((await house.gavel('account list')).map(one => one.account), ['office']);
    assert.throws(() => execFileSync('grep', ['-rq', token, `${house.directory}/n1`]), { status: 1 });
  });

  await claim('the set-up names the house, requires accounts and adds the sample sale', async () => {
    await fillIn(page, 'Set up your auction house', { Name: 'Moor', 'Time zone': 'Europe/London', Currency: 'eur', 'Example tax': 'de' });
    await follow(page, 'Sample sale');
    await follow(page, 'Lots');
    await shows(page, 'h2', 'Lots: 12');
    const admin = await house.client(url, 'office');
    const { rules } = await admin.get('/api/settings');
    assert.deepEqual([rules.accounts_required, rules.zone], [true, 'Europe/London']);
    assert.equal((await admin.get('/api/sales/sample/catalogue', { lot: '2', alone: true })).lots[0].photos.length, 4);
    assert.ok((await admin.get('/api/ledger/settings')).settings.tax.treatments.length > 0);
  });

  await claim('a buyer finds an item by a word, has it delivered, gets an invoice and sees the shipment', async () => {
    const [admin, ann] = [await house.client(url, 'office'), await house.client(url, 'ann')];
    const name = 'A brass lamp from the reading room of a Scottish library';
    await admin.command('/api/shop/items', { name, description: 'Rewired.\nWith its <b>shade</b>.', category: 'Lighting', price: eur(25), units: 2 });
    await admin.command('/api/shop/items', { name: 'A clock', category: 'Clocks', price: eur(40) });
    const buyer = await visit(`${url}/shop`);
    await shows(buyer, '#items', 'A clock');
    await buyer.getByLabel('Search the shop').fill('SHADE lamps');
    await press(buyer, 'Search');
    await until(async () => String(await buyer.locator('#items h3').allTextContents()) === name);
    await press(buyer, 'Add to cart');
    await logIn(buyer, 'ann');
    await press(buyer, 'Review order');
    await buyer.getByLabel('Deliver to me').check();
    await look(buyer, 'order-delivery');
    await submit(buyer, { 'Full name': 'Ann Ash', Street: '1 Quay', City: 'Leith', Country: 'GB' });
    await shows(buyer, '#purchases', /Paid.*Deliver to Ann Ash, 1 Quay, Leith, GB/);
    await until(async () => (await ann.get('/api/ledger/documents')).documents.length === 1);
    await page.goto(`${url}/shop`);
    await shows(page, '#orders', /ann.*Deliver to Ann Ash/);
    await look(page, 'shop-orders');
    await fillIn(page, 'Mark as shipped', { Carrier: 'Post 123' });
    await buyer.reload();
    await shows(buyer, '#purchases', /Shipped on.*Post 123/);
    await page.locator('#own li', { hasText: 'A clock' }).getByRole('button').click();
    await submit(page, { 'Show this item': false });
    await until(async () => (await ann.get('/api/shop/find', { text: 'clock' })).items.length === 0);
  });
});
