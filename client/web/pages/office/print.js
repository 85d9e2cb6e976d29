// A sale's printed lists, exports and lot labels.
import { url } from '../all/config.js';
import { qrShape } from '../all/qr.js';
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { action, h, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @param {Sale} sale @returns {Draw} */
export function printTab(sale) {
  const all = ['pdf', 'xlsx', 'csv'];
  /** @type {[string, string, string[]][]} */
  const books = [
    ['catalogue', t('Catalogue'), all],
    ['auctioneer', t('Auctioneer’s book, with reserves and absentee bids'), all],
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
      h('a.button', { href: `#/sales/${sale.id}/labels` }, t('Lot labels')),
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

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function labelsTab(sale) {
  /** @type {Api['LotLabels']} */
  const { labels } = await gavel.get(`${sale.api}/labels`);
  return () => [
    section(
      t('Lot labels'),
      action(t('Print'), () => print(), 'button.main'),
      h('p.quiet', null, t('Each code opens the lot’s page.')),
    ),
    h(
      'ul.labels',
      null,
      labels.map(({ lot, title, url, qr }) => {
        const { viewBox, d } = qrShape(qr);
        return h(
          'li',
          null,
          h('svg.qr', { viewBox, role: 'img', 'aria-label': url }, h('path', { d })),
          h('p', null, h('span.fig', null, lot), title),
        );
      }),
    ),
  ];
}
