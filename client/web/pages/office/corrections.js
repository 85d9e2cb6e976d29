// Corrections of a lot or a sale: pause, resume, end, withdraw, reopen, offer and void. Each needs a reason.
import { stateCheck } from '../all/changes.js';
import { isKnockedDown } from '../all/lots.js';
import { correctResult, outcomeOf } from '../all/result_dialog.js';
import { gavel, isStaff, whole } from '../all/site.js';
import { t, time } from '../all/words.js';
import { choice, edit, moment, reason } from './forms.js';
import { rowAction, status } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

/** @param {Api['LotView']} view */
export const stateOf = view =>
  view.offered_to
    ? status('watch', t('Offered to paddle {0}', view.offered_to))
    : {
        planned: status('watch', t('Planned')),
        open: status('move', t('Open')),
        paused: status('out', isKnockedDown(view) ? t('Knocked down') : t('Paused')),
        sold: status('lead', t('Sold')),
        passed: status('done', t('Unsold')),
        withdrawn: status('done', t('Withdrawn')),
      }[view.state];

/** A clerk can only pause and resume. @param {Api['LotView']} view @returns {[string, string][]} */
function possibleFor({ state, bids, offered_to }) {
  const hasEnded = state === 'sold' || state === 'passed';
  /** @type {[string, string, unknown][]} */
  const all = [
    ['accept', t('Accept the offer for the bidder'), isStaff() && offered_to],
    ['decline', t('Decline the offer for the bidder'), isStaff() && offered_to],
    ['pause', t('Pause'), state === 'open'],
    ['resume', t('Resume'), state === 'paused'],
    ['end', t('End now'), isStaff() && (state === 'open' || state === 'paused')],
    ['reopen', t('Reopen'), isStaff() && (hasEnded || state === 'withdrawn')],
    ['offer_next', t('Offer to the next bidder'), isStaff() && hasEnded && bids],
    ['withdraw', t('Withdraw'), isStaff() && state !== 'withdrawn'],
  ];
  return all.filter(([, , isPossible]) => isPossible).map(([name, label]) => [name, label]);
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
async function correct(sale, lot) {
  const { view } = lot;
  const checkState = stateCheck(view, outcomeOf);
  /** @type {Api['Bids']} */
  const book = isStaff() ? await whole(`${await sale.currentApi(lot)}/book`, 'bids') : { bids: [], voided: [] };
  /** @type {[string, string][]} */
  const voidable = book.bids
    .filter(bid => !book.voided.includes(bid.ordinal))
    .reverse()
    .map(bid => [
      String(bid.ordinal),
      bid.paddle
        ? t('Void bid {0}: {1} by paddle {2} at {3}', bid.ordinal, sale.money(bid.amount), bid.paddle, time(bid.time))
        : t('Void bid {0}: {1} from the floor at {2}', bid.ordinal, sale.money(bid.amount), time(bid.time)),
    ]);
  const actions = possibleFor(view);
  const [isTimed, tomorrow] = [sale.view.last_end > 0, 60000 * Math.ceil(Date.now() / 60000) + 86400000];
  const respond = async (/** @type {boolean} */ takes) =>
    gavel.command(`${sale.lotApi(view.number)}/respond`, {
      bidder: (await sale.bidders()).find(one => one.paddle === view.offered_to)?.name,
      takes,
    });
  return edit(
    t('Correct lot {0}', lot.terms.number),
    {
      action: choice(t('Correction'), [...actions, ...voidable]),
      ...(actions.some(([name]) => name === 'reopen') && {
        until: moment(t('Reopen or offer until'), isTimed ? tomorrow : 0),
      }),
      reason: reason(),
    },
    ({ action, until, reason }) =>
      sale.changeLot(lot, async (current, lot_id) => {
        const { number } = current.terms;
        checkState(current.view);
        if (Number(action)) return gavel.command(`${sale.lotApi(number)}/void`, { ordinal: Number(action), reason });
        if (action === 'accept' || action === 'decline') return respond(action === 'accept');
        // A lot that is reopened without a closing time goes to the clerk's desk.
        const needsTime = action === 'offer_next' || (action === 'reopen' && isTimed);
        if (needsTime && !until) throw new Error(t('Enter until when the lot is open or on offer.'));
        return gavel.command(`${sale.api}/intervene`, {
          lot: number,
          lot_id,
          action,
          until: needsTime || action === 'reopen' ? until : 0,
          reason,
        });
      }),
    { action: t('Confirm') },
  );
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
export const corrections = (sale, lot) =>
  possibleFor(lot.view).length > 0 && rowAction(t('Correct'), t('Lot {0}', lot.terms.number), () => correct(sale, lot));

/** @param {Sale} sale @param {'pause' | 'resume' | 'end'} action @param {string} title */
export const correctSale = (sale, action, title) =>
  edit(title, { reason: reason() }, ({ reason }) => gavel.command(`${sale.api}/intervene`, { action, reason }), {
    action: t('Confirm'),
  });

/** @param {Sale} sale @param {Api['LotView']} view */
export const resultChange = (sale, view) =>
  view.state === 'sold' &&
  rowAction(t('Change result'), t('Lot {0}', view.number), () => correctResult(sale.api, view));
