// A first bid survives sign-up, the banner adds up what is due, and a buyer without an account pays through the invoice's link.
import assert from 'node:assert/strict';
import { browserFor, look, phone, placeBid, press, shows, submit } from './browser.js';
import { freeAddress, inHouse, password, root } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

const site = await freeAddress();
const paymentOptions = ['--checkout', '--http', await freeAddress(), '--site-url', `http://${site}`];
const address = { 'Full name': 'Ines Moor', Street: '4 Quay Street', City: 'Bristol', Country: 'GB' };

await inHouse({ nodes: 1, paymentOptions }, async (house, claim) => {
  const picture = `${root}tests/unit/client/office/catalogues/1_1.jpg`;
  await house.sale('winter', 3, '--collection', 'Fridays at the side door');
  await house.gavel('lot correct winter/2 --picture', picture);
  await house.gavel('cluster profile --name', 'Lindqvist & Moor Fine Art Auctioneers', '--logo', picture);
  await house.gavel('ledger house --name Moor --address Bristol --bank', 'IBAN GB00 TEST');
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web('--listen', site);
  const nextMail = await mailboxFor(house, url);
  const open = await browserFor(house);
  async function startBid(email) {
    const page = await open(`${url}/sales/winter/lots/2`, phone);
    await page.fill('#amount', '170');
    await page.click('#review');
    await press(page, 'Create an account');
    await shows(page, 'dialog h2', 'Create an account');
    await submit(page, { 'E-mail': email, Password: password });
    return page;
  }
  let ines;

  await claim('a bidder can give an address that is not required, and then confirms the typed amount', async () => {
    const page = await startBid('bo@example.org');
    await page.click('dialog summary');
    await submit(page, { ...address, 'Full name': 'Bo Orr' });
    await shows(page, '#yes', '€170');
    const [{ details }] = (await (await page.request.get(`${url}/api/person`)).json()).people;
    assert.deepEqual([details.name, details.email, details.billing.city], ['Bo Orr', 'bo@example.org', 'Bristol']);
    await page.close();
  });

  await claim('the address, the verification link and the terms lead back to the lot and the amount', async () => {
    await house.gavel('person requirements --address required --email required');
    ines = await startBid('ines@example.org');
    await shows(ines, 'dialog h2', 'Your details');
    await look(ines, 'first-bid-address');
    await submit(ines, address);
    await shows(ines, 'dialog', 'Open its link to verify your address');
    await ines.goto(linkIn(await nextMail('ines@example.org', /^Verify/), '/account/verify'));
    await press(ines, 'Verify my address');
    await ines.getByRole('link', { name: 'Continue with your bid on lot 2' }).click();
    await press(ines, 'Accept');
    await shows(ines, '#me', 'Paddle');
    await placeBid(ines);
    await shows(ines, '#standing', 'Your maximum bid is €170.');
  });

  await claim('the pictures in a mail load without a login', async () => {
    await house.gavel('lot end winter/2 --reason test');
    const pictures = [...(await nextMail('ines@example.org', /won lot 2/)).html.matchAll(/<img src="(.+?)"/g)];
    assert.deepEqual(await Promise.all(pictures.map(async ([, source]) => (await fetch(source)).status)), [200, 200]);
  });

  await claim('the banner shows the sum of two invoices, and a phone has a menu', async () => {
    await house.gavel('sale bill winter');
    await ines.goto(`${url}/sales/winter/lots/1`);
    await shows(ines, '#me', 'Paddle');
    await placeBid(ines);
    await house.gavel('lot end winter/1 --reason test');
    await house.gavel('sale bill winter');
    await ines.goto(`${url}/account`);
    await shows(ines, '#due', '€200.00');
    await press(ines, 'Menu');
    await shows(ines, 'dialog a', 'Results');
    await look(ines, 'menu');
    await ines.close();
  });

  await claim('a buyer without an account pays through the link, which shows nothing else and is no login', async () => {
    const { id } = await house.gavel('person add --paddle 1207 --sale winter --email walter@example.org --name', 'Walter Kin');
    await house.gavel(`bid winter/3 150 --bidder person:${id}`);
    await house.gavel('sale end winter --reason test');
    await house.gavel('sale bill winter');
    const mail = await nextMail('walter@example.org', /^Invoice/);
    assert.match(mail.text, /Amount due: 150.00 EUR\s+Due date: \d{4}-.*IBAN GB00 TEST.*Fridays at the side door/s);
    const page = await open(linkIn(mail, '/pay?'));
    await shows(page, 'h1', 'Invoice winter-0003');
    await look(page, 'pay-link');
    assert.doesNotMatch(await page.content(), /Walter|barometer/i);
    await page.route('**/ledger/link?*', route => route.fulfill({ status: 500, json: { verdict: 'internal', message: 'failed' } }));
    await shows(page, '#notice', 'Failed');
    await page.unroute('**/ledger/link?*');
    await page.locator('#notice:empty').waitFor({ state: 'attached' });
    await press(page, 'Pay €150.00');
    await page.click('a#back');
    await press(page, 'Continue to payment');
    await page.click('#pay');
    await shows(page, '#state', 'Nothing is due.');
    assert.deepEqual(await page.context().cookies(), []);
    await page.goto(`${url}/pay?token=${'0'.repeat(64)}`);
    await shows(page, 'h1', 'This link no longer works');
  });

  await claim('a bidder is told that their bid was voided', async () => {
    await house.gavel('lot void winter/1 1 --reason mistake');
    assert.match((await nextMail('ines@example.org', /^Your bid on lot 1 has been cancelled/)).text, /chronometer/);
  });
});
