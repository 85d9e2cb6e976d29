// What a buyer pays for a hammer price. It repeats the invoice's arithmetic in common/house/ledger/lines.cpp, and does not
// use the DOM.

/** @import { Api } from '../all/words.js' */

/** Rates are in thousandths of a percent. */
const whole = 100000n;

/**
 * Applies each rate to its band of the amount, and rounds the sum half up.
 * @param {Api['Band'][]} bands
 * @param {number} amount
 */
function shareOf(bands, amount) {
  const parts = bands.map(
    (band, i) => BigInt(Math.max(0, Math.min(amount, bands[i + 1]?.from ?? amount) - band.from)) * BigInt(band.rate),
  );
  return Number((parts.reduce((sum, part) => sum + part, 0n) + whole / 2n) / whole);
}

/** The tax rates of the hammer price and the premium, in millionths. @param {Api['LotRates']} rates */
export const taxRatesOf = rates => [
  10 * rates.hammer_rate + (rates.hammer_tenths ?? 0),
  10 * rates.premium_rate + (rates.premium_tenths ?? 0),
];

const taxOn = (/** @type {number} */ net, /** @type {number} */ rate) =>
  Number((BigInt(net) * BigInt(rate) + 5n * whole) / (10n * whole));

/** @param {number} gross @param {number} rate */
function taxWithin(gross, rate) {
  const withTax = 10n * whole + BigInt(rate);
  return Number((2n * BigInt(gross) * BigInt(rate) + withTax) / (2n * withTax));
}

/** @param {Api['LotTerms']} lot @param {Api['Terms']} terms */
export const premiumOf = (lot, terms) => lot.billing.premium ?? terms.premium;

/**
 * Returns the rates of a lot to which the sale's single tax rate applies, and nothing for any other lot.
 * @param {Api['LotTerms']} lot
 * @param {Api['Terms']} terms
 */
export function singleRate(lot, terms) {
  if (terms.tax_treatment || lot.billing.tax_treatment || lot.billing.resale_right === 'buyer') return undefined;
  return /** @type {Api['LotRates']} */ ({
    hammer_rate: lot.taxed === 'both' ? terms.tax : 0,
    premium_rate: terms.tax,
    included: false,
    gross_premium: false,
    is_single_rate: true,
    wording: '',
    hammer_tenths: lot.taxed === 'both' ? terms.tax_tenths : 0,
    premium_tenths: terms.tax_tenths,
  });
}

/**
 * Tax that an invoice must not show is part of the other amounts.
 * @param {number} price
 * @param {Api['LotTerms']} lot
 * @param {Api['Terms']} terms
 * @param {Api['LotRates']} rates
 */
export function costsOf(price, lot, terms, rates) {
  const quoted = shareOf(premiumOf(lot, terms), price);
  const [hammerRate, premiumRate] = taxRatesOf(rates);
  // Tax that an invoice shows is rounded once for each rate.
  const isJoint = hammerRate === premiumRate && !rates.included;
  const hammerTax = taxOn(price, hammerRate);
  const [jointNet, jointTax] = isJoint ? [price, hammerTax] : [0, 0];
  const premiumTax =
    (rates.gross_premium
      ? taxWithin(jointNet + jointTax + quoted, premiumRate)
      : taxOn(jointNet + quoted, premiumRate)) - jointTax;
  const premium = rates.gross_premium ? quoted - premiumTax : quoted;
  const scale = lot.billing.resale_right === 'buyer' && rates.royalty;
  const royalty = scale && price >= scale.threshold ? Math.min(shareOf(scale.bands, price), scale.cap || Infinity) : 0;
  const total = price + premium + premiumTax + hammerTax + royalty;
  if (rates.included) return { hammer: price + hammerTax, premium: premium + premiumTax, tax: 0, royalty, total };
  return { hammer: price, premium, tax: premiumTax + hammerTax, royalty, total };
}
