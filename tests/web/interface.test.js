// The HTTP interface counts each bid once, tells what was missed, and answers each limit in words.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import WebSocket from 'ws';
import { Gavel } from '../../client/js/src/gavel.js';
import { eur, inHouse, password, root, slowHeartbeats, until } from './house.js';

const winter = '/api/sales/winter';

/** One request on a connection of its own. @param {string} url @param {unknown} [body] */
async function send(url, body, headers = {}, options = {}) {
  const request = (url.startsWith('https') ? https : http).request(url,
    { method: body ? 'POST' : 'GET', agent: false, headers: { 'content-type': 'application/json', ...headers }, ...options });
  const [response] = await once(request.end(body?.constructor === Object ? JSON.stringify(body) : body), 'response');
  const said = await text(response);
  return { status: response.statusCode, headers: response.headers, body: said.startsWith('{') ? JSON.parse(said) : said };
}

/** @param {ReturnType<typeof send>} sent @param {number} status @param {RegExp} words */
async function refused(sent, status, words) {
  const response = await sent;
  assert.match(`${response.status} ${response.body.message}`, RegExp(`^${status} .*${words.source}`));
}

await inHouse({ nodeOptions: slowHeartbeats() }, async (house, claim) => {
  await house.sale('winter', 20);
  await house.gavel('sale start winter --duration 1h');
  const [one, other] = [await house.web(), await house.web('--proxy', '127.0.0.1', '--origin', 'https://shop.example', '--per-address', '1')];
  const [ann, ben] = [await house.client(one.url, 'ann', 'winter'), await house.client(one.url, 'ben', 'winter')];
  const as = (who, name) => ({ authorization: `Bearer ${who.token}`, ...name && { 'gavel-request': name } });
  const socket = (server, path, options) => {
    const opened = new WebSocket(server.url.replace('http', 'ws') + path, options);
    house.atEnd.push(() => opened.terminate());
    return once(opened, 'message').then(([data]) => JSON.parse(data));
  };

  await claim('a bid that is sent again through another server counts once, and its session serves nobody else', async () => {
    const { session } = await ann.post(`${winter}/sessions`, {});
    const bid = (server, who, name = `${session}/1`) => send(`${server.url}${winter}/lots/1/bids`, { amount: eur(100) }, as(who, name));
    const first = await bid(one, ann);
    assert.equal(first.body.verdict, 'accepted');
    assert.deepEqual((await bid(other, ann)).body, first.body);
    await refused(bid(other, ben), 400, /belongs to another client/);
    await refused(bid(other, ben, '7/1'), 410, /expired/);
    assert.equal((await ann.get(`${winter}/lots/1/bids`)).bids.length, 1);
  });

  await claim('bidders and watchers go on when their server dies in the middle of bids', async () => {
    const doomed = await house.web();
    const clients = [await house.client([doomed.url, one.url], 'ann'), await house.client([doomed.url, other.url], 'ben')];
    const watch = await clients[0].watch(winter);
    house.atEnd.push(() => watch.close());
    for (let i = 0; i < 30; ++i) {
      if (i === 10) setTimeout(() => doomed.kill('SIGKILL'), 2);
      assert.equal((await clients[i % 2].command(`${winter}/lots/2/bids`, { amount: eur(100 + 10 * i) })).ordinal, i + 1);
    }
    await until(() => watch.board.views[2].bids === 30);
  });

  await claim('a command whose response is lost counts once, and the login stays valid on the next server', async () => {
    let lost = 0;
    const lossy = http.createServer(async (request, response) => {
      const { authorization, 'gavel-request': name } = request.headers;
      const answer = await send(one.url + request.url, await text(request), { authorization, ...name && { 'gavel-request': name } });
      if (name && ++lost) response.destroy();
      else response.writeHead(answer.status).end(JSON.stringify(answer.body));
    });
    house.atEnd.push(() => {
      lossy.close();
      lossy.closeAllConnections();
    });
    await once(lossy.listen(0, '127.0.0.1'), 'listening');
    const client = new Gavel([`http://127.0.0.1:${lossy.address().port}`, other.url], { token: ann.token, ordered: true });
    const { verdict, ordinal } = await client.command(`${winter}/lots/10/bids`, { amount: eur(100) });
    assert.deepEqual([lost, verdict, ordinal], [1, 'accepted', 1]);
  });

  await claim('who comes back is told what changed, and not the catalogue', async () => {
    await send(other.url + winter);
    await ann.command(`${winter}/lots/3/bids`, { amount: eur(100) });
    const { place } = await until(() => ann.get(winter).then(board => board.views[3].bids && board));
    await ben.command(`${winter}/lots/4/bids`, { amount: eur(150) });
    await until(async () => (await send(other.url + winter)).body.views[4].bids);
    const missed = await socket(other, `${winter}?from=${place}`);
    assert.deepEqual([Object.keys(missed.views), missed.lots, missed.views[4].price], [['3', '4'], undefined, eur(150)]);
  });

  await claim('corrections, new lots, talk and likes from a terminal reach a board', async () => {
    const watch = await ann.watch(winter);
    house.atEnd.push(() => watch.close());
    await house.gavel('lot correct winter/5 --title Orrery --reason misread');
    await house.gavel('lot add winter/5A --title Stand --start 10');
    await house.gavel('room say winter hello --as cy');
    await house.gavel('auction like winter/5a');
    const { board } = watch;
    await until(() => board.lots[5].title === 'Orrery' && board.order[5] === '5A' && board.likes['5A'] === 1 && Object.values(board.lines)[0].text === 'hello');
  });

  await claim('visitors need their accounts and roles, although names are free in this house', async () => {
    await refused(send(`${one.url}${winter}/mine`), 401, /login required/);
    await refused(send(`${one.url}${winter}/mine`, null, as({ token: '0'.repeat(64) + ann.token.slice(64) })), 401, /log-in/);
    for (const deed of [() => ben.get(`${winter}/mine`, { bidder: 'ann' }), () => ben.get(`${winter}/lots/1/book`), () => ben.get(`${winter}/invoices`, { bidder: '' }),
      () => ben.command('/api/shop/items', { name: 'Lamp', category: 'lamps', price: eur(5) }),
      () => ben.command(`${winter}/desk`, { call: 'next' }), () => ben.command(`${winter}/lots/6/bids`, { bidder: 'ann', amount: eur(100) })])
      await assert.rejects(deed, { status: 403 });
    const leaving = await house.client(one.url, 'ben');
    const former = as(leaving);
    await leaving.logOut();
    await refused(send(`${one.url}${winter}/mine`, null, former), 401, /ended/);
    await refused(send(`${one.url}${winter}/sessions`, {}, former), 401, /ended/);
  });

  await claim('wrong passwords make their own address wait, and no other visitor', async () => {
    const logIn = (from, typed) => send(`${other.url}/api/account/login`, { name: 'ann', password: typed }, { 'x-forwarded-for': from, 'x-forwarded-proto': 'https' });
    for (let i = 1; i <= 5; ++i) assert.equal((await logIn(`10.0.0.${i}, 2001:db8::${i}`, 'wrong horse')).status, 401);
    await refused(logIn('2001:db8::99', password), 429, /too many wrong/);
    const { headers, body } = await logIn('192.0.2.2', password);
    assert.match(headers['set-cookie'][0], /^__Host-gavel=\w+; Path=\/; HttpOnly; SameSite=Lax; Secure$/);
    assert.equal(body.token, undefined);
  });

  await claim('pages of other sites cannot call, unless they are named', async () => {
    const origin = 'https://shop.example';
    await refused(send(`${one.url}/api/account/stay`, {}, { ...as(ann), origin }), 403, /cross-origin request refused/);
    await refused(send(`${one.url}/api/account/stay`, {}, { ...as(ann), 'content-type': 'text/plain' }), 415, /application/);
    await refused(send(one.url, null, { host: 'shop.example' }), 421, /only local requests/);
    await assert.rejects(socket(one, winter, { origin }), /403/);
    const named = await send(`${other.url}/api/account/stay`, {}, { ...as(ann), origin });
    assert.deepEqual([named.status, named.headers['access-control-allow-origin']], [200, origin]);
  });

  await claim('what is wrong with a request is said', async () => {
    const bid = body => send(`${one.url}${winter}/lots/7/bids`, body, as(ann));
    await refused(bid('{"amount":'), 400, /JSON object/);
    await refused(bid({ amount: eur(100), maximun: true }), 400, /unknown field 'maximun'.*maximum/);
    await refused(bid({ amount: eur(100), vouched: true }), 400, /unknown field/);
    for (const minor of [1.5, '100', 2 ** 63]) await refused(bid({ amount: { minor } }), 400, /invalid minor: expected a whole number/);
    await refused(bid({ amount: eur(1) }), 409, /too low/);
    await refused(bid(`{"amount":${'['.repeat(50000)}${']'.repeat(50000)}}`), 400, /at most/);
    await refused(bid('x'.repeat(200000)), 413, /body too large/);
    await refused(send(one.url, null, { cookie: 'x'.repeat(20000) }), 431, /header too large/);
    await refused(send(`${one.url}/%zz`), 400, /hexadecimal/);
    await refused(send(`${one.url}/api/sales/%ff`), 404, /sale not found/);
    await refused(send(`${one.url}${winter}/lots/99`), 404, /no lot/);
    await refused(send(`${one.url}/api/likes/winter/99`, {}, as(ann)), 404, /lot not found/);
    await refused(send(`${one.url}${winter}/intervene`), 405, /POST/);
    await refused(send(`${one.url}/api/house`), 404, /--house/);
  });

  await claim('a crowd behind one address signs up while pages load, and guessing stays limited', async () => {
    const { url } = await house.web('--proxy', '127.0.0.1', '--rate', '100');
    const statusOf = async (path, body) => (await send(url + path, body, { 'x-forwarded-for': '192.0.2.9' })).status;
    const burst = (count, path, body) => Promise.all(Array.from({ length: count }, () => statusOf(`/api/account/${path}`, body)));
    const crowd = burst(12, 'sign-up', { password });
    assert.equal(await statusOf('/sales/winter'), 200);
    assert.deepEqual(await crowd, Array(12).fill(200));
    for (const [count, path, body] of [[12, 'sign-up', { password, setup_token: 'guess' }], [12, 'sign-in', { name: 'nobody', password }], [90, 'sign-up', {}]]) {
      assert.ok((await burst(count, path, body)).includes(429), path);
      assert.equal(await statusOf('/sales/winter'), 200);
    }
  });

  await claim('limits count for each address', async () => {
    const from = address => ({ 'x-forwarded-for': address });
    await socket(other, winter, { headers: from('192.0.2.3') });
    await assert.rejects(socket(other, winter, { headers: from('192.0.2.3') }), /429/);
    const small = await house.web('--proxy', '127.0.0.1', '--rate', '1', '--connections', '4');
    await until(async () => /1 requests per second/.test((await send(small.url + winter, null, from('192.0.2.3'))).body.message));
    assert.equal((await send(small.url + winter, null, from('192.0.2.4'))).status, 200);
    for (let i = 0; i < 4; ++i) await until(() => socket(small, winter));
    await refused(send(small.url), 503, /4 connections/);
  });

  await claim('an unknown picture is not found', async () => {
    await refused(send(`${one.url}${winter}/pictures/00`), 404, /picture not found/);
  });

  await claim('it speaks TLS, and takes a new certificate at SIGHUP', async () => {
    const certify = () => {
      execFileSync('openssl', 'req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem'.split(' '),
        { cwd: house.directory, stdio: 'ignore' });
      return { ca: readFileSync(`${house.directory}/cert.pem`) };
    };
    const first = certify();
    const secure = await house.web('--certificate', 'cert.pem', '--certificate-key', 'key.pem');
    assert.equal((await send(`${secure.url}/api/openapi.json`, null, {}, first)).body.info.title, 'Gavel');
    assert.equal((await socket(secure, winter, first)).order.length, 21);
    const second = certify();
    secure.kill('SIGHUP');
    await until(() => send(secure.url, null, {}, second));
  });

  await claim('it starts only with its own key', async () => {
    for (const key of ['house.pub', 'ops.key']) assert.deepEqual(await once(house.start('gavel-web', '--key', key), 'exit'), [7, null]);
  });

  await claim('the example bids, and follows its lot to the end', async () => {
    house.env.PASSWORD = password;
    const example = house.start(process.execPath, `${root}client/js/examples/bid.js`, one.url, 'ann', 'winter', '9', '40000');
    await until(() => example.said.includes('open 10000 yours'));
    await house.gavel('lot end winter/9 --reason test');
    await until(() => example.exitCode === 0 && example.said.endsWith('sold 10000 yours\n'));
  });
});
