// A tap or key never bids or buys for an amount that the person did not see.
import assert from 'node:assert/strict';
import { browserFor, goToLot, logIn, look, placeBid, read, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

/**
 * Arranges a click on `target`, or a key press, half a second after `selector` shows the text. The page's clock is advanced
 * instead of waiting, so that load on the machine cannot delay the action. Returns a function that waits until it has happened.
 * @param {import('./browser.js').Page} page @param {string} selector @param {string} text @param {{target?: string, key?: string}} action
 */
async function actAfterChange(page, selector, text, action) {
  await page.evaluate(([selector, text, { target, key }]) => {
    window.acted = false;
    const watched = document.querySelector(selector);
    new MutationObserver((_, observer) => {
      if (!watched.textContent.includes(text)) return;
      observer.disconnect();
      const timeStamp = performance.now() + 500;
      const event = key ? new KeyboardEvent('keydown', { key, bubbles: true }) : new MouseEvent('click');
      performance.now = () => timeStamp;
      (key ? document.body : document.querySelector(target)).dispatchEvent(Object.defineProperty(event, 'timeStamp', { value: timeStamp }));
      delete performance.now;
      window.acted = true;
    }).observe(watched, { childList: true, subtree: true });
  }, [selector, text, action]);
  return async () => {
    await until(() => page.evaluate(() => window.acted));
    await page.waitForTimeout(500);
  };
}

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.sale('timed', 5);
  await house.gavel('lot add timed/B --title Clock --start 100 --buy-now 250');
  await house.gavel('sale start timed --duration 1h');
  await house.sale('live', 6);
  await house.gavel('sale start live --live');
  const { url } = await house.web();
  const open = await browserFor(house);
  const office = await house.client(url, 'office');
  const [ann, ben] = [await house.client(url, 'ann', 'timed'), await house.client(url, 'ben', 'timed')];
  await house.client(url, 'ann', 'live');
  await house.client(url, 'ben', 'live');
  const rivalBids = (lot, euros, fields) => ben.command(`/api/sales/${lot.replace('/', '/lots/')}/bids`, { amount: eur(euros), ...fields });
  const book = async lot => (await office.get(`/api/sales/${lot.replace('/', '/lots/')}/book`)).bids.map(bid => bid.amount / 100);

  const page = await open(`${url}/sales/timed`);
  await page.click('#me button');
  await logIn(page, 'ann');
  await shows(page, '#me', 'Paddle 1');
  const sellLive = async lot => {
    await office.command('/api/sales/live/desk', { call: 'pass' }).catch(error => assert.equal(error.verdict, 'refused'));
    await office.command('/api/sales/live/desk', { call: 'next', lot });
  };

  await claim('an invalid amount is explained and left as typed, and the button shows and bids a valid one', async () => {
    await goToLot(page, '1');
    for (const [typed, problem] of [['12x', 'Enter an amount such as €100.'], ['1400.555', 'too many decimal places'],
      ['99', '€99 is below the minimum bid of €100.']]) {
      await page.fill('#amount', typed);
      await page.click('#review');
      await shows(page, '#hint.error', problem);
      assert.equal(await page.inputValue('#amount'), typed);
    }
    await page.fill('#amount', '153');
    const label = await page.textContent('#review');
    await placeBid(page);
    assert.deepEqual([await book('timed/1'), label], [[153], 'Review bid €153']);
  });

  await claim('the second half of a double tap does not confirm a bid', async () => {
    await goToLot(page, '4');
    const acted = await actAfterChange(page, '#yes', '€900', { target: '#yes' });
    await page.fill('#amount', '900');
    await page.click('#review');
    await acted();
    assert.deepEqual(await book('timed/4'), []);
  });

  await claim('a maximum bid that reaches the buy-now price buys only after confirmation', async () => {
    await goToLot(page, 'B');
    await page.fill('#amount', '260');
    await page.click('#review');
    await read(page, '#warning', 'You buy this lot immediately for €250');
    assert.deepEqual(await book('timed/B'), []);
    await look(page, 'buy-now');
    await page.click('#yes');
    await shows(page, '#standing', 'Won');
  });

  await claim('on the live lot, a tap just after the price has changed bids nothing, and a later one bids the new price', async () => {
    await sellLive('4');
    await page.goto(`${url}/sales/live/lots/4`);
    await shows(page, '#me', 'Paddle 1');
    await read(page, '#review', 'Bid €100');
    const acted = await actAfterChange(page, '#review', '€210', { target: '#review' });
    await rivalBids('live/4', 200);
    await acted();
    assert.deepEqual(await book('live/4'), [200]);
    await read(page, '#wrong', 'nothing was sent');
    await page.click('#review');
    await shows(page, '#price', '€210');
  });

  await claim('a tap just after the page has followed the auctioneer bids nothing', async () => {
    const acted = await actAfterChange(page, '#name', 'telescope', { target: '#review' });
    await sellLive('5');
    await acted();
    assert.deepEqual(await book('live/5'), []);
  });

  await claim('a press that began before the price changed bids nothing', async () => {
    await page.hover('#review');
    await page.mouse.down();
    await rivalBids('live/5', 200);
    await read(page, '#review', '€210');
    await page.mouse.up();
    await page.waitForTimeout(500);
    assert.deepEqual(await book('live/5'), [200]);
  });

  await claim('a bid that arrives too late is explained before the page follows the auctioneer', async () => {
    await page.route('**/lots/5/bids', async route => {
      await sellLive('6');
      await shows(page, '#go-live', 'Go to lot 6');
      await route.continue();
    }, { times: 1 });
    await page.click('#review');
    await shows(page, '#wrong', 'Bidding on this lot has closed.');
  });

  await claim('the shop shows the order and its total before it buys', async () => {
    await office.command('/api/shop/items', { name: 'Brass lamp', category: 'lamps', price: eur(25), units: 5 });
    await page.goto(`${url}/shop`);
    await shows(page, '#me', 'Account');
    for (const total of ['€25.00', '€50.00']) {
      await page.click('#items button');
      await shows(page, '#total', total);
    }
    await page.click('#buy');
    await page.waitForTimeout(500);
    assert.equal((await ann.get('/api/shop/purchases')).purchases.length, 0);
    await shows(page, 'dialog', '2 × Brass lamp€50.00Total€50.00');
    await look(page, 'order');
    await page.click('dialog .main');
    await shows(page, '#purchases', /Paid.*€50.00/);
  });

  await page.context().clearCookies();
  await page.goto(`${url}/sales/live/desk`);
  await logIn(page, 'office');
  await shows(page, '#me', 'office');
  const openLot = async lot => {
    await sellLive(lot);
    await read(page, 'body:not(:has(dialog)) #no', lot);
  };

  for (const [lot, key, name] of [['1', ' ', 'Space'], ['2', 'h', 'the hammer']]) {
    await claim(`${name} does nothing just after an online bid has landed`, async () => {
      await openLot(lot);
      await rivalBids(`live/${lot}`, 190);
      await read(page, '#asking', '€200');
      const acted = await actAfterChange(page, '#asking', '€220', { key });
      await rivalBids(`live/${lot}`, 210);
      await acted();
      const { lot: seen } = await office.command('/api/sales/live/desk', { call: 'going' });
      assert.deepEqual([await book(`live/${lot}`), seen.state], [[190, 210], 'open']);
      await shows(page, '#notice', 'Not recorded');
    });
  }

  await claim('a key that waited behind another does not record the amount that a maximum bid has raised', async () => {
    await rivalBids('live/3', 250, { maximum: true });
    await openLot('3');
    await page.evaluate(() => [...'  '].forEach(key => dispatchEvent(new KeyboardEvent('keydown', { key }))));
    await read(page, '#bids', '€110');
    assert.deepEqual(await book('live/3'), [250, 110]);
  });
});
