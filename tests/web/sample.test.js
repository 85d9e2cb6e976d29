// The sample sale of the README's screenshot shows a bidder's standing on a laptop and on a phone.
import assert from 'node:assert/strict';
import { browserFor, shows } from './browser.js';
import { eur, inHouse, password, root } from './house.js';
import { screenshotOfAll } from './screenshots.js';

const sample = `${root}tools/docs/sample`;

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.gavel('cluster profile --name', 'Lindqvist & Moor', '--tagline', 'Auctioneers since 1921', '--logo', `${sample}/logo.png`);
  await house.gavel('sale add sample --soft-close 2m --premium 25 --tax 19', 'Art and antiques');
  await house.gavel('sale import sample', `${sample}/lots.csv`);
  await house.gavel('sale start sample --duration 2h --every 1m');
  const { url } = await house.web();
  const [ben, ann] = [await house.client(url, 'ben', 'sample'), await house.client(url, 'ann', 'sample')];
  for (const [bidder, lot, euros] of [[ben, 1, 800], [ann, 1, 900], [ann, 2, 1200], [ben, 2, 1300], [ben, 3, 400]])
    await bidder.command(`/api/sales/sample/lots/${lot}/bids`, { amount: eur(euros) });
  const open = await browserFor(house);

  /** @param {string} path @param {number} width */
  async function openAsAnn(path, width) {
    const page = await open('about:blank', { viewport: { width, height: 820 } });
    await page.request.post(`${url}/api/account/sign-in`, { data: { name: 'ann', password } });
    await page.goto(url + path);
    return page;
  }

  await claim('the catalogue and the lot show their photographs, prices and who leads', async () => {
    const [laptop, phone] = [await openAsAnn('/sales/sample', 1280), await openAsAnn('/sales/sample/lots/2', 390)];
    await shows(laptop, '.card[data-lot="1"]', /€900.*Leading/);
    await shows(laptop, '.card[data-lot="2"]', /€1,300.*Outbid/);
    await shows(phone, '#standing', 'Outbid');
    for (const page of [laptop, phone]) {
      await page.waitForFunction(() => {
        const visible = [...document.images].filter(image => image.checkVisibility() && image.getBoundingClientRect().top < window.innerHeight);
        return visible.length > 4 && visible.every(image => image.complete && image.naturalWidth > 0);
      });
      assert.deepEqual(page.errors, []);
    }
    await screenshotOfAll(open, [laptop, phone], 'screenshot');
  });
});
