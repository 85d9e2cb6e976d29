// The live overview of a sale: its bids, the lots without bids, and the lots under their reserve.
import { saleUrl } from '../all/config.js';
import { hasEnded } from '../all/lots.js';
import { gavel, isStaff, tellConnection } from '../all/site.js';
import { moment, t } from '../all/words.js';
import { chatSection } from './chat.js';
import { correctSale, corrections, endActions, resultChange, stateOf } from './corrections.js';
import { sum } from './data.js';
import { ListState, action, figures, h, screen, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' */

const list = new ListState();

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function dayTab(sale) {
  const watch = await gavel.watch(sale.api);
  screen.onLeave.push(() => watch.close());
  watch.onchange = () => screen.draw();
  watch.onconnection = tellConnection;
  return () => {
    const lots = sale.lots.map(lot => ({ ...lot, view: watch.board.views[lot.terms.number] ?? lot.view }));
    const { paused, hammer } = watch.board.sale;
    const isRunning = lots.some(({ view }) => view.state === 'open' || view.state === 'paused');
    const [tabs, shown] = list.filtered(lots, [
      [t('All'), () => true],
      [t('With bids'), ({ view }) => view.bids],
      [t('Without bids'), ({ view }) => !view.bids && view.state !== 'withdrawn'],
      [t('Under reserve'), ({ view }) => view.bids && view.reserve === 'not_met'],
    ]);
    return [
      figures([
        [t('Bids'), sum(lots, lot => lot.view.bids)],
        [t('Sold so far'), sale.money(hammer)],
        [
          t('Highest bids on open lots'),
          sale.money(sum(lots, ({ view }) => (view.bids && !hasEnded(view) ? view.price.minor : 0))),
        ],
        [t('Lots still to close'), lots.filter(lot => !hasEnded(lot.view)).length],
      ]),
      section(
        paused ? t('The sale is paused') : t('Lots'),
        [
          list.search(t('Search lots')),
          h('a.button', { href: `#/sales/${sale.id}/absentee` }, t('Absentee bids')),
          h('a.button', { href: `#/sales/${sale.id}/entry` }, t('Enter results')),
          h('a.button', { href: `#/sales/${sale.id}/pledges` }, t('Paddle raise')),
          h('a.button', { href: `${saleUrl(sale.id)}/desk`, target: '_blank' }, t('Clerk’s desk')),
          paused
            ? action(t('Resume the sale'), () => correctSale(sale, 'resume', t('Resume the sale')), 'button.main')
            : isRunning && action(t('Pause the sale'), () => correctSale(sale, 'pause', t('Pause the sale'))),
          sale.view.start > 0 && isStaff() && endActions(sale, lots),
        ],
        tabs,
        list.paged(
          shown.filter(({ terms }) => list.matches(terms.number, terms.title)),
          some =>
            table(
              t('Lots'),
              some,
              [
                [t('Lot'), lot => lot.terms.number, 'fig'],
                [t('Title'), lot => lot.terms.title, 'serif'],
                [
                  t('Status'),
                  ({ view }) => [
                    stateOf(view),
                    view.state === 'open' && view.end > 0 && h('span.cap', null, moment(view.end, watch.now())),
                  ],
                ],
                [t('Bids'), lot => lot.view.bids, 'num fig'],
                [
                  t('Price'),
                  ({ view }) =>
                    (view.bids > 0 || view.state === 'sold') && view.price.minor > 0 && sale.money(view.price.minor),
                  'num fig',
                ],
                [t('Reserve'), ({ terms }) => terms.reserve > 0 && sale.money(terms.reserve), 'num fig'],
                [t('Paddle'), ({ view }) => view.offered_to || (view.leader > 0 && view.leader), 'num fig'],
                ['', lot => h('div.line', null, resultChange(sale, lot.view), corrections(sale, lot)), 'num'],
              ],
              { props: lot => ({ key: lot.terms.number }) },
            ),
        ),
      ),
      isStaff() && chatSection(sale, watch.board.lines),
    ];
  };
}
