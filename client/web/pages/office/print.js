// A sale's printed lists, its exports and its consignors' receipts.
import { url } from '../all/config.js';
import { t } from '../all/words.js';
import { nameOf, personFinder, readPeople, shownName } from './data.js';
import { choice, edit, text } from './forms.js';
import { action, h, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' */

/** @param {Sale} sale */
async function printConsignorReceipt(sale) {
  const personFor = personFinder(await readPeople(sale.lots.map(lot => lot.terms.seller)));
  /** @type {Map<string, string>} */
  const consignors = new Map();
  for (const {
    terms: { seller },
  } of sale.lots) {
    const person = seller.startsWith('person:') && personFor(seller);
    if (person) consignors.set(String(person.id), `${nameOf(person)} (${person.id})`);
    else if (seller) consignors.set(seller, shownName(seller, personFor));
  }
  let pdf = '';
  await edit(
    t('Consignor’s receipt'),
    {
      party: choice(
        t('Consignor'),
        [['', t('All consignors')], ...[...consignors].sort((a, b) => a[1].localeCompare(b[1]))],
        '',
      ),
      name: choice(
        t('Receipt for'),
        [
          ['consignments', t('Lots brought in')],
          ['returns', t('Lots taken back')],
        ],
        'consignments',
      ),
      lots: text(t('Only these lots, such as 1, 2, 12A')),
    },
    async ({ name, party, lots }) => {
      const address = (/** @type {string} */ format) =>
        url(
          `${sale.api}/exports/${name}.${format}?party=${encodeURIComponent(party)}&lots=${encodeURIComponent(lots)}`,
        );
      // The quick CSV request lets the dialog show a refusal, which a download cannot.
      const response = await fetch(address('csv'));
      if (!response.ok) throw new Error((await response.json()).message);
      if (!(await response.text()).trim().includes('\n')) throw new Error(t('No lot matches this choice.'));
      pdf = address('pdf');
    },
    {
      action: t('Download PDF'),
      about: t('Without lot numbers, a return lists the lots that are unsold or withdrawn.'),
    },
  );
  // While an edited form is open, the browser would ask whether to leave the page.
  if (pdf) location.assign(pdf);
  return false;
}

/** @param {Sale} sale @returns {Draw} */
export function printTab(sale) {
  const all = ['pdf', 'xlsx', 'csv'];
  /** @type {[string, string, string[]][]} */
  const books = [
    ['catalogue', t('Catalogue'), all],
    ['auctioneer', t('Auctioneer’s book, with reserves and absentee bids'), all],
    ['consignments', t('Lots brought in'), all],
    ['returns', t('Lots taken back'), all],
    ['bidders', t('Bidders'), all],
    ['bids', t('Bids'), all],
    ['results', t('Results'), all],
    ['pickup', t('Pickup list'), all],
    ['invoices', t('Invoices'), all],
    ['payments', t('Payments'), all],
    ['reminders', t('Payment reminders'), all],
    ['receipts', t('Donation receipts'), all],
    ['settlements', t('Settlements'), all],
    ['journal', t('Journal for your accountant'), all],
    ['liveauctioneers', t('Catalogue for {0}', 'LiveAuctioneers'), ['csv']],
    ['the-saleroom', t('Catalogue for {0}', 'the-saleroom'), ['csv']],
  ];
  return () =>
    section(
      t('Print and export'),
      [
        action(t('Consignor’s receipt'), () => printConsignorReceipt(sale)),
        h('a.button', { href: `#/sales/${sale.id}/labels` }, t('Lot labels')),
      ],
      table(t('Print and export'), books, [
        [t('List'), ([, label]) => label],
        [
          '',
          ([name, label, formats]) =>
            h(
              'div.line',
              null,
              formats.map(format =>
                h(
                  'a.button',
                  {
                    href: url(`${sale.api}/exports/${name}.${format}`),
                    'aria-label': `${format.toUpperCase()}: ${label}`,
                  },
                  format.toUpperCase(),
                ),
              ),
            ),
        ],
      ]),
    );
}
