// A sale's results: its totals, the share sold, and a chart against the estimates.
import { percent } from '../all/dom.js';
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { sum } from './data.js';
import { figures, h, section } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['DocumentSummary']} Issued */

/**
 * Each category's hammer total against the estimate of its sold lots.
 * @param {Sale} sale
 * @param {Api['LotEntry'][]} sold
 */
function chart(sale, sold) {
  const rows = [...new Set(sold.map(lot => lot.terms.category))]
    .map(category => {
      const lots = sold.filter(lot => lot.terms.category === category);
      const low = sum(lots, lot => lot.terms.estimate_low);
      return {
        category,
        low,
        high: sum(lots, lot => lot.terms.estimate_high || lot.terms.estimate_low),
        hammer: sum(lots, lot => lot.view.price.minor),
      };
    })
    .sort((a, b) => b.hammer - a.hammer)
    .slice(0, 12);
  const most = Math.max(1, ...rows.flatMap(row => [row.high, row.hammer]));
  return h(
    'figure.chart',
    null,
    h('figcaption.cap', null, t('The bar is the estimate of the sold lots. The mark is their hammer total.')),
    rows.map(({ category, low, high, hammer }) => [
      h('span', null, category || t('No category')),
      h(
        'span.track',
        { role: 'img', 'aria-label': t('Estimate {0}', `${sale.money(low)}–${sale.money(high)}`) },
        h('i', { style: { '--at': percent(low / most), '--to': percent(high / most) } }),
        h('b', { style: { '--at': percent(hammer / most) } }),
      ),
      h('span.fig.num', null, sale.money(hammer)),
    ]),
  );
}

/** Reads all sales if none is given. @param {string} [sale] @returns {Promise<Api['UninvoicedSale'][]>} */
export const readUninvoiced = async sale => (await gavel.get('/api/ledger/uninvoiced', { sale })).sales;

/** @param {Sale} sale @param {Issued[]} invoices @param {Api['UninvoicedSale']} [uninvoiced] */
export function results(sale, invoices, uninvoiced) {
  const open = sum(invoices, one => (one.kind === 'invoice' ? Math.max(0, one.balance.minor) : 0));
  const unbilled = uninvoiced?.amount.minor ?? 0;
  const sold = sale.lots.filter(lot => lot.view.state === 'sold');
  const offered = sale.lots.filter(lot => lot.view.state === 'sold' || lot.view.state === 'passed').length;
  const hasEstimates = sold.some(({ terms }) => terms.estimate_low || terms.estimate_high);
  const share = offered ? sold.length / offered : 0;
  return section(
    t('Results'),
    null,
    h(
      'div.columns',
      null,
      figures([
        [
          t('Hammer total'),
          sale.money(sale.view.hammer),
          hasEstimates &&
            t(
              'Estimate {0}',
              `${sale.money(sum(sold, lot => lot.terms.estimate_low))}–${sale.money(sum(sold, lot => lot.terms.estimate_high || lot.terms.estimate_low))}`,
            ),
        ],
        [
          t('Still to collect'),
          uninvoiced?.problem
            ? t('At least {0}', sale.money(open))
            : sale.money(open + unbilled - (uninvoiced?.prepaid ?? 0)),
          t('{0} open of {1} invoiced', sale.money(open), sale.money(sum(invoices, one => one.total.minor))),
        ],
        [t('Not invoiced'), uninvoiced?.problem ? t('Unknown') : sale.money(unbilled), uninvoiced?.problem],
        [
          t('Share sold'),
          `${Math.round(100 * share)}%`,
          [h('span.share', { style: { '--at': percent(share) } }), t('{0} of {1}', sold.length, offered)],
        ],
      ]),
      hasEstimates && chart(sale, sold),
    ),
  );
}
