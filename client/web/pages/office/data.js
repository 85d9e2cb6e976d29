// Reads what several screens need, with all its pages.
import { gavel, isStaff, whole } from '../all/site.js';
import { money, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** A sale as staff see it. */
export class Sale {
  /** @param {Api['SaleView']} view @param {Api['LotEntry'][]} lots @param {boolean} isDraft */
  constructor(view, lots, isDraft) {
    this.view = view;
    this.lots = lots;
    this.isDraft = isDraft;
    this.id = view.terms.sale;
    this.api = `/api/sales/${this.id}`;
    this.currency = view.terms.limit.currency;
  }

  /** @param {string} id */
  static async load(id) {
    const api = `/api/sales/${encodeURIComponent(id)}`;
    const [view, { sales: listed }] = await Promise.all([
      gavel.get(`${api}/terms`),
      /** @type {Promise<Api['SaleList']>} */ (gavel.get('/api/sales', { sale: id })),
    ]);
    /** @type {Api['LotEntry'][]} */
    const lots = [];
    for (let more = true; more;) {
      const page = await gavel.get(`${api}/catalogue`, { lot: lots.at(-1)?.terms.number });
      lots.push(...page.lots);
      more = page.lots.length > 0;
    }
    return new Sale(
      view,
      lots,
      listed.some(one => one.sale === id && one.draft),
    );
  }

  /** @param {number} minor */
  money(minor) {
    return money({ minor, currency: this.currency });
  }

  /** @param {string} lot */
  lotApi(lot) {
    return `${this.api}/lots/${encodeURIComponent(lot)}`;
  }

  /** @returns {Promise<Api['BidderEntry'][]>} */
  async bidders() {
    const all = [];
    for (let more = true; more;) {
      const page = await gavel.get(`${this.api}/bidders`, { from: all.length + 1 });
      all.push(...page.bidders);
      more = page.bidders.length > 0 && all.length < page.total;
    }
    return all.filter(bidder => bidder.name);
  }

  /** Only admins can read documents. @returns {Promise<Api['DocumentSummary'][]>} */
  async documents() {
    return isStaff() ? (await gavel.get(`${this.api}/documents`)).documents : [];
  }
}

/** @returns {Promise<Api['SaleList']['sales']>} */
export const listSales = async () => (await gavel.get('/api/sales')).sales;
/** @returns {Promise<Api['Account'][]>} */
export const listAccounts = async () => (await whole('/api/accounts', 'accounts', 'after')).accounts;

/** @param {string} q @param {string} [notInSale] @returns {Promise<Api['People']>} */
export const searchPeople = (q, after = 0, notInSale) =>
  gavel.get('/api/people/search', { q, after, not_in_sale: notInSale });

/**
 * Reads the records of those of the people who exist.
 * @param {(string | number)[]} wanted IDs, or names in a sale @returns {Promise<Api['Person'][]>}
 */
export async function readPeople(wanted) {
  const names = [...new Set(wanted.filter(Boolean).map(one => (typeof one === 'number' ? `person:${one}` : one)))];
  const people = [];
  while (names.length) people.push(...(await gavel.post('/api/people/lookup', { names: names.splice(0, 500) })).people);
  return people;
}

export const nameOf = (/** @type {Api['Person']} */ person) =>
  person.details.name || person.details.company || person.account || t('Person {0}', person.id);

/** The name under which sales know a person. */
export const saleNameOf = (/** @type {Api['Person']} */ person) => person.account || `person:${person.id}`;

/** Finds the person behind a bidder's or a seller's name in a sale. @param {Api['Person'][]} people */
export function personFinder(people) {
  const byName = new Map(
    people.flatMap(person =>
      [person.account, ...[person.id, ...person.merged_ids].map(id => `person:${id}`)]
        .filter(Boolean)
        .map(name => [name, person]),
    ),
  );
  return (/** @type {string} */ name) => byName.get(name);
}

/** @template T @param {T[]} rows @param {(row: T) => number} value */
export const sum = (rows, value) => rows.reduce((total, row) => total + value(row), 0);
