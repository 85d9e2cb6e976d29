// The lots that staff have ticked in a sale's list, and what they can do with them.
import { same } from '../all/changes.js';
import { el } from '../all/dom.js';
import { confirmed, gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { Sale, isSameLot, listSales } from './data.js';
import { choice, edit, editRecord, required, text, tick } from './forms.js';
import { action, h, runTask, screen } from './view.js';

/** @import { Lot } from './data.js' @import { Api } from '../all/words.js' */

const numbersOf = (/** @type {Lot[]} */ lots) => lots.map(lot => lot.terms.number);

/** Reads the lots again, with the edition of the catalogue that has these numbers. @param {Sale} sale @param {Lot[]} seen */
async function locate(sale, seen) {
  const now = await Sale.load(sale.id);
  return { lots: seen.map(lot => now.find(lot)), edition: now.view.edition };
}

/** @param {Sale} sale @param {Lot[]} seen */
async function remove(sale, seen) {
  const warning = t('Their descriptions and photographs are deleted too. You cannot undo this.');
  if (!(await confirmed(t('Delete these lots?'), [el('p', numbersOf(seen).join(', ')), el('p', warning)], t('Delete'))))
    return false;
  const { lots, edition } = await locate(sale, seen);
  const contentOf = (/** @type {Lot} */ { terms, photos }) => [{ ...terms, number: '' }, photos];
  if (!same(lots.map(contentOf), seen.map(contentOf)))
    return notice(
      'out',
      t('Error'),
      t('A colleague has changed these lots, so none was deleted. Check them, then try again.'),
    );
  return gavel.command(`${sale.api}/catalogue/edit`, { remove: numbersOf(lots), edition });
}

/**
 * Editing a cell raises the edition too, so this compares the order that the user sees with the current one.
 * @param {Sale} sale
 */
async function editionOf(sale) {
  const now = await Sale.load(sale.id);
  const isAsSeen =
    same(numbersOf(now.lots), numbersOf(sale.lots)) && now.lots.every((lot, i) => isSameLot(lot, sale.lots[i]));
  return (isAsSeen ? now : sale).view.edition;
}

/** @param {Sale} sale @param {Lot} seen */
const renumber = (sale, seen) =>
  editRecord(
    t('Lot {0}', seen.terms.number),
    { lots: [seen], edition: sale.view.edition },
    () => locate(sale, [seen]),
    ({ lots }) => ({ to: required(t('New number'), lots[0].terms.number) }),
    ({ to }, { lots, edition }) =>
      gavel.command(`${sale.api}/catalogue/edit`, { renumber: [{ lot: lots[0].terms.number, to }], edition }),
  );

/** @param {Sale} sale @param {string[]} lots */
const reorder = (sale, lots) =>
  edit(
    lots.length ? t('Change the order') : t('Number from 1'),
    { ...(lots.length > 0 && { before: text(t('Place before lot (empty: at the end)')) }) },
    async values => runTask(`${sale.api}/catalogue/order`, { ...values, lots, edition: await editionOf(sale) }),
    { about: t('All lots get new numbers from 1, without gaps. Print labels and receipts afterwards.') },
  );

/** @param {Sale} sale @param {Lot[]} seen */
async function assign(sale, seen) {
  const others = (await listSales()).filter(one => one.sale !== sale.id);
  if (!others.length) throw new Error(t('There is no other sale. Create one first.'));
  return edit(
    t('Move to another sale'),
    {
      to: choice(
        t('Sale'),
        others.map(one => /** @type {[string, string]} */ ([one.sale, one.title])),
      ),
      keep_numbers: tick(t('Keep their numbers where they are free'), true),
    },
    async ({ to, keep_numbers }) => {
      const { lots } = await locate(sale, seen);
      const lot_ids = sale.isDraft ? /** @type {string[]} */ (lots.map(lot => lot.id)) : undefined;
      const { moves } = await runTask(`${sale.api}/moves`, { to, lots: numbersOf(lots), lot_ids, keep_numbers });
      notice('lead', t('Moved to {0}', to), moves.map(move => `${move.lot} → ${move.to.number}`).join(', '));
    },
    {
      action: t('Move'),
      about: t('The lots keep their consignors and photographs. A lot that needs a new number goes to the end.'),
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
      const lots = listed.filter(lot => chosen.has(lot.terms.number));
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
            action(lots.length ? t('Change the order') : t('Number from 1'), () => reorder(sale, numbersOf(lots))),
            lots.length === 1 && action(t('Renumber'), () => renumber(sale, lots[0])),
            lots.length > 0 && action(t('Delete'), () => remove(sale, lots)),
          ],
        )
      );
    },
  };
}
