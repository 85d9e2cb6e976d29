// Registers a walk-in. It offers staff the records that the guest may already have, so that one guest does not get two
// paddles and two bills.
import { withSeen } from './changes.js';
import { detailChoices, eitherOr } from './detail_choices.js';
import { checkbox, el } from './dom.js';
import { foldedName } from './search_words.js';
import { ask, gavel, isStaff } from './site.js';
import { t } from './words.js';

/** @import { SalePath } from './api.js' */
/** @import { Api } from './words.js' */

/** @typedef {{details: {name: string, email?: string}}} Typed A record, which may have further details and notes. */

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

/** @param {SalePath} api @param {Api['Person']} person @returns {Promise<Api['BidderEntry'] | undefined>} */
async function registrationOf(api, { id, details }) {
  const { bidders } = await gavel.get(`${api}/bidders/search`, { q: details.email || details.name || details.company });
  return bidders.find(one => one.person?.id === id)?.bidder;
}

/** @param {SalePath} api @param {Api['Person']} person */
async function describeRecord(api, person) {
  const { details } = person;
  const name = details.name || details.company;
  const paddle = (await registrationOf(api, person))?.paddle;
  return [name, details.email, details.phone, details.billing.city, paddle && t('Paddle {0}', paddle)]
    .filter(Boolean)
    .join(', ');
}

/**
 * Asks staff whether the walk-in is one of the people with this name or address. It fails if they cancel.
 * @param {SalePath} api @param {string} name @param {string} [email]
 * @returns {Promise<number>} the ID of the chosen record, or 0 for a new one
 */
async function existingRecord(api, name, email = '') {
  const people = await matchingRecords(name, email);
  if (!people.length) return 0;
  const option = (/** @type {string} */ label, /** @type {number} */ value) =>
    checkbox(label, { type: 'radio', name: 'person', value, required: '' });
  const options = await Promise.all(people.map(async one => option(await describeRecord(api, one), one.id)));
  let chosen = 0;
  const isAnswered = await ask(
    t('Is this the same person?'),
    [
      el('p', t('Ask the bidder. With an existing record, they get one bill.')),
      ...options,
      option(t('No, add a new record'), 0),
    ],
    t('Continue'),
    ({ person }) => (chosen = Number(person)),
  );
  if (!isAnswered) throw new Error(t('Not saved'));
  return chosen;
}

/**
 * Adds the typed details to a record. Staff decide about each detail and about a paddle that would be replaced.
 * @param {SalePath} api @param {number} id @param {Typed} typed @param {number} wanted a paddle, or 0
 * @returns {Promise<{paddle: number, seen?: {paddle: number, name?: string, limit?: number}}>} for the registration
 */
async function completeRecord(api, id, typed, wanted) {
  /** @type {Pick<Api['People'], 'people'>} */
  const { people } = await gavel.post('/api/people/lookup', { names: [`person:${id}`] });
  if (!people.length) throw new Error(t('This person does not exist.'));
  const person = { ...typed, id: people[0].id, revision: people[0].revision };
  /** @type {[Api['DetailConflicts'], Api['BidderEntry'] | undefined]} */
  const [{ conflicts }, held] = await Promise.all([
    gavel.post('/api/people/complete', { person, dry_run: true }),
    registrationOf(api, people[0]),
  ]);
  const differing = conflicts
    .filter(one => one.field !== 'name' || nameKey(one.of_into) !== nameKey(one.of_duplicate))
    .map(one => ({ ...one, is_fixed: one.is_fixed || (one.field === 'email' && !isStaff()) }));
  const details = detailChoices(differing);
  const seen = held ? { paddle: held.paddle, name: held.name, limit: held.limit } : { paddle: 0 };
  const check = (/** @type {number} */ paddle) => gavel.post(`${api}/paddles`, { paddle, seen, check_only: true });
  const wantsOther = held && wanted !== 0 && wanted !== held.paddle;
  const hasBid =
    wantsOther &&
    (await check(0).then(
      () => false,
      error => error.code === 'paddle_has_bids' || Promise.reject(error),
    ));
  const stays = hasBid && el('p', t('This bidder has already bid with paddle {0}, and keeps it.', held.paddle));
  const paddles =
    wantsOther && !hasBid
      ? eitherOr(t('Paddle'), [
          t('Keep paddle {0}', held.paddle),
          t('Replace paddle {0} with {1}', held.paddle, wanted),
        ])
      : undefined;
  const title = t('The record of {0} differs', typed.details.name);
  if (
    (wantsOther || differing.length) &&
    !(await ask(title, [stays, paddles?.element, ...details.content], t('Continue'), () => {}))
  )
    throw new Error(t('Not saved'));
  const getsPaddle = wanted && (!held || paddles?.read() === 1);
  // A refused paddle must stop the registration before it changes the record.
  if (getsPaddle) await check(wanted);
  await gavel.post('/api/people/complete', { person, take: details.fieldsWith(1) });
  if (!getsPaddle) return { paddle: 0 };
  return { paddle: wanted, seen };
}

/**
 * Returns a function that registers a walk-in and returns their paddle. If it is called again with the same name, as
 * after a refusal, it adds no second record.
 * @param {SalePath} api
 */
export function walkInRegistration(api) {
  let added = { name: '', id: 0 };
  /** @param {Typed} typed @param {number} paddle 0 for the next free one */
  const register = async (typed, paddle) => {
    const { name, email } = typed.details;
    const known = name === added.name ? added.id : await existingRecord(api, name, email);
    if (!known) {
      if (paddle) await gavel.post(`${api}/paddles`, { paddle, check_only: true });
      added = { name, id: (await gavel.command('/api/people', { people: [typed] })).ids[0] };
      return (await gavel.post(`${api}/paddles`, { person: added.id, paddle })).paddle;
    }
    const { seen, ...request } = { person: known, ...(await completeRecord(api, known, typed, paddle)) };
    return (await withSeen(seen => gavel.post(`${api}/paddles`, { ...request, seen }), seen)).paddle;
  };
  return (/** @type {Typed} */ typed, /** @type {number} */ paddle) =>
    register(typed, paddle).catch(error => {
      if (error.code !== 'edit_conflict') throw error;
      throw new Error(t('A colleague has just changed this person or their paddle. Submit the form again.'));
    });
}
