// Adds or corrects one lot while other staff may be editing the same catalogue.
import { same } from './changes.js';
import { gavel } from './site.js';
import { t } from './words.js';

/** @import { Input, SalePath } from './api.js' */
/** @import { Api } from './words.js' */

/**
 * The cluster accepts a change only for the catalogue's current edition. If another change came first, this starts
 * again.
 * @param {SalePath} api @param {string} number
 * @param {((current: Api['LotTerms'], id?: string) => Api['LotTerms']) | null} change null adds the lot `added`
 * @param {string} reason @param {Input<Api['LotTerms']>} [added] @returns {Promise<Api['LotTerms']>}
 */
export async function putLot(api, number, change, reason, added) {
  const editionNow = async () => (await gavel.get(`${api}/terms`)).edition;
  for (let attempt = 1; ; ++attempt) {
    const edition = await editionNow();
    const found = await gavel
      .get(`${api}/catalogue`, { lot: number, alone: true })
      .catch(error => (!change && error.status === 404 ? null : Promise.reject(error)));
    // An earlier attempt may have added the lot without a response.
    if (added && found && same({ ...found.lots[0].terms, ...added }, found.lots[0].terms)) return found.lots[0].terms;
    if (!change && found) throw new Error(t('Lot {0} already exists. Choose another number.', number));
    const lot = change && found ? change(found.lots[0].terms, found.ids[0]) : added;
    try {
      await gavel.command(`${api}/catalogue`, { lot, reason, edition });
      return /** @type {Api['LotTerms']} */ (lot);
    } catch (error) {
      if (attempt === 5 || (await editionNow()) === edition) throw error;
    }
  }
}
