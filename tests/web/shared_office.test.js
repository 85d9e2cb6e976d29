// A page acts only on what its user saw, and keeps what they typed.
import assert from 'node:assert/strict';
import { browserFor, fillIn, follow, logIn, look, press, read, shows, submit } from './browser.js';
import { eur, inHouse, password, root, until } from './house.js';

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  const { url } = await house.web();
  const [colleague, open] = [await house.client(url, 'office'), await browserFor(house)];
  await house.gavel('login office');
  await house.saleWithoutGuests('winter', 3);
  await house.gavel('lot correct winter/1 --reserve 500 --picture', `${root}tools/docs/sample/clock.jpg`);
  await house.gavel('sale start winter --duration 50m');
  await house.gavel('sale add draft Draft --draft');
  for (const lot of [1, 2, 3, 201]) await house.gavel(`lot add draft/${lot} --start 100 --maker m${lot} --title`, 'A box of Victorian and later plates, some with chips');
  await house.gavel('person add --name Sue --sale winter --paddle 12');
  await house.gavel('person add --name Susan');
  await house.registerGuests('winter');
  const lotsOf = async (/** @type {string} */ sale) => (await colleague.get(`/api/sales/${sale}/catalogue`)).lots;
  const termsOf = async (/** @type {string} */ maker) => (await lotsOf('draft')).find(lot => lot.terms.maker === maker).terms;

  const page = await open(`${url}/office#/sales`);
  await press(page, 'Log in');
  await logIn(page, 'office');
  const top = page.locator('dialog[open]').last();
  const field = (/** @type {string} */ label) => top.getByLabel(RegExp(`^${label}`)).first();
  const answer = (/** @type {string} */ name) => top.getByRole('button', { name, exact: true }).click();
  /** Opens a form on a freshly loaded screen. @param {string} screen @param {string} button */
  async function openForm(screen, button) {
    await page.goto('about:blank');
    await page.goto(`${url}/office#/${screen}`);
    await press(page, button);
    await top.waitFor();
  }

  await claim('a form, a cell and an action follow their lot through a renumbering, although all titles are equal', async () => {
    await openForm('sales/draft/lots', 'Edit: Lot 2');
    await house.gavel('lot renumber draft/2 9');
    await house.gavel('lot renumber draft/3 2');
    await house.gavel('lot correct draft/9 --resale-right buyer');
    await submit(page, { Reserve: '400', 'Fair market': '250', Ownership: 'donated', 'Set a commission': true, Rate: '5' });
    const { reserve, fair_value, billing } = await termsOf('m2');
    assert.deepEqual([reserve, fair_value, (await termsOf('m3')).reserve], [40000, 25000, 0]);
    assert.deepEqual(billing, { premium: null, commission: [{ from: 0, rate: 5000 }], tax_treatment: '', ownership: 'donated', resale_right: 'buyer' });

    const swap = () => colleague.command('/api/sales/draft/catalogue/edit', { renumber: [{ lot: '2', to: '9' }, { lot: '9', to: '2' }] });
    await page.getByLabel('Title, Lot 9').waitFor();
    await swap();
    await page.getByLabel('Reserve, Lot 2', { exact: true }).pressSequentially('150\n');
    await until(async () => await page.getByLabel('Reserve, Lot 2', { exact: true }).inputValue() === '400');
    assert.equal((await termsOf('m3')).reserve, 15000);
    await swap();
    await fillIn(page, 'Correct: Lot 9', { Correction: 'withdraw', Reason: 'Broken' });
    assert.deepEqual((await lotsOf('draft')).filter(lot => lot.view.state === 'withdrawn').map(lot => lot.terms.maker), ['m3']);
    assert.ok(await page.getByLabel('Title, Lot 9').evaluate(cell => cell.scrollHeight <= cell.clientHeight), 'the whole title is visible');
    await look(page, 'shared-lots');
    await follow(page, 'Overview');
    await shows(page, '.entries li', 'Withdrawn lots that the catalogue would show: 2');
  });

  await claim('a form does not reach the record that has replaced its own', async () => {
    for (const [screen, button, label, commands] of [
      ['sales/draft/lots', 'Edit: Lot 1', 'Category', ['lot delete draft/1 --yes', 'lot add draft/1 --title Rug --start 5']],
      ['people/2', 'Edit', 'City', ['person merge 2 1 --yes']],
    ]) {
      await openForm(screen, button);
      await field(label).fill('Mine');
      for (const command of commands) await house.gavel(command);
      await answer('Save');
      await shows(page, 'dialog .wrong', /deleted.*nothing was saved/);
      assert.equal(await field(label).inputValue(), 'Mine');
      await answer('Cancel');
    }
  });

  for (const [screen, button, label, change, show] of [
    ['sales/draft/lots', 'Edit: Lot 1', 'Category', 'lot correct draft/1 --maker kept --category', 'lot show draft/1'],
    ['sales/winter/overview', 'Edit viewing and collection', 'Viewing', 'sale set winter --collection kept --viewing', 'sale show winter'],
    ['people/1', 'Edit', 'City', 'person set 1 --company kept --city', 'person show 1'],
    ['settings', 'Edit invoice details', 'Legal name', 'ledger house --address kept --name', 'ledger house'],
    ['settings', 'Edit branding', 'Name', 'cluster profile --tagline kept --name', 'cluster profile'],
  ]) await claim(`"${button}" shows a conflict before it replaces it, and keeps an unrelated change`, async () => {
    const stored = async () => JSON.stringify(await house.gavel(show)).match(/kept|theirs|mine/g).sort();
    await openForm(screen, button);
    await field(label).fill('mine');
    await house.gavel(change, 'theirs');
    await answer('Save');
    await read(page, 'dialog .wrong', `${label}: theirs`);
    if (label === 'Category') await look(page, 'shared-conflict');
    assert.deepEqual(await stored(), ['kept', 'theirs']);
    await submit(page);
    assert.deepEqual(await stored(), ['kept', 'mine']);
  });

  await claim('typed text survives Escape, Back, a reload and the end of the login, and is not stored', async () => {
    await page.goto(`${url}/office#/sales/draft/lots`);
    await press(page, 'Add a lot');
    await field('Title').fill('Oak coffer');
    for (const slip of [() => page.keyboard.press('Escape'), () => page.evaluate(() => history.back())]) {
      await slip();
      await shows(page, 'dialog h2', 'Discard your changes?');
      await page.keyboard.press('Escape');
      await until(async () => await page.locator('dialog').count() === 1);
      assert.match(page.url(), /draft\/lots$/);
    }
    await Promise.all([page.waitForEvent('dialog').then(question => question.dismiss()), page.evaluate(() => void setTimeout(() => location.reload()))]);
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state])), /coffer/);
    await page.context().clearCookies();
    await answer('Save');
    await shows(page, 'dialog', 'log in again as office');
    await answer('Cancel');
    await shows(page, 'dialog h2', 'Discard your changes?');
    await answer('Cancel');
    await shows(page, 'dialog', 'log in again as office');
    await submit(page, { Password: password });
    await submit(page);
    assert.equal((await lotsOf('draft')).at(-1).terms.title, 'Oak coffer');

    await press(page, 'Add a lot');
    await field('Title').fill('Unwanted');
    await page.evaluate(() => history.back());
    await press(page, 'Discard');
    await shows(page, 'h1', 'Settings');
    assert.equal(await page.locator('dialog[open]').count(), 0);
  });

  await claim('staff confirm an amount that looks like a slip', async () => {
    await openForm('sales/draft/lots', 'Edit: Lot 9');
    await field('Reserve').fill('4000');
    await answer('Save');
    await shows(page, 'dialog', 'Reserve: €4,000 is 10 times as much as €400.');
    await answer('Confirm');
    await top.waitFor({ state: 'detached' });
    assert.equal((await termsOf('m2')).reserve, 400000);
    await openForm('sales/winter/bidders', 'Absentee bid: Paddle 12');
    await field('Lot number').fill('2');
    await field('Maximum bid').fill('12000');
    await answer('Save');
    await shows(page, 'dialog', '120 times');
    await answer('Cancel');
    await shows(page, 'dialog .wrong', '120 times');
    await submit(page, { 'Maximum bid': '120' });
    assert.deepEqual((await colleague.get('/api/sales/winter/lots/2/book')).bids.map(bid => bid.amount), [12000]);
  });

  await claim('a lot that was sold meanwhile is not withdrawn unseen', async () => {
    await openForm('sales/winter/lots', 'Correct: Lot 2');
    await field('Correction').selectOption('withdraw');
    await colleague.command('/api/sales/winter/intervene', { lot: '2', action: 'end', reason: 'Early' });
    await field('Reason').pressSequentially('No\n');
    await shows(page, 'dialog .wrong', 'Sold: Paddle 12, €100');
    await answer('Cancel');
  });

  await claim('moved lots keep their free numbers, and are not published with their draft', async () => {
    const numbersOf = async (/** @type {string} */ sale) => (await lotsOf(sale)).map(lot => lot.terms.number);
    await house.gavel('lot assign draft 1 201 --to winter --keep-numbers');
    await house.gavel('sale publish draft');
    assert.deepEqual([await numbersOf('winter'), await numbersOf('draft')], [['1', '2', '3', '201', '202'], ['2', '9', '202']]);
  });

  const ann = await house.client(url, 'ann', 'winter');
  for (const euros of [200, 300]) await ann.command('/api/sales/winter/lots/1/bids', { amount: eur(euros), maximum: true });
  const phone = await open(`${url}/sales/winter/lots/1`, { viewport: { width: 390, height: 664 } });
  await phone.click('#me button');
  await logIn(phone, 'ann');

  await claim('a bidder’s page follows a voided maximum, and qualifies "Leading"', async () => {
    await shows(phone, '#standing', 'Leading, reserve not met Your maximum bid is €300.');
    await colleague.command('/api/sales/winter/lots/1/void', { ordinal: 2, reason: 'Mistyped' });
    await shows(phone, '#standing', '€200');
    for (const path of ['account', 'sales/winter', 'sales/winter/lots/1']) {
      await phone.goto(`${url}/${path}`, { waitUntil: 'networkidle' });
      await shows(phone, '.st:visible', 'Leading, reserve not met');
      if (path === 'sales/winter') await look(phone, 'shared-catalogue');
      await phone.context().setOffline(true);
      await shows(phone, '.st:visible', 'Status unknown');
      assert.doesNotMatch(await phone.locator('body').innerText(), /Leading/);
      await phone.context().setOffline(false);
    }
    await shows(phone, '#standing', 'Leading');
  });

  await claim('a phone shows the price and the countdown while the bidder scrolls and confirms', async () => {
    const review = () => phone.locator('#amount').pressSequentially('600\n').then(() => phone.locator('#confirm').waitFor());
    for (const step of [() => {}, () => phone.evaluate(() => scrollTo(0, 9999)), review]) {
      await step();
      // Each tick replaces the countdown's element, so one script both finds and measures it.
      for (const text of [/^€\d+$/, /^\d+ min/])
        assert.ok(await phone.locator('.glance').evaluate((glance, pattern) => {
          const figure = [...glance.querySelectorAll('.fig')].find(one => pattern.test(one.textContent.replace(/\s/g, ' ')));
          const { x, y, width, height } = figure.getBoundingClientRect();
          return document.elementFromPoint(x + width / 2, y + height / 2) === figure;
        }, text));
    }
  });

  await claim('a bid without a response gets its outcome when the page can read it', async () => {
    // The first attempt gets no response, and the second finds its session gone.
    const loseResponse = async (/** @type {boolean} */ arrives) => {
      await phone.route('**/lots/1/bids', route => route.fulfill({ status: 410, json: { verdict: 'expired', message: '' } }), { times: 1 });
      await phone.route('**/lots/1/bids', async route => {
        if (arrives) await ann.command('/api/sales/winter/lots/1/bids', route.request().postDataJSON());
        await route.abort();
      }, { times: 1 });
      await read(phone, '#confirm:visible #yes', '600');
      await phone.click('#yes');
    };
    await loseResponse(false);
    await shows(phone, '#wrong', 'We have not received your last bid on lot 1.');
    await phone.click('#review');
    await loseResponse(true);
    await shows(phone, '#notice', 'Bid placed');
    assert.equal(await phone.locator('#wrong').textContent(), '');
  });

  await claim('on a weak link, a page loads, shows an accepted bid, and keeps its warning', async () => {
    const rival = await house.client(url, 'rival', 'winter');
    await rival.command('/api/sales/winter/lots/1/bids', { amount: eur(700), maximum: true });
    let isStalled = false;
    await phone.routeWebSocket(/./, socket => socket.connectToServer().onMessage(message => isStalled || socket.send(message)));
    await phone.route('**/sale/lot.js', route => route.abort());
    await phone.reload();
    await shows(phone, '#notice', 'Part of this page did not load');
    await phone.unroute('**/sale/lot.js');
    await phone.reload();
    await shows(phone, '#standing', 'Outbid');

    isStalled = true;
    await phone.route('**/mine*', () => {});
    await phone.fill('#amount', '800');
    await phone.click('#review');
    await read(phone, '#confirm:visible #yes', '800');
    await phone.click('#yes');
    await shows(phone, '#standing', 'Status unknown Your maximum bid is €800.');
    await shows(phone, '#review:visible', 'Raise maximum');
    await phone.evaluate(async () => {
      dispatchEvent(new Event('offline'));
      (await import('/pages/all/site.js')).notice('lead', 'Another notice');
    });
    await shows(phone, '#behind', 'Not connected');
    await phone.unroute('**/mine*');

    await phone.goto(`${url}/account`);
    await shows(phone, '.st:visible', 'Leading');
    await phone.route('**/account/bids*', route => route.fulfill({ status: 500, json: { verdict: 'internal', message: 'failed' } }));
    await phone.evaluate(() => dispatchEvent(new Event('online')));
    await shows(phone, '#notice', 'Failed');
    await phone.unroute('**/account/bids*');
    await phone.evaluate(() => dispatchEvent(new Event('online')));
    await phone.locator('#notice:empty').waitFor({ state: 'attached' });
  });

  await claim('a bidder’s details keep a correction by staff, and survive the end of the login', async () => {
    await ann.command('/api/person', { details: { name: 'Ann' } });
    await phone.goto(`${url}/account/settings`);
    await phone.getByLabel('Full name').fill('Ann Ash');
    await house.gavel('person set ann --phone 0123');
    await phone.context().clearCookies();
    await press(phone, 'Save details');
    await submit(phone, { Password: password });
    await press(phone, 'Save details');
    await shows(phone, '#details-form', 'Saved');
    const { details } = (await ann.get('/api/person')).people[0];
    assert.deepEqual([details.name, details.phone, await phone.getByLabel('Phone').inputValue()], ['Ann Ash', '0123', '0123']);
    assert.deepEqual([...page.errors, ...phone.errors], []);
  });
});
