// The JavaScript client on Node.js leaves an HTTP/2 connection that has gone silent.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { setDefaultCACertificates } from 'node:tls';
import { Gavel } from '../../client/js/src/gavel.js';

const pem = execFileSync('openssl', ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-keyout', '-', '-subj', '/CN=test',
  '-addext', 'subjectAltName=IP:127.0.0.1'], { encoding: 'utf8', stdio: 'pipe' });
setDefaultCACertificates([pem.slice(pem.indexOf('-----BEGIN CERTIFICATE'))]);

/**
 * Starts an HTTPS server that describes each request, behind a relay. After `cut()`, the relay discards the data of the
 * connections that were open, as a router does that has lost its state.
 * @param {import('node:test').TestContext} t
 */
async function serverBehindRelay(t) {
  const server = createSecureServer({ key: pem, cert: pem, allowHTTP1: true }, async (request, response) => {
    const { method, url, httpVersion, headers } = request;
    if (url === '/api/lost') return request.socket.destroy();
    if (url === '/api/silent') return;
    response.statusCode = url === '/api/missing' ? 404 : 200;
    response.end(JSON.stringify({ verdict: 'not_found', method, url, httpVersion, login: headers.authorization, body: await text(request) }));
  });
  /** @type {import('node:net').Socket[]} */
  const sockets = [];
  const relay = createServer(client => {
    const upstream = connect(server.address().port, '127.0.0.1');
    client.pipe(upstream).pipe(client);
    for (const socket of [client, upstream]) sockets.push(socket.on('error', () => client.destroy()));
  });
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    relay.close();
    server.close();
  });
  await Promise.all([server, relay].map(one => once(one.listen(0, '127.0.0.1'), 'listening')));
  return { url: `https://127.0.0.1:${relay.address().port}`, cut: () => sockets.forEach(socket => socket.unpipe()) };
}

test('after a timeout, each kind of request uses a new connection', async t => {
  const { url, cut } = await serverBehindRelay(t);
  const gavel = new Gavel(url, { token: 'secret', patience: 0 });
  assert.equal((await gavel.get('/api/sales')).httpVersion, '2.0');
  for (const outage of [1, 2]) {
    cut();
    await assert.rejects(gavel.post('/api/once', {}, 200), { verdict: 'unavailable' });
    const reply = await gavel.get('/api/sales', { outage });
    assert.deepEqual([reply.method, reply.url, reply.login], ['GET', `/api/sales?outage=${outage}`, 'Bearer secret']);
  }
  assert.equal((await gavel.post('/api/once', { lot: 'é' })).body, '{"lot":"é"}');
  assert.equal((await gavel.upload('/api/photos', new Blob(['pixels']))).body, 'pixels');
  await assert.rejects(gavel.get('/api/missing'), { status: 404, verdict: 'not_found' });
  assert.equal((await new Gavel(url, { patience: 0 }).get('/api/sales')).url, '/api/sales');
});

for (const fate of ['lost', 'silent'])
  test(`the client returns to fetch if its own connection is ${fate}, because only fetch may know the proxy`, async t => {
    const { url, cut } = await serverBehindRelay(t);
    const gavel = new Gavel(url, { patience: 0 });
    await gavel.get('/api/sales');
    cut();
    await assert.rejects(gavel.post('/api/once', {}, 200));
    await assert.rejects(gavel.post(`/api/${fate}`, {}, fate === 'silent' ? 200 : undefined));
    t.mock.method(globalThis, 'fetch', async () => Response.json({ through: 'fetch' }));
    assert.equal((await gavel.get('/api/sales')).through, 'fetch');
  });
