// Staff print a catalogue, labels that fit their sheets, and consignors' receipts.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, fillIn, follow, logIn, look, press, shows, submit } from './browser.js';
import { eur, inHouse, root } from './house.js';

const sample = `${root}tools/docs/sample`;
const millimetre = 72 / 25.4;

/** @param {string} name @param {Buffer} pdf @param {string[]} options */
function textOf(name, pdf, ...options) {
  if (process.env.PICTURES) writeFileSync(`${process.env.PICTURES}/${name}.pdf`, pdf);
  return String(execFileSync('pdftotext', [...options, '-', '-'], { input: pdf }));
}

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.gavel('ledger house --name Moor --address', 'Musterkai 12|20457 Hamburg');
  await house.gavel('sale add winter', 'Winter sale');
  await house.gavel('sale import winter', `${sample}/lots.csv`);
  const { id } = await house.gavel('person add --name Greta --street Deich --city Bremen --country DE --language de');
  for (const lot of [1, 2]) await house.gavel(`lot correct winter/${lot} --seller person:${id}`);
  const { url } = await house.web();
  const page = await (await browserFor(house))(`${url}/office#/sales/winter/print`);
  await page.click('main button.main');
  await logIn(page, 'office');
  await shows(page, 'th', 'Pickup list');
  const get = (/** @type {string} */ file) => page.request.get(`${url}/api/sales/winter/exports/${file}`);
  const printed = async (/** @type {string} */ name) => textOf(name, await (await get(`${name}.pdf`)).body());

  await claim('a logo from the browser keeps its transparency', async () => {
    const admin = await house.client(url, 'office');
    await admin.upload('/api/settings/logo', new Blob([readFileSync(`${sample}/logo.png`)]));
    assert.equal((await admin.get('/api/settings/profile')).profile.logo.type, 'image/png');
  });

  await claim('the catalogue has a cover and no private field, and the auctioneer has room for results', async () => {
    const [cover, ...pages] = (await printed('catalogue')).split('\f');
    assert.match(cover, /Winter sale/);
    assert.doesNotMatch(cover, /Estimate/);
    assert.match(pages[0], /Mahogany bracket clock.*€800–€1,200/s);
    assert.doesNotMatch(pages.join(), /Ashby|Greta|Reserve/);
    assert.match(await printed('auctioneer'), /Hammer price.*Buyer/s);
  });

  await claim('a consignor’s receipt has only their lots, and a wrong number is refused in the dialog', async () => {
    await look(page, 'print');
    await press(page, 'Consignor’s receipt');
    await page.getByLabel(/^Consignor(?!’)/).selectOption(String(id));
    await page.getByLabel('Only these lots').fill('3');
    await press(page, 'Download PDF');
    await shows(page, 'dialog .wrong', /has no lot 3/);
    await look(page, 'print-receipt');
    const [download] = await Promise.all([page.waitForEvent('download'), submit(page, { 'Only these lots': '' })]);
    const receipt = textOf('consignments', readFileSync(await download.path()));
    for (const part of ['Einlieferungsbeleg', 'Greta', 'Deutschland', 'bracket clock', '700,00', 'Unterschrift'])
      assert.ok(receipt.includes(part), part);
    assert.equal(receipt.split('\f').length, 2);
  });

  await claim('the browser prints an office table, and an empty pickup list says why it is empty', async () => {
    assert.match(textOf('office-table', await page.pdf()), /Winter sale.*Pickup list/s);
    assert.match(await printed('pickup'), /Issue the invoices first/);
  });

  await claim('each label’s number lies within its label on the printed sheet', async () => {
    await follow(page, 'Lot labels');
    await look(page, 'print-labels');
    for (const [sheet, size, paper, top, left, height, pitch] of [
      ['a4', 21, 210, 15.15, 7.21, 38.1, 66.04],
      ['letter', 30, 215.9, 12.7, 4.76, 25.4, 69.85],
    ]) {
      await fillIn(page, 'Choose labels', { 'Label sheet': sheet, 'Labels already': String(size - 1), Only: '1, 2' });
      const pdf = await page.pdf({ preferCSSPageSize: true });
      const pages = textOf(`labels-${sheet}`, pdf, '-bbox').split('<page ').slice(1);
      assert.equal(pages.length, 2);
      for (const [index, place] of [size - 1, 0].entries()) {
        const box = RegExp(`^width="(.*?)".*xMin="(\\S*)" yMin="(\\S*)"[^>]*>${index + 1}<`, 's').exec(pages[index]);
        const [width, x, y] = box.slice(1).map(points => points / millimetre);
        const [across, down] = [x - left - (place % 3) * pitch, y - top - Math.floor(place / 3) * height];
        assert.ok(Math.abs(width - paper) < 1, `${sheet} is ${width} mm wide`);
        assert.ok(across > 22 && across < 32 && down > 0 && down < 4, `${sheet}: ${across}, ${down}`);
      }
    }
  });

  await claim('a return lists withdrawn lots, also from a backup, and refuses a lot that is on offer', async () => {
    await house.gavel('sale start winter --duration 1h');
    await house.gavel('lot withdraw winter/2 --reason recalled');
    const receipt = await printed('returns');
    assert.match(receipt, /Rückgabebeleg.*violin/s);
    assert.doesNotMatch(receipt, /clock/);
    for (const file of ['returns.pdf?lots=1', 'results.pdf?lots=1']) assert.equal((await get(file)).status(), 400);
    await house.gavel('cluster backup winter --to winter.gavel');
    assert.deepEqual((await house.gavel('sale export winter returns --file winter.gavel')).map(row => row.lot), ['2']);
  });

  await claim('a German house’s lists have real names, and take no hammer for a closing or an absentee bid', async () => {
    await house.gavel('ledger house --language de');
    await house.sale('live', 2);
    await house.gavel('sale start live --live');
    const [ann, admin] = [await house.client(url, 'ann', 'live'), await house.client(url, 'office')];
    await ann.command('/api/person', { details: { name: 'Ann Albers' } });
    await ann.command('/api/sales/live/lots/2/bids', { amount: eur(1200), maximum: true, meant: true });
    await admin.command('/api/sales/live/desk', { call: 'next' });
    await admin.command('/api/sales/live/lots/1/bids', { bidder: '', via: 'floor', amount: eur(150) });
    await admin.command('/api/sales/live/desk', { call: 'hammer', paddle: 1 });
    const list = async (/** @type {string} */ name) =>
      textOf(`${name}-de`, await (await page.request.get(`${url}/api/sales/live/exports/${name}.pdf`)).body());
    const book = await list('auctioneer');
    assert.match(book, /Auktionsbuch.*1\.200,00\s\(Bieter\s1\)/s);
    assert.doesNotMatch(book, /Bieter\s0/);
    assert.match(await list('bidders'), /Bieternummer.*Ann Albers/s);
    assert.match(await list('results'), /Ergebnisse.*verkauft.*Gesamt/s);
    assert.doesNotMatch(await list('catalogue'), /Ende:|endet/);
  });
});
