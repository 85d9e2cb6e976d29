// The back office's imports stop at lost prices and replaced records, and words for none do not remove tax.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { browserFor, fillIn, logIn, look, press, shows } from './browser.js';
import { inHouse } from './house.js';

/** @param {string[]} lines */
const sheet = (...lines) => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });

await inHouse({ nodes: 1 }, async (house, claim) => {
  for (const line of ['ledger house --name House --address Street', 'ledger tax use us', 'ledger tax set --checked',
    'sale add winter Winter --currency USD --premium 25 --tax-treatment standard', 'lot add winter/1 --title Clock --start 1000']) await house.gavel(line);
  const { url } = await house.web();
  const page = await (await browserFor(house))(`${url}/office`);
  await page.click('main button.main');
  await logIn(page, 'office');
  const admin = await house.client(url, 'office');

  await claim('an unknown price column needs a decision, and a replacement shows both values', async () => {
    await page.goto(`${url}/office#/sales/winter/import`);
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheet('Lot,Title,Start,Limiet', '1,Brass lamp,40,', '2,Clos,50,400', '2,Mont,50,400'));
    await shows(page, 'tr', /Limiet.*Decide/);
    await shows(page, 'td tr', /Title ?Clock ?Brass lamp/);
    await look(page, 'office-import-stopped');
    await page.getByLabel('Field for column Limiet').selectOption('reserve');
    await fillIn(page, 'Import options', { 'Skip rows': true, 'Join rows': true });
    await shows(page, '.commit', '1 ready, 0 to fix, 1 skipped');
    await press(page, 'Import');
    await shows(page, 'h2', 'Lots: 2');
    const { lots } = await admin.get('/api/sales/winter/catalogue');
    assert.deepEqual(lots.map(({ terms }) => [terms.title, terms.reserve]), [['Clock', 0], ['Clos; Mont', 40000]]);
  });

  await claim('a stored exemption "no" is pointed out, and the invoice has its tax', async () => {
    await admin.command('/api/people', { people: [{ details: { name: 'Orla Fen', tax_exemption: 'no' } }] });
    assert.equal((await house.gavel('person list --invalid-tax'))[0].name, 'Orla Fen');
    for (const line of ['sale register winter --person 1', 'sale start winter --duration 1h', 'bid winter/1 1000 --bidder person:1', 'sale end winter --reason over'])
      await house.gavel(line);
    assert.equal((await house.gavel('sale bill winter'))[0].total_minor, 136094);
    await page.goto(`${url}/office#/people`);
    await shows(page, 'tr', /Orla Fen.*Tax exemption: no/);
    await look(page, 'office-invalid-tax');
    await page.goto(`${url}/office#/people/1`);
    await shows(page, 'h1', 'Orla Fen');
    await fillIn(page, 'Edit', { 'Tax exemption': '' });
    assert.deepEqual((await admin.get('/api/people/invalid-tax')).values, []);
  });

  await claim('only an admin imports bank accounts', async () => {
    const file = sheet('Customer No,Name,IBAN,Commission', 'C1,Bo Reed,NL91ABNA0417164300,12');
    await house.gavel('account add cleo --role clerk');
    const clerk = await house.client(url, 'cleo');
    const { remarks } = await clerk.post('/api/people/import', { file: file.buffer.toString('base64'), commit: true });
    assert.equal(remarks.filter(remark => remark.includes('needs an admin')).length, 2);
    await page.goto(`${url}/office#/people/import`);
    await page.getByLabel('Drop a spreadsheet').setInputFiles(file);
    await shows(page, 'td tr', /Bank account ?NL91ABNA0417164300, Bo Reed/);
    await look(page, 'office-import-bank');
    await press(page, 'Import');
    await shows(page, '#notice', 'Rows imported: 1');
    assert.equal((await house.gavel('person bank 2')).number, 'NL91ABNA0417164300');
  });

  await claim('two price columns of results need a decision, and passed or bad rows are not sold', async () => {
    for (const line of ['sale add gala Gala', 'sale register gala --person 2', ...[1, 2, 3].map(lot => `lot add gala/${lot} --title Rug --start 10`)])
      await house.gavel(line);
    await page.goto(`${url}/office#/sales/gala/entry`);
    await page.getByLabel('Import results').setInputFiles(
      sheet('Lot,Item,Price,Winning Amount,Paddle,Status', '1,Rug,25,400,1,Sold', '2,Rug,25,50,1,Passed', '3,Tractor,25,90,1,Sold'));
    await shows(page, '.wrong', 'both match');
    await fillIn(page, 'Choose columns', { 'Winning Amount': 'price' });
    await fillIn(page, 'Import options', { 'Skip rows': true });
    await shows(page, 'main', /line 3 has 'Passed'.*Skipped.*Tractor/);
    await look(page, 'office-results-checked');
    await press(page, 'Record the results');
    await shows(page, '#notice', 'Results recorded: 1');
    assert.deepEqual((await house.gavel('sale export gala results')).flatMap(row => row.hammer_minor ?? []), [40000]);
  });

  await claim('a photograph is found without its accents, unless they tell two files apart', async () => {
    const buffer = readFileSync(new URL('../../tools/docs/sample/logo.png', import.meta.url));
    await page.goto(`${url}/office#/sales/gala/import`);
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheet('Lot,Title,Start,Picture', '6,Pub,5,bar.png', '7,Map,5,LODZ.PNG', '8,Cub,5,BÄR.png'));
    await page.getByLabel('Drop photographs').setInputFiles(['Łódź.png', 'Bär.png', 'Bar.png'].map(name => ({ name, mimeType: 'image/png', buffer })));
    await press(page, 'Import');
    await shows(page, '#notice', 'Rows imported: 3');
    const { lots } = await admin.get('/api/sales/gala/catalogue');
    assert.deepEqual(lots.slice(-3).map(lot => lot.photos.map(photo => photo.name)), [['Bar.png'], ['Łódź.png'], ['Bär.png']]);
  });

  await claim('a file in a code page is refused until staff choose it, and the preview shows its letters', async () => {
    const legacy = (/** @type {string} */ text) => ({ ...sheet(), buffer: Buffer.from(text.replace('NAME', 'Micha\xb3 Wa\xb3\xeasik'), 'latin1') });
    for (const [path, label, text, picture] of [
      ['sales/gala/import', 'Drop a spreadsheet', 'Lot,Title,Start\n9,NAME,5', 'lots'],
      ['sales/gala/entry', 'Import results', 'Lot,Name,Price,Paddle\n2,NAME,25,1', 'results'],
      ['books/bank', 'Drop a', 'Date,Amount (USD),Name\n2026-01-05,5.00,NAME', 'bank']]) {
      await page.goto(`${url}/office#/${path}`);
      await page.getByLabel(label).setInputFiles(legacy(text));
      await shows(page, 'body', /line 2 is not UTF-8.*choose its character encoding in the import options/i);
      await look(page, `office-encoding-${picture}-refused`);
      await fillIn(page, 'Import options', { 'Character encoding': 'Windows-1250' });
      await shows(page, 'main', 'Michał Wałęsik');
      assert.doesNotMatch(await page.innerText('body'), /is not UTF-8/);
      await look(page, `office-encoding-${picture}`);
    }
  });
});
