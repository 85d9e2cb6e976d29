// A node and a web server log SIGUSR1 and SIGUSR2, and keep running.
import assert from 'node:assert/strict';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  const server = await house.web();
  // No interface has this address, so the node waits and opens no socket.
  const waiting = house.start('gavel-node', '--data-dir', 'waiting', '--listen', '203.0.113.77', '--no-beacon', '--allow-plaintext');
  await until(() => waiting.said.includes('waiting to listen'));

  for (const [name, program] of Object.entries({ 'a node': house.nodes.n1, 'a node without a network': waiting, 'a web server': server })) {
    await claim(`${name} ignores both`, async () => {
      for (const signal of /** @type {const} */ (['SIGUSR1', 'SIGUSR2', 'SIGUSR1'])) {
        program.said = '';
        program.kill(signal);
        await until(() => program.signalCode ?? program.said.includes(`ignored ${signal}`));
        assert.equal(program.signalCode, null);
      }
    });
  }

  await claim('they still serve, and SIGTERM still stops them', async () => {
    await house.client(server.url, 'ann');
    for (const program of [server, waiting, house.nodes.n1]) {
      program.kill('SIGTERM');
      await until(() => program.exitCode === 0);
    }
  });
});
