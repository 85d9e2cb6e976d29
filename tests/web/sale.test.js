// Two browsers bid through a dead leader, a break and a soft close, from the log-in to the paid invoice.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { browserFor, goToLot, logIn, look, phone, placeBid, press, read, shows, showsLots } from './browser.js';
import { eur, freeAddress, inHouse, root, until } from './house.js';

await inHouse({}, async (house, claim) => {
  await house.sale('winter', 300, '--soft-close', '10m', '--premium', '25', '--tax', '19', '--limit', '6000');
  await house.gavel('lot add winter/S --title Sealed --start 50 --kind sealed');
  await house.gavel('lot add winter/D --title Biedermeierschreibsekretäraufsatzschrank --estimate 12000000-18000000 --start 900 --kind dutch --floor 890 --fall 5 --every 1s');
  await house.gavel('sale start winter --duration 8m --every 1m');
  let server = await house.web('--listen', await freeAddress());
  const other = await house.web();
  const open = await browserFor(house);
  const cy = await house.client(other.url, 'cy', 'winter');
  const ann = await open(`${server.url}/sales/winter#lot-1`);
  const ben = await open(`${other.url}/sales/winter`, { ...phone, locale: 'de-DE', timezoneId: 'Asia/Tokyo' });
  const both = (selector, text) => Promise.all([shows(ann, selector, text), shows(ben, selector, text)]);
  const history = page => page.locator('#bids tr').evaluateAll(rows => rows.map(row => [...row.cells].map(cell => cell.textContent)));

  await claim('a first visit to a catalogue of 300 lots transfers less than 100 KB', async () => {
    const page = await open('about:blank', phone);
    const network = await page.context().newCDPSession(page);
    let bytes = 0;
    network.on('Network.loadingFinished', loaded => bytes += loaded.encodedDataLength);
    network.on('Network.webSocketFrameReceived', frame => bytes += frame.response.payloadData.length);
    await network.send('Network.enable');
    const listens = new Promise(resolve => network.once('Network.webSocketFrameReceived', resolve));
    await page.goto(`${server.url}/sales/winter`);
    await Promise.all([listens, shows(page, '.card', '€100')]);
    await page.evaluate(async () => void await import('/pages/sale/lot.js'));
    assert.ok(bytes < 100000, `${bytes} bytes`);
    await page.close();
  });

  await claim('the served scripts lack only comments', async () => {
    const code = (/** @type {string} */ text) => ts.createPrinter({ removeComments: true }).printFile(ts.createSourceFile('a.js', text, ts.ScriptTarget.Latest));
    for (const folder of ['client/js/src', ...readdirSync(`${root}client/web/pages`).map(page => `client/web/pages/${page}`)])
      for (const name of readdirSync(root + folder).filter(file => file.endsWith('.js'))) {
        const served = await (await fetch(`${server.url}/${folder.replace('client/web/', '')}/${name}`)).text();
        const source = readFileSync(`${root}${folder}/${name}`, 'utf8').replaceAll('../../../../client/js/', '../../client/js/');
        assert.equal(code(served), code(source), name);
      }
  });

  await claim('a wrong password is said, and a new bidder gets from the first tap to a paddle', async () => {
    await press(ann, 'Review bid €100');
    await logIn(ann, 'cy', 'wrong horse');
    await shows(ann, 'dialog .wrong', 'Incorrect name or password.');
    await look(ann, 'log-in');
    await press(ann, 'Create an account');
    await shows(ann, 'dialog h2', 'Create an account');
    await logIn(ann, 'ann');
    await shows(ann, 'dialog', 'premium: 25%');
    await press(ann, 'Accept');
    await shows(ann, '#me', 'Paddle 2');
    await house.client(other.url, 'ben', 'winter');
    await press(ben, 'Anmelden');
    await logIn(ben, 'ben');
    await shows(ben, '#me', 'Bieter 3');
  });

  await claim('a bid is confirmed with its total, and both see the soft close by the cluster’s clock and in their own words', async () => {
    await ben.evaluate(() => void (Date.now = () => performance.now()));
    await ben.click('[data-lot="1"] a');
    await both('#left', /^[3-7] min/i);
    await read(ann, '#costs', /^Your maximum bid€100.00Buyer’s premium, 25%€25.00Tax, 19% of the premium€4.75The most you will pay€129.75$/);
    await ann.focus('#yes');
    await ann.keyboard.press('Enter');
    await both('#left', /^9 min/i);
    await shows(ann, '#review', 'Raise maximum');
    await shows(ben, '#price', /^100\s€$/);
    const { end } = (await cy.get('/api/sales/winter/lots/1')).lot.view;
    await shows(ben, '#ends', `${new Date(end + 9 * 3600000).toISOString().slice(11, 16)} GMT+9`);
  });

  await claim('they outbid each other while the leading node is killed', async () => {
    const leader = await house.leaderOf('winter');
    for (let price = 110; price < 190; price += 20) {
      await shows(ben, '#review', RegExp(`^Gebot prüfen ${price}`));
      await placeBid(ben);
      await shows(ann, '#review', `Review bid €${price + 10}`);
      await ann.click('#review');
      await read(ann, '#confirm:visible #yes', `Place bid €${price + 10}`);
      if (price === 130) house.nodes[leader].kill('SIGKILL');
      await ann.click('#yes');
    }
    await both('#price', '180');
    await shows(ben, '#standing', /Überboten Ihr höchstes Gebot war 170/);
    const { bids } = await cy.get('/api/sales/winter/lots/1/bids');
    assert.deepEqual(bids.map(bid => [bid.paddle, bid.amount / 100]), Array.from({ length: 9 }, (_, i) => [2 + i % 2, 100 + 10 * i]));
    await look(ben, 'lot-german');
  });

  await claim('a high bid gets a warning, a maximum bids by itself, and the history shows the bid that it beat', async () => {
    await ann.fill('#amount', '2,500');
    await ann.click('#review');
    await shows(ann, '#warning', '€2,500 is 13 times');
    await look(ann, 'lot-confirm');
    await read(ann, '#yes', 'Place bid €2,500');
    await ann.click('#yes');
    await shows(ann, '#standing', 'Leading Your maximum bid is €2,500.');
    await placeBid(ben);
    await shows(ben, '#wrong', 'früheren Maximalgebot überboten');
    await both('#price', '200');
    await shows(ann, '#bids tr:first-child', /^€200You, paddle 2Automatic bid/);
    await shows(ann, '#bids tr:nth-child(2)', /Paddle 3Outbid by an earlier maximum bid/);
  });

  await claim('after a break the page says so, is still logged in, and has the history that a reload shows', async () => {
    server.kill('SIGKILL');
    await shows(ann, '#notice', 'Not connected');
    await cy.command('/api/sales/winter/lots/1/bids', { amount: eur(300) });
    await ann.waitForTimeout(1000);  // A row that took its time from the reconnection would now differ.
    server = await house.web('--listen', new URL(server.url).host);
    await shows(ann, '#notice', 'Reconnected');
    await shows(ann, '#bids tr:first-child', '€310');
    const rows = await history(ann);
    await ann.reload();
    await shows(ann, '#bids tr:first-child', '€310You');
    assert.deepEqual(rows, await history(ann));
    await ann.click('#like');
    await both('#likes', '1');
  });

  await claim('incoming bids never change what is typed, the form offers the new minimum, and who is outbid on another lot is told', async () => {
    await goToLot(ann, '2');
    await ben.fill('#amount', '400');
    await ben.click('#review');
    await shows(ben, '#yes', '400');
    const { ordinal } = await cy.command('/api/sales/winter/lots/1/bids', { amount: eur(2600), meant: true });
    await shows(ben, '#hint:visible', /400\s€ liegt unter dem Mindestgebot von 2.610/);
    await shows(ben, '#choices:visible', '2.610');
    assert.equal(await ben.inputValue('#amount'), '400');
    await shows(ann, '#outbid', 'Outbid Lot 1');
    await ann.click('#outbid a');
    await ann.locator('#outbid:empty').waitFor({ state: 'attached' });
    await house.gavel(`lot void winter/1 ${ordinal} --reason test`);
    await both('#price', '310');
    await both('#bids tr:first-child', '310');
  });

  await claim('what somebody types stays text', async () => {
    await ann.click('#h-talk');
    await ben.click('#h-talk');
    await ann.fill('#text', '<img src=x onerror=alert(1)> Does it run?');
    await press(ann, 'Send');
    await both('#talk', /(ann|Paddle 2|Bieter 2) <img src=x onerror=alert\(1\)> Does it run\?/);
  });

  await claim('sealed and Dutch lots take bids, and the catalogue filters the visitor’s lots', async () => {
    await goToLot(ann, 'S');
    await placeBid(ann, '70');
    await shows(ann, '#standing', 'Bid placed Your bid is €70.');
    await ann.click('#back');
    await shows(ann, '#tally', 'Leading on 1');
    await look(ann, 'catalogue-long');
    await ann.selectOption('#show', 'My bids');
    await showsLots(ann, ['1', 'S']);
    await ben.goto(`${other.url}/sales/winter/lots/D`);
    await shows(ben, '#me', 'Bieter 3');
    await shows(ben, '#review', /^Kauf prüfen 890/);
    await placeBid(ben);
    await shows(ben, '#standing', 'Ersteigert');
    await look(ben, 'lot-long');
  });

  await claim('the winner finds her invoice in her account, and pays it', async () => {
    await house.gavel('lot end winter/1 --reason test');
    await shows(ann, '[data-lot="1"]', 'Won');
    await house.gavel('sale bill winter');
    await ann.click('#me a');
    await shows(ann, '.invoice .price', '€402.23');
    await shows(ann, '#bids', 'Your bids use €380 of your €6,000');
    await look(ann, 'account-invoice');
    await press(ann, 'Pay €402.23');
    await shows(ann, 'dialog', 'Payments on this site are simulated.');
    await press(ann, 'Simulate payment');
    await shows(ann, '.invoice', 'Paid in full');
    await press(ann, 'Log out');
    await until(async () => (await ann.context().cookies()).length === 0);
    await shows(ann, '#anonymous', 'Log in to see your bids');
  });
});
