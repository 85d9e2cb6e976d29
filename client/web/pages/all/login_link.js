// Requests the link that logs a bidder in or resets a password, and resumes what the bidder was doing.
import { config } from './config.js';
import { button, el, fill } from './dom.js';
import { emailField, logIn } from './login.js';
import { ifThere, readPerson } from './person.js';
import { keepBid, swapPage, typedBid } from './resume.js';
import { account, ask, gavel, hasLogin, inform, verdictOf } from './site.js';
import { t } from './words.js';

/** @import { Api } from './words.js' */

/**
 * @typedef {object} Offer
 * @property {(me: Api['SessionNow']) => unknown} [onlogin] runs before a login by link closes the dialog. Without it,
 *   the dialog needs a password, and the link is a way to choose one.
 * @property {string} [name] the only account whose login counts
 */

const returnKey = `returned from login ${config.base}`;

/** False in a house that sends no e-mail. */
export const hasLoginLinks = () => ifThere(gavel.get('/api/person/login-links')).then(links => Boolean(links?.offered));

/** Whether the account that is logged in has verified this address. @param {string} email */
export async function ownsAddress(email) {
  const person = await readPerson().catch(() => undefined);
  return Boolean(person?.email_verified && person.details.email.toLowerCase() === email.toLowerCase());
}

/**
 * @param {string} title @param {string} about @param {string} address @param {HTMLElement} [note] ends the dialog
 * @returns {Promise<string>} the address that the visitor entered, or '' if they cancel
 */
async function requestLink(title, about, address, note) {
  let entered = '';
  const answer = ask(title, [el('p', about), emailField(true, address), note], t('Send link'), ({ email }) => {
    entered = email.trim();
    return gavel
      .post('/api/person/reset', { email: entered })
      .catch(error => verdictOf(error) === 'not_open' || Promise.reject(error));
  });
  // With the focus in a field that needs no typing, a phone's keyboard would cover the button.
  if (address) /** @type {HTMLElement} */ (document.querySelector('dialog:last-of-type button.main')).focus();
  const isSent = await answer;
  if (isSent)
    inform(t('Check your e-mail'), [
      el(
        'p',
        t('If this address has an account or an invitation, we will send it a link. Use the link within one hour.'),
      ),
      el(
        'p',
        t(
          'We send at most five links an hour. If no new one arrives, use an earlier one, or contact the auction house.',
        ),
      ),
    ]);
  return isSent ? entered : '';
}

export const askForReset = (address = '') =>
  requestLink(
    t('Reset your password'),
    t(
      'Enter your account’s address. If you have never verified it, you get a verification link instead, which needs your password. Without that, contact the auction house.',
    ),
    address,
  );

/** @param {string} [address] @param {HTMLElement} [note] ends the dialog */
export const askForLoginLink = (address = '', note) =>
  requestLink(
    t('E-mail me a link'),
    t(
      'With the link, you can log in without a password, or choose one. It logs in only the browser in which you use it. If you have never verified your address and do not know your password, contact the auction house.',
    ),
    address,
    note,
  );

/** Opens the login for the reader of a message that names their address. @param {string} email */
export async function offerLinkTo(email) {
  if ((await hasLogin()) && (await ownsAddress(email))) return;
  if (!(await hasLoginLinks())) return void logIn(false, email);
  const withPassword = button('button.link', t('Log in with a password'), () => {
    withPassword.closest('dialog')?.close();
    void logIn(false, email);
  });
  keepThisPage(await askForLoginLink(email, el('p', withPassword)));
}

/**
 * Remembers this page and a typed amount for the link. The bid form over a list stands for its lot.
 * @param {string} email where the link went, or '' if none was sent
 */
export function keepThisPage(email) {
  const lot = /** @type {HTMLAnchorElement | null} */ (document.querySelector('dialog.sheet h2 a'));
  if (email && config.page !== 'reset') swapPage({ href: (lot ?? location).href, email, bid: typedBid.read?.() });
}

/** Goes to the page on which this browser requested a link. Returns false if there is none. */
export async function returnToKeptPage() {
  const { href, email = '', bid } = swapPage() ?? {};
  // On a shared device, the page may be another guest's invitation.
  if (!href || !(await ownsAddress(email))) return false;
  if (bid) keepBid(bid);
  sessionStorage.setItem(returnKey, JSON.stringify([href, account.me?.account]));
  location.replace(href);
  return true;
}

/** Whether the visitor requested a link on this page, and has come back with its login. It is true only once. */
export function hasReturnedByLink() {
  if (!navigator.cookieEnabled) return false;
  const returned = sessionStorage.getItem(returnKey);
  sessionStorage.removeItem(returnKey);
  return returned === JSON.stringify([location.href, account.me?.account]);
}

/**
 * The link opens in another tab. When the visitor comes back with a new login, the dialog ends as after a password.
 * @param {HTMLDialogElement} dialog @param {string} email @param {Offer} offer
 */
function closeAfterLogin(dialog, email, { onlogin, name }) {
  const before = account.me?.began;
  const check = async () => {
    const me = !document.hidden && (await gavel.get('/api/account').catch(() => null));
    if (!me || me.began === before || (name && me.account !== name)) return;
    if (!(await ownsAddress(email)) || !dialog.open) return;
    await onlogin?.(me);
    const dialogs = [...document.querySelectorAll('dialog')];
    if (dialog.open) for (const above of dialogs.slice(dialogs.indexOf(dialog) + 1)) above.close();
    dialog.close('done');
  };
  const listening = new AbortController();
  for (const event of ['visibilitychange', 'focus']) addEventListener(event, check, { signal: listening.signal });
  dialog.addEventListener('close', () => listening.abort());
}

/** Offers the link in a dialog that asks for a password. @param {HTMLElement} place @param {Offer} offer */
export async function drawLinkOffer(place, offer) {
  const [isOffered, person] = await Promise.all([hasLoginLinks(), account.me && readPerson().catch(() => null)]);
  const dialog = place.closest('dialog');
  if (!isOffered || !dialog) return;
  const nameField = /** @type {HTMLInputElement | null} */ (dialog.querySelector('[name=name]'));
  const request = async () => {
    const address = nameField?.value ?? person?.details.email ?? '';
    const email = await (offer.onlogin ? askForLoginLink : askForReset)(address.includes('@') ? address : '');
    keepThisPage(email);
    if (email && offer.onlogin) closeAfterLogin(dialog, email, offer);
  };
  const question = offer.onlogin ? t('No password?') : t('No password? Choose one with a link.');
  fill(place, el('span', question), button('button', t('E-mail me a link'), request)).hidden = false;
}
