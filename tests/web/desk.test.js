// A clerk sells by the keyboard while the hall looks on, and the shop sells and buys.
import assert from 'node:assert/strict';
import { browserFor, logIn, look, press, read, shows } from './browser.js';
import { eur, inHouse } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.sale('live', 6);
  await house.gavel('sale start live --live');
  const server = await house.web();
  const { url } = server;
  const open = await browserFor(house);
  const ann = await house.client(url, 'ann', 'live');
  await ann.command('/api/sales/live/lots/2/bids', { amount: eur(200), maximum: true });
  const [desk, hall] = [await open(`${url}/sales/live/desk`), await open(`${url}/sales/live/hall`)];

  await claim('floor, telephone and online bids stand in one order', async () => {
    await logIn(desk, 'office');
    await shows(desk, '#next', 'Bids: 1');
    await read(desk, '#main', 'Open lot 1');
    await desk.keyboard.press('n');
    await read(desk, '#main', 'Floor bid €100');
    await shows(desk, '#asking', '€100');
    for (const [i, key] of [...' t t'].entries()) {
      await desk.keyboard.press(key);
      await shows(desk, '#bids li', `€${100 + 10 * i}`);
    }
    await shows(hall, '#price', '€130');
    await ann.command('/api/sales/live/lots/1/bids', { amount: eur(150) });
    await shows(desk, '#bids li', /€150Paddle 1online/);
    await desk.keyboard.press('g');
    await shows(hall, '#call', 'Going once');
    await look(desk, 'desk');
    await look(hall, 'hall');
    assert.equal(await desk.evaluate(() => document.documentElement.scrollHeight), 720, 'the desk fits a laptop');
  });

  await claim('the hammer asks for the floor’s paddle, and can be undone', async () => {
    await desk.keyboard.press('a');
    await desk.locator('dialog input').pressSequentially('155\n');
    await shows(desk, 'body:not(:has(dialog)) #asking', '€155');
    await desk.keyboard.press(' ');
    await shows(desk, '#have', '€155');
    await desk.keyboard.press('h');
    await desk.locator('dialog [name=paddle]').pressSequentially('9\n');
    await shows(desk, 'dialog .wrong', 'Paddle 9 is not registered');
    await desk.fill('dialog [name=paddle]', '1');
    await desk.keyboard.press('Enter');
    await shows(hall, '.state', 'SoldPaddle 1');
    await shows(desk, 'body:not(:has(dialog)) #sold', '€155');
    await desk.keyboard.press('u');
    await shows(desk, '#call', 'Live');
    await read(desk, '#main', 'Floor bid');
    await desk.keyboard.type('p ');
    await shows(hall, '#title', /^2 /);
    assert.equal((await ann.get('/api/sales/live/lots/1')).lot.view.state, 'passed');
  });

  await claim('a key that the clerk repeats during a slow request acts once', async () => {
    await read(desk, '#main', 'Floor bid €110');
    let undos = 0;
    let release;
    const released = new Promise(resolve => release = resolve);
    await desk.route('**/desk', async route => {
      if (route.request().postDataJSON()?.call === 'undo' && ++undos) await released;
      await route.continue();
    });
    await desk.keyboard.press('g');
    await read(desk, '#call', 'Going once');
    await desk.keyboard.press('u');
    await shows(desk, '#notice', 'Sending…');
    await desk.keyboard.press('u');
    release();
    await shows(desk, '#notice', 'Key ignored');
    assert.equal(undos, 1);
    await desk.unroute('**/desk');
  });

  await claim('the desk and the saleroom screen warn while their feed is stalled', async () => {
    server.kill('SIGSTOP');
    try {
      for (const page of [desk, hall]) await shows(page, '#behind', 'Slow connection');
    } finally {
      server.kill('SIGCONT');
    }
    for (const page of [desk, hall]) await page.locator('#behind:empty').waitFor({ state: 'attached' });
  });

  await claim('an item is offered, found, bought once and rated', async () => {
    await desk.goto(`${url}/shop`);
    await press(desk, 'List an item');
    for (const [name, value] of Object.entries({ name: 'Brass lamp', category: 'Lamps', keywords: 'brass, red', price: '25.50', units: '3' }))
      await desk.fill(`dialog [name=${name}]`, value);
    await press(desk, 'Save');
    await shows(desk, '#items', 'Brass lamp');
    await hall.goto(`${url}/shop`);
    await press(hall, 'Add to cart');
    await logIn(hall, 'ann');
    await shows(hall, '#total', '€25.50');
    house.payment.kill('SIGSTOP');
    await press(hall, 'Review order');
    await hall.dblclick('dialog .main');
    await shows(hall, '#notice', 'Payment in progress');
    await hall.reload();
    await shows(hall, '#purchases', 'Payment in progress');
    house.payment.kill('SIGCONT');
    await shows(hall, '#purchases', 'Paid');
    assert.equal((await ann.get('/api/shop/purchases')).purchases.length, 1);
    await press(hall, 'Add to cart');
    await shows(hall, '#cart', '1 × Brass lamp');
    await look(hall, 'shop');
    await press(hall, 'Thumbs up');
    await shows(hall, '#notice', 'Thank you');
  });

  await claim('the catalogue does not call a voided bid outbid', async () => {
    await hall.goto(`${url}/sales/live`, { waitUntil: 'networkidle' });
    await shows(hall, '#tally', 'Leading on 1');
    await house.gavel('lot void live/2 1 --reason mistake');
    await shows(hall, '#outbid', 'Bid voided');
    assert.doesNotMatch(await hall.textContent('#tally'), /Outbid/);
  });
});
