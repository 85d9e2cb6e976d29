// One person who signs up twice keeps one account, and a guest's mail has the language that her settings show.
import assert from 'node:assert/strict';
import { Gavel } from '../../client/js/src/gavel.js';
import { browserFor, look, phone, press, shows, submit } from './browser.js';
import { inHouse, password } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';
import { codeOf } from './totp.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const open = await browserFor(house);
  const nextMail = await mailboxFor(house, url);
  const countAccounts = async () => (await house.gavel('account list')).length;
  const accountOf = async page => (await (await page.request.get(`${url}/api/account`)).json()).account;
  async function startSignUp(email) {
    const page = await open(`${url}/account`, phone);
    await page.click('#create');
    await page.fill('dialog [name=email]', email);
    await page.fill('dialog [name=password]', password);
    return page;
  }
  /** Returns the client, and the account that it is logged in to. */
  async function signUp(email, typed = password) {
    const client = new Gavel(url);
    const { account } = await client.signUp({ email, password: typed });
    return { client, account };
  }

  await claim('an address that is refused creates no account', async () => {
    const before = await countAccounts();
    const page = await startSignUp('zoe@example,org.de');
    await page.press('dialog [name=password]', 'Enter');
    await shows(page, 'dialog', 'Enter a valid e-mail address');
    await press(page, 'Cancel');
    assert.equal(await countAccounts(), before);
  });

  await claim('a second phone gets the same account, and verifies nothing', async () => {
    const first = await startSignUp('nia@example.org');
    await submit(first);
    const second = await startSignUp('Nia@Example.org');
    await submit(second);
    await shows(second, '#notice', 'You already have an account');
    await look(second, 'second-sign-up');
    assert.equal(await accountOf(second), await accountOf(first));
    const { people } = await (await second.request.get(`${url}/api/person`)).json();
    assert.deepEqual([people[0].details.email, people[0].email_verified], ['nia@example.org', false]);
  });

  await claim('a sign-up with a mistyped password does not hide the account that is in use', async () => {
    const email = 'uma@example.org';
    const [uma, mistyped] = [await signUp(email), await signUp(email, `${password}y`)];
    await uma.client.command('/api/person', { details: { email, name: 'Uma Roth' } });
    await mistyped.client.command('/api/person', { details: { email } });
    assert.equal((await signUp(email)).account, uma.account);
  });

  const email = 'ann@example.org';
  const ann = await signUp(email);
  await ann.client.command('/api/person', { details: { email } });
  await ann.client.command('/api/person/verify', { token: new URL(linkIn(await nextMail(email, /^Verify/), '/account/verify')).searchParams.get('token') });

  await claim('only the verified owner is tried, and a later sign-up is not', async () => {
    const other = 'another long password';
    const stranger = await signUp(email, other);
    await stranger.client.command('/api/person', { details: { email } });
    assert.notEqual((await signUp(email, other)).account, stranger.account);
    assert.equal((await signUp(email)).account, ann.account);
  });

  await claim('wrong passwords end the logins by sign-up, but do not lock the owner out', async () => {
    for (let i = 0; i < 5; ++i) await signUp(email, `a wrong password, number ${i}`);
    assert.notEqual((await signUp(email)).account, ann.account);
    assert.equal((await new Gavel(url).signIn({ name: email, password })).account, ann.account);
  });

  await claim('a sign-up asks for the second factor', async () => {
    const { client, account } = await signUp('eve@example.org');
    await client.command('/api/person', { details: { email: 'eve@example.org' } });
    const { secret, recovery_codes } = await client.get('/api/account/totp/new');
    await client.command('/api/account/totp/enable', { password, secret, code: codeOf(secret), recovery_codes });
    const page = await startSignUp('eve@example.org');
    await page.press('dialog [name=password]', 'Enter');
    await shows(page, 'dialog', 'Enter the code from your authenticator app');
    await look(page, 'sign-up-code');
    await submit(page, { Code: recovery_codes[0] });
    assert.equal(await accountOf(page), account);
  });

  await claim('a guest who accepts an invitation gets mail in the language of her browser', async () => {
    await house.saleWithoutGuests('gala', 1);
    const { id } = await house.gavel('person add --sale gala --paddle 7 --email gil@example.org --name', 'Gil Amato');
    await house.gavel('sale invite gala --yes');
    const page = await open(linkIn(await nextMail('gil@example.org', /invitation/), '/account/invitation'), { locale: 'de-DE' });
    await page.locator('#form button.main').click();
    await shows(page, 'body', /Bieter 7/);
    assert.equal((await house.gavel(`person show ${id}`)).language, 'de');
  });
});
