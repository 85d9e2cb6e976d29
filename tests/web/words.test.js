// Each sentence of the pages is in every language file, and an amount is read as its writer means it, or not at all.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { root } from './house.js';

const pages = `${root}client/web/pages`;
const read = file => String(readFileSync(file));
const inHtml = html => [...html.replace(/\{\{\w+\}\}/g, '').matchAll(/(?:>|aria-label="|placeholder=")([^<>"]+)/g)];
const inPages = readdirSync(pages).filter(page => !['house', 'languages'].includes(page)).flatMap(page => readdirSync(`${pages}/${page}`).filter(file => file !== 'preact.js').flatMap(file =>
  file.endsWith('.html') ? inHtml(read(`${pages}/${page}/${file}`)) : [...read(`${pages}/${page}/${file}`).matchAll(/\b(?:t|phrase)\(\s*['"]((?<=')[^']+|(?<=")[^"]+)['"]/g)]));
// The server names the details of a lot. The page has its own places for the maker and the condition.
const lotFields = ['Category', 'Fair market value'];
for (const label of lotFields) assert.ok(read(`${root}client/house/office/lot_fields.cpp`).includes(`"${label}"`), label);
// The server sends doubts and an import's messages as phrases. A code is one or more adjacent literals (common/base/phrase.hpp).
const inServer = ['client', 'common', 'node'].flatMap(folder => readdirSync(root + folder, { recursive: true }).filter(file => /\.[ch]pp$/.test(file)).flatMap(file =>
  [...read(`${root}${folder}/${file}`).matchAll(/(?:\bphrase\(|\bworded_phrase\(\s*released::\w+,)((?:\s*"(?:[^"\\]|\\.)*")+)/g)]))
  .map(([, literals]) => literals.match(/"(?:[^"\\]|\\.)*"/g).map(literal => JSON.parse(literal)).join(''));
const used = new Set([...inServer, ...inPages.map(([, words]) => words.trim()).filter(words => words.length > 1), ...lotFields]);
const languages = readdirSync(`${pages}/languages`).map(file => file.replace('.js', ''));
assert.ok(languages.includes('de'));
for (const language of languages) {
  const { default: translations } = await import(`${pages}/languages/${language}.js`);
  const [missing, unused] = [[...used].filter(words => !(words in translations)), Object.keys(translations).filter(words => !used.has(words))];
  assert.deepEqual({ missing, unused }, { missing: [], unused: [] }, `languages/${language}.js`);
  for (const pair of Object.entries(translations)) assert.deepEqual(...pair.map(words => words.match(/\{\d\}/g)?.sort()));
}

globalThis.document = { getElementById: () => ({ textContent: JSON.stringify({ base: '', house: {}, languages }) }) };
function wordsIn(...preferred) {
  Object.defineProperty(globalThis, 'navigator', { value: { languages: preferred }, configurable: true });
  return import(`${pages}/all/words.js?${preferred}`);
}

// Formats follow the first locale, and words follow the first language that the site has.
const spaced = text => text.replace(/\s/g, ' ');
for (const [preferred, words, amount, range] of [
  [['fr-FR'], 'Log in', '1 234,50 €', '800–1 200 €'],
  [['fr-FR', 'de'], 'Anmelden', '1 234,50 €', '800–1 200 €'],
  [['en-US', 'de'], 'Log in', '€1,234.50', '€800–1,200'],
]) {
  const { money, moneyRange, t } = await wordsIn(...preferred);
  assert.deepEqual([t('Log in'), money({ minor: 123450, currency: 'EUR' }), moneyRange(80000, { minor: 120000, currency: 'EUR' })].map(spaced), [words, amount, range]);
}
const { config } = await import(`${pages}/all/config.js`);
for (const [currency, locale, words] of [['USD', 'en-GB', 'ZIP code'], ['USD', 'de', 'Postleitzahl'], ['EUR', 'en-US', 'Postcode']]) {
  config.currency = currency;
  assert.equal((await wordsIn(locale)).t('Postcode'), words);
}
const { countdown } = await wordsIn('en-GB');
assert.deepEqual([-5, 59000, 60000, 8040000, 180000000].map(countdown), ['0 s', '59 s', '1 min 0 s', '2 h 14 min', '2 d 2 h']);

// The bid field suggests an amount in the visitor's format, so every locale must read its own format back.
for (const locale of ['ar-EG', 'fa-IR', 'bn-BD', 'mr-IN', 'he-IL', 'de-CH', 'fr-FR', 'es-ES', 'pt-BR', 'sv-SE', 'ja-JP']) {
  const { bareAmount, readAmount } = await wordsIn(locale);
  for (const minor of [100, 130000, 123456789]) assert.equal(readAmount(bareAmount({ minor, currency: 'EUR' }), 'EUR'), minor, locale);
}

// The pages explain a refusal by its code, whatever its message is.
const { wordsFor } = await wordsIn('en-GB');
for (const [verdict, code, words] of [['forbidden', 'role_required', /not approved/], ['forbidden', 'no_payment_service', /bank transfer/],
  ['refused', 'invoice_outdated', /must be corrected/], ['refused', 'a_later_code', /^Any text\.$/]])
  assert.match(wordsFor({ verdict, code, message: 'any text' }), words);

// In another language, a code's meaning replaces the message. Only staff see a rare refusal in English.
const german = await wordsIn('de');
const refusal = (code, message) => ({ verdict: 'refused', code, message });
for (const [pathname, error, words] of [
  ['/office', refusal('unknown_paddle', 'cannot record the result of lot 12A: paddle 99 is not registered'), /^Los 12A, Bieter 99: Diese Bieternummer/],
  ['/office', refusal('nothing_to_undo', 'the lot has no step'), /^Es gibt nichts/],
  ['/office', refusal('a_later_code', 'any text'), /^Any text\.$/],
  ['/sales/may/desk', refusal('a_later_code', 'any text'), /^Any text\.$/],
  ['/sales/may/lots/1', refusal('a_later_code', 'any text'), /^Das hat nicht geklappt.*a_later_code$/],
  ['/sales/office', refusal('a_later_code', 'any text'), /^Das hat nicht geklappt/],
  ['/sales/may', new Error('Nicht gespeichert.'), /^Nicht gespeichert\.$/],
]) {
  globalThis.location = { pathname };
  assert.match(german.wordsFor(error), words, pathname);
}
const codes = read(`${root}tools/docs/reference/error-codes.md`);
for (const [, code] of read(`${pages}/all/server_words.js`).matchAll(/^ {2}(\w+): phrase\(/gm)) assert.ok(codes.includes(`\`${code}\``), code);

// The pages translate the texts that the servers store. Each of these phrases still occurs in the source.
for (const [kind, text, words] of [
  ['event', 'title, price to buy now corrected', 'Titel, Sofortkaufpreis korrigiert'],
  ['event', 'entered by staff: not sold (was sold to paddle 7 for 90.00 EUR)', 'vom Auktionshaus erfasst: nicht verkauft (zuvor an Bieter 7 für 90.00 EUR verkauft)'],
  ['reason', 'bidding was unavailable for 5 min, so the closing time is extended by 7 min', 'das Bieten war 5 min lang nicht möglich, daher verschiebt sich das Ende um 7 min'],
  ['reason', 'paused for {0} (lunch)', 'paused for {0} (lunch)'],
  ['decline', 'the card has expired', 'die Karte ist abgelaufen'],
  ['obstacle', 'the payment of invoice may-0001 in sale may', 'die Zahlung der Rechnung may-0001 der Auktion may'],
]) assert.equal(german.fromServer(kind, text), words);
const sources = ['node', 'tools/payment', 'common/wire', 'client/house/staff', 'client/health', 'client/cli/house/site', 'client/web/pages'].flatMap(folder =>
  readdirSync(root + folder, { recursive: true }).filter(file => /\.([ch]pp|js)$/.test(file) && !/server_words|languages/.test(file))
    .map(file => read(`${root}${folder}/${file}`))).join();
const [stored] = read(`${pages}/all/server_words.js`).split('const meanings');
const fixedParts = [...stored.matchAll(/phrase\(\s*(['"])(.+?)\1/g)].flatMap(found => found[2].split(/\{\d\}|[:,] /));
const ofOlderReleases = ["the consignor's record was linked"];
assert.deepEqual(fixedParts.filter(part => !sources.includes(part.trim()) && !ofOlderReleases.includes(part)), []);

// The reason of a failed payment can begin with a marker that the payment protocol fixes.
const [, marker] = read(`${root}common/wire/payment.hpp`).match(/kNoCheckout = "([^"]+)"/);
assert.ok(read(`${pages}/all/payment.js`).includes(`'${marker}'`), marker);

const amounts = {
  'en-GB': { '1,200': 120000, '1.200': NaN, '1,200.5': 120050, '€ 12,50': 1250, '1.200,50': NaN, '1,2,3': NaN, '-5': NaN, '1e3': NaN, '': NaN,
    '1,00,000': NaN, '$5': NaN, '5 £': NaN, '25 eur': 2500 },
  'en-IN': { '1,00,000': 10000000, '100,000': 10000000, '1,00,00': NaN },
  'de-DE': { '1.200': 120000, '1,200': NaN, '1 200,50 €': 120050, '12.50': 1250, '25,-': 2500, '12€50': NaN, '0.500': NaN, '99999999999999999': NaN },
};
for (const [language, cases] of Object.entries(amounts)) {
  const { money, readAmount } = await wordsIn(language);
  for (const [typed, minor] of Object.entries(cases)) assert.equal(readAmount(typed, 'EUR'), minor, `${typed} in ${language}`);
  for (const [typed, code] of [['$5', 'USD'], ['5 kr', 'SEK'], ['Fr. 5', 'CHF'], ['HK$5', 'HKD'], ['$5', 'NZD'], ['₹5', 'INR']]) assert.equal(readAmount(typed, code), 500, typed);
  const currencies = String(readFileSync(`${root}common/base/money.cpp`)).match(/kCodesByExponent\{([^}]+)\}/)[1].split(',')
    .flatMap((codes, decimals) => (codes.match(/[A-Z]{3}/g) ?? []).map(code => [code, decimals]));
  assert.ok(currencies.length > 160);
  for (const [code, decimals] of currencies) assert.equal(readAmount('1', code), 10 ** decimals, code);
  // Intl counts no decimals for the first three.
  for (const [currency, decimals] of Object.entries({ IQD: 3, IRR: 2, MGA: 2, ISK: 0, CLF: 4, HKD: 2, INR: 2, XOF: 0 })) {
    assert.equal(readAmount('1', currency), 10 ** decimals, currency);
    assert.equal(readAmount(money({ minor: 123456789, currency }), currency), 123456789, `${currency} is read as it is printed in ${language}`);
  }
}
