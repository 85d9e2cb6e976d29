// In the browser, a bidder manages details, e-mail, logins, the password and the second factor, and deletes the account.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Gavel } from '../../client/js/src/gavel.js';
import { browserFor, logIn, look, openEarly, phone, placeBid, press, shows } from './browser.js';
import { eur, inHouse, password, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';
import { codeOf } from './totp.js';

const email = 'lucja@example.org';
const newPassword = 'seven green umbrellas';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.sale('winter', 3);
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  const rival = await house.client(url, 'ben', 'winter');
  await house.gavel('person requirements --address required');
  const open = await browserFor(house);
  const page = await open(`${url}/account/settings`);
  const fillIn = async fields => {
    for (const [name, value] of Object.entries(fields)) await page.locator(`[name=${name}]:visible`).last().fill(value);
  };
  const elsewhere = new Gavel(url);

  await claim('sign-up refuses a weak password, and the page lists what registration still requires', async () => {
    await press(page, 'Create an account');
    for (const [typed, problem] of [['two words', 'too short'], ['passwordpassword', 'too easy to guess']]) {
      await logIn(page, 'Łucja', typed);
      await shows(page, 'dialog .wrong', problem);
    }
    await logIn(page, 'Łucja');
    await shows(page, '#needs', 'Add your name');
    await shows(page, '#needs', 'Add your billing address');
  });

  await claim('an account without details can download its data', async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
    const { account, person } = JSON.parse(readFileSync(await download.path()));
    assert.deepEqual([account.account, person], ['Łucja', null]);
  });

  await claim('an invalid detail is marked, and valid details are saved as text', async () => {
    await fillIn({ name: 'Łucja <b>Nowak</b>', email: 'lucja at example.org', billing_street: 'Długa 8', billing_city: 'Gdańsk' });
    await page.selectOption('[name=billing_country]', 'Poland');
    await press(page, 'Save details');
    await page.locator('[name=email][aria-invalid=true]:focus').waitFor();
    await fillIn({ email });
    await press(page, 'Save details');
    await shows(page, '#verified', 'Not verified');
    await page.locator('#needs').waitFor({ state: 'hidden' });
    await page.reload();
    await shows(page, '#devices', 'This device');
    assert.deepEqual([await page.inputValue('[name=name]'), await page.inputValue('[name=billing_country]')], ['Łucja <b>Nowak</b>', 'PL']);
    await look(page, 'settings');
  });

  await claim('a verification link works once, and the address then logs in', async () => {
    const link = linkIn(await nextMail(email, /^Verify/), '/account/verify');
    await assert.rejects(elsewhere.signIn({ name: email, password }), { verdict: 'wrong_password' });
    for (const about of ['You can now log in with it', 'You are logged in as']) {
      // The click comes before the page knows who is logged in.
      let release;
      const clicked = new Promise(resolve => release = resolve);
      await page.route('**/api/account', route => clicked.then(() => route.continue()));
      await openEarly(page, link);
      await press(page, 'Verify my address');
      release();
      await shows(page, 'h1', 'Your address is verified');
      await shows(page, '#about', about);
      await page.unrouteAll({ behavior: 'wait' });
    }
    await look(page, 'link-used-again');
    const stranger = await open(link);
    await press(stranger, 'Verify my address');
    await stranger.fill('dialog [name=password]', password);
    await press(stranger, 'Confirm');
    await shows(stranger, 'h1', 'This link no longer works');
    await stranger.close();
    await elsewhere.signIn({ name: email.toUpperCase(), password, remember: true, device: 'Script' });
  });

  await claim('a page whose login was revoked says so, and offers no bid against the visitor’s own lead', async () => {
    await page.goto(`${url}/sales/winter/lots/1#register`);
    await press(page, 'Accept');
    await shows(page, '#notice', 'You are registered.');
    await placeBid(page, '150');
    const { logins } = await elsewhere.get('/api/account/logins');
    await elsewhere.command('/api/account/logins/revoke', { login: logins.find(login => !login.current).id });
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));  // The phone wakes up.
    for (const reloads of [true, false]) {
      await shows(page, '#login-state', 'Your login has ended.');
      await shows(page, '#review', /^Log in$/);
      assert.equal(await page.inputValue('#amount'), '');
      if (reloads) await page.reload();
    }
    await look(page, 'login-ended');
    await rival.command('/api/sales/winter/lots/1/bids', { amount: eur(200) });
    await press(page, 'Log in again');
    await logIn(page, 'łucja');
    await shows(page, '#standing', 'Outbid');
    assert.equal(await page.innerText('#login-state'), '');
  });

  await claim('one-click unsubscribe turns off one kind of mail, which the visitor can turn on again', async () => {
    const address = (await nextMail(email, /outbid/)).headers['list-unsubscribe'].match(/<(.+?)>/)[1];
    const isOn = async () => (await elsewhere.get('/api/person/notifications')).on.includes('outbid');
    await page.goto(address);
    await look(page, 'unsubscribe');
    assert.ok(await isOn(), 'opening the link changes nothing');
    const post = target => fetch(target, { method: 'POST', body: new URLSearchParams({ 'List-Unsubscribe': 'One-Click' }) });
    assert.deepEqual([(await post(`${url}/unsubscribe?token=00`)).ok, await isOn()], [false, true]);
    assert.deepEqual([(await post(address)).status, await isOn()], [200, false]);
    await press(page, 'Unsubscribe');
    await page.getByRole('link', { name: 'Choose notifications' }).click();
    assert.equal(await page.isChecked('[name=outbid]'), false);
    await page.check('[name=outbid]');
    await until(isOn);
  });

  await claim('the visitor logs out another device, and changes the password', async () => {
    await press(page, /^Log out ?, Script$/);
    await until(() => elsewhere.get('/api/account').then(() => false, error => error.verdict === 'no_session'));
    await press(page, 'Change…');
    await fillIn({ password, next: newPassword });
    await press(page, 'Save');
    await shows(page, '#notice', 'Password changed');
    await elsewhere.signIn({ name: email, password: newPassword });
    assert.match((await nextMail(email, /^Your password/)).text, /your account Łucja was changed/);
  });

  await claim('a mistyped new address leaves the verified one in use, and the change can be cancelled', async () => {
    await fillIn({ email: 'typo@example.org' });
    await press(page, 'Save details');
    await shows(page, '#verified', 'Your address changes to typo@example.org');
    assert.equal(await page.inputValue('[name=email]'), email);
    await page.focus('[name=email]');
    await look(page, 'new-address');
    await nextMail(email, /^A new e-mail address/);
    await elsewhere.signIn({ name: email, password: newPassword });
    await press(page, 'Cancel the change');
    await shows(page, '#verified', /^Verified$/);
  });

  await claim('a guest who gave only an address gets in from another browser, with the link and the password', async () => {
    const first = new Gavel(url);
    const { account } = await first.signUp({ password });
    await first.command('/api/person', { details: { email: 'guest@example.org' } });
    const mail = await nextMail('guest@example.org', /^Verify/);
    assert.ok(mail.text.includes(account));
    const other = await open(`${url}/account/settings`, phone);
    await other.click('#enter');
    await logIn(other, 'guest@example.org');
    await shows(other, 'dialog .wrong', 'not verified yet');
    await other.goto(linkIn(mail, '/account/verify'));
    await press(other, 'Verify my address');
    await other.fill('dialog [name=password]', newPassword);
    await press(other, 'Confirm');
    await shows(other, 'dialog .wrong', 'Incorrect password');
    await look(other, 'verify-elsewhere');
    await other.fill('dialog [name=password]', password);
    await press(other, 'Confirm');
    await shows(other, 'h1', 'Your address is verified');
    assert.equal((await first.signIn({ name: 'guest@example.org', password })).account, account);
  });

  let recoveryCode;
  await claim('a second factor is turned on with a code from the app', async () => {
    await press(page, 'Set up');
    await page.locator('dialog .qr').waitFor();
    await look(page, 'totp');
    await fillIn({ password: newPassword, code: codeOf(await page.innerText('#totp-key')) });
    await press(page, 'Turn on');
    recoveryCode = await page.locator('dialog .key li').first().innerText();
    await look(page, 'recovery-codes');
    await press(page, 'Close');
    await shows(page, '#protection', 'Recovery codes left: 10');
  });

  const german = await open(`${url}/account/settings`, { ...phone, locale: 'de-DE' });
  await claim('a reset link sets a new password once, and does not replace the second factor', async () => {
    await german.click('#enter');
    await press(german, 'Passwort vergessen?');
    await german.fill('dialog [name=email]', email);
    await press(german, 'Link senden');
    await shows(german, 'dialog', 'Wenn es zu dieser Adresse ein Konto oder eine Einladung gibt');
    const link = linkIn(await nextMail(email, /reset your password/), '/account/reset');
    await german.goto(link);
    await german.click('#form button:text("Anmelden")');
    await shows(german, '#about', 'nicht per Link anmelden');
    await german.fill('[name=password]', password);
    await look(german, 'reset');
    await press(german, 'Speichern');
    await german.click('#form button:text("Anmelden")');
    await logIn(german, email);
    await german.fill('dialog [name=code]', recoveryCode);
    await look(german, 'code');
    await german.press('dialog [name=code]', 'Enter');
    await german.waitForURL('**/account/settings');
    await german.goto(`${url}/account`);
    await shows(german, '.mine li', 'Überboten');
    const token = new URL(link).searchParams.get('token');
    await assert.rejects(elsewhere.post('/api/account/password/reset', { token, password: newPassword }), { verdict: 'link_invalid', code: 'link_invalid' });
  });

  await claim('the download has the visitor’s details and bids', async () => {
    await german.getByRole('link', { name: 'Sicherheit' }).click();
    const [download] = await Promise.all([german.waitForEvent('download'), press(german, 'Herunterladen')]);
    const { person, sales, logins } = JSON.parse(readFileSync(await download.path()));
    assert.deepEqual([person.details.billing.city, sales[0].lots[0].highest, logins.length], ['Gdańsk', 15000, 1]);
    await look(german, 'settings-german');
  });

  await claim('deletion waits for an open bid, and then ends the login', async () => {
    await press(german, 'Löschen …');
    await press(german, 'Konto löschen');
    await shows(german, '#rights', 'Die Löschung wartet auf');
    await house.gavel('sale end winter --reason test');
    await shows(german, '#notice', 'Ihr Konto wurde gelöscht.');
    assert.equal(await german.innerText('#login-state'), '');
  });

  await claim('the download has all of a seller’s items, even if they fill several pages', async () => {
    const admin = await house.client(url, 'office');
    await Promise.all(Array.from({ length: 51 }, (_, i) =>
      admin.command('/api/shop/items', { name: `Lamp ${i}`, category: 'Lamps', price: eur(5), units: 1 })));
    assert.ok((await admin.get('/api/shop/sellers/office')).next);
    const seller = await open(`${url}/account/settings`);
    await seller.getByRole('button', { name: 'Log in' }).first().click();
    await logIn(seller, 'office');
    const [download] = await Promise.all([seller.waitForEvent('download'), press(seller, 'Download')]);
    assert.equal(JSON.parse(readFileSync(await download.path())).shop_items.length, 51);
  });

  await claim('a clerk runs the desk, but cannot read other people’s invoices', async () => {
    await house.sale('live', 2);
    await house.gavel('sale start live --live');
    await house.gavel('account set ben --role clerk');
    await page.goto(`${url}/sales/live/desk`);
    await logIn(page, 'ben');
    await until(async () => {
      await page.click('#floor:has-text("Open lot")', { timeout: 1000 }).catch(() => {});
      return (await page.innerText('#main')).startsWith('Floor bid');
    });
    await assert.rejects(rival.get('/api/sales/winter/invoices', { bidder: '' }), { status: 403 });
  });
});
