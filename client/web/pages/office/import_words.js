// The words of an import: the names of fields, and the remarks and errors, which the server sends as phrases.
import { explain } from '../all/site.js';
import { asSentence, language, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** @returns {Record<string, string>} */
export const fieldNames = () => ({
  lot: t('Lot number'),
  title: t('Title'),
  description: t('Description'),
  estimate: t('Estimate range'),
  estimate_low: t('Low estimate'),
  estimate_high: t('High estimate'),
  start: t('Start price'),
  reserve: t('Reserve'),
  buy_now: t('Buy-now price'),
  currency: t('Currency'),
  seller: t('Consignor'),
  donor: t('Donor'),
  quantity: t('Quantity'),
  picture: t('Pictures'),
  steps: t('Bid increments'),
  maker: t('Maker'),
  category: t('Category'),
  condition: t('Condition report'),
  fair_value: t('Fair market value'),
  premium: t('Buyer’s premium'),
  commission: t('Seller’s commission'),
  tax_treatment: t('Tax treatment'),
  kind: t('Type of auction'),
  tax_on: t('What is taxed'),
  floor: t('Dutch auction: lowest price'),
  fall: t('Dutch auction: price step'),
  every: t('Dutch auction: time between steps'),
  marks: t('Symbols beside the lot number'),
  ownership: t('Consigned, own or donated'),
  resale_right: t('Resale royalty'),
  live: t('Live or silent'),
  lot_suffix: t('Letter after the lot number'),
  no_buy_now: t('No buy-now price'),
  name: t('Name'),
  company: t('Company'),
  email: t('E-mail address'),
  phone: t('Phone'),
  paddle: t('Paddle'),
  reference: t('Customer number'),
  person: t('Person ID'),
  bank_account: t('Bank account'),
  bank_code: t('BIC or bank code'),
  account_holder: t('Account holder'),
  notes: t('Staff notes'),
});

/** Returns a remark or an error in the user's language. @param {Api['Phrase'] | string} phrase @returns {string} */
export function importWords(phrase) {
  if (typeof phrase === 'string') return phrase;
  const values = phrase.values.map(importWords);
  if (phrase.code === 'field') return (language !== 'en' && fieldNames()[values[0]]) || values[0];
  return phrase.code ? t(phrase.code, ...values) : values.join('');
}

/** Explains why an import failed. @param {any} error */
export const importError = error => (error.body?.phrase ? asSentence(importWords(error.body.phrase)) : explain(error));
