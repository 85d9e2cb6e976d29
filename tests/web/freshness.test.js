// A board that is fetched over HTTP is at most 250 ms old, or says that it is unavailable.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 1);
  const server = await house.web();
  const board = async () => (await fetch(`${server.url}/api/sales/winter`)).json();
  await until(async () => (await board()).available);

  await claim('it shows a change that has no event', async () => {
    for (const [before, name] of ['ann', 'ben', 'cleo', 'dan'].entries()) {
      await house.client(server.url, name, 'winter');
      await sleep(260);
      assert.equal((await board()).sale.bidders, before + 1);
    }
  });

  await claim('it does not claim to be available while the cluster is silent', async () => {
    house.nodes.n1.kill('SIGSTOP');
    try {
      await sleep(300);
      assert.equal((await board()).available, false);
    } finally {
      house.nodes.n1.kill('SIGCONT');
    }
    await until(async () => (await board()).available);
  });
});
