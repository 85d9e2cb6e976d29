// What every page has: the house, who is logged in, dialogs, and the line that tells of the connection.
import { Gavel, Refusal } from '../../../../client/js/src/gavel.js';
import { config } from './config.js';
import { reactionTime } from './display.js';
import { $, button, el, fill, set } from './dom.js';
import { t, wordsFor } from './words.js';

/** @import { AskingGavel, Client, Exact, GetPath, GetReply, Query } from './api.js' */
/** @import { Api } from './words.js' @import { Child } from './dom.js' */

/** Only for generic helpers, whose own signatures check the request. Everything else uses `gavel`. */
export const untypedGavel = /** @type {AskingGavel} */ (new Gavel(location.origin + config.base, { cookie: true }));
export const gavel = /** @type {Client} */ (/** @type {unknown} */ (untypedGavel));
export const verdictOf = (/** @type {unknown} */ error) => (error instanceof Refusal ? error.verdict : '');

export const account = {
  /** @type {Api['SessionNow'] | null} */
  me: null,
  /**
   * Whether this browser's login has expired or was revoked. The page then cannot show how the visitor's bids stand.
   */
  hasEnded: false,
  /** Whether the visitor is waiting for the account's deletion, which ends the login. */
  isLeaving: false,
  /** @type {() => unknown} */
  onchange: () => undefined,
  /** Runs when the login has ended, and returns whether the user has replaced it. */
  renew: async () => false,
};

export const isStaff = () => account.me?.profile.role === 'house';

/** Scripts cannot see the login cookie, so this key records that the browser has one. */
const loginKey = `logged in ${config.base}`;
let isKnown = false;
/** Counts logins and logouts, so that a slow response cannot undo one. */
let changes = 0;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextCheck;

/** @param {Api['SessionNow'] | null} me @param {boolean} [hasEnded] */
export async function become(me, hasEnded = false, redraws = true) {
  ++changes;
  isKnown = true;
  Object.assign(account, { me, hasEnded, isLeaving: false });
  if (navigator.cookieEnabled && me) localStorage.setItem(loginKey, '');
  else if (navigator.cookieEnabled && !hasEnded) localStorage.removeItem(loginKey);
  if (redraws) await account.onchange();
}

/**
 * Asks the cluster who is logged in, and keeps a five-minute login alive. An outage changes nothing, and is followed by
 * another attempt.
 */
export async function checkLogin() {
  const before = changes;
  const summaryOf = (/** @type {Api['SessionNow'] | null} */ me) =>
    JSON.stringify([me?.account, me?.profile.role, me?.profile.clerk, me?.profile.cashier, me?.totp_missing]);
  const me = await gavel
    .get('/api/account')
    .catch(error => (['no_session', 'not_open'].includes(verdictOf(error)) ? null : undefined));
  if (before !== changes) return;
  clearTimeout(nextCheck);
  const isLost = me !== undefined && me?.account !== account.me?.account && !account.isLeaving;
  if (isLost && ((await account.renew()) || before !== changes)) return;
  if (me === undefined) nextCheck = setTimeout(checkLogin, 5000);
  if (me && !me.remembered_use) gavel.command('/api/account/stay').catch(explain);
  if (isKnown && (me === undefined || summaryOf(me) === summaryOf(account.me))) return;
  // If another tab has logged out, it has removed the key.
  const hasEnded = me === null && !account.isLeaving && navigator.cookieEnabled && loginKey in localStorage;
  if (me !== undefined) return become(me, hasEnded);
  // Nothing is known yet, so the page starts without a login.
  await account.onchange();
}

/** A page can take a click before its first check of the login has ended. */
export async function hasLogin() {
  if (!isKnown) await checkLogin();
  return Boolean(account.me);
}

/** Every page calls this once it has drawn its user's data, or an error. Browser tests wait for it. */
export const markReady = () => document.documentElement.toggleAttribute('data-ready', true);

/** Finds out who is logged in, and notices when that changes. */
export async function recognise() {
  setInterval(() => account.me && checkLogin(), 100000);
  // Another tab may have logged in or out, or the device may have slept.
  document.addEventListener('visibilitychange', () => document.hidden || checkLogin());
  await checkLogin().finally(markReady);
}

/** As wordsFor, and a login that has ended is forgotten. @param {unknown} error */
export function explain(error) {
  // Without a login, a draft sale does not exist.
  if (['no_session', 'unknown_sale'].includes(verdictOf(error)) && account.me) void checkLogin();
  return wordsFor(error);
}

/**
 * Marks and focuses the field that a refusal names, and unmarks the others.
 * @param {HTMLFormElement} form
 * @param {unknown} error
 */
export function markField(form, error) {
  for (const control of /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('[name]'))) {
    const isWrong = error instanceof Refusal && error.body.field === control.name;
    set(control, { 'aria-invalid': isWrong && 'true' });
    if (isWrong) control.focus();
  }
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let fading;

/** Good news goes by itself. @param {'lead' | 'out' | 'watch'} standing @param {string} word @param {string} [rest] */
export function notice(standing, word, rest = '') {
  clearTimeout(fading);
  fill($('notice'), el(`span.st.${standing}`, word), ` ${rest}`);
  if (standing === 'lead') fading = setTimeout(() => fill($('notice')), 6000);
}

/** The cluster queues the link by itself when an account saves a new address. @param {string} email */
export function tellLinkSent(email) {
  notice(
    'watch',
    t('Check your e-mail'),
    t('We are sending a link to {0}. If it does not arrive, contact the auction house.', email),
  );
  // The notice has served its purpose once the visitor has left for their inbox.
  const text = $('notice').textContent;
  const clear = () => $('notice').textContent === text && fill($('notice'));
  document.addEventListener('visibilitychange', clear, { once: true });
}

/** The latest notice about a request that failed in an outage. */
let outage = { text: '', at: 0 };

/** Removes that notice if it is older than `since`, from when the site has worked. @param {number} since */
export function clearOutageNotice(since) {
  if (outage.at < since && $('notice').textContent === outage.text) fill($('notice'));
}

/** Calls `then` when the page is visible again, or the device is online again. @param {() => unknown} then */
export function onWake(then) {
  document.addEventListener('visibilitychange', () => document.hidden || then());
  addEventListener('online', () => then());
}

/** The masthead reports a login that has ended. @param {unknown} error */
export function complain(error) {
  const words = explain(error);
  if (verdictOf(error) !== 'no_session' || !$('login-state')) notice('out', t('Error'), words);
  if (['unavailable', 'busy'].includes(verdictOf(error)))
    outage = { text: $('notice').textContent ?? '', at: Date.now() };
}

/** Reports a script that did not arrive. Some browsers request it again only after a reload. */
export const tellNotLoaded = () =>
  notice('out', t('Error'), t('Part of this page did not load. Check your connection and reload the page.'));

/** @param {boolean} connected */
export function tellConnection(connected) {
  if (!connected) return notice('out', t('Not connected'), t('Prices may be out of date. Reconnecting…'));
  // The login may have ended during the break, so this makes no promise about the visitor's own bids.
  notice('lead', t('Reconnected'), t('Prices are up to date.'));
  if (account.me) void checkLogin();
}

/**
 * Stays open, and says what is wrong, until `submit` succeeds or the visitor goes back.
 * @param {string} title @param {Child[]} content @param {string} action
 * @param {(values: Record<string, string>) => unknown} submit @returns {Promise<boolean>} whether it succeeded
 */
export function ask(title, content, action, submit) {
  const dialog = set(document.createElement('dialog'), { 'aria-label': title, 'data-account': account.me?.account });
  const wrong = set(el('p.wrong'), { role: 'alert' });
  const form = fill(
    document.createElement('form'),
    el('h2', title),
    ...content,
    wrong,
    el(
      'div.pair',
      el('button.main', action),
      button('button', t('Cancel'), () => dialog.close()),
    ),
  );
  let busy = false;
  form.onsubmit = async event => {
    event.preventDefault();
    if (busy) return;
    busy = true;
    fill(wrong);
    try {
      await submit(Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)])));
      dialog.close('done');
    } catch (error) {
      fill(wrong, explain(error));
    }
    busy = false;
  };
  document.body.append(fill(dialog, form));
  dialog.showModal();
  return new Promise(resolve =>
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'done');
    }),
  );
}

/**
 * Asks for confirmation. The action starts disabled, so the second half of a double click cannot confirm it.
 * @param {string} title @param {Child[]} content @param {string} action @param {string} refusal
 */
export function confirmed(title, content, action, refusal = t('Cancel')) {
  const answer = ask(title, content, action, () => {});
  const [yes, no] = /** @type {NodeListOf<HTMLButtonElement>} */ (
    document.querySelectorAll('dialog:last-of-type .pair button')
  );
  yes.disabled = true;
  no.textContent = refusal;
  no.focus({ preventScroll: true });
  no.closest('dialog')?.scrollTo(0, 0);
  setTimeout(() => (yes.disabled = false), reactionTime);
  return answer;
}

/** Shows a text that needs no answer. @param {string} title @param {Child[]} content */
export function inform(title, content) {
  const dialog = set(document.createElement('dialog'), { 'aria-label': title, onclose: () => dialog.remove() });
  const heading = set(el('h2', title), { tabindex: -1, autofocus: '' });
  document.body.append(
    fill(dialog, set(el('form', heading, ...content, el('div.pair', el('button', t('Close')))), { method: 'dialog' })),
  );
  dialog.showModal();
}

/**
 * Reads a list page by page, and returns the first response with the entries of all pages.
 * @template {string} Path @template {Query<Path>} Given
 * @param {GetPath<Path>} path
 * @param {keyof GetReply<Path>} list the field that continues on the next page
 * @param {keyof Query<Path>} cursor the parameter for that page
 * @param {Exact<Given, Query<Path>>} [query]
 * @returns {Promise<GetReply<Path>>}
 */
export async function whole(path, list, cursor, query) {
  const all = await untypedGavel.get(path, /** @type {{}} */ (query));
  for (let page = all; page.next;) {
    page = await untypedGavel.get(path, { ...query, [cursor]: page.next });
    all[list].push(...page[list]);
  }
  return all;
}
