// Offers staff the records that a walk-in may already have, so that one guest does not get two paddles and two bills.
import { checkbox, el } from './dom.js';
import { foldedName } from './search_words.js';
import { ask, gavel } from './site.js';
import { t } from './words.js';

/** @import { SalePath } from './api.js' */
/** @import { Api } from './words.js' */

const MOST_OFFERS = 8;

/** Case, accents, punctuation and the order of the words do not count. @param {string} name */
export const nameKey = name =>
  foldedName(name)
    .replace(/[\p{M}'’]/gu, '')
    .split(/[\s.,-]+/)
    .filter(Boolean)
    .sort()
    .join(' ');

/** Any visitor can type a guest's name and address into an account. @param {Api['Person']} person */
const isTrusted = person => person.state === 'active' && (!person.account || person.email_verified);

/** The records with the same address come first. @param {string} name @param {string} email */
async function matchingRecords(name, email) {
  /** @param {string} q @param {(details: Api['Person']['details']) => boolean} matches */
  const search = async (q, matches) => {
    /** @type {Pick<Api['People'], 'people'>} */
    const { people } = q ? await gavel.get('/api/people/search', { q }) : { people: [] };
    return people.filter(one => isTrusted(one) && matches(one.details));
  };
  const found = await Promise.all([
    search(email, details => details.email.toLowerCase() === email.toLowerCase()),
    search(name.replace(/[.,]/g, ' ').trim(), details => nameKey(details.name || details.company) === nameKey(name)),
  ]);
  return [...new Map(found.flat().map(one => [one.id, one])).values()].slice(0, MOST_OFFERS);
}

/** @param {SalePath} api @param {Api['Person']} person */
async function describeRecord(api, { id, details }) {
  const name = details.name || details.company;
  const { bidders } = await gavel.get(`${api}/bidders/search`, { q: details.email || name });
  const paddle = bidders.find(one => one.person?.id === id)?.bidder.paddle;
  return [name, details.email, details.phone, details.billing.city, paddle && t('Paddle {0}', paddle)]
    .filter(Boolean)
    .join(', ');
}

/**
 * Asks staff whether the walk-in is one of the people with this name or address. It fails if they cancel.
 * @param {SalePath} api @param {string} name @param {string} [email]
 * @returns {Promise<number>} the ID of the chosen record, or 0 for a new one
 */
export async function existingRecord(api, name, email = '') {
  const people = await matchingRecords(name, email);
  if (!people.length) return 0;
  const option = (/** @type {string} */ label, /** @type {number} */ value) =>
    checkbox(label, { type: 'radio', name: 'person', value, required: '' });
  const options = await Promise.all(people.map(async one => option(await describeRecord(api, one), one.id)));
  let chosen = 0;
  const isAnswered = await ask(
    t('Is this the same person?'),
    [
      el('p', t('Ask the bidder. An existing record keeps its details, and they get one bill.')),
      ...options,
      option(t('No, add a new record'), 0),
    ],
    t('Continue'),
    ({ person }) => (chosen = Number(person)),
  );
  if (!isAnswered) throw new Error(t('Not saved'));
  return chosen;
}
