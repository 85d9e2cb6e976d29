// The dialogs for logging in.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { config } from './config.js';
import { button, checkbox, el, field, link, set } from './dom.js';
import { account, ask, become, complain, gavel, hasLogin, isStaff, tellNotLoaded, verdictOf } from './site.js';
import { isGenerated } from './user_names.js';
import { t } from './words.js';

/** @import { Body, Exact, PostPath } from './api.js' */

/** @typedef {'login' | 'create' | 'forgot'} Step */

export const verbatim = { autocapitalize: 'none', spellcheck: 'false' };
export const emailField = (/** @type {boolean} */ required, value = '') =>
  field(t('E-mail address'), {
    name: 'email',
    value,
    inputmode: 'email',
    autocomplete: 'email',
    pattern: '\\s*[^@\\s]+@[^@\\s]+\\.[^@\\s]+\\s*',
    ...verbatim,
    required: required && '',
  });
export const rememberBox = () => checkbox(t('Stay logged in for 30 days'), { name: 'remember', checked: '' });

export const passwordField = (label = t('Password')) =>
  field(label, { name: 'password', type: 'password', autocomplete: 'current-password' });
export const codeField = (label = t('Code from your authenticator app, or a recovery code')) =>
  field(label, { name: 'code', autocomplete: 'one-time-code', ...verbatim });

/**
 * The cluster checks the length, because a browser does not count characters as it does.
 * @param {string} label
 * @param {string} name
 */
export function newPasswordField(label, name) {
  const hint = el('span.cap', '\u00a0');
  const whole = field(label, { name, type: 'password', autocomplete: 'new-password' });
  const tell = (/** @type {number} */ length) =>
    (hint.textContent = t('At least {0} characters. A few unrelated words make a good password.', length));
  gavel.get('/api/account/policy').then(
    policy => tell(policy.minimum_length),
    () => tell(15),
  );
  whole.append(hint);
  return whole;
}

/** It stays hidden in a house without login links. @param {import('./login_link.js').Offer} offer */
export function linkOffer(offer = {}) {
  const place = set(el('p.spread'), { hidden: '' });
  import('./login_link.js').then(links => links.drawLinkOffer(place, offer)).catch(() => {});
  return place;
}

/** Staff cannot log in by link. @param {string} name */
const renewalOffer = name =>
  !isStaff() && !account.me?.profile.clerk && linkOffer({ name, onlogin: me => become(me, false, false) });

/** Names this browser in the list of logins, such as "Firefox, Android". */
export function device() {
  const first = (/** @type {Record<string, string>} */ names) =>
    Object.entries(names).find(([mark]) => navigator.userAgent.includes(mark))?.[1];
  return [
    first({
      Edg: 'Edge',
      OPR: 'Opera',
      Firefox: 'Firefox',
      FxiOS: 'Firefox',
      Chrome: 'Chrome',
      CriOS: 'Chrome',
      Safari: 'Safari',
    }),
    first({
      Android: 'Android',
      iPhone: 'iPhone',
      iPad: 'iPad',
      Windows: 'Windows',
      'Mac OS': 'macOS',
      CrOS: 'ChromeOS',
      Linux: 'Linux',
    }),
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Asks for the password, and replaces this browser's login with a new one. The page keeps what the visitor has typed.
 */
async function renewLogin() {
  /** @type {import('./words.js').Api['Logins']} */
  const { logins, totp } = await gavel.get('/api/account/logins');
  const name = account.me?.account ?? '';
  const isRenewed = await ask(
    t('Confirm your password'),
    [
      el('p', t('For your security, log in again to make this change.')),
      passwordField(),
      totp && codeField(),
      totp ? linkOffer() : renewalOffer(name),
    ],
    t('Confirm'),
    ({ password, code = '' }) =>
      gavel.signIn({
        name,
        password,
        code: code.trim(),
        remember: Boolean(account.me?.remembered_use),
        device: device(),
      }),
  );
  // If this fails, the old login stays in the list of devices, where the visitor can end it.
  if (isRenewed)
    await gavel
      .command('/api/account/logins/revoke', { login: logins.find(login => login.current)?.id })
      .catch(() => {});
  return isRenewed;
}

/**
 * Sends a command that may need a recent login. If it does, asks for the password and sends the command again.
 * @template {string} Path @template {Body<Path>} Given
 * @param {PostPath<Path>} path @param {Exact<Given, Body<Path>>} fields
 * @returns {Promise<boolean>} false if the visitor cancels
 */
export async function commandWithRecentLogin(path, fields) {
  try {
    await gavel.command(path, fields);
  } catch (error) {
    if (!(error instanceof Refusal && error.code === 'recent_login_required')) throw error;
    if (!(await renewLogin())) return false;
    await gavel.command(path, fields);
  }
  return true;
}

/** @param {HTMLElement} place @param {unknown} error */
export function showCodeIfNeeded(place, error) {
  if (verdictOf(error) !== 'code_needed' || !place.hidden) return;
  set(place, { hidden: false }).append(codeField());
  place.querySelector('input')?.focus();
}

/** Replaces a login that has ended, and leaves the page as it is. @param {string} name */
export function logInAgain(name) {
  const secondFactor = set(el('div'), { hidden: '' });
  return ask(
    t('Your login has ended.'),
    [
      el(
        'p',
        isGenerated(name)
          ? t('To keep what you typed, log in again.')
          : t('To keep what you typed, log in again as {0}.', name),
      ),
      passwordField(),
      secondFactor,
      renewalOffer(name),
    ],
    t('Log in'),
    async ({ password, code = '' }) => {
      try {
        const remember = Boolean(account.me?.remembered_use);
        const me = await gavel.signIn({ name, password, code: code.trim(), remember, device: device() });
        await become(me, false, false);
      } catch (error) {
        showCodeIfNeeded(secondFactor, error);
        throw error;
      }
    },
  );
}

/**
 * Asks for a name and a password, even if this browser is logged in.
 * @param {HTMLElement} note ends the dialog @returns {Promise<boolean>} false if the visitor cancels
 */
export function askForLogin(note, name = '') {
  const nameField = field(t('E-mail address or user name'), {
    name: 'name',
    value: name,
    autocomplete: 'username',
    ...verbatim,
  });
  const secondFactor = set(el('div'), { hidden: '' });
  return ask(
    t('Log in'),
    [nameField, passwordField(), secondFactor, rememberBox(), linkOffer({ onlogin: become }), note],
    t('Log in'),
    async ({ name, password, code = '', remember }) => {
      try {
        const request = gavel.signIn({
          name: name.trim(),
          password,
          code: code.trim(),
          remember: Boolean(remember),
          device: device(),
        });
        await become(await request);
      } catch (error) {
        showCodeIfNeeded(secondFactor, error);
        if (verdictOf(error) !== 'wrong_password' || !name.includes('@')) throw error;
        throw new Error(
          t(
            'Incorrect address or password, or the address is not verified yet. To verify it, open the link in our e-mail. For a new link, select “Forgot your password?”.',
          ),
          { cause: error },
        );
      }
    },
  );
}

/**
 * Asks for the password of the account that requested a verification link, and logs in to it. It offers no login link,
 * because the address may be a typing error, and its reader a stranger.
 * @param {string} token @returns {Promise<boolean>} false if the visitor cancels
 */
export async function logInByLink(token) {
  const secondFactor = set(el('div'), { hidden: '' });
  /** @type {unknown} A refusal that another password cannot fix. */
  let refusal;
  const isDone = await ask(
    t('Confirm your password'),
    [
      el('p', t('Enter the password of the account that requested this link.')),
      passwordField(),
      secondFactor,
      rememberBox(),
      el(
        'p.small',
        t(
          'If you do not know the password, open the link in a browser in which you are logged in, or contact the auction house.',
        ),
        ' ',
        config.house.email ? link('a', config.house.email, `mailto:${config.house.email}`) : config.house.phone,
      ),
    ],
    t('Confirm'),
    async ({ password, code = '', remember }) => {
      try {
        await become(
          await gavel.signInByLink({
            token,
            password,
            code: code.trim(),
            remember: Boolean(remember),
            device: device(),
          }),
        );
      } catch (error) {
        showCodeIfNeeded(secondFactor, error);
        if (verdictOf(error) === 'wrong_password') throw new Error(t('Incorrect password.'), { cause: error });
        if (verdictOf(error) !== 'link_invalid') throw error;
        refusal = error;
      }
    },
  );
  return refusal ? Promise.reject(refusal) : isDone;
}

/**
 * @param {boolean} [creates] an account first
 * @param {string} [name]
 * @returns {Promise<boolean>} whether the visitor is logged in then
 */
export async function logIn(creates = false, name = '') {
  let next = '';
  const goTo = (/** @type {string} */ label, /** @type {Step} */ step) => {
    const control = button('button.link', label, () => {
      next = step;
      control.closest('dialog')?.close();
    });
    return control;
  };
  const otherSteps = el('p.spread', goTo(t('Create an account'), 'create'), goTo(t('Forgot your password?'), 'forgot'));
  await (creates
    ? import('./sign_up.js').then(signUp => signUp.askForAccount(goTo), tellNotLoaded)
    : askForLogin(otherSteps, name));
  if (next === 'forgot')
    await import('./login_link.js').then(links => links.askForReset().then(links.keepThisPage), tellNotLoaded);
  else if (next) return logIn(next === 'create');
  return Boolean(account.me);
}

export const loggedIn = async () => (await hasLogin()) || logIn();

export const logOut = () =>
  gavel
    .logOut()
    .catch(error => verdictOf(error) === 'no_session' || Promise.reject(error))
    .then(() => become(null), complain);

export function accountButton() {
  if (!account.me) return button('button.link', t('Log in'), () => logIn());
  const name = account.me.account;
  return button('button.link', isGenerated(name) ? t('Log out') : t('Log out ({0})', name), logOut);
}
