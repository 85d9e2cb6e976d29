// The site and its e-mail tell a bidder what has really happened.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { browserFor, fillIn, look, loseResponse, press, read, shows, submit } from './browser.js';
import { eur, inHouse, password, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';

const api = '/api/sales/winter';
const phone = { viewport: { width: 360, height: 740 } };

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 2, '--premium', '25 1000:20', '--tax', '19');
  for (const lot of ['A', 'B', 'C', 'D']) await house.gavel(`lot add winter/${lot} --title Clock --start 100 --buy-now 250`);
  await house.gavel('sale start winter --duration 1h');
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  const open = await browserFor(house);
  const admin = await house.client(url, 'office');
  const [annElsewhere] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  const [first, second] = [await open('about:blank', phone), await open('about:blank', phone)];
  const signIn = (page, name) => page.request.post(`${url}/api/account/sign-in`, { data: { name, password }, failOnStatusCode: true });
  const wake = page => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await Promise.all([signIn(first, 'ann'), signIn(second, 'ben')]);

  async function reviewPurchase(page, lot) {
    await page.goto(`${url}/sales/winter/lots/${lot}`);
    await read(page, '#buy-now:visible', '€250');
    await page.click('#buy-now');
    await read(page, '#yes:visible', 'Buy for €250');
  }
  const lostText = 'Another bidder bought this lot first. You owe nothing for it.';

  await claim('of two bidders who buy a lot at once, the loser reads who has it and that she owes nothing', async () => {
    const pages = [first, second];
    await Promise.all(pages.map(page => reviewPurchase(page, 'A')));
    // Neither request leaves before both bidders have confirmed.
    const held = [];
    await Promise.all(pages.map(page => page.route('**/lots/A/bids', route => void held.push(route), { times: 1 })));
    await Promise.all(pages.map(page => page.click('#yes')));
    await until(() => held.length === 2);
    await Promise.all(held.map(route => route.continue()));
    const buyer = await until(async () => (await admin.get(`${api}/lots/A`)).lot.view.leader);
    const [winner, loser] = buyer === 1 ? pages : [second, first];
    await shows(winner, '#standing', /Won.*Your invoices/);
    await shows(loser, '#wrong', lostText);
    assert.equal(await winner.textContent('#wrong'), '');
    await look(loser, 'buy-now-lost');
    await look(winner, 'buy-now-won');
  });

  await claim('a buyer whose response is lost reads that she has bought, and a rival who still reviews reads that he has not', async () => {
    await Promise.all([first, second].map(page => reviewPurchase(page, 'B')));
    await loseResponse(first, '/lots/B/bids');
    await first.click('#yes');
    await shows(first, '#notice', 'You bought lot B for €250');
    await shows(second, '#wrong', lostText);
  });

  await claim('a winner who has bid in another browser never reads that the amount was not bid', async () => {
    for (const page of [first, second]) {
      await page.goto(`${url}/sales/winter/lots/1`);
      await page.fill('#amount', '333');
      await page.click('#review');
      await shows(page, '#yes:visible', '€333');
    }
    await first.evaluate(() => {
      const wrong = document.getElementById('wrong');
      new MutationObserver(() => window.said += wrong.textContent).observe(wrong, { childList: true });
      window.said = '';
    });
    await annElsewhere.command(`${api}/lots/1/bids`, { amount: eur(333), maximum: true, meant: true });
    await house.gavel('lot end winter/1 --reason test');
    await shows(second, '#wrong', 'The amount that you entered was not bid.');
    await shows(first, '#standing', 'Won');
    assert.equal(await first.evaluate(() => window.said), '');
  });

  await claim('a tab without a login says only that bidding has closed, because its visitor may be the buyer', async () => {
    const anonymous = await open(`${url}/sales/winter/lots/D`, phone);
    await anonymous.fill('#amount', '250');
    await annElsewhere.command(`${api}/lots/D/bids`, { amount: eur(250), meant: true });
    await shows(anonymous, '#wrong', /^Bidding on this lot has closed\.$/);
    await look(anonymous, 'closed-without-login');
    await anonymous.close();
  });

  await claim('a confirmation does not pass to the next person who logs in', async () => {
    await first.goto(`${url}/sales/winter/lots/2`);
    await first.fill('#amount', '777');
    await first.click('#review');
    await shows(first, '#yes:visible', '€777');
    await signIn(first, 'ben');
    await wake(first);
    await shows(first, '#review:visible', '€100');
  });

  async function signUp(page, email) {
    await page.context().clearCookies();
    await page.goto(`${url}/account`);
    await page.click('#create');
    await submit(page, { 'E-mail': email, Password: 'another long password' });
    return (await page.textContent('#notice')).replace(email, '');
  }

  await claim('an unverified bidder without her password is told to contact the house, and gets no login link', async () => {
    await admin.command('/api/settings/profile', { email: 'office@example.org' });
    await first.context().clearCookies();
    await first.goto(`${url}/account`);
    await first.click('#create');
    await first.fill('dialog [name=email]', 'kim@example..org');
    await first.fill('dialog [name=password]', 'a mistyped long password');
    await press(first, 'Sign up');
    await shows(first, 'dialog .wrong', 'valid e-mail address');
    await submit(first, { 'E-mail': 'kim@example.org', Password: password });
    await nextMail('kim@example.org', /^Verify/);

    await second.context().clearCookies();
    await second.goto(`${url}/account`);
    await second.click('#enter');
    await fillIn(second, 'E-mail me a link', { 'E-mail address': 'kim@example.org' });
    await shows(second, 'dialog', 'at most five links an hour');
    await look(second, 'link-requested');
    const mail = await nextMail('kim@example.org', /^Verify/);
    assert.match(mail.text, /cannot log you in\. Contact .* at office@example\.org/);
    assert.equal(linkIn(mail, '/account/reset'), undefined);
    await second.goto(linkIn(mail, '/account/verify'));
    await press(second, 'Verify my address');
    await second.fill('dialog [name=password]', 'a mistyped long password');
    await press(second, 'Confirm');
    await shows(second, 'dialog .wrong', /^Incorrect password\.$/);
    assert.match(await second.textContent('dialog'), /contact the auction house\. office@example\.org/);
    assert.doesNotMatch(await second.textContent('dialog'), /E-mail me a link/);
    await look(second, 'verify-without-password');
    // The corrected password is the one that counts.
    await submit(second, { Password: password });
    await shows(second, 'h1', 'Your address is verified');
  });

  await claim('a second sign-up with another password looks like any other, but its e-mail leads to the first account', async () => {
    assert.equal(await signUp(first, 'new@example.org'), await signUp(first, 'kim@example.org'));
    const mail = await nextMail('kim@example.org', /already have an account/);
    assert.doesNotMatch(mail.text, /token/);
    await first.goto('about:blank');
    await first.goto(linkIn(mail, '/account'));
    await press(first, 'Log in with a password');
    await submit(first, { Password: password });
    const [{ email_verified }] = (await (await first.request.get(`${url}/api/person`)).json()).people;
    assert.equal(email_verified, true);
    assert.deepEqual(nextMail.unread('kim@example.org'), []);
  });

  function setConditions(text) {
    writeFileSync(`${house.directory}/conditions.txt`, text);
    return house.gavel('sale set winter --reason test --conditions conditions.txt');
  }

  await claim('terms that change during a registration are shown, and can then be accepted', async () => {
    await first.goto(`${url}/sales/winter#register`);
    await shows(first, 'dialog', 'Tax: 19%');
    await setConditions('Collect within a week.');
    await until(() => first.evaluate(async () => (await import(document.querySelector('link[href*="all/sale.js"]').href)).board.sale.terms.conditions));
    await press(first, 'Accept');
    await shows(first, 'dialog', /Collect within a week.*have just changed/);
    await submit(first);
    await shows(first, '#me', 'Paddle');
  });

  await claim('a guest gets e-mail in the house’s language, and his acceptance is recorded although his address is missing', async () => {
    await house.gavel('ledger house --name Moor --language de');
    await house.gavel('person requirements --address required');
    writeFileSync(`${house.directory}/guests.csv`, 'Name,Email,Paddle,Language\nGus Gast,gus@example.org,101,\nEve East,eve@example.org,102,en');
    await house.gavel('person import guests.csv --sale winter --yes');
    await house.gavel('sale invite winter 101 102 --yes');
    await nextMail('eve@example.org', /^Your invitation/);
    const page = await open(linkIn(await nextMail('gus@example.org', /^Ihre Einladung/), '/account/invitation'), { ...phone, locale: 'de-DE' });
    await shows(page, '#form', /25\s%, 20\s% .*1\.000\s€.*19\s%/);
    await setConditions('Collect within a day.');
    await page.click('#form button.main');
    await shows(page, '#form', /Collect within a day.*geändert/);
    await look(page, 'invitation-changed');
    await page.click('#form button.main');
    await shows(page, 'dialog', 'für Ihre Rechnung');
    await look(page, 'invitation-address');
    const { bidders } = await admin.get(`${api}/bidders`);
    assert.deepEqual(bidders.filter(one => one.paddle > 100).map(one => one.accepted > 0), [true, false]);
    await page.fill('dialog textarea', 'Am Markt 1');
    await page.fill('[name=billing_city]', 'Bonn');
    await page.selectOption('dialog select', 'DE');
    await page.click('dialog button.main');
    await shows(page, '#me', '101');
    assert.equal((await (await page.request.get(`${url}/api/person`)).json()).people[0].details.billing.city, 'Bonn');
    await page.close();
  });

  await claim('the home page shows a pause, and no countdown', async () => {
    await first.goto(url);
    await shows(first, '#featured', /Open for bidding.*closes in/);
    await house.gavel('sale pause winter --reason test');
    await until(async () => (await admin.get('/api/sales')).sales[0].paused);
    await wake(first);
    await shows(first, '#featured .st', 'Paused');
    await shows(first, '#first-lots', 'Paused');
    assert.doesNotMatch(await first.innerText('main'), /Open for bidding|closes in|\d+ min/i);
    await look(first, 'home-paused');
  });
});
