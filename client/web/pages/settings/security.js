// The visitor's password, second factor and logins.
import { $, button, el, fill, set, svg } from '../all/dom.js';
import { codeField, linkOffer, logOut, newPasswordField, passwordField } from '../all/login.js';
import { ifThere } from '../all/person.js';
import { qrShape } from '../all/qr.js';
import { ask, checkLogin, complain, gavel, inform, notice } from '../all/site.js';
import { date, day, number, t } from '../all/words.js';
import { rowOf } from './row.js';

/** @import { Api } from '../all/words.js' */

/** Draws the section again after a dialog that has changed something. @param {() => Promise<unknown>} change */
const changing = change => () =>
  change()
    .then(changed => changed && Promise.all([checkLogin(), drawSecurity()]))
    .catch(complain);

const changePassword = () =>
  ask(
    t('Change your password'),
    [passwordField(t('Current password')), newPasswordField(t('New password'), 'next'), linkOffer()],
    t('Save'),
    async ({ password, next }) => {
      await gavel.command('/api/account/password', { password, next });
      notice('lead', t('Password changed'), t('Your other devices are logged out.'));
    },
  );

/** @param {string[]} rows of the digits 0 and 1 */
function qrCode(rows) {
  const { viewBox, d } = qrShape(rows);
  return svg(
    'svg',
    { class: 'qr', viewBox, role: 'img', 'aria-label': t('QR code for your authenticator app') },
    svg('path', { d }),
  );
}

async function enableTotp() {
  const { secret, uri, qr, recovery_codes } = await gavel.get('/api/account/totp/new');
  const isEnabled = await ask(
    t('Set up two-step login'),
    [
      el('p', t('Scan this code with an authenticator app, or enter the key.')),
      qr.length > 0 && qrCode(qr),
      el('p.key', set(el('a', secret.replace(/(.{4})(?=.)/g, '$1 ')), { href: uri, id: 'totp-key' })),
      codeField(t('Six-digit code from the app')),
      passwordField(),
      linkOffer(),
    ],
    t('Turn on'),
    ({ code, password }) =>
      gavel.command('/api/account/totp/enable', { password, secret, code: code.replace(/\s/g, ''), recovery_codes }),
  );
  if (isEnabled)
    inform(t('Save your recovery codes'), [
      el(
        'p',
        t('If you lose your phone, log in with one of these codes. Each works once, and you cannot see them again.'),
      ),
      el('ul.key', ...recovery_codes.map(code => el('li', code))),
    ]);
  return isEnabled;
}

const disableTotp = () =>
  ask(t('Turn off two-step login'), [passwordField(), codeField(), linkOffer()], t('Turn off'), ({ code, password }) =>
    gavel.command('/api/account/totp/disable', { password, code: code.trim() }),
  );

/** @param {Api['Logins']} state */
function totpRow({ totp, totp_required, recovery_codes_left }) {
  if (totp)
    return rowOf(
      el('span', `${t('Two-step login')} `, el('span.st.lead', t('On'))),
      t('Recovery codes left: {0}', number(recovery_codes_left)),
      button('button', t('Turn off'), changing(disableTotp)),
    );
  return rowOf(
    el('span', `${t('Two-step login')} `, totp_required && el('span.st.out', t('Required'))),
    t('Asks for a code from an authenticator app when you log in.'),
    button('button', t('Set up'), changing(enableTotp)),
  );
}

/** @param {Api['Login']} login */
function loginRow({ id, current, remembered, device, address, last_used, until }) {
  const name = device || t('Unknown device');
  const facts = [
    address,
    !current && last_used > 0 && t('last used {0}', date(last_used)),
    remembered && t('ends {0}', day(until)),
  ];
  const revoke = button(
    'button',
    t('Log out'),
    current ? logOut : changing(() => gavel.command('/api/account/logins/revoke', { login: id })),
  );
  revoke.append(el('span.sr', `, ${name}`));
  return set(
    rowOf(
      el('span', `${name} `, current && el('span.st.lead', t('This device'))),
      facts.filter(Boolean).join(', '),
      revoke,
    ),
    { 'data-login': id },
  );
}

export async function drawSecurity() {
  /** @type {Api['Logins'] | null} */
  const state = await ifThere(gavel.get('/api/account/logins'));
  $('security').hidden = $('logins').hidden = !state;
  if (!state) return;
  fill(
    $('protection'),
    rowOf(
      t('Password'),
      t('Changing it logs out your other devices.'),
      button('button', t('Change…'), changing(changePassword)),
    ),
    totpRow(state),
  );
  fill($('devices'), ...state.logins.map(loginRow));
}
