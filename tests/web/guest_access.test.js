// A guest's record stays with that guest through a mistyped address, a shared mailbox and an expired invitation.
// The test keeps its own record of who reads each mailbox, and of whose record each reader may reach in two years' sales.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, shows, submit } from './browser.js';
import { eur, inHouse, until } from './house.js';
import { invitedWith, linkIn, mailboxFor } from './mailbox.js';

const phone = { viewport: { width: 360, height: 740 } };
const [mistyped, devs, family] = ['dpatel@example.com', 'dev.patel+gala@example.com', 'diaz.family@example.org'];
/** @type {Record<string, string[]>} */
const readersOf = {
  [mistyped]: ['stranger'],
  [family]: ['carla', 'marco'],
  [devs]: ['dev'],
  'eve@example.org': ['eve'],
  'eve@example.net': ['eve'],
  'ben@example.org': ['ben'],
  'gil@example.org': ['gil'],
  'hal@example.org': ['hal'],
};
/** Each guest's paddle in each sale. @type {Record<string, Record<string, number>>} */
const paddles = {
  first: { 'Dev Patel': 101, 'Carla Diaz': 102, 'Eve Lin': 103, 'Ben Roth': 104, 'Gil Amato': 105, 'Hal Berg': 106 },
  second: { 'Dev Patel': 201, 'Marco Diaz': 202, 'Eve Lin': 203 },
};

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const open = await browserFor(house);
  const nextMail = await mailboxFor(house, url);
  let admin = await house.client(url, 'office');

  /** Restarts the node with its clock this many days ahead. @param {number} days */
  async function moveClockTo(days) {
    await linksAreSent();
    house.nodes.n1.kill('SIGKILL');
    await once(house.nodes.n1, 'close');
    const { env } = house;
    house.env = { ...env, LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1', FAKETIME: `+${days}d`, FAKETIME_DONT_FAKE_MONOTONIC: '1', GAVEL_TRUST_CLOCK: '1' };
    house.startNode(1);
    house.env = env;
    admin = await until(() => house.client(url, 'office'));
  }
  // Outbid messages keep their distance, so waiting for them too would take long.
  const linksAreSent = () => until(async () => (await house.gavel('mail list')).every(one => !['invitation', 'reset', 'verify'].includes(one.kind)));

  /** Each reader has one phone. @type {Record<string, import('playwright-core').Page>} */
  const phones = {};
  /** Opens the next message's link on the phone of one of its readers. @param {string} reader @param {string} address @param {RegExp} subject */
  async function openMail(reader, address, subject, path = '/account/') {
    assert.ok(readersOf[address].includes(reader), `${reader} cannot read ${address}`);
    const link = linkIn(await nextMail(address, subject), path);
    await (phones[reader] ??= await open('about:blank', phone)).goto(link);
    return phones[reader];
  }
  /** @param {string} reader @param {string} address */
  async function acceptInvitation(reader, address) {
    const page = await openMail(reader, address, /invitation/);
    await press(page, 'Accept the terms and start bidding');
    await shows(page, 'body', /Paddle \d+/);
  }
  /** @param {string} reader @param {string} address */
  async function useLoginLink(reader, address) {
    const page = await openMail(reader, address, /^Log in/);
    await page.locator('#form').getByRole('button', { name: 'Log in' }).click();
    return page;
  }
  /** Sends a request with the login of this reader's phone. A refusal gives an empty object. @param {string} reader @param {string} path @param {object} [fields] */
  const requestAs = (reader, path, fields) => phones[reader].evaluate(async ([path, fields]) => {
    const { gavel } = await import('/pages/all/site.js');
    const isRefusal = error => error.status >= 400 && error.status < 500;
    return (fields ? gavel.command(path, fields) : gavel.get(path)).catch(error => (isRefusal(error) ? {} : Promise.reject(error)));
  }, [path, fields]);

  let amount = 100;
  /** Checks whose details each reader sees, and whose paddle their bid gets. @param {string} sale @param {Record<string, string>} expected */
  async function checkAccess(sale, expected) {
    const holderOf = (/** @type {number} */ paddle) => Object.keys(paddles[sale]).find(name => paddles[sale][name] === paddle) ?? '';
    for (const [reader, guest] of Object.entries(expected)) {
      const withPaddle = guest in paddles[sale] ? guest : '';
      // A sale learns of a link a moment after the people group.
      await until(async () => holderOf((await requestAs(reader, `/api/sales/${sale}/mine`)).paddle) === withPaddle);
      const sees = (await requestAs(reader, '/api/person')).people?.[0].details.name ?? '';
      await requestAs(reader, `/api/sales/${sale}/lots/2/bids`, { amount: eur(amount += 10) });
      const { leader, price } = (await admin.get(`/api/sales/${sale}/catalogue`)).lots[1].view;
      assert.deepEqual({ reader, sees, bidsAs: price.minor === eur(amount).minor ? holderOf(leader) : '' }, { reader, sees: guest, bidsAs: withPaddle });
    }
  }

  /** @param {string} sale @param {Record<string, string>} addresses by the guests' names */
  const guestList = (sale, addresses) => ['Donor ID,Name,Email,Paddle',
    ...Object.entries(addresses).map(([name, email]) => `${name.split(' ')[1].toUpperCase()},${name},${email},${paddles[sale][name]}`)].join('\n');
  /** @param {string} sale @param {Record<string, string>} addresses */
  async function prepare(sale, addresses) {
    await house.saleWithoutGuests(sale, 2);
    writeFileSync(`${house.directory}/guests.csv`, guestList(sale, addresses));
    await house.gavel(`person import guests.csv --sale ${sale} --yes`);
    await house.gavel(`sale start ${sale} --duration 720h`);
    await until(async () => (await admin.get('/api/person/login-links')).offered);
    await house.gavel(`sale invite ${sale} --yes`);
  }
  const recordOf = async (/** @type {string} */ name) => (await admin.get('/api/people')).people.find(one => one.details.name === name);
  /** @param {string} screen */
  async function openOffice(screen) {
    const office = await open(`${url}/office#/${screen}`, phone);
    await press(office, 'Log in');
    await logIn(office, 'office');
    return office;
  }

  await prepare('first', { 'Dev Patel': mistyped, 'Carla Diaz': family, 'Eve Lin': 'eve@example.org', 'Ben Roth': 'ben@example.org',
    'Gil Amato': 'gil@example.org', 'Hal Berg': 'hal@example.org' });

  await claim('correcting an address moves the access from a stranger to the guest, who keeps his paddle and his bid', async () => {
    await acceptInvitation('stranger', mistyped);
    await acceptInvitation('carla', family);
    await checkAccess('first', { stranger: 'Dev Patel', carla: 'Carla Diaz' });
    const { id } = await recordOf('Dev Patel');
    await house.gavel(`bid first/1 --max 275 --bidder person:${id} --yes`);

    const office = await openOffice(`people/${id}`);
    await press(office, 'Edit');
    await office.getByLabel('E-mail address').fill(devs);
    await press(office, 'Save');
    await shows(office, 'dialog', `The old address ${mistyped} still has access`);
    await shows(office, 'dialog', new RegExp(`neither address logs in.*user name ${(await recordOf('Dev Patel')).account} .*no password, unlink`));
    await look(office, 'guest-unlink');
    await office.keyboard.press('Escape');
    await shows(office, '.wrong', 'Nothing was saved');
    assert.equal((await recordOf('Dev Patel')).details.email, mistyped);
    await press(office, 'Save');
    await shows(office, 'dialog', 'still has access');
    await submit(office, { 'Unlink that account': true });
    await shows(office, '#notice', `An invitation is on its way to ${devs}`);
    await office.close();

    await checkAccess('first', { stranger: '' });
    await acceptInvitation('dev', devs);
    await checkAccess('first', { dev: 'Dev Patel', stranger: '', carla: 'Carla Diaz' });
    const seesMaximum = async (/** @type {string} */ reader) => JSON.stringify(await requestAs(reader, '/api/sales/first/mine')).includes('27500');
    assert.deepEqual([await seesMaximum('dev'), await seesMaximum('stranger')], [true, false]);
  });

  await claim('an admin who chooses to unlink is warned if a colleague has meanwhile kept the account linked', async () => {
    await acceptInvitation('hal', 'hal@example.org');
    const { id } = await recordOf('Hal Berg');
    const office = await openOffice(`people/${id}`);
    await press(office, 'Edit');
    await office.getByLabel('E-mail address').fill('hal@example.net');
    await press(office, 'Save');
    await office.getByLabel('Unlink that account').check();
    await house.gavel(`person set ${id} --email hal@example.net --despite old_address_keeps_access`);
    await office.locator('dialog[open]').last().locator('button.main').click();
    await shows(office, '.wrong', 'the old account is still linked');
    await office.close();
  });

  await claim('a page believes its feed although the browser is "offline", and notices when the feed dies', async () => {
    const page = phones.dev;
    let isSilent = false;
    await page.routeWebSocket(/./, socket => socket.connectToServer().onMessage(message => isSilent || socket.send(message)));
    await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'onLine', { get: () => false }));
    await page.goto(`${url}/account`);
    await shows(page, '.st:visible', 'Leading');
    // The event discards what the page has read, and the route stops it from reading again.
    await page.route('**/api/account/bids*', () => {});
    await page.evaluate(() => dispatchEvent(new Event('offline')));
    await requestAs('carla', '/api/sales/first/lots/1/bids', { amount: eur(200) });
    await shows(page, '#sales', /€210[^]*Leading|Leading[^]*€210/);
    isSilent = true;
    await shows(page, '.st:visible', 'Status unknown');
    isSilent = false;
    await page.unrouteAll({ behavior: 'ignoreErrors' });

    await page.goto(`${url}/sales/first/lots/1`);
    await shows(page, '#standing', 'Leading');
    await page.evaluate(() => dispatchEvent(new Event('offline')));
    await shows(page, '#standing', 'Leading');
  });

  await claim('three weeks later, an invited guest requests a link, and a block cancels an expired invitation', async () => {
    await moveClockTo(21);
    const statusOf = async (/** @type {number} */ paddle) => (await house.gavel(`sale invite first ${paddle} --dry-run`))[0].status;
    await until(async () => (await statusOf(103)) === 'ready');
    const page = await openMail('eve', 'eve@example.org', /invitation/);
    await shows(page, 'h1', 'This link no longer works');
    await look(page, 'guest-expired');
    await fillIn(page, 'E-mail me a link', { 'E-mail address': 'eve@example.org' });
    await acceptInvitation('eve', 'eve@example.org');
    await checkAccess('first', { eve: 'Eve Lin', stranger: '' });

    await nextMail('ben@example.org', /invitation/);
    await admin.post('/api/person/reset', { email: 'ben@example.org' });
    const link = linkIn(await nextMail('ben@example.org', /invitation/), '/account/invitation');
    assert.equal(await invitedWith(admin, link), 'Ben Roth');
    await house.gavel('sale block first 104');
    await until(async () => !(await invitedWith(admin, link)));
    for (const email of ['ben@example.org', mistyped]) await admin.post('/api/person/reset', { email });
    await linksAreSent();
    assert.deepEqual([nextMail.unread('ben@example.org'), nextMail.unread(mistyped).filter(subject => /invitation|^Log in|Verify/.test(subject))], [[], []]);
  });

  await claim('the invoices and the archived sale stay with the guests, including one who accepts afterwards', async () => {
    for (const line of ['sale end first --reason over --yes', 'sale bill first --yes', 'sale archive first --unsettled --yes']) await house.gavel(line);
    const paddlesIn = async (/** @type {string} */ reader) =>
      [(await requestAs(reader, '/api/sales/first/mine')).paddle || 0, (await requestAs(reader, '/api/sales/first/invoices')).invoices?.map(one => one.paddle) ?? []];
    assert.deepEqual([await paddlesIn('dev'), await paddlesIn('stranger')], [[101, [101]], [0, []]]);

    await nextMail('gil@example.org', /invitation/);
    await admin.post('/api/person/reset', { email: 'gil@example.org' });
    const page = await openMail('gil', 'gil@example.org', /invitation/);
    await shows(page, '#form', 'This sale has ended.');
    await press(page, 'Accept');
    await page.waitForURL('**/sales/first');
    assert.deepEqual(await paddlesIn('gil'), [105, []]);
  });

  await claim('a year later, a returning guest logs in without typing, and opening his message sends nothing', async () => {
    await moveClockTo(365);
    await prepare('second', { 'Dev Patel': devs, 'Marco Diaz': family, 'Eve Lin': 'eve@example.org' });
    const page = await openMail('dev', devs, /invitation/, '/sales/second#email=');
    await shows(page, 'dialog h2', 'E-mail me a link');
    assert.deepEqual([await page.getByLabel('E-mail address').inputValue(), page.url()], [devs, `${url}/sales/second`]);
    await look(page, 'guest-returning');
    await linksAreSent();
    assert.deepEqual(nextMail.unread(devs).filter(subject => /^Log in/.test(subject)), []);
    await submit(page);
    await useLoginLink('dev', devs);
    await page.waitForURL('**/sales/second');
    await shows(page, 'body', 'Paddle 201');
    await requestAs('dev', '/api/sales/second/register', { revision: (await admin.get('/api/sales/second')).sale.revision });
    await checkAccess('second', { dev: 'Dev Patel' });
    // The stranger's login has expired, so he would need a new link.
    await admin.post('/api/person/reset', { email: mistyped });
    await linksAreSent();
    assert.deepEqual(nextMail.unread(mistyped).filter(subject => /invitation|^Log in|Verify/.test(subject)), []);
  });

  await claim('a husband at the family address answers "Two people", and his wife keeps her record', async () => {
    const before = await recordOf('Carla Diaz');
    const page = await openMail('marco', family, /invitation/);
    await press(page, 'Accept the terms and start bidding');
    await fillIn(page, 'E-mail me a link');
    await useLoginLink('marco', family);
    await press(page, 'Accept the terms and start bidding');
    await shows(page, 'dialog h2', 'Are Marco Diaz and Carla Diaz one person?');
    await look(page, 'guest-one-person');
    await press(page, 'Two people');
    await shows(page, '#about', 'give staff your own e-mail address, or bid at the desk');
    await look(page, 'guest-two-people');
    await press(page, 'Log out');
    await shows(page, '#form', 'You are logged out');
    await checkAccess('second', { marco: '' });
    assert.deepEqual([await recordOf('Carla Diaz'), (await recordOf('Marco Diaz')).account], [before, '']);
  });

  await claim('an import names a guest whose address it replaces, and waits until staff decide about her account', async () => {
    await admin.post('/api/person/reset', { email: 'eve@example.org' });
    await shows(await useLoginLink('eve', 'eve@example.org'), 'h1', 'You are logged in');
    const office = await openOffice('sales/second/bidders');
    await follow(office, 'Import a spreadsheet');
    const buffer = Buffer.from(guestList('second', { 'Dev Patel': devs, 'Eve Lin': 'eve@example.net' }));
    await office.getByLabel('Drop a spreadsheet').setInputFiles({ name: 'guests.csv', mimeType: 'text/csv', buffer });
    await shows(office, 'p', /still has access to their record: Eve Lin$/);
    await shows(office, 'p', new RegExp(`neither address logs in.*${(await recordOf('Eve Lin')).account} \\(Eve Lin\\)`));
    assert.ok(await office.getByRole('button', { name: 'Import', exact: true }).isDisabled());
    await assert.rejects(admin.post('/api/people/import', { file: buffer.toString('base64'), sale: 'second', commit: true }), { code: 'old_address_keeps_access' });
    assert.equal((await recordOf('Eve Lin')).details.email, 'eve@example.org');
    await office.getByLabel('Unlink their accounts').check();
    await look(office, 'guest-import');
    await press(office, 'Import');
    await shows(office, '#notice', 'Rows imported');
    await office.close();
    await checkAccess('second', { eve: '', dev: 'Dev Patel' });
    await house.gavel('sale invite second --yes');
    await acceptInvitation('eve', 'eve@example.net');
    await checkAccess('second', { eve: 'Eve Lin' });
  });

  await claim('a guest who becomes a clerk loses the login from her invitation', async () => {
    await house.gavel(`account set ${(await recordOf('Eve Lin')).account} --role clerk`);
    assert.deepEqual(await requestAs('eve', '/api/people'), {});
    await checkAccess('second', { eve: '', dev: 'Dev Patel' });
  });

  await claim('the form warns that a clerk stays linked, and saves her new address', async () => {
    const { id, account } = await recordOf('Eve Lin');
    const office = await openOffice(`people/${id}`);
    await press(office, 'Edit');
    await office.getByLabel('E-mail address').fill('eve@example.org');
    await press(office, 'Save');
    await shows(office, 'dialog', new RegExp(`user name ${account} .*Staff and consignors stay linked`));
    await submit(office);
    await shows(office, 'dd', 'eve@example.org');
    assert.equal((await recordOf('Eve Lin')).account, account);
  });
});
