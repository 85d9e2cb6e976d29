// The pages show lot details, price-only histories, private offers, chat names and invoice balances as the API reports them.
import assert from 'node:assert/strict';
import { browserFor, goToLot, logIn, look, press, read, shows } from './browser.js';
import { eur, inHouse } from './house.js';

/** What the page receives in place of the node's data, so that each case is exact. */
const declined = { time: 1, amount: 1, method: 'service', state: 'declined', reference: '', reason: 'the card has expired' };
let credited = 0;

function rewrite(path, body) {
  for (const view of Object.values(body.views ?? {})) if (view.offered_to) view.price.minor = 0;
  for (const line of Object.values(body.lines ?? {})) line.who = line.text === 'Welcome' ? 'Guest 1A2B' : 'Paddle 2';
  const history = path.endsWith('/lots/1/history') ? body : body.history?.[1];
  if (history?.rows.length) history.rows.at(-1).amount = 0;
  for (const own of body.documents ?? []) {
    own.balance -= credited;
    Object.assign(own.statement, { credited, payments: [declined] });
  }
  return JSON.stringify(body);
}

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.sale('winter', 2);
  await house.gavel('lot correct winter/1 --fair-value 450 --marks *† --maker', 'John Arnold & Son', '--category', 'Marine instruments',
    '--condition', 'Runs well.\nThe case is scratched.');
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web();
  const api = '/api/sales/winter';
  const [ann, ben, office] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter'), await house.client(url, 'office')];
  for (const lot of [1, 2]) {
    await ben.command(`${api}/lots/${lot}/bids`, { amount: eur(250), maximum: true });
    await ann.command(`${api}/lots/${lot}/bids`, { amount: eur(150) });
  }
  const page = await (await browserFor(house))('about:blank');
  await page.route(/\/api\/(sales\/winter|ledger\/documents)/, async route => {
    if (route.request().method() !== 'GET') return route.continue();
    const response = await route.fetch();
    return route.fulfill({ status: response.status(), contentType: 'application/json', body: rewrite(new URL(response.url()).pathname, await response.json()) });
  });
  await page.routeWebSocket(/winter/, socket => socket.connectToServer().onMessage(text => socket.send(rewrite('', JSON.parse(text)))));
  house.atEnd.push(() => page.unrouteAll({ behavior: 'ignoreErrors' }));
  await page.goto(`${url}/sales/winter#lot-1`);
  await press(page, 'Log in');
  await logIn(page, 'ann');
  await shows(page, '#me', 'Paddle 1');

  await claim('a lot shows the details that it has', async () => {
    await shows(page, '#details', /^Estimate€200–300CategoryMarine instrumentsFair market value€450$/);
    await shows(page, '#facts', 'The fair market value is €450. Only what you pay above it can count as a donation.');
    await shows(page, '#condition', /^Runs well.\sThe case is scratched.$/);
    await shows(page, '#maker', 'John Arnold & Son');
    await shows(page, '#name', '1*†');
  });

  await claim('the history puts the leader first, marks a bid that was outbid at once, and shows no private amount', async () => {
    await shows(page, '#bids-note', 'Maximum bids stay private');
    assert.deepEqual(await page.locator('#bids tr').evaluateAll(rows => rows.map(row => [row.cells[0].textContent, row.cells[1].textContent])),
      [['€160', 'Paddle 2Automatic bid'], ['Up to €160', 'You, paddle 1Outbid by an earlier maximum bid'], ['Private', 'Paddle 2']]);
    await look(page, 'details');
  });

  await claim('a second-chance offer shows the price from the bidder’s own data', async () => {
    await goToLot(page, '2');
    await page.locator('#examined[hidden]').waitFor({ state: 'attached' });
    await house.gavel('lot end winter/2 --reason test');
    await office.command(`${api}/intervene`, { lot: '2', action: 'offer_next', until: Date.now() + 3600000, reason: 'not paid' });
    await read(page, '#question', 'offers you this lot for €150');
    await shows(page, '#price', '€150');
    await look(page, 'offer');
    await press(page, 'Accept €150');
    await shows(page, '#standing', 'Won');
  });

  await claim('an invoice shows why a payment was declined', async () => {
    await house.gavel('sale bill winter');
    await page.goto(`${url}/sales/winter/results`);
    for (const text of ['Invoice winter-0001', 'Reason: the card has expired']) await shows(page, '.invoice', text);
    await look(page, 'declined');
  });

  await claim('an invoice whose balance has changed since it was shown is not paid', async () => {
    credited = 5000;
    await press(page, 'Pay €150.00');
    await press(page, 'Simulate payment');
    await shows(page, '#notice', 'The amount due has changed');
    assert.deepEqual((await ann.get(`${api}/invoices`)).invoices[0].payments, []);
  });

  await claim('a moderator is not offered to mute the name under which the node shows the moderator’s own lines', async () => {
    await ben.command(`${api}/room/enter`);
    await ben.command(`${api}/room/say`, { text: 'Hello' });
    await page.context().clearCookies();
    await page.goto(`${url}/sales/winter/lots/1`);
    await press(page, 'Log in again');
    await logIn(page, 'office');
    await shows(page, '#me', 'Account');
    await page.click('#h-talk');
    await page.fill('#text', 'Welcome');
    await press(page, 'Send');
    await shows(page, '#talk', /^Paddle 2 Hello Mute for a dayGuest 1A2B Welcome $/);
  });

  await claim('the shop shows why a purchase was declined', async () => {
    const purchases = ['paid', 'declined'].map(state => ({ key: `key-${state}`, state, made: 1, total: eur(25), lines: [{ item: 1, units: 1, name: 'Brass lamp' }] }));
    await page.route('**/api/shop/purchases', route => route.fulfill({ json: { purchases } }));
    await page.route(/declines\?keys=key-declined$/, route => route.fulfill({ json: { declines: [{ key: 'key-declined', reason: declined.reason }] } }));
    await page.goto(`${url}/shop`);
    await shows(page, '#purchases li:last-child', 'Reason: the card has expired');
    await look(page, 'purchases');
  });
});
