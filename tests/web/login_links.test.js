// A guest bids in two sales and on two phones, and never types a password.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, loseResponse, placeBid, press, shows, submit } from './browser.js';
import { inHouse, password, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

const phone = { viewport: { width: 360, height: 740 } };
const ann = 'ann@example.org';
const accept = 'Accept the terms and start bidding';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web('--proxy', '127.0.0.1');
  const open = await browserFor(house);
  const admin = await house.client(url, 'office');
  const isOffered = async () => (await admin.get('/api/person/login-links')).offered;
  /** Starts a sale with these guests. @param {string} sale @param {string[]} rows */
  async function prepare(sale, ...rows) {
    await house.saleWithoutGuests(sale, 2);
    writeFileSync(`${house.directory}/guests.csv`, ['Name,Email,Paddle', ...rows].join('\n'));
    await house.gavel(`person import guests.csv --sale ${sale} --yes`);
    await house.gavel(`sale start ${sale} --duration 1h`);
  }
  const invite = async (/** @type {string} */ words) =>
    (await house.gavel(`sale invite ${words} --yes`)).map(one => [one.status, one.notice].filter(Boolean).join(': '));

  await prepare('first', `Ann Ash,${ann},101`);
  assert.equal(await isOffered(), false, 'a house without mail offers no link');
  const nextMail = await mailboxFor(house, url);
  await until(isOffered);
  /** Requests a link on the page, and returns it. */
  async function requestLink(page, email = ann) {
    await fillIn(page, 'E-mail me a link', { 'E-mail address': email });
    return linkIn(await nextMail(email, /^Log in/), '/account/reset');
  }
  const useLink = page => page.locator('#form').getByRole('button', { name: 'Log in' }).click();
  /** Bids on the open lot, and returns the paddle that then leads. */
  async function bid(page, sale) {
    await shows(page, 'body', /Paddle \d+/);
    await placeBid(page, '150');
    await shows(page, '#standing', 'Leading');
    return (await admin.get(`/api/sales/${sale}/catalogue`)).lots[1].view.leader;
  }
  const [oldPhone, newPhone] = [await open('about:blank', phone), await open('about:blank', phone)];

  await claim('an invitation leads to a bid, and then offers a login link', async () => {
    assert.deepEqual(await invite('first'), ['invited']);
    const link = linkIn(await nextMail(ann, /invitation/), '/account/invitation');
    await oldPhone.goto(link);
    await press(oldPhone, accept);
    await oldPhone.getByRole('link', { name: /compass/ }).first().click();
    assert.equal(await bid(oldPhone, 'first'), 101);
    assert.deepEqual(await invite('first --again'), ['has login: already invited']);
    await newPhone.goto(link);
    await shows(newPhone, '#form button', 'E-mail me a link');
  });

  await claim('in the next sale, a link logs in another phone once, and returns to the lot and the typed amount', async () => {
    await prepare('second', `Ann Ash,${ann},207`);
    await house.gavel('sale block second 207');
    assert.deepEqual(await invite('second'), ['has login: blocked']);
    await house.gavel('sale unblock second 207');
    assert.deepEqual(await invite('second --dry-run'), ['has login: ready']);
    assert.deepEqual(await invite('second'), ['has login: invited']);
    assert.deepEqual(await invite('second'), ['has login: already invited']);
    const notice = await nextMail(ann, /invitation/);
    assert.match(notice.text, /paddle number is 207/);
    assert.doesNotMatch(notice.text, /token/);
    await newPhone.goto(linkIn(notice, '/sales/second'));
    await press(newPhone, 'Log in with a password');
    await shows(newPhone, 'dialog h2', /^Log in$/);
    await press(newPhone, 'Cancel');
    await newPhone.getByRole('link', { name: /compass/ }).first().click();
    await newPhone.fill('#amount', '175');
    await newPhone.click('#review');
    await shows(newPhone, 'dialog', 'E-mail me a link');
    await look(newPhone, 'link-offer');
    const link = await requestLink(newPhone);
    const scanner = await open(link, phone);
    await shows(scanner, '#about', 'only this browser');
    await look(scanner, 'link-login');
    await newPhone.goto(link);
    await loseResponse(newPhone, '/sign-in/reset-link');
    await useLink(newPhone);
    await newPhone.waitForURL('**/sales/second/lots/2');
    await shows(newPhone, '#review', '€175');
    assert.equal(await bid(newPhone, 'second'), 207);
    const [{ expires }] = await newPhone.context().cookies();
    assert.equal(Math.round((expires - Date.now() / 1000) / 86400), 30);
    await useLink(scanner);
    await shows(scanner, '#form button', 'Request a new link');
    await scanner.close();
    await newPhone.goto(link);
    await useLink(newPhone);
    await shows(newPhone, 'h1', 'You are already logged in');
  });

  await claim('a guest under another name accepts with the login that she has, unless both names have paddles', async () => {
    await prepare('third', `Annie Ash,${ann},301`);
    await prepare('both', `Ann Ash,${ann},1`, `Annie Ash,${ann},2`);
    assert.deepEqual(await invite('both 2'), ['shared address']);
    assert.deepEqual(await invite('third'), ['invited']);
    await oldPhone.goto(linkIn(await nextMail(ann, /invitation/), '/account/invitation'));
    await press(oldPhone, accept);
    await press(oldPhone, 'One person');
    await shows(oldPhone, 'body', 'Paddle 301');
    assert.equal((await admin.get('/api/accounts')).accounts.length, 2);
  });

  await claim('on a shared tablet, no guest gets another guest’s page or login unawares', async () => {
    const tablet = await open(`${url}/sales/first`);
    await press(tablet, 'Log in');
    await fillIn(tablet, 'E-mail me a link', { 'E-mail address': 'bo@example.org' });
    await admin.post('/api/person/reset', { email: ann });
    await tablet.goto(linkIn(await nextMail(ann, /^Log in/), '/account/reset'));
    await useLink(tablet);
    await shows(tablet, '#about', 'logged in as Annie Ash');
    await prepare('fourth', 'Bo Berg,bo@example.org,4');
    await invite('fourth');
    await tablet.goto(linkIn(await nextMail('bo@example.org', /invitation/), '/account/invitation'));
    await shows(tablet, '#form', 'Annie Ash. Accepting replaces that login');
    await tablet.close();
  });

  await claim('a link from another tab renews a login and keeps what was typed, and removing the address warns', async () => {
    await newPhone.goto(`${url}/account/settings`);
    await newPhone.fill('[name=email]', '');
    await press(newPhone, 'Save details');
    await shows(newPhone, 'dialog', 'you get no login links');
    await press(newPhone, 'Cancel');
    await newPhone.fill('[name=email]', 'ann@example.net');
    await newPhone.context().clearCookies();
    await press(newPhone, 'Save details');
    const link = await requestLink(newPhone);
    const [tab] = await Promise.all([newPhone.waitForEvent('popup'), newPhone.evaluate(link => void window.open(link), link)]);
    await useLink(tab);
    await tab.waitForURL('**/account/settings');
    await tab.close();
    await newPhone.evaluate(() => document.dispatchEvent(new Event('visibilitychange', { bubbles: true })));
    await shows(newPhone, '#notice', 'You are logged in again');
    await press(newPhone, 'Save details');
    await shows(newPhone, '#verified', 'changes to ann@example.net');
  });

  await claim('staff see that an address which they have edited gets no links, and the remedy works', async () => {
    const office = await open(`${url}/office#/sales/second/invitations`);
    await press(office, 'Log in');
    await logIn(office, 'office');
    await shows(office, 'tbody', 'Has a login');
    assert.doesNotMatch(await office.textContent('tbody'), /not verified/);
    await follow(office, 'Annie Ash');
    await press(office, 'Edit');
    await office.getByLabel('E-mail address').fill('annie@example.com');
    await press(office, 'Save');
    await shows(office, 'dialog', 'still has access');
    await submit(office, { 'Keep it linked': true });
    await shows(office, 'dd', 'annie@example.com');
    await office.goBack();
    await shows(office, 'tbody', 'Address not verified');
    await follow(office, 'Annie Ash');
    await shows(office, 'p', 'It gets no login links');
    await fillIn(office, 'Link an account', { 'User name': '' });
    await office.close();
    assert.deepEqual(await invite('second'), ['invited']);
  });

  await claim('300 guests at one address request and try links together, and a password still works', async () => {
    const post = async (path, fields) => {
      const headers = { 'content-type': 'application/json', 'x-forwarded-for': '192.0.2.7' };
      const send = () => fetch(`${url}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(fields) });
      // A slow machine may time out, but a rate limit must not refuse.
      return until(() => send().then(({ status }) => status < 500 && status));
    };
    const statuses = await Promise.all(Array.from({ length: 300 }, async (_, guest) =>
      String([await post('person/reset', { email: `${guest}@example.org` }), await post('account/sign-in/reset-link', { token: `old ${guest}` })])));
    assert.deepEqual([...new Set(statuses)], ['200,404']);
    assert.equal(await post('account/sign-in', { name: 'office', password }), 200);
  });
});
