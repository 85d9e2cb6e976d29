// The total of a bid matches its invoice, documents go only to their recipients and to staff, and buyers pay at the provider.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { costsOf, singleRate } from '../../client/web/pages/sale/costs.js';
import { browserFor, logIn, look, phone, placeBid, press, read, shows } from './browser.js';
import { eur, freeAddress, inHouse, password } from './house.js';

const site = await freeAddress();
const paymentOptions = ['--checkout', '--http', await freeAddress(), '--site-url', `http://${site}`];

await inHouse({ nodes: 1, paymentOptions }, async (house, claim) => {
  writeFileSync(`${house.directory}/head`, 'Old Rooms Ltd\n12 Quay Street, Bristol\nVAT GB 123');
  await house.sale('winter', 3, '--premium', '25', '--tax', '19', '--letterhead', 'head');
  await house.gavel('lot correct winter/2 --tax-on both --title', 'Compass <img src=x> & "gimbals"');
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web('--listen', site);
  const api = '/api/sales/winter';
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  for (const [bidder, lot, euros] of [[ann, 1, 150], [ann, 2, 950], [ben, 3, 100]]) await bidder.command(`${api}/lots/${lot}/bids`, { amount: eur(euros) });
  await house.gavel('sale end winter --reason test');
  await house.gavel('sale bill winter');
  await house.gavel('sale set winter --title Renamed --reason test');

  async function readerFor(name) {
    const headers = { 'Content-Type': 'application/json', 'Gavel-Token': '1' };
    const { token } = await (await fetch(`${url}/api/account/login`, { method: 'POST', headers, body: JSON.stringify({ name, password }) })).json();
    return (path, prefix = `${api}/invoices`) => fetch(url + prefix + path, { headers: { Authorization: `Bearer ${token}` } });
  }
  const as = { ann: await readerFor('ann'), ben: await readerFor('ben'), office: await readerFor('office') };

  await claim('the buyer and staff get the document that the CLI exports', async () => {
    await house.gavel('sale export winter invoices ann.html --bidder ann');
    const body = html => String(html).slice(String(html).indexOf('<style>'));
    for (const response of [await as.ann('/1/document'), await as.office('/1/document?bidder='), await as.office('/1/document?bidder=ann')]) {
      const text = await response.text();
      assert.equal(response.status, 200, `${response.url}: ${text}`);
      assert.equal(body(text), body(readFileSync(`${house.directory}/ann.html`)));
      assert.match(response.headers.get('content-security-policy'), /^default-src 'none'; style-src 'sha256-[^ ;]+';/);
      assert.equal(response.headers.get('cache-control'), 'no-store');
    }
  });

  await claim('other users and invalid requests get no document', async () => {
    const refused = { '/1/document': 404, '/1/document?bidder=ann': 403, '/1/document?bidder=': 403, '/0/document': 404, '/3/document': 404,
      '/x/document': 400, '/2/document?language=xx': 400, '/2/document?buyer=ben': 400 };
    for (const [path, status] of Object.entries(refused)) assert.equal((await as.ben(path)).status, status, path);
    for (const headers of [{}, { Cookie: `gavel=${'00'.repeat(32)}${Buffer.from('ann').toString('hex')}` }])
      assert.equal((await fetch(`${url}${api}/invoices/1/document?bidder=ann`, { headers })).status, 401);
  });

  const visit = await browserFor(house);
  const page = await visit(`${url}/sales/winter/results`);
  await press(page, 'Log in');
  await logIn(page, 'ann');

  await claim('the printable page has its style, and users’ markup stays text', async () => {
    await shows(page, '.invoice', 'Invoice winter-0001');
    await look(page, 'balance');
    await page.goto(`${url}${api}/invoices/1/document?language=de`);
    for (const text of ['Rechnung', 'winter-0001', 'Old Rooms Ltd', 'Winter sale', 'Compass <img src=x> & "gimbals"']) await shows(page, 'body', text);
    assert.deepEqual(page.errors, []);
  });

  await house.gavel('ledger tax use de');
  await house.gavel('ledger tax treatment gross --hammer 8.1875 --premium 8.1875 --quoted gross');
  await house.gavel('ledger tax treatment gross-margin --premium 19 --quoted gross --tax included');
  await house.sale('art', 6, '--premium', '25 1000:12.5', '--tax', '19', '--commission', '10');
  const { ids: [consignor] } = await ben.command('/api/person', { details: { name: 'Ben Okafor' } });
  const billing = { 1: `--tax-treatment margin-art --premium 20 --resale-right buyer --seller person:${consignor}`, 2: '--tax-on both', 3: '--tax-treatment gross',
    4: '--tax-treatment gross-margin', 5: '--tax-treatment reduced' };
  for (const [lot, options] of Object.entries(billing)) await house.gavel(`lot correct art/${lot} ${options}`);
  await house.gavel('sale start art --duration 1h');

  await claim('the page computes the total that an invoice would, under every kind of treatment', async () => {
    const { sale, lots } = await ann.get('/api/sales/art');
    for (const [number, lot] of Object.entries(lots)) {
      const rates = singleRate(lot, sale.terms) ?? await ann.get(`/api/sales/art/lots/${number}/rates`);
      for (const amount of [1, 2, 10, 39999, 40000, 100004, 123457, 99999999999]) {
        const { hammer, premium, tax, royalty, total } = await ann.get(`/api/sales/art/lots/${number}/total`, { amount });
        assert.deepEqual(costsOf(amount, lot, sale.terms, rates), { hammer, premium, tax, royalty, total }, `${amount} on lot ${number}`);
      }
    }
  });

  await claim('a margin-scheme lot is confirmed with its own premium and no tax line, and is invoiced at that total', async () => {
    await (await house.client(url, 'cy', 'art')).command('/api/sales/art/lots/1/bids', { amount: eur(990), meant: true });
    await house.client(url, 'ann', 'art');
    await page.goto(`${url}/sales/art/lots/1`);
    await shows(page, '#me', 'Paddle 2');
    await shows(page, '#facts', 'Margin scheme – Works of art');
    await page.click('#review');
    await shows(page, '#costs', /^Your maximum bid€1,000.00Buyer’s premium, 20% plus tax€238.00Artist’s resale right€40.00The most you will pay€1,278.00$/);
    await look(page, 'margin');
    await page.click('#no');
    await placeBid(page);
    await house.gavel('sale end art --reason test');
    await house.gavel('sale bill art');
    await page.goto(`${url}/account#invoices`);
    await shows(page, '.invoice:has-text("art-0001") .price', '€1,278.00');
  });

  await claim('a PDF goes to its recipient and to staff, and to nobody else', async () => {
    await house.gavel('ledger credit winter-0001 1 --reason Damaged');
    await house.gavel('ledger settle art');
    const pdf = (name, number) => as[name](`/${number}/pdf`, '/api/ledger/documents');
    for (const [name, number] of [['ann', 'art-0001'], ['ann', 'winter-0003'], ['ben', 'art-S0001'], ['office', 'art-0001']]) {
      const response = await pdf(name, number);
      assert.deepEqual([response.status, response.headers.get('cache-control')], [200, 'no-store'], `${number} for ${name}`);
      assert.match(String(execFileSync('pdftotext', ['-', '-'], { input: Buffer.from(await response.arrayBuffer()) })), RegExp(number));
    }
    for (const [name, number] of [['ben', 'art-0001'], ['ann', 'art-S0001'], ['ann', 'art-0099']]) assert.equal((await pdf(name, number)).status, 404);
    assert.equal((await fetch(`${url}/api/ledger/documents/art-0001/pdf`)).status, 401);
    assert.doesNotMatch(JSON.stringify(await ann.get('/api/ledger/documents')), /"(hash|token)"/);
    const german = await visit(`${url}/account`, { ...phone, locale: 'de-DE' });
    await german.click('#enter');
    await logIn(german, 'ben');
    await shows(german, '#settled', /Abrechnung art-S0001 \(PDF\)Auszahlung steht aus881,00/);
    await look(german, 'documents-consignor');
    await german.close();
  });

  await claim('the buyer leaves the checkout, continues it, and comes back to a paid invoice', async () => {
    await page.reload();
    await shows(page, '#issued', 'Credit note winter-0003 for invoice winter-0001');
    await shows(page, '#test-mode', 'Payments on this site are simulated.');
    await look(page, 'documents');
    await press(page, 'Pay €1,278.00');
    await page.click('a#back');
    await press(page, 'Continue to payment');
    await page.click('#pay');
    await shows(page, '.invoice:has-text("art-0001")', 'Paid in full');
  });

  await claim('a shop checkout can be cancelled, which returns the cart, and then paid', async () => {
    await (await house.client(url, 'office')).command('/api/shop/items', { name: 'Brass lamp', category: 'Lamps', price: eur(25), units: 1 });
    await page.goto(`${url}/shop`);
    const checkOut = async () => {
      await press(page, 'Review order');
      await read(page, 'dialog', 'Payments on this site are simulated.');
      await press(page, 'Buy and pay');
    };
    await press(page, 'Add to cart');
    await checkOut();
    await page.click('a#back');
    await shows(page, '#purchases', 'Continue to payment');
    await shows(page, '#further', 'Nothing is for sale at the moment.');
    await look(page, 'checkout');
    await press(page, 'Cancel payment');
    await checkOut();
    await page.click('#pay');
    await shows(page, '#purchases li:first-child', 'Paid');
    const keys = (await ann.get('/api/shop/purchases')).purchases.map(purchase => purchase.key);
    assert.ok(Array.isArray((await ann.get('/api/shop/declines', { keys })).declines), 'a purchase key is text');
  });
});
