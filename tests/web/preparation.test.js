// Staff prepare a sale in the browser, and repair a duplicate lot and a wrong date.
import assert from 'node:assert/strict';
import { browserFor, confirming, fillIn, follow, logIn, look, shows } from './browser.js';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const visit = await browserFor(house);
  const page = await visit(`${url}/office`);
  await page.click('main button.main');
  await logIn(page, 'office');
  const admin = await house.client(url, 'office');
  const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 16);
  const tick = lot => page.getByLabel(`Select lot ${lot}`, { exact: true }).check();
  const hasTitle = (lot, title) => page.waitForFunction(([label, text]) => document.querySelector(`[aria-label="${label}"]`)?.value === text, [`Title, Lot ${lot}`, title]);

  await claim('a new sale gets the default terms, and its checklist shows what they lack', async () => {
    await follow(page, 'Settings');
    await fillIn(page, 'Edit default terms', { Rate: '25' });
    await shows(page, 'dd', '25%');
    await follow(page, 'Sales');
    await fillIn(page, 'New sale', { Title: 'Winter sale', 'Short name': 'winter' });
    await shows(page, '.entries li', /Done.*premium/);
    await shows(page, '.entries li', /To do.*commission/);
    await shows(page, '.entries li', /To do.*tax/);
  });

  await claim('lots are deleted, reordered, renumbered and moved to stock', async () => {
    await admin.post('/api/sales', { sale: 'stock', title: 'Stock' });
    for (const [i, title] of ['Lamp', 'Lamp', 'Clock', 'Rug'].entries()) await house.gavel(`lot add winter/${i + 1} --title ${title} --start 10`);
    await follow(page, 'Lots');
    await tick(2);
    await look(page, 'office-chosen-lots');
    await fillIn(page, 'Delete');
    await shows(page, 'h2', 'Lots: 3');
    await tick(3);
    await fillIn(page, 'Change the order', { 'Place before': '1' });
    await hasTitle(1, 'Clock');
    await tick(3);
    await fillIn(page, 'Renumber', { 'New number': '9' });
    await hasTitle(9, 'Rug');
    await tick(9);
    await fillIn(page, 'Move to another sale');
    await shows(page, '#notice', '9 → 9');
  });

  await claim('a wrong date is corrected, and visitors read how to view and collect', async () => {
    await follow(page, 'Overview');
    await shows(page, '.entries li', 'Lots in the catalogue: 2');
    await fillIn(page, 'Schedule', { 'Close the first lot': inDays(30) });
    await fillIn(page, 'Reschedule', { 'Close the first lot': inDays(3) });
    await fillIn(page, 'Edit viewing and collection', { Viewing: 'Friday <b>10</b> to 6', Collection: 'Within a week' });
    await shows(page, 'dd', 'Within a week');
    assert.ok((await admin.get('/api/sales/winter/terms')).last_end < Date.now() + 5 * 86400000);
    await look(page, 'office-checklist');
    await house.gavel('sale publish winter');
    const visitor = await visit(`${url}/sales/winter`);
    await shows(visitor, '#visiting', /Friday <b>10<\/b> to 6.*Within a week/s);
    await look(visitor, 'catalogue-viewing');
  });

  await claim('changes to one lot’s photographs do not fill the staff log', async () => {
    for (const lot of [1, 1, 1, 1, 2]) await admin.command(`/api/sales/winter/lots/${lot}/photo-order`, { photos: [] });
    const entries = async lot => (await admin.get('/api/accounts/log')).changes.filter(one => one.action === 'change_photos' && one.subject === lot).length;
    await until(() => entries('2'));
    assert.ok([1, 2].includes(await entries('1')), 'a second entry appears only if the hour has just changed');
  });

  await claim('an admin keeps a consignor’s commission and bank account, which a clerk cannot read', async () => {
    await house.gavel('person add --name Sue --email sue@example.org');
    await page.goto(`${url}/office#/people/1`);
    await fillIn(page, 'Set the commission', { Rate: '12' });
    await shows(page, 'dd', '12%');
    await fillIn(page, 'Change the bank account', { 'Account holder': 'Sue', IBAN: 'DE89 3704 0044 0532 0130 00' });
    await shows(page, 'dd', 'DE89 3704');
    await look(page, 'office-consignor');
    const clerk = await house.client(url, 'cleo');
    await house.gavel('account set cleo --role clerk');
    assert.doesNotMatch(JSON.stringify(await clerk.get('/api/people')), /DE89/);
    await assert.rejects(clerk.get('/api/people/bank-account', { person: 1 }), { status: 403 });
  });

  await claim('a change of the commission names the sales that are not settled', async () => {
    await house.gavel('sale add autumn Autumn');
    await house.gavel('lot add autumn/1 --title Clock --start 100 --seller person:1');
    await house.gavel('person add --name Ann --sale autumn');
    await house.gavel('lot sell autumn/1 --paddle 1 --price 100 --reason Paper');
    await confirming(page, 'autumn', fillIn(page, 'Set the commission', { Rate: '20' }));
    assert.equal((await house.gavel('person terms 1')).commission, '20%');
  });
});
