// A sale's lots as a table that staff edit in place.
import { picturesOf } from '../all/photos.js';
import { t } from '../all/words.js';
import { dropTarget, photoChooser } from './chosen_files.js';
import { lotChooser } from './chosen_lots.js';
import { linkConsignors, unknownConsignors } from './consignors.js';
import { corrections, stateOf } from './corrections.js';
import { nameOf, personFinder, readPeople, sum } from './data.js';
import { amountColumn, titleCell } from './lot_cells.js';
import { addLot, editLot, hasOnlyGifts } from './lot_form.js';
import { lotsAway, moveActions, movedLot } from './moves.js';
import { arrangePhotos } from './photos.js';
import { upload, uploadByName } from './uploads.js';
import { ListState, action, h, rowAction, section, table } from './view.js';

/** @import { Lot, Sale } from './data.js' @import { Draw, View } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();

/** @param {Sale} sale @param {Api['LotEntry']} lot */
function pictures(sale, lot) {
  const [first] = picturesOf(sale.id, lot.terms, lot.photos);
  return h(
    'div.line.pictures',
    null,
    first && h('img.thumb', { src: first.small, alt: '', loading: 'lazy' }),
    rowAction(
      first ? String(lot.photos.length || 1) : t('Add'),
      t('Photographs of lot {0}', lot.terms.number),
      () => arrangePhotos(sale, lot),
      lot.terms.number,
    ),
  );
}

/**
 * A charity's sale shows each lot's value, and omits the prices that none of its lots has.
 * @param {Sale} sale @returns {[string, (lot: Lot) => View, string][]}
 */
function termColumns(sale) {
  const isCharity = hasOnlyGifts(sale) || sale.lots.some(lot => lot.terms.fair_value);
  /** @type {[string, 'estimate_low' | 'estimate_high' | 'reserve'][]} */
  const prices = [
    [t('Low estimate'), 'estimate_low'],
    [t('High estimate'), 'estimate_high'],
    [t('Reserve'), 'reserve'],
  ];
  /** @type {ReturnType<typeof termColumns>} */
  const columns = [];
  if (sale.lots.some(lot => lot.terms.live))
    columns.push([t('Kind'), lot => (lot.terms.live ? t('Live') : t('Timed')), 'small']);
  columns.push(amountColumn(sale, t('Start price'), 'start_price'));
  if (isCharity) columns.push(amountColumn(sale, t('Fair market value'), 'fair_value'));
  for (const [label, key] of prices)
    if (!isCharity || sale.lots.some(lot => lot.terms[key])) columns.push(amountColumn(sale, label, key));
  return columns;
}

/** @param {Sale} sale */
function totalWorth(sale) {
  const total = (/** @type {'estimate_low' | 'estimate_high' | 'fair_value'} */ key) =>
    sum(sale.lots, lot => lot.terms[key]);
  const [low, high, value] = [total('estimate_low'), total('estimate_high'), total('fair_value')];
  return value && !low && !high
    ? t('Total fair market value: {0}. Select a cell to edit it.', sale.money(value))
    : t('Total estimate: {0} to {1}. Select a cell to edit it.', sale.money(low), sale.money(high));
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function lotsTab(sale) {
  const [people, unknown, away] = await Promise.all([
    readPeople(sale.lots.map(lot => lot.terms.seller)),
    unknownConsignors(sale),
    lotsAway(sale),
  ]);
  const findPerson = personFinder(people);
  const sellerOf = (/** @type {Api['LotEntry']} */ { terms }) => {
    const person = findPerson(terms.seller);
    return person ? nameOf(person) : terms.seller;
  };
  const chooser = lotChooser(sale);
  const columns = termColumns(sale);
  const found = () => sale.lots.filter(lot => list.matches(lot.terms.number, lot.terms.title, sellerOf(lot)));
  const addFiles = (/** @type {File[]} */ files) => uploadByName(sale, files);
  return () =>
    section(
      t('Lots: {0}', sale.lots.length),
      [
        list.search(t('Search lots')),
        !sale.view.archived && action(t('Add a lot'), () => addLot(sale, people)),
        !sale.view.archived && h('a.button.main', { href: `#/sales/${sale.id}/import` }, t('Import a spreadsheet')),
      ],
      unknown.length > 0 &&
        h(
          'p.line',
          null,
          t('Consignors without a record or an address: {0}', unknown.length),
          !sale.view.archived && action(t('Add consignors to People'), () => linkConsignors(sale, unknown)),
        ),
      sale.lots.length > 0 &&
        !sale.view.archived && [
          h('p.quiet', null, totalWorth(sale)),
          photoChooser(
            addFiles,
            h(
              'p.cap',
              null,
              t('A file named 7-2.jpg becomes the second picture of lot 7. You can also drop files on a row.'),
            ),
          ),
        ],
      chooser.actions(found()),
      list.paged(found(), lots =>
        table(
          t('Lots'),
          lots,
          [
            [t('Lot'), chooser.box, 'fig'],
            [t('Pictures'), lot => pictures(sale, lot)],
            [t('Title'), lot => titleCell(sale, lot), 'grow'],
            [hasOnlyGifts(sale) ? t('Donor') : t('Consignor'), sellerOf, 'small'],
            ...columns,
            [
              '',
              lot =>
                h(
                  'div.line',
                  null,
                  movedLot(sale, lot, away.get(lot.terms.number)) ??
                    (lot.view.state !== 'planned' && stateOf(lot.view)),
                  !sale.view.archived &&
                    rowAction(t('Edit'), t('Lot {0}', lot.terms.number), () => editLot(sale, people, lot)),
                  !away.has(lot.terms.number) && [
                    !sale.view.archived && corrections(sale, lot),
                    moveActions(sale, lot),
                  ],
                ),
            ],
          ],
          {
            name: 'table.data.lot-table',
            props: lot => ({
              key: lot.id ?? lot.terms.number,
              ...dropTarget(files => upload(sale, [[lot.terms.number, files]])),
            }),
          },
        ),
      ),
    );
}
