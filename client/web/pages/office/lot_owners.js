// Sold lots without a consignor cannot be settled until staff say whose they were.
import { t } from '../all/words.js';
import { lotsIn } from './adjustments.js';
import { nameOf, searchPeople } from './data.js';
import { edit, required } from './forms.js';
import { remoteChoice } from './remote.js';
import { action, h, runTask, section } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' */

/** @param {Sale} sale @param {string[]} numbers */
async function setOwner(sale, numbers) {
  const owner = await remoteChoice(
    t('Owner'),
    async q => (await searchPeople(q)).people.map(person => [`person:${person.id}`, nameOf(person)]),
    {
      fixed: [
        ['', '–'],
        ['own', t('The house’s own stock')],
        ['donated', t('Donated to the house')],
      ],
      searchLabel: t('Search people'),
    },
  );
  return edit(t('Set the owner'), { lots: required(t('Lots'), numbers.join(', ')), owner }, values => {
    const lots = lotsIn(values.lots);
    if (!values.owner || !lots.length) throw new Error(t('Choose the lots and their owner.'));
    if (values.owner.startsWith('person:')) return runTask(`${sale.api}/owners`, { lots, seller: values.owner });
    return runTask(`${sale.api}/owners`, {
      lots,
      ownership: /** @type {Body<`${SalePath}/owners`>['ownership']} */ (values.owner),
    });
  });
}

/** @param {Sale} sale */
export function sellerlessLots(sale) {
  const numbers = sale.lots
    .filter(({ terms, view }) => view.state === 'sold' && !terms.seller && terms.billing.ownership === 'consigned')
    .map(lot => lot.terms.number);
  return (
    numbers.length > 0 &&
    section(
      t('Sold lots without a consignor'),
      !sale.view.archived && action(t('Set the owner'), () => setOwner(sale, numbers)),
      h('p', null, t('The hammer prices of these lots are neither income nor owed to anyone: {0}', numbers.join(', '))),
    )
  );
}
