// The form that adds or edits a lot.
import { putLot } from '../all/put_lot.js';
import { notice } from '../all/site.js';
import { checkPrice } from '../all/slips.js';
import { t } from '../all/words.js';
import { isInternalName, nameOf, personFinder, readPeople, searchPeople } from './data.js';
import {
  amount,
  choice,
  count,
  edit,
  editRecord,
  lines,
  merged,
  ownRates,
  rare,
  reason,
  requireUnchanged,
  required,
  text,
  tick,
  tiers,
} from './forms.js';
import { remoteChoice } from './remote.js';
import { readLedgerSettings, treatmentOptions } from './tax.js';

/** @import { Lot, Sale } from './data.js' @import { Values } from './forms.js' @import { Api } from '../all/words.js' */
/** @typedef {Partial<Api['LotTerms']>} Change */

export const needsReason = (/** @type {Lot} */ lot) => lot.has_bids || lot.view.state !== 'planned';

/**
 * Compares each changed price with its former value, or else with the lot's other prices.
 * @param {Sale} sale @param {Change} before @param {Change} after
 */
async function checkPrices(sale, before, after) {
  const { estimate_low: low = 0, estimate_high: high = 0 } = after;
  const worth = high || low || after.fair_value || after.start_price?.minor;
  /** @type {[string, number?, number?, number?][]} */
  const prices = [
    [t('Start price'), before.start_price?.minor, after.start_price?.minor, worth],
    [t('Low estimate'), before.estimate_low, low, high],
    [t('High estimate'), before.estimate_high, high, low],
    [t('Reserve'), before.reserve, after.reserve, worth],
    [t('Buy-now price'), before.buy_now, after.buy_now, worth],
    [t('Fair market value'), before.fair_value, after.fair_value, high],
  ];
  for (const [label, former = 0, minor = 0, other = 0] of prices)
    await checkPrice(label, { minor, currency: sale.currency }, former, other);
}

/** Returns the saved terms. @param {Sale} sale @param {Lot} lot as it was just read @param {Change} change */
export async function saveLot(sale, lot, change, why = '') {
  requireUnchanged(sale.currency, lot.terms.start_price.currency);
  await checkPrices(sale, lot.terms, { ...lot.terms, ...change });
  /** @param {Api['LotTerms']} current @param {string} [id] */
  const changed = (current, id) => {
    if (id && lot.id && id !== lot.id) throw new Error(t('The lots have just been renumbered. Try again.'));
    return merged(lot.terms, change, current);
  };
  const terms = await putLot(sale.api, lot.terms.number, changed, why);
  notice('lead', t('Saved'), `${t('Lot {0}', terms.number)}, ${terms.title}`);
  return terms;
}

/** Offers the sale's consignors first. @param {Sale} sale @param {Api['Person'][]} people */
async function consignorChoice(sale, people, value = '') {
  const findPerson = personFinder(personFinder(people)(value) ? people : [...people, ...(await readPeople([value]))]);
  /** @type {[string, string][]} */
  const sellers = [...new Set([...sale.lots.map(one => one.terms.seller), value])].flatMap(name => {
    const person = isInternalName(name) && findPerson(name);
    return person || (name && name === value) ? [[name, person ? nameOf(person) : name]] : [];
  });
  return remoteChoice(
    t('Consignor'),
    async q => (await searchPeople(q)).people.map(person => [`person:${person.id}`, nameOf(person)]),
    { fixed: [['', '–'], ...sellers], value, searchLabel: t('Search people') },
  );
}

/** @param {Sale} sale */
export const hasOnlyGifts = ({ lots }) =>
  lots.length > 0 && lots.every(lot => lot.terms.billing.ownership === 'donated');

/** @param {Api['TaxTable']} tax @param {string} currency @param {Partial<Api['LotBilling']>} [billing] */
const billingFields = (tax, currency, billing) => ({
  ownership: choice(
    t('Ownership'),
    [
      ['consigned', t('Consigned')],
      ['own', t('Our own stock')],
      ['donated', t('Donated')],
    ],
    billing?.ownership,
  ),
  resale_right: choice(
    t('Resale royalty'),
    [
      ['none', t('No royalty')],
      ['buyer', t('The buyer pays it')],
      ['seller', t('The seller pays it')],
    ],
    billing?.resale_right,
  ),
  tax_treatment: choice(
    t('Tax treatment'),
    treatmentOptions(tax, t('As in the sale’s terms'), billing?.tax_treatment),
    billing?.tax_treatment,
  ),
  commission: ownRates(t('Set a commission for this lot'), t('Seller’s commission'), billing?.commission, currency),
  premium: ownRates(t('Set a premium for this lot'), t('Buyer’s premium'), billing?.premium, currency),
});

/** @param {string} currency @param {Api['LotTerms']} [terms] */
const rareFields = (currency, terms) => ({
  marks: text(t('Symbols beside the number, such as *'), terms?.marks),
  taxed: choice(
    t('Without a treatment, tax applies to'),
    [
      ['premium', t('The premium')],
      ['both', t('The premium and the hammer price')],
    ],
    terms?.taxed,
  ),
  kind: choice(
    t('Kind of auction'),
    [
      ['english', t('Rising bids')],
      ['dutch', t('Falling price (Dutch)')],
      ['sealed', t('Sealed bids')],
      ['vickrey', t('Sealed bids, second price (Vickrey)')],
    ],
    terms?.kind,
  ),
  floor: amount(t('Dutch auction: lowest price'), terms?.floor ?? 0, currency),
  fall: amount(t('Dutch auction: price drop'), terms?.fall ?? 0, currency),
  every: count(t('Dutch auction: seconds between drops'), terms?.every ?? 0, 1000),
  steps: tiers(t('Bid increments'), 'step', terms?.steps ?? [], currency),
});

/** @param {Sale} sale @param {Api['Person'][]} people @param {Api['TaxTable']} tax @param {Lot} [lot] */
async function lotFields(sale, people, tax, lot) {
  const terms = lot?.terms;
  const next = 1 + Math.max(0, ...sale.lots.map(one => parseInt(one.terms.number) || 0));
  // checkPrices compares these with each other.
  const price = (/** @type {string} */ label, minor = 0) => amount(label, minor, sale.currency, 0);
  return {
    number: text(t('Lot number'), terms?.number ?? String(next), { required: '', readonly: terms && '' }),
    title: required(t('Title'), terms?.title),
    description: lines(t('Description'), terms?.description),
    condition: lines(t('Condition report'), terms?.condition),
    estimate_low: price(t('Low estimate'), terms?.estimate_low),
    estimate_high: price(t('High estimate'), terms?.estimate_high),
    start: price(t('Start price'), terms?.start_price.minor),
    reserve: price(t('Reserve'), terms?.reserve),
    buy_now: price(t('Buy-now price'), terms?.buy_now),
    fair_value: price(t('Fair market value'), terms?.fair_value),
    live: tick(t('Live lot: a clerk sells it, even if the other lots are timed'), Boolean(terms?.live)),
    seller: await consignorChoice(sale, people, terms?.seller),
    maker: text(t('Maker'), terms?.maker),
    category: text(t('Category'), terms?.category),
    quantity: count(t('Quantity'), terms?.quantity ?? 1),
    ...billingFields(tax, sale.currency, terms?.billing ?? { ownership: hasOnlyGifts(sale) ? 'donated' : 'consigned' }),
    ...rare(rareFields(sale.currency, terms)),
    // The lot may open while the form is on the screen.
    ...(lot && {
      why: needsReason(lot) ? reason() : text(t('Reason, if the lot is open or has bids (bidders can see it)')),
    }),
  };
}

/** @param {Values<Awaited<ReturnType<typeof lotFields>>>} values @param {string} currency @returns {Change} */
const termsIn = (
  { start, premium, commission, tax_treatment, ownership, resale_right, ...rest },
  currency,
  wasLive = false,
) => ({
  ...rest,
  // Null keeps the stored value.
  live: rest.live || wasLive ? rest.live : null,
  start_price: { minor: start, currency },
  billing: { premium, commission, tax_treatment, ownership, resale_right },
});

/** @param {Sale} sale @param {Api['Person'][]} people */
export async function addLot(sale, people) {
  const { tax } = await readLedgerSettings();
  return edit(
    t('Add a lot'),
    await lotFields(sale, people, tax),
    async values => {
      const terms = termsIn({ ...values, start: values.start || values.estimate_low }, sale.currency);
      await checkPrices(sale, {}, terms);
      await putLot(sale.api, values.number, null, '', terms);
    },
    { repeatable: true },
  );
}

/** @param {Sale} sale @param {Api['Person'][]} people @param {Lot} lot */
export async function editLot(sale, people, lot) {
  const { tax } = await readLedgerSettings();
  return editRecord(
    t('Lot {0}', lot.terms.number),
    lot,
    () => sale.current(lot),
    one => lotFields(sale, people, tax, one),
    ({ why, ...values }, current) =>
      saveLot(sale, current, termsIn(values, sale.currency, Boolean(current.terms.live)), String(why)),
  );
}
