// How a lot's price, time and state are worded, on every page that shows lots.
import { el } from './dom.js';
import { countdown, money, moneyRange, number, rate, t } from './words.js';

/** @import { Api } from './words.js' */
/**
 * @typedef {object} Lot
 * @property {string} sale
 * @property {Api['LotTerms']} terms
 * @property {Api['LotView']} view
 * @property {number} now the cluster's time, which stands still while the sale is paused
 * @property {boolean} [paused] whether the whole sale is paused
 */

export const hasEnded = (/** @type {Api['LotView']} */ view) => ['sold', 'passed', 'withdrawn'].includes(view.state);
/** The hammer has fallen, and the clerk is entering the buyer. */
export const isKnockedDown = (/** @type {Api['LotView']} */ view) => view.calls === 3;
export const isPaused = (/** @type {Lot} */ { view, paused }) =>
  view.state === 'paused' || (view.state === 'open' && Boolean(paused));
export const isSealed = (/** @type {Api['LotTerms']} */ terms) => ['sealed', 'vickrey'].includes(terms.kind);
export const acceptsBids = (/** @type {Lot} */ lot) =>
  lot.view.state === 'open' ? !isPaused(lot) : lot.view.state === 'planned' && lot.terms.kind === 'english';
export const isCountingDown = (/** @type {Lot} */ lot) =>
  lot.view.state === 'open' && lot.view.end > 0 && !isPaused(lot);
export const endsSoon = (/** @type {Lot} */ { view, now }) =>
  view.state === 'open' && (view.end ? view.end - now < 60000 : view.calls > 0);

/**
 * A Dutch price falls without an event, so it is computed from the time.
 * @param {Api['LotTerms']} terms
 * @param {Api['LotView']} view
 * @param {number} now
 */
export function currentPrice({ kind, start_price: start, fall, every, floor }, view, now) {
  if (kind !== 'dutch' || view.state !== 'open') return view.price.minor;
  return Math.max(floor, start.minor - fall * Math.max(0, Math.floor((now - view.start) / every)));
}

/** Returns the public price. A lot that ended unsold has none. @param {Lot} lot */
export const priceText = ({ terms, view, now }) =>
  ['passed', 'withdrawn'].includes(view.state) ? '' : money({ ...view.price, minor: currentPrice(terms, view, now) });

/** Says what kind of price the lot shows. @param {Pick<Lot, 'terms' | 'view'>} lot */
export function priceLabel({ terms, view }) {
  if (hasEnded(view)) return view.state === 'sold' ? t('Hammer price') : '';
  if (terms.kind === 'dutch' && view.state !== 'planned') return t('Current price');
  return view.bids ? t('Current bid') : t('Starting bid');
}

/** @param {Lot} lot */
export function bidCount({ terms, view }) {
  if (isSealed(terms) && !hasEnded(view)) return t('Sealed bids');
  if (!view.bids) return priceLabel({ terms, view });
  return view.bids === 1 ? t('1 bid') : t('{0} bids', number(view.bids));
}

/** Returns the time left, or the reason why there is none. @param {Lot} lot */
export function timeOrState(lot) {
  const { view, now } = lot;
  if (view.offered_to) return t('Offered');
  if (isKnockedDown(view)) return t('Knocked down');
  if (isPaused(lot)) return t('Paused');
  if (view.state === 'open')
    return view.end ? countdown(view.end - now) : [t('Live'), t('Going once'), t('Going twice')][view.calls];
  if (view.state === 'planned' && lot.terms.live) return t('Live auction');
  return { planned: t('Not yet open'), paused: '', sold: t('Sold'), passed: t('Not sold'), withdrawn: t('Withdrawn') }[
    view.state
  ];
}

/** Returns the estimate's amounts, or nothing. @param {Api['LotTerms']} terms */
export function estimateRange({ estimate_low: low, estimate_high: high, start_price: { currency } }) {
  if (low && high > low) return moneyRange(low, { minor: high, currency });
  return low || high ? money({ minor: low || high, currency }) : '';
}

export const estimate = (/** @type {Api['LotTerms']} */ terms) =>
  estimateRange(terms) && t('Estimate {0}', estimateRange(terms));

/** Returns the lot number and the title, for a heading or a link. @param {Api['LotTerms']} terms */
export const nameOf = terms => [
  el('span.fig', el('span.sr', `${t('Lot')} `), terms.number, terms.marks && el('span.marks', terms.marks)),
  ' ',
  terms.title,
];

/**
 * Returns a bidder's standing as a shape and a word.
 * @param {{fate: Api['MyLot']['fate'], view: Api['LotView'], highest?: number}} own with the highest valid bid
 * @param {boolean} isCurrent false if the page may have missed a bid
 */
export function standingOf({ fate, view, highest }, isCurrent) {
  if (['outbid', 'waits'].includes(fate) && highest === 0) return el('span.st.out', t('Bid voided'));
  if (fate === 'leads' && !isCurrent) return el('span.st.watch', t('Status unknown'));
  if (fate === 'leads' && view.reserve === 'not_met') return el('span.st.move.wraps', t('Leading, reserve not met'));
  const [shape, word] = {
    waits: ['watch', t('Bid placed')],
    leads: ['lead', t('Leading')],
    won: ['lead', t('Won')],
    outbid: ['out', t('Outbid')],
    offered: ['out', t('Offered to you')],
    lost: ['done', t('Not won')],
  }[fate];
  return el(`span.st.${shape}`, word);
}

/** @param {Api['Band'][]} bands @param {string} currency */
export const bandsText = (bands, currency) =>
  bands
    .map(({ from, rate: share }) =>
      from ? t('{0} on the portion above {1}', rate(share), money({ minor: from, currency })) : rate(share),
    )
    .join(', ');

/**
 * Says what a sale adds to the hammer price. It is empty if nothing is added.
 * @param {Api['SaleView']['terms']} terms @param {Api['LotTerms'][]} lots
 */
export function chargesText({ premium, tax, tax_treatment, limit }, lots) {
  const varies = tax_treatment || lots.some(({ billing }) => billing.premium || billing.tax_treatment);
  return [
    premium.length > 0 && t('Buyer’s premium: {0}.', bandsText(premium, limit.currency)),
    tax > 0 && !tax_treatment && t('Tax: {0} of the premium, unless the lot states otherwise.', rate(tax)),
    varies && t('Each lot states its own premium and tax.'),
  ]
    .filter(Boolean)
    .join(' ');
}
