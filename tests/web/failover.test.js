// The JavaScript client picks one of several servers at random, and fails over without repeating a request.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import WebSocket, { WebSocketServer } from 'ws';
import { Gavel } from '../../client/js/src/gavel.js';
import { Watch } from '../../client/js/src/watch.js';
import { until } from './house.js';

/**
 * A stand-in for gavel-web that records its requests, and drops the connection of those to /api/lost.
 * @param {import('node:test').TestContext} t
 * @returns {Promise<{url: string, requests: string[], crash: () => void}>}
 */
async function stub(t) {
  /** @type {string[]} */
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`);
    if (request.url === '/api/lost') response.destroy();
    else response.end(JSON.stringify({ place: '1', now: 0, token: 'secret' }));
  });
  const sockets = new WebSocketServer({ server }).on('connection', (socket, request) => {
    requests.push(`WATCH ${request.url} ${request.headers.authorization}`);
    socket.on('message', text => requests.push(`MESSAGE ${text}`));
    socket.send(JSON.stringify({ place: '2', now: 0 }));
  });
  const crash = () => {
    for (const socket of sockets.clients) socket.terminate();
    server.close();
    server.closeAllConnections();
  };
  t.after(crash);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, requests, crash };
}

test('clients spread over all servers, unless they keep the order', () => {
  const servers = [1, 2, 3].map(port => `http://127.0.0.1:${port}/`);
  const picked = (/** @type {object} */ options) => [...new Set(Array.from({ length: 200 }, () => new Gavel(servers, options).url('')))].sort();
  assert.deepEqual(picked({}), servers);
  for (const options of [{ ordered: true }, { cookie: true }]) assert.deepEqual(picked(options), [servers[0]]);
});

test('a request that is sent once skips a dead server', async t => {
  const [dead, live] = [await stub(t), await stub(t)];
  dead.crash();
  const client = () => new Gavel([dead.url, live.url], { ordered: true });
  await client().post('/api/once', {});
  await client().signUp({ password: 'correct horse' });
  await client().upload('/api/photos', new Uint8Array(1));
  assert.deepEqual(live.requests.filter(line => line.startsWith('POST')), ['POST /api/once', 'POST /api/account/sign-up', 'POST /api/photos']);
});

test('such a request is not repeated when its response is lost, and the next one goes to another server', async t => {
  const [first, second] = [await stub(t), await stub(t)];
  const client = new Gavel([first.url, second.url], { ordered: true });
  await assert.rejects(client.post('/api/lost', {}), { status: 0 });
  await client.get('/api/next');
  assert.deepEqual([first.requests, second.requests], [['GET /api/health', 'POST /api/lost'], ['GET /api/next']]);
});

test('a client with one address sends no health check', async t => {
  const only = await stub(t);
  await new Gavel(only.url).post('/api/once', {});
  assert.deepEqual(only.requests, ['POST /api/once']);
});

test('a board resumes on another server, from its last place and with its login', async t => {
  const [first, second] = [await stub(t), await stub(t)];
  const client = new Gavel([first.url, second.url], { ordered: true, token: 'secret' });
  const watch = await client.watch('/api/sales/winter');
  t.after(() => watch.close());
  await until(() => watch.board.place === '2');
  first.crash();
  await until(() => second.requests.length > 0 && watch.connected);
  assert.deepEqual(second.requests, ['WATCH /api/sales/winter?from=2 Bearer secret']);
  assert.equal(client.url(''), `${second.url}/`);
});

test('a selective watch sends nothing to a server that does not confirm it, and reads the board again after a break', async t => {
  const [first, second] = [await stub(t), await stub(t)];
  const watch = await new Gavel([first.url, second.url], { WebSocket, ordered: true, token: 'secret' }).watch('/api/sales/winter', { selective: true });
  t.after(() => watch.close());
  watch.follow(['1']);
  await until(() => watch.board.place === '2');
  watch.follow(['2']);
  assert.deepEqual([watch.selective, watch.follows('3')], [false, true]);
  await fetch(`${first.url}/api/later`);
  first.crash();
  await until(() => second.requests.length > 0 && watch.connected);
  const opening = ['GET /api/sales/winter', 'WATCH /api/sales/winter?from=1&feed=selective Bearer secret'];
  assert.deepEqual([first.requests, second.requests], [[...opening, 'GET /api/later'], opening]);
});

test('a selective watch whose socket is slow to open is behind until its lots have arrived', async t => {
  const socket = { send: () => {}, close: () => {}, onmessage: (/** @type {{data: string}} */ event) => void event };
  const board = { place: '1', now: 0 };
  const watch = new Watch(board, () => socket, async () => board);
  t.after(() => watch.close());
  await new Promise(resolve => watch.onbehind = watch.onconnection = resolve);
  assert.equal(watch.behind, true);
  socket.onmessage({ data: JSON.stringify({ ...board, elapsed: 0, selection: 0 }) });
  assert.equal(watch.behind, true);
  socket.onmessage({ data: JSON.stringify({ ...board, elapsed: 60000, selection: 1 }) });
  assert.equal(watch.behind, false);
});
