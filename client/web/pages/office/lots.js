// A sale's lots as a table that staff edit in place.
import { picturesOf } from '../all/photos.js';
import { putLot } from '../all/put_lot.js';
import { notice } from '../all/site.js';
import { t } from '../all/words.js';
import { lotChooser } from './chosen_lots.js';
import { linkConsignors, unknownConsignors } from './consignors.js';
import { corrections, stateOf } from './corrections.js';
import { nameOf, personFinder, readPeople, searchPeople, sum } from './data.js';
import { amount, amountText, choice, count, edit, lines, merged, minorIn, reason, required, text } from './forms.js';
import { lotsAway, moveActions, movedLot } from './moves.js';
import { arrangePhotos, dropTarget, pickFiles, upload, uploadByName } from './photos.js';
import { remoteChoice } from './remote.js';
import { readLedgerSettings, treatmentOptions } from './tax.js';
import { ListState, action, h, report, rowAction, screen, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();
const needsReason = (/** @type {Api['LotEntry']} */ lot) => lot.has_bids || lot.view.state !== 'planned';
/** Cells are saved one after the other. */
let saving = Promise.resolve();

/** @param {Sale} sale @param {Api['LotEntry']} lot @param {Partial<Api['LotTerms']>} change */
async function save(sale, lot, change, why = '') {
  lot.terms = await putLot(sale.api, lot.terms.number, current => merged(lot.terms, change, current), why);
  notice('lead', t('Saved'), t('Lot {0}', lot.terms.number));
}

/** @param {Sale} sale @param {Api['Person'][]} people @param {Api['LotEntry']} [lot] absent for a new lot */
async function editLot(sale, people, lot) {
  const { currency } = sale;
  const terms = lot?.terms;
  const { tax } = await readLedgerSettings();
  const findPerson = personFinder(people);
  /** @type {[string, string][]} */
  const sellers = [...new Set(sale.lots.map(one => one.terms.seller))].flatMap(name => {
    const person = name.startsWith('person:') && findPerson(name);
    return person || (name && name === terms?.seller) ? [[name, person ? nameOf(person) : name]] : [];
  });
  const seller = await remoteChoice(
    t('Consignor'),
    async q => (await searchPeople(q)).people.map(person => [`person:${person.id}`, nameOf(person)]),
    { fixed: [['', '–'], ...sellers], value: terms?.seller, searchLabel: t('Search people') },
  );
  const next = 1 + Math.max(0, ...sale.lots.map(one => parseInt(one.terms.number) || 0));
  return edit(
    terms ? t('Lot {0}', terms.number) : t('Add a lot'),
    {
      number: text(t('Lot number'), terms?.number ?? String(next), { required: '', readonly: terms && '' }),
      title: required(t('Title'), terms?.title),
      description: lines(t('Description'), terms?.description),
      start: amount(t('Start price'), terms?.start_price.minor ?? 0, currency),
      estimate_low: amount(t('Low estimate'), terms?.estimate_low ?? 0, currency),
      estimate_high: amount(t('High estimate'), terms?.estimate_high ?? 0, currency),
      reserve: amount(t('Reserve'), terms?.reserve ?? 0, currency),
      buy_now: amount(t('Buy-now price'), terms?.buy_now ?? 0, currency),
      seller,
      maker: text(t('Maker'), terms?.maker),
      category: text(t('Category'), terms?.category),
      condition: lines(t('Condition report'), terms?.condition),
      quantity: count(t('Quantity'), terms?.quantity ?? 1),
      tax_treatment: choice(
        t('Tax treatment'),
        treatmentOptions(tax, t('As in the sale’s terms'), terms?.billing.tax_treatment),
        terms?.billing.tax_treatment,
      ),
      ...(lot && needsReason(lot) && { why: reason() }),
    },
    async ({ start, tax_treatment, why, ...values }) => {
      const change = { ...values, start_price: { minor: start || (lot ? 0 : values.estimate_low), currency } };
      if (lot)
        return save(sale, lot, { ...change, billing: { ...lot.terms.billing, tax_treatment } }, String(why ?? ''));
      await putLot(sale.api, values.number, null, '', { ...change, billing: { tax_treatment } });
    },
  );
}

/**
 * @param {Sale} sale @param {Api['LotEntry']} lot @param {string} label @param {string} shown
 * @param {(typed: string) => Partial<Api['LotTerms']>} changeFor @param {string} name
 */
function cell(sale, lot, label, shown, changeFor, name) {
  const commit = async (/** @type {HTMLInputElement} */ input) => {
    const change = changeFor(input.value);
    if (!needsReason(lot)) await save(sale, lot, change);
    else if (
      !(await edit(t('Lot {0}', lot.terms.number), { why: reason() }, ({ why }) => save(sale, lot, change, why)))
    )
      input.value = shown;
    input.removeAttribute('aria-invalid');
  };
  return h(name, {
    'aria-label': `${label}, ${t('Lot {0}', lot.terms.number)}`,
    ref: showUnlessEdited(shown),
    onChange(/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: input }) {
      saving = saving
        .then(() => commit(input))
        .catch(error => {
          input.setAttribute('aria-invalid', 'true');
          report(error);
        })
        .then(screen.draw);
    },
  });
}

/** A redraw must not replace what the user is typing, or what could not be saved. @param {string} shown */
const showUnlessEdited = shown => (/** @type {HTMLInputElement | null} */ input) => {
  if (!input || input.dataset.shown === shown || input === document.activeElement) return;
  input.value = input.dataset.shown = shown;
};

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
  /**
   * @param {string} label
   * @param {'estimate_low' | 'estimate_high' | 'reserve' | 'start_price'} key
   * @returns {[string, (lot: Api['LotEntry']) => import('./view.js').View, string]}
   */
  const amountColumn = (label, key) => [
    label,
    lot =>
      cell(
        sale,
        lot,
        label,
        amountText(key === 'start_price' ? lot.terms[key].minor : lot.terms[key], sale.currency),
        typed => {
          const minor = minorIn(label, typed, sale.currency);
          return { [key]: key === 'start_price' ? { minor, currency: sale.currency } : minor };
        },
        'input.fig',
      ),
    'num',
  ];
  const chooser = lotChooser(sale);
  const found = () => sale.lots.filter(lot => list.matches(lot.terms.number, lot.terms.title, sellerOf(lot)));
  const addFiles = (/** @type {File[]} */ files) => uploadByName(sale, files);
  return () =>
    section(
      t('Lots: {0}', sale.lots.length),
      [
        list.search(t('Search lots')),
        !sale.view.archived && action(t('Add a lot'), () => editLot(sale, people)),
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
            [
              t('Title'),
              lot => cell(sale, lot, t('Title'), lot.terms.title, title => ({ title: title.trim() }), 'input.serif'),
            ],
            [t('Consignor'), sellerOf, 'small'],
            amountColumn(t('Start price'), 'start_price'),
            amountColumn(t('Low estimate'), 'estimate_low'),
            amountColumn(t('High estimate'), 'estimate_high'),
            amountColumn(t('Reserve'), 'reserve'),
            [
              '',
              lot =>
                h(
                  'div.line',
                  null,
                  movedLot(sale, away.get(lot.terms.number)) ?? (lot.view.state !== 'planned' && stateOf(lot.view)),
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
              key: lot.terms.number,
              ...dropTarget(files => upload(sale, [[lot.terms.number, files]])),
            }),
          },
        ),
      ),
    );
}
