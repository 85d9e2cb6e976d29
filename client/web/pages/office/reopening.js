// Reopens the lots that closed while bidders could not reach the site.
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { date, money, t } from '../all/words.js';
import { edit, moment, reason } from './forms.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

/** @param {Api['Reopenable']} preview @param {number} end */
function describe({ lots, skipped, disclosed }, end) {
  const result = (/** @type {Api['LotView']} */ lot) =>
    lot.state === 'sold' ? `${t('Paddle {0}', lot.leader)}, ${money(lot.price)}` : t('Unsold');
  return [
    el('ul', ...lots.map(lot => el('li', `${t('Lot {0}', lot.number)}: ${result(lot)}`))),
    skipped.length > 0 &&
      el(
        'p',
        t(
          'These lots stay closed, because they may be invoiced, are not English auctions, or were changed by staff: {0}',
          skipped.map(lot => t('Lot {0}', lot)).join(', '),
        ),
      ),
    el('p', t('The first lot closes on {0}. Wins are withdrawn, and registered bidders get an e-mail.', date(end))),
    disclosed && el('p.wrong', t('This sale publishes all bids, so bidders may have seen each other’s maximum bids.')),
  ];
}

/** @param {Sale} sale */
export async function reopenLots(sale) {
  let finish = async () => false;
  const isFilled = await edit(
    t('Reopen after an outage'),
    { since: moment(t('Lots that closed since')), end: moment(t('Close the first lot')), reason: reason() },
    async values => {
      if (!values.since) throw new Error(t('Enter when the outage began.'));
      if (values.end <= Date.now()) throw new Error(t('Enter a closing time in the future.'));
      const preview = await gavel.get(`${sale.api}/reopen-lots`, { since: values.since });
      const count = preview.lots.length;
      if (count === 0) throw new Error(t('No unbilled English lot has closed by the clock since then.'));
      finish = async () => {
        if (!(await confirmed(t('Reopen these lots?'), describe(preview, values.end), t('Reopen')))) return false;
        // The API rounds times down to milliseconds.
        await gavel.command(`${sale.api}/reopen-lots`, { ...values, through: preview.lots[count - 1].end + 1, count });
        return true;
      };
    },
    {
      action: t('Preview'),
      repeatable: true,
      about: t('Times are in {0}.', Intl.DateTimeFormat().resolvedOptions().timeZone),
    },
  );
  return isFilled && finish();
}
