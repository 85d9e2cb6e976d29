// What a buyer pays for a hammer price. It repeats the invoice's arithmetic in common/sale/charges.cpp, and does not use the DOM.

/** @import { Api } from '../all/words.js' */

/** Rates are in thousandths of a percent. */
const whole = 100000n;

/** Applies each rate to its band of the amount, and rounds the sum half up. @param {Api['Band'][]} bands @param {number} amount */
function shareOf(bands, amount) {
  const parts = bands.map((band, i) => BigInt(Math.max(0, Math.min(amount, bands[i + 1]?.from ?? amount) - band.from)) * BigInt(band.rate));
  return Number((parts.reduce((sum, part) => sum + part, 0n) + whole / 2n) / whole);
}

/** @param {number} hammer @param {Api['LotTerms']['taxed']} taxed @param {Pick<Api['Terms'], 'premium' | 'tax'>} terms */
export function costsOf(hammer, taxed, terms) {
  const premium = shareOf(terms.premium, hammer);
  const tax = shareOf([{ from: 0, rate: terms.tax }], taxed === 'both' ? hammer + premium : premium);
  return { premium, tax, total: hammer + premium + tax };
}
