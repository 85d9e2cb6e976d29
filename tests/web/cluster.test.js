// An operator breaks nodes from the page and sees the election, live and in a recording.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { browserFor, logIn, look, press, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

await inHouse({ nodes: 5 }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 1);
  await house.gavel('sale start winter --duration 1h');
  const recorder = house.start('gavel-sniff', '--key', 'ops.key', '--record', 'bus.gsniff');
  const { url } = await house.web('--house', 'staff', '--allow-faults');
  const bidders = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  const open = await browserFor(house);
  const page = await open(`${url}/house`);
  const strike = async (node, fault) => {
    await page.selectOption('#pick', node);
    await press(page, fault);
  };
  let leader = '';
  let bids = 0;
  // The last answer of a gateway that dies may have reached its client, and not the sniffer.
  const allBids = () => RegExp(`^(${bids.toLocaleString('en')}|${(bids - 1).toLocaleString('en')})$`);

  await claim('it is for the staff', async () => {
    await assert.rejects(bidders[0].get('/api/house'), { status: 403 });
    await assert.rejects(bidders[0].post('/api/house/faults', { node: 'n1', fault: 'kill' }), { status: 403 });
    await logIn(page, 'office');
    await shows(page, '#ms', '5');
    assert.deepEqual(await page.locator('.node .id').allTextContents(), ['n1', 'n2', 'n3', 'n4', 'n5']);
  });

  await claim('a killed leader’s successor is elected in slow motion, and no bid is lost', async () => {
    let goesOn = true;
    const bidding = (async () => {
      for (; goesOn; await sleep(10)) await bidders[++bids % 2].command('/api/sales/winter/lots/1/bids', { amount: eur(100 + 10 * bids) });
    })();
    try {
      leader = await house.leaderOf('winter');
      await shows(page, '#say', `${leader} is the leader of winter`);
      await shows(page, '#flight', 'A quorum has it on disk');
      await shows(page, '#why', 'is the sequencer');
      assert.ok(await page.evaluate(() => ['.ring', '#do'].every(one => document.querySelector(one).getBoundingClientRect().bottom <= innerHeight)));
      await strike(leader, 'Kill');
      await until(() => house.nodes[leader].signalCode === 'SIGKILL');
      await shows(page, '#say', `${leader} stops responding`);
    } finally {
      goesOn = false;
      await bidding;
    }
    await shows(page, '.node.dead', leader);
    await shows(page, '#list', 'The next bid is acknowledged');
    await page.locator('#list button', { hasText: `${await house.leaderOf('winter')}’s token returns` }).last().click();
    await shows(page, '#sum', /[23] of 4 votes/);
    await shows(page, '#acknowledged', allBids());
    assert.deepEqual(await page.locator('#lost, #doubled').allInnerTexts(), ['0', '0']);
    await look(page, 'house');
  });

  await claim('a node that is cut off hears nobody until it is healed, and a frozen one comes back', async () => {
    // The ring draws a leader differently, and any node can be the metadata leader by now.
    const excluded = [leader, await house.leaderOf('directory')];
    const node = ['n2', 'n3', 'n4'].find(name => !excluded.includes(name));
    const heard = () => page.locator('#hears tr', { hasText: `${node} receives` }).locator('[aria-label=yes]').count();
    await page.selectOption('#group', 'directory');
    await until(heard);
    await strike(node, 'Cut');
    await shows(page, '.node.hurt', node);
    await until(async () => await heard() === 0);
    await strike(node, 'Heal');
    await shows(page, '#hurt', 'no longer');
    await until(heard);
    await strike(node, 'Freeze');
    await shows(page, '.node.dead', node);
    await shows(page, '.node:not(.dead)', node);
  });

  await claim('a slider goes over the recording of all that', async () => {
    recorder.kill('SIGINT');
    await once(recorder, 'exit');
    await page.goto(`${(await house.web('--recording', 'bus.gsniff')).url}/house`);
    await shows(page, '.node.dead', leader);
    await shows(page, '#acknowledged', allBids());
    await page.locator('#time').fill('3');
    await shows(page, '#acknowledged', /^0$/);
    await press(page, 'Go to end');
    await press(page, 'Replay');
    await shows(page, '#unit', /^ms$/);
    assert.deepEqual([await page.isVisible('#faults'), page.errors], [false, []]);
  });
});
