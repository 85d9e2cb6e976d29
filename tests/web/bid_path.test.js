// Reused sessions, cached pages and buffered reads do not change what a visitor gets.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { eur, inHouse, patience, until } from './house.js';

const winter = '/api/sales/winter';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.sale('winter', 40);
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];

  /** @param {{token: string}} who @param {number} lot @param {number} euros @param {Record<string, string>} headers */
  async function bid(who, lot, euros, headers = {}) {
    const response = await fetch(`${url}${winter}/lots/${lot}/bids`, {
      method: 'POST', body: JSON.stringify({ amount: eur(euros) }),
      headers: { authorization: `Bearer ${who.token}`, 'content-type': 'application/json', ...headers },
    });
    return { ...await response.json(), status: response.status };
  }

  await claim('bids without a number share a session, and continue when it ends', async () => {
    const open = async () => BigInt((await ben.post(`${winter}/sessions`, {})).session);
    const before = await open();
    for (const lot of [1, 2, 3]) assert.equal((await bid(ann, lot, 100)).verdict, 'accepted');
    const after = await open();
    // A session's ID is its log index and a position of 20 bits. A high request number ends it for lower ones.
    let sessions = 0;
    for (let index = before >> 20n; index <= after >> 20n; ++index)
      for (let position = 1n; position <= 8n; ++position)
        if ((await bid(ann, 4, 1, { 'gavel-request': `${index << 20n | position}/1000` })).status === 409) ++sessions;
    assert.equal(sessions, 1);
    assert.equal((await bid(ann, 4, 100)).ordinal, 1);
  });

  await claim('concurrent bids of one login are each placed once', async () => {
    const lots = Array.from({ length: 20 }, (_, i) => 21 + i);
    for (const [round, who] of [ann, ben, ann, ben].entries()) {
      const replies = await Promise.all(lots.map(lot => bid(who, lot, 100 + 10 * round)));
      assert.deepEqual(replies.map(reply => reply.ordinal), lots.map(() => round + 1));
    }
  });

  await claim('a logout, a block and a changed role each stop the next bid', async () => {
    const stops = [
      ['cyril', 401, who => who.logOut()],
      ['dora', 409, async who => house.gavel(`sale block winter ${(await who.get(`${winter}/mine`)).paddle}`)],
      ['emil', 403, () => house.gavel('account set emil --role guest')]];
    for (const [index, [name, status, stop]] of stops.entries()) {
      const who = await house.client(url, name, 'winter');
      const { token } = who;
      assert.equal((await bid(who, 5 + index, 100)).status, 200);
      await stop(who);
      assert.equal((await bid({ token }, 8, 100)).status, status, name);
    }
    assert.deepEqual((await ann.get(`${winter}/lots/8/bids`)).bids, []);
  });

  await claim("a lot's page follows a correction", async () => {
    const page = async () => (await fetch(`${url}/sales/winter/lots/9`)).text();
    assert.match(await page(), /<title>Lot 9, Victorian/);
    await house.gavel('lot correct winter/9 --title Orrery --reason misread');
    await until(async () => /<title>Lot 9, Orrery/.test(await page()));
  });

  await claim('a long list is compressed only for a client that accepts it', async () => {
    for (const [accepted, used] of [['gzip', 'gzip'], ['identity', null]]) {
      const response = await fetch(`${url}${winter}/preview`, { headers: { 'accept-encoding': accepted } });
      assert.deepEqual([response.headers.get('content-encoding'), (await response.json()).lots.length], [used, 8]);
    }
  });

  await claim('pipelined requests over TLS all get their responses', async () => {
    execFileSync('openssl', 'req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem'.split(' '),
      { cwd: house.directory, stdio: 'ignore' });
    const { port } = new URL((await house.web('--certificate', 'cert.pem', '--certificate-key', 'key.pem')).url);
    const socket = tls.connect({ host: '127.0.0.1', port, ca: readFileSync(`${house.directory}/cert.pem`) });
    socket.setTimeout(patience, () => socket.destroy());
    // These responses can fill the socket, because the client is slow to start reading.
    socket.write('GET /sales/winter/lots/1 HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(800));
    const body = JSON.stringify({ amount: eur(100) });
    for (let lot = 11; lot <= 20; ++lot)
      await new Promise(sent => socket.write([`POST ${winter}/lots/${lot}/bids HTTP/1.1`, 'Host: localhost', `Authorization: Bearer ${ann.token}`,
        `Connection: ${lot === 20 ? 'close' : 'keep-alive'}`, 'Content-Type: application/json', `Content-Length: ${body.length}`, '', body].join('\r\n'), sent));
    await sleep(1000);
    const responses = (await text(socket)).split('HTTP/1.1 200 OK').slice(1).map(response => response.split('\r\n\r\n')[1]);
    assert.equal(new Set(responses.slice(0, 800)).size, 1);
    assert.deepEqual(responses.slice(800).map(reply => JSON.parse(reply).verdict), Array(10).fill('accepted'));
  });
});
