// The web server prints an invoice as the CLI does, and only for its buyer and for staff.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, logIn, look, press, shows } from './browser.js';
import { eur, inHouse, password } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  writeFileSync(`${house.directory}/head`, 'Old Rooms Ltd\n12 Quay Street, Bristol\nVAT GB 123');
  await house.sale('winter', 3, '--premium', '25', '--tax', '19', '--letterhead', 'head');
  await house.gavel('lot correct winter/2 --tax-on both --title', 'Compass <img src=x> & "gimbals"');
  await house.gavel('sale start winter --for 1h');
  const { url } = await house.web();
  const api = '/api/sales/winter';
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  for (const [bidder, lot, euros] of [[ann, 1, 150], [ann, 2, 950], [ben, 3, 100]]) await bidder.command(`${api}/lots/${lot}/bids`, { amount: eur(euros) });
  await house.gavel('sale end winter --reason test');
  await house.gavel('sale bill winter');
  await house.gavel('sale set winter --title Renamed --reason test');

  async function readerFor(name) {
    const headers = { 'Content-Type': 'application/json', 'Gavel-Token': '1' };
    const { token } = await (await fetch(`${url}/api/account/login`, { method: 'POST', headers, body: JSON.stringify({ name, password }) })).json();
    return path => fetch(`${url}${api}/invoices${path}`, { headers: { Authorization: `Bearer ${token}` } });
  }
  const as = { ann: await readerFor('ann'), ben: await readerFor('ben'), office: await readerFor('office') };

  await claim('the buyer and staff get the document that the CLI exports', async () => {
    await house.gavel('sale export winter invoices ann.html --bidder ann');
    const body = html => String(html).slice(String(html).indexOf('<style>'));
    for (const response of [await as.ann('/1/document'), await as.office('/1/document?bidder='), await as.office('/1/document?bidder=ann')]) {
      assert.equal(body(await response.text()), body(readFileSync(`${house.directory}/ann.html`)));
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
  for (const [locale, button, heading] of [['en-GB', 'Log in', 'Invoice'], ['de-DE', 'Anmelden', 'Rechnung']])
    await claim(`the results page links to the invoice as issued, with its style and without users’ markup (${locale})`, async () => {
      const page = await visit(`${url}/sales/winter/results`, { locale });
      await press(page, button);
      await logIn(page, 'ann');
      await shows(page, '.invoice', `${heading} winter-0001`);
      await look(page, `balance-${locale}`);
      await page.click('.invoice a');
      for (const text of [`${heading} winter-0001`, 'Old Rooms Ltd', 'Winter sale', 'Compass <img src=x> & "gimbals"']) await shows(page, 'section', text);
      assert.equal(await page.locator('header').evaluate(header => header.ownerDocument.defaultView.getComputedStyle(header).textAlign), 'right');
      // A document for printing has no navigation to skip, so it needs no landmarks.
      await look(page, `invoice-${locale}`, { rules: { 'landmark-one-main': { enabled: false }, region: { enabled: false } } });
    });
});
