// Saves a person's record. If that replaces the address with which a guest has logged in, it asks who keeps the access.
import { checkbox, el } from '../all/dom.js';
import { ask, confirmed, gavel, isStaff, notice } from '../all/site.js';
import { isGenerated, nameOf } from '../all/user_names.js';
import { t } from '../all/words.js';
import { currentPerson } from './data.js';
import { runTask } from './view.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {ReturnType<typeof import('./people.js').recordIn> & {id: number, revision?: number}} Change */

/** @param {Api['Person']} person */
const oldAccess = person =>
  el(
    'p',
    t(
      'The old address {0} still has access. Anyone who has logged in with it can see the details of {1}, and bid in their name.',
      person.details.email,
      nameOf(person),
    ),
  );

/** How the person logs in afterwards. @param {Api['Person']} person @param {string} email the new address */
const keptLogin = ({ account }, email) =>
  email
    ? t(
        'While the account stays linked, neither address logs in or gets a login link. The person must log in with the user name {0} and their password, and then verify the new address.',
        account,
      )
    : t(
        'While the account stays linked, the person can log in only with the user name {0} and their password.',
        account,
      );

/**
 * @param {Api['Person']} person @param {string} email the new address, which may be empty
 * @returns {Promise<string>} 'unlink' or 'keep', or '' if the user cancels
 */
async function askAboutGuest(person, email) {
  let chosen = '';
  const option = (/** @type {string} */ label, /** @type {string} */ value) =>
    checkbox(label, { type: 'radio', name: 'access', value, required: '' });
  await ask(
    t('Unlink the old account?'),
    [
      oldAccess(person),
      el('p', keptLogin(person, email), ' ', el('b', t('If the guest has no password, unlink the account.'))),
      option(email ? t('Unlink that account, and invite {0}', email) : t('Unlink that account'), 'unlink'),
      option(t('Keep it linked, because the account is this guest’s'), 'keep'),
      el(
        'p.small',
        t(
          'The guest keeps their paddles, bids and invoices. Void any bids that a stranger has placed, and check the guest’s details.',
        ),
      ),
    ],
    t('Save'),
    ({ access }) => (chosen = access),
  );
  return chosen;
}

/** @param {Api['Person']} person @param {string} email @returns {Promise<string>} 'keep', or '' if the user cancels */
async function warnAboutStaffOrConsignor(person, email) {
  const remedy = t(
    'Staff and consignors stay linked. If the account is not theirs, clear the user name under “Link an account”.',
  );
  const content = [oldAccess(person), el('p', keptLogin(person, email)), el('p', remedy)];
  return (await confirmed(t('The account stays linked'), content, t('Save'))) ? 'keep' : '';
}

/** @param {Api['Person']} person @param {Change} change @returns {Promise<string>} 'unlink', 'keep', or '' if no access is at stake */
async function chooseAccess(person, change) {
  const { email } = change.details;
  // Only an admin can replace an address.
  if (!isStaff() || !person.email_verified || !isGenerated(person.account) || email === person.details.email) return '';
  const { holder } = await runTask('/api/people/correct-address', { person: change, dry_run: true });
  if (!holder) return '';
  const chosen = await (holder === 'guest' ? askAboutGuest(person, email) : warnAboutStaffOrConsignor(person, email));
  if (!chosen) throw new Error(t('Nothing was saved.'));
  return chosen;
}

/** @param {Api['Person']} person @param {Change} change */
async function unlinkAndSave(person, change) {
  try {
    return await runTask('/api/people/correct-address', { person: change });
  } catch (error) {
    // The form retries after a conflict. With an address that is no longer verified, it would save without unlinking.
    const now = await currentPerson(person);
    if (now.account !== person.account || now.email_verified) throw error;
    throw new Error(
      t(
        'A colleague has just changed this address, and the old account is still linked. To unlink it, clear the user name under “Link an account”.',
      ),
      { cause: error },
    );
  }
}

/** @param {Change} change @param {Api['Person']} [current] absent for a new person */
export async function savePerson(change, current) {
  const access = current && (await chooseAccess(current, change));
  const answers = access === 'keep' ? ['old_address_keeps_access'] : [];
  if (!current || access !== 'unlink')
    return void (await gavel.command('/api/people', { people: [change] }, { answers }).catch(error => {
      const isAdminsField = !isStaff() && current?.details.email && error.body?.field === 'email';
      throw isAdminsField ? new Error(t('Only an admin can change an e-mail address.')) : error;
    }));
  const { holder, invited_to } = await unlinkAndSave(current, change);
  if (holder !== 'guest') notice('watch', t('The account stays linked'));
  else if (invited_to)
    notice('lead', t('Account unlinked'), t('An invitation is on its way to {0}.', change.details.email));
  else notice('watch', t('Account unlinked'), t('No invitation was sent. Invite the guest from a sale’s bidders.'));
}
