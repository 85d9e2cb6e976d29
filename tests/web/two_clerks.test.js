// Two clerks share a gala's live sale. Each key acts only on what its clerk saw, and the hall shows the result.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, logIn, look, read, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const api = '/api/sales/gala';
  const longTitle = 'A week for eight in a lakeside house with a boat, a cook and a guide to the mountains, '.repeat(2).slice(0, 140);
  await house.gavel('sale add gala Gala --steps 10 --patience 1h');
  writeFileSync(`${house.directory}/gala.csv`,
    `lot,title,start,reserve,live\n1,"${longTitle}",100,,yes\n2,Piano,100,300,yes\n3,Quilt,100,,yes\n101,Hamper,20,,no\n102,Vase,20,,no\n`);
  await house.gavel('sale import gala gala.csv');
  await house.registerGuests('gala');
  await house.gavel('sale start gala --duration 2h');
  await house.gavel('account add cleo --role clerk');
  const { url } = await house.web();
  const [ann, cleo] = [await house.client(url, 'ann', 'gala'), await house.client(url, 'cleo')];
  const open = await browserFor(house);
  const [desk, other] = [await open(`${url}/sales/gala/desk`), await open(`${url}/sales/gala/desk`, { locale: 'de-DE' })];
  const hall = await open(`${url}/sales/gala/hall`, { viewport: { width: 1920, height: 1080 } });
  await logIn(desk, 'office');
  await logIn(other, 'cleo');
  const lotOf = async (/** @type {number} */ lot) => (await cleo.get(`${api}/catalogue`, { lot, alone: true })).lots[0];
  const standing = async (/** @type {number} */ lot) => lotOf(lot).then(({ view }) => `${view.state} ${view.price.minor / 100}`);
  const floorBid = (/** @type {number} */ lot, /** @type {number} */ euros) =>
    cleo.command(`${api}/lots/${lot}/bids`, { bidder: '', via: 'floor', amount: eur(euros) });
  const closed = () => desk.locator('dialog').waitFor({ state: 'detached' });

  await claim('of two Undos of one bid, the later one is refused and shows the latest step', async () => {
    await cleo.command(`${api}/desk`, { call: 'next' });
    for (const euros of [100, 110]) await floorBid(1, euros);
    await shows(hall, '#next', '2 Piano');
    await shows(other, '#step', 'Saalgebot 110');
    await read(desk, '#step', 'Floor bid €110');
    let release;
    const released = new Promise(resolve => release = resolve);
    await desk.route('**/desk', async route => {
      if (route.request().postDataJSON()?.call === 'undo') await released;
      await route.continue();
    });
    await desk.keyboard.press('u');
    await other.keyboard.press('u');
    await shows(other, '#notice', 'Saalgebot 110');
    release();
    await shows(desk, '#notice', 'Latest step: Floor bid €100');
    await desk.unrouteAll({ behavior: 'wait' });
    assert.equal(await standing(1), 'open 100');
  });

  await claim('Undo reverses a wrong asking price, and keeps the bid', async () => {
    await desk.keyboard.press('a');
    await desk.locator('dialog [name=typed]').pressSequentially('640\n');
    await closed();
    await desk.keyboard.press('u');
    await shows(desk, '#notice', 'Undone Asking price €640');
    await shows(desk, '#asking', '€110');
    assert.equal(await standing(1), 'open 100');
  });

  await claim('an old hammer dialog does not sell another bid of the same amount', async () => {
    await read(desk, '#have', '€100');
    await desk.keyboard.press('h');
    await read(other, '#step', 'Zuschlag bei 100');
    await other.keyboard.press('u');
    await read(other, '#step', 'Saalgebot 100');
    await other.keyboard.press('u');
    await read(other, '#step', 'Aufruf von Los 1');
    await other.keyboard.press('t');
    await shows(other, '#step', 'Telefongebot 100');
    await desk.keyboard.type('1\n');
    await shows(desk, 'dialog .wrong', 'Latest step: Telephone bid €100');
    await desk.keyboard.press('Escape');
    assert.equal(await standing(1), 'open 100');
  });

  await claim('a second Enter does not undo the sale, and the hall shows it beside silent lots', async () => {
    await desk.focus('#undo');
    await read(desk, '#bids li', 'telephone');
    await desk.keyboard.press('h');
    await desk.locator('dialog [name=paddle]').pressSequentially('1\n');
    await closed();
    await desk.keyboard.press('Enter');
    await read(hall, '.state', 'SoldPaddle 1');
    assert.equal(await standing(1), 'sold 100');
    const [state, footer] = [await hall.locator('.state').boundingBox(), await hall.locator('footer').boundingBox()];
    assert.ok(state.y + state.height <= footer.y, 'a long title leaves room for the result');
  });

  await claim('only a completed sale lowers the reserve', async () => {
    const reserve = async () => (await lotOf(2)).terms.reserve / 100;
    await cleo.command(`${api}/desk`, { call: 'next' });
    await floorBid(2, 110);
    await read(desk, '#step', 'Floor bid €110');
    await desk.keyboard.press('r');
    await desk.locator('dialog [name=reason]').pressSequentially('agreed\n');
    await shows(desk, 'dialog .wrong', 'Enter a paddle number');
    await desk.keyboard.press('Escape');
    await read(desk, '#call', 'Knocked down');
    assert.deepEqual([await standing(2), await reserve()], ['paused 110', 300]);
    await desk.keyboard.press('r');
    await desk.fill('dialog [name=reason]', 'agreed');
    await desk.locator('dialog [name=paddle]').pressSequentially('1\n');
    await closed();
    assert.deepEqual([await standing(2), await reserve()], ['sold 110', 110]);
    await desk.keyboard.press('u');
    await shows(desk, '#estimate', /Reserve €300.*not met/);
  });

  await claim('online bids every 200 ms do not block an Undo', async () => {
    let [bids, isOver] = [0, false];
    const bidding = (async () => {
      for (; !isOver && bids < 500; await new Promise(resolve => setTimeout(resolve, 200)))
        await ann.command(`${api}/lots/2/bids`, { amount: eur(120 + 10 * bids++) });
    })();
    await until(() => bids > 5);
    await desk.keyboard.press('u');
    await shows(desk, '#notice', 'Undone Floor bid €110').finally(() => isOver = true);
    await bidding;
    assert.deepEqual((await cleo.get(`${api}/lots/2/book`)).voided, [1]);
    await cleo.command(`${api}/desk`, { call: 'pass' });
  });

  await claim('a new device knows the silent lot that was sold at the desk, and its links do not overlap', async () => {
    await ann.command(`${api}/lots/101/bids`, { amount: eur(20) });
    await house.gavel('lot end gala/101 --reason tie --yes');
    await house.gavel('lot reopen gala/101 --live --reason tie');
    await cleo.command(`${api}/desk`, { call: 'hammer' });
    await other.evaluate(() => sessionStorage.clear());
    await other.reload();
    await shows(other, '#title', 'Hamper');
    await shows(other, '#step', 'Verkauf von Los 101');
    await look(other, 'desk-german');
    await other.setViewportSize({ width: 360, height: 740 });
    await other.evaluate(() => scrollTo(0, document.body.scrollHeight));
    assert.deepEqual(await other.locator('.bar :is(a, button)').evaluateAll(links => links.filter(link => {
      const { x, y, width, height } = link.getBoundingClientRect();
      return ![2, height / 2, height - 2].every(down => link.contains(document.elementFromPoint(x + width / 2, y + down)));
    }).map(link => link.textContent)), []);
  });
});
