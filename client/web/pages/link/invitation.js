// Turns an invitation into a login that has the guest's paddle.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { el } from '../all/dom.js';
import { askForLogin, device, logInByLink } from '../all/login.js';
import { hasLoginLinks, hasReturnedByLink, ownsAddress } from '../all/login_link.js';
import { askForRequiredDetails, readRequirements, saveDetails } from '../all/own_details.js';
import { become, confirmed, gavel, hasLogin, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';
import { randomSecret } from './secret.js';

/** @import { SalePath } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/** Reading does not use the link. @param {string} token @returns {Promise<Api['InvitedGuest']>} */
export async function readInvitation(token) {
  const guest = await gavel.get('/api/person/invitation', { token });
  if (!guest.sale) throw new Refusal(404, { verdict: 'link_invalid', message: '' });
  return guest;
}

/**
 * The sale and the accounts learn of the new login a moment later. Registering before that would take a second paddle.
 * @param {SalePath} api @param {number} revision of the terms that the guest has seen
 */
async function acceptTerms(api, revision) {
  for (const until = Date.now() + 30000; Date.now() < until;) {
    try {
      if ((await gavel.get(`${api}/mine`)).paddle) return void (await gavel.command(`${api}/register`, { revision }));
    } catch (error) {
      if (!(error instanceof Refusal) || ['sender_not_allowed', 'terms_changed'].includes(error.code ?? ''))
        throw error;
      if (error.code === 'sale_archived') return;
    }
    await new Promise(resolve => setTimeout(resolve, 250));
  }
  throw new Error(t('Your login is ready, but your paddle is not. Try again in a moment.'));
}

/**
 * Staff have registered the guest, who can therefore bid without the address that others need. The invoice needs it.
 * @param {SalePath} api @param {number} revision
 */
async function finishRegistration(api, revision) {
  // During an upgrade, an older node records the acceptance only once the guest has entered the address.
  const isRefused = await acceptTerms(api, revision).catch(
    error => error.code === 'sender_not_allowed' || Promise.reject(error),
  );
  const [rules, person] = await readRequirements();
  // If this fails, her mail stays in the house's language, which her details then show.
  if (person && !person.details.language) await saveDetails({}).catch(() => {});
  const note = el('p', t('The auction house needs these details for your invoice.'));
  await askForRequiredDetails(rules, person?.details, note);
  if (isRefused) await acceptTerms(api, revision);
}

/**
 * How the reader gets the account that accepts:
 * - `new`: the page creates it, with a password that it discards.
 * - `password`: the reader chooses a password, because the house has no login links.
 * - `signed_up`: an account has entered the address. It may be a stranger's, so the reader needs its password.
 * - `owner`: an account has verified the address, and no other can accept.
 * - `chosen`: the reader has just logged in by a link that they requested on this page.
 * @typedef {'new' | 'password' | 'signed_up' | 'owner' | 'chosen'} Way
 */

/** @param {string} token */
const hasOwner = async token => (await gavel.get('/api/person/invitation/owner', { token })).exists;

/** @param {string} token @returns {Promise<Way>} */
export async function findWay(token) {
  if (await hasOwner(token)) return 'owner';
  if (!(await hasLoginLinks())) return 'password';
  if ((await hasLogin()) && hasReturnedByLink()) return 'chosen';
  return (await gavel.get('/api/person/invitation/account', { token })).exists ? 'signed_up' : 'new';
}

/** Whether the browser has the login that is to accept. An earlier login counts only if it owns the invited address. */
let hasAccount = false;
/** A second attempt continues where the first one failed. */
let isAccepted = false;

/** @param {string} guest the name in the invitation @returns {Promise<boolean>} false if the visitor cancels */
export async function useOtherAccount(guest) {
  const note = el('p.small', t('This account gets the paddle and the invoices of {0}. That cannot be undone.', guest));
  return (hasAccount = await askForLogin(note));
}

/**
 * Logs in to the account that has signed up with the invited address. A stranger may have created that account, so the
 * reader can always create another one.
 * @param {string} token @param {string} password @returns {Promise<boolean>} false if a new account is needed
 */
async function enterSignedUpAccount(token, password) {
  // A needless login would count against the limit on passwords, which a whole venue shares.
  const { exists } = await gavel.get('/api/person/invitation/account', { token });
  if (!exists) return false;
  try {
    await become(await gavel.signInByLink({ token, password, remember: true, device: device() }));
    return true;
  } catch (error) {
    const verdict = verdictOf(error);
    if (verdict === 'link_invalid') return false;
    if (verdict === 'code_needed' && (await logInByLink(token))) return true;
    if (!['wrong_password', 'wait'].includes(verdict)) throw error;
    const question = t(
      'An account with this address has another password. If you know it, cancel and enter it. Otherwise, create a new account with the password that you just typed.',
    );
    if (await confirmed(t('Have you signed up before?'), [el('p', question)], t('Create a new account'))) return false;
    throw new Error(t('Enter the password that you chose when you signed up.'), { cause: error });
  }
}

/** A busy server has created no account, so the guest can queue again. @param {string} password */
async function createAccount(password) {
  for (const until = Date.now() + 120000; ;) {
    try {
      return await gavel.signUp({ name: '', password, remember: true, device: device() });
    } catch (error) {
      if (verdictOf(error) !== 'busy' || Date.now() > until) throw error;
    }
    await new Promise(resolve => setTimeout(resolve, 1000 + 2000 * Math.random()));
  }
}

/**
 * Asks whether the two names are one person. A husband who is invited at his wife’s address really is the guest, so that
 * cannot be the question.
 * @param {string} token
 */
async function confirmSamePerson(token) {
  const [guest, { people }] = await Promise.all([readInvitation(token), gavel.get('/api/person')]);
  const holder = people[0].details.name || people[0].details.company;
  const content = [
    el('p', t('This invitation is for {0}, but this browser is logged in as {1}.', guest.name, holder)),
    el(
      'p.small',
      t(
        'If they are one person, we replace the name {0} with {1}, and combine all bids and invoices. That cannot be undone.',
        holder,
        guest.name,
      ),
    ),
  ];
  return confirmed(t('Are {0} and {1} one person?', guest.name, holder), content, t('One person'), t('Two people'));
}

/** @param {string} token @returns {Promise<boolean>} false if the guest and the account’s owner are two people */
async function claimPaddle(token) {
  try {
    await gavel.command('/api/person/invitation', { token });
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'names_differ') throw error;
    if (!(await confirmSamePerson(token))) return false;
    await gavel.command('/api/person/invitation', { token, same_person: true });
  }
  return true;
}

/** Logs in to the account that has verified this address, unless the browser has that login. @param {string} email */
async function enterOwnersAccount(email) {
  if ((await hasLogin()) && (await ownsAddress(email))) return;
  const reason = t('This address already has an account. Log in to accept the invitation.');
  if (!(await askForLogin(el('p.small', reason), email))) throw new Error(reason);
}

/** @param {string} token @param {Way} way @param {string} password */
async function enterAccount(token, way, password) {
  const { email } = await readInvitation(token);
  // An account may have verified the address since the page was opened.
  if (way === 'owner' || (await hasOwner(token))) return enterOwnersAccount(email);
  if (way === 'new') return become(await createAccount(randomSecret()));
  if (way !== 'chosen' && !(await enterSignedUpAccount(token, password))) await become(await createAccount(password));
}

/**
 * @param {string} token @param {Way} way @param {string} password @param {Api['SaleView']} sale
 * @returns {Promise<boolean>} false if the guest and the account’s owner are two people
 */
export async function acceptInvitation(token, way, password, { terms, revision }) {
  if (!hasAccount) {
    await enterAccount(token, way, password);
    hasAccount = true;
  }
  isAccepted ||= await claimPaddle(token).catch(error => {
    // The next attempt needs another account.
    if (['address_taken', 'no_address'].includes(verdictOf(error))) hasAccount = false;
    if (verdictOf(error) !== 'address_taken') throw error;
    throw new Error(
      t(
        'Another account has the invited address. If it is yours, log in to it. Otherwise, ask staff to invite you at your own address.',
      ),
      { cause: error },
    );
  });
  if (isAccepted) await finishRegistration(`/api/sales/${terms.sale}`, revision);
  return isAccepted;
}
