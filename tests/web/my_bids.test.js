// A bidder follows her lots in the list, also with a screen reader or at 200 % zoom.
import assert from 'node:assert/strict';
import { browserFor, cutAmounts, look, press, read, shows, showsLots } from './browser.js';
import { eur, inHouse, password, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 50, '--premium', '25');
  await house.gavel('lot add winter/B --title Clock --category Clocks --start 100 --buy-now 250');
  await house.gavel('lot add winter/X --start 123456.50 --reserve 140000 --estimate 150000-180000 --title', 'Biedermeier writing cabinet in walnut, Vienna');
  await house.gavel('sale start winter --duration 50m');
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  /** @param {typeof ann} who @param {number | string} lot @param {number} euros */
  const bid = (who, lot, euros, maximum = who === ann) => who.command(`/api/sales/winter/lots/${lot}/bids`, { amount: eur(euros), maximum, meant: true });
  const close = (/** @type {number | string} */ lot) => house.gavel(`lot end winter/${lot} --yes --reason early`);
  for (const lot of [2, 3, 4, 5]) await bid(ann, lot, 150);
  await bid(ben, 3, 175);

  const viewport = { width: 360, height: 640 };
  const open = await browserFor(house);
  const page = await open('about:blank', { viewport, hasTouch: true });
  await page.request.post(`${url}/api/account/sign-in`, { data: { name: 'ann', password, remember: true } });
  const sale = `${url}/sales/winter`;
  const myBids = `${sale}?show=mine&view=list`;
  const row = (/** @type {number | string} */ lot) => `.card[data-lot="${lot}"]`;
  const topOf = async (/** @type {number} */ lot) => (await page.locator(row(lot)).boundingBox()).y;
  const formCloses = () => until(() => page.evaluate(() => !document.querySelector('.sheet') && !history.state));

  await claim('My bids stays in the sale, and shows her maximum bids and the total of her prices', async () => {
    await close(2);
    await page.goto(sale);
    await shows(page, '#tally', /Leading on 2 lots.*Outbid on 1 lot.*Won 1 lot/);
    await page.tap('#tally a:text("My bids")');
    await showsLots(page, ['3', '4', '5', '2']);
    assert.equal(page.url(), myBids);
    await shows(page, row(4), /€100.*Leading.*Your maximum €150/);
    await shows(page, '#total', 'Your total €300 ');
    assert.equal(await page.locator('#announcer').count(), 0, 'loading the page announces nothing');
    await bid(ben, 4, 120);
    await shows(page, '#total', 'Your total €330 ');
    await look(page, 'my-bids');
  });

  await claim('a new match goes last, also after a visit to a lot', async () => {
    await bid(ann, 1, 100);
    await showsLots(page, ['3', '4', '5', '2', '1']);
    await page.tap(`${row(4)} a`);
    await shows(page, '#help:visible', 'We bid for you');
    await page.goBack();
    await shows(page, `${row(4)} a:focus`, 'Lot 4');
    await showsLots(page, ['3', '4', '5', '2', '1']);
    await page.selectOption('#sort', 'number');
    await showsLots(page, ['1', '2', '3', '4', '5']);
  });

  await claim('a lot that closes is announced, and keeps its row and the focus until the filter changes', async () => {
    await page.goto(`${sale}?show=open&view=list`, { waitUntil: 'networkidle' });
    await shows(page, row(1), 'Leading');
    await page.focus(`${row(1)} .act`);
    const before = await topOf(3);
    await close(1);
    await shows(page, 'body > #announcer', /^Lot 1, Two-day marine chronometer, about 1780: Won\.$/);
    await shows(page, `${row(1)} a:focus`, 'Lot 1');
    await until(async () => Math.abs(await topOf(3) - before) < 2);
    await shows(page, '#count', '51 lots');
    await shows(page, '#categories [aria-pressed=true]', 'All 51');
    await page.selectOption('#show', 'unbid');
    await shows(page, '.card:first-child', 'Lot 6 ');
  });

  await claim('a heading that grows or shrinks moves no row of a short list, and keeps the focus', async () => {
    await page.setViewportSize({ width: 360, height: 1400 });
    await page.goto(myBids, { waitUntil: 'networkidle' });
    await page.focus('#tally a:text("My bids")');
    for (const [euros, words] of [[130000, /reserve not met on 1 lot/], [145000.5, /Leading on 3 lotsOutbid/]]) {
      await page.evaluate(() => scrollTo(0, 0));
      const before = await topOf(3);
      await bid(ann, 'X', euros);
      await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
      await shows(page, '#tally', words);
      await until(async () => Math.abs(await topOf(3) - before) < 2);
    }
    await shows(page, 'a:focus', 'My bids');
    await page.setViewportSize(viewport);
  });

  await claim('Back closes the form, and a closed form leaves no step in the history', async () => {
    await page.goto(sale);
    await page.tap('#tally a:text("My bids")');
    const ways = [
      () => page.goBack(), () => press(page, 'Close'), () => page.keyboard.press('Escape'),
      () => page.tap('#sheet-name a').then(() => page.goBack()), () => page.reload().then(() => press(page, 'Close')),
    ];
    for (const leave of ways) {
      await page.tap(`${row(4)} .act`);
      await shows(page, '.sheet #help:visible', 'We bid for you');
      await leave();
      await formCloses();
      assert.equal(page.url(), myBids);
    }
    await page.goBack();
    await shows(page, '#count', '52 lots');
  });

  await claim('the browser remembers the choice of the list', async () => {
    for (const pressed of [true, false]) {
      await press(page, 'List');
      await page.goto(sale);
      await shows(page, `#view[aria-pressed=${pressed}]`, 'List');
    }
  });

  await claim('the form offers the new minimum, but a press that began before the change bids nothing', async () => {
    await page.goto(myBids);
    await page.tap(`${row(3)} .act`);
    await read(page, '#yes', 'Place bid €185');
    await page.hover('#yes');
    await page.mouse.down();
    await bid(ben, 3, 200);
    await read(page, '#confirm', /Bid €210 on lot 3 instead\?.*€185 is below.*€262.50.*Current bid: €200.*Place bid €210/s);
    await page.mouse.up();
    await shows(page, '#wrong', 'nothing was sent');
    await page.route('**/lots/3/bids', route => bid(ben, 3, 220).then(() => route.continue()), { times: 1 });
    await page.tap('#yes');
    await read(page, '#yes:visible', 'Place bid €230');
  });

  await claim('the second half of a double tap on Place bid does not reach the list', async () => {
    // The page finds the second tap's target as the form closes, because a real tap would be too late on a slow machine.
    await page.locator('#yes').evaluate(yes => {
      const { x, y } = yes.getBoundingClientRect();
      new MutationObserver((_, observer) => {
        if (document.querySelector('.sheet')) return;
        observer.disconnect();
        window.reachesList = Boolean(document.elementFromPoint(x + 60, y + 5).closest('#lots'));
      }).observe(document.body, { childList: true });
    });
    await page.tap('#yes');
    await formCloses();
    await shows(page, row(3), /€230.*Leading/);
    assert.equal(await page.evaluate(() => window.reachesList), false);
    await page.tap(`${row('X')} a`);
    await shows(page, '#name', 'Biedermeier');
  });

  await claim('a typed amount stays when it becomes too low, and a new minimum that buys the lot has its warning', async () => {
    await page.goto(`${sale}?q=Clock&view=list`, { waitUntil: 'networkidle' });
    await page.tap(`${row('B')} .act`);
    await page.fill('#amount', '120');
    await bid(ben, 'B', 130);
    await shows(page, '#choices', 'Use €140');
    assert.equal(await page.inputValue('#amount'), '120');
    await press(page, 'Use €140');
    await page.tap('#review');
    await shows(page, '#yes', '€140');
    await bid(ben, 'B', 240);
    await shows(page, '#confirm', /You buy this lot immediately for €250.*Buy for €250/s);
  });

  await claim('an open form announces other lots, and keeps the focus when its own lot closes', async () => {
    await bid(ben, 5, 200);
    await shows(page, '.sheet #announcer', /Lot 5, .*: Outbid/);
    await page.focus('#yes');
    await close('B');
    await shows(page, '#sheet-name:focus', 'Clock');
    await page.keyboard.press('Escape');
    await shows(page, `${row('B')} a:focus`, 'Clock');
    await formCloses();
  });

  const weak = await open('about:blank', { viewport, hasTouch: true, storageState: await page.context().storageState() });
  /** While the feed lags, this holds the delivery of each message. @type {(() => void)[] | undefined} */
  let delayed;
  await weak.routeWebSocket(/./, socket => socket.connectToServer().onMessage(message => {
    if (delayed) delayed.push(() => socket.send(message));
    else socket.send(message);
  }));

  await claim('the form and the announcements load without a reload after a failed attempt', async () => {
    const scripts = /sale\/(sheet|standings)\.js/;
    await weak.route(scripts, route => route.abort());
    await Promise.all([weak.waitForEvent('requestfailed', request => request.url().includes('standings')), weak.goto(myBids)]);
    await shows(weak, '#notice', 'did not load');
    await Promise.all([weak.waitForResponse(/sheet\.js/), weak.waitForResponse(/announcer\.js/), weak.unroute(scripts)]);
    await until(async () => !await weak.textContent('#notice'));
    await weak.tap(`${row(5)} .act`);
    await read(weak, '.sheet #yes', 'Place bid €210');
  });

  await claim('while the feed lags, the form offers the minimum from a refusal, and the total is withheld', async () => {
    await shows(weak, '#total-amount', '€');
    delayed = [];
    await weak.route('**/lots/5/bids', route => bid(ben, 5, 250).then(() => route.continue()), { times: 1 });
    await weak.tap('#yes');
    await shows(weak, '#wrong', 'The minimum bid is €260');
    assert.equal(await weak.textContent('#yes'), 'Place bid €260');
    await shows(weak, '#total-amount', '–');
    for (const deliver of delayed) deliver();
    delayed = undefined;
    await shows(weak, '#total-amount', '€');
  });

  await claim('a large jump of the minimum closes the confirmation, and keeps her amount', async () => {
    await weak.focus('#yes');
    await bid(ben, 5, 940);
    await shows(weak, '#choices:visible', 'Use €950');
    assert.equal(await weak.isVisible('#yes'), false);
    assert.equal(await weak.inputValue('#amount'), '210');
    await shows(weak, '#sheet-name:focus', 'Lot 5');
    assert.equal(await weak.textContent('#wrong'), '', 'the refusal names an old minimum');
  });

  await claim('the home page recovers from an outage, and says while its list may be outdated', async () => {
    const list = '**/api/sales?state=current';
    await weak.route(list, async route => {
      // This skips the 15 seconds for which the client retries.
      await weak.evaluate(() => {
        const { now } = Date;
        Date.now = () => now() + 16000;
      });
      await route.fulfill({ status: 503, json: { verdict: 'unavailable', message: '' } });
    });
    await weak.goto(url);
    await shows(weak, '#notice', 'Error');
    await shows(weak, '#waiting', 'keeps trying');
    assert.equal(await weak.isVisible('#none'), false);
    const json = { ...await ann.get('/api/sales', { state: 'current' }), outdated: true };
    await weak.route(list, route => route.fulfill({ json }));
    await shows(weak, '#outdated', 'may be outdated');
    assert.equal(await weak.isVisible('#waiting'), false);
    assert.equal(await weak.textContent('#notice'), '');
    await weak.unroute(list);
    await weak.locator('#outdated').waitFor({ state: 'hidden' });
    await shows(weak, '#current', 'Winter sale');
    assert.deepEqual(weak.errors, []);
  });
  await weak.close();

  /** Zooming to 200 % halves the screen in CSS pixels. @param {string} name */
  async function fitsWhenZoomed(name) {
    for (const size of [{ width: 180, height: 320 }, viewport]) {
      await page.setViewportSize(size);
      if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/zoom-${name}-${size.width}.png`, fullPage: true });
      assert.deepEqual(await cutAmounts(page), [], `${name} at ${size.width} pixels`);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), size.width, name);
      const rows = await page.locator('.rows .card').evaluateAll(all => all.map(one => [one.offsetHeight, one.querySelector('a').offsetWidth]));
      assert.ok(rows.every(([height, title]) => height === rows[0][0] && title > 150), `rows have one height, and room for a title: ${rows}`);
    }
  }

  await claim('at 200 % zoom, the catalogue, the lot and the form cut no amount', async () => {
    for (const [name, address] of Object.entries({ grid: `${sale}?sort=highest`, lot: `${sale}/lots/X`, list: myBids })) {
      await page.goto(address);
      await shows(page, 'main', /€140,000.*Leading/s);
      await fitsWhenZoomed(name);
    }
    await page.tap(`${row('X')} .act`);
    await page.fill('#amount', '150000.50');
    await fitsWhenZoomed('entry');
    await page.tap('#review');
    await shows(page, '#yes', '€150,000.50');
    await fitsWhenZoomed('confirm');
    await page.locator('#yes').evaluate(yes => yes.style.width = '40px');
    assert.deepEqual(await cutAmounts(page), ['€150,000.50'], 'the check finds a cut amount');
  });

  await claim('the account page announces changes, and combines simultaneous ones', async () => {
    await page.goto(`${url}/account`, { waitUntil: 'networkidle' });
    await shows(page, '.mine', 'Leading');
    await bid(ben, 4, 200);
    await shows(page, '#announcer', /^Lot 4, [^:]*: Outbid\.$/);
    await fitsWhenZoomed('account');
    await page.focus('.mine .act[href$="/3"]');
    await house.gavel('sale end winter --yes --reason test');
    await shows(page, '#announcer', /(?=.*Lot 3[^:]*: Won)(?=.*Lot 4[^:]*: Not won)/);
    await shows(page, '.act:focus', 'Lot 3');
  });

  await claim('at 200 % zoom, the invoice, the results and the search cut no amount', async () => {
    await house.gavel('sale bill winter');
    for (const [name, path, part] of [['invoice', '/account', '.invoice'], ['results', '/sales/winter/results', '.invoice'], ['search', '/search?q=walnut', '.found']]) {
      await page.goto(url + path);
      await shows(page, part, '€');
      await fitsWhenZoomed(name);
    }
  });

  await claim('her rows do not outlast her login', async () => {
    await page.goto(myBids);
    await shows(page, row(3), 'Won');
    await page.context().clearCookies();
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await showsLots(page, []);
    assert.deepEqual(page.errors, []);
  });
});
