// A colleague's change that arrives between a page's read and its write is not lost.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, read, shows, submit } from './browser.js';
import { eur, inHouse, password, root, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  const { url } = await house.web();
  const colleague = await house.client(url, 'office');
  const picture = `${root}tools/docs/sample/clock.jpg`;
  await house.gavel('login office');
  await house.saleWithoutGuests('winter', 1);
  for (const line of ['person add --name Sue --sale winter --paddle 12', 'lot correct winter/1 --seller person:1',
    'account add cleo --role clerk', 'sale add draft Draft --draft', 'lot add draft/1 --start 5 --title Teapot',
    'lot add draft/2 --start 5 --title Plates']) await house.gavel(line);
  await house.registerGuests('winter');

  const page = await (await browserFor(house))(`${url}/office#/sales`);
  await press(page, 'Log in');
  await logIn(page, 'office');
  await page.locator('dialog').waitFor({ state: 'detached' });
  const form = page.locator('dialog[open]').last();
  const field = (/** @type {string} */ label) => form.getByLabel(RegExp(`^${label}`)).first();
  const save = () => form.locator('button.main').click();

  /** @param {string} screen */
  async function load(screen) {
    await page.goto('about:blank');
    await page.goto(`${url}/office#/${screen}`);
  }

  /** @type {{path: string, change: () => Promise<unknown>} | undefined} */
  let held;
  await page.route('**/api/**', async route => {
    if (held && route.request().method() === 'POST' && new URL(route.request().url()).pathname.endsWith(held.path)) {
      const { change } = held;
      held = undefined;
      await change();
    }
    await route.continue();
  });
  /** Holds the page's next write to this path until the change is made. @param {string} path @param {() => Promise<unknown>} change */
  const beforeWrite = (path, change) => void (held = { path, change });

  const commission = [{ from: 0, rate: 21000 }];
  const [seller] = (await colleague.get('/api/sales/winter/parties')).parties.filter(one => !one.paddle);
  for (const [screen, button, label, path, theirs] of [
    ['settings', 'Edit branding', 'Name', 'settings/profile', { name: '21' }],
    ['settings', 'Default limit', 'Bidding limit', 'settings', { limit: { minor: 2100, currency: 'EUR' } }],
    ['settings', 'Edit archiving', 'Days', 'settings/archiving', { after: 21 * 86400000 }],
    ['settings', 'Login rules', 'Minimum length', 'accounts/policy', { minimum_length: 21 }],
    ['settings', 'Edit default terms', 'Soft close', 'ledger/default-terms', 'sale defaults --soft-close 21m'],
    ['people/1', 'Set the commission', 'Rate', 'ledger/standing-terms', { terms: { person: 1, commission } }],
    ['sales/winter/settlements', 'Set commission: Sue', 'Rate', 'ledger/agreements',
      { agreement: { sale: 'winter', party: { person: 1, account: seller.name, key: seller.key }, commission } }],
    ['sales/winter/overview', 'Edit viewing and collection', 'Viewing', 'sales/winter/presentation', { viewing: '21' }],
    ['sales/winter/bidders', 'Edit: Paddle 12', 'Paddle', 'sales/winter/paddles', { person: 1, paddle: 21 }],
  ]) await claim(`"${button}" shows the change, and keeps what was typed`, async () => {
    await load(screen);
    await press(page, button);
    await field(label).fill('22');
    beforeWrite(path, () => typeof theirs === 'string' ? house.gavel(theirs) : colleague.post(`/api/${path}`, theirs));
    await save();
    await shows(page, 'dialog .wrong', RegExp(`${label}.*: 21`));
    assert.equal(await field(label).inputValue(), '22');
    await press(page, 'Cancel');
  });

  await claim('a bank account is replaced only after its user has read the change', async () => {
    const holder = async () => (await colleague.get('/api/people/bank-account', { person: 1 })).bank_account.holder;
    await load('people/1');
    await press(page, 'Change the bank account');
    await field('Account holder').fill('Mine');
    await field('IBAN').fill('DE89370400440532013000');
    beforeWrite('bank-account', () => colleague.command('/api/people/bank-account',
      { person: 1, bank_account: { holder: 'Theirs', number: 'GB82WEST12345698765432' } }));
    await save();
    await read(page, 'dialog .wrong', 'Account holder: Theirs');
    assert.equal(await holder(), 'Theirs');
    await submit(page);
    assert.equal(await holder(), 'Mine');
  });

  await claim('an unrelated change stays, and does not stop the form', async () => {
    await load('settings');
    for (const [button, label, path, command, option] of [
      ['Edit branding', 'Name', 'settings/profile', 'cluster profile', '--tagline'],
      ['Edit invoice details', 'Legal name', 'ledger/settings', 'ledger house', '--address'],
    ]) {
      await press(page, button);
      beforeWrite(path, () => house.gavel(command, option, 'theirs'));
      await submit(page, { [label]: 'mine' });
      assert.deepEqual(JSON.stringify(await house.gavel(command)).match(/theirs|mine/g).sort(), ['mine', 'theirs']);
    }
  });

  await claim('a role that was just revoked is not granted again unseen', async () => {
    await press(page, 'Edit: cleo');
    await field('Role').selectOption('cashier');
    beforeWrite('rights', () => colleague.command('/api/accounts/rights', { name: 'cleo', role: 'guest' }));
    await save();
    await shows(page, 'dialog .wrong', 'Role: No longer staff');
    await press(page, 'Cancel');
  });

  const lotsOf = async (/** @type {string} */ sale) => (await colleague.get(`/api/sales/${sale}/catalogue`)).lots;
  const titlesOf = async (/** @type {(lot: object) => unknown} */ test) => (await lotsOf('draft')).filter(test).map(lot => lot.terms.title);
  const swap = (a = '1', b = '2') => colleague.command('/api/sales/draft/catalogue/edit', { renumber: [{ lot: a, to: b }, { lot: b, to: a }] });

  await claim('an upload, a withdrawal and a move reach only their own lot during a renumbering', async () => {
    await load('sales/draft/lots');
    await press(page, 'Add: Photographs of lot 1');
    await field('Add photographs').setInputFiles(picture);
    beforeWrite('photos', swap);
    await submit(page);
    assert.deepEqual(await titlesOf(lot => lot.photos.length), ['Teapot']);

    await house.gavel('lot add draft/3 --start 5 --title Rug');
    await load('sales/draft/lots');
    await press(page, 'Correct: Lot 2');
    beforeWrite('intervene', swap);
    await submit(page, { Correction: 'withdraw', Reason: 'Broken' });
    assert.deepEqual(await titlesOf(lot => lot.view.state === 'withdrawn'), ['Teapot']);

    await load('sales/draft/lots');
    await page.getByLabel('Select lot 3').check();
    await press(page, 'Move to another sale');
    beforeWrite('moves', () => swap('2', '3'));
    await save();
    await shows(page, 'dialog .wrong', 'renumbered or deleted');
    await submit(page);
    assert.deepEqual((await lotsOf('winter')).slice(1).map(lot => lot.terms.title), ['Rug']);
  });

  await claim('an absentee bid and an entered result reach only their own lot during a renumbering', async () => {
    for (const line of ['lot add draft/7 --start 5 --title Jug', 'lot add draft/8 --start 5 --title Lamp',
      'lot add draft/9 --start 5 --title Clock', 'person add --name Bo --sale draft --paddle 4']) await house.gavel(line);
    await load('sales/draft/bidders');
    await press(page, 'Absentee bid: Paddle 4');
    beforeWrite('bids', () => swap('7', '8'));
    await submit(page, { 'Lot number': '7', 'Maximum bid': '10' });
    assert.deepEqual(await titlesOf(lot => lot.has_bids), ['Jug']);

    await load('sales/draft/entry');
    for (const [name, value] of [['lot', '9'], ['price', '10'], ['paddle', '4']]) await page.fill(`input[name=${name}]`, value);
    beforeWrite('results', () => swap('7', '9'));
    await Promise.all([page.waitForResponse(response => response.url().endsWith('/results') && response.ok() &&
      response.request().method() === 'POST'), page.keyboard.press('Enter')]);
    assert.deepEqual(await titlesOf(lot => lot.view.state === 'sold'), ['Clock']);
  });

  await claim('the cluster refuses outdated photographs and links, and a merged person', async () => {
    const [tom, thomas] = [await house.gavel('person add --name Tom'), await house.gavel('person add --name Thomas')];
    await house.gavel(`person merge ${thomas.id} ${tom.id} --yes`);
    for (const [path, fields] of [
      ['sales/draft/lots/1/photo-order', { photos: [], seen: [], reason: 'Blurred' }],
      ['people/link', { id: 1, name: '', seen: 'sue' }],
      ['people/bank-account', { person: thomas.id, bank_account: { holder: 'Thomas', number: 'GB82WEST12345698765432' }, seen: {} }],
    ]) await assert.rejects(colleague.command(`/api/${path}`, fields), { code: 'edit_conflict' });
  });

  await claim('a block that fails leaves the account’s role unchanged', async () => {
    await house.gavel('account add bea --role bidder');
    const bea = await house.client(url, 'bea', 'winter');
    const { ids: [id] } = await bea.command('/api/person', { details: { name: 'Bea' } });
    await until(async () => (await colleague.get('/api/sales/winter/bidders')).bidders.some(one => one.party.person === id));
    await load(`people/${id}`);
    await page.route('**/block', route => route.fulfill({ status: 409, json: { verdict: 'refused', message: 'the paddle has changed' } }), { times: 1 });
    await fillIn(page, 'Block');
    await shows(page, 'body', /paddle has changed/);
    assert.equal((await colleague.get('/api/accounts')).accounts.find(one => one.name === 'bea').profile.role, 'bidder');
    await fillIn(page, 'Block');
    await until(async () => (await colleague.get('/api/accounts')).accounts.find(one => one.name === 'bea').profile.role === 'guest');
  });

  await claim('a visitor’s details keep a change from another device', async () => {
    await colleague.command('/api/person', { details: { name: 'Olive' } });
    await page.goto(`${url}/account/settings`);
    await page.getByLabel('Full name').fill('Olga');
    beforeWrite('/api/person', () => house.gavel('account details --phone 555'));
    await press(page, 'Save details');
    await shows(page, '[role=status]', 'Saved');
    const { name, phone } = (await colleague.get('/api/person')).people[0].details;
    assert.deepEqual([name, phone], ['Olga', '555']);
  });

  await claim('an identical second transfer is explained, and can be booked once', async () => {
    await colleague.command('/api/settings', { limit: eur(0) });
    await house.sale('spring', 1, '--premium', '0');
    await house.gavel('sale start spring --duration 1h');
    await (await house.client(url, 'ann', 'spring')).command('/api/sales/spring/lots/1/bids', { amount: eur(100) });
    const file = `${house.directory}/bank.csv`;
    const day = new Date(Date.now() - 2 * 86400000).toISOString().slice(0, 10);
    writeFileSync(file, `Date,Amount,Currency,Name,Reference\n${day},100.00,EUR,Ann,spring-0001\n`);
    for (const line of ['sale end spring --reason test', 'sale bill spring', 'ledger bank import bank.csv --yes']) await house.gavel(line);
    await load('books');
    await follow(page, 'Import a bank statement');
    await page.setInputFiles('input[type=file]', file);
    await shows(page, 'p', 'If one is a second transfer');
    await press(page, 'Book again: Row 1');
    await look(page, 'bank-again');
    await submit(page);
    await press(page, 'Book again: Row 1');
    await save();
    await shows(page, 'dialog .wrong', 'reference');
    await press(page, 'Cancel');
    assert.deepEqual((await house.gavel('ledger list')).map(row => row.open_minor), [-10000]);
  });

  await claim('the clerk’s desk renews a login that has ended', async () => {
    await page.goto(`${url}/sales/winter/desk`);
    await shows(page, '#me', 'office');
    await page.context().clearCookies();
    await shows(page, 'dialog', 'log in again as office');
    await look(page, 'desk-login');
    await submit(page, { Password: password });
    await page.waitForResponse(response => response.url().endsWith('/desk') && response.request().method() === 'POST' && response.ok());
  });
});
