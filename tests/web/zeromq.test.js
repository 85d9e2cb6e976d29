// A client in JavaScript that follows WIRE.md bids through the death of its gateway, and each bid counts once.
import assert from 'node:assert/strict';
import { inHouse, root, until } from './house.js';

await inHouse({ keyed: false }, async house => {
  await house.gavel('auction item add lamp --start 20.00 --id lot-7');
  await house.gavel('auction start lot-7 --duration 10m');
  const leader = await house.leaderOf('lot-7');
  const address = (await house.card(`${leader}/node.json`)).endpoints.client.slice('tcp://'.length);
  const client = house.start(process.execPath, `${root}client/js/examples/zeromq.js`, house.env.GAVEL_CLUSTER, address, 'lot-7', 'jo', 40);
  await until(() => /^5 jo/m.test(client.said) || client.exitCode !== null);
  house.nodes[leader].kill('SIGKILL');
  await until(() => client.stdout.closed && client.exitCode !== null);
  assert.deepEqual(client.said.trim().split('\n'), Array.from({ length: 40 }, (_, i) => `${i + 1} jo ${2000 + 100 * i}`));
  assert.equal((await house.gavel('auction history lot-7')).length, 40);
});
