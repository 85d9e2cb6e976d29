// Visitors search the lots of all sales, and staff search long lists on the server.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { Gavel } from '../../client/js/src/gavel.js';
import { containsWords } from '../../client/web/pages/all/search_words.js';
import { browserFor, follow, logIn, look, press, shows, submit } from './browser.js';
import { eur, inHouse, root, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const people = Array.from({ length: 250 }, (_, i) => `Customer ${i + 1},c${i + 1}@example.org`);
  writeFileSync(`${house.directory}/people.csv`, ['name,email', ...people].join('\n'));
  await house.gavel('person import people.csv');
  await house.gavel('sale add may', 'May sale');
  await house.gavel(`lot add may/1 --title Lantern --maker Dürer --start 100 --seller Hiddenname --picture ${root}tools/docs/sample/lamp.jpg`);
  await house.gavel('lot add may/2 --title Lanterns --start 100 --reserve 7777');
  await house.gavel('sale start may --duration 1h');
  await house.gavel('sale register may --person 250');
  for (const lot of [1, 2]) await house.gavel(`bid may/${lot} 150 --bidder person:250`);
  await house.gavel('sale end may --reason Over --yes');
  await house.gavel('sale bill may');
  await house.gavel('sale archive may --unsettled --yes');
  await house.sale('winter', 60);
  await house.gavel('sale start winter --duration 1h');
  await house.gavel('sale add next Next --draft');
  await house.gavel('lot add next/1 --title Lantern --start 100');

  const server = await house.web('--search-index', 'index');
  const { url } = server;
  const [admin, open] = [await house.client(url, 'office'), await browserFor(house)];
  /** Waits until a search finds exactly these lots at these prices. Even an admin gets only what is public. */
  async function finds(query, expected, client = admin) {
    const found = async () => (await client.get('/api/lots', query)).lots.map(one => `${one.sale}/${one.lot} ${one.price.minor / 100}`).sort();
    await until(async () => String(await found()) === String(expected)).catch(async () => assert.deepEqual(await found(), expected));
  }

  await claim('the search has archived lots, but no draft, seller or price of an unsold lot', async () => {
    await finds({ q: 'lantern' }, ['may/1 150', 'may/2 0']);
    await finds({ q: 'durer', status: 'sold' }, ['may/1 150']);
    await finds({ q: 'hiddenname' }, []);
    for (const query of [{ sort: 'best' }, { status: 'x' }, { limit: 0 }, { limit: 201 }, { after: 'x' }, { q: 'a '.repeat(21) }, { page: 2 }])
      await assert.rejects(admin.get('/api/lots', query), { status: 400 });
  });

  await claim('a visitor pages through the lots, searches, and opens an archived lot', async () => {
    const page = await open(url);
    await page.getByRole('link', { name: 'Search', exact: true }).click();
    await shows(page, '#count', '62 lots');
    await press(page, 'Show more lots');
    await until(async () => await page.locator('#found li').count() === 62);
    await page.fill('#q', 'anter');
    await press(page, 'Search');
    await shows(page, '#count', /^2 lots/);
    await page.fill('#q', 'lanterns');
    await press(page, 'Search');
    await shows(page, '#count', /^2 lots/);
    await look(page, 'search');
    await page.selectOption('#sort', 'highest');
    await shows(page, '#count', /^1 lot/);
    await page.reload();
    await shows(page, '#found', /Lantern.*May sale.*€150.*Hammer price/);
    await page.click('#found a');
    await shows(page, '#name', 'Lantern');
    await page.close();
  });

  await claim('the search follows a correction, a withdrawal, a publication and a bid, and shows no maximum bid', async () => {
    await house.gavel('cluster backup --to early.gavel');
    await house.gavel('lot correct winter/1 --title Lantern --reason Typo');
    await house.gavel('lot withdraw winter/2 --reason Broken --yes');
    await admin.post('/api/sales/next/publish', {});
    const ann = await house.client(url, 'ann', 'winter');
    await ann.command('/api/sales/winter/lots/1/bids', { amount: eur(120) });
    await ann.command('/api/sales/winter/lots/1/bids', { amount: eur(900), maximum: true });
    await finds({ q: 'lantern', status: 'available' }, ['next/1 100', 'winter/1 120']);
    await finds({ q: 'brass compass' }, ['winter/37 100']);
  });

  await claim('the books follow a late payment in an archived sale', async () => {
    const owed = async () => [(await admin.get('/api/ledger/summary')).totals[0].buyers_owe,
      ...(await admin.get('/api/ledger/open-documents')).documents.map(one => one.balance.minor)];
    assert.deepEqual(await owed(), [15000, 15000]);
    await house.gavel('sale paid may-0001 50 --by cash');
    assert.deepEqual(await owed(), [10000, 10000]);
    await house.gavel('sale paid may-0001 --by bank');
    assert.deepEqual(await owed(), [0]);
  });

  await claim('the office finds sales, people and old bids without loading every record', async () => {
    const page = await open(`${url}/office#/sales`);
    const paths = [];
    page.on('request', request => paths.push(new URL(request.url()).pathname));
    const hasRows = count => until(async () => await page.locator('tbody tr').count() === count);
    await press(page, 'Log in');
    await logIn(page, 'office');
    await hasRows(3);
    await page.getByLabel('Search sales').fill('may');
    await hasRows(1);
    await shows(page, 'tr', /May sale.*Archived/);
    await look(page, 'office-sales');

    await follow(page, 'People');
    await hasRows(100);
    await press(page, 'Show more');
    await hasRows(200);
    await page.getByLabel('Search people').fill('C250@');
    await hasRows(1);
    await follow(page, 'Customer 250');
    await press(page, 'Include archived sales');
    await shows(page, 'tr', /May sale.*1 Lantern.*Won/);
    await look(page, 'office-person-lots');

    await page.goto(`${url}/office#/sales/winter/bidders`);
    await press(page, 'Register a returning bidder');
    await submit(page, { Search: 'c249@', Bidder: '249' });
    await shows(page, 'tr', 'Customer 249');
    assert.ok(!paths.includes('/api/people'));
  });

  await claim('the server pages and searches the bidders of a sale', async () => {
    await house.gavel('sale add gala Gala');
    // Every second paddle is unused, so the sale has more than one page of its own.
    writeFileSync(`${house.directory}/guests.csv`, ['name,email,paddle', ...people.slice(0, 150).map((row, i) => `${row},${2 * i + 2}`)].join('\n'));
    await house.gavel('person import guests.csv --sale gala --yes');
    const paddles = async query => (await admin.get('/api/sales/gala/bidders/search', query)).bidders.map(one => one.bidder.paddle);
    assert.deepEqual(await paddles({ after: 200 }), Array.from({ length: 50 }, (_, i) => 202 + 2 * i));
    assert.deepEqual(await paddles({ q: '298' }), [298]);
    assert.deepEqual(await paddles({ after: 2 ** 32 - 1 }), []);
    await assert.rejects(paddles({ after: -1 }), { status: 400 });
    assert.equal((await admin.get('/api/people/search', { not_in_sale: 'gala' })).people[0].id, 151);

    const page = await open(`${url}/office#/sales/gala/bidders`);
    const hasRows = count => until(async () => await page.locator('tbody .paddle').count() === count);
    await press(page, 'Log in');
    await logIn(page, 'office');
    await hasRows(100);
    await press(page, 'Show more');
    await hasRows(150);
    await page.getByLabel('Search people').fill('C140@ customer');
    await hasRows(1);
    await shows(page, 'tr', /280.*Customer 140/);
    await shows(page, 'h2', 'Registered for this sale: 150');
    await look(page, 'office-bidder-search');
    await page.evaluate(() => { location.hash = '#/sales/may/bidders'; });
    await shows(page, 'tr', 'Customer 250');
  });

  await claim('lots, people, the shop and the pages ignore accents and punctuation in the same way', async () => {
    const names = ['Müller', 'O’Neill', 'Straße', 'Moët', 'Łódź', 'Œuvre', 'Σοφός', 'Cafe\u0301', 'Galle', 'Weiss'];
    const typed = ['muller', "o'neill", 'STRASSE', 'moet', 'lodz', 'oeuvre', 'σοφος', 'café', 'Gallé', 'weiß'];
    const text = names.join(' ');
    await house.gavel('person add --name', text);
    await house.gavel('lot add next/2 --start 100 --title', text);
    await admin.command('/api/shop/items', { name: 'Vase', category: 'Gläser', price: eur(25), units: 1, description: text });
    await finds({ q: typed.join(' ') }, ['next/2 100']);
    /** @param {string} q */
    const counts = async q => [
      (await admin.get('/api/lots', { q })).lots.length,
      (await admin.get('/api/sales/next/search', { q })).lots.length,
      (await admin.get('/api/people/search', { q })).people.length,
      (await admin.get('/api/shop/find', { text: q, category: q.includes('mueller') ? 'glaeser' : 'glaser' })).items.length,
      Number(containsWords(text, q)),
    ];
    for (const q of [typed.slice(0, 5).join(' '), typed.slice(5).join(' '), 'oneill mueller']) assert.deepEqual(await counts(q), [1, 1, 1, 1, 1], q);
    for (const q of ['miller', '?!', '’']) assert.deepEqual(await counts(q), [0, 0, 0, 0, 0], q);
  });

  await claim('after a restore, the search and the books forget what the backup lacks', async () => {
    house.nodes.n1.kill('SIGKILL');
    await once(house.nodes.n1, 'close');
    rmSync(`${house.directory}/n1`, { recursive: true });
    house.startNode(1, '--bootstrap', '--restore', 'early.gavel');
    await finds({ q: 'lantern' }, ['may/1 150', 'may/2 0'], new Gavel(url));
    await finds({ q: 'brass compass' }, ['winter/2 100', 'winter/37 100'], new Gavel(url));
    const restored = await until(() => house.client(url, 'office'));
    assert.equal((await restored.get('/api/ledger/summary')).totals[0].buyers_owe, 15000);
  });

  await claim('a server rebuilds a corrupt index', async () => {
    server.kill('SIGKILL');
    await once(server, 'close');
    for (const file of ['lots.sqlite', 'lots.sqlite-wal']) writeFileSync(`${house.directory}/index/${file}`, 'rubbish'.repeat(999));
    const next = await house.web('--search-index', 'index');
    await finds({ sort: 'highest' }, ['may/1 150'], new Gavel(next.url));
    assert.match(next.said, /rebuilding the search index/);
  });
});
