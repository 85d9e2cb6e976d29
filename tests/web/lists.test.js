// The lists of sales and of bids are paged and searched, keep archived sales, and cost the nodes few requests.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { browserFor, logIn, look, press, shows } from './browser.js';
import { eur, freeAddress, inHouse, until } from './house.js';

const metrics = await freeAddress();

await inHouse({ nodes: 1, nodeOptions: ['--metrics', metrics] }, async (house, claim) => {
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann'), await house.client(url, 'ben')];
  const register = (who, sale) => until(() => who.command(`/api/sales/${sale}/register`, { revision: 0 }));
  const bid = (who, sale, lot, euros) => who.command(`/api/sales/${sale}/lots/${lot}/bids`, { amount: eur(euros) });
  const ids = page => page.sales.map(one => one.sale);
  /** Newest first. Ann has won a lot in each of the seven oldest, of which five are archived. */
  const past = Array.from({ length: 12 }, (_, i) => `week${12 - i}`);
  const [won, archived] = [past.slice(-7), past.slice(-5)];

  await house.sale('winter', 3);
  await house.gavel('sale start winter --duration 1h');
  await register(ann, 'winter');
  for (const lot of [1, 2]) await bid(ann, 'winter', lot, 100);
  for (const sale of past.toReversed()) {
    await house.gavel(`sale add ${sale} --steps 10`, sale === 'week2' ? 'Décor and "clocks"' : `Weekly sale ${sale.slice(4)}`);
    await house.gavel(`sale import ${sale} lots.csv`);
    await house.gavel(`sale start ${sale} --duration 1h`);
    if (won.includes(sale)) await register(ann, sale).then(() => bid(ann, sale, sale === 'week1' ? 3 : 1, 100));
    await house.gavel(`sale end ${sale} --reason over --yes`);
  }
  await ann.command('/api/account/watchlist/add', { sale: 'week1', lot: '2' });

  await claim('a visitor without bids costs the nodes fewer requests than there are sales', async () => {
    const count = async () => Number((await (await fetch(`http://${metrics}/metrics`)).text()).match(/^gavel_calls_total (\S+)/m)[1]);
    // A new server has cached nothing.
    const cold = await house.web();
    const visitor = await house.client(cold.url, 'ben');
    const before = await count();
    assert.deepEqual(ids(await visitor.get('/api/sales')), [...past, 'winter'].sort());
    assert.deepEqual(ids(await visitor.get('/api/account/bids')), []);
    const cost = await count() - before;
    assert.ok(cost <= past.length, `${cost} requests`);
    cold.kill('SIGKILL');
  });

  const beforeArchiving = await ann.get('/api/account/bids', { limit: 100 });
  for (const sale of archived) await house.gavel(`sale archive ${sale} --unsettled --yes`);
  await until(async () => ids(await ann.get('/api/account/bids', { archived: 'only' })).length === archived.length);
  await until(async () => ids(await ben.get('/api/sales', { archived: 'only' })).length === archived.length);

  /** Returns the IDs on each page. */
  async function pages(path, query, from = 0) {
    const page = await ann.get(path, { ...query, from });
    return [ids(page), ...page.next ? await pages(path, query, page.next) : []];
  }

  await claim('the list of sales has pages, filters and a search', async () => {
    assert.deepEqual(await pages('/api/sales', { archived: 'include', limit: 6 }), [['winter', ...past.slice(0, 5)], past.slice(5, 11), ['week1']]);
    for (const [query, expected] of [[{ state: 'current' }, ['winter']], [{ state: 'past' }, past], [{ q: 'CLOCK decor' }, ['week2']],
      [{ sale: 'week1' }, ['week1']], [{ q: 'nothing' }, []], [{ from: 4294967295 }, []]])
      assert.deepEqual(ids(await ben.get('/api/sales', { archived: 'include', ...query })), expected);
    assert.deepEqual(ids(await ben.get('/api/sales', { _: 1 })), [...past.slice(0, 7), 'winter'].sort());
    for (const query of [{ limit: 0 }, { from: -1 }, { state: 'old' }, { archived: 'yes' }, { q: 'x'.repeat(401) }])
      await assert.rejects(ben.get('/api/sales', query), { status: 400 });
    assert.match(await (await fetch(`${url}/sitemap.xml?sale=week1`)).text(), /sales\/week1\/lots\/3</);
  });

  await claim('archived sales keep their place among the bids and on the watchlist', async () => {
    assert.deepEqual((await ann.get('/api/account/bids', { limit: 100 })).sales,
      beforeArchiving.sales.map(one => ({ ...one, archived: archived.includes(one.sale) })));
    assert.deepEqual(ids(await ann.get('/api/account/bids')), ['week6', 'week7', 'winter', ...archived]);
    assert.deepEqual(await pages('/api/account/bids', { limit: 3 }), [['winter', 'week7', 'week6'], ['week5', 'week4', 'week3'], ['week2', 'week1']]);
    assert.deepEqual(await pages('/api/account/bids', { limit: 1, q: 'banjo' }), [['week1']]);
    assert.deepEqual(ids(await ben.get('/api/account/bids')), []);
    assert.deepEqual((await ann.get('/api/account/watchlist')).lots.map(one => `${one.sale}/${one.lot}`), ['week1/2']);
  });

  await claim('a login that has ended reads neither list', async () => {
    const phone = await house.client(url, 'ann');
    const headers = { authorization: `Bearer ${phone.token}` };
    const statuses = () => Promise.all(['bids', 'watchlist'].map(async list => (await fetch(`${url}/api/account/${list}`, { headers })).status));
    assert.deepEqual(await statuses(), [200, 200]);
    await phone.logOut();
    assert.deepEqual(await statuses(), [401, 401]);
  });

  await claim('an address that has used up its reads can still bid', async () => {
    const limited = await house.web('--proxy', '127.0.0.1', '--rate', '1');
    const headers = { authorization: `Bearer ${ann.token}`, 'x-forwarded-for': '192.0.2.1', 'content-type': 'application/json' };
    await until(async () => (await fetch(`${limited.url}/api/sales`, { headers })).status === 429);
    const body = JSON.stringify({ amount: eur(100) });
    assert.equal((await fetch(`${limited.url}/api/sales/winter/lots/3/bids`, { method: 'POST', headers, body })).status, 200);
  });

  await claim('a bidder reads single lots with the totals of all, and a voided bid stops counting', async () => {
    const read = async lots => {
      const mine = await ann.get('/api/sales/winter/mine', { lots });
      return [mine.committed, ...mine.lots.map(own => `${own.view.number}: ${own.highest}`)];
    };
    assert.deepEqual(await read('3,99,1'), [30000, '1: 10000', '3: 10000']);
    await ann.command('/api/sales/winter/lots/3/bids', { amount: eur(200), maximum: true });
    assert.equal((await read('3'))[1], '3: 20000');
    await house.gavel('lot void winter/3 2 --reason mistake');
    assert.deepEqual(await read('3'), [30000, '3: 10000']);
    await assert.rejects(ben.get('/api/sales/winter/mine', { bidder: 'ann', lots: '1' }), { status: 403 });
  });

  const page = await (await browserFor(house))(url);
  const showsCount = (selector, count) => until(async () => await page.locator(selector).count() === count);
  const search = (label, words) => page.getByRole('searchbox', { name: label }).fill(words).then(() => page.keyboard.press('Enter'));

  await claim('the home page shows more past sales on request, and searches them', async () => {
    await showsCount('#ended a', 10);
    await look(page, 'home-past');
    await press(page, 'Show more (2 left)');
    await showsCount('#ended a', 12);
    await search('Search past sales', 'decor');
    await showsCount('#ended a', 1);
    await shows(page, '#ended', 'Décor and "clocks"');
  });

  await claim('the account page reaches archived bids, and does not poll them', async () => {
    await press(page, 'Log in');
    await logIn(page, 'ann');
    await page.goto(`${url}/account`);
    await showsCount('#sales h3', 5);
    await look(page, 'account-pages');
    await press(page, 'Show earlier sales');
    await showsCount('#sales h3', 8);
    // The page can draw the sales before it has read their invoices, and does not poll until then.
    await page.locator('#sales:not([aria-busy])').waitFor();
    const asked = new Set();
    page.on('request', request => request.url().includes('/account/bids') && asked.add(new URL(request.url()).searchParams.get('archived')));
    await register(ben, 'winter');
    await bid(ben, 'winter', 1, 110);
    // The feed reports Ben's bid, but only a poll finds a raised maximum bid.
    await ann.command('/api/sales/winter/lots/2/bids', { amount: eur(105), maximum: true });
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    for (const text of ['Bid again', 'Your maximum €105']) await shows(page, '#sales', text);
    assert.deepEqual([[...asked], await page.locator('#sales h3').count()], [['exclude'], 8]);
    await search('Search your bids', 'banjo');
    await showsCount('#sales li', 2);
  });

  await claim('an outbid page fetches only that lot, and keeps the others', async () => {
    await page.goto(`${url}/sales/winter`);
    await shows(page, '.card[data-lot="1"]', /outbid/i);
    // The feed's first message can start a read of all lots, and the page reads no single lot during one.
    await until(() => page.evaluate(async () => (await import('/pages/all/sale.js')).watch.selective));
    await page.evaluate(async () => (await import('/pages/sale/mine.js')).readMine());
    const request = page.waitForRequest(/\/mine(\?|$)/);
    await bid(ben, 'winter', 2, 110);
    assert.equal(new URL((await request).url()).search, '?lots=2');
    await (await (await request).response()).finished();
    for (const lot of [2, 1]) await shows(page, `.card[data-lot="${lot}"]`, /outbid/i);
  });

  await claim('the page reads all lots if it cannot read one', async () => {
    await page.route(/\/mine\?lots=/, route => route.fulfill({ status: 404, json: { verdict: 'not_found', message: 'invalid sale query' } }));
    await Promise.all([page.waitForResponse(/\/mine\??$/), bid(ben, 'winter', 3, 110)]);
    await shows(page, '.card[data-lot="3"]', /outbid/i);
    assert.doesNotMatch(await page.locator('#notice').textContent(), /invalid/);
  });

  await claim('the download of the account\'s data has the archived sales', async () => {
    await page.goto(`${url}/account/settings`);
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
    assert.deepEqual(ids(JSON.parse(readFileSync(await file.path()))), ['winter', ...won]);
    assert.deepEqual(page.errors, []);
  });
});
