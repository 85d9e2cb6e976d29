// Bidding: one tap for the amount that the button shows, an own amount or maximum, and a question where it is dear.
import { Display, reactionTime } from '../all/display.js';
import { $, el, fill, input, set } from '../all/dom.js';
import { amount, api, board, currency, isPaused, isSealed, now, priceOf } from '../all/sale.js';
import { explain, gavel, logIn, verdictOf } from '../all/site.js';
import { number, readAmount, t } from '../all/words.js';
import { fateAt, mine, offeredPrice, readMine, registered } from './mine.js';

/** So many times what would be enough are asked about, if the house does not ask sooner. */
const dear = 3;
const wide = matchMedia('(min-width: 900px)');
const own = /** @type {HTMLDetailsElement} */ ($('own'));

let lot = '';
/** Lots for which something is on its way. */
const sending = new Set();
/** The main button, or the question that takes its place. */
const display = new Display();
/** The bid that waits for confirmation, and the minimum bid at that time. @type {{minor: number, maximum: boolean, least: number} | undefined} */
let doubted;

const enough = () => board.lots[lot].kind === 'dutch' ? priceOf(board.views[lot]) : board.views[lot].enough;
const buysNow = (/** @type {number} */ minor) => board.lots[lot].buy_now > 0 && minor >= board.lots[lot].buy_now;
const say = (/** @type {string} */ words) => void fill($('wrong'), words);

function reset() {
  doubted = undefined;
  input('amount').value = '';
  own.open = wide.matches;
  say('');
}

/** @param {any} error */
function whyNot(error) {
  if (error.message === 'a maximum can only be raised') return t('You can raise your maximum bid, but you cannot lower it.');
  if (verdictOf(error) === 'unavailable') return t('Your bid was not placed because the service is unavailable. Try again in a moment.');
  if (['too_low', 'below_increment'].includes(verdictOf(error))) return t('Your bid is too low. The minimum bid is {0}.', amount(error.body.lot.enough));
  return verdictOf(error) === 'limit_exceeded' && mine.limit ? t('This bid would exceed your bidding limit of {0}. Ask the auction house to raise it.', amount(mine.limit)) : explain(error);
}

/** The visitor may have gone on to another lot when the answer comes. @param {string} what @param {object} fields @returns the verdict */
async function send(what, fields) {
  if (sending.has(lot)) return '';
  const at = lot;
  const tell = (/** @type {string} */ words) => say(at === lot ? words : `${t('Lot {0}', at)}: ${words}`);
  sending.add(at);
  say('');
  drawBid(lot);
  try {
    const { verdict } = await gavel.command(`${api}/lots/${at}/${what}`, fields);
    if (at === lot) reset();
    if (verdict === 'outbid') tell(t('Your bid was placed, but an earlier maximum bid has outbid you.'));
    await readMine();
    return verdict;
  } catch (error) {
    if (verdictOf(error) === 'limit_exceeded') await readMine();
    tell(whyNot(error));
    if (verdictOf(error) === 'unknown') void readMine();
    if (verdictOf(error) === 'no_session') void logIn().then(done => done && say(''));
    return at === lot ? verdictOf(error) : '';
  } finally {
    sending.delete(at);
    drawBid(lot);
  }
}

/** @param {number} minor @param {boolean} maximum @param {boolean} [meant] */
async function bid(minor, maximum, meant = false) {
  if (!await registered()) return;
  doubted = undefined;
  const { kind, estimate_high: estimate } = board.lots[lot];
  const looksDear = kind === 'english' && minor >= dear * enough() && minor > estimate;
  const asksFirst = !meant && (looksDear || buysNow(minor));
  if (!asksFirst && await send('bids', { amount: { minor, currency }, maximum, meant }) !== 'far_above') return;
  doubted = { minor, maximum, least: enough() };
  say('');
  drawBid(lot);
  $('no').focus();
}

/** @param {boolean} maximum */
function bidTyped(maximum) {
  const minor = readAmount(input('amount').value, currency);
  if (minor > 0) return bid(minor, maximum && !isSealed(lot));
  say(t('Enter an amount such as {0}.', amount(enough())));
  input('amount').focus();
}

function typeAmount() {
  doubted = undefined;
  own.open = true;
  drawBid(lot);
  input('amount').focus();
}

/** Returns a click handler that acts only if the visitor had time to read the button. @param {() => unknown} act */
const ifSeen = act => (/** @type {MouseEvent} */ event) => !mine.paddle || display.wasSeenBefore(event) ? act()
  : say(t('This button has just changed, so nothing was sent. Check the amount and try again.'));

/** A Dutch lot sells at its current price, which is at most the one that the visitor read. */
const buyDutch = () => bid(priceOf(board.views[lot], now() - reactionTime), false);

/** @param {string} question @param {string} yes @param {() => unknown} onYes @param {string} no @param {(event: MouseEvent) => unknown} onNo */
function drawQuestion(question, yes, onYes, no, onNo) {
  display.show(lot, location.hash, question);
  fill($('question'), question);
  fill($('yes'), yes).onclick = ifSeen(onYes);
  fill($('no'), no).onclick = onNo;
}

/** @param {number} price */
function drawOffer(price) {
  drawQuestion(t('The auction house offers you this lot for {0}.', amount(price)),
    t('Accept'), () => send('respond', { takes: true }), t('Decline'), ifSeen(() => send('respond', { takes: false })));
}

/** @param {NonNullable<typeof doubted>} doubt */
function drawDoubt({ minor, maximum, least }) {
  const price = amount(board.lots[lot].buy_now);
  const [question, yes] = !buysNow(minor)
    ? [t('{0} is {1} times the minimum bid. Place this bid?', amount(minor), number(Math.floor(minor / Math.max(1, least)))),
      maximum ? t('Bid up to {0}', amount(minor)) : t('Bid {0}', amount(minor))]
    : [board.views[lot].state === 'planned'
      ? t('{0} reaches the buy-now price. If your bid is the first to do so, you buy this lot for {1} when it opens.', amount(minor), price)
      : t('{0} reaches the buy-now price. You buy this lot immediately for {1}.', amount(minor), price), t('Buy for {0}', price)];
  drawQuestion(question, yes, () => bid(minor, maximum, true), t('Change amount'), typeAmount);
}

/**
 * The main button's label and action. A typed amount takes precedence over the minimum bid.
 * @param {boolean} holds the visitor has a bid that still stands @param {boolean} byTyping the button offers no amount of its own
 * @returns {{words: string, minor?: number, onclick: (event: MouseEvent) => unknown}}
 */
function mainButton(holds, byTyping) {
  const typed = input('amount').value.trim();
  if (sending.has(lot)) return { words: t('Sending…'), onclick: () => {} };
  if (board.lots[lot].kind === 'dutch' && !byTyping) return { words: t('Buy for'), minor: enough(), onclick: ifSeen(buyDutch) };
  if (typed) {
    const minor = readAmount(typed, currency) || undefined;
    return { words: !minor ? t('Check your amount') : isSealed(lot) ? t('Bid') : t('Bid up to'), minor, onclick: () => bidTyped(true) };
  }
  if (byTyping) return { words: isSealed(lot) ? t('Place a sealed bid') : holds ? t('Raise your maximum bid') : t('Leave a maximum bid'), onclick: typeAmount };
  const minor = Math.max(1, enough());
  return { words: t('Bid'), minor, onclick: ifSeen(() => bid(minor, false)) };
}

/** @param {string} shown */
export function drawBid(shown) {
  if (shown !== lot) reset();
  lot = shown;
  const view = board.views[lot];
  const { kind } = board.lots[lot];
  // The board may not have the own bid yet.
  const known = mine.lots.get(lot)?.view;
  const fate = fateAt(known && known.bids > view.bids ? known : view);
  const takesBids = view.state === 'open' ? !isPaused(view) : view.state === 'planned' && kind === 'english';
  // What was said of an open lot is over once it is offered or opens again.
  const phase = `${takesBids} ${fate === 'offered'}`;
  if (phase !== $('bid').dataset.phase && (takesBids || fate === 'offered')) say('');
  $('bid').dataset.phase = phase;
  const offered = offeredPrice(view);
  const asks = offered !== undefined || (takesBids && Boolean(doubted));
  $('bid').hidden = !takesBids && !asks && !$('wrong').textContent;
  $('dear').hidden = !asks;
  $('next').hidden = asks || !takesBids;
  own.hidden = !takesBids || kind === 'dutch';

  // Who leads is never offered a bid against herself.
  const holds = fate === 'leads' || fate === 'waits';
  const byTyping = holds || view.state === 'planned' || isSealed(lot);
  const minor = enough();
  const main = mainButton(holds, byTyping);
  fill($('next'), main.words, ...main.minor ? [' ', el('span.fig', amount(main.minor))] : []);
  set($('next'), { class: holds && !main.minor ? 'big' : 'main', onclick: main.onclick });
  if (offered !== undefined) drawOffer(offered);
  else if (asks && doubted) drawDoubt(doubted);
  // The falling price of a Dutch lot does not count as a change, but a new start does.
  else display.show(lot, location.hash, mine.paddle, takesBids, main.words, kind === 'dutch' ? view.start : main.minor);
  $('bid').classList.toggle('leads', byTyping);
  $('exact').hidden = byTyping;
  const highest = mine.lots.get(lot)?.highest ?? 0;
  fill($('least'), holds && !isSealed(lot) && highest >= minor ? t('Your bid (more than {0})', amount(highest)) : t('Your bid ({0} or more)', amount(minor)));
  fill($('max'), isSealed(lot) ? t('Bid this amount') : t('Set maximum bid'));
  fill($('hint'), isSealed(lot) ? t('Other bidders cannot see your bid while the lot is open. A new bid replaces your previous one.') : t('With a maximum bid, we bid for you, only as much as you need to stay ahead.'));
}

$('bid').onkeydown = key => !(key.repeat && key.key === 'Enter');
$('amount').oninput = () => drawBid(lot);
$('exact').onclick = () => bidTyped(false);
$('max').onclick = () => bidTyped(true);
$('bid').onsubmit = event => {
  event.preventDefault();
  void bidTyped(true);
};
wide.onchange = () => own.open = wide.matches;
