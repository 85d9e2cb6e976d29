// Gives each test process its own ports. tools/cluster/ports.py claims the same blocks, and explains them.
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

const block = 100;
let [next, end] = [0, 0];

/** @param {number} port */
async function listen(port) {
  const server = createServer().listen(port, '127.0.0.1').unref();
  await once(server, 'listening');
  return server;
}

async function claimBlock() {
  for (let attempt = 0; attempt < 1000; ++attempt) {
    const first = block * randomInt(100, 200);
    try {
      await listen(first);
      for (let port = first + 1; port < first + block; ++port) (await listen(port)).close();
      return [first + 1, first + block];
    } catch (error) {
      if (error.code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Error('Every block of ports from 10000 to 20000 is in use. Run fewer tests at the same time.');
}

/** Returns the first of `count` consecutive ports. */
export async function ownPorts(count = 1) {
  if (next + count > end) [next, end] = await claimBlock();
  next += count;
  return next - count;
}
