// A spreadsheet names its consignors as text. This gives each of them a record, so that a settlement has an address.
import { el } from '../all/dom.js';
import { putLot } from '../all/put_lot.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { listAccounts, listPeople, nameOf } from './data.js';

/** @import { Sale } from './data.js' */

/** The consignors of planned lots that are neither a person nor an account. @param {Sale} sale */
export async function unknownConsignors(sale) {
  const named = new Set(sale.lots.filter(lot => lot.view.state === 'planned' && !lot.has_bids).map(lot => lot.terms.seller));
  const accounts = new Set((await listAccounts()).map(account => account.name.toLowerCase()));
  return [...named].filter(name => name && !name.startsWith('person:') && !accounts.has(name.toLowerCase()));
}

/** Uses the one person who has that name, or else adds a person. @param {Sale} sale @param {string[]} names */
export async function linkConsignors(sale, names) {
  if (!await confirmed(t('Add consignors to People'), [el('p', names.join(', ')), el('p', t('Afterwards, enter their addresses under People.'))], t('Confirm'))) return false;
  const people = (await listPeople()).filter(person => person.state === 'active');
  for (const [i, name] of names.entries()) {
    notice('watch', t('Saving'), t('{0} of {1}', i + 1, names.length));
    const namesakes = people.filter(person => nameOf(person).toLowerCase() === name.toLowerCase());
    const [id] = namesakes.length === 1 ? [namesakes[0].id] : (await gavel.command('/api/people', { people: [{ details: { name } }] })).ids;
    for (const lot of sale.lots.filter(one => one.terms.seller === name && one.view.state === 'planned' && !one.has_bids))
      await putLot(sale.api, lot.terms.number, terms => ({ ...terms, seller: `person:${id}` }), '');
    if (!namesakes.length) people.push(...(await listPeople()).filter(person => person.id === id));
  }
  notice('lead', t('Done'));
}
