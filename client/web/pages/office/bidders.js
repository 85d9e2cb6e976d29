// The bidders of one sale: approvals, paddles, limits and absentee bids.
import { addressParts } from '../all/address.js';
import { changeWarning } from '../all/changes.js';
import { gavel, isStaff, notice } from '../all/site.js';
import { checkBid } from '../all/slips.js';
import { walkInRegistration } from '../all/walk_ins.js';
import { t } from '../all/words.js';
import { isSameLot } from './data.js';
import { amount, count, edit, editRecord, onlyChanged, rare, required } from './forms.js';
import { doubts, identify, personChoice, reviewParties } from './parties.js';
import { approvals, personFields, personLink, recordIn } from './people.js';
import { RemoteList } from './remote.js';
import { setBlocked } from './rights.js';
import { action, h, rowAction, section, status, table } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @extends {RemoteList<Api['FoundBidder']>} */
class BidderList extends RemoteList {
  registered = 0;

  /** @param {SalePath} api */
  constructor(api) {
    super(async (q, after) => {
      const page = await gavel.get(`${api}/bidders/search`, { q, after: Number(after) });
      this.registered = page.registered;
      return { rows: page.bidders, next: page.next };
    });
    this.api = api;
  }
}

/** The list of the sale that was shown last. @type {BidderList | undefined} */
let lastList;

/** @param {Sale} sale @param {Body<`${SalePath}/paddles`>} request */
async function register(sale, request) {
  const { paddle } = await gavel.post(`${sale.api}/paddles`, request);
  notice('lead', t('Registered'), t('Paddle {0}', paddle));
}

/** @param {Sale} sale */
async function registerWalkIn(sale) {
  const rules = await gavel.get('/api/registration');
  const { name, email, phone, ...others } = personFields();
  const isRequired = (/** @type {string} */ key) => rules.address && addressParts.some(part => part === key);
  rare(Object.fromEntries(Object.entries(others).filter(([key]) => !isRequired(key))));
  const paddle = count(t('Paddle (empty: the next free one)'), 0);
  const registerAs = walkInRegistration(sale.api);
  return edit(t('Register a walk-in'), { name, email, phone, paddle, ...others }, async ({ paddle, ...values }) =>
    notice('lead', t('Registered'), t('Paddle {0}', await registerAs(recordIn(values), paddle))),
  );
}

/** A deleted person's paddle stays, because bids and documents refer to it. @param {Api['FoundBidder']} row */
const isDeleted = ({ bidder, person }) => !person && bidder.party.kind === 'person';

/** @param {Sale} sale */
const registerKnown = async sale =>
  edit(
    t('Register a returning bidder'),
    {
      person: await personChoice(t('Bidder'), one => one.state === 'active', [], sale.id),
      paddle: count(t('Paddle (empty: the next free one)'), 0),
      limit: amount(t('Bidding limit'), 0, sale.currency),
    },
    ({ person, paddle, limit }) => register(sale, { person: Number(person), paddle, limit: limit || null }),
  );

/** @param {Sale} sale @param {Api['BidderEntry']} bidder @param {Api['FoundBidder']['person']} person */
const editPaddle = (sale, bidder, person) =>
  editRecord(
    t('Paddle {0}', bidder.paddle),
    bidder,
    () => sale.currentBidder(bidder),
    bidder => ({
      paddle: count(t('Paddle'), bidder.paddle),
      limit: amount(t('Bidding limit'), bidder.limit, sale.currency),
    }),
    async (values, bidder) => {
      const { paddle, name, limit } = bidder;
      const change = { ...onlyChanged(bidder, values), seen: { paddle, name, limit } };
      return person && bidder.person
        ? register(sale, { person: person.id, ...change })
        : gavel.command(`${sale.api}/bidders`, { bidder: name, ...change });
    },
  );

/** @param {Sale} sale @param {Api['BidderEntry']} bidder */
function absenteeBid(sale, bidder) {
  const warn = changeWarning();
  return edit(
    t('Absentee bid for paddle {0}', bidder.paddle),
    { lot: required(t('Lot number')), minor: amount(t('Maximum bid'), 0, sale.currency) },
    async ({ lot, minor }) => {
      const seen = sale.lots.find(one => one.terms.number.toLowerCase() === lot.toLowerCase());
      const current = await sale.readLot(lot);
      const name = `${t('Lot {0}', lot)}, ${current.terms.title}`;
      warn(seen && !isSameLot(seen, current) ? [name] : []);
      await checkBid(current, minor, sale.view.terms.factor);
      const { verdict, lot: placed } = await sale.changeLot(current, (now, lot_id) =>
        gavel.command(`${sale.lotApi(now.terms.number)}/bids`, {
          bidder: bidder.name,
          amount: { minor, currency: sale.currency },
          maximum: current.terms.kind === 'english',
          meant: true,
          via: 'absentee',
          lot_id,
        }),
      );
      if (verdict === 'outbid') notice('out', t('Outbid by an earlier maximum bid'));
      else
        notice(
          'lead',
          t('Bid placed'),
          `${t('Lot {0}', placed?.number ?? lot)}, ${current.terms.title}, ${sale.money(minor)}`,
        );
    },
  );
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function biddersTab(sale) {
  const list = lastList?.api === sale.api ? lastList : new BidderList(sale.api);
  lastList = list;
  const [waiting, inDoubt] = await Promise.all([
    approvals(),
    reviewParties(sale).then(review => doubts(sale, review)),
    list.reload(),
  ]);
  return () => [
    waiting(),
    inDoubt(),
    section(
      t('Registered for this sale: {0}', list.registered),
      [
        list.search(t('Search people')),
        h('a.button', { href: `#/people/import/${sale.id}` }, t('Import a spreadsheet')),
        isStaff() &&
          !sale.view.archived &&
          h('a.button', { href: `#/sales/${sale.id}/invitations` }, t('Invite guests')),
        !sale.view.archived && action(t('Register a returning bidder'), () => registerKnown(sale)),
        !sale.view.archived && action(t('Register a walk-in'), () => registerWalkIn(sale), 'button.main'),
      ],
      list.paged(some =>
        table(
          t('Bidders'),
          some,
          [
            [t('Paddle'), row => h('span.paddle', null, row.bidder.paddle)],
            [
              t('Name'),
              row => (isDeleted(row) ? t('Deleted person') : personLink(row.person ?? undefined, row.bidder.name)),
            ],
            [
              t('Registered'),
              row =>
                row.bidder.blocked ? status('out', t('Blocked')) : row.bidder.accepted ? t('Online') : t('By staff'),
            ],
            [t('Bidding limit'), row => row.bidder.limit > 0 && sale.money(row.bidder.limit), 'num fig'],
            [
              '',
              ({ bidder, person }) =>
                !isDeleted({ bidder, person }) &&
                h(
                  'div.line',
                  null,
                  !sale.view.archived &&
                    rowAction(t('Absentee bid'), t('Paddle {0}', bidder.paddle), () => absenteeBid(sale, bidder)),
                  isStaff() &&
                    bidder.party.kind === 'name' &&
                    rowAction(t('Identify'), t('Paddle {0}', bidder.paddle), () => identify(sale, bidder)),
                  isStaff() &&
                    !sale.view.archived &&
                    rowAction(t('Edit'), t('Paddle {0}', bidder.paddle), () => editPaddle(sale, bidder, person)),
                  isStaff() &&
                    !sale.view.archived &&
                    rowAction(bidder.blocked ? t('Unblock') : t('Block'), t('Paddle {0}', bidder.paddle), () =>
                      setBlocked([{ sale: sale.id, bidder }], !bidder.blocked),
                    ),
                ),
            ],
          ],
          { props: row => ({ key: row.bidder.paddle }) },
        ),
      ),
    ),
  ];
}
