// The pages say what an action will do and what it did, in the user's language.
import assert from 'node:assert/strict';
import { browserFor, fillIn, look, placeBid, press, read, shows, submit } from './browser.js';
import { eur, inHouse, password } from './house.js';
import { invitedWith, linkIn, mailboxFor } from './mailbox.js';

const api = '/api/sales/gala';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.saleWithoutGuests('gala', 2);
  for (const lot of ['A', 'B', 'C']) await house.gavel(`lot add gala/${lot} --title Clock --start 100 --buy-now 250`);
  await house.gavel('lot add gala/R --title Globe --start 100 --reserve 900');
  for (const lot of ['L1', 'L2']) await house.gavel(`lot add gala/${lot} --title Cabin --start 400 --buy-now 900 --live yes`);
  await house.gavel('sale start gala --duration 1h');
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  const open = await browserFor(house);
  const admin = await house.client(url, 'office');
  await house.client(url, 'ann', 'gala');
  const ben = await house.client(url, 'ben', 'gala');
  const viewOf = async (/** @type {string} */ lot) => (await admin.get(`${api}/catalogue`, { lot, alone: true })).lots[0].view;

  /** @param {string} name @param {string} path */
  async function openAs(name, path, locale = 'en-GB') {
    const page = await open('about:blank', { viewport: { width: 360, height: 740 }, locale });
    await page.request.post(`${url}/api/account/sign-in`, { data: { name, password }, failOnStatusCode: true });
    await page.goto(url + path);
    return page;
  }
  const ann = await openAs('ann', '/sales/gala/lots/1');
  const office = await openAs('office', '/office');

  await claim('a bidder reads that she leads, and is asked for more only after a bid that is too low', async () => {
    await placeBid(ann, '150');
    await shows(ann, '#hint', /^You are leading, with a maximum bid of €150\.$/);
    assert.equal(await ann.isVisible('#buy-now'), false);
    await look(ann, 'lot-leading');
    await ann.fill('#amount', '140');
    assert.match(await ann.textContent('#hint'), /^You are leading/);
    await ann.click('#review');
    await shows(ann, '#hint.error', 'Enter more than your maximum bid of €150.');
    await ann.goto(`${url}/sales/gala/lots/R`);
    await placeBid(ann, '150');
    await shows(ann, '#hint', 'You are leading, with a maximum bid of €150. The reserve is not met.');
  });

  await claim('the buy-now button buys after a confirmation, also if the minimum bid is above its price', async () => {
    for (const euros of [100, 245]) await ben.command(`${api}/lots/B/bids`, { amount: eur(euros), maximum: false });
    assert.ok((await viewOf('B')).enough > 25000);
    for (const lot of ['A', 'B']) {
      await ann.goto(`${url}/sales/gala/lots/${lot}`);
      await read(ann, '#buy-now:visible', 'Buy now €250');
      await ann.click('#buy-now');
      await read(ann, '#confirm', /You buy this lot immediately for €250.*Buy for €250/s);
      assert.equal((await viewOf(lot)).state, 'open');
      await ann.click('#yes');
      await shows(ann, '#notice', `You bought lot ${lot} for €250.`);
      const { state, leader, price } = await viewOf(lot);
      assert.deepEqual([state, leader, price], ['sold', 1, eur(250)]);
    }
  });

  await claim('the second half of a double tap on the confirmation does not reach the buy-now button', async () => {
    await ann.goto(`${url}/sales/gala/lots/C`);
    await ann.click('#review');
    await read(ann, '#confirm:visible #yes', '€100');
    assert.equal(await ann.evaluate(async () => {
      const [change, buyNow, confirm] = ['no', 'buy-now', 'confirm'].map(id => document.getElementById(id));
      const tap = new MouseEvent('click');
      change.click();
      buyNow.dispatchEvent(tap);
      await new Promise(resolve => setTimeout(resolve));
      return confirm.hidden;
    }), true);
  });

  await claim('the page does not say "bought" if staff raise the buy-now price while the bid is on its way', async () => {
    await ann.goto(`${url}/sales/gala/lots/C`);
    await ann.route('**/lots/C/bids', route => house.gavel('lot correct gala/C --buy-now 500 --reason Typo').then(() => route.continue()), { times: 1 });
    await read(ann, '#buy-now:visible', 'Buy now €250');
    await ann.click('#buy-now');
    await read(ann, '#yes', 'Buy for €250');
    await ann.click('#yes');
    await shows(ann, '#wrong', 'it did not buy the lot');
    await shows(ann, '#buy-now', '€500');
    assert.doesNotMatch(await ann.textContent('#notice'), /bought/i);
  });

  await claim('a floor bid at the buy-now price closes the form until the clerk undoes it', async () => {
    await house.gavel('sale add floor --steps 10 Floor');
    await house.gavel('lot add floor/1 --title Vase --start 100 --buy-now 120');
    await house.gavel('sale start floor --live');
    await house.client(url, 'ann', 'floor');
    await admin.command('/api/sales/floor/desk', { call: 'next' });
    const page = await openAs('ann', '/sales/floor/lots/1');
    await read(page, '#buy-now:visible', 'Buy now €120');
    await page.click('#buy-now');
    await shows(page, '#yes:visible', 'Buy for €120');
    await admin.command('/api/sales/floor/lots/1/bids', { bidder: '', via: 'floor', amount: eur(120) });
    await shows(page, '#wrong', 'The amount that you entered was not bid.');
    assert.deepEqual([await page.isVisible('#yes'), await page.isVisible('#review')], [false, false]);
    await admin.command('/api/sales/floor/desk', { call: 'undo' });
    await read(page, '#buy-now:visible', 'Buy now €120');

    // A purchase that is still on its way when the lot closes says so.
    await page.click('#buy-now');
    await read(page, '#yes:visible', 'Buy for €120');
    const held = new Promise(resolve => page.route('**/lots/1/bids', resolve));
    await page.click('#yes');
    const request = await held;
    await (await house.client(url, 'ben', 'floor')).command('/api/sales/floor/lots/1/bids', { amount: eur(120) });
    await shows(page, '#left', 'Sold');
    await shows(page, '#yes:visible', 'Sending…');
    assert.equal(await page.textContent('#warning'), '');
    await look(page, 'lot-sold-while-sending');
    await request.continue();
    await page.locator('#yes').waitFor({ state: 'hidden' });
    await page.close();
  });

  await claim('a silent lot that ends neither announces the live auction nor replaces the clerk’s last lot', async () => {
    await house.gavel('lot end gala/2 --reason Over --yes');
    await ann.goto(`${url}/sales/gala/lots/2`);
    await shows(ann, '#left', 'Not sold');
    assert.equal(await ann.isVisible('#live'), false);
    await admin.command(`${api}/desk`, { call: 'next', lot: 'L1' });
    await ben.command(`${api}/lots/L1/bids`, { amount: eur(400) });
    await admin.command(`${api}/desk`, { call: 'hammer' });
    await shows(ann, '#live', /Up next.*L2/);
    await house.gavel('lot end gala/1 --reason Over --yes');
    const desk = await openAs('office', '/sales/gala/desk');
    await shows(desk, '#sold', '€1,000');
    assert.equal(await desk.textContent('#no'), 'L1');
    await desk.click('#correct');
    await shows(desk, 'dialog h2', 'lot L1');
    await press(desk, 'Cancel');

    await admin.command(`${api}/intervene`, { action: 'reopen', lot: '2', reason: 'Offered in the room' });
    await shows(desk, '#no', /^2$/);
    await admin.command(`${api}/desk`, { call: 'pass' });
    await shows(desk, '#call', 'Not sold');
    assert.equal(await desk.textContent('#no'), '2', 'a silent lot that the clerk has called is the last one');
    await desk.reload();
    await shows(desk, '#call', 'Not sold');
    assert.equal(await desk.textContent('#no'), '2', 'also after a reload');
    await desk.close();
  });

  await claim('in a live sale with one lot that is marked as live, the clerk’s last lot can be any', async () => {
    await house.gavel('sale add evening Evening');
    for (const lot of ['1 --live yes', '2', '3']) await house.gavel(`lot add evening/${lot} --title Vase --start 100`);
    await house.gavel('sale start evening --live');
    for (const call of ['next', 'pass', 'next', 'pass']) await admin.command('/api/sales/evening/desk', { call });
    const desk = await openAs('office', '/sales/evening/desk');
    await shows(desk, '#call', 'Not sold');
    assert.equal(await desk.textContent('#no'), '2');
    await desk.close();
  });

  await claim('correcting the address of an unaccepted invitation offers to send it again', async () => {
    const [id] = (await admin.command('/api/people', { people: [{ details: { name: 'Joy', email: 'jyo@example.org' } }] })).ids;
    await admin.post(`${api}/paddles`, { person: id, paddle: 101 });
    await office.goto(`${url}/office#/people/${id}`);
    await fillIn(office, 'Edit', { 'E-mail address': 'yoj@example.org' });
    await shows(office, 'dd', 'yoj@example.org');
    assert.equal(await office.locator('dialog').count(), 0, 'a guest who was not invited is not offered an invitation');
    await admin.post(`${api}/invitations`, { paddles: [101] });
    const first = linkIn(await nextMail('yoj@example.org', /invitation/), '/account/invitation');
    await fillIn(office, 'Edit', { 'E-mail address': 'joy@example.org' });
    await read(office, 'dialog', /Winter sale no longer works.*Send a new one to joy@example.org/);
    await look(office, 'office-invite-again');
    await submit(office);
    await shows(office, '#notice', 'Invitations on their way: 1 of 1');
    const second = linkIn(await nextMail('joy@example.org', /invitation/), '/account/invitation');
    assert.deepEqual([await invitedWith(admin, first), await invitedWith(admin, second)], ['', 'Joy']);

    const joy = await open(second);
    await shows(joy, '#form', 'another address');
    assert.deepEqual(await joy.locator('#form button').allTextContents(), ['Accept the terms and start bidding', 'Accept with an account that has another address']);
    await press(joy, 'Accept the terms and start bidding');
    await shows(joy, '.card', 'Clock');
    await joy.close();
    await office.reload();
  });

  await claim('the dialog for a promotion says what the role allows, and that a guest is logged out', async () => {
    await press(office, 'Role and limit');
    await office.getByLabel('Role').selectOption('house');
    await shows(office, 'dialog', /An admin can do everything.*logs the account out on all devices/);
    await look(office, 'office-promotion');
    await office.getByLabel('Role').selectOption('seller');
    assert.doesNotMatch(await office.textContent('dialog'), /logs the account out/);
    await submit(office);
  });

  await claim('the dialog that ends all lots says which are sold and which are not', async () => {
    await office.goto(`${url}/office#/sales/gala/day`);
    await press(office, 'End all lots');
    await shows(office, 'dialog', /Open lots that close now: 2\. Each is sold to its highest bidder.*leaves them unsold: 1.*reopen each lot/);
    await look(office, 'office-end-all');
    await press(office, 'Cancel');
  });

  await claim('a German bidder reads the notes of a lot in German, and the reasons as staff typed them', async () => {
    for (const line of ['lot pause gala/C --reason Stromausfall', 'lot resume gala/C --reason Weiter', 'lot void gala/C 1 --reason Irrtum',
      'lot end gala/C --yes --reason Schluss']) await house.gavel(line);
    const page = await openAs('ben', '/sales/gala/lots/C', 'de-DE');
    await shows(page, '#facts', /Sofortkaufpreis korrigiert: Typo.*pausiert: Stromausfall.*fortgesetzt: Weiter.*Gebot 1 storniert: Irrtum.*vom Auktionshaus beendet: Schluss/);
    await page.close();
  });

  await claim('staff read a taken paddle and a low bid in their language, with the minimum bid', async () => {
    await office.goto(`${url}/office#/sales/gala/bidders`);
    const german = await openAs('office', '/office#/sales/gala/bidders', 'de-DE');
    for (const [page, taken, low] of [[office, /Paddle 1 is taken/, /too low\. The minimum bid is €110/],
      [german, /^Bieter 1: Diese Nummer ist vergeben/, /zu niedrig\. Das Mindestgebot beträgt 110/]]) {
      for (const [action, values, refusal] of [[1, { paddle: '1' }, taken], [0, { lot: 'R', minor: '50' }, low]]) {
        await page.locator('tr', { hasText: 'ben' }).locator('button').nth(action).click();
        for (const [name, value] of Object.entries(values)) await page.fill(`dialog [data-field=${name}] input`, value);
        await page.click('dialog button.main');
        await shows(page, 'dialog .wrong', refusal);
        await page.click('dialog .pair button:not(.main)');
      }
    }
  });
});
