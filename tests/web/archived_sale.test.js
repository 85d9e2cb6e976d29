// An archived sale keeps its pages, photographs and office screens after its replica has retired.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { browserFor, fillIn, logIn, look, shows } from './browser.js';
import { eur, inHouse, root, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  house.nodes.n1.kill();
  await once(house.nodes.n1, 'exit');
  house.startNode(1, '--retain-closed', '1');
  await house.allVoteIn('directory');
  await house.sale('winter', 3);
  await house.gavel('sale start winter --duration 1h');
  const first = await house.web();
  const winter = '/api/sales/winter';
  const [ann, admin] = [await house.client(first.url, 'ann', 'winter'), await house.client(first.url, 'office')];
  await admin.upload(`${winter}/lots/2/photos?name=logo.png`, readFileSync(`${root}tools/docs/sample/logo.png`));
  await ann.command(`${winter}/lots/1/bids`, { amount: eur(777), maximum: true });
  for (const line of ['sale end winter --reason over --yes', 'sale bill winter', 'sale add spring Spring', 'lot move winter/3 spring',
    'sale archive winter --unsettled']) await house.gavel(line);
  const copy = `${house.directory}/n1/archive/winter.gavel`;
  await until(() => existsSync(copy));
  rmSync(copy);
  // This server has nothing in its caches.
  const { url } = await house.web();

  await claim('the public reads the pages and photographs, but no maximum bid', async () => {
    const [photo] = (await admin.get(`${winter}/catalogue`, { lot: '2', alone: true })).lots[0].photos;
    for (const path of ['/sales/winter', '/sales/winter/results', '/sales/winter/lots/1', winter, `${winter}/lots/1/bids`,
      `${winter}/photos/${photo.hash}/small`]) {
      const response = await fetch(url + path);
      assert.equal(response.status, 200, path);
      assert.doesNotMatch(await response.text(), /\b77700\b/, path);
    }
  });

  await claim('a bidder reads her lots, and cannot bid', async () => {
    assert.equal((await ann.get(`${winter}/mine`)).lots[0].highest, 77700);
    await assert.rejects(ann.command(`${winter}/lots/2/bids`, { amount: eur(100) }), { status: 409, code: 'sale_archived' });
  });

  await claim('the office shows each screen of the sale, and changes when sales are archived', async () => {
    const page = await (await browserFor(house))(`${url}/office#/sales`);
    await page.click('main button.main');
    await logIn(page, 'office');
    await shows(page, 'tr', 'Archived');
    for (const tab of ['overview', 'bidders', 'cashier', 'invoices', 'settlements', 'print', 'lots']) {
      await page.goto(`${url}/office#/sales/winter/${tab}`);
      await page.locator(`nav.tabs a[aria-current][href$="${tab}"]`).waitFor();
    }
    await shows(page, 'tr', 'Moved to spring');
    assert.equal(await page.getByRole('button', { name: /^(Move|List in shop|Recall)/ }).count(), 0);
    await look(page, 'office-archived');
    await page.goto(`${url}/office#/settings`);
    await fillIn(page, 'Edit archiving', { 'Days until a settled sale': '30' });
    await shows(page, 'main', 'After 30 days');
    await page.goto(`${url}/sales/winter/lots/1`);
    await shows(page, 'main', 'Sold');
  });
});
