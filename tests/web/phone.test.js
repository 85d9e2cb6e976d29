// A bidder follows twenty closing lots on one phone.
import assert from 'node:assert/strict';
import { browserFor, look, placeBid, press, read, shows, showsLots } from './browser.js';
import { eur, inHouse, password, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 60, '--soft-close', '50m', '--premium', '25');
  await house.gavel('sale set winter --title', 'Scientific instruments from two country estates', '--viewing', 'Fridays from ten to six. '.repeat(9));
  await house.gavel('lot correct winter/1 --category Clocks');
  await house.gavel('sale start winter --duration 20m');
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  /** @param {typeof ann} who @param {number | string} lot @param {number} euros */
  const bid = (who, lot, euros, sale = 'winter') => who.command(`/api/sales/${sale}/lots/${lot}/bids`, { amount: eur(euros), maximum: true });
  const close = (/** @type {number} */ lot) => house.gavel(`lot end winter/${lot} --yes --reason early`);
  const own = Array.from({ length: 20 }, (_, i) => String(i + 1));
  for (const lot of own) await bid(ann, lot, 100);

  const page = await (await browserFor(house))('about:blank', { viewport: { width: 360, height: 640 }, hasTouch: true, timezoneId: 'Europe/Vienna' });
  await page.request.post(`${url}/api/account/sign-in`, { data: { name: 'ann', password, remember: true } });
  const row = (/** @type {number | string} */ lot) => `.card[data-lot="${lot}"]`;
  /** Returns the lots for which this part is wholly on the screen. */
  const onScreen = (part = '.card') => page.locator(part).evaluateAll(all => all
    .filter(one => one.isConnected && one.getBoundingClientRect().top >= -1 && one.getBoundingClientRect().bottom <= innerHeight)
    .map(one => one.closest('.card').dataset.lot));
  const picture = (/** @type {string} */ name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/phone-${name}.png` });
  const formCloses = () => page.locator('.sheet').waitFor({ state: 'detached' });

  await claim('the first screen shows a price, and a reload and Back keep the place', async () => {
    await page.goto(`${url}/sales/winter`);
    await shows(page, '#tally', 'Leading on 20');
    await picture('grid');
    assert.notDeepEqual(await onScreen('.card .price'), []);
    await page.evaluate(() => scrollTo(0, 4000));
    const lot = await until(async () => (await onScreen())[0]);
    const isBack = () => until(async () => (await onScreen()).includes(lot)).catch(async () =>
      assert.fail(`lot ${lot} is not among ${await onScreen()}: ${await page.evaluate(() => JSON.stringify({ scrollY, ...sessionStorage }))}`));
    await page.reload();
    await isBack();
    await page.tap(`${row(lot)} a`);
    await shows(page, '#name', lot);
    await page.reload();
    await shows(page, '#name', lot);
    await page.goBack();
    await isBack();
  });

  await claim('an outbid bidder bids again in two taps, and no row moves', async () => {
    await press(page, 'List');
    await page.selectOption('#show', 'mine');
    await showsLots(page, own);
    await picture('list');
    await page.locator(row(2)).evaluate(card => card.scrollIntoView());
    assert.ok((await onScreen()).length >= 5);
    // The page makes up for a taller heading when it next paints. At the top, it cannot make up for a notice that goes away.
    const before = await until(() => page.locator(row(4)).evaluate(async card => {
      scrollTo(0, 0);
      const { top } = card.getBoundingClientRect();
      await new Promise(painted => requestAnimationFrame(() => setTimeout(painted)));
      return !document.querySelector('.pinned').offsetHeight && scrollY === 0 && card.getBoundingClientRect().top === top && top;
    }));
    const top = async () => (await page.locator(row(4)).boundingBox()).y;
    await bid(ben, 4, 110);
    await shows(page, row(4), /€110.*Outbid/);
    await shows(page, '#outbid', 'Lot 4');
    await until(async () => Math.abs(await top() - before) < 3).catch(async () =>
      assert.fail(`the row moved from ${before} to ${await top()}, at a scroll position of ${await page.evaluate(() => scrollY)}`));
    await page.tap(`${row(4)} .act`);
    await read(page, '.sheet #yes', 'Place bid €120');
    await picture('confirm');
    await page.tap('#yes');
    await formCloses();
    await shows(page, row(4), /€120.*Leading/);
    await showsLots(page, own);
  });

  await claim('the form stays open after a bid that loses, and reports a late refusal after it has closed', async () => {
    await bid(ben, 5, 300);
    await page.tap('#outbid a:text("Lot 5")');
    await read(page, '.sheet #yes', '€120');
    await page.tap('#yes');
    await shows(page, '.sheet #wrong', 'an earlier maximum bid has outbid you');
    await picture('entry');
    await look(page, 'list-form');
    await page.route('**/lots/5/bids', async route => {
      await press(page, 'Close');
      await close(5);
      await route.continue();
    }, { times: 1 });
    await placeBid(page, '320');
    await shows(page, '#notice', /Lot 5.*closed/i);
  });

  await claim('each standing follows the feed, and one tap leads past the closed lots', async () => {
    for (const lot of own.slice(10)) await bid(ben, lot, 110);
    for (const lot of [1, 2]) await close(lot);
    for (const lot of own) await shows(page, `${row(lot)} .flag`, lot < 3 ? 'Won' : lot === '5' ? 'Not won' : lot > 10 ? 'Outbid' : 'Leading');
    await showsLots(page, own);
    await picture('closing');
    await look(page, 'list');
    await press(page, 'Show the lots that close next');
    assert.deepEqual((await onScreen()).slice(0, 2), ['3', '6']);
    assert.equal(await page.isVisible('#close-next'), false);
    await page.tap(`${row(3)} a`);
    await page.tap('#following');
    await shows(page, '#name', 'Lot 6 ');
    await placeBid(page, '150');
    await shows(page, '#standing', 'Your maximum bid is €150');
  });

  await claim('a page that wakes says "Status unknown" until it has reconnected, and then drops an old outage notice', async () => {
    await shows(page, '#standing', 'Leading');
    const [standing] = await Promise.all([page.evaluate(() => {
      const { now } = Date;
      Date.now = () => now() + 60000;
      document.dispatchEvent(new Event('visibilitychange'));
      return document.querySelector('#standing').textContent;
    }), page.waitForEvent('websocket')]);
    assert.match(standing, /Status unknown/);
    await shows(page, '#standing', 'Leading');
    assert.match(await page.evaluate(async () => {
      const [{ complain }, { Refusal }] = [await import('/pages/all/site.js'), await import('/client/js/src/gavel.js')];
      const { now } = Date;
      Date.now = () => now() - 5000;
      complain(new Refusal(503, { verdict: 'unavailable', message: '' }));
      Date.now = now;
      return document.querySelector('#notice').textContent;
    }), /temporarily unavailable/);
    await page.locator('#notice:empty').waitFor({ state: 'attached' });
  });

  await claim('the account page follows the three sales that close first, and the changes of staff, without a poll', async () => {
    for (const [sale, time] of [['last', '9h'], ['second', '2h'], ['third', '3h']]) {
      await house.saleWithoutGuests(sale, 1);
      await house.gavel(`sale start ${sale} --duration ${time}`);
      await ann.command(`/api/sales/${sale}/register`, { revision: (await ann.get(`/api/sales/${sale}`)).sale.revision });
      await bid(ann, 1, 100, sale);
    }
    await house.gavel('sale pause last --reason break');
    await until(async () => (await ann.get('/api/account/bids')).sales.some(sale => sale.paused));
    await ann.command('/api/account/watchlist/add', { sale: 'winter', lot: '30' });
    const followed = new Set();
    let received = '';
    page.on('websocket', socket => {
      followed.add(new URL(socket.url()).pathname.split('/').pop());
      socket.on('framereceived', ({ payload }) => received += payload);
    });
    await page.goto(`${url}/account`);
    const line = (/** @type {number} */ lot, sale = 'winter') => `.mine li:has([href$="/${sale}/lots/${lot}"])`;
    const order = () => page.locator('.mine .what a').allTextContents();
    await shows(page, line(1, 'last'), 'Paused');
    await page.route('**/account/{bids,watchlist}*', () => {});
    await picture('account');
    const before = await order();
    assert.deepEqual(await page.locator('#sales h3 a').evaluateAll(all => all.map(one => one.pathname.split('/').pop())), ['winter', 'second', 'third', 'last']);
    await Promise.all([bid(ben, 7, 110), bid(ben, 30, 100)]);
    await shows(page, line(7), /Outbid.*€110/);
    await shows(page, row(30), '1 bid');
    await bid(ann, 7, 200);
    await shows(page, line(7), /Leading.*Your maximum €200/);
    for (const [command, lot, words] of [
      ['sale pause winter', 7, 'Leading Paused'], ['sale resume winter', 7, 'Leading Closes in'], ['lot void winter/8 1', 8, 'Bid voided'],
      ['lot withdraw winter/9 --yes', 9, 'Withdrawn'], ['sale end winter --yes', 7, /Won.*Hammer price€120/],
    ]) {
      await house.gavel(`${command} --reason test`);
      await shows(page, line(lot), words);
      if (words === 'Withdrawn') assert.deepEqual([...followed].sort(), ['second', 'third', 'winter']);
    }
    await until(() => followed.has('last'));
    assert.deepEqual(await order(), before);
    assert.doesNotMatch(received, /"order"/, 'no feed sends its catalogue');
  });

  await claim('the address form proposes the country of the phone’s time zone', async () => {
    await page.goto(`${url}/account/settings`);
    await page.fill('[name=billing_street]', 'Graben 1');
    assert.deepEqual([await page.inputValue('[name=billing_country]'), await page.inputValue('[name=delivery_country]')], ['AT', '']);
    assert.deepEqual(page.errors, []);
  });
});
