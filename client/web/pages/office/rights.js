// What a bidder may do: blocked paddles, and an account's role and limit.
import { el, fill, set } from '../all/dom.js';
import { confirmed, explain, gavel } from '../all/site.js';
import { isGenerated } from '../all/user_names.js';
import { t } from '../all/words.js';
import { Sale, currentAccount, readShownName } from './data.js';
import { amount, choice, editRecord, onlyChanged } from './forms.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {{sale: string, bidder: Api['BidderEntry']}} Registration */

/** @param {{sale: Sale, bidder: Api['BidderEntry']}} registration */
const leadingLots = ({ sale, bidder }) =>
  sale.lots
    .filter(({ view }) => view.leader === bidder.paddle && ['open', 'paused'].includes(view.state))
    .map(({ view }) => `${sale.id}/${view.number}`);

/** @param {{sale: Sale, bidder: Api['BidderEntry']}} registration @param {boolean} blocked */
const blockPaddle = ({ sale, bidder: { paddle } }, blocked) => gavel.command(`${sale.api}/block`, { paddle, blocked });

/** @param {{sale: Sale, bidder: Api['BidderEntry']}} registration */
const paddleName = ({ sale, bidder }) => `${sale.view.terms.title}, ${t('Paddle {0}', bidder.paddle)}`;

/**
 * @param {Registration[]} registrations @param {boolean} blocked
 * @param {{name: string, role: Api['Profile']['role']}} [rights] also changes this account, which decides about future
 *   sales
 */
export async function setBlocked(registrations, blocked, rights) {
  const title = blocked ? t('Block') : t('Unblock');
  const paddles = [];
  for (const { sale, bidder } of registrations) paddles.push({ sale: await Sale.load(sale), bidder });
  const leading = paddles.flatMap(leadingLots);
  const content = [
    ...paddles.map(one => el('p', paddleName(one))),
    rights && el('p', t('The account {0}, also in future sales', await readShownName(rights.name))),
    blocked &&
      el(
        'p',
        t('Further bids are refused. Earlier bids and maximum bids stay valid until you void them under Sale day.'),
      ),
    blocked && leading.length > 0 && el('p.wrong', t('Has the highest bid on: {0}', leading.join(', '))),
  ];
  if (!(await confirmed(title, content, title))) return false;
  // Every paddle is found before anything changes, and the account changes last.
  const current = await Promise.all(
    paddles.map(async ({ sale, bidder }) => ({ sale, bidder: await sale.currentBidder(bidder) })),
  );
  const changed = [];
  try {
    for (const one of current) {
      await blockPaddle(one, blocked);
      changed.push(paddleName(one));
    }
    if (rights) await gavel.command('/api/accounts/rights', rights);
  } catch (cause) {
    if (!changed.length) throw cause;
    throw new Error(`${t('Only these paddles were changed: {0}.', changed.join('; '))} ${explain(cause)}`, { cause });
  }
  return true;
}

/** Says what a staff role allows, and which logins a first one ends. @param {Api['Account']} account @param {string} role */
function consequencesOf({ name, profile }, role) {
  const clerk = t('A clerk registers bidders and runs the desk, and sees personal details, reserves and maximum bids.');
  const admin = t(
    'An admin can do everything: see all personal details and bids, move money, and change every account, including yours.',
  );
  const cashier = `${clerk} ${t('A cashier also takes payments.')}`;
  const rights = /** @type {Record<string, string>} */ ({ clerk, cashier, admin, house: admin })[role];
  if (!rights || profile.role === 'house' || profile.clerk) return [rights];
  return [
    rights,
    isGenerated(name)
      ? t(
          'This logs the account out on all devices. Staff need a password. An owner who has none must set one with “Forgot your password?”.',
        )
      : t('Staff cannot log in with a link, so the account’s latest login by link ends. Its password stays.'),
  ];
}

/**
 * A choice of role that states the consequences of a promotion.
 * @template {string} const Role
 * @param {Api['Account']} account @param {[Role, string][]} options @param {string} current
 */
export function roleChoice(account, options, current) {
  const { element, read } = choice(t('Role'), options, current);
  const note = set(el('div.stack.small'), { role: 'status' });
  element.onchange = () =>
    void fill(note, ...(read() === current ? [] : consequencesOf(account, read())).map(one => one && el('p', one)));
  return { element: el('div.stack', element, note), read };
}

/** @param {Api['Account']} account */
export async function editRights(account) {
  const { name, profile } = account;
  const { currency } = profile.limit.minor ? profile.limit : (await gavel.get('/api/settings')).rules.limit;
  const rightsOf = (/** @type {Api['Account']} */ { profile }) => ({
    role: profile.clerk ? 'clerk' : profile.role,
    minor: profile.limit.minor,
    profile,
  });
  return editRecord(
    await readShownName(name),
    rightsOf(account),
    () => currentAccount(account).then(rightsOf),
    rights => ({
      role: roleChoice(
        account,
        [
          ['usual', t('The usual one')],
          ['guest', t('Guest, who cannot bid')],
          ['bidder', t('Bidder')],
          ['seller', t('Bidder who can also sell in the shop')],
          ['clerk', t('Clerk')],
          ['house', t('Admin')],
        ],
        rights.role,
      ),
      minor: amount(t('Bidding limit'), rights.minor, currency),
    }),
    async (values, current) => {
      const { role, minor } = onlyChanged(current, values);
      return gavel.command('/api/accounts/rights', {
        name,
        ...(role === 'clerk' ? { role: 'bidder', clerk: true } : { role }),
        limit: minor === undefined ? null : { minor, currency },
        seen: current.profile,
      });
    },
  );
}
