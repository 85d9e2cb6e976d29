// Bidders and staff read the truth while the SMTP server or the card provider refuses or hangs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { browserFor, look, press, shows, submit } from './browser.js';
import { eur, inHouse, password, root, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

const email = 'ann@example.org';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const mock = spawn(process.execPath, [`${root}tests/web/stripe_mock.js`, 'sk_test_mock', 'whsec_mock'], { stdio: ['pipe', 'pipe', 'inherit'] });
  house.atEnd.push(() => mock.kill());
  const stripeUrl = String((await once(mock.stdout, 'data'))[0]).trim();
  const stripe = async (action, fields = {}) =>
    (await (await fetch(`${stripeUrl}/mock/${action}`, { method: 'POST', body: JSON.stringify(fields) })).json()).result;
  house.payment.kill('SIGKILL');
  await once(house.payment, 'close');
  writeFileSync(`${house.directory}/stripe.key`, 'sk_test_mock\n');
  house.start('gavel-payment', '--data-dir', 'stripe', '--listen', house.paymentAddress, ...house.key('pay.key'), '--provider', 'stripe-test',
    '--stripe-api', stripeUrl, '--stripe-key', 'stripe.key', '--site-url', url, '--poll', '200ms');

  const nextMail = await mailboxFor(house, url);
  const respond = responses => writeFileSync(`${house.directory}/inbox/responses.json`, JSON.stringify(responses));
  const open = await browserFor(house);
  const admin = await house.client(url, 'office');
  const page = await open(`${url}/account`, { viewport: { width: 360, height: 740 } });
  const office = await open('about:blank');
  await office.request.post(`${url}/api/account/sign-in`, { data: { name: 'office', password }, failOnStatusCode: true });
  const sending = /We are sending a link to .* If it does not arrive, contact the auction house/;

  await claim('while SMTP refuses, a bidder can sign up and does not read that the link was sent, and staff read the reason', async () => {
    respond({ 'bids@example.org': '550 5.4.5 Daily sending quota exceeded' });
    await page.click('#create');
    await submit(page, { 'E-mail': email, 'User name': 'ann', Password: password });
    await shows(page, '#notice', sending);
    await look(page, 'link-sending');
    await until(async () => (await admin.get('/api/people/mail/pause')).paused);
    await office.goto(`${url}/office#/settings/mail`);
    await shows(office, '#screen', 'quota exceeded');
    await look(office, 'mail-refused');
    respond({});
    await house.gavel('mail retry all');
    await nextMail(email, /^Verify/);
  });

  await claim('while SMTP hangs, the site responds, and staff see the message as unsent', async () => {
    respond({ [email]: 'hang' });
    await page.goto(`${url}/account/settings`);
    await press(page, 'Send the link again');
    await shows(page, '#notice', sending);
    await nextMail(email, /^Verify/);
    await office.reload();
    await shows(office, 'tbody', RegExp(`${email}.*Waiting`));
    assert.equal((await admin.get('/api/people/mail')).sent, 1);
    await look(office, 'mail-hanging');
    await office.close();
    // The first mailer keeps waiting, so a second one sends the rest.
    respond({});
    house.start(...house.started.find(child => child.spawnargs[3].endsWith('/gavel-mail')).spawnargs.slice(3));
  });

  await house.saleWithoutGuests('winter', 1);
  await house.gavel('sale start winter --duration 1h');
  await (await house.client(url, 'ann', 'winter')).command('/api/sales/winter/lots/1/bids', { amount: eur(100) });
  await house.gavel('sale end winter --reason test');
  await house.gavel('sale bill winter');
  await until(async () => (await admin.get('/api/ledger/provider')).provider.name === 'stripe');
  const byLink = await open(linkIn(await nextMail(email, /^Invoice/), '/pay?'));
  await page.goto(`${url}/account`);

  await claim('when the card provider refuses, the buyer reads that cards are unavailable, not that hers was declined', async () => {
    await stripe('account', { refusal: 'Your account cannot make live charges.' });
    await press(page, 'Pay €100.00');
    await shows(page, '#issued', /Card payment unavailable.*cannot accept cards at the moment.*Pay €100/);
    assert.doesNotMatch(await page.textContent('#issued'), /declined|live charges/i);
    await shows(byLink, '#state', 'not completed. Try again, or pay by bank transfer');
    await stripe('account');
  });

  await claim('while the card provider hangs, the buyer reads that nothing is charged, and then pays and gets a receipt', async () => {
    await stripe('hang', { hangs: true });
    await press(page, 'Pay €100.00');
    await shows(page, '#issued', 'Waiting for the card provider’s page. Nothing has been charged.');
    await look(page, 'card-hanging');
    await shows(byLink, '#state', 'Payment in progress');
    await stripe('hang', { hangs: false });
    await page.waitForURL(`${stripeUrl}/pay/*`);
    assert.equal(await stripe('pay', { checkout: page.url() }), true);
    await shows(byLink, '#state', 'Nothing is due');
    assert.match((await nextMail(email, /^Receipt/)).attachments[0].name, /^receipt-/);
  });
});
