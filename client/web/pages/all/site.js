// What every page has: the house, who is logged in, dialogs, and the line that tells of the connection.
import { Gavel, Refusal } from '../../../../client/js/src/gavel.js';
import { config } from './config.js';
import { reactionTime } from './display.js';
import { $, button, el, field, fill, set } from './dom.js';
import { t, wordsFor } from './words.js';

/** @import { Api } from './words.js' @import { Child } from './dom.js' */

export const gavel = new Gavel(location.origin + config.base, { cookie: true });
export const verdictOf = (/** @type {unknown} */ error) => error instanceof Refusal ? error.verdict : '';

export const account = {
  /** @type {Api['SessionNow'] | null} */
  me: null,
  /** @type {() => unknown} */
  onchange: () => undefined,
};

export const isStaff = () => account.me?.profile.role === 'house';

/** @param {Api['SessionNow'] | null} me */
async function become(me) {
  account.me = me;
  await account.onchange();
}

/** Finds out who is logged in, and keeps that log-in alive while the page is open. */
export async function recognise() {
  const stay = () => account.me && gavel.command('/api/account/stay').catch(explain);
  setInterval(stay, 100000);
  // Another tab may have logged in or out.
  document.addEventListener('visibilitychange', () => document.hidden
    || gavel.get('/api/account').then(me => me.account === account.me?.account ? stay() : become(me), explain));
  await become(await gavel.get('/api/account').catch(() => null));
  void stay();
}

/** As wordsFor, and a log-in that has ended is forgotten. @param {unknown} error */
export function explain(error) {
  if (verdictOf(error) === 'no_session' && account.me) void become(null);
  return wordsFor(error);
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let fading;

/** Good news goes by itself. @param {'lead' | 'out' | 'watch'} standing @param {string} word @param {string} [rest] */
export function notice(standing, word, rest = '') {
  clearTimeout(fading);
  fill($('notice'), el(`span.st.${standing}`, word), ` ${rest}`);
  if (standing === 'lead') fading = setTimeout(() => fill($('notice')), 6000);
}

export const complain = (/** @type {unknown} */ error) => notice('out', t('Error'), explain(error));

/** @param {boolean} connected */
export function tellConnection(connected) {
  if (connected) notice('lead', t('Reconnected'), t('Everything is up to date.'));
  else notice('out', t('Not connected'), t('Prices may be out of date. Reconnecting…'));
}

/**
 * Stays open, and says what is wrong, until `submit` succeeds or the visitor goes back.
 * @param {string} title @param {Child[]} content @param {string} action
 * @param {(values: Record<string, string>) => unknown} submit @returns {Promise<boolean>} whether it succeeded
 */
export function ask(title, content, action, submit) {
  const dialog = set(document.createElement('dialog'), { 'aria-label': title });
  const wrong = set(el('p.wrong'), { role: 'alert' });
  const form = fill(document.createElement('form'), el('h2', title), ...content, wrong,
    el('div.pair', el('button.main', action), button('button', t('Cancel'), () => dialog.close())));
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
  return new Promise(resolve => dialog.addEventListener('close', () => {
    dialog.remove();
    resolve(dialog.returnValue === 'done');
  }));
}

/**
 * Asks for confirmation. The action starts disabled, so the second half of a double click cannot confirm it.
 * @param {string} title @param {Child[]} content @param {string} action
 */
export function confirmed(title, content, action) {
  const answer = ask(title, content, action, () => {});
  const [yes, no] = /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('dialog:last-of-type .pair button'));
  yes.disabled = true;
  no.focus();
  setTimeout(() => yes.disabled = false, reactionTime);
  return answer;
}

/** Shows a text that needs no answer. @param {string} title @param {Child[]} content */
export function inform(title, content) {
  const dialog = set(document.createElement('dialog'), { 'aria-label': title, onclose: () => dialog.remove() });
  const heading = set(el('h2', title), { tabindex: -1, autofocus: '' });
  document.body.append(fill(dialog, set(el('form', heading, ...content, el('button', t('Close'))), { method: 'dialog' })));
  dialog.showModal();
}

/**
 * Reads a list page by page, and returns the first response with the entries of all pages.
 * @param {string} path @param {string} list the field that continues on the next page
 */
export async function whole(path, list) {
  const all = await gavel.get(path);
  for (let page = all; page.next;) {
    page = await gavel.get(path, { from: page.next });
    all[list].push(...page[list]);
  }
  return all;
}

/** @param {boolean} [creates] an account first @returns {Promise<boolean>} whether somebody is logged in then */
export async function logIn(creates = false) {
  let switches = false;
  const other = button('button.link', creates ? t('I already have an account') : t('Create an account'), () => {
    switches = true;
    other.closest('dialog')?.close();
  });
  const title = creates ? t('Create an account') : t('Log in');
  const done = await ask(title, [
    field(t('Name'), { name: 'name', autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false', maxlength: 32 }),
    field(creates ? t('Password (at least 8 characters)') : t('Password'),
      { name: 'password', type: 'password', minlength: 8, autocomplete: creates ? 'new-password' : 'current-password' }),
    el('p', other),
  ], title, async ({ name, password }) => {
    if (creates) await gavel.post('/api/account/create', { name: name.trim(), password });
    await become(await gavel.logIn(name.trim(), password));
  });
  return switches ? logIn(!creates) : done;
}

export const loggedIn = async () => Boolean(account.me) || logIn();

export function accountButton() {
  if (!account.me) return button('button.link', t('Log in'), () => logIn());
  return button('button.link', t('Log out ({0})', account.me.account), () => gavel.logOut().then(() => become(null), complain));
}
