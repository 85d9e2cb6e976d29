// A US school runs a gala by the guide, and each guest has one paddle and one invoice.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Gavel } from '../../client/js/src/gavel.js';
import { browserFor, confirming, fillIn, follow, logIn, look, phone, placeBid, press, read, shows, submit, submitWithoutResponse } from './browser.js';
import { inHouse, password, root, until } from './house.js';
import { invitedWith, linkIn, mailboxFor } from './mailbox.js';
import { screenshot } from './screenshots.js';

const guide = String(readFileSync(`${root}tools/docs/how-to/run-a-charity-sale.md`));
const [lots, guests] = [...guide.matchAll(/```csv\n(.*?)```/gs)].map(found => found[1].replace(/^ +/gm, ''));
const inDays = (/** @type {number} */ days) => new Date(Date.now() + days * 86400000).toISOString().slice(0, 16);
const api = '/api/sales/spring-gala';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  const open = await browserFor(house);
  const admin = await house.client(url, 'office');
  const page = await open(`${url}/office`, { locale: 'en-US' });
  await press(page, 'Log in');
  await logIn(page, 'office');
  /** @param {string} tab @param {string} csv */
  async function importInto(tab, csv) {
    await follow(page, tab);
    await follow(page, 'Import a spreadsheet');
    await page.getByLabel('Drop a spreadsheet').setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await press(page, 'Import');
  }

  await claim('the country proposes the settings, and a draft can change its currency and be deleted', async () => {
    await fillIn(page, 'Set up your auction house', { Name: 'Oak School', Country: 'US', 'We are a charity': true, 'Add a sample': false });
    const { issuer } = (await admin.get('/api/ledger/settings')).settings;
    assert.deepEqual([issuer.party.language, issuer.letter_paper, issuer.charity], ['en-US', true, true]);
    await fillIn(page, 'New sale', { Title: 'Trial', 'Short name': 'A Trial', 'Soft close': '' });
    assert.equal((await admin.get('/api/sales/a-trial')).sale.terms.window, 0);
    await fillIn(page, 'Change the currency', { Currency: 'cad' });
    assert.equal((await admin.get('/api/sales/a-trial/terms')).terms.limit.currency, 'CAD');
    await fillIn(page, 'Delete the draft');
    await shows(page, 'p', 'There are no sales yet');
  });

  await claim('a live lot gets no closing time, also when the sale is rescheduled', async () => {
    await fillIn(page, 'New sale', { Title: 'Spring Gala' });
    assert.equal((await admin.get(api)).sale.terms.window, 120000);
    await importInto('Lots', lots);
    await shows(page, 'h2', 'Lots: 3');
    for (const live of [true, false]) {
      await fillIn(page, 'Edit: Lot 3', { 'Live lot': live });
      assert.equal(Boolean((await admin.get(`${api}/catalogue`)).lots[2].terms.live), live);
    }
    await shows(page, '.lot-table thead', /TitleDonorKindStart priceFair market valueActions$/);
    await look(page, 'gala-lots');
    await press(page, 'Add a lot');
    assert.equal(await page.getByLabel('Ownership').inputValue(), 'donated');
    await press(page, 'Cancel');
    await follow(page, 'Overview');
    await fillIn(page, 'Schedule', { 'Close the first lot': inDays(2) });
    await shows(page, '.stages [aria-current]', 'Not published');
    assert.doesNotMatch(await page.locator('ul.entries').textContent(), /premium|commission|tax|without times/i);
    await look(page, 'gala-overview');
    await fillIn(page, 'Publish');
    await shows(page, '.stages .past', 'Published');
    await fillIn(page, 'Reschedule', { 'Close the first lot': inDays(3) });
    const catalogue = await admin.get(`${api}/catalogue`);
    assert.deepEqual(catalogue.lots.map(lot => Boolean(lot.view.end)), [true, false, true]);
  });

  await claim('an invited guest bids with the imported paddle', async () => {
    await importInto('Bidders', guests);
    await shows(page, 'h2', 'Registered for this sale: 3');
    await follow(page, 'Invite guests');
    await fillIn(page, 'Send invitations');
    await shows(page, 'tbody', /Ann Ash.*Invited.*Cy Cole.*No e-mail address/);
    await look(page, 'gala-invitations');
    const link = linkIn(await nextMail('ann@example.org', /invitation to Spring Gala/), '/account/invitation');
    const [ann, late] = [await open(link, { ...phone, locale: 'en-US' }), await open('about:blank')];
    // In a house without login links, a guest chooses a password.
    await late.route('**/api/person/login-links', route => route.fulfill({ json: { offered: false } }));
    await late.goto(link);
    await late.fill('[name=password]', password);
    await shows(ann, '#form', 'You need no password');
    await look(ann, 'gala-link');
    // In a crowd, a login would use up the address's passwords, and the sign-up queue may be full.
    let logins = 0;
    ann.on('request', request => (logins += Number(request.url().includes('/sign-in'))));
    await ann.route('**/api/account/sign-up', route => route.fulfill({ status: 503, json: { verdict: 'busy', message: '' } }), { times: 1 });
    await press(ann, 'Accept the terms and start bidding');
    await shows(ann, '.card', 'Live auction');
    assert.equal(logins, 0);
    await ann.getByRole('link', { name: /Wine basket/ }).first().click();
    await shows(ann, 'body', 'Paddle 101');
    await placeBid(ann, '60');
    await shows(ann, '#standing', 'Leading');
    await press(late, 'Accept the terms and start bidding');
    await shows(late, 'h1', 'This link no longer works');
    assert.deepEqual((await admin.get('/api/people')).people.filter(one => one.account).map(one => one.details.name), ['Ann Ash']);
    assert.deepEqual((await admin.get(`${api}/bidders`)).bidders.filter(one => one.accepted).map(one => one.paddle), [101]);
    await Promise.all([ann.close(), late.close()]);
  });

  /** @param {string} name @param {string} email @param {number} paddle */
  async function invite(name, email, paddle) {
    const [person] = (await admin.command('/api/people', { people: [{ details: { name, email } }] })).ids;
    await admin.post(`${api}/paddles`, { person, paddle });
    await admin.post(`${api}/invitations`, { paddles: [paddle] });
    const link = linkIn(await nextMail(email, /invitation/), '/account/invitation');
    return { person, token: new URL(link).searchParams.get('token') };
  }

  await claim('an invited guest who signs up and registers instead keeps one record and one paddle', async () => {
    await invite('Joy Young', 'joy@example.org', 140);
    const joy = await open(`${url}/account`, { ...phone, locale: 'en-US' });
    await fillIn(joy, 'Create an account', { 'E-mail address': 'joy@example.org', Password: password });
    const link = linkIn(await nextMail('joy@example.org', /invitation/), '/account/invitation');
    await joy.goto(`${url}/sales/spring-gala/lots/1#register`);
    await shows(joy, 'dialog', 'Were you invited? First open the link in your invitation');
    await submit(joy);
    await shows(joy, 'body', 'Paddle 1');
    const { account } = (await admin.get('/api/people')).people.at(-1);

    const elsewhere = await open(link, { ...phone, locale: 'en-US' });
    await elsewhere.fill('[name=password]', `not ${password}`);
    await press(elsewhere, 'Accept the terms and start bidding');
    await shows(elsewhere, 'dialog', 'has another password');
    await look(elsewhere, 'gala-link-password');
    await press(elsewhere, 'Cancel');
    await shows(elsewhere, '.wrong', 'Enter the password that you chose');
    await elsewhere.fill('[name=password]', password);
    await press(elsewhere, 'Accept the terms and start bidding');
    await shows(elsewhere, '.card', 'Live auction');
    const records = (await admin.get('/api/people/search', { q: 'joy@example.org' })).people;
    assert.deepEqual(records.map(one => [one.details.name, one.account, one.email_verified]), [['Joy Young', account, true]]);
    const paddles = async () => (await admin.get(`${api}/paddles`)).names.filter(one => one.name === 'Joy Young').map(one => one.paddle);
    await until(async () => String(await paddles()) === '140');
    await Promise.all([joy.close(), elsewhere.close()]);
  });

  await claim('an invitation asks before it merges an account that has another name', async () => {
    const { token } = await invite('Eva Reed', 'reeds@example.org', 150);
    const visitor = new Gavel(url);
    await visitor.signUp({ password });
    await visitor.command('/api/person', { details: { name: 'Evi Reed', email: 'reeds@example.org' } });
    const ownName = async () => (await visitor.get('/api/person')).people[0].details.name;
    const reader = await open(`${url}/account/invitation?token=${token}`, { ...phone, locale: 'en-US' });
    await reader.fill('[name=password]', password);
    await press(reader, 'Accept the terms and start bidding');
    await shows(reader, 'dialog', /Eva Reed.*Evi Reed/);
    await look(reader, 'gala-link-names');
    await press(reader, 'Two people');
    await shows(reader, '#about', 'give staff your own e-mail address');
    await look(reader, 'gala-link-declined');
    assert.equal(await ownName(), 'Evi Reed');
    await reader.reload();
    await reader.fill('[name=password]', password);
    await press(reader, 'Accept the terms and start bidding');
    await press(reader, 'One person');
    await shows(reader, '.card', 'Live auction');
    assert.equal(await ownName(), 'Eva Reed');
    await reader.close();
  });

  await claim('staff are offered a walk-in’s record, but not a visitor’s unverified entry', async () => {
    const visitor = await open(`${url}/account`);
    await fillIn(visitor, 'Create an account', { 'E-mail address': 'max@example.org', Password: password });
    await visitor.close();
    await follow(page, 'Bidders');
    await press(page, 'Register a walk-in');
    await shows(page, 'dialog', 'Phone');
    assert.deepEqual(await page.locator('dialog label:visible .small').allTextContents(), ['Name', 'E-mail address', 'Phone', 'Paddle (empty: the next free one)']);
    await look(page, 'gala-walk-in');
    await submit(page, { Name: 'Max Mohr', 'E-mail': 'max@example.org', Paddle: '141' });
    assert.equal((await admin.get(`${api}/bidders/search`, { q: 'Mohr' })).bidders[0].person.account, '');

    await press(page, 'Register a walk-in');
    await page.locator('dialog').getByLabel('Name').first().fill('young, joy');
    await press(page, 'Save');
    await page.getByLabel('Joy Young, joy@example.org, Paddle 140').check();
    await look(page, 'gala-walk-in-record');
    await submit(page);
    await shows(page, '#notice', 'Paddle 140');
    assert.equal((await admin.get('/api/people/search', { q: 'young' })).people.length, 1);
  });

  await claim('a guest who becomes a consignor loses the invitation, and a deleted guest cannot pledge', async () => {
    const { person, token } = await invite('Sue Seller', 'sue@example.org', 142);
    const invitedTo = async () => (await admin.get('/api/person/invitation', { token })).sale;
    assert.equal(await invitedTo(), 'spring-gala');
    for (const line of ['login office', 'sale add stock Stock --draft', `lot add stock/1 --title Vase --start 5 --seller person:${person}`]) await house.gavel(line);
    await until(async () => (await invitedTo()) === '');

    const holder = async () => (await admin.get(`${api}/bidders/search`, { q: '141' })).bidders.find(one => one.bidder.paddle === 141);
    await admin.command('/api/people/delete', { person: { id: (await holder()).person.id } });
    await until(async () => (await holder()).bidder.blocked);
    await assert.rejects(admin.post(`${api}/pledges`, { amount: 100, paddles: [141] }), { code: 'bidder_blocked' });
    await page.reload();
    await shows(page, 'tbody', /141Deleted person/);
  });

  await claim('blocking a guest cancels their invitation', async () => {
    await follow(page, 'Bidders');
    const link = linkIn(await nextMail('bo@example.org', /invitation to Spring Gala/), '/account/invitation');
    await fillIn(page, 'Block: Paddle 102');
    await until(async () => !(await invitedWith(admin, link)));
    await fillIn(page, 'Unblock: Paddle 102');
    await page.getByRole('button', { name: 'Block: Paddle 102', exact: true }).waitFor();
    await follow(page, 'Invite guests');
    await shows(page, 'tbody', /Bo Berg.*Not invited/);
  });

  await claim('the silent lots end alone, and a silent lot is reopened with a closing time', async () => {
    const lotsNow = async () => (await admin.get(`${api}/catalogue`)).lots.map(lot => lot.view);
    await follow(page, 'Sale day');
    await press(page, 'End all lots');
    await shows(page, 'dialog', 'leaves them unsold: 1');
    await press(page, 'Cancel');
    await fillIn(page, 'End the timed lots', { Reason: 'Dinner is served' });
    await shows(page, 'tbody', /Wine basketSold.*Mountain cabinPlanned.*Piano lessonsUnsold/);
    await fillIn(page, 'Correct: Lot 3', { Correction: 'reopen', Reason: 'A late bidder' });
    assert.ok((await lotsNow())[2].end > Date.now());
    await look(page, 'gala-day');
  });

  await claim('a clerk sells the live lot and records the paddle raise', async () => {
    await house.gavel('account add cleo --role clerk');
    const clerk = await open(`${url}/sales/spring-gala/desk`, { locale: 'en-US' });
    await logIn(clerk, 'cleo');
    for (const label of ['Open lot 2', 'Floor bid $400']) await read(clerk, '#main', label).then(() => clerk.keyboard.press(' '));
    await read(clerk, '#have', '$400');
    await clerk.keyboard.press('h');
    await clerk.waitForSelector('dialog[open]');
    await clerk.keyboard.type('101\n');
    await shows(clerk, 'body:not(:has(dialog)) #who', 'Paddle 101');
    await clerk.goto(`${url}/office#/sales/spring-gala/day`);
    await follow(clerk, 'Paddle raise');
    await press(clerk, 'Record pledges');
    await submitWithoutResponse(clerk, '/pledges', { Amount: '250', Paddles: '101, 102' });
    await submit(clerk);
    await press(clerk, 'Record pledges');
    await clerk.getByLabel('Paddles').fill('101 130');
    await shows(clerk, 'dialog output', '101 Ann Ash130 Not registered');
    await look(clerk, 'gala-pledges');
    await screenshot(clerk, 'how-to/paddle-raise');
    await submit(clerk, { Amount: '250', Paddles: '101 103' });
    await shows(clerk, '#notice', 'Already recorded: 101');
    await fillIn(clerk, /^Remove: Paddle 102/);
    await shows(clerk, '.figures', 'Pledged$500');
  });

  await claim('one invoice has a guest’s silent lot, live lot and pledge', async () => {
    await fillIn(page, 'Correct: Lot 2', { Correction: 'reopen', Reason: 'A dispute' });
    assert.equal((await admin.get(`${api}/catalogue`)).lots[1].view.end, 0);
    await admin.command(`${api}/desk`, { call: 'hammer', paddle: 101 });
    await fillIn(page, 'End all lots', { Reason: 'Time is up' });
    await follow(page, 'Cashier');
    await page.getByLabel('Paddle number').pressSequentially('101\n');
    await shows(page, '.figures', 'Not invoiced$700.00Open on invoices$0.00To pay$700.00');
    await look(page, 'gala-cashier');
    await page.goto(`${url}/office#/books`);
    await shows(page, 'tr', 'spring-gala$950.00');
    await look(page, 'gala-books');
    await page.goto(`${url}/office#/sales/spring-gala/invoices`);
    await shows(page, '.figures', /Still to collect\$950.*Not invoiced\$950/);
    await look(page, 'gala-results');
    await press(page, 'Issue invoices');
    await shows(page, '.preview', 'Cy Cole');
    await confirming(page, 'without tax', submit(page));
    const { documents } = await admin.get(`${api}/documents`);
    assert.deepEqual(documents.map(one => [one.paddle, one.balance.minor]), [[101, 70000], [103, 25000]]);
  });

  await claim('a reissue keeps a pledge, and a cancelled pledge is not invoiced again', async () => {
    await fillIn(page, 'Credit: spring-gala-0002', { 'What happens': 'reissue', Reason: 'Wrong address' });
    await shows(page, '.preview', /Cy Cole.*\$250/);
    await submit(page);
    await press(page, 'Credit: spring-gala-0004');
    await look(page, 'gala-credit');
    await submit(page, { Reason: 'Wrong paddle' });
    await follow(page, 'Sale day');
    await follow(page, 'Paddle raise');
    await shows(page, 'tbody', /^101Ann AshOn invoice spring-gala-0001\$250Cancel the pledge$/);
    await look(page, 'gala-invoiced-pledges');
    await press(page, /^Cancel the pledge: Paddle 101/);
    await submitWithoutResponse(page, '/pledges/cancel', { Reason: 'Misheard' });
    await submit(page);
    await shows(page, '.figures', 'Pledged$0');
    assert.deepEqual(await admin.post(`${api}/bill`, {}), { issued: false });
    assert.equal((await admin.get('/api/ledger/summary')).totals[0].buyers_owe, 45000);
  });
});
