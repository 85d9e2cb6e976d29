// Every route of the HTTP API refuses the roles that may not use it, and the back office refuses bad input.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inHouse, root } from './house.js';

/** Routes that a bidder may use although they are documented as needing a login. All others are for staff. */
const ofBidders = RegExp('^(GET /api/(settings|settings/archiving|settings/profile|sales/{sale}/terms)|POST .*/sessions|\\w+ /api/(account|person|shop|likes)(/.*)?'
  + '|POST /api/ledger/pay|GET /api/ledger/(documents|checkouts).*|\\w+ /api/sales/{sale}/(register|mine|notices|invoices.*|room/.*|lots/{lot}/(bids|respond|receipt)))$');
const ofClerks = ['GET /api/accounts', 'GET /api/people', 'POST /api/people', 'POST /api/people/approve', 'POST /api/people/complete', 'POST /api/people/import', 'GET /api/people/invalid-tax', 'GET /api/people/accounts-without-role', 'GET /api/settings/nodes',
  'GET /api/people/duplicates', 'GET /api/people/search', 'POST /api/people/lookup', 'GET /api/ledger/pledges', 'POST /api/ledger/pledges/remove',
  ...['GET bidders', 'GET bidders/search', 'POST bidders', 'GET catalogue', 'GET desk', 'POST desk', 'POST intervene', 'GET labels', 'GET lots/{lot}/book', 'POST paddles',
    'GET paddles', 'GET absentee-bids', 'POST lots/{lot}/knock-down', 'POST results', 'POST results/import', 'POST pledges']
    .map(route => route.replace(' ', ' /api/sales/{sale}/'))];
const examples = { sale: 'winter', lot: '1', file: 'results.csv', country: 'de' };

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 2);
  await house.gavel('account add cleo --role clerk');
  await house.gavel('person add --name Zed');
  await house.registerGuests('winter');
  const { url } = await house.web('--house', 'staff', '--allow-faults');
  const [bidder, clerk, admin] = [await house.client(url, 'ann'), await house.client(url, 'cleo'), await house.client(url, 'office')];
  await admin.post('/api/ledger/sessions', {});
  const { paths } = await admin.get('/api/openapi.json');

  await claim('each route that needs a login refuses the public, and each staff route refuses lower roles', async () => {
    const wrong = [];
    for (const [path, methods] of Object.entries(paths))
      for (const [method, { security }] of Object.entries(methods)) {
        if (security?.length === 0) continue;
        const route = `${method.toUpperCase()} ${path}`;
        const statusFor = async who => (await fetch(url + path.replace(/\{(\w+)\}/g, (_, name) => examples[name] ?? '1'), {
          method, headers: { 'content-type': 'application/json', ...who && { authorization: `Bearer ${who.token}` } },
          body: method === 'post' ? JSON.stringify(route === 'POST /api/sales/{sale}/bidders' ? { bidder: 'bo' } : {}) : undefined,
        })).status;
        const users = ofBidders.test(route) ? [] : [bidder, clerk, admin];
        const found = [await statusFor(null)];
        for (const who of users) found.push([401, 403].includes(await statusFor(who)) ? 'refused' : 'allowed');
        const expected = [401, ...users.length ? ['refused', ofClerks.includes(route) ? 'allowed' : 'refused', 'allowed'] : []];
        if (String(found) !== String(expected)) wrong.push(`${route}: ${found}`);
      }
    assert.deepEqual(wrong, []);
  });

  await claim('the routes without a login are the known ones', () => {
    const posts = Object.keys(paths).filter(path => paths[path].post?.security?.length === 0);
    assert.deepEqual(posts.sort(), ['account/create', 'account/login', 'account/password/reset', 'account/sign-in', 'account/sign-in/link',
      'account/sign-in/reset-link', 'account/sign-up', 'ledger/link/pay', 'person/reset', 'person/unsubscribe']
      .map(path => `/api/${path}`).concat('/unsubscribe'));
  });

  await claim('the back office refuses a weak password, and keeps the last admin', async () => {
    await assert.rejects(admin.command('/api/accounts', { name: 'boss', password: 'password', role: 'house' }), { verdict: 'password_too_short' });
    await assert.rejects(admin.command('/api/accounts/rights', { name: 'office', role: 'bidder' }), /last admin/);
    await assert.rejects(admin.command('/api/person/delete'), /last admin/);
  });

  await claim('bad files and fields get a clear error, and import nothing', async () => {
    const base64 = text => Buffer.from(text).toString('base64');
    for (const [fields, message] of [[{ file: '*' }, /base64/], [{ file: base64('PK\x03\x04broken') }, /workbook|xlsx/], [{}, /no header row/],
      [{ file: base64('lot,title,start\n9,Lamp,ten'), commit: true }, /nothing was imported/], [{ file: base64('lot,title'), decimal_mark: ';' }, /decimal_mark/],
      [{ file: base64('lot,title,start\n9,Lamp,10'), commit: true, edition: 999 }, /catalogue/], [{ colour: 'red' }, /only these keys/]])
      await assert.rejects(admin.post('/api/sales/winter/import', fields), { message });
    assert.equal((await admin.get('/api/sales/winter/catalogue')).lots.length, 2);
    await assert.rejects(admin.post('/api/sales', { sale: 'No Such Name!', title: 'x' }), { status: 409, message: /not a valid sale ID/ });
    for (const [file, status] of [['results.doc', 400], ['secrets.csv', 404], ['the-saleroom.pdf', 400]])
      await assert.rejects(admin.get(`/api/sales/winter/exports/${file}`), { status });
  });

  await claim('the built-in copy of Preact is the pinned package', () => {
    const codeOf = file => String(readFileSync(root + file)).replace(/^\/\/.*\n?/gm, '').trim();
    assert.equal(codeOf('client/web/pages/office/preact.js'), codeOf('tests/web/node_modules/preact/dist/preact.mjs'));
  });
});
