// Two browsers bid through a dead leader, a break and a soft close, from the log-in to the paid invoice.
import assert from 'node:assert/strict';
import { browserFor, logIn, look, phone, press, read, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

/** As a person does, who reads the button first. */
async function tap(page, name) {
  await read(page, '#next', name);
  await press(page, name);
}

await inHouse({}, async (house, claim) => {
  await house.sale('winter', 300, '--soft-close', '10m', '--premium', '25', '--tax', '19', '--limit', '6000');
  await house.gavel('lot add winter/S --title Sealed --start 50 --kind sealed');
  await house.gavel('lot add winter/D --title Biedermeierschreibsekretäraufsatzschrank --estimate 12000000-18000000 --start 900 --kind dutch --floor 890 --fall 5 --every 1s');
  await house.gavel('sale start winter --for 8m --every 1m');
  let server = await house.web();
  const other = await house.web();
  const open = await browserFor(house);
  const cy = await house.client(other.url, 'cy', 'winter');
  const ann = await open(`${server.url}/sales/winter#lot-1`);
  const ben = await open(`${other.url}/sales/winter`, { ...phone, locale: 'de-DE', timezoneId: 'Asia/Tokyo' });
  const both = (selector, text) => Promise.all([shows(ann, selector, text), shows(ben, selector, text)]);

  await claim('the sale is usable 2 s after a cold click on a slow line, with less than 100 KB', async t => {
    const runs = [];
    for (let run = 0; run < 3; ++run) {
      const page = await open('about:blank', phone);
      const network = await page.context().newCDPSession(page);
      let bytes = 0;
      network.on('Network.loadingFinished', loaded => bytes += loaded.encodedDataLength);
      network.on('Network.webSocketFrameReceived', frame => bytes += frame.response.payloadData.length);
      await network.send('Network.enable');
      await network.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: 200000, uploadThroughput: 93750 });
      const listens = new Promise(resolve => network.once('Network.webSocketFrameReceived', resolve));
      await page.goto(`${server.url}/sales/winter`, { waitUntil: 'commit' });
      runs.push(Math.round(await until(() => page.evaluate(() => document.querySelector('.row') && performance.now()))));
      await listens;
      t.diagnostic(`${runs.at(-1)} ms, ${bytes} bytes`);
      assert.ok(bytes < 100000);
      await page.close();
    }
    assert.ok(Math.min(...runs) < 2000);
  });

  await claim('a wrong password is said, and a new bidder gets from the first tap to a paddle', async () => {
    await press(ann, 'Bid €100');
    await logIn(ann, 'cy', 'wrong horse');
    await shows(ann, 'dialog .wrong', 'Incorrect name or password.');
    await look(ann, 'log-in');
    await press(ann, 'Create an account');
    await shows(ann, 'dialog h2', 'Create an account');
    await logIn(ann, 'ann');
    await shows(ann, 'dialog', /premium: 25\s%/);
    await press(ann, 'Accept');
    await shows(ann, '#me', 'Paddle 2');
    await house.client(other.url, 'ben', 'winter');
    await press(ben, 'Anmelden');
    await logIn(ben, 'ben');
    await shows(ben, '#me', 'Bieter 3');
  });

  await claim('both see the soft close, by the cluster’s clock and in their own words', async () => {
    await ben.evaluate(() => void (Date.now = () => performance.now()));
    await ben.click('#row-1');
    await both('#left', /^[4-7]:/);
    await read(ann, '#next', 'Bid €100');
    await ann.focus('#next');
    await ann.keyboard.press('Enter');
    await both('#left', /^9:5/);
    await shows(ann, '#next', 'Raise your maximum');
    await shows(ben, '#price', /^100\s€$/);
    const { end } = (await cy.get('/api/sales/winter/lots/1')).lot.view;
    await shows(ben, '#ends', new Date(end + 9 * 3600000).toISOString().slice(11, 16));
  });

  await claim('they outbid each other while the leading node is killed', async () => {
    const leader = await house.leaderOf('winter');
    for (let price = 110; price < 190; price += 20) {
      await tap(ben, RegExp(`^Bieten ${price}`));
      if (price === 130) house.nodes[leader].kill('SIGKILL');
      await tap(ann, `Bid €${price + 10}`);
    }
    await both('#price', '180');
    await shows(ben, '#standing', 'Überboten von Bieter 2');
    assert.equal((await house.gavel('history winter/1')).length, 9);
    await look(ben, 'lot-german');
  });

  await claim('a dear bid is asked about, and a maximum bids by itself', async () => {
    await ann.fill('#amount', '2,500');
    await press(ann, 'Set maximum bid');
    await shows(ann, '#question', '€2,500 is 13 times');
    await look(ann, 'lot-dear');
    await read(ann, '#yes', 'Bid up to €2,500');
    await ann.click('#yes');
    await shows(ann, '#standing', 'Highest bidder up to €2,500');
    await tap(ben, /^Bieten 190/);
    await shows(ben, '#wrong', 'früheren Maximalgebot überboten');
    await both('#price', '200');
  });

  await claim('after a break the page says so, has what it missed, and is still logged in', async () => {
    server.kill('SIGKILL');
    await shows(ann, '#notice', 'Not connected');
    await cy.command('/api/sales/winter/lots/1/bids', { amount: eur(300) });
    server = await house.web('--listen', new URL(server.url).host);
    await shows(ann, '#notice', 'Reconnected');
    await shows(ann, '#price', '€310');
    await ann.click('#like');
    await both('#likes', '1');
  });

  await claim('a tap never bids a price that came after the eye, and who is outbid on another lot is told', async () => {
    await ben.evaluate(() => {
      const next = document.getElementById('next');
      new MutationObserver((_, observer) => /2\.610/.test(next.textContent) && (observer.disconnect(), next.click())).observe(next, { childList: true });
    });
    await ann.evaluate(() => location.hash = '#lot-2');
    await read(ben, '#next', 'Bieten 320');
    const { ordinal } = await cy.command('/api/sales/winter/lots/1/bids', { amount: eur(2600), meant: true });
    await shows(ben, '#wrong', 'nichts gesendet');
    await shows(ann, '#outbid', 'Outbid Lot 1');
    await ann.click('#outbid a');
    await ann.locator('#outbid:empty').waitFor({ state: 'attached' });
    await house.gavel(`lot void winter/1 ${ordinal} --reason test`);
    await both('#price', '310');
  });

  await claim('what somebody types stays text', async () => {
    await ann.fill('#text', '<img src=x onerror=alert(1)> Does it run?');
    await press(ann, 'Send');
    await both('#talk', /(ann|Paddle 2|Bieter 2) <img src=x onerror=alert\(1\)> Does it run\?/);
  });

  await claim('search and favourites narrow the list; sealed and Dutch lots take bids', async () => {
    await ann.fill('#q', 'seal');
    await ann.click('#row-S');
    await press(ann, 'Place a sealed bid');
    await ann.keyboard.type('70\n');
    await shows(ann, '#standing', 'Bid placed up to €70');
    await ann.fill('#q', '299');
    await ann.click('#row-299');
    await shows(ann, '#name', '299');
    await press(ann, 'Watch');
    await ann.goto(`${server.url}/sales/winter`);
    await shows(ann, '#tally', 'use €2,570 of your €6,000');
    await look(ann, 'sale');
    await press(ann, 'My lots');
    assert.deepEqual(await ann.locator('.row .no').allInnerTexts(), ['1', '299', 'S']);
    await ben.goto(`${other.url}/sales/winter#lot-D`);
    await tap(ben, /^Kaufen für 890/);
    await shows(ben, '#standing', 'Ersteigert');
    await look(ben, 'lot-long');
  });

  await claim('the winner sees her invoice, and pays it', async () => {
    await house.gavel('lot end winter/1 --reason test');
    await shows(ann, '#standing', 'Won');
    await house.gavel('sale bill winter');
    await ann.click('#me a');
    await shows(ann, '.invoice .sum', '€402.23');
    await look(ann, 'results');
    await press(ann, 'Pay €402.23');
    await shows(ann, '.invoice', 'Paid in full');
    await ann.goto(server.url);
    await shows(ann, '#sales', 'Winter sale');
    await look(ann, 'home');
    await press(ann, 'Log out (ann)');
    await until(async () => (await ann.context().cookies()).length === 0);
  });
});
