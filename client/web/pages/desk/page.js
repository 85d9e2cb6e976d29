// The clerk's desk of a live sale. Each key declares the state that it depends on. The desk refuses the key if the clerk
// had no time to read that state, and the request names it, so that the sale refuses it after a later change.
import { withSeen } from '../all/changes.js';
import { saleUrl } from '../all/config.js';
import { Display } from '../all/display.js';
import { $, el, field, fill, set } from '../all/dom.js';
import { askAboutDoubts } from '../all/doubts.js';
import { homeLink, setTitle } from '../all/frame.js';
import { hasEnded, isKnockedDown } from '../all/lots.js';
import { PaddleNames } from '../all/paddles.js';
import { picturesOf, show } from '../all/photos.js';
import { putLot } from '../all/put_lot.js';
import { correctResult } from '../all/result_dialog.js';
import {
  amount,
  api,
  atTheDesk,
  bidderOf,
  board,
  currency,
  drawDelay,
  estimateOf,
  follow,
  id,
  reserveOf,
  timeLeft,
  watch,
} from '../all/sale.js';
import { accountButton, loggedIn } from '../all/login.js';
import { account, ask, complain, explain, gavel, isStaff, notice, recognise, verdictOf } from '../all/site.js';
import { checkBid } from '../all/slips.js';
import { renewEndedLogin } from '../all/unsaved.js';
import { walkInRegistration } from '../all/walk_ins.js';
import { priceIn, t, time, translatePage } from '../all/words.js';
import { KeyRefusal } from './refusal.js';
import { stepInWords, Steps, summaryOf } from './steps.js';

/** @import { Body, Exact, Post, PostPath, SalePath } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

askAboutDoubts();

const isClerk = () => isStaff() || Boolean(account.me?.profile.clerk);
/**
 * The house's book of a lot, and how the lot stood when it was read.
 * @type {Map<string, {as: string, bids: Api['Offer'][]}>}
 */
const books = new Map();
const paddles = new PaddleNames(api);
/** The paddles whose names were requested. @type {Set<number>} */
const lookedUp = new Set();
/** The reserve of the lot on the desk, and the lot and catalogue that it was read for. */
let reserve = { as: '', minor: 0 };
/** A walk-in whose purchase was refused keeps their record for the next attempt. */
let registerWalkIn = walkInRegistration(api);
let queue = Promise.resolve();
/** After this many milliseconds without a response, the clerk may think that a key did nothing. */
const slowAfter = 1000;
/** When the latest slow request ended, by `performance.now`. */
let slowUntil = 0;
/** The latest key that the desk acted on. */
let previous = { key: '', hasFailed: false };
const steps = new Steps(draw);
/** The states that a key can depend on. `draw` says what each consists of. */
const states = {
  price: new Display(),
  lot: new Display(),
  calls: new Display(),
  result: new Display(),
  step: steps.display,
};
/** @type {Record<string, Display>} */
const dependsOn = {
  floor: states.price,
  telephone: states.price,
  hammer: states.price,
  pass: states.price,
  under: states.price,
  open: states.price,
  going: states.calls,
  ask: states.lot,
  jump: states.lot,
  resume: states.lot,
  correct: states.result,
  undo: states.step,
};
const refusal = new KeyRefusal(steps);

const checkAmounts = () => t('The lot has just changed. Check the amounts and press the key again.');

/** Says how the lot stands now. */
function describeChange() {
  const { lot, step } = steps.view;
  return [
    t('The lot has just changed.'),
    lot?.bids && t('Highest bid: {0}.', `${amount(lot.price.minor)}${lot.leader ? `, ${holderOf(lot.leader)}` : ''}`),
    step && t('Latest step: {0}.', stepInWords(step)),
  ]
    .filter(Boolean)
    .join(' ');
}

/** A refusal because the lot was no longer as the clerk saw it. */
class Outdated extends Error {
  constructor() {
    super(describeChange());
  }
}

/** Returns the lot's latest bids that are not void, newest first. @param {Api['LotView']} view */
async function latestBids(view) {
  /** @type {Api['Offer'][]} */
  const valid = [];
  for (let from = Math.max(1, view.bids - 10); from;) {
    /** @type {Api['Bids']} */
    const page = await gavel.get(`${api}/lots/${view.number}/book`, { from });
    valid.push(...page.bids.filter(bid => !page.voided.includes(bid.ordinal)));
    from = page.next;
  }
  return valid.reverse();
}

/** @param {Api['LotView']} view */
function bookOf(view) {
  const as = `${view.state} ${view.bids} ${view.price.minor} ${board.sale.live} ${steps.swaps}`;
  if (isClerk() && books.get(view.number)?.as !== as) {
    const book = { as, bids: books.get(view.number)?.bids ?? [] };
    books.set(view.number, book);
    latestBids(view)
      .then(bids => (book.bids = bids), complain)
      .then(draw);
  }
  return (isClerk() && books.get(view.number)?.bids) || [];
}

/** @param {Api['LotView']} view */
function reserveAmount(view) {
  if (!isClerk() || view.reserve === 'none') return 0;
  const as = `${view.number} ${board.sale.edition}`;
  if (reserve.as !== as) {
    const read = (reserve = { as, minor: 0 });
    gavel
      .get(`${api}/catalogue`, { lot: view.number, alone: true })
      .then(({ lots }) => (read.minor = lots[0].terms.reserve), complain)
      .then(draw);
  }
  return reserve.minor;
}

/** @param {number} paddle */
function holderOf(paddle) {
  if (!isClerk() || !paddle) return bidderOf(paddle);
  if (!paddles.names.has(paddle) && !lookedUp.has(paddle)) void paddles.refresh().then(draw);
  lookedUp.add(paddle);
  return [bidderOf(paddle), paddles.names.get(paddle)].filter(Boolean).join(', ');
}

/** Shows that a slow request is still in flight. @type {Post} */
async function send(path, fields) {
  const sent = performance.now();
  const timer = setTimeout(() => notice('watch', t('Sending…'), t('Do not press the key again.')), slowAfter);
  try {
    return await gavel.command(path, fields);
  } finally {
    clearTimeout(timer);
    if (performance.now() - sent > slowAfter) slowUntil = performance.now();
    if ($('notice').textContent?.startsWith(t('Sending…'))) fill($('notice'));
  }
}

const outdatedCodes = ['bid_arrived', 'edit_conflict', 'lot_not_on_desk', 'lot_on_desk', 'undo_outdated'];

/**
 * The result of the clerk's own key needs no reading time, unless something else has happened since.
 * @param {Api['LotView']} lot from the response @param {boolean} isExpected @param {boolean} isCall
 */
function markOwnResult(lot, isExpected, isCall) {
  const { live, last } = atTheDesk();
  const shown = live ?? board.views[lot.number];
  if (summaryOf(shown) !== summaryOf(lot) || isPaused(live)) return;
  states.lot.markExpected();
  if (shown.calls === lot.calls && (isCall || !lot.calls)) states.calls.markExpected();
  if (isExpected) states.price.markExpected();
  if (isExpected && last?.number === lot.number) states.result.markExpected();
}

/**
 * @template {string} Path @template {Body<Path>} Given
 * @param {PostPath<Path>} path @param {Exact<Given, Body<Path>>} fields
 * @param {(step: Api['ClerkStep']) => boolean} [foresees] whether the clerk can foresee this as the latest step
 * @param {(result: Api['LotView']) => boolean} [isExpected] the same for the lot
 */
async function tell(path, fields, foresees, isExpected) {
  const [before, stepBefore] = [{ ...board.views }, steps.view.step?.id];
  const { lot, verdict } = /** @type {Partial<Api['BidReply']>} */ (
    await send(path, fields).catch(async error => {
      steps.follow();
      if (!steps.areNamed || !outdatedCodes.includes(error.code)) throw error;
      await steps.settled;
      // Undo also fails if staff have corrected the result, which is no step.
      throw error.code === 'undo_outdated' && steps.view.step?.id === stepBefore ? error : new Outdated();
    })
  );
  steps.follow(step => step.lot === lot?.number && Boolean(foresees?.(step)));
  // The next key may come sooner than the board's news of this one.
  if (lot && board.views[lot.number] === before[lot.number]) board.views[lot.number] = lot;
  if (verdict === 'outbid') {
    notice('out', t('Outbid by an earlier maximum bid'));
    refusal.adopt();
  } else if (watch.connected) fill($('notice'));
  draw();
  if (lot) markOwnResult(lot, Boolean(isExpected?.(lot)), Object(fields).call === 'going');
}

/** @param {Api['ClerkStep']['kind']} kind @returns {(step: Api['ClerkStep']) => boolean} */
const isStep = kind => step => step.kind === kind;

/** Names the high bid that the clerk sees. @param {Api['LotView']} view */
async function asSeen(view) {
  const leading = await steps.leadingOf(view);
  if (leading === null) throw new Outdated();
  return { bids: view.bids, amount: view.price.minor, leading };
}

/** @param {'going' | 'pass' | 'hammer'} call @param {Api['LotView']} view @param {number} [calls] */
const callAt = async (call, view, calls) =>
  tell(
    `${api}/desk`,
    { call, lot: view.number, calls, ...(await asSeen(view)) },
    step =>
      step.kind === (call === 'hammer' ? 'sale' : call) && (calls === undefined || steps.view.lot?.calls === calls + 1),
    hasEnded,
  );

/** The step before this one has not been on the screen, so it is never foreseen. */
async function undo() {
  const { step } = steps.view;
  if (steps.areNamed && !step) throw steps.failure ?? new Error(t('There is nothing to undo.'));
  const buyer = step?.kind === 'sale' && board.views[step.lot].leader;
  await tell(`${api}/desk`, { call: 'undo', step: step?.id });
  // The clerk may have to sell the lot to this buyer again, so that notice stays until the next step.
  if (buyer) {
    notice('watch', t('Undone'), `${stepInWords(step)}: ${amount(step.amount)}, ${holderOf(buyer)}`);
    refusal.adopt();
  } else if (step) notice('lead', t('Undone'), stepInWords(step));
}

/** @param {string | undefined} lot empty for the whole sale */
const resume = lot =>
  withSeen(
    paused => tell(`${api}/intervene`, { lot, action: 'resume', reason: 'resumed by the clerk', paused }),
    board.sale.paused || steps.view.paused,
  );

/** @param {Api['Offer']['via']} via @param {Api['LotView']} view */
const bidFrom = (via, view) =>
  tell(
    `${api}/lots/${view.number}/bids`,
    { bidder: '', via, amount: { minor: view.enough, currency }, meant: true },
    step => step.kind === `${via}_bid` && step.amount === view.enough,
    result => result.leader === 0 && result.price.minor === view.enough,
  );

const reasonField = (/** @type {string} */ label, required = true) =>
  field(label, { name: 'reason', autocomplete: 'off', required: required && '' });

/**
 * An admin can open a lot below its start price. That is a correction of the lot, so it needs a reason.
 * @param {Api['LotView']} view
 */
function askAnother(view) {
  const mayLower = isStaff() && view.bids === 0;
  const seen = steps.view.step?.id;
  return ask(
    t('Set the asking price'),
    [
      field(currency, { name: 'typed', inputmode: 'decimal', autocomplete: 'off' }),
      mayLower && reasonField(t('Reason, if this is below the start price'), false),
    ],
    t('Confirm'),
    async ({ typed, reason }) => {
      const price = priceIn(typed, currency);
      if (steps.view.step?.kind === 'asking_price' && steps.view.step.id !== seen) throw new Outdated();
      if (view.bids && price.minor <= view.price.minor)
        throw new Error(t('The asking price must be above the highest bid, {0}.', amount(view.price.minor)));
      await checkBid({ terms: board.lots[view.number], view }, price.minor, board.sale.terms.factor);
      if (!isStaff() && !view.bids && price.minor < board.lots[view.number].start_price.minor)
        throw new Error(t('Only an admin can open a lot below its start price.'));
      if (mayLower && price.minor < board.lots[view.number].start_price.minor) {
        if (!reason.trim()) throw new Error(t('Give a reason for opening below the start price.'));
        await putLot(api, view.number, lot => ({ ...lot, start_price: price }), reason);
        // Undo cannot reverse that correction, so it becomes no step unless it also replaces an asking price.
        if (view.enough === view.price.minor) return;
      }
      await tell(
        `${api}/desk`,
        { call: 'ask', lot: view.number, amount: price.minor },
        step => step.kind === 'asking_price' && step.amount === price.minor,
        result => result.bids === view.bids,
      );
    },
  );
}

/** The fields in which the clerk says who on the floor has bought the lot. */
function buyerFields() {
  const number = field(t('Paddle number'), {
    name: 'paddle',
    inputmode: 'numeric',
    pattern: '[0-9]{1,9}',
    autocomplete: 'off',
    required: false,
  });
  return [
    number,
    paddles.lineFor(number),
    field(t('Name, if the buyer is not registered'), { name: 'name', autocomplete: 'off', required: false }),
  ];
}

/** Returns the paddle from these fields, and registers a walk-in. @param {Record<string, string>} values */
async function buyerIn(values) {
  const name = values.name.trim();
  const paddle = Number(values.paddle);
  if (!name && !paddle) throw new Error(t('Enter a paddle number or a name.'));
  return name ? registerWalkIn({ details: { name } }, paddle) : paddle;
}

/**
 * Stops the bidding, and asks for the floor's paddle and the reason for selling below the reserve. The dialog opens at
 * once, so that no typed key is lost. If the clerk cancels it, the lot stays knocked down and keeps its reserve.
 * @param {Api['LotView']} view
 */
async function askAndSell(view) {
  const [lot, price, isBelow] = [view.number, view.price.minor, view.reserve === 'not_met'];
  const knocked = asSeen(view).then(async seen => {
    await tell(`${api}/lots/${lot}/knock-down`, seen, isStep('knock_down'), isKnockedDown);
    return seen;
  });
  const answer = ask(
    isBelow ? t('Sell for {0}, below the reserve', amount(price)) : t('Sold to the floor for {0}', amount(price)),
    [isBelow && reasonField(t('Reason (bidders can see it)')), ...(view.leader ? [] : buyerFields())],
    t('Confirm'),
    async values => {
      const seen = await knocked;
      const paddle = view.leader ? 0 : await buyerIn(values);
      const isOneRequest = seen.leading !== undefined;
      if (isBelow && !isOneRequest)
        await putLot(api, lot, one => ({ ...one, reserve: price > one.start_price.minor ? price : 0 }), values.reason);
      const below_reserve = isOneRequest ? values.reason : undefined;
      await tell(`${api}/desk`, { call: 'hammer', lot, ...seen, paddle, below_reserve }, isStep('sale'), hasEnded);
      registerWalkIn = walkInRegistration(api);
    },
  );
  try {
    await knocked;
  } catch (error) {
    document.querySelector('dialog')?.close();
    throw error;
  }
  return answer;
}

/** @param {Api['LotView']} view */
const hammer = view => (view.leader || view.reserve === 'not_met' ? callAt('hammer', view) : askAndSell(view));

const jump = () =>
  ask(t('Go to a lot'), [field(t('Lot number'), { name: 'lot', autocomplete: 'off' })], t('Confirm'), ({ lot }) =>
    tell(`${api}/desk`, { call: 'next', lot: lot.trim() }, isStep('opening')),
  );

/** @param {Api['LotView'] | undefined} live */
const isPaused = live => board.sale.paused > 0 || (live?.state === 'paused' && !isKnockedDown(live));

/** The main key resumes, opens the next lot, or records a floor bid. @param {string} key */
function actionOf(key) {
  const { live } = atTheDesk();
  return key !== 'floor' ? key : isPaused(live) ? 'resume' : live ? key : 'open';
}

/**
 * What each key does now; nothing if it is of no use.
 * @returns {Record<string, (() => Promise<unknown>) | undefined | false>}
 */
function actions() {
  const { live, last, next } = atTheDesk();
  if (!isClerk()) return {};
  if (isPaused(live)) return { resume: () => resume(board.sale.paused ? '' : live?.number) };
  const correct = last?.state === 'sold' && (() => correctResult(api, last));
  if (!live)
    return {
      open: next.length > 0 && (() => tell(`${api}/desk`, { call: 'next', lot: next[0].number }, isStep('opening'))),
      jump: next.length > 0 && jump,
      correct,
      undo,
    };
  const endings = {
    hammer: live.bids > 0 && (() => hammer(live)),
    pass: () => callAt('pass', live),
    undo,
    under: isStaff() && live.bids > 0 && live.reserve === 'not_met' && (() => askAndSell(live)),
    correct,
  };
  if (isKnockedDown(live)) return endings;
  return {
    ...endings,
    floor: () => bidFrom('floor', live),
    telephone: () => bidFrom('telephone', live),
    ask: () => askAnother(live),
    going: live.calls < 2 && (() => withSeen(calls => callAt('going', live, calls), live.calls)),
  };
}

/** @param {Api['LotView']} view */
function drawLot(view) {
  const isOver = hasEnded(view) || isKnockedDown(view);
  const figure = hasEnded(view) && view.state !== 'sold' ? '' : amount(isOver ? view.price.minor : view.enough);
  const ways = { online: t('online'), absentee: t('absentee'), floor: t('floor'), telephone: t('telephone') };
  fill($('count'), t('{0} of {1}', board.order.indexOf(view.number) + 1, board.order.length));
  fill($('no'), view.number);
  fill($('title'), board.lots[view.number].title);
  fill(
    $('estimate'),
    estimateOf(view.number),
    '\u2002',
    reserveAmount(view) > 0 && `${t('Reserve')} ${amount(reserveAmount(view))}\u2002`,
    reserveOf(view) && el(view.reserve === 'met' ? 'span.st.lead' : 'span.st.watch', reserveOf(view)),
  );
  show($('picture'), picturesOf(id, board.lots[view.number])[0]);
  fill($('what'), isOver ? timeLeft(view) : t('Asking price'));
  set(fill($('asking'), figure), { '--n': figure.length || 1 });
  fill($('have'), view.bids > 0 && amount(view.price.minor));
  const waiting = view.state === 'planned' && bookOf(view).length;
  fill($('who'), view.bids || view.leader ? holderOf(view.leader) : waiting ? t('Bids: {0}', waiting) : t('No bids'));
  fill($('call'), timeLeft(view));
  fill(
    $('bids'),
    ...bookOf(view)
      .slice(0, 5)
      .map(bid =>
        el(
          'li',
          el('span.fig', bid.amount > 0 && amount(bid.amount)),
          el('span', bidderOf(bid.paddle)),
          el('span.quiet', ways[bid.via], bid.maximum && `, ${t('maximum bid')}`),
        ),
      ),
  );
}

function draw() {
  const { live, last, next } = atTheDesk();
  const shown = live ?? last ?? next.at(0);
  // Every page receives the bids on the live lot.
  watch.follow(next.slice(0, 3).map(view => view.number));
  drawDelay();
  fill($('sale'), board.sale.terms.title);
  fill($('me'), accountButton());
  fill($('sold'), amount(board.sale.hammer));
  fill($('clock'), time(watch.now()));
  if (shown) drawLot(shown);
  else fill($('title'), t('This sale has no live lots to open.'));
  fill(
    $('next'),
    ...next
      .slice(0, 3)
      .map(view =>
        el(
          'li',
          el('span.fig', view.number),
          el('span.serif', board.lots[view.number].title),
          el('span.small', bookOf(view).length > 0 && t('Bids: {0}', bookOf(view).length)),
        ),
      ),
  );
  fill(
    $('main'),
    isPaused(live)
      ? t('Resume')
      : live
        ? isKnockedDown(live)
          ? t('Knocked down')
          : t('Floor bid {0}', amount(live.enough))
        : t('Open lot {0}', next.at(0)?.number ?? ''),
  );
  fill($('calls'), live?.calls ? t('Going twice') : t('Going once'));
  $('hammer').classList.toggle('due', Boolean(live?.calls && live.bids));
  fill($('step'), steps.view.step && stepInWords(steps.view.step));
  states.price.show(live ? summaryOf(live) : next.at(0)?.number, board.sale.paused > 0, steps.swaps);
  states.lot.show(live?.number, isPaused(live), board.sale.paused, isPaused(live) && steps.view.paused);
  states.calls.show(live?.number, live?.calls);
  states.result.show(last?.number, last?.state, last?.leader, last?.price.minor);
  refusal.update();
  const possible = actions();
  for (const key of keys) key.disabled = !possible[actionOf(key.id)];
}

/**
 * Runs the keys in the order in which they were pressed. A key that had to wait is dropped, because it was probably
 * pressed again when nothing happened.
 * @param {string} key @param {UIEvent} event
 */
function press(key, event) {
  const [price, pressed] = [states.price.shown, performance.now()];
  // A second Enter, meant for a dialog, must not press the button that had the focus before it.
  if ((event.type === 'keydown' || event.detail > 0) && document.activeElement instanceof HTMLElement)
    document.activeElement.blur();
  queue = queue
    .then(async () => {
      if (key === 'undo') await steps.settled;
      if (performance.now() - pressed > slowAfter || (key === previous.key && pressed < slowUntil)) {
        const why = t('The server was still recording the previous key. Check the lot before you continue.');
        // The error of the previous key must stay on the screen.
        if (previous.hasFailed) return;
        notice('out', t('Key ignored'), why);
        return refusal.adopt();
      }
      if (!isClerk()) return;
      const action = actionOf(key);
      const state = dependsOn[action];
      // The clerk may press a key before their previous one shows, unless it would record an amount that they never saw.
      const isAsSeen =
        state.wasSeenBefore(event) && (state !== states.price || action === 'open' || state.shown === price);
      if (!isAsSeen) return refusal.tell(state === states.price ? checkAmounts : describeChange);
      const act = actions()[action];
      if (!act) return;
      previous = { key, hasFailed: true };
      refusal.clear();
      await act();
      previous.hasFailed = false;
    })
    .catch(error => {
      if (error instanceof Outdated) return refusal.tell(describeChange);
      if (['too_low', 'below_increment'].includes(verdictOf(error))) return refusal.tell(checkAmounts);
      complain(error);
      refusal.adopt();
    });
}

const keys = [.../** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('[data-key]'))];
for (const key of keys) key.onclick = event => press(key.id, event);
addEventListener('keydown', event => {
  // N opens the next lot, as it does at a terminal. Unlike Space, it never bids or resumes.
  const opensNext = event.key.toLowerCase() === 'n' && board.sale && !board.sale.paused && !atTheDesk().live;
  const key = keys.find(one => one.dataset.key === (opensNext ? ' ' : event.key.toLowerCase()));
  if (!key || document.querySelector('dialog[open]') || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  if (!event.repeat) press(key.id, event);
});
translatePage();
setTitle(t('Clerk’s desk'));
$('sale').before(homeLink());
set($('hall'), { href: `${saleUrl(id)}/hall` });

account.onchange = () => {
  if (isClerk()) {
    fill($('notice'));
    void steps.refresh();
  } else if (account.hasEnded)
    notice('out', t('Your login has ended.'), t('To use the clerk’s desk, log in as a clerk or an admin.'));
  else if (account.me?.totp_missing)
    notice('out', t('Two-step login is required for staff.'), t('Set it up in your account.'));
  else notice('out', t('To use the clerk’s desk, log in as a clerk or an admin.'));
  draw();
};
// Without a sign of the clerk the lot pauses. News drives it too, for a hidden tab's timers hardly run.
let signed = 0;
follow(changes => {
  draw();
  if (!isClerk()) return;
  const isDue = watch.now() - signed >= Math.min(5000, board.sale.terms.patience / 3 || Infinity);
  if (isDue || changes?.views || changes?.notes) void steps.refresh();
  if (!isDue) return;
  signed = watch.now();
  gavel.command(`${api}/desk`, { call: 'here' }).catch(explain);
});
// The first drawing changes nothing that the clerk has read.
for (const state of [states.lot, states.calls, states.result]) state.markExpected();
renewEndedLogin({ always: true });
await recognise();
await loggedIn();
