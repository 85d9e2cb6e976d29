// How the visitor stands. The cluster is asked only when that has changed: what others bid costs it nothing.
import { el } from '../all/dom.js';
import { amount, api, board, hasEnded, id, isSealed, priceOf, whole } from '../all/sale.js';
import { account, ask, complain, gavel, loggedIn, notice } from '../all/site.js';
import { duration, rate, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

export const mine = {
  paddle: 0,
  limit: 0,
  committed: 0,
  /** @type {Map<string, Api['MyLot']>} */
  lots: new Map(),
  onchange: () => {},
  /** After each reading. @type {(lots: string[]) => void} */
  onoutbid: () => {},
};

let readings = 0;

export async function readMine() {
  const reading = ++readings;
  /** @type {Api['Mine'] | undefined} */
  const read = account.me ? await whole('/mine', ['lots']).catch(complain) : { paddle: 0, limit: 0, committed: 0, lots: [] };
  if (!read || reading !== readings) return;
  const lost = read.lots.filter(lot => lot.fate === 'outbid' && mine.lots.get(lot.view.number)?.fate === 'leads');
  Object.assign(mine, read, { lots: new Map(read.lots.map(lot => [lot.view.number, lot])) });
  mine.onchange();
  mine.onoutbid(lost.map(lot => lot.view.number));
}

/** @param {Api['LotView']} view @returns {Api['MyLot']['fate'] | undefined} */
export function fateAt(view) {
  if (!mine.paddle) return undefined;
  if (view.offered_to === mine.paddle) return 'offered';
  const leads = view.leader === mine.paddle;
  if (!leads && !mine.lots.has(view.number)) return undefined;
  if (hasEnded(view)) return leads && view.state === 'sold' ? 'won' : 'lost';
  return view.state === 'planned' || isSealed(view.number) ? 'waits' : leads ? 'leads' : 'outbid';
}

/** The price of a second-chance offer to the visitor, once it is known. The shared view does not have it. @param {Api['LotView']} view */
export function offeredPrice(view) {
  const own = mine.lots.get(view.number);
  return fateAt(view) === 'offered' && own?.fate === 'offered' ? own.view.price.minor : undefined;
}

/** The lot's price as text. It is empty during a second-chance offer, unless the offer is to the visitor. @param {Api['LotView']} view */
export function shownPrice(view) {
  const minor = view.offered_to ? offeredPrice(view) : priceOf(view);
  return minor === undefined ? '' : amount(minor);
}

/** @param {Record<string, Api['LotView']>} changed */
export function noticeChanges(changed) {
  if (Object.values(changed).some(view => fateAt(view) !== mine.lots.get(view.number)?.fate)) void readMine();
}

export const isVoided = (/** @type {Api['LotView']} */ view) => fateAt(view) === 'outbid' && mine.lots.get(view.number)?.highest === 0;

/** A shape and a word. @param {Api['LotView']} view */
export function standingAt(view) {
  const fate = fateAt(view);
  if (!fate) return favourites.has(view.number) && el('span.st.watch', t('Watching'));
  if (isVoided(view)) return el('span.st.out', t('Bid voided'));
  const [shape, word] = {
    waits: ['lead', t('Bid placed')], leads: ['lead', t('Highest bidder')], won: ['lead', t('Won')],
    outbid: ['out', t('Outbid')], offered: ['out', t('Offered to you')], lost: ['watch', t('Not won')],
  }[fate];
  return el(`span.st.${shape}`, word);
}

/** Lots that this browser remembers, if it is allowed to. @param {string} name */
export function remembered(name) {
  const key = `${name} ${id}`;
  const storage = navigator.cookieEnabled ? localStorage : undefined;
  const lots = new Set(storage?.getItem(key)?.split(' '));
  return {
    has: (/** @type {string} */ lot) => lots.has(lot),
    toggle(/** @type {string} */ lot) {
      if (!lots.delete(lot)) lots.add(lot);
      storage?.setItem(key, [...lots].join(' '));
      mine.onchange();
    },
  };
}

export const favourites = remembered('favourites');

export const softClose = () => board.sale.terms.window > 0 && t('A bid in the last {0} extends the lot’s closing time.', duration(board.sale.terms.window));

/** What comes on top of the hammer price; empty if nothing does. */
export function charges() {
  const { premium, tax } = board.sale.terms;
  const bands = premium.map(band => band.from ? t('{0} on the portion above {1}', rate(band.rate), amount(band.from)) : rate(band.rate));
  return [bands.length > 0 && t('Buyer’s premium: {0}.', bands.join(', ')), tax > 0 && t('Tax: {0} of the premium, unless the lot states otherwise.', rate(tax))].filter(Boolean).join(' ');
}

/** True if the visitor could bid already. Otherwise leads through log-in and terms, after which the price may be another. */
export async function registered() {
  if (mine.paddle) return true;
  if (!await loggedIn()) return false;
  const { terms, revision } = board.sale;
  const content = [el('p', t('Every bid is binding. Other bidders see only your paddle number. The auction house sees your name.')),
    softClose() && el('p', softClose()), charges() && el('p', charges()), terms.conditions && el('p.serif.lines', terms.conditions)];
  if (!mine.paddle) await ask(t('Register for {0}', terms.title), content, t('Accept'), () => gavel.command(`${api}/register`, { revision }).then(readMine));
  if (mine.paddle) notice('lead', t('Paddle {0}', mine.paddle), t('You are registered. Registering does not place a bid.'));
  return false;
}
