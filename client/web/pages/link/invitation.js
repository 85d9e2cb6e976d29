// Turns an invitation into a login that has the guest's paddle.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { device } from '../all/login.js';
import { become, gavel } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** Reading does not use the link. @param {string} token @returns {Promise<Api['InvitedGuest']>} */
export async function readInvitation(token) {
  const guest = await gavel.get('/api/person/invitation', { token });
  if (!guest.sale) throw new Refusal(404, { verdict: 'link_invalid', message: '' });
  return guest;
}

/**
 * The sale and the accounts learn of the new login a moment later. Registering before that would take a second paddle.
 * @param {string} api the sale's address @param {number} revision of the terms that the guest has seen
 */
async function acceptTerms(api, revision) {
  for (const until = Date.now() + 30000; Date.now() < until;) {
    try {
      if ((await gavel.get(`${api}/mine`)).paddle) return void (await gavel.command(`${api}/register`, { revision }));
    } catch (error) {
      // Staff have registered the guest, who can therefore bid without the address that others need.
      if (!(error instanceof Refusal)) throw error;
      if (['sender_not_allowed', 'terms_changed', 'sale_archived'].includes(error.code ?? '')) return;
    }
    await new Promise(resolve => setTimeout(resolve, 250));
  }
  throw new Error(t('Your login is ready, but your paddle is not. Try again in a moment.'));
}

/** A second attempt continues where the first one failed. */
let hasAccount = false;

/** @param {string} token @param {string} password @param {Api['SaleView']} sale */
export async function acceptInvitation(token, password, { terms, revision }) {
  if (!hasAccount) {
    await readInvitation(token);
    await become(await gavel.signUp({ name: '', password, remember: true, device: device() }));
    hasAccount = true;
  }
  if (!(await gavel.get('/api/person')).people[0].id) await gavel.command('/api/person/invitation', { token });
  await acceptTerms(`/api/sales/${terms.sale}`, revision);
}
