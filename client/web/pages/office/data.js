// Reads what several screens need, with all its pages.
import { stateCheck } from '../all/changes.js';
import { readPeople } from '../all/person.js';
import { gavel, isStaff, whole } from '../all/site.js';
import { isGenerated, nameOf } from '../all/user_names.js';
import { money, t } from '../all/words.js';
import { retryOnConflict } from '../all/conflicts.js';

export { nameOf, readPeople };

/** @import { Api } from '../all/words.js' */
/** @typedef {Api['LotEntry'] & {id?: string}} Lot The ID stays the same when the lot is renumbered. */

/** @param {Api['Catalogue']} page @returns {Lot[]} */
const lotsOf = ({ lots, ids }) => lots.map((lot, i) => ({ ...lot, id: ids[i] }));

/** @param {Lot} a @param {Lot} b */
export const isSameLot = (a, b) => a.id === b.id;

/** A sale as staff see it. */
export class Sale {
  /** @param {Api['SaleView']} view @param {Lot[]} lots @param {boolean} isDraft */
  constructor(view, lots, isDraft) {
    this.view = view;
    this.lots = lots;
    this.isDraft = isDraft;
    this.id = view.terms.sale;
    this.api = /** @type {const} */ (`/api/sales/${this.id}`);
    this.currency = view.terms.limit.currency;
  }

  /** @param {string} id */
  static async load(id) {
    const api = /** @type {const} */ (`/api/sales/${encodeURIComponent(id)}`);
    const [view, { sales: listed }] = await Promise.all([
      gavel.get(`${api}/terms`),
      gavel.get('/api/sales', { sale: id }),
    ]);
    /** @type {Lot[]} */
    const lots = [];
    for (let more = true; more;) {
      const page = await gavel.get(`${api}/catalogue`, { lot: lots.at(-1)?.terms.number });
      lots.push(...lotsOf(page));
      more = page.lots.length > 0;
    }
    return new Sale(
      view,
      lots,
      listed.some(one => one.sale === id && one.draft),
    );
  }

  /** Finds a lot that was read earlier, whatever its number is now. @param {Lot} seen */
  find(seen) {
    const found = this.lots.find(lot => isSameLot(lot, seen));
    if (found) return found;
    throw new Error(
      t(
        'A colleague has deleted or replaced lot {0}, {1}, so nothing was saved. Copy what you need, then reload the page.',
        seen.terms.number,
        seen.terms.title,
      ),
    );
  }

  /** @param {string} number */
  async readLot(number) {
    return lotsOf(await gavel.get(`${this.api}/catalogue`, { lot: number, alone: true }))[0];
  }

  /** Reads a lot again. Use the result's number, because a colleague may have renumbered the lots. @param {Lot} seen */
  async current(seen) {
    const holder = await this.readLot(seen.terms.number).catch(error =>
      error.status === 404 ? null : Promise.reject(error),
    );
    return holder && isSameLot(holder, seen) ? holder : (await Sale.load(this.id)).find(seen);
  }

  /**
   * Changes a lot under its current number, and starts again if a colleague renumbers it before the change arrives.
   * @template T @param {Lot} seen @param {(current: Lot, id?: string) => Promise<T>} write sends `id` as `lot_id`
   */
  changeLot(seen, write) {
    return retryOnConflict(async () => {
      const current = await this.current(seen);
      return write(current, this.isDraft ? current.id : undefined);
    }, ['edit_conflict', 'unknown_lot']);
  }

  /** @param {Lot} seen */
  async currentApi(seen) {
    return this.lotApi((await this.current(seen)).terms.number);
  }

  /** Reads a bidder again, whose paddle a colleague may have changed. @param {Api['BidderEntry']} seen */
  async currentBidder({ name, person, paddle }) {
    const nearby = await this.biddersFrom(paddle);
    const bidders = nearby.some(one => one.name === name) ? nearby : await this.bidders();
    return existing(bidders.find(one => one.name === name) ?? bidders.find(one => person && one.person === person));
  }

  /** @param {number} minor */
  money(minor) {
    return money({ minor, currency: this.currency });
  }

  /** @param {string} lot */
  lotApi(lot) {
    return /** @type {const} */ (`${this.api}/lots/${encodeURIComponent(lot)}`);
  }

  /** A page also lists the unused numbers, without a name. @param {number} from @returns {Promise<Api['BidderEntry'][]>} */
  async biddersFrom(from) {
    return (await gavel.get(`${this.api}/bidders`, { from })).bidders;
  }

  async bidders() {
    const all = [];
    for (let more = true; more;) {
      const page = await this.biddersFrom(all.length + 1);
      all.push(...page);
      more = page.length > 0;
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

/** @template T @param {T | undefined} record that was read again */
export function existing(record) {
  if (record) return record;
  throw new Error(
    t('A colleague has merged or deleted this record, so nothing was saved. Copy what you need, then reload the page.'),
  );
}

/** After a merge, the ID leads to another record, which the user has not seen. @param {{id: number}} seen */
export const currentPerson = async ({ id }) =>
  existing((await readPeople([id])).find(one => one.id === id && one.state !== 'deleted'));

/** @param {Api['Account']} seen */
export const currentAccount = async ({ name }) => existing((await listAccounts()).find(one => one.name === name));

/** @param {string} sale empty for the shop @returns {Promise<Api['DocumentSummary'][]>} */
export async function readDocuments(sale) {
  const { documents } = await gavel
    .get(sale ? `/api/sales/${sale}/documents` : '/api/ledger/shop/documents')
    // The ledger keeps the documents of a sale that no longer exists.
    .catch(error => (error.status === 404 ? { documents: [] } : Promise.reject(error)));
  return documents;
}

/**
 * Returns a check that reports a payment or a correction that was booked after the document was shown.
 * @param {Api['DocumentSummary']} seen
 */
export function balanceCheck(seen) {
  const check = stateCheck(seen, one => `${t('Balance')}: ${money(one.balance, true)}`);
  return async () => {
    check((await readDocuments(seen.sale)).find(one => one.number === seen.number) ?? seen);
  };
}

/** The name under which sales know a person. */
export const saleNameOf = (/** @type {Api['Person']} */ person) => person.account || `person:${person.id}`;

/** Whether screens replace this name with the one in its person's record. @param {string} name */
export const isInternalName = name => name.startsWith('person:') || isGenerated(name);

/** Keeps a name that a user chose. @param {string} name @param {ReturnType<typeof personFinder>} findPerson */
export function shownName(name, findPerson) {
  const person = isInternalName(name) && findPerson(name);
  return person ? nameOf(person) : name;
}

/** Reads only the records that `shownName` needs. @param {string[]} names */
export const readPersonFinder = async names => personFinder(await readPeople(names.filter(isInternalName)));

/** @param {string} name */
export const readShownName = async name => shownName(name, await readPersonFinder([name]));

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
