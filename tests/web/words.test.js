// Each sentence of the pages is there in German, and an amount is read as its writer means it, or not at all.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import german from '../../client/web/pages/all/german.js';
import { root } from './house.js';

const pages = `${root}client/web/pages`;
const used = readdirSync(pages).filter(page => page !== 'house').flatMap(page => readdirSync(`${pages}/${page}`).flatMap(file =>
  [...String(readFileSync(`${pages}/${page}/${file}`)).matchAll(file.endsWith('.html') ? /(?:>|aria-label="|placeholder=")([^<>"]+)/g : /\bt\('([^']+)'/g)]));
assert.deepEqual(Object.keys(german).sort(), [...new Set(used.map(([, words]) => words.trim()).filter(words => words.length > 1))].sort());
for (const pair of Object.entries(german)) assert.deepEqual(...pair.map(words => words.match(/\{\d\}/g)?.sort()));

// Where the pages know a refusal by the cluster's words.
const sources = ['node/access/permissions.cpp', 'node/gateway/guard.cpp', 'node/sale/billing.cpp', 'node/sale/sale_service.cpp'].map(file => readFileSync(root + file)).join();
const known = [...['all/words.js', 'sale/bid.js'].map(file => readFileSync(`${pages}/${file}`)).join().matchAll(/error\.message(?:\?\.includes\(| === )'(?:needs )?([^']+)'/g)];
assert.equal(known.length, 4);
for (const [, words] of known) assert.ok(sources.includes(words), words);

const amounts = {
  'en-GB': { '1,200': 120000, '1.200': NaN, '1,200.5': 120050, '€ 12,50': 1250, '1.200,50': NaN, '1,2,3': NaN, '-5': NaN, '1e3': NaN, '': NaN,
    '1,00,000': NaN, '$5': NaN, '5 £': NaN, '25 eur': 2500 },
  'en-IN': { '1,00,000': 10000000, '100,000': 10000000, '1,00,00': NaN },
  'de-DE': { '1.200': 120000, '1,200': NaN, '1 200,50 €': 120050, '12.50': 1250, '25,-': 2500, '12€50': NaN, '0.500': NaN, '99999999999999999': NaN },
};
for (const [language, cases] of Object.entries(amounts)) {
  Object.defineProperty(globalThis, 'navigator', { value: { languages: ['fr', language] }, configurable: true });
  const { money, readAmount } = await import(`${pages}/all/words.js?${language}`);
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
