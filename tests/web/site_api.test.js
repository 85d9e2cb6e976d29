// The web server follows the HTTP standards, and serves photographs, pages and the site's API below a base path.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { buffer } from 'node:stream/consumers';
import ts from 'typescript';
import { eur, inHouse, password, programs, root, until } from './house.js';

const winter = '/api/sales/winter';
const spring = '/api/sales/spring';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const inDirectory = name => `${house.directory}/${name}`;
  writeFileSync(inDirectory('winter.csv'), [
    'lot;title;maker;start;description',
    '1;Pocket watch;Bréguet;100;Gold case.',
    '2;"German violin &lt;b>""A""&lt;/b> {{text}}";;100;"&lt;/script>&lt;script>alert(1)&lt;/script>"',
    '12A;Bow;;100;Made for a violin in Łódź.',
    '437;Map of a Straße;;100;Plate 1 of 2.',
  ].join('\n'));
  await house.gavel('sale add winter --steps 10 --premium 25 --tax 19', 'Winter sale');
  await house.gavel('sale import winter winter.csv');
  await house.gavel('sale start winter --duration 1h');
  await house.saleWithoutGuests('spring', 2, '--draft');
  mkdirSync(house.env.TMPDIR = inDirectory('uploads'));
  const server = await house.web('--base-path', '/bid/', '--proxy', '127.0.0.0/8', '--proxy', '10.0.0.0/9', '--photo-cache', '1');
  const site = `${server.url}/bid`;
  const [ann, ben, office] = [await house.client(site, 'ann', 'winter'), await house.client(site, 'ben', 'winter'), await house.client(site, 'office')];
  const as = who => who ? { authorization: `Bearer ${who.token}` } : {};
  const get = (path, who) => fetch(site + path, { headers: as(who) });
  const statusOf = async (path, who) => (await get(path, who)).status;
  const textOf = async (path, who) => (await get(path, who)).text();

  /** Sends exactly these headers, which fetch() does not allow. */
  async function send(path, headers, method = 'GET', body = '') {
    const [response] = await once(http.request(site + path, { method, headers, agent: false }).end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: String(await buffer(response)) };
  }

  /** Opens a connection. `received(pattern)` waits until the server's output matches. */
  function connect(...lines) {
    const socket = net.connect(Number(new URL(site).port), '127.0.0.1');
    let output = '';
    socket.on('data', data => output += data).on('error', () => {}).write(`${lines.join('\r\n')}\r\n\r\n`);
    house.atEnd.push(() => socket.destroy());
    return Object.assign(socket, { received: (pattern = /\r\n\r\n/) => until(() => pattern.test(output) && output) });
  }
  const beginUpload = (who, ...headers) => connect(`POST /bid${winter}/lots/1/photos?name=big.jpg HTTP/1.1`, 'Host: a', `Authorization: Bearer ${who.token}`, ...headers);

  /** A JPEG file of noise, which is different on every call. */
  function photograph(width, height) {
    execFileSync('vips', ['gaussnoise', inDirectory('noise.jpg'), width, height, '--seed', ++photograph.count]);
    return readFileSync(inDirectory('noise.jpg'));
  }
  photograph.count = 0;

  await claim('a client that expects 100 Continue gets it, unless its request is refused already', async () => {
    const body = JSON.stringify({ name: 'ann', password });
    const login = length => connect('POST /bid/api/account/login HTTP/1.1', 'Host: a', 'Content-Type: Application/JSON; charset=utf-8',
      'Expect: 100-Continue', `Content-Length: ${length}`);
    const socket = login(body.length);
    assert.equal(await socket.received(), 'HTTP/1.1 100 Continue\r\n\r\n');
    socket.write(body);
    assert.match(await socket.received(/"account"/), /200 OK[^]*Set-Cookie: gavel=\w+; Path=\/bid;/);
    assert.match(await login(1e6).received(), /^HTTP\/1.1 413 /);
    assert.match(await connect('GET /bid HTTP/1.1', 'Host: a', 'Expect: tea').received(), /^HTTP\/1.1 417 /);
  });

  await claim('HTTP/1.1 needs exactly one Host, and a target in absolute form replaces it', async () => {
    for (const hosts of [[], ['Host: a', 'Host: b'], ['Host: a"><b']])
      assert.match(await connect('GET /bid/api/health HTTP/1.1', ...hosts).received(), /^HTTP\/1.1 400 /);
    assert.match(await connect('GET /bid/api/health HTTP/1.0').received(), /^HTTP\/1.1 200 /);
    const absolute = connect('GET HTTP://bid.example:8080/bid/robots.txt?a=b HTTP/1.1', 'Host: other.example');
    assert.match(await absolute.received(/\.xml/), /Sitemap: http:\/\/bid.example:8080\/bid\/sitemap.xml/);
  });

  await claim('a few empty lines before a request are ignored', async () => {
    const request = 'GET /bid/api/health HTTP/1.1\r\nHost: a';
    assert.doesNotMatch(await connect('', request, '', '', request).received(/(200 OK[^]*){2}/), /HTTP\/1.1 400/);
    assert.match(await connect('\r\n'.repeat(50), request).received(), /^HTTP\/1.1 400 /);
  });

  await claim('a header may be long or arrive in pieces behind another request, but not end early', async () => {
    const request = 'GET /bid/api/health HTTP/1.1\r\nHost: a';
    const socket = connect(request, `Cookie: a=${'x'.repeat(9000)}`, '', request);
    await socket.received(/(200 OK[^]*){2}/);
    socket.write(`${request}\r\n\r\n${request}\r\n\r`);
    await socket.received(/(200 OK[^]*){3}/);
    socket.end(`\n${request}`);
    assert.match(await socket.received(/partial message/), /(200 OK[^]*){4}HTTP\/1.1 400 /);
  });

  await claim('responses have a date, and honour bearer in lower case, gzip;q=0 and lists of entity tags', async () => {
    const account = await send('/api/account', { authorization: `bearer ${ann.token}` });
    assert.equal(account.status, 200);
    assert.equal(new Date(account.headers.date).toUTCString(), account.headers.date);
    for (const [accepted, encoding] of [['gzip;q=0'], ['*, GZIP; q=0.000'], ['br, gzip;q=0.5', 'gzip'], ['*', 'gzip'], ['identity']])
      assert.equal((await send(winter, { 'accept-encoding': accepted })).headers['content-encoding'], encoding, accepted);
    for (const path of ['/', '/client/js/src/gavel.js']) {
      const { etag } = (await send(path)).headers;
      for (const [tags, status] of [[`"a", ${etag}`, 304], [etag.slice(2), 304], ['*', 304], ['"a", "b"', 200]])
        assert.equal((await send(path, { 'if-none-match': tags })).status, status, tags);
    }
  });

  await claim('proxies in a range are skipped to find the visitor, and an invalid range is refused', async () => {
    const limited = await house.web('--proxy', '127.0.0.0/8', '--proxy', '10.0.0.0/9', '--proxy', 'fd00::/8', '--rate', '1');
    const from = async chain => (await fetch(`${limited.url}/api/health`, { headers: { 'x-forwarded-for': chain } })).status;
    await until(async () => await from('192.0.2.1, 10.127.0.1') === 429);
    await until(async () => await from('192.0.2.1, fd12::1, 10.0.0.9:4000') === 429);
    assert.deepEqual([await from('192.0.2.2, 10.127.0.1'), await from('192.0.2.1, 10.128.0.1')], [200, 200]);
    for (const words of [['--proxy', '10.0.0.0/33'], ['--proxy', '10.0.0.0/'], ['--proxy', 'proxy.example'], ['--base-path', 'bid'], ['--base-path', '/a"b']])
      assert.deepEqual(await once(house.start('gavel-web', ...words), 'exit'), [2, null], words.join(' '));
  });

  await claim('a client that is generated from the OpenAPI document opens a session, bids, and moves a photograph', async () => {
    writeFileSync(inDirectory('openapi.json'), await textOf('/api/openapi.json'));
    symlinkSync(`${root}tests/web/node_modules`, inDirectory('node_modules'));
    const source = String(execFileSync(inDirectory('node_modules/.bin/oazapfts'), ['openapi.json'], { cwd: house.directory }));
    const { outputText, diagnostics } = ts.transpileModule(source, { reportDiagnostics: true, compilerOptions: { target: ts.ScriptTarget.ES2022 } });
    assert.deepEqual(diagnostics.map(({ messageText }) => messageText), []);
    writeFileSync(inDirectory('generated.mjs'), outputText);
    const api = await import(inDirectory('generated.mjs'));
    api.defaults.baseUrl = server.url + api.defaults.baseUrl;
    api.defaults.headers = as((await api.postAccountLogin({ name: 'ben', password }, { gavelToken: '1' })).data);
    const { session } = (await api.postSalesSessions('winter')).data;
    assert.equal((await api.postSalesLotsBids('winter', '437', { amount: eur(100) }, { gavelRequest: `${session}/1` })).data.verdict, 'accepted');
    const { photo } = (await api.postSalesLotsPhotos('winter', '437', new Blob([photograph(50, 50)]), {}, { headers: as(office) })).data;
    assert.equal((await api.getSalesPhoto('winter', photo.hash, 'small')).data.size, photo.small.bytes);
  });

  await claim('an uploaded photograph is scaled, added once, and reaches the board', async () => {
    const watch = await ann.watch(winter);
    house.atEnd.push(() => watch.close());
    const file = photograph(1200, 600);
    const { photo } = await office.upload(`${winter}/lots/2/photos`, file, 'front.jpg');
    assert.deepEqual([photo.name, photo.small.width, photo.medium.width, photo.large.width], ['front.jpg', 400, 1000, 1200]);
    await office.upload(`${winter}/lots/2/photos`, file);
    await until(() => watch.board.lots[2].photo);
    assert.deepEqual(watch.board.lots[2].photo, { hash: photo.hash, width: 400, height: 200 });
    assert.equal((await until(() => ann.get(`${winter}/lots/2`).then(({ lot }) => lot.photos.length))), 1);
    for (const size of ['small', 'medium', 'large', 'small']) {
      const response = await get(`${winter}/photos/${photo.hash}/${size}`);
      assert.deepEqual([response.headers.get('content-type'), (await response.arrayBuffer()).byteLength], ['image/jpeg', photo[size].bytes]);
      assert.match(response.headers.get('cache-control'), /^public.*immutable/);
    }
    for (const wrong of [`${photo.hash}/huge`, `${'0'.repeat(64)}/small`, 'xyz/small']) assert.equal(await statusOf(`${winter}/photos/${wrong}`), 404);
  });

  await claim('a refused upload names the file, and an abandoned one leaves nothing behind', async () => {
    const lot = `${winter}/lots/1/photos`;
    await assert.rejects(office.upload(lot, Buffer.from('not a picture'), 'notes.jpg'), { status: 422, message: /notes\.jpg/ });
    await assert.rejects(office.upload(lot, Buffer.alloc(0), 'empty.jpg'), { status: 422, message: /empty\.jpg/ });
    await assert.rejects(office.upload(`${winter}/lots/9/photos`, Buffer.alloc(9)), { status: 404 });
    assert.equal((await send(lot, {}, 'POST', 'x')).status, 401);
    assert.equal((await send(lot, { ...as(office), 'content-type': 'multipart/form-data; boundary=a' }, 'POST', 'x')).status, 415);
    assert.match(await beginUpload(ann, 'Expect: 100-continue', 'Content-Length: 9').received(), /^HTTP\/1.1 403 /);
    assert.match(await beginUpload(office, 'Content-Length: 60000000').received(/}/), /^HTTP\/1.1 413 [^]*big\.jpg is too large/);
    const abandoned = beginUpload(office, 'Content-Length: 9000');
    abandoned.write('GIF89a');
    await until(() => readdirSync(house.env.TMPDIR).length === 1);
    abandoned.destroy();
    await until(() => readdirSync(house.env.TMPDIR).length === 0);
  });

  await claim('an upload of unknown length is cut off at the limit, and is never held in memory', async () => {
    const peak = () => Number(String(readFileSync(`/proc/${server.pid}/status`)).match(/VmHWM:\s*(\d+)/)[1]);
    const before = peak();
    const socket = beginUpload(office, 'Transfer-Encoding: chunked');
    const chunk = Buffer.from(`100000\r\n${'x'.repeat(1 << 20)}\r\n`);
    for (let megabytes = 0; megabytes <= 50; ++megabytes) socket.write(chunk);
    assert.match(await socket.received(), /^HTTP\/1.1 413 /);
    // The sanitizers keep freed memory.
    if (!/__[at]san_init/.test(readFileSync(`/proc/${server.pid}/exe`, 'latin1'))) assert.ok(peak() - before < 20000, `${peak() - before} kB`);
  });

  await claim('only staff see a draft, its pages and its photographs, until it is published', async () => {
    const { photo } = await office.upload(`${spring}/lots/1/photos`, photograph(300, 300));
    const cover = (await office.upload(`${spring}/cover`, photograph(300, 200))).photo;
    const paths = [spring, `${spring}/lots/1`, `${spring}/lots/1/history`, `${spring}/search?q=brass`, '/sales/spring', '/sales/spring/lots/1',
      `${spring}/photos/${photo.hash}/small`, `${spring}/photos/${cover.hash}/large`];
    for (const path of paths) {
      const response = await get(path, office);
      assert.equal(response.status, 200, path);
      assert.match(response.headers.get('cache-control'), /private|no-store/, path);
      assert.deepEqual([await statusOf(path), await statusOf(path, ann)], [404, 404], path);
    }
    for (const hash of [photo.hash, photo.small.hash])
      for (const owner of [`${winter}/photos`, '/api/profile/logo', '/api/shop/items/1/photos']) assert.equal(await statusOf(`${owner}/${hash}/small`), 404);
    const listed = async who => (await who.get('/api/sales')).sales.map(({ sale, draft }) => `${sale} ${draft}`);
    assert.deepEqual([await listed(ann), await listed(office)], [['winter false'], ['spring true', 'winter false']]);
    assert.doesNotMatch(await textOf('/sitemap.xml', office), /spring/);

    const colleague = await house.client(site, 'office');
    const [watch, ending] = [await office.watch(spring), await colleague.watch(spring)];
    house.atEnd.push(() => watch.close(), () => ending.close());
    await house.gavel('lot correct spring/2 --title Orrery');
    await until(() => watch.board.draft && watch.board.lots[2].title === 'Orrery' && ending.board.lots[2].title === 'Orrery');
    await colleague.logOut();
    await until(() => !ending.connected);
    await house.gavel('sale publish spring');
    await until(() => watch.board.draft === false);
    for (const path of paths) assert.equal(await statusOf(path), 200, path);
    assert.equal((await ann.get('/api/sales')).sales[0].cover, cover.hash);
  });

  await claim('a seller adds photographs only to their own item', async () => {
    await house.gavel('account add cy --role seller');
    const cy = await house.client(site, 'cy');
    const { item } = await cy.command('/api/shop/items', { name: 'Lamp', category: 'lamps', price: eur(5), units: 1 });
    const path = `/api/shop/items/${item.id}/photos`;
    await assert.rejects(ann.upload(path, Buffer.alloc(9)), { status: 403 });
    const { photo } = await cy.upload(path, photograph(200, 200));
    assert.deepEqual((await ann.get('/api/shop/photos', { items: [item.id] })).items[0].photos, [photo]);
    assert.equal(await statusOf(`${path}/${photo.hash}/medium`), 200);
  });

  await claim('the pages show the house\'s name, colour, logo and legal notice', async () => {
    assert.equal(await statusOf('/legal'), 404);
    writeFileSync(inDirectory('legal.txt'), 'Moor <GmbH>\nHamburg\n\nHRB 1\n');
    writeFileSync(inDirectory('logo.jpg'), photograph(80, 80));
    await house.gavel('cluster profile --colour #123456 --logo logo.jpg --legal legal.txt --name', 'Lind & Moor');
    const profile = await until(() => ann.get('/api/profile').then(read => read.logo && read.pages.length && read));
    assert.deepEqual([profile.name, profile.pages], ['Lind & Moor', ['legal']]);
    assert.equal((await get(profile.logo)).headers.get('content-type'), 'image/png');
    assert.match(await textOf('/house.css'), /--house:#123456/);
    assert.match(await textOf('/legal'), /<p>Moor &lt;GmbH&gt;<br>Hamburg<\/p>\s*<p>HRB 1<\/p>/);
    assert.equal(await statusOf('/privacy'), 404);
  });

  await claim('a lot\'s page has its title and preview tags, in which the catalogue\'s text stays text', async () => {
    const response = await get('/sales/winter/lots/02');
    const html = await response.text();
    assert.match(html, /<title>Lot 2, German violin &lt;b&gt;&quot;A&quot;&lt;\/b&gt; {{text}} – Lind &amp; Moor<\/title>/);
    assert.ok(html.includes(`<link rel="canonical" href="${site}/sales/winter/lots/2">`));
    assert.doesNotMatch(html, /<script>alert/);
    assert.equal((await fetch(html.match(/"og:image" content="([^"]+)"/)[1])).headers.get('content-type'), 'image/jpeg');
    assert.match(response.headers.get('content-security-policy'), /frame-src https:; media-src 'self' https:/);
    assert.doesNotMatch((await get('/account')).headers.get('content-security-policy'), /frame-src/);
  });

  await claim('every page refers only to files below the base path, and unknown addresses get a page with status 404', async () => {
    const pages = ['', '/account', '/shop', '/house', '/legal', ...['', '/lots/1', '/results', '/desk', '/hall'].map(page => `/sales/winter${page}`)];
    const unknown = ['/sales/autumn', '/sales/winter/lots/9999', '/sales/winter/lots/%3Cscript%3E', '/sales/winter/nothing', '/nothing'];
    for (const page of [...pages, ...unknown]) {
      const response = await get(page);
      assert.deepEqual([response.status, response.headers.get('content-type')], [pages.includes(page) ? 200 : 404, 'text/html; charset=utf-8'], page);
      const html = await response.text();
      assert.match(html, /<title>/, page);
      assert.doesNotMatch(html, /(href|src)="\/(?!bid\b)|{{(base|head|data|title)}}/, page);
    }
    assert.equal((await (await get('/api/nothing')).json()).verdict, 'not_found');
    assert.equal((await fetch(`${server.url}/api/health`)).status, 200);
  });

  await claim('the sitemap lists every lot, and becomes an index when there are many sales', async () => {
    const addresses = async path => [...(await textOf(path)).matchAll(/<loc>(.*?)<\/loc>/g)].map(([, url]) => url.replace(site, ''));
    const ofWinter = ['/sales/winter', ...['1', '2', '12A', '437'].map(lot => `/sales/winter/lots/${lot}`)];
    assert.deepEqual((await addresses('/sitemap.xml')).filter(path => !path.includes('spring')), ['/', ...ofWinter]);
    for (let i = 0; i < 8; ++i) await house.gavel(`sale add extra${i} Extra`);
    await until(async () => (await addresses('/sitemap.xml')).includes('/sitemap.xml?sale=winter'));
    assert.deepEqual(await addresses('/sitemap.xml?sale=winter'), ['/', ...ofWinter]);
  });

  await claim('search covers number, title, maker and description, and follows corrections', async () => {
    const found = async q => (await ann.get(`${winter}/search`, { q })).lots;
    for (const [q, lots] of [['BREGUET', ['1']], ['violins', ['2', '12A']], ['lot 437', ['437']], ['12a', ['12A']], ['lodz bow', ['12A']], ['strasse', ['437']], ['cello', []]])
      assert.deepEqual(await found(q), lots, q);
    await house.gavel('lot correct winter/12A --title Cello --reason misread');
    await until(async () => (await found('cello')).length === 1);
    await assert.rejects(found('x'.repeat(201)), { status: 400 });
  });

  await claim('the history has a bid that a maximum beats, and the maximum\'s response, as soon as the bid is confirmed', async () => {
    const history = (lot, limit) => ann.get(`${winter}/lots/1/history`, { bids: lot.bids, limit });
    const bid = async (who, euros, maximum) => (await who.command(`${winter}/lots/1/bids`, { amount: eur(euros), maximum })).lot;
    assert.equal((await history(await bid(ann, 500, true))).rows.length, 1);
    let lot;
    for (let beaten = 1; beaten <= 4; ++beaten) {
      lot = await bid(ben, 100 + 50 * beaten);
      const { rows, more } = await history(lot, 2);
      assert.deepEqual(rows.map(row => [row.paddle, row.outbid, row.automatic]), [[1, false, true], [2, true, false]]);
      assert.deepEqual([rows[0].amount, rows[0].ordinal, more], [lot.price.minor, lot.bids, true]);
    }
    const { rows } = await history(lot, 100);
    assert.deepEqual([...new Set(rows.map(row => row.time))].reverse(), [...new Set((await ann.get(`${winter}/lots/1/bids`)).bids.map(one => one.time))]);
    assert.ok(rows.length === 9 && rows.every(row => row.amount < 50000));
    await office.command(`${winter}/lots/1/void`, { ordinal: 5, reason: 'slip' });
    assert.equal((await history({ bids: 4 }, 100)).rows.length, 7);
  });

  await claim('the total includes premium and tax, rounded as on an invoice', async () => {
    const { premium, tax, total } = await ann.get(`${winter}/lots/1/total`, { amount: 130001 });
    assert.deepEqual([premium, tax, total], [32500, 6175, 168676]);
    for (const amount of [null, -1, 1.5, 1e15]) await assert.rejects(ann.get(`${winter}/lots/1/total`, { amount }), { status: 400 });
  });

  await claim('bids and the watchlist span sales and logins, and belong to one account', async () => {
    await house.gavel('sale start spring --duration 1h');
    const phone = await house.client(site, 'ann', 'spring');
    await phone.command(`${spring}/lots/1/bids`, { amount: eur(100) });
    const bids = async who => (await who.get('/api/account/bids')).sales.flatMap(({ sale, lots }) => lots.map(lot => `${sale}/${lot.terms.number} ${lot.fate} ${lot.highest}`));
    assert.deepEqual(await bids(ann), ['spring/1 leads 10000', 'winter/1 leads 50000']);
    assert.deepEqual(await bids(ben), ['winter/1 outbid 25000', 'winter/437 leads 10000']);
    for (const [sale, lot] of [['winter', '12a'], ['winter', '12A'], ['spring', '1']]) await phone.command('/api/account/watchlist/add', { sale, lot });
    await assert.rejects(phone.command('/api/account/watchlist/add', { sale: 'winter', lot: '9' }), { status: 404 });
    const watched = async who => (await who.get('/api/account/watchlist')).lots.map(({ sale, lot, terms }) => `${sale}/${lot} ${Boolean(terms.photo)}`);
    assert.deepEqual([await watched(ann), await watched(ben)], [['spring/1 true', 'winter/12A false'], []]);
    await ann.command('/api/account/watchlist/remove', { sale: 'spring', lot: '1' });
    assert.deepEqual(await watched(phone), ['winter/12A false']);
    for (const path of ['/api/account/bids', '/api/account/watchlist']) assert.equal(await statusOf(path), 401);
  });

  await claim('a catalogue that the cluster sends in several pages is complete, and takes under 40 bytes a lot', async () => {
    writeFileSync(inDirectory('long.csv'), ['lot;title;start;description', ...Array.from({ length: 1100 }, (_, i) => `${i + 1};Plate ${i};10;Sheet s${i}x`)].join('\n'));
    await house.gavel('sale add long Prints');
    execFileSync(`${programs}/gavel`, '--timeout 60 --key ops.key sale import long long.csv'.split(' '), { cwd: house.directory, env: house.env, stdio: 'ignore' });
    await until(async () => (await ann.get('/api/sales/long')).order.length === 1100);
    assert.ok((await get('/api/sales/long')).headers.get('content-length') < 40 * 1100);
    assert.deepEqual((await ann.get('/api/sales/long/search', { q: 's1099x' })).lots, ['1100']);
    assert.equal((await textOf('/sitemap.xml?sale=long')).match(/\/lots\//g).length, 1100);
  });

  await claim('files in --pages replace the built-in ones, and nothing outside that directory is served', async () => {
    mkdirSync(inDirectory('own/languages'), { recursive: true });
    writeFileSync(inDirectory('own/languages/sv.js'), 'export default {};');
    writeFileSync(inDirectory('outside.js'), '');
    const { url } = await house.web('--pages', 'own');
    assert.match(await (await fetch(url)).text(), /"languages":\[[^\]]*"sv"/);
    for (const [path, status] of [['languages/sv.js', 200], ['all/site.js', 200], ['..%2Foutside.js', 404]])
      assert.equal((await fetch(`${url}/pages/${path}`)).status, status, path);
  });
});
