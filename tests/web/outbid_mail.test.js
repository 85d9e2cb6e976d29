// A visitor signs up, bids, is outbid while the leader dies, follows the mail's link a day later still logged in, and wins.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { look, placeBid, press, shows, startOwnBrowser } from './browser.js';
import { eur, freeAddress, inHouse, password, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

const day = 24 * 3600000;
const email = 'ines@example.org';

await inHouse({}, async (house, claim) => {
  await house.sale('winter', 4);
  await house.gavel('sale start winter --duration 72h');
  let server = await house.web('--listen', await freeAddress());
  const { url } = server;
  const nextMail = await mailboxFor(house, url);
  const rival = await house.client(url, 'ben', 'winter');
  await house.gavel('person requirements --email required');
  let page = await startOwnBrowser(house, `${url}/sales/winter/lots/2`);
  let outbid;

  await claim('the visitor signs up with an e-mail address, and cannot register before verifying it', async () => {
    await page.click('#review');
    await press(page, 'Create an account');
    await page.fill('dialog [name=email]', email);
    await page.fill('dialog [name=password]', password);
    await look(page, 'sign-up');
    await page.press('dialog [name=password]', 'Enter');
    await shows(page, 'dialog', `We have sent an e-mail to ${email}`);
    await look(page, 'requirements');
  });

  await claim('the link in the mail verifies the address, and the visitor bids', async () => {
    await page.goto(linkIn(await nextMail(email, /^Verify/), '/account/verify'));
    await look(page, 'verify');
    await press(page, 'Verify my address');
    await shows(page, 'h1', 'Your address is verified');
    await page.goto(`${url}/sales/winter/lots/2`);
    await shows(page, '#me', 'Account');
    await page.click('#review');
    await press(page, 'Accept');
    await page.click('#no:visible');
    await placeBid(page, '150');
    await shows(page, '#standing', 'Leading');
    await page.context().close();
  });

  await claim('the outbid mail arrives although the sale’s leader is killed', async () => {
    await house.allVoteIn('house/people');
    const leader = house.nodes[await house.leaderOf('winter')];
    await rival.command('/api/sales/winter/lots/2/bids', { amount: eur(200) });
    leader.kill('SIGKILL');
    const killed = Date.now();
    outbid = await nextMail(email, /outbid on lot 2/);
    console.log(`the mail arrived ${Date.now() - killed} ms after the leader was killed`);
  });

  await claim('a day later, after everything has restarted, its link opens the lot and the visitor is still logged in', async () => {
    const running = [server, ...Object.values(house.nodes)].filter(child => !child.killed);
    await Promise.all(running.map(child => child.kill('SIGKILL') && once(child, 'close')));
    // A cluster that starts from a complete stop takes its time from the system clocks.
    const { env } = house;
    house.env = { ...env, LD_PRELOAD: '/usr/$LIB/faketime/libfaketime.so.1', FAKETIME: '+1d', FAKETIME_DONT_FAKE_MONOTONIC: '1' };
    for (const n of [1, 2, 3]) house.startNode(n);
    house.env = env;
    server = await house.web('--listen', new URL(url).host);
    await until(async () => (await rival.get('/api/sales/winter')).now > Date.now() + 0.99 * day);
    await until(() => rival.get('/api/account').then(() => false, error => error.verdict === 'no_session'));  // A five-minute login has ended.
    page = await startOwnBrowser(house, linkIn(outbid, '/sales/winter/lots/2'));
    await shows(page, '#standing', 'Outbid Your highest bid was €150.');
    await shows(page, '#left', /^1 d 23 h|^2 d/);
  });

  await claim('the visitor bids again, wins, and gets a mail about it', async () => {
    await placeBid(page, '300');
    await shows(page, '#standing', 'Leading');
    await house.gavel('lot end winter/2 --reason test');
    await shows(page, '#standing', 'Won');
    assert.match((await nextMail(email, /won lot 2/)).text, /210/);
  });

  await claim('a day-old login changes the address, or deletes the account, only with the password', async () => {
    await page.goto(`${url}/account/settings`);
    await press(page, 'Delete…');
    await press(page, 'Delete account');
    await shows(page, 'dialog', 'Confirm your password');
    await look(page, 'confirm-password');
    await press(page, 'Cancel');
    await page.fill('[name=email]', 'ines@example.net');
    await press(page, 'Save details');
    await page.fill('dialog [name=password]', password);
    await press(page, 'Confirm');
    await nextMail('ines@example.net', /^Verify/);
    await shows(page, '#details-form [role=status]', /^Saved/);
    await shows(page, '#rights', 'Delete your account');
    assert.equal(await page.locator('#devices li').count(), 1, 'the new login has replaced the old one');
  });
});
