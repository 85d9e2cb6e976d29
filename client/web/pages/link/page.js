// The page behind a link in an e-mail: it verifies an address, logs in, resets a password, accepts an invitation or
// unsubscribes. Mail scanners open links, so nothing happens until the visitor presses the button.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { config, houseName, lotUrl, saleUrl, url } from '../all/config.js';
import { $, button, el, field, fill, link, set } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { device, logIn, logInByLink, logOut, newPasswordField, passwordField } from '../all/login.js';
import { askForLoginLink, askForReset, hasLoginLinks, returnToKeptPage } from '../all/login_link.js';
import { chargesText } from '../all/lots.js';
import { readNewEmail, readOwnName, readPerson } from '../all/person.js';
import { keptBid } from '../all/resume.js';
import { account, become, explain, gavel, hasLogin, verdictOf } from '../all/site.js';
import { isGenerated } from '../all/user_names.js';
import { t } from '../all/words.js';
import { acceptInvitation, findWay, readInvitation, useOtherAccount } from './invitation.js';
import { randomSecret } from './secret.js';

/** @import { Child } from '../all/dom.js' */
/** @import { Api } from '../all/words.js' */
/** @import { Way } from './invitation.js' */

const token = new URLSearchParams(location.search).get('token') ?? '';
const form = /** @type {HTMLFormElement} */ ($('form'));
const settingsLink = (/** @type {string} */ label, /** @type {string} */ section) =>
  link('a.button', label, url(`/account/settings#${section}`));

/** @param {string} heading @param {string} about @param {Child[]} controls */
function show(heading, about, ...controls) {
  const isFirst = !$('heading').textContent;
  setTitle(heading);
  fill($('heading'), heading);
  fill($('about'), about);
  fill(form, ...controls);
  if (!isFirst) $('heading').focus();
}

const isDeadLink = (/** @type {unknown} */ error) =>
  ['link_invalid', 'not_found', 'not_open', 'malformed'].includes(verdictOf(error));
const showDeadLink = (/** @type {Child} */ remedy) =>
  show(t('This link no longer works'), t('It has expired or was already used.'), el('p', remedy));

/**
 * Shows a form whose button uses the link.
 * @param {string} heading @param {string} about @param {Child[]} fields @param {string} action
 * @param {(values: FormData) => Promise<unknown>} submit @param {Child} remedy offered if the link no longer works
 */
function offer(heading, about, fields, action, submit, remedy) {
  const wrong = set(el('p.wrong'), { role: 'alert' });
  let isBusy = false;
  show(heading, about, ...fields, wrong, el('p', el('button.main', action)));
  form.onsubmit = async event => {
    event.preventDefault();
    if (isBusy) return;
    isBusy = true;
    try {
      await submit(new FormData(form));
    } catch (error) {
      if (isDeadLink(error)) showDeadLink(remedy);
      else fill(wrong, explain(error));
    }
    isBusy = false;
  };
}

async function verify() {
  const useLink = () => gavel.command('/api/person/verify', { token });
  // This browser may be logged out, or logged in to another account.
  const isVerified =
    (await hasLogin()) &&
    (await useLink().catch(error =>
      ['no_session', 'no_address'].includes(verdictOf(error)) ? null : Promise.reject(error),
    ));
  if (!isVerified) {
    if (!(await logInByLink(token))) return;
    await useLink();
  }
  const bid = keptBid();
  const onward = bid
    ? link('a.button.main', t('Continue with your bid on lot {0}', bid.lot), `${lotUrl(bid.sale, bid.lot)}#register`)
    : link('a.button.main', t('All sales'), url('/'));
  show(
    t('Your address is verified'),
    t('You can now log in with it, and we will use it to tell you about your bids.'),
    el('p.line', onward, settingsLink(t('Your details'), 'details')),
  );
}

/** A used link proves nothing, so only her own login tells a bidder that she is verified. @param {unknown} error */
async function explainUsedLink(error) {
  const mayBeUsed = isDeadLink(error) && (await hasLogin());
  if (!mayBeUsed || !(await readPerson())?.email_verified || (await readNewEmail())) throw error;
  show(t('Your address is verified'), await whoIsLoggedIn(), el('p', link('a.button.main', t('All sales'), url('/'))));
}

/** @param {FormData} values */
async function reset(values) {
  const {
    account: { name },
  } = await gavel.post('/api/account/password/reset', { token, password: String(values.get('password')) });
  if (account.me?.account === name) await become(null);
  // A reset link goes to a verified address, which also works as the user name.
  const enter = async () => {
    if ((await logIn(false, isGenerated(name) ? '' : name)) && !(await returnToKeptPage()))
      location.assign(url('/account'));
  };
  show(
    t('Password changed'),
    t('All your devices are logged out. Log in with your new password.'),
    el('p', button('button.main', t('Log in'), enter)),
  );
}

function offerNewPassword(about = '') {
  const remedy = button('button', t('Request a new link'), () => askForReset());
  offer(t('Choose a new password'), about, [newPasswordField(t('New password'), 'password')], t('Save'), reset, remedy);
}

const whoIsLoggedIn = async () => t('You are logged in as {0}.', await readOwnName(account.me?.account ?? ''));

/** With this key, the link still works for this page after a response was lost. */
const retryKey = randomSecret();

async function logInHere() {
  try {
    await become(await gavel.signInByResetLink({ token, device: device(), retry_key: retryKey }));
  } catch (error) {
    if (isDeadLink(error) && (await hasLogin()))
      return show(
        t('You are already logged in'),
        await whoIsLoggedIn(),
        el(
          'p.line',
          link('a.button.main', t('All sales'), url('/')),
          button('button', t('Request a new link'), () => askForLoginLink()),
        ),
      );
    if (!(error instanceof Refusal) || error.code !== 'password_required') throw error;
    return offerNewPassword(
      t('Staff and accounts with two-step login cannot log in with a link. Use your password, or choose a new one.'),
    );
  }
  if (await returnToKeptPage()) return;
  show(
    t('You are logged in'),
    t('This browser stays logged in as {0} for 30 days.', await readOwnName(account.me?.account ?? '')),
    el('p.line', link('a.button.main', t('All sales'), url('/')), link('a.button', t('My bids'), url('/account'))),
  );
}

async function offerLogin() {
  if (!(await hasLoginLinks().catch(() => true))) return offerNewPassword();
  offer(
    t('Log in to {0}', houseName),
    t(
      'The link works once, and logs in only this browser, for 30 days. If your e-mail app has opened this page, and you bid in another browser, open the link there instead.',
    ),
    [],
    t('Log in'),
    logInHere,
    button('button.main', t('Request a new link'), () => askForLoginLink()),
  );
  form.append(
    el(
      'p',
      button('button', t('Choose a password'), () => offerNewPassword()),
    ),
  );
}

/** @param {boolean} all */
async function unsubscribe(all) {
  /** @type {Api['MailPreferences']} */
  const { on } = await gavel.post('/api/person/unsubscribe', { token, all });
  const stopAll = () => unsubscribe(true).catch(error => fill($('about'), explain(error)));
  show(
    t('You are unsubscribed'),
    on.length
      ? t('You will no longer get e-mails of this kind.')
      : t('You will only get invoices and messages about your account.'),
    el(
      'p.line',
      on.length > 0 && button('button', t('Stop all notifications'), stopAll),
      settingsLink(t('Choose notifications'), 'notifications'),
    ),
  );
}

/** What a guest can do with an invitation that no longer works. */
async function remedyForInvitation() {
  if (await hasLoginLinks().catch(() => false))
    return el(
      'span.line',
      el('span', t('You can request a new link. If none arrives, ask {0} for a new invitation.', houseName)),
      button('button.main', t('E-mail me a link'), () => askForLoginLink()),
    );
  const enter = async () => ((await hasLogin()) || (await logIn())) && location.assign(url('/'));
  return el(
    'span',
    t(
      'If you have already chosen a password, log in with your e-mail address. Otherwise, ask {0} for a new invitation.',
      houseName,
    ),
    ' ',
    button('button.link', t('Log in'), enter),
  );
}

/** @param {Way} way @param {string} guest the name in the invitation @returns {Promise<Child[]>} */
async function loginFields(way, guest) {
  switch (way) {
    case 'new':
      return [
        account.me && el('p', el('b', await whoIsLoggedIn()), ' ', t('Accepting replaces that login in this browser.')),
        el(
          'p.small',
          t(
            'You need no password. This browser stays logged in for 30 days, and you can get a login link by e-mail at any time.',
          ),
        ),
      ];
    case 'owner':
      return [el('p.small', t('The account with this address gets the paddle.'))];
    case 'chosen':
      return [
        el('p', await whoIsLoggedIn()),
        el('p.small', t('This account gets the paddle and the invoices of {0}. That cannot be undone.', guest)),
      ];
    case 'signed_up':
      return [
        passwordField(),
        el('p.small', t('If you have already signed up with this address, enter that password.')),
      ];
    default:
      return [
        newPasswordField(t('Password'), 'password'),
        el('p.small', t('If you have already signed up with this address, enter that password.')),
      ];
  }
}

/** The browser still has the other person’s login, with which the guest must not bid. @param {string} guest */
async function showTwoPeople(guest) {
  const login = set(el('p'), { role: 'status' });
  const leave = async () => {
    await logOut();
    if (account.me) return;
    fill(login, t('You are logged out.'));
    control.remove();
    $('heading').focus();
  };
  const control = el('p', button('button.main', t('Log out'), leave));
  show(
    t('This invitation is for {0}', guest),
    t(
      'Nothing was changed. Two people cannot share an account. To bid as {0}, give staff your own e-mail address, or bid at the desk.',
      guest,
    ),
    fill(login, await whoIsLoggedIn()),
    control,
  );
}

/** @param {string} id */
const readSale = async id => /** @type {Api['SaleView']} */ ((await gavel.get(`/api/sales/${id}`)).sale);

/** @param {Api['SaleView']} sale */
function termsOf({ terms }) {
  const charges = chargesText(terms, []);
  return [
    el(
      'p.small',
      t('Every bid is binding. Other bidders see only your paddle number. The auction house sees your name.'),
    ),
    charges && el('p.small', charges),
    terms.conditions && el('details', el('summary', t('Conditions of sale')), el('p.serif.lines', terms.conditions)),
  ];
}

/** @param {Way} [wanted] */
async function offerInvitation(wanted) {
  const remedy = await remedyForInvitation();
  try {
    const guest = await readInvitation(token);
    const way = wanted ?? (await findWay(token));
    let sale = await readSale(guest.sale);
    const shownTerms = el('div.stack', ...termsOf(sale));
    /** The guest must read changed terms before the next attempt. @param {any} error */
    const redrawTerms = async error => {
      if (error.code !== 'terms_changed') throw error;
      sale = await readSale(guest.sale);
      fill(shownTerms, ...termsOf(sale))
        .querySelector('details')
        ?.toggleAttribute('open', true);
      throw error;
    };
    const progress = set(el('p.small'), { role: 'status' });
    const withOtherAccount = async () => {
      if (await useOtherAccount(guest.name)) form.dispatchEvent(new SubmitEvent('submit', { cancelable: true }));
    };
    offer(
      sale.terms.title,
      way === 'password' && !sale.closed
        ? t('Welcome, {0}. Choose a password, and you are ready to bid.', guest.name)
        : t('Welcome, {0}.', guest.name),
      [
        Boolean(sale.closed) && el('p', t('This sale has ended.')),
        field(t('E-mail address'), { value: guest.email, readonly: '', autocomplete: 'username' }),
        ...(await loginFields(way, guest.name)),
        shownTerms,
        progress,
      ],
      sale.closed ? t('Accept') : t('Accept the terms and start bidding'),
      async values => {
        if (way !== 'owner' && way !== 'chosen')
          fill(progress, t('Creating your account. This can take up to a minute, so keep this page open.'));
        const isAccepted = await acceptInvitation(token, way, String(values.get('password')), sale)
          .catch(redrawTerms)
          .finally(() => fill(progress));
        if (isAccepted) return location.replace(saleUrl(guest.sale));
        await showTwoPeople(guest.name);
      },
      remedy,
    );
    const alternative = (/** @type {string} */ label, /** @type {() => unknown} */ act) =>
      form.append(el('p', button('button.link', label, act)));
    if (way === 'signed_up')
      alternative(t('Continue with a new account, without a password'), () => offerInvitation('new'));
    if (way !== 'owner') alternative(t('Accept with an account that has another address'), withOtherAccount);
  } catch (error) {
    if (!isDeadLink(error))
      show(
        t('Error'),
        explain(error),
        el(
          'p',
          button('button', t('Try again'), () => offerInvitation(wanted)),
        ),
      );
    else if (await hasLogin().catch(() => false))
      show(
        t('You are already logged in'),
        t('This invitation has expired or was already used.'),
        el(
          'p.line',
          link('a.button.main', t('All sales'), url('/')),
          (await hasLoginLinks().catch(() => false)) &&
            button('button', t('Request a new link'), () => askForLoginLink()),
        ),
      );
    else showDeadLink(remedy);
  }
}

startPage(() => {});
if (config.page === 'verify')
  offer(
    t('Verify your e-mail address'),
    t('Confirm that you entered this address for your account at {0}.', houseName),
    [],
    t('Verify my address'),
    () => verify().catch(explainUsedLink),
    button('button', t('Request a new link'), () =>
      account.me ? location.assign(url('/account/settings#details')) : askForReset(),
    ),
  );
else if (config.page === 'invitation') await offerInvitation();
else if (config.page === 'reset') await offerLogin();
else
  offer(
    t('Unsubscribe'),
    t('Stop e-mails of this kind from {0}?', houseName),
    [],
    t('Unsubscribe'),
    () => unsubscribe(false),
    settingsLink(t('Choose notifications'), 'notifications'),
  );
