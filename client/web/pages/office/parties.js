// Bidders, consignors and records whose identity staff must decide.
import { stateCheck } from '../all/changes.js';
import { gavel, isStaff, whole } from '../all/site.js';
import { t } from '../all/words.js';
import { existing, nameOf, personFinder, readPeople, readShownName, searchPeople, shownName } from './data.js';
import { edit } from './forms.js';
import { describe, merge } from './merge.js';
import { remoteChoice } from './remote.js';
import { h, rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

const MOST_ROWS = 20;

/**
 * A field that reads a person's ID, or the key of a fixed option.
 * @param {string} label @param {(person: Api['Person']) => boolean} isOffered @param {[string, string][]} [fixed]
 * @param {string} [notInSale] leaves out the bidders of this sale
 */
export const personChoice = (label, isOffered, fixed, notInSale) =>
  remoteChoice(
    label,
    async q =>
      (await searchPeople(q, 0, notInSale)).people
        .filter(isOffered)
        .map(person => /** @type {[string, string]} */ ([String(person.id), describe(person)]))
        .sort((a, b) => a[1].localeCompare(b[1])),
    { fixed },
  );

/** Clerks may not see consignors. @param {Sale} sale @returns {Promise<Api['PartyReview']>} */
export const reviewParties = async sale =>
  isStaff() ? gavel.get(`${sale.api}/parties/review`) : { sellers: [], findings: [] };

/**
 * @param {Sale} sale @param {{paddle: number, name: string}} party a seller has the paddle 0
 * @param {string} [account] an account to offer besides the people
 */
export async function identify(sale, { paddle, name }, account) {
  /** Returns who the party is now. */
  const readIdentity = async () => {
    const { parties } = await whole(`${sale.api}/parties`, 'parties', 'from');
    const { key } = existing(parties.find(one => one.paddle === paddle && one.name === name));
    const [person] = await readPeople([key.person]);
    return person
      ? describe(person)
      : key.kind === 'account'
        ? `${t('Account')} ${key.name}`
        : t('A name without an account');
  };
  const seen = await readIdentity();
  const checkIdentity = stateCheck(seen, String);
  return edit(
    t('Who is {0}?', await readShownName(name)),
    {
      who: await personChoice(
        t('Lots and documents belong to'),
        () => true,
        /** @type {[string, string][]} */ ([
          ['', t('A name without an account')],
          ...(account ? [['account', `${t('Account')} ${account}`]] : []),
        ]),
      ),
    },
    async ({ who }) => {
      checkIdentity(await readIdentity());
      await gavel.post(`${sale.api}/parties/confirm`, {
        paddle,
        seller: paddle ? '' : name,
        ...(who === 'account' ? { account } : { person: Number(who) }),
      });
    },
    { about: t('Currently: {0}', seen) },
  );
}

/** @param {Sale} sale @param {Api['PartyReview']} review */
export async function doubts(sale, { sellers, findings }) {
  const findPerson = personFinder(
    await readPeople([...findings.flatMap(one => [one.name, one.other]), ...sellers.map(one => one.candidates[0])]),
  );
  const shown = (/** @type {string} */ name) => shownName(name, findPerson);
  const rows = [
    ...findings,
    ...sellers
      .filter(one => one.candidates.length && !findings.some(({ paddle, name }) => !paddle && name === one.seller))
      .map(one => ({ finding: 'ambiguous', paddle: 0, name: one.seller, other: `person:${one.candidates[0]}` })),
  ];
  /** @type {Record<string, (other: string) => string>} */
  const reasons = {
    name_only: other => t('Only the name links it to the account {0}', other),
    ambiguous: other => t('May be {0}', shown(other)),
    like_consignor: other => t('Resembles the consignor {0}', shown(other)),
    own_lot: other => t('Has the highest bid on their own lot {0}', other),
  };
  const title = t('Identities to check: {0}', rows.length);
  return () =>
    rows.length > 0 &&
    section(
      title,
      null,
      table(title, rows, [
        [
          t('Name'),
          row => [shown(row.name), h('span.cap', null, row.paddle ? t('Paddle {0}', row.paddle) : t('Consignor'))],
        ],
        [t('Reason'), row => reasons[row.finding](row.other)],
        [
          '',
          row =>
            ['name_only', 'ambiguous'].includes(row.finding) &&
            rowAction(
              t('Identify'),
              shown(row.name),
              () => identify(sale, row, row.finding === 'name_only' ? row.other : undefined),
              `${row.paddle} ${row.name}`,
            ),
          'num',
        ],
      ]),
    );
}

export async function duplicates() {
  const { duplicates: pairs } = await gavel.get('/api/people/duplicates');
  const latest = pairs.slice(-MOST_ROWS).reverse();
  const people = await readPeople(latest.flatMap(pair => [pair.id, pair.other_id]));
  const byId = new Map(people.map(person => [person.id, person]));
  const rows = latest.flatMap(pair => {
    const [newer, older] = [byId.get(pair.id), byId.get(pair.other_id)];
    return newer && older ? [{ newer, older }] : [];
  });
  const link = (/** @type {Api['Person']} */ person) => [
    h('a', { href: `#/people/${person.id}` }, describe(person)),
    person.account && person.email_verified && h('span.cap', null, t('Verified')),
  ];
  const title = t('Possible duplicates: {0}', pairs.length);
  return () =>
    rows.length > 0 &&
    section(
      title,
      null,
      table(title, rows, [
        [t('Newer record'), row => link(row.newer)],
        [t('Older record'), row => link(row.older)],
        [
          '',
          ({ newer, older }) =>
            isStaff() && rowAction(t('Merge'), nameOf(newer), () => merge(newer, older), `${newer.id} ${older.id}`),
          'num',
        ],
      ]),
    );
}
