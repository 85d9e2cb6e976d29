// A spreadsheet names its consignors as text. This gives each of them a record, so that a settlement has an address.
import { el } from '../all/dom.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { reviewParties } from './parties.js';

/** @import { Sale } from './data.js' */

/** The consignors that are neither a person nor an account. @param {Sale} sale */
export async function unknownConsignors(sale) {
  if (sale.lots.every(({ terms }) => !terms.seller || terms.seller.startsWith('person:'))) return [];
  return (await reviewParties(sale)).sellers.filter(one => !one.is_account).map(one => one.seller);
}

/**
 * Uses the person who has that customer number, name or company, or else adds a person.
 * @param {Sale} sale
 * @param {string[]} names
 */
export async function linkConsignors(sale, names) {
  if (
    !(await confirmed(
      t('Add consignors to People'),
      [el('p', names.join(', ')), el('p', t('Afterwards, enter their addresses under People.'))],
      t('Confirm'),
    ))
  )
    return false;
  notice('watch', t('Saving'));
  /** @type {import('../all/words.js').Api['PartyReview']} */
  const { sellers } = await gavel.post(`${sale.api}/parties/match`, { add_missing: true });
  const unclear = sellers.filter(one => one.candidates.length).length;
  if (unclear)
    notice('watch', t('Identities to check: {0}', unclear), t('Choose the right records on the Bidders tab.'));
  else notice('lead', t('Done'));
}
