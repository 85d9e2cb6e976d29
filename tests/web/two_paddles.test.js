// A bidder with an online paddle and one from staff sees both as their own.
import assert from 'node:assert/strict';
import { browserFor, goToLot, logIn, look, placeBid, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

const winter = '/api/sales/winter';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 2);
  await house.gavel('lot add winter/3 --title Globe --start 100 --kind sealed');
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  await house.gavel('person add --name Ann --sale winter --paddle 50');
  await house.gavel('bid winter/1 --max 150 --bidder person:1');
  await ben.command(`${winter}/lots/1/bids`, { amount: eur(200) });
  await ann.command(`${winter}/lots/2/bids`, { amount: eur(100) });
  await house.gavel('bid winter/3 300 --bidder person:1');
  await ann.command(`${winter}/lots/3/bids`, { amount: eur(400) });
  await house.gavel('person link 1 ann');
  await until(async () => (await ann.get(`${winter}/mine`)).other_paddles.includes(50));

  const open = await browserFor(house);
  const page = await open(`${url}/sales/winter`);
  await page.click('#me button');
  await logIn(page, 'ann');

  await claim('a bidder who lowers a sealed bid learns that a higher one from before the merge still counts', async () => {
    await page.locator('dialog').waitFor({ state: 'detached' });
    await goToLot(page, '3');
    await shows(page, '#hint', 'Your bid is €400');
    await placeBid(page, '150');
    await shows(page, '#wrong', '€300 with another paddle still counts');
  });

  await claim('the command line also warns of a higher sealed bid, and only while it is higher', async () => {
    await house.gavel('cluster settings --accounts required');
    await house.gavel('login ann');
    assert.doesNotMatch(await house.outputOf('bid winter/3 350'), /still counts/);
    assert.match(await house.outputOf('bid winter/3 120'), /150\.00 EUR with another paddle still counts/);
    await house.gavel('login office');
  });

  await claim('a bid under the other paddle shows as leading before the page has read the bids again', async () => {
    await goToLot(page, '1');
    await shows(page, '#standing', /outbid/i);
    await page.route(/\/mine\b/, route => route.abort());
    await page.fill('#amount', '300');
    await placeBid(page);
    await shows(page, '#standing', /leading/i);
    await look(page, 'two-paddles');
    const { lots } = await ann.get(`${winter}/mine`);
    assert.deepEqual([lots[0].view.leader, lots[0].fate, lots[0].highest], [50, 'leads', 30000]);
  });
});
