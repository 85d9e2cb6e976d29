// The lots that staff have ticked in a sale's list, and what they can do with them.
import { el } from '../all/dom.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { Sale, listSales } from './data.js';
import { choice, edit, required, text } from './forms.js';
import { action, h, runTask, screen } from './view.js';

/** @import { Api } from '../all/words.js' */

/** @param {Sale} sale @param {string[]} lots */
const remove = async (sale, lots) =>
  (await confirmed(
    t('Delete these lots?'),
    [el('p', lots.join(', ')), el('p', t('Their descriptions and photographs are deleted too. You cannot undo this.'))],
    t('Delete'),
  )) && gavel.command(`${sale.api}/catalogue/edit`, { remove: lots, edition: await editionOf(sale) });

/**
 * Editing a cell raises the edition too, so this compares the lots that the user sees with the current ones.
 * @param {Sale} sale
 */
async function editionOf(sale) {
  const now = await Sale.load(sale.id);
  const outline = (/** @type {Sale} */ { lots }) =>
    JSON.stringify(lots.map(({ terms }) => [terms.number, terms.title]));
  return outline(now) === outline(sale) ? now.view.edition : sale.view.edition;
}

/** @param {Sale} sale @param {string} lot */
const renumber = (sale, lot) =>
  edit(t('Lot {0}', lot), { to: required(t('New number'), lot) }, async ({ to }) =>
    gavel.command(`${sale.api}/catalogue/edit`, { renumber: [{ lot, to }], edition: await editionOf(sale) }),
  );

/** @param {Sale} sale @param {string[]} lots */
const reorder = (sale, lots) =>
  edit(
    lots.length ? t('Change the order') : t('Number from 1'),
    { ...(lots.length > 0 && { before: text(t('Place before lot (empty: at the end)')) }) },
    async values => runTask(`${sale.api}/catalogue/order`, { ...values, lots, edition: await editionOf(sale) }),
    { about: t('All lots get new numbers from 1, without gaps. Print labels and receipts afterwards.') },
  );

/** @param {Sale} sale @param {string[]} lots */
async function assign(sale, lots) {
  const others = (await listSales()).filter(one => one.sale !== sale.id);
  if (!others.length) throw new Error(t('There is no other sale. Create one first.'));
  return edit(
    t('Move to another sale'),
    {
      to: choice(
        t('Sale'),
        others.map(one => /** @type {[string, string]} */ ([one.sale, one.title])),
      ),
    },
    async ({ to }) => {
      /** @type {Api['LotMoves']} */
      const { moves } = await runTask(`${sale.api}/moves`, { to, lots });
      notice('lead', t('Moved to {0}', to), moves.map(move => `${move.lot} → ${move.to.number}`).join(', '));
    },
    {
      action: t('Move'),
      about: t('The lots get the next free numbers there, and keep their consignors and photographs.'),
    },
  );
}

/** @param {Sale} sale */
export function lotChooser(sale) {
  /** @type {Set<string>} */
  const chosen = new Set();
  const select = (/** @type {string[]} */ numbers, /** @type {boolean} */ on) => {
    for (const number of numbers) chosen[on ? 'add' : 'delete'](number);
    screen.draw();
    return false;
  };
  return {
    box: (/** @type {Api['LotEntry']} */ { terms: { number } }) =>
      h(
        'label.pick',
        null,
        h('input', {
          type: 'checkbox',
          checked: chosen.has(number),
          'aria-label': t('Select lot {0}', number),
          onChange: () => select([number], !chosen.has(number)),
        }),
        number,
      ),
    /** @param {Api['LotEntry'][]} listed the lots that match the search */
    actions(listed) {
      const all = listed.map(lot => lot.terms.number);
      const lots = all.filter(number => chosen.has(number));
      return (
        all.length > 0 &&
        h(
          'div.line.chosen',
          null,
          lots.length
            ? action(t('Clear the selection ({0})', lots.length), () => select(all, false), 'button.link')
            : action(t('Select all'), () => select(all, true), 'button.link'),
          lots.length > 0 && action(t('Move to another sale'), () => assign(sale, lots)),
          sale.isDraft && [
            action(lots.length ? t('Change the order') : t('Number from 1'), () => reorder(sale, lots)),
            lots.length === 1 && action(t('Renumber'), () => renumber(sale, lots[0])),
            lots.length > 0 && action(t('Delete'), () => remove(sale, lots)),
          ],
        )
      );
    },
  };
}
