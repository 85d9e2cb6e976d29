// What a buyer pays for a hammer price. It repeats the invoice's arithmetic in common/ledger/lines.cpp, and does not use the DOM.

/** @import { Api } from '../all/words.js' */

/** Rates are in thousandths of a percent. */
const whole = 100000n;

/** Applies each rate to its band of the amount, and rounds the sum half up. @param {Api['Band'][]} bands @param {number} amount */
function shareOf(bands, amount) {
  const parts = bands.map((band, i) => BigInt(Math.max(0, Math.min(amount, bands[i + 1]?.from ?? amount) - band.from)) * BigInt(band.rate));
  return Number((parts.reduce((sum, part) => sum + part, 0n) + whole / 2n) / whole);
}

const taxOn = (/** @type {number} */ net, /** @type {number} */ rate) => shareOf([{ from: 0, rate }], net);

/** @param {number} gross @param {number} rate */
function taxWithin(gross, rate) {
  const withTax = whole + BigInt(rate);
  return Number((2n * BigInt(gross) * BigInt(rate) + withTax) / (2n * withTax));
}

/** @param {Api['LotTerms']} lot @param {Api['Terms']} terms */
export const premiumOf = (lot, terms) => lot.billing.premium ?? terms.premium;

/** Returns the rates of a lot to which the sale's single tax rate applies, and nothing for any other lot. @param {Api['LotTerms']} lot @param {Api['Terms']} terms */
export function singleRate(lot, terms) {
  if (terms.tax_treatment || lot.billing.tax_treatment || lot.billing.resale_right === 'buyer') return undefined;
  return /** @type {Api['LotRates']} */ ({
    hammer_rate: lot.taxed === 'both' ? terms.tax : 0, premium_rate: terms.tax, included: false, gross_premium: false, is_single_rate: true, wording: '',
  });
}

/** Tax that an invoice must not show is part of the other amounts. @param {number} price @param {Api['LotTerms']} lot @param {Api['Terms']} terms @param {Api['LotRates']} rates */
export function costsOf(price, lot, terms, rates) {
  const quoted = shareOf(premiumOf(lot, terms), price);
  const premiumTax = rates.gross_premium ? taxWithin(quoted, rates.premium_rate) : taxOn(quoted, rates.premium_rate);
  const premium = rates.gross_premium ? quoted - premiumTax : quoted;
  // A sale's single rate is rounded once, on the sum.
  const hammerTax = rates.is_single_rate && rates.hammer_rate ? taxOn(price + premium, rates.hammer_rate) - premiumTax : taxOn(price, rates.hammer_rate);
  const scale = lot.billing.resale_right === 'buyer' && rates.royalty;
  const royalty = scale && price >= scale.threshold ? Math.min(shareOf(scale.bands, price), scale.cap || Infinity) : 0;
  const total = price + premium + premiumTax + hammerTax + royalty;
  if (rates.included) return { hammer: price + hammerTax, premium: premium + premiumTax, tax: 0, royalty, total };
  return { hammer: price, premium, tax: premiumTax + hammerTax, royalty, total };
}
