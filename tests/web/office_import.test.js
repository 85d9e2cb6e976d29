// The back office's imports, merges and walk-ins lose nothing silently, and words for none do not remove tax.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { browserFor, confirming, fillIn, follow, logIn, look, press, read, shows, submit } from './browser.js';
import { inHouse } from './house.js';

/** @param {string[]} lines */
const sheet = (...lines) => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });

const logo = readFileSync(new URL('../../tools/docs/sample/logo.png', import.meta.url));
/** Each version is a different file. @param {string} name */
const picture = (name, version = name) => ({ name, mimeType: 'image/png', buffer: Buffer.concat([logo, Buffer.from(version)]) });

await inHouse({ nodes: 1 }, async (house, claim) => {
  for (const line of ['ledger house --name House --address Street', 'ledger tax use us', 'ledger tax set --checked',
    'sale add winter Winter --currency USD --premium 25 --tax-treatment standard', 'lot add winter/1 --title Clock --start 1000']) await house.gavel(line);
  const { url } = await house.web();
  const open = await browserFor(house);
  const page = await open(`${url}/office`);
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
    await confirming(page, 'Lot 1: €400.00 is 40 times as much as €10.00.', press(page, 'Record the results'));
    await shows(page, '#notice', 'Results recorded: 1');
    assert.deepEqual((await house.gavel('sale export gala results')).flatMap(row => row.hammer_minor ?? []), [40000]);
  });

  await claim('a photograph is found without its accents, unless they tell two files apart', async () => {
    await page.goto(`${url}/office#/sales/gala/import`);
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheet('Lot,Title,Start,Picture', '6,Pub,5,bar.png', '7,Map,5,LODZ.PNG', '8,Cub,5,BÄR.png'));
    await page.getByLabel('Drop photographs').setInputFiles(['Łódź.png', 'Bär.png', 'Bar.png'].map(name => picture(name)));
    await press(page, 'Import');
    await shows(page, '#notice', 'Rows imported: 3');
    await shows(page, 'h2', 'Lots: 6');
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

  const catalogue = async () => (await admin.get('/api/sales/spring/catalogue')).lots;
  const photoNames = async () => (await catalogue()).map(lot => lot.photos.map(photo => photo.name).join());
  const spring = sheet('Lot,Title,Start,Consignor,Picture', '1,Jug,5,Carl Consign,day1/IMG.png', '2,Bowl,5,Carl Consign,Day2\\img.PNG', '3,Cup,5,,1.png');
  const openImport = async () => {
    await page.goto(`${url}/office#/sales/spring/lots`);
    await shows(page, '#screen:not([inert]) h2', 'Lots: ');
    await follow(page, 'Import a spreadsheet');
    await page.getByLabel('Drop a spreadsheet').setInputFiles(spring);
  };
  const chooseFolder = async (/** @type {string} */ name, /** @type {string[]} */ ...paths) => {
    for (const path of paths.map(one => `${house.directory}/${name}/${one}`)) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, picture(path).buffer);
    }
    await page.getByLabel('Or choose a folder').setInputFiles(`${house.directory}/${name}`);
  };

  await claim('a sheet that was imported without pictures still decides which lot gets a file', async () => {
    await house.gavel('sale add spring Spring --draft');
    await openImport();
    await press(page, 'Import without pictures');
    await shows(page, 'h2', 'Lots: 3');
    await page.getByLabel('Drop photographs').setInputFiles(picture('IMG.png'));
    await shows(page, 'dialog', /No files were added.*cannot tell day1\/IMG.png from Day2\/img.PNG/);
    await press(page, 'Close');
    await page.getByLabel('Drop photographs').setInputFiles(picture('1.png'));
    await shows(page, '#notice', 'Done Photographs added: 1 of 1');
    assert.deepEqual(await photoNames(), ['', '', '1.png']);
  });

  await claim('a repeated import keeps its consignors, stops at a missing file, and survives a network drop', async () => {
    await fillIn(page, 'Add consignors to People');
    await shows(page, '#notice', /^Done ?$/);
    const before = await catalogue();
    await openImport();
    await chooseFolder('day1', 'IMG.png');
    await shows(page, 'tr', /Bowl.*cannot find the picture Day2\/img.PNG/);
    await shows(page, '.commit', '2 ready, 1 to fix');
    await look(page, 'office-import-pictures');
    await chooseFolder('day2', 'IMG.png');
    await page.getByLabel('Drop photographs').setInputFiles(picture('1.png', 'retouched'));
    await shows(page, '.drop', 'with the lots: 3');
    assert.equal(await page.locator('.st', { hasText: 'Unchanged' }).count(), 3);
    await page.route('**/photos?*', async route => {
      await route.fetch();
      await page.context().setOffline(true);
      await route.abort();
      setTimeout(() => page.context().setOffline(false), 2000);
    }, { times: 1 });
    await press(page, 'Import');
    await shows(page, 'dialog', 'Replace photographs of the same name?');
    await submit(page, { 'Lot 3: 1.png': true });
    await shows(page, '#notice', 'Done Rows imported: 3. Photographs added: 2 of 3. Replaced: 1');
    const after = await catalogue();
    assert.deepEqual(after.map(lot => lot.terms), before.map(lot => lot.terms));
    assert.match(after[0].terms.seller, /^person:/);
    assert.deepEqual(await photoNames(), ['IMG.png', 'IMG.png', '1.png']);
    assert.equal(new Set([...before, ...after].flatMap(lot => lot.photos.map(photo => photo.hash))).size, 4);
  });

  await claim('an import is incomplete if a file is broken, or if staff stop the upload', async () => {
    await openImport();
    await page.getByLabel('Drop photographs').setInputFiles({ ...picture('2.png'), buffer: Buffer.from('text') });
    await press(page, 'Import');
    await shows(page, 'dialog', /Photographs added: 0 of 1.*2.png.*Try again/);
    await look(page, 'office-upload-failed');
    await press(page, 'Close');
    await shows(page, '#notice', 'Incomplete');
    await openImport();
    await page.getByLabel('Drop photographs').setInputFiles([picture('2.png'), picture('2-2.png')]);
    await page.route('**/photos?*', route => press(page, 'Stop the upload').then(() => route.continue()), { times: 1 });
    await press(page, 'Import');
    await shows(page, '#notice', /Incomplete.*Photographs added: 1 of 2/);
    assert.deepEqual(await photoNames(), ['IMG.png', 'IMG.png,2.png', '1.png']);
  });

  await claim('a file that two sheets name is refused on Lots, and replaces a picture URL when it comes with its sheet', async () => {
    await house.gavel('sale add fall Fall');
    const sheets = [['1', '2', '3'], ['51']].map(lots => sheet('Lot,Title,Start,Picture', ...lots.map(lot => `${lot},Jug,5,IMG.png`)));
    for (const lot of [1, 2, 3, 51]) await house.gavel(`lot add fall/${lot} --title Jug --start 5 --picture https://example.org/old.png`);
    for (const { buffer } of sheets) await admin.post('/api/sales/fall/import', { file: buffer.toString('base64'), commit: true });
    await page.route('https://example.org/**', route => route.fulfill({ contentType: 'image/png', body: logo }));
    await page.goto(`${url}/office#/sales/fall/lots`);
    await shows(page, '#screen:not([inert]) h2', 'Lots: 4');
    await page.getByLabel('Drop photographs').setInputFiles(picture('IMG.png'));
    await shows(page, 'dialog', /No files were added.*IMG.png could belong to lot 1 or lot 2.*import its spreadsheet again/);
    await look(page, 'office-picture-contested');
    await press(page, 'Close');
    await follow(page, 'Import a spreadsheet');
    await page.getByLabel('Drop a spreadsheet').setInputFiles(sheets[0]);
    await shows(page, '.drop', 'Rows that name pictures: 3');
    await page.getByLabel('Drop photographs').setInputFiles(picture('IMG.png'));
    await press(page, 'Import');
    await shows(page, '#notice', 'Done Rows imported: 3. Photographs added: 3 of 3');
    const { lots } = await admin.get('/api/sales/fall/catalogue');
    assert.deepEqual(lots.map(lot => [lot.terms.picture, lot.photos.length]), [['', 1], ['', 1], ['', 1], ['https://example.org/old.png', 0]]);
  });

  const viewsOf = async (/** @type {number} */ lot) =>
    (await admin.get('/api/sales/views/catalogue', { lot, alone: true })).lots[0].photos.map(photo => photo.hash);
  const addFolder = async (/** @type {string} */ name, /** @type {string[]} */ ...paths) => {
    await page.locator('#screen:not([aria-busy]):not([inert])').waitFor();
    await chooseFolder(name, ...paths);
  };

  await claim('a back view never removes the front, and a changed file replaces only its own photograph', async () => {
    await house.gavel('sale add views Views');
    const { buffer } = sheet('Lot,Title,Start,Picture,Picture 2', '1,Violin,5,front/1.png,back/1.png', '2,Jug,5,,', '3,Cup,5,,');
    await admin.post('/api/sales/views/import', { file: buffer.toString('base64'), commit: true });
    await page.goto(`${url}/office#/sales/views/lots`);
    await shows(page, '#screen:not([inert]) h2', 'Lots: 3');
    await addFolder('front', '1.png', '2.png', '3.png');
    await shows(page, '#notice', /^Done Photographs added: 3 of 3$/);
    await addFolder('back', '1.png');
    await shows(page, '#notice', /^Done Photographs added: 1 of 1$/);
    const [front, back] = await viewsOf(1);
    await addFolder('retouched', 'front/1.png');
    // The folders may have been swapped, so only staff know which view this is.
    await shows(page, 'dialog', 'Lot 1: retouched/front/1.png');
    const { photos } = (await admin.get('/api/sales/views/catalogue', { lot: 1, alone: true })).lots[0];
    assert.deepEqual(photos.map(photo => photo.folders.length), [0, 1, 2]);
    await submit(page, { 'Lot 1': true });
    await shows(page, '#notice', 'Done Photographs added: 0 of 1. Replaced: 1');
    const after = await viewsOf(1);
    assert.deepEqual([after.length, after.includes(front), after[1]], [2, false, back]);
    await addFolder('back');
    await shows(page, '#notice', 'Done Photographs added: 0 of 1. Already there: 1');
    assert.deepEqual(await viewsOf(1), after);
  });

  await claim('staff decide about a file that has only the name of a photograph, and a colleague’s upload stays', async () => {
    const [[jug], [cup]] = [await viewsOf(2), await viewsOf(3)];
    await addFolder('side', '2.png', '3.png');
    await shows(page, 'dialog', /Replace photographs of the same name.*Lot 2: side\/2.png/);
    await look(page, 'office-same-name');
    const { photo } = await admin.upload('/api/sales/views/lots/3/photos', new Blob([picture('3.png', 'theirs').buffer]), '3.png');
    await submit(page, { 'Lot 3': true });
    await shows(page, '#notice', 'Done Photographs added: 1 of 2. Replaced: 1');
    const [jugs, cups] = [await viewsOf(2), await viewsOf(3)];
    assert.deepEqual([jugs.length, jugs[0], cups.length, cups.includes(cup), cups[1]], [2, jug, 2, false, photo.hash]);
  });

  await claim('a choice without pictures is not done, and a search stays in its sale', async () => {
    await page.getByLabel('Drop photographs').setInputFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('text') });
    await shows(page, 'dialog', /No files were added.*notes.txt/);
    await press(page, 'Close');
    await shows(page, '#notice', 'No files were added');
    await page.getByLabel('Search lots').fill('Violin');
    await page.goto(`${url}/office#/sales/spring/lots`);
    await shows(page, '#screen:not([inert]) table', 'Carl Consign');
  });

  const named = async (/** @type {string} */ q) => (await admin.get('/api/people/search', { q })).people;
  const address = (/** @type {string} */ street) => ({ street, city: 'Chicago', region: 'IL', country: 'US' });

  await claim('a merge keeps the chosen details, and asks again after a colleague’s change', async () => {
    const older = { name: 'Bo Berg', email: 'bo@example.org', phone: '555 0100', billing: address('Old road 1') };
    const newer = { ...older, email: 'bo.new@example.org', billing: address('New road 2') };
    const { ids } = await admin.command('/api/people', { people: [{ details: older }, { details: newer }] });
    await page.goto(`${url}/office#/people`);
    await press(page, 'Merge: Bo Berg');
    await read(page, 'dialog', /Old road 1.*New road 2/);
    await admin.command('/api/people', { people: [{ id: ids[1], details: { ...newer, phone: '555 0199' } }] });
    await submit(page);
    await read(page, 'dialog', /A colleague has just changed.*555 0199/);
    await look(page, 'office-merge');
    await submit(page, { 'bo.new@example.org': true, 'New road 2': true });
    await page.getByRole('button', { name: 'Merge: Bo Berg' }).waitFor({ state: 'detached' });
    assert.deepEqual((await named('Berg')).map(({ id, details }) => [id, details.email, details.phone, details.billing.street]),
      [[ids[0], 'bo.new@example.org', '555 0100', 'New road 2']]);
    await page.goto(`${url}/office#/people/${ids[0]}`);
    await shows(page, 'dd', /Chicago\sIL/);
  });

  await claim('a walk-in keeps typed details, replaces no paddle unasked, and leaves no stray record', async () => {
    const { ids: [person] } = await admin.command('/api/people', { people: [{ details: { name: 'Wim Walk', phone: '555 0111' } }] });
    const save = () => page.locator('dialog').first().locator('button.main').click();
    const enter = async (/** @type {Record<string, string>} */ values) => {
      for (const [field, text] of Object.entries(values)) await page.locator(`[data-field=${field}] input`).fill(text);
      await save();
    };
    const isWim = () => shows(page, 'dialog', 'same person').then(() => submit(page, { 'Wim Walk': true }));
    await page.goto(`${url}/office#/sales/gala/bidders`);
    await press(page, 'Register a walk-in');
    await enter({ name: 'Nina New', paddle: '1' });
    await shows(page, 'dialog .wrong', 'is taken');
    assert.deepEqual(await named('Nina'), []);

    await enter({ name: 'Wim Walk', email: 'wim@example.org', phone: '555 0122', paddle: '17' });
    await isWim();
    await shows(page, 'dialog', /555 0111.*555 0122/);
    await admin.post('/api/sales/gala/paddles', { person, paddle: 5 });
    await submit(page, { '555 0122': true });
    await shows(page, 'dialog .wrong', 'A colleague has just changed');
    await save();
    await isWim();
    await shows(page, 'dialog', 'Keep paddle 5');
    await look(page, 'office-walk-in');
    await submit(page, { 'Replace paddle 5 with 17': true });
    await shows(page, '#notice', 'Paddle 17');
    assert.deepEqual((await named('Wim')).map(({ details }) => [details.email, details.phone]), [['wim@example.org', '555 0122']]);
  });

  await claim('German staff read an import’s remarks and errors in German', async () => {
    const german = await open(`${url}/office`, { locale: 'de-DE', storageState: await page.context().storageState() });
    await german.goto(`${url}/office#/sales/spring/import`);
    await german.locator('.drop input[accept^=".xlsx"]').setInputFiles(
      sheet('Los;Titel;Startpreis;Limit;Regal', '7;Uhr;viel;;oben', '7;Vase;5;;unten', '8;Krug;5,00;9,999;oben', '9;Topf;{1};;oben', '10;Glas;words;;oben'));
    for (const text of ["Startpreis: 'viel' ist kein Betrag; schreiben Sie etwa", 'Zeile 2 hat dieselbe Losnummer; für ein Konvolut', "Spalten, die nicht importiert werden: 'Regal'"])
      await shows(german, 'main', text);
    // A cell's text is neither a placeholder nor a word to translate.
    for (const cell of ['{1}', 'words']) await shows(german, 'main', `Startpreis: '${cell}' ist kein Betrag; schreiben Sie etwa 120.00`);
    await look(german, 'office-import-german');
    await german.locator('.drop input[accept^=".xlsx"]').setInputFiles(sheet('Los;Titel;Startpreis'));
    await shows(german, 'main [role=alert]', 'Unter der Kopfzeile stehen keine Lose.');
  });
});
