// The bids that bidders have left with the house, on lots that have not ended.
import { PaddleNames } from '../all/paddles.js';
import { gavel, isStaff } from '../all/site.js';
import { date, t } from '../all/words.js';
import { edit, reason } from './forms.js';
import { ListState, h, rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function absenteeTab(sale) {
  const paddles = new PaddleNames(sale.api);
  /** @type {[Api['AbsenteeBids'], void]} */
  const [{ bids }] = await Promise.all([gavel.get(`${sale.api}/absentee-bids`), paddles.refresh()]);
  const titles = new Map(sale.lots.map(({ terms }) => [terms.number, terms.title]));
  const voiding = (/** @type {Api['AbsenteeBid']} */ { lot, bid }) => {
    const name = `${t('Lot {0}', lot)}, ${t('Paddle {0}', bid.paddle)}, ${sale.money(bid.amount)}`;
    return rowAction(t('Void'), name, () =>
      edit(
        name,
        { reason: reason() },
        values => gavel.command(`${sale.lotApi(lot)}/void`, { ordinal: bid.ordinal, ...values }),
        { action: t('Void') },
      ),
    );
  };
  return () =>
    section(
      t('Absentee bids'),
      list.search(t('Search')),
      list.paged(
        bids.filter(({ lot, bid }) => list.matches(lot, titles.get(lot), bid.paddle, paddles.names.get(bid.paddle))),
        some =>
          table(t('Absentee bids'), some, [
            [t('Lot'), one => one.lot, 'fig'],
            [t('Title'), one => titles.get(one.lot), 'serif'],
            [t('Bidder'), ({ bid }) => [h('span.paddle', null, bid.paddle), ' ', paddles.names.get(bid.paddle)]],
            [t('Time'), ({ bid }) => date(bid.time)],
            [t('Maximum bid'), ({ bid }) => (bid.amount ? sale.money(bid.amount) : t('Sealed bids')), 'num fig'],
            ['', one => isStaff() && voiding(one), 'num'],
          ]),
      ),
    );
}
