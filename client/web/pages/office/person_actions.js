// What only an admin can do with a person's record: block, merge, link, export and delete.
import { url } from '../all/config.js';
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { fromServer, t } from '../all/words.js';
import { currentPerson, listAccounts, nameOf, readPeople } from './data.js';
import { edit, editRecord, requireUnchanged, text } from './forms.js';
import { merge } from './merge.js';
import { personChoice } from './parties.js';
import { editRights, setBlocked } from './rights.js';
import { action, h, status } from './view.js';

/** @import { Registration } from './rights.js' @import { Api } from '../all/words.js' */

/** @param {Api['Person']} person */
async function mergeInto(person) {
  let id = 0;
  await edit(
    t('Merge into another record'),
    { into: await personChoice(t('Record to keep'), one => one.id !== person.id && one.state === 'active') },
    ({ into }) => (id = Number(into)),
    { action: t('Continue') },
  );
  const [into] = await readPeople([id]);
  return into ? merge(person, into) : false;
}

/** @param {Api['Person']} person */
const linkAccount = ({ id, account }) =>
  editRecord(
    t('Link an account'),
    account,
    async () => (await currentPerson({ id })).account,
    account => ({ name: text(t('User name (empty: no account)'), account) }),
    async ({ name }, current) => gavel.command('/api/people/link', { id, name, seen: current }),
    { about: t('The account gets this person’s bids and documents, so first make sure that it is theirs.') },
  );

/** @param {Api['Person']} person */
async function remove(person) {
  const warning = t(
    'This permanently deletes the record and the account, as soon as no bid or invoice is open. Issued documents are kept.',
  );
  if (!(await confirmed(nameOf(person), [el('p', warning)], t('Delete')))) return false;
  const current = await currentPerson(person);
  requireUnchanged([person.account, person.merged_ids], [current.account, current.merged_ids]);
  await gavel.command('/api/people/delete', { person: { id: person.id } });
  location.hash = '#/people';
  return false;
}

/** @param {Api['Person']} person @param {Registration[]} registrations the person's paddles */
export async function personActions(person, registrations) {
  const account = person.account ? (await listAccounts()).find(one => one.name === person.account) : undefined;
  const isGuest = account?.profile.role === 'guest';
  const isCustomer = account && account.profile.role !== 'house' && !account.profile.clerk;
  const [blocked, free] = [true, false].map(state => registrations.filter(one => one.bidder.blocked === state));
  const rights = (/** @type {Api['Profile']['role']} */ role) => ({ name: person.account, role });
  const block = () => setBlocked(free, true, isCustomer ? rights('guest') : undefined);
  const unblock = () => setBlocked(blocked, false, isGuest ? rights(person.approved ? 'bidder' : 'usual') : undefined);
  const keep = () => gavel.command('/api/people/delete', { person: { id: person.id }, cancel: true });
  return () =>
    h(
      'div.line',
      null,
      (isGuest || blocked.length > 0) && [status('out', t('Blocked')), action(t('Unblock'), unblock)],
      ((isCustomer && !isGuest) || free.length > 0) && action(t('Block'), block),
      account && action(t('Role and limit'), () => editRights(account)),
      action(t('Link an account'), () => linkAccount(person)),
      action(t('Merge into another record'), () => mergeInto(person)),
      h('a.button', { href: url(`/api/people/${person.id}/export`) }, t('Download all data')),
      person.state === 'deleting'
        ? [action(t('Cancel the deletion'), keep), h('span.cap', null, fromServer('obstacle', person.waits_for))]
        : action(t('Delete'), () => remove(person)),
    );
}
