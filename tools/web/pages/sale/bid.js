// Bidding: one tap for the amount that the button shows, an own amount or maximum, and a question where it is dear.
import { $, el, fill, input, set } from '../all/dom.js';
import { amount, api, board, currency, isPaused, isSealed, priceOf } from '../all/sale.js';
import { explain, gavel, logIn, verdictOf } from '../all/site.js';
import { number, readAmount, t } from '../all/words.js';
import { fateAt, mine, readMine, registered } from './mine.js';

/** So many times what would be enough are asked about, if the house does not ask sooner. */
const dear = 3;
/** Milliseconds from the eye to the finger. */
const reaction = 400;
const wide = matchMedia('(min-width: 900px)');
const own = /** @type {HTMLDetailsElement} */ ($('own'));

let lot = '';
/** Lots for which something is on its way. */
const sending = new Set();
/** What the button has meant lately: an amount, or 0 for something else. @type {{since: number, minor: number}[]} */
let offers = [];
/** The bid that is being asked about. @type {{minor: number, maximum: boolean} | undefined} */
let doubted;

const enough = () => board.lots[lot].kind === 'dutch' ? priceOf(board.views[lot]) : board.views[lot].enough;
const say = (/** @type {string} */ words) => void fill($('wrong'), words);

function reset() {
  doubted = undefined;
  input('amount').value = '';
  own.open = wide.matches;
  say('');
}

/** @param {any} error */
function whyNot(error) {
  if (error.message === 'a maximum can only be raised') return t('A maximum can only be raised.');
  if (verdictOf(error) === 'unavailable') return t('The house could not be reached, and the bid was not made.');
  if (['too_low', 'below_increment'].includes(verdictOf(error))) return t('That is too low: {0} is enough.', amount(error.body.lot.enough));
  return verdictOf(error) === 'limit_exceeded' && mine.limit ? t('That is beyond your limit of {0}.', amount(mine.limit)) : explain(error);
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
    if (verdict === 'outbid') tell(t('Your bid counts, but somebody’s maximum beats it.'));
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
  const looksDear = !meant && !isSealed(lot) && minor >= dear * enough() && minor > board.lots[lot].estimate_high;
  if (!looksDear && await send('bids', { amount: { minor, currency }, maximum, meant }) !== 'far_above') return;
  doubted = { minor, maximum };
  say('');
  drawBid(lot);
  $('no').focus();
}

/** @param {boolean} maximum */
function bidTyped(maximum) {
  const minor = readAmount(input('amount').value, currency);
  if (minor > 0) return bid(minor, maximum && !isSealed(lot));
  say(t('Write an amount such as {0}.', amount(enough())));
  input('amount').focus();
}

function typeAmount() {
  doubted = undefined;
  own.open = true;
  drawBid(lot);
  input('amount').focus();
}

/** Bids what the button showed when the visitor decided: if the price has moved since, that is too low, and harmless. */
function tap() {
  const { minor } = offers.filter(offer => offer.since < performance.now() - reaction).at(-1) ?? offers[0];
  if (minor) void bid(minor, false, true);
}

/** @param {string} question @param {string} yes @param {() => unknown} onYes @param {string} no @param {() => unknown} onNo */
function drawQuestion(question, yes, onYes, no, onNo) {
  fill($('question'), question);
  fill($('yes'), yes).onclick = onYes;
  fill($('no'), no).onclick = onNo;
}

/** @param {string} shown */
export function drawBid(shown) {
  if (shown !== lot) {
    reset();
    offers = [];
  }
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
  const asks = fate === 'offered' || (takesBids && Boolean(doubted));
  $('bid').hidden = !takesBids && !asks && !$('wrong').textContent;
  $('dear').hidden = !asks;
  $('next').hidden = asks || !takesBids;
  own.hidden = !takesBids || kind === 'dutch';
  if (fate === 'offered') {
    drawQuestion(t('The house offers you this lot for {0}.', amount(view.price.minor)),
      t('Accept'), () => send('respond', { takes: true }), t('Decline'), () => send('respond', { takes: false }));
  } else if (doubted) {
    const { minor, maximum } = doubted;
    drawQuestion(t('{0} is {1} times what would be enough. Is that what you mean?', amount(minor), number(Math.floor(minor / enough()))),
      maximum ? t('Up to {0}', amount(minor)) : t('Bid {0}', amount(minor)), () => bid(minor, maximum, true), t('Change it'), typeAmount);
  }

  // Who leads is never offered a bid against herself.
  const holds = fate === 'leads' || fate === 'waits';
  const byTyping = holds || view.state === 'planned' || isSealed(lot);
  const minor = enough();
  const invitation = isSealed(lot) ? t('Make a sealed bid') : holds ? t('Raise your maximum') : t('Leave a maximum');
  fill($('next'), ...sending.has(lot) ? [t('On its way')] : byTyping ? [invitation] : [kind === 'dutch' ? t('Buy for') : t('Bid'), ' ', el('span.fig', amount(minor))]);
  const offered = byTyping || sending.has(lot) ? 0 : minor;
  if (offers.at(-1)?.minor !== offered) offers = [...offers.slice(-50), { since: performance.now(), minor: offered }];
  set($('next'), { class: holds ? 'big' : 'main', onclick: !byTyping ? tap : () => own.open && input('amount').value ? bidTyped(true) : typeAmount() });
  $('bid').classList.toggle('leads', byTyping);
  $('exact').hidden = byTyping;
  const highest = mine.lots.get(lot)?.highest ?? 0;
  fill($('least'), holds && !isSealed(lot) && highest >= minor ? t('Your amount, more than {0}', amount(highest)) : t('Your amount, {0} or more', amount(minor)));
  fill($('max'), isSealed(lot) ? t('Bid this now') : t('Bid up to this'));
  fill($('hint'), isSealed(lot) ? t('Nobody sees it before the end. Your last bid counts.') : t('“Up to” stays secret and bids for you, one step at a time.'));
}

$('bid').onkeydown = key => !(key.repeat && key.key === 'Enter');
$('exact').onclick = () => bidTyped(false);
$('max').onclick = () => bidTyped(true);
$('bid').onsubmit = event => {
  event.preventDefault();
  void bidTyped(true);
};
wide.onchange = () => own.open = wide.matches;
