// The bid form: one field and one button, then a confirmation with the total. On the lot that the auctioneer is
// selling, one tap
// bids the asking price.
import { Display } from '../all/display.js';
import { $, button, el, fill, input, set } from '../all/dom.js';
import { acceptsBids, isPaused, isSealed, priceLabel } from '../all/lots.js';
import { keepBid, keptBid, typedBid } from '../all/resume.js';
import { amount, api, board, currency, id, isCurrent, lotOf, priceOf } from '../all/sale.js';
import { logIn } from '../all/login.js';
import { account, explain, gavel, notice, verdictOf } from '../all/site.js';
import { bareAmount, number, readAmount, signOf, t } from '../all/words.js';
import { additionsTo, totalOf } from './charges.js';
import {
  fateAt,
  isOwnPaddle,
  mine,
  offeredPrice,
  readMine,
  recordBid,
  register,
  showTerms,
  standingAt,
} from './mine.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/** The confirmation warns about a bid of this many times the minimum, unless the sale has a lower factor. */
const highFactor = 3;
/** The confirmation offers a new minimum of at most this many times the reviewed amount. */
const jumpFactor = 2;
/** When a lot closes while the visitor is bidding, the page stays on it for this many milliseconds to say so. */
const readingTime = 5000;
/** After a response, the form waits at most this many milliseconds for the visitor's bids to be read again. */
const refreshTime = 1000;
const field = input('amount');
/** The one-tap button, or the confirmation that replaces it. */
const display = new Display();
/** On a phone, the buy-now button appears where the confirmation's buttons were. */
const buyNowDisplay = new Display();
/** The lots for which a request is in flight. @type {Set<string>} */
const sending = new Set();

export const bidForm = {
  /** Called when a confirmed request has succeeded, and the form has nothing more to say. */
  ondone: () => {},
};

let lot = '';
/** Whether the next character replaces the whole amount. */
let replaces = false;
/** Until the visitor types, the field follows the minimum bid. From then on, only the visitor changes it. */
let typed = false;
/** Whether the visitor has tried to submit the amount that is in the field. */
let submitted = false;
/** The minimum bid when the visitor last changed the amount. */
let minimumWhenTyped = Infinity;
/** The amount that waits for confirmation, or 0. */
let reviewed = 0;
/** The lot from a refusal, until the board has its bids. @type {Api['LotView'] | undefined} */
let refused;
let staysUntil = 0;
/** The lot for which the page has looked for an amount from before the registration. */
let resumed = '';
/**
 * A request that got no response.
 * @type {{lot: string, isBid: boolean, buys: boolean, highest: number, since: number} | undefined}
 */
let unanswered;
/** What the visitor was entering when the lot closed. @type {{minor: number, buys: boolean, since: number} | undefined} */
let unsent;
/** The lot that the form's message is about. */
let subject = '';
/** The account that was last logged in. What it has typed is secret. */
let owner = '';

/** @param {string} words */
function say(words, about = lot) {
  [unanswered, unsent, subject] = [undefined, undefined, about];
  fill($('wrong'), words);
}

/**
 * A floor bid that reaches the buy-now price ends the bidding, but the lot stays open until the hammer.
 * @param {Api['LotView']} view
 */
function hasReachedBuyNow(view) {
  const price = board.lots[view.number].buy_now;
  return price > 0 && view.state === 'open' && view.bids > 0 && view.price.minor >= price;
}

/** Returns what the lot accepts from this visitor now. */
function situation() {
  const [terms, shared, own] = [board.lots[lot], board.views[lot], mine.lots.get(lot)];
  // The response to the visitor's own bid can arrive before the board has that bid.
  let view = shared;
  for (const other of [own?.view, refused]) if (other?.state === view.state && other.bids > view.bids) view = other;
  // Voiding a bid must not bring the refusal back.
  if (view !== refused) refused = undefined;
  const fate = fateAt(view);
  const isEnglish = terms.kind === 'english';
  const holds = fate === 'leads' || (fate === 'waits' && own?.highest !== 0);
  const highest = holds ? (own?.highest ?? 0) : 0;
  const asking = Math.max(1, terms.kind === 'dutch' ? priceOf(view) : view.enough);
  return {
    terms,
    view,
    fate,
    holds,
    highest,
    isEnglish,
    asking,
    minimum: isEnglish && holds ? Math.max(highest + 1, fate === 'leads' ? view.price.minor + 1 : asking) : asking,
    takesBids: !board.draft && acceptsBids(lotOf(lot)) && !hasReachedBuyNow(view),
    isOneTap: view.state === 'open' && !view.end && !typed && !holds,
    offered: offeredPrice(shared),
  };
}

/** @typedef {ReturnType<typeof situation>} Situation */

/**
 * Returns the price at which this amount would buy the lot immediately, or 0.
 * @param {number} minor
 * @param {Situation} now
 */
const buyNowPrice = (minor, { terms }) => (terms.buy_now > 0 && minor >= terms.buy_now ? terms.buy_now : 0);

/** Whether one bid can buy the lot now. @param {Situation} now */
const canBuyNow = ({ terms, view }) => view.state === 'open' && terms.buy_now > 0 && !hasReachedBuyNow(view);

/** Whether the amount is meant to buy the lot outright. @param {number} minor @param {Situation} now */
const isPurchase = (minor, now) => now.terms.kind === 'dutch' || buyNowPrice(minor, now) > 0;

/** For a visitor who wanted to buy the lot. It is empty unless a rival has bought it. @param {Api['LotView']} [view] */
const rivalBought = view =>
  view?.state === 'sold' && !isOwnPaddle(view.leader)
    ? t('Another bidder bought this lot first. You owe nothing for it.')
    : '';

/** @param {Api['LotView']} view */
const tellBought = ({ number, price }) =>
  notice('lead', t('Bought'), t('You bought lot {0} for {1}.', number, amount(price.minor)));

/** Explains why the amount cannot be bid, or returns nothing. @param {number} minor @param {Situation} now */
function problemWith(minor, now) {
  if (minor >= now.minimum) return '';
  const raises = now.minimum !== now.asking;
  if (raises && (minor > 0 || !field.value))
    return t('Enter more than your maximum bid of {0}.', amount(now.minimum - 1));
  if (!(minor > 0)) return t('Enter an amount such as {0}.', amount(Math.max(now.asking, now.highest)));
  return t('{0} is below the minimum bid of {1}.', amount(minor), amount(now.minimum));
}

const isTooLow = (/** @type {unknown} */ error) => ['too_low', 'below_increment'].includes(verdictOf(error));

/** @param {any} error */
function whyNot(error) {
  const verdict = verdictOf(error);
  if (error.code === 'maximum_not_raised') return t('You can raise your maximum bid, but you cannot lower it.');
  if (verdict === 'unavailable')
    return t('Your bid was not placed because the service is unavailable. Try again in a moment.');
  if (isTooLow(error)) return t('Your bid is too low. The minimum bid is {0}.', amount(error.body.lot.enough));
  if (verdict === 'limit_exceeded' && mine.limit)
    return t('This bid would exceed your bidding limit of {0}. Ask the auction house to raise it.', amount(mine.limit));
  return explain(error);
}

function reset() {
  [typed, submitted, reviewed, staysUntil, refused] = [false, false, 0, 0, undefined];
  say('');
}

/** A slow read must not keep the visitor from bidding again. @param {string} at */
const refresh = at => Promise.race([readMine([at], explain), new Promise(done => setTimeout(done, refreshTime))]);

/**
 * A sealed bid replaces only one paddle's bid. Returns a higher one that remains from before a merge, or 0.
 * @param {string} at @param {number} minor the new bid
 */
async function higherSealedBid(at, minor) {
  if (!minor || !mine.other_paddles.length || !isSealed(board.lots[at])) return 0;
  await readMine([at], explain);
  const highest = mine.lots.get(at)?.highest ?? 0;
  return highest > minor ? highest : 0;
}

/**
 * The visitor may be on another lot when the response comes.
 * @param {'bids' | 'respond'} what
 * @param {Body<`${SalePath}/lots/${string}/${'bids' | 'respond'}`> & {amount?: Api['Money']}} fields
 */
async function send(what, fields) {
  const at = lot;
  if (sending.has(at)) return;
  // The form's own message would not survive a bid on another lot.
  const tell = (/** @type {string} */ words) => {
    if (at !== lot) notice('out', t('Lot {0}', at), words);
    if (lot) say(at === lot ? words : `${t('Lot {0}', at)}: ${words}`, at);
  };
  const wasConfirmed = !$('confirm').hidden;
  const highest = mine.lots.get(at)?.highest ?? 0;
  const before = situation();
  const expectsPurchase = canBuyNow(before) && buyNowPrice(fields.amount?.minor ?? 0, before) > 0;
  const buys = what === 'bids' && isPurchase(fields.amount?.minor ?? 0, before);
  sending.add(at);
  if ($('notice').textContent?.includes(t('You are registered. Registering does not place a bid.'))) fill($('notice'));
  say('');
  mine.onchange();
  try {
    /** @type {Partial<Api['BidReply']>} */
    const { verdict, lot: view } = await gavel.command(`${api}/lots/${at}/${what}`, /** @type {{}} */ (fields));
    if (fields.amount && view) recordBid(view, fields.amount.minor, verdict);
    const purchase = view?.state === 'sold' && isOwnPaddle(view.leader) && view;
    await refresh(at);
    const higher = await higherSealedBid(at, fields.amount?.minor ?? 0);
    if (at === lot) reset();
    if (at === lot && wasConfirmed) $('standing').focus({ preventScroll: true });
    if (verdict === 'outbid') tell(t('Your bid was placed, but an earlier maximum bid has outbid you.'));
    else if (higher)
      tell(t('Your bid of {0} with another paddle still counts. Ask the auction house to void it.', amount(higher)));
    else if (expectsPurchase && !purchase)
      tell(t('Your bid was placed, but it did not buy the lot. It counts as your maximum bid.'));
    else if (at === lot && wasConfirmed) bidForm.ondone();
    if (purchase) tellBought(purchase);
  } catch (error) {
    if (verdictOf(error) === 'limit_exceeded') await refresh(at);
    if (at === lot && isTooLow(error)) refused = /** @type {any} */ (error).body.lot;
    // The confirmation stays if a rival was faster, because it offers the new minimum bid.
    if (at === lot && (!isTooLow(error) || situation().holds)) reviewed = 0;
    // Following the auctioneer to the next lot would erase the message.
    if (at === lot && (verdictOf(error) === 'closed' || !situation().takesBids))
      staysUntil = performance.now() + readingTime;
    tell((buys && rivalBought(/** @type {any} */ (error).body?.lot)) || whyNot(error));
    if (verdictOf(error) === 'unknown') {
      unanswered = { lot: at, isBid: what === 'bids', buys, highest, since: performance.now() };
      mine.unansweredAt.set(at, unanswered.since);
      void readMine(undefined, () => {});
    }
    if (verdictOf(error) === 'no_session') void logIn().then(done => done && say(''));
  } finally {
    sending.delete(at);
    mine.onchange();
  }
}

/**
 * The confirmation has its own warning about a high amount, so the cluster need not ask again.
 * @param {number} minor
 * @param {boolean} maximum
 */
const place = (minor, maximum) => send('bids', { amount: { minor, currency }, maximum, meant: true });

/**
 * Runs the action only if the visitor had time to read the button.
 * @param {UIEvent} event
 * @param {() => unknown} act
 */
const ifSeen = (event, act) =>
  display.wasSeenBefore(event)
    ? act()
    : say(t('This button has just changed, so nothing was sent. Check the amount and try again.'));

/** @param {UIEvent} event */
async function submit(event) {
  const now = situation();
  const minor = readAmount(field.value, currency);
  if (sending.has(lot)) return;
  if (account.hasEnded) return logIn();
  submitted = true;
  say('');
  if (problemWith(minor, now)) {
    drawBid(lot);
    return field.focus();
  }
  // The asking price moves on while a visitor registers, so the first tap only registers.
  if (now.isOneTap && !buyNowPrice(minor, now))
    return mine.paddle ? ifSeen(event, () => place(minor, false)) : register();
  await review(minor);
}

/** Opens the confirmation, after the registration if the visitor has no paddle. @param {number} minor */
async function review(minor) {
  const at = lot;
  if (!(await register(() => keepBid({ sale: id, lot: at, minor }))) || at !== lot) return;
  keepBid();
  reviewed = minor;
  mine.onchange();
  $('question').focus({ preventScroll: true });
}

/**
 * The cluster refuses a bid below the minimum even if it reaches the buy-now price. The buyer pays only that price.
 * @param {UIEvent} event
 */
function reviewPurchase(event) {
  const { terms, minimum } = situation();
  if (sending.has(lot) || !buyNowDisplay.wasSeenBefore(event)) return;
  if (account.hasEnded) return logIn();
  say('');
  return review(Math.max(terms.buy_now, minimum));
}

/** Skips to the confirmation of the minimum bid. The lot that the auctioneer is selling needs no confirmation. */
export function reviewMinimum() {
  const now = situation();
  if (now.takesBids && !now.isOneTap) reviewed = now.minimum;
}

function changeAmount() {
  reviewed = 0;
  say('');
  mine.onchange();
  ($('field').hidden ? $('review') : field).focus();
}

/** @param {number} minor */
function enterAmount(minor) {
  field.value = bareAmount({ minor, currency });
  [typed, submitted, minimumWhenTyped] = [true, false, minor];
}

/** @param {number} minor */
function useAmount(minor) {
  enterAmount(minor);
  mine.onchange();
  $('review').focus();
}

/** Returns the field's label, and the sentence that explains this kind of bid. @param {Situation} now */
function wordsFor({ terms, view, isOneTap }) {
  if (isOneTap)
    return [t('Asking price'), t('One tap bids the asking price. To leave a maximum bid, enter a higher amount.')];
  if (terms.kind === 'dutch') return [t('Current price'), t('The price falls until a bidder buys the lot.')];
  if (isSealed(terms))
    return [
      t('Your sealed bid'),
      t('Other bidders cannot see your bid while the lot is open. A new bid replaces your previous one.'),
    ];
  return [
    t('Your maximum bid'),
    view.state === 'planned'
      ? t('When the lot opens, we bid for you up to your maximum. Other bidders cannot see it.')
      : t('We bid for you, one increment at a time, up to your maximum. Other bidders cannot see it.'),
  ];
}

/** @param {number} minor @param {Situation} now */
function hintFor(minor, now) {
  const payable = buyNowPrice(minor, now) || minor;
  const total = totalOf(lot, payable);
  return [
    total === undefined
      ? t('Premium and tax are added.')
      : total > payable && t('{0} with premium and tax.', amount(total, true)),
    !now.isOneTap && now.terms.kind !== 'dutch' && now.minimum === now.asking && t('Minimum {0}.', amount(now.minimum)),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Describes the visitor's bid while it leads or waits. @param {Situation} now */
function ownBidSentence({ view, fate, highest, isEnglish }) {
  if (!isEnglish) return highest > 0 && t('Your bid is {0}.', amount(highest));
  if (fate !== 'leads') return highest > 0 && t('Your highest bid is {0}.', amount(highest));
  if (!isCurrent()) return highest > 0 && t('Your maximum bid is {0}.', amount(highest));
  // The page may not have read a maximum bid yet that came from another device or from staff.
  const lead =
    highest > 0 && highest >= view.price.minor
      ? t('You are leading, with a maximum bid of {0}.', amount(highest))
      : t('You are leading.');
  return view.reserve === 'not_met' ? `${lead} ${t('The reserve is not met.')}` : lead;
}

/** @param {Situation} now */
function drawEntry(now) {
  const { terms, view, holds, isEnglish, isOneTap, minimum } = now;
  // A bidder who leads is never offered a bid against themselves.
  // Without the login, the page cannot know who leads.
  const suggestion = holds || account.hasEnded ? '' : bareAmount({ minor: minimum, currency });
  if (!typed && field.value !== suggestion) {
    field.value = suggestion;
    if (document.activeElement === field) field.select();
  }
  const minor = readAmount(field.value, currency);
  const isTooPrecise = Number.isNaN(minor) && readAmount(field.value.replace(/[.,]\d{3,}\s*$/, ''), currency) > 0;
  const problem = isTooPrecise
    ? `${t('This amount has too many decimal places.')} ${problemWith(minor, now)}`
    : problemWith(minor, now);
  const [label, help] = wordsFor(now);
  const steps = terms.steps?.length ? terms.steps : board.sale.terms.steps;
  const step = steps.findLast(row => row.from <= view.price.minor)?.step;
  $('field').hidden = terms.kind === 'dutch';
  set($('field'), { '--n': signOf(currency).length });
  fill($('sign'), signOf(currency));
  fill($('label'), label);
  fill($('help'), help);
  fill($('own-state'), standingAt(view));
  fill($('increment'), isEnglish && step && t('Bid increment {0}', amount(step)));
  const wasEnough = typed && minor >= minimumWhenTyped;
  const isWrong = Boolean(problem) && (submitted || wasEnough) && !account.hasEnded;
  // The first digits of a higher maximum are too low as well, so a leader sees a problem only after submitting.
  const ownBid = holds && problem && !isWrong && (isEnglish || !field.value) && ownBidSentence(now);
  const asksForLogin = account.hasEnded && t('Log in to see whether you are leading or outbid.');
  fill($('hint'), asksForLogin || ownBid || problem || hintFor(minor, now)).classList.toggle('error', isWrong);
  $('hint').classList.toggle(
    'leads',
    Boolean(ownBid) && now.fate === 'leads' && isCurrent() && view.reserve !== 'not_met',
  );
  set(field, { 'aria-invalid': String(isWrong) });
  $('choices').hidden = !isWrong || holds;
  fill($('choices'), isWrong && button('button', t('Use {0}', amount(minimum)), () => useAmount(minimum)));
  const action = isOneTap
    ? t('Bid')
    : terms.kind === 'dutch'
      ? t('Review purchase')
      : holds && isEnglish
        ? t('Raise maximum')
        : t('Review bid');
  if (sending.has(lot)) fill($('review'), t('Sending…'));
  else if (account.hasEnded) fill($('review'), t('Log in'));
  else fill($('review'), action, ...(problem ? [] : [' ', el('span.fig', amount(minor))]));
  set($('review'), { class: holds && problem ? 'big' : 'main big' });
  fill($('buy-now'), t('Buy now'), ' ', el('span.fig', amount(terms.buy_now))).hidden = !canBuyNow(now);
  display.show(lot, mine.paddle, $('review').textContent);
}

/** @param {string} label @param {number} hammer @param {boolean} isExact whether the visitor cannot pay less */
function drawCosts(label, hammer, isExact) {
  const total = totalOf(lot, hammer);
  const row = (/** @type {string} */ name, /** @type {string} */ words, /** @type {number} */ minor) =>
    el(name, el('dt', words), el('dd', amount(minor, true)));
  fill(
    $('costs'),
    row('div', label, hammer),
    ...(additionsTo(lot, hammer)?.map(([words, minor]) => row('div', words, minor)) ?? []),
    total === undefined
      ? row('div.total', t('Before premium and tax'), hammer)
      : row('div.total', isExact ? t('Total') : t('The most you will pay'), total),
  );
}

/** @param {string} note @param {string} yes @param {number} minor @param {() => unknown} onYes */
function drawDecision(note, yes, minor, onYes) {
  fill($('binding'), note, ' ', t('Bids are binding.'), ' ', button('button.link', t('Sale terms'), showTerms));
  if (sending.has(lot)) fill($('yes'), t('Sending…'));
  else fill($('yes'), yes, ' ', el('span.fig', amount(minor)));
  $('yes').onclick = event => ifSeen(event, onYes);
  display.show(lot, yes, $('costs').textContent);
}

/** @param {number} price */
function drawOffer(price) {
  fill($('question'), t('The auction house offers you this lot for {0}.', amount(price)));
  fill($('warning'));
  drawCosts(t('Hammer price'), price, true);
  drawDecision('', t('Accept'), price, () => send('respond', { takes: true }));
  input('yes').disabled = false;
  fill($('no'), t('Decline')).onclick = event => ifSeen(event, () => send('respond', { takes: false }));
}

/** @param {number} minor @param {Situation} now */
function warningFor(minor, now) {
  const { terms, view, isEnglish, asking } = now;
  const price = buyNowPrice(minor, now);
  const { factor } = board.sale.terms;
  if (price && view.state === 'planned')
    return t(
      '{0} reaches the buy-now price. If your bid is the first to do so, you buy this lot for {1} when it opens.',
      amount(minor),
      amount(price),
    );
  if (price === minor) return t('You buy this lot immediately for {0}.', amount(price));
  if (price)
    return t('{0} reaches the buy-now price. You buy this lot immediately for {1}.', amount(minor), amount(price));
  const isHigh =
    (isEnglish && minor >= highFactor * asking && minor > terms.estimate_high) ||
    (factor > 0 && minor > factor * asking);
  return (
    isHigh &&
    t('Check the amount: {0} is {1} times the minimum bid.', amount(minor), number(Math.floor(minor / asking)))
  );
}

/** @param {Situation} now */
function drawConfirmation(now) {
  const { terms, view, isEnglish } = now;
  // While the bid is in flight, its own effect on the price is no problem.
  const problem = sending.has(lot) ? '' : problemWith(reviewed, now);
  // A bidder who leads is never offered a bid against themselves.
  const minor = problem && !now.holds ? now.minimum : reviewed;
  const price = buyNowPrice(minor, now);
  const buys = terms.kind === 'dutch' || (price > 0 && view.state === 'open');
  const label = price || buys ? t('Price') : isEnglish ? t('Your maximum bid') : t('Your sealed bid');
  fill(
    $('question'),
    minor === reviewed ? t('Confirm your bid on lot {0}', lot) : t('Bid {0} on lot {1} instead?', amount(minor), lot),
  );
  fill($('warning'), [problem, now.takesBids && warningFor(minor, now)].filter(Boolean).join(' '));
  drawCosts(label, price || minor, price > 0 || terms.kind === 'sealed');
  drawDecision(
    `${priceLabel(lotOf(lot))}: ${amount(priceOf(view))}.`,
    buys ? t('Buy for') : t('Place bid'),
    price || minor,
    () => place((reviewed = minor), isEnglish),
  );
  input('yes').disabled = Boolean(problem) && now.holds;
  fill($('no'), terms.kind === 'dutch' ? t('Cancel') : t('Change')).onclick = changeAmount;
}

const isEditing = () => reviewed > 0 || (typed && field.value.trim() !== '');

/**
 * Whether the visitor is typing, confirming or sending a bid, or is in a dialog. The page must not change the lot then.
 */
export function isBidding() {
  if (!lot) return false;
  return (
    isEditing() || sending.has(lot) || performance.now() < staysUntil || Boolean(document.querySelector('dialog[open]'))
  );
}

/** Forgets the typed amount, so that it cannot be bid on another lot. */
export function leaveBid() {
  if (lot) reset();
  lot = '';
  display.show();
}

typedBid.read = () => {
  const minor = readAmount(field.value, currency);
  return typed && minor > 0 ? { sale: id, lot, minor } : undefined;
};

/** Puts back the amount that the visitor typed before leaving for a link in an e-mail. */
function resumeBid() {
  resumed = lot;
  const kept = keptBid();
  if (typed || kept?.sale !== id || kept.lot !== lot) return;
  field.value = bareAmount({ minor: kept.minor, currency });
  typed = true;
}

/** Replaces "may have gone through" with the outcome, once the visitor's bids have been read again. */
function drawOutcome() {
  if (!unanswered || mine.readSince < unanswered.since || !account.me) return;
  const { lot: at, isBid, buys, highest } = unanswered;
  const own = mine.lots.get(at);
  if (!isBid) return say('');
  // The request may still arrive, so the next draw checks again.
  if (own?.fate !== 'won' && [0, highest].includes(own?.highest ?? 0)) {
    const lost = buys && at === lot && rivalBought(board.views[at]);
    return void fill($('wrong'), lost || t('We have not received your last bid on lot {0}.', at));
  }
  if (at === lot) reset();
  say('');
  if (own?.fate === 'won') tellBought(own.view);
  else notice('lead', t('Bid placed'), t('Lot {0}', at));
}

/** Ends the visitor's entry because the lot has closed. @param {Situation} now */
function closeEntry(now) {
  // If a bid was sent, the message about its outcome stays.
  const [outcome, about, pending] = [$('wrong').textContent ?? '', subject, unanswered];
  const minor = reviewed || readAmount(field.value, currency);
  reset();
  say(outcome, about);
  [unanswered, staysUntil] = [pending, performance.now() + readingTime];
  if (outcome) return;
  unsent = { minor, buys: isPurchase(minor, now), since: performance.now() };
  if (account.me) void readMine(undefined, () => {});
}

/** The visitor may have bid the amount in another browser, so this waits until their bids have been read again. */
function drawUnsent() {
  if (!unsent) return;
  // Without a login, the page cannot tell whether the visitor has bid or bought the lot.
  if (!account.me) return say(t('Bidding on this lot has closed.'));
  if (mine.readSince < unsent.since) return;
  const { minor, buys } = unsent;
  const wasBid = (mine.lots.get(lot)?.highest ?? 0) >= minor;
  const notBid = wasBid ? '' : t('Bidding on this lot has closed. The amount that you entered was not bid.');
  say((buys && rivalBought(board.views[lot])) || notBid);
}

/** @param {string} shown */
export function drawBid(shown) {
  // A login that has merely expired keeps its amount.
  const user = account.hasEnded ? owner : (account.me?.account ?? '');
  if (shown !== lot || (owner && user !== owner)) reset();
  [lot, owner] = [shown, user];
  if (account.me && resumed !== lot) resumeBid();
  drawOutcome();
  const now = situation();
  const isOffered = now.offered !== undefined;
  const isOver = !now.takesBids && !isPaused(lotOf(lot));
  if (isOver && isEditing() && !sending.has(lot)) closeEntry(now);
  drawUnsent();
  // Whatever happened to a later request, one of the winner's bids has counted.
  if (now.fate === 'won' && subject === lot && !unanswered) say('');
  // A message about an earlier phase is stale once the lot reopens or is offered to the visitor.
  const phase = `${now.takesBids} ${isOffered && now.view.end}`;
  if (phase !== $('bid').dataset.phase && (now.takesBids || isOffered)) say('');
  $('bid').dataset.phase = phase;
  if (account.hasEnded && !sending.has(lot)) reviewed = 0;
  if (reviewed && now.minimum > jumpFactor * reviewed && !sending.has(lot)) {
    say('');
    enterAmount(reviewed);
    reviewed = 0;
  }
  const confirms = isOffered || ((now.takesBids || sending.has(lot)) && reviewed > 0);
  $('confirm').hidden = !confirms;
  $('entry').hidden = confirms || !now.takesBids;
  buyNowDisplay.show(lot, $('entry').hidden);
  $('bid').hidden = !confirms && !now.takesBids && !$('wrong').textContent;
  if (now.offered !== undefined) drawOffer(now.offered);
  else if (confirms) drawConfirmation(now);
  else if (now.takesBids) drawEntry(now);
  else display.show();
}

field.oninput = (/** @type {Event} */ event) => {
  const { inputType, data } = /** @type {InputEvent} */ (event);
  if (replaces && inputType === 'insertText' && data) field.value = data;
  replaces = false;
  [typed, submitted, minimumWhenTyped] = [true, false, situation().minimum];
  say('');
  drawBid(lot);
};
field.onfocus = () => {
  replaces = true;
  field.select();
};
// WebKit undoes that selection when it places the caret. A second tap edits only an amount that was typed.
field.onpointerdown = () => void (replaces = !typed);
field.onclick = () => void (replaces && field.select());
field.onblur = () => {
  if (field.value.trim() === '') typed = false;
};
field.addEventListener('keydown', event => {
  if (/^(Arrow|Home|End)/.test(event.key)) replaces = false;
  if (event.key !== 'Enter') return;
  event.preventDefault();
  if (!event.repeat) void submit(event);
});
$('review').onclick = submit;
$('buy-now').onclick = reviewPurchase;
$('bid').onsubmit = event => event.preventDefault();
$('bid').onkeydown = (/** @type {KeyboardEvent} */ event) => !(event.repeat && event.key === 'Enter');
