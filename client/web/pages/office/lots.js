// A sale's lots as a table that staff edit in place.
import { picturesOf } from '../all/photos.js';
import { t } from '../all/words.js';
import { lotChooser } from './chosen_lots.js';
import { linkConsignors, unknownConsignors } from './consignors.js';
import { corrections, stateOf } from './corrections.js';
import { nameOf, personFinder, readPeople, sum } from './data.js';
import { amountColumn, titleCell } from './lot_cells.js';
import { addLot, editLot } from './lot_form.js';
import { lotsAway, moveActions, movedLot } from './moves.js';
import { arrangePhotos, dropTarget, pickFiles, upload, uploadByName } from './photos.js';
import { ListState, action, h, rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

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
          h(
            'p.quiet',
            null,
            t(
              'Total estimate: {0} to {1}. Select a cell to edit it.',
              sale.money(sum(sale.lots, lot => lot.terms.estimate_low)),
              sale.money(sum(sale.lots, lot => lot.terms.estimate_high)),
            ),
          ),
          h(
            'div.drop',
            dropTarget(addFiles),
            pickFiles(t('Drop photographs here, or choose files'), addFiles, { multiple: true }),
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
            [t('Consignor'), sellerOf, 'small'],
            amountColumn(sale, t('Start price'), 'start_price'),
            amountColumn(sale, t('Low estimate'), 'estimate_low'),
            amountColumn(sale, t('High estimate'), 'estimate_high'),
            amountColumn(sale, t('Reserve'), 'reserve'),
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
