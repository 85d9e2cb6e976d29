// Moves unsold lots to another sale or to the shop, and recalls them.
import { gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { listSales } from './data.js';
import { amount, choice, edit, required } from './forms.js';
import { rowAction, runTask, status } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

/** The moves that keep lots away, by lot number. @param {Sale} sale @returns {Promise<Map<string, Api['LotMove']>>} */
export async function lotsAway(sale) {
  const { moves } = await gavel.get(`${sale.api}/moves`);
  return new Map(
    moves.filter(({ state }) => state !== 'refused' && state !== 'recalled').map(move => [move.lot, move]),
  );
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
const listInShop = (sale, lot) =>
  edit(
    t('List lot {0} in the shop', lot.terms.number),
    {
      price: amount(
        t('Price'),
        lot.terms.reserve ? 0 : lot.terms.start_price.minor,
        sale.currency,
        lot.terms.reserve || lot.terms.start_price.minor,
      ),
    },
    async ({ price }) => {
      const { item } = await sale.changeLot(lot, (now, lot_id) =>
        runTask(`${sale.lotApi(now.terms.number)}/shop`, { price, lot_id }),
      );
      notice('lead', t('Listed in the shop'), `${item.name}, ${sale.money(item.price.minor)}`);
    },
    {
      action: t('List in shop'),
      about: t('The lot leaves this sale, with its consignor, tax treatment and photographs.'),
    },
  );

/** @param {Sale} sale @param {Api['LotEntry']} lot */
async function moveToSale(sale, lot) {
  const { terms } = lot;
  const others = (await listSales()).filter(one => one.sale !== sale.id);
  if (!others.length) throw new Error(t('There is no other sale. Create one first.'));
  return edit(
    t('Move lot {0}', terms.number),
    {
      to: choice(
        t('Sale'),
        others.map(one => /** @type {[string, string]} */ ([one.sale, one.title])),
      ),
      number: required(t('Lot number'), terms.number),
    },
    values =>
      sale.changeLot(lot, (now, lot_id) => runTask(`${sale.lotApi(now.terms.number)}/move`, { ...values, lot_id })),
    { action: t('Move'), about: t('The lot leaves this sale, with its consignor, tax treatment and photographs.') },
  );
}

/** @param {Sale} sale @param {Api['LotEntry']} lot */
export const moveActions = (sale, lot) =>
  !sale.view.archived &&
  lot.view.state === 'passed' &&
  !lot.view.offered_to && [
    rowAction(t('Move'), t('Lot {0}', lot.terms.number), () => moveToSale(sale, lot)),
    rowAction(t('List in shop'), t('Lot {0}', lot.terms.number), () => listInShop(sale, lot)),
  ];

/** Shows where the lot is. @param {Sale} sale @param {Api['LotEntry']} lot @param {Api['LotMove']} [move] */
export const movedLot = (sale, lot, move) =>
  move && [
    move.state !== 'moved'
      ? status('watch', t('In transit'))
      : status('done', move.to.sale ? t('Moved to {0}', move.to.sale) : t('In the shop')),
    !sale.view.archived &&
      rowAction(t('Recall'), t('Lot {0}', move.lot), () =>
        sale.changeLot(lot, (now, lot_id) => runTask(`${sale.lotApi(now.terms.number)}/recall`, { lot_id })),
      ),
  ];
