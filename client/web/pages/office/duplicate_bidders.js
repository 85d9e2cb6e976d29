// A guest who signs up and never opens their invitation has two records, and would get a bill for each. Only staff can
// tell whether two records are one person, so the screens that issue invoices ask them.
import { gavel, isStaff, whole } from '../all/site.js';
import { nameKey } from '../all/walk_ins.js';
import { t } from '../all/words.js';
import { nameOf, readPeople } from './data.js';
import { merge } from './merge.js';
import { h, orEmpty, rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */
/** @typedef {{paddle: number, person: Api['Person']}} Holder */

const MOST_AT_DESK = 3;
const MOST_PAIRS = 20;

/** @param {Api['Person']} person */
const keysOf = ({ details }) => [details.email.toLowerCase(), nameKey(details.name)].filter(Boolean);

/** Staff have entered both records if neither has an account. @param {Holder} one @param {Holder} other */
const mayBeSame = ({ person: one }, { person: other }) =>
  one.id !== other.id && Boolean(one.account || other.account) && keysOf(one).some(key => keysOf(other).includes(key));

/** @param {Holder} holder */
export const describeHolder = ({ paddle, person: { details, account, email_verified } }) =>
  [t('Paddle {0}', paddle), details.name, details.email, account && !email_verified && t('Not verified')]
    .filter(Boolean)
    .join(', ');

/** Proposes to keep the older record. @param {Holder[]} pair */
export function mergeHolders(pair) {
  const [newer, older] = pair.map(one => one.person).sort((a, b) => b.id - a.id);
  return merge(newer, older);
}

/**
 * The other records in this sale that may be the buyer's, and that have something to pay or lead on a lot.
 * @param {Sale} sale @param {Api['CashierView']} buyer @returns {Promise<{pair: Holder[], owed: number}[]>}
 */
export async function duplicatesOfBuyer(sale, { person, email, name }) {
  if (!person) return [];
  /** @type {Api['FoundBidders'][]} */
  const pages = await Promise.all(
    [...new Set([email, name.replace(/,/g, ' ')])]
      .filter(Boolean)
      .map(q => gavel.get(`${sale.api}/bidders/search`, { q })),
  );
  /** @type {Map<number, Holder>} */
  const holders = new Map();
  for (const row of pages.flatMap(page => page.bidders))
    if (row.person) holders.set(row.person.id, { paddle: row.bidder.paddle, person: row.person });
  const own = holders.get(person);
  if (!own) return [];
  const found = [];
  for (const other of [...holders.values()].filter(one => mayBeSame(own, one)).slice(0, MOST_AT_DESK)) {
    const { uninvoiced, balance, leading } = await gavel.get(`${sale.api}/cashier/${other.paddle}`);
    if (uninvoiced + balance > 0 || leading.length) found.push({ pair: [other, own], owed: uninvoiced + balance });
  }
  return found;
}

/** Lists the buyers who may be one person. @param {Sale} sale */
export async function duplicateBuyers(sale) {
  if (sale.view.archived) return () => false;
  const { extras } = await orEmpty(whole('/api/ledger/entries', 'extras', 'from', { sale: sale.id }), { extras: [] });
  const paddles = [...sale.lots.map(lot => lot.view.leader), ...extras.map(one => one.paddle)];
  const wanted = new Set(paddles.filter(Boolean));
  const bidders = wanted.size > 1 ? (await sale.bidders()).filter(one => wanted.has(one.paddle)) : [];
  const paddleOf = new Map(bidders.map(one => [one.party.person, one.paddle]));
  /** @type {Map<string, Holder[]>} */
  const byKey = new Map();
  /** @type {Holder[][]} */
  const pairs = [];
  for (const person of await readPeople([...paddleOf.keys()])) {
    const holder = { person, paddle: paddleOf.get(person.id) ?? 0 };
    const keys = holder.paddle ? keysOf(person) : [];
    for (const other of new Set(keys.flatMap(key => byKey.get(key) ?? [])))
      if (mayBeSame(holder, other)) pairs.push([holder, other].sort((a, b) => b.person.id - a.person.id));
    for (const key of keys) byKey.set(key, [...(byKey.get(key) ?? []), holder]);
  }
  const link = (/** @type {Holder} */ one) => h('a', { href: `#/people/${one.person.id}` }, describeHolder(one));
  const mergeAction = (/** @type {Holder[]} */ pair) =>
    isStaff() &&
    rowAction(t('Merge'), nameOf(pair[1].person), () => mergeHolders(pair), String(pair.map(one => one.paddle)));
  const title = t('Possible duplicates: {0}', pairs.length);
  return () =>
    pairs.length > 0 &&
    section(
      title,
      null,
      table(title, pairs.slice(0, MOST_PAIRS), [
        [t('Newer record'), pair => link(pair[0])],
        [t('Older record'), pair => link(pair[1])],
        ['', mergeAction, 'num'],
      ]),
    );
}
