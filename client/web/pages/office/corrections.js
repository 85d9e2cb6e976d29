// Corrections of a lot or a sale: pause, resume, end, withdraw, reopen, offer and void. Each needs a reason.
import { stateCheck } from '../all/changes.js';
import { el } from '../all/dom.js';
import { hasEnded, isKnockedDown } from '../all/lots.js';
import { correctResult, outcomeOf } from '../all/result_dialog.js';
import { gavel, isStaff, whole } from '../all/site.js';
import { money, t, time } from '../all/words.js';
import { choice, edit, moment, reason } from './forms.js';
import { action, rowAction, status } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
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
function possibleFor({ state, bids, price, offered_to }) {
  const hasResult = state === 'sold' || state === 'passed';
  /** @type {[string, string, unknown][]} */
  const all = [
    ['accept', t('Accept the offer of {0} for paddle {1}', money(price), offered_to), isStaff() && offered_to],
    ['decline', t('Decline the offer for the bidder'), isStaff() && offered_to],
    ['pause', t('Pause'), state === 'open'],
    ['resume', t('Resume'), state === 'paused'],
    ['end', t('End now'), isStaff() && (state === 'open' || state === 'paused')],
    ['reopen', t('Reopen'), isStaff() && (hasResult || state === 'withdrawn')],
    ['offer_next', t('Offer to the next bidder'), isStaff() && hasResult && bids],
    ['withdraw', t('Withdraw'), isStaff() && state !== 'withdrawn'],
  ];
  return all.filter(([, , isPossible]) => isPossible).map(([name, label]) => [name, label]);
}

/** Whether the lot closes by the clock when it is reopened. @param {Sale} sale @param {Api['LotEntry']} lot */
async function isTimedLot(sale, lot) {
  const { terms } = await sale.current(lot);
  if (terms.live) return false;
  if (terms.kind !== 'english') return true;
  const { timed } = await gavel.get(`${sale.api}/catalogue`, { lot: terms.number, alone: true });
  return Boolean(timed?.length);
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
async function correct(sale, lot) {
  // The public board hides the price of an offer.
  const { view } = lot.view.offered_to ? await sale.current(lot) : lot;
  const checkState = stateCheck(view, outcomeOf);
  /** @type {Pick<Api['Bids'], 'bids' | 'voided'>} */
  const book = isStaff() ? await whole(`${await sale.currentApi(lot)}/book`, 'bids', 'from') : { bids: [], voided: [] };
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
  const reopening = actions.find(([name]) => name === 'reopen');
  const isTimed = Boolean(reopening) && (await isTimedLot(sale, lot));
  if (reopening && !isTimed) {
    reopening[1] = t('Reopen at the clerk’s desk');
    actions.push(['reopen_timed', t('Reopen with a closing time instead')]);
  }
  const needsTime = (/** @type {string} */ action) =>
    action === 'offer_next' || action === 'reopen_timed' || (action === 'reopen' && isTimed);
  const chosen = choice(t('Correction'), [...actions, ...voidable]);
  const until = moment(t('Reopen or offer until'), 60000 * Math.ceil(Date.now() / 60000) + 86400000);
  const showTime = () => void (until.element.hidden = !needsTime(chosen.read()));
  chosen.element.onchange = showTime;
  showTime();
  const respond = async (/** @type {boolean} */ takes) =>
    gavel.command(`${sale.lotApi(view.number)}/respond`, {
      bidder: (await sale.bidders()).find(one => one.paddle === view.offered_to)?.name,
      takes,
    });
  return edit(
    t('Correct lot {0}', lot.terms.number),
    { action: chosen, until, reason: reason() },
    ({ action, until, reason }) =>
      sale.changeLot(lot, async (current, lot_id) => {
        const { number } = current.terms;
        checkState(current.view);
        if (Number(action)) return gavel.command(`${sale.lotApi(number)}/void`, { ordinal: Number(action), reason });
        if (action === 'accept' || action === 'decline') return respond(action === 'accept');
        if (needsTime(action) && !until) throw new Error(t('Enter until when the lot is open or on offer.'));
        return gavel.command(`${sale.api}/intervene`, {
          lot: number,
          lot_id,
          action:
            action === 'reopen_timed' ? 'reopen' : /** @type {Body<`${SalePath}/intervene`>['action']} */ (action),
          // A lot that is reopened without a closing time goes to the clerk's desk.
          until: needsTime(action) ? until : 0,
          reason,
        });
      }),
    { action: t('Confirm') },
  );
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
export const corrections = (sale, lot) =>
  possibleFor(lot.view).length > 0 && rowAction(t('Correct'), t('Lot {0}', lot.terms.number), () => correct(sale, lot));

/**
 * @param {Sale} sale @param {'pause' | 'resume' | 'end'} action @param {string} title
 * @param {{about?: HTMLElement, timed_only?: boolean}} [options]
 */
export const correctSale = (sale, action, title, { about, timed_only } = {}) =>
  edit(
    title,
    { reason: reason() },
    ({ reason }) => gavel.command(`${sale.api}/intervene`, { action, reason, timed_only }),
    { action: t('Confirm'), about },
  );

/** The buttons that end a sale's lots early. @param {Sale} sale @param {Api['LotEntry'][]} lots as they are now */
export function endActions(sale, lots) {
  const remaining = lots.filter(lot => !hasEnded(lot.view));
  const live = remaining.filter(lot => !lot.view.end).length;
  const timed = remaining.length - live;
  const planned = remaining.filter(lot => lot.view.state === 'planned');
  const [unopened, toCome] = [true, false].map(
    isTimed => planned.filter(lot => Boolean(lot.view.end) === isTimed).length,
  );
  const open = timed - unopened;
  const consequences = [
    open > 0 && t('Open lots that close now: {0}. Each is sold to its highest bidder, if its reserve is met.', open),
    unopened > 0 && t('Timed lots that have not opened end unsold, even if they have bids: {0}.', unopened),
  ];
  const sentences = (/** @type {(string | false)[]} */ ...all) =>
    el('div.stack', ...[...all, t('To undo this, you must reopen each lot.')].map(one => one && el('p', one)));
  const endTimed = () =>
    correctSale(sale, 'end', t('End the timed lots'), {
      timed_only: true,
      about: sentences(
        t('Timed (silent) lots that end now: {0}. Live lots that stay for the auctioneer: {1}.', timed, live),
        ...consequences,
      ),
    });
  const endAll = () =>
    correctSale(sale, 'end', t('End all lots'), {
      about: sentences(
        live > toCome && t('A lot is still open at the clerk’s desk. Sell or pass it first.'),
        ...consequences,
        toCome > 0 && t('This also ends the live lots that are still to come, and leaves them unsold: {0}', toCome),
      ),
    });
  return [
    timed > 0 && live > 0 && action(t('End the timed lots'), endTimed),
    remaining.length > 0 && action(t('End all lots'), endAll),
  ];
}

/** @param {Sale} sale @param {Api['LotView']} view */
export const resultChange = (sale, view) =>
  view.state === 'sold' &&
  rowAction(t('Change result'), t('Lot {0}', view.number), () => correctResult(sale.api, view));
