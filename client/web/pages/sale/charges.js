// The premium, the tax and the royalty that are added to a lot's hammer price, as amounts and as sentences.
import { bandsText } from '../all/lots.js';
import { amount, api, board, currency } from '../all/sale.js';
import { gavel } from '../all/site.js';
import { language, rate, t } from '../all/words.js';
import { costsOf, premiumOf, singleRate, taxRatesOf } from './costs.js';
import { mine } from './mine.js';

/** @import { Api } from '../all/words.js' */

/** No event announces a change to the tax table, so a lot's rates are read again after this many milliseconds. */
const ratesAge = 60000;
const retryAfter = 5000;

/** The rates of the lot that is on the screen. */
let read = { key: '', until: 0, rates: /** @type {Api['LotRates'] | undefined} */ (undefined) };

/** Returns nothing until the server has sent the rates. Bidding does not wait for them. @param {string} lot */
function ratesOf(lot) {
  const [terms, sale] = [board.lots[lot], board.sale.terms];
  const single = singleRate(terms, sale);
  if (single) return single;
  const key = JSON.stringify([lot, terms.taxed, terms.billing, sale.tax, sale.tax_treatment]);
  if (key !== read.key || performance.now() > read.until) {
    const reading = (read = {
      key,
      until: performance.now() + ratesAge,
      rates: key === read.key ? read.rates : undefined,
    });
    gavel.get(`${api}/lots/${lot}/rates`, { language }).then(
      rates => {
        reading.rates = rates;
        mine.onchange();
      },
      () => (reading.until = performance.now() + retryAfter),
    );
  }
  return read.rates;
}

/** @param {string} lot @param {number} price */
export function totalOf(lot, price) {
  const rates = ratesOf(lot);
  return rates && costsOf(price, board.lots[lot], board.sale.terms, rates).total;
}

const premiumText = (/** @type {string} */ lot) => bandsText(premiumOf(board.lots[lot], board.sale.terms), currency);

/** @param {Api['LotRates']} rates */
function taxLabel(rates) {
  const [hammer, premium] = taxRatesOf(rates).map(millionths => millionths / 10);
  if (hammer === premium) return t('Tax, {0} of both', rate(hammer));
  if (!hammer) return t('Tax, {0} of the premium', rate(premium));
  return premium
    ? t('Tax, {0} of the price and {1} of the premium', rate(hammer), rate(premium))
    : t('Tax, {0} of the price', rate(hammer));
}

/**
 * Returns the labelled amounts between a price and its total, or nothing if the rates are unknown.
 * @param {string} lot
 * @param {number} price
 */
export function additionsTo(lot, price) {
  const rates = ratesOf(lot);
  if (!rates) return undefined;
  const { hammer, premium, tax, royalty } = costsOf(price, board.lots[lot], board.sale.terms, rates);
  const isQuotedNet = rates.gross_premium && tax > 0;
  const premiumLabel =
    rates.included && rates.premium_rate && !rates.gross_premium
      ? t('Buyer’s premium, {0} plus tax', premiumText(lot))
      : isQuotedNet
        ? t('Buyer’s premium before tax')
        : t('Buyer’s premium, {0}', premiumText(lot));
  /** @type {[string, number][]} */
  const rows = [
    [premiumLabel, premium],
    [taxLabel(rates), tax],
    [t('Tax included in the invoice price'), hammer - price],
    [t('Artist’s resale right'), royalty],
  ];
  return rows.filter(([, minor]) => minor > 0);
}

/** Returns the sentences that say what is added to this lot's hammer price. @param {string} lot */
export function chargesOf(lot) {
  const [terms, rates] = [board.lots[lot], ratesOf(lot)];
  const premium = premiumText(lot);
  return [
    premium &&
      (rates?.gross_premium ? t('Buyer’s premium: {0}, including tax.', premium) : t('Buyer’s premium: {0}.', premium)),
    rates &&
      rates.hammer_rate + rates.premium_rate > 0 &&
      (rates.included ? t('The invoice includes tax, but does not show it separately.') : `${taxLabel(rates)}.`),
    rates?.wording,
    terms.billing.resale_right === 'buyer' && t('The artist’s resale royalty is added to the hammer price.'),
    terms.fair_value > 0 &&
      t('The fair market value is {0}. Only what you pay above it can count as a donation.', amount(terms.fair_value)),
  ];
}
