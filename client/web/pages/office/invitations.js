// Invites a sale's bidders by e-mail to set up their logins, and lists those who cannot be invited.
import { el } from '../all/dom.js';
import { confirmed, gavel, isStaff, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { listSales } from './data.js';
import { ListState, action, h, rowAction, runTask, section, status, table } from './view.js';

/** @import { SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['ListedGuest']} Guest */

const list = new ListState();

/** A guest who has a login gets a notice instead of a link. @param {Guest} guest */
const progressOf = guest => guest.notice ?? guest.status;

/** @param {Guest} guest @returns {string | undefined} */
const whySkipped = guest =>
  /** @type {Record<string, string>} */ ({
    no_address: t('No e-mail address'),
    shared_address: t('Another person has the same address'),
    consignor: t('Consignor'),
    blocked: t('Blocked'),
    deleted: t('The record is being deleted'),
  })[progressOf(guest)];

/** @param {Guest} guest */
function stateOf(guest) {
  if (guest.status === 'has_login') {
    const progress = whySkipped(guest) ?? (guest.notice === 'ready' ? t('Not invited') : t('Invited'));
    return [
      status('lead', t('Has a login')),
      guest.notice && h('span.cap', null, progress),
      guest.unverified && h('div', null, status('out', t('Address not verified'))),
    ];
  }
  if (guest.status === 'pending') return status('move', t('Invited'));
  if (guest.status === 'ready') return status('watch', t('Not invited'));
  return [status('out', t('Skipped')), h('span.cap', null, whySkipped(guest))];
}

const linkWarning = () =>
  el('p', t('Anyone who has a guest’s link can bid in their name, so check the addresses first.'));

/** @param {SalePath} api @param {Guest[]} chosen */
async function sendInvitations(api, chosen, again = false) {
  const { guests } = await runTask(`${api}/invitations`, { paddles: chosen.map(one => one.paddle), again });
  const queued = guests.filter(one => progressOf(one) === 'invited').length;
  notice(queued === chosen.length ? 'lead' : 'watch', t('Invitations on their way: {0} of {1}', queued, chosen.length));
}

/** @param {Sale} sale @param {Guest[]} chosen */
async function invite(sale, chosen, again = false) {
  const whom = chosen.length === 1 ? chosen[0].email : t('Guests: {0}', chosen.length);
  if (!(await confirmed(t('Send invitations'), [el('p', whom), linkWarning()], t('Send')))) return false;
  await sendInvitations(sale.api, chosen, again);
  return true;
}

/** @typedef {{api: SalePath, title: string, paddle: number}} Invitation */

/** @param {Invitation} invitation @returns {Promise<Guest>} */
const guestOf = async ({ api, paddle }) =>
  (await runTask(`${api}/invitations`, { paddles: [paddle], dry_run: true })).guests[0];

/**
 * Returns the person's unaccepted invitations to the sales that have not ended. A new address cancels them.
 * @param {Api['Person']} person @returns {Promise<Invitation[]>}
 */
export async function pendingInvitations(person) {
  if (!isStaff() || person.account) return [];
  const [{ registrations }, sales] = await Promise.all([gavel.get(`/api/people/${person.id}/lots`), listSales()]);
  const pending = [];
  for (const { sale: id, bidder } of registrations) {
    const sale = sales.find(one => one.sale === id && (one.open || one.planned || !one.lots));
    if (!sale) continue;
    const invitation = { api: /** @type {const} */ (`/api/sales/${id}`), title: sale.title, paddle: bidder.paddle };
    if ((await guestOf(invitation)).status === 'pending') pending.push(invitation);
  }
  return pending;
}

/** Offers to replace those of the invitations that a new address has cancelled. @param {Invitation[]} invitations */
export async function offerToInviteAgain(invitations) {
  for (const invitation of invitations) {
    const guest = await guestOf(invitation);
    if (guest.status === 'pending' || guest.status === 'has_login') continue;
    const cancelled = t('The address is saved. The invitation to {0} no longer works.', invitation.title);
    const content = [el('p', cancelled), el('p', t('Send a new one to {0}?', guest.email)), linkWarning()];
    if (guest.status !== 'ready') notice('watch', t('Not invited'), `${cancelled} ${whySkipped(guest)}.`);
    else if (await confirmed(t('Send the invitation again?'), content, t('Send'), t('Not now')))
      await sendInvitations(invitation.api, [guest]);
    else notice('watch', t('Not invited'), `${cancelled} ${t('Invite the guest from the sale’s bidders.')}`);
  }
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function invitationsTab(sale) {
  const { guests } = await runTask(`${sale.api}/invitations`, { dry_run: true });
  const [ready, pending] = ['ready', 'pending'].map(wanted =>
    guests.filter(one => progressOf(one) === wanted && !sale.isDraft),
  );
  const unanswered = pending.filter(one => !one.notice);
  /** @param {Guest} guest */
  const inviteOne = guest =>
    (ready.includes(guest) || pending.includes(guest)) &&
    rowAction(ready.includes(guest) ? t('Invite') : t('Send again'), t('Paddle {0}', guest.paddle), () =>
      invite(sale, [guest], pending.includes(guest)),
    );
  return () => {
    const [tabs, shown] = list.filtered(guests, [
      [t('All'), () => true],
      [t('Not invited'), one => progressOf(one) === 'ready'],
      [t('Invited'), one => one.status === 'pending'],
      [t('Has a login'), one => one.status === 'has_login'],
      [t('Skipped'), whySkipped],
    ]);
    return section(
      t('Invite guests'),
      [
        list.search(t('Search people')),
        unanswered.length > 0 && action(t('Remind invited guests'), () => invite(sale, unanswered, true)),
        ready.length > 0 && action(t('Send invitations'), () => invite(sale, ready), 'button.main'),
      ],
      h(
        'p',
        null,
        sale.isDraft
          ? t('Publish the sale before you invite guests.')
          : t('Each guest gets a link that sets up their login and keeps their paddle. It works once, for 14 days.'),
        ' ',
        guests.some(one => one.notice === 'ready') &&
          `${t('A guest who has a login gets one message with their paddle instead.')} `,
        h('a', { href: '#/settings/mail' }, t('Unsent e-mail')),
      ),
      tabs,
      list.paged(
        shown.filter(one => list.matches(one.paddle, one.name, one.email)),
        some =>
          table(t('Bidders'), some, [
            [t('Paddle'), one => h('span.paddle', null, one.paddle)],
            [t('Name'), one => (one.person ? h('a', { href: `#/people/${one.person}` }, one.name) : one.name)],
            [t('E-mail address'), one => one.email],
            [t('Status'), stateOf],
            ['', inviteOne],
          ]),
      ),
    );
  };
}
