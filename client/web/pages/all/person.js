// The visitor's personal details, and what the auction house still requires before the visitor can register for a sale.
import { url } from './config.js';
import { button, el, link } from './dom.js';
import { complain, gavel, tellLinkSent, verdictOf } from './site.js';
import { isGenerated } from './user_names.js';
import { t } from './words.js';

/** @import { Query } from './api.js' */
/** @import { Api } from './words.js' */

/**
 * Resolves to null if the group that has the data does not exist yet.
 * @template T @param {Promise<T>} request
 */
export const ifThere = request =>
  request.catch(error => (['not_open', 'not_found'].includes(verdictOf(error)) ? null : Promise.reject(error)));

/** Returns nothing if the account has no details yet. @param {Query<'/api/person'>} [query] */
export async function readPerson(query = {}) {
  const person = (await ifThere(gavel.get('/api/person', { ...query })))?.people[0];
  return person?.id ? person : undefined;
}

/** A visitor would not recognize a generated user name. @param {string} account the one that is logged in */
export async function readOwnName(account) {
  const person = isGenerated(account) ? await readPerson().catch(() => undefined) : undefined;
  return person?.details.name || person?.details.email || account;
}

/**
 * Reads the records of those of the people who exist. Only staff may do this.
 * @param {(string | number)[]} wanted IDs, or names in a sale @returns {Promise<Api['Person'][]>}
 */
export async function readPeople(wanted) {
  const names = [...new Set(wanted.filter(Boolean).map(one => (typeof one === 'number' ? `person:${one}` : one)))];
  const people = [];
  while (names.length) people.push(...(await gavel.post('/api/people/lookup', { names: names.splice(0, 500) })).people);
  return people;
}

/** @returns {Promise<string>} the address that replaces the verified one once it is verified too, or '' */
export const readNewEmail = async () => (await ifThere(gavel.get('/api/person/new-email')))?.email ?? '';

const sendLink = (/** @type {string} */ email) =>
  gavel.command('/api/person/verify/send').then(
    () => tellLinkSent(email),
    error => verdictOf(error) === 'already_verified' || complain(error),
  );

export const resendButton = (/** @type {string} */ email) =>
  button('button.link', t('Send the link again'), () => sendLink(email));

/** Returns a list item for each requirement that the visitor has not met. */
export async function missingFor() {
  const rules = await gavel.get('/api/registration');
  if (!rules.email && !rules.address && !rules.approval) return [];
  const [person, { profile }] = await Promise.all([readPerson(), gavel.get('/api/account')]);
  const { name, company, email = '', billing } = person?.details ?? {};
  const settings = (/** @type {string} */ label) => link('a', label, url('/account/settings#details'));
  return [
    rules.email && !email && el('li', settings(t('Add your e-mail address'))),
    rules.email &&
      email &&
      !person?.email_verified &&
      el(
        'li',
        t('We have sent an e-mail to {0}. Open its link to verify your address or to log in.', email),
        ' ',
        resendButton(email),
      ),
    rules.address && !name && !company && el('li', settings(t('Add your name'))),
    rules.address &&
      !(billing?.street && billing.city && billing.country) &&
      el('li', settings(t('Add your billing address'))),
    rules.approval &&
      ['usual', 'guest'].includes(profile.role) &&
      !person?.approved &&
      el('li', t('Wait for the auction house to approve your account.')),
  ].filter(item => item instanceof HTMLElement);
}
