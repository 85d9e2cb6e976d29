// A paddle raise: the auctioneer names an amount, and a clerk records the paddles of the guests who give it.
import { el, fill } from '../all/dom.js';
import { PaddleNames } from '../all/paddles.js';
import { confirmed, gavel, isStaff, notice, whole } from '../all/site.js';
import { t } from '../all/words.js';
import { cancelPledge } from './adjustments.js';
import { askForRetry, mayHaveRun } from './booking.js';
import { sum } from './data.js';
import { amount, edit, editMoney, required, text } from './forms.js';
import { ListState, action, figures, h, orEmpty, rowAction, runTask, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();

/** @param {Sale} sale @param {PaddleNames} paddles */
async function recordPledges(sale, paddles) {
  const field = text(t('Paddles, separated by spaces'), '', { rows: 2, required: '' });
  const read = () => [...new Set(field.read().match(/[^\s,;]+/g))];
  const nameOf = (/** @type {string} */ word) => /^\d+$/.test(word) && paddles.names.get(Number(word));
  const holders = el('output.small');
  const draw = () =>
    fill(holders, ...read().map(word => el('div', el('b.fig', word), ' ', nameOf(word) || t('Not registered'))));
  field.element.addEventListener('input', draw);
  void paddles.refresh().then(draw);
  // The task can fail after some paddles, so the form cannot say that nothing was booked.
  let wasSent = false;
  await edit(
    t('Record pledges'),
    {
      minor: amount(t('Amount for each paddle'), 0, sale.currency),
      words: { element: el('div.stack', field.element, holders), read },
    },
    async ({ minor, words }) => {
      if (!words.every(nameOf)) await paddles.refresh();
      const unknown = words.filter(word => !nameOf(word));
      if (unknown.length)
        throw new Error(t('Not registered: {0}. Correct or remove these paddles.', unknown.join(', ')));
      wasSent = true;
      /** @type {Api['RaisedPaddles']} */
      const done = await runTask(`${sale.api}/pledges`, { amount: minor, paddles: words.map(Number) }).catch(error =>
        Promise.reject(mayHaveRun(error) ? askForRetry(error) : error),
      );
      const repeated = done.paddles.filter(one => one.repeated).map(one => one.paddle);
      notice(
        'lead',
        t('New pledges of {0}: {1}', sale.money(minor), done.paddles.length - repeated.length),
        repeated.length ? t('Already recorded: {0}', repeated.join(', ')) : '',
      );
    },
  );
  return wasSent;
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function pledgesTab(sale) {
  const paddles = new PaddleNames(sale.api);
  /** @type {[Pick<Api['Pledges'], 'pledges'>, Api['DocumentSummary'][], void]} */
  const [{ pledges }, documents] = await Promise.all([
    orEmpty(whole('/api/ledger/pledges', 'pledges', 'from', { sale: sale.id }), { pledges: [] }),
    sale.documents(),
    paddles.refresh(),
  ]);
  pledges.reverse();
  const invoices = new Map(documents.flatMap(one => one.donations.map(({ id }) => [id, one.number])));
  /** @param {Api['Pledge']} pledge */
  const removal = pledge => {
    const name = `${t('Paddle {0}', pledge.paddle)}, ${sale.money(pledge.amount)}`;
    const cancel = () =>
      editMoney(
        `${name}: ${paddles.names.get(pledge.paddle) ?? ''}`,
        { reason: required(t('Reason (the credit note prints it)')) },
        ({ reason }, book) => cancelPledge(sale.id, pledge.id, reason, book),
        {
          action: t('Cancel the pledge'),
          about: t('If the pledge is on an invoice, this issues a credit note. If it is paid, a refund becomes due.'),
        },
      );
    const remove = async () =>
      (await confirmed(name, [el('p', paddles.names.get(pledge.paddle))], t('Remove'))) &&
      gavel
        .command('/api/ledger/pledges/remove', { sale: sale.id, id: pledge.id })
        // A cashier has invoiced it since the list was read, or its invoice waits for a reissue.
        .catch(error => (error.code === 'admin_required' && isStaff() ? cancel() : Promise.reject(error)));
    return invoices.has(pledge.id)
      ? rowAction(t('Cancel the pledge'), name, cancel)
      : rowAction(t('Remove'), name, remove);
  };
  return () => [
    figures([
      [t('Pledged'), sale.money(sum(pledges, one => one.amount))],
      [t('Pledges'), pledges.length],
    ]),
    section(
      t('Paddle raise'),
      [list.search(t('Search')), action(t('Record pledges'), () => recordPledges(sale, paddles), 'button.main')],
      list.paged(
        pledges.filter(one => list.matches(one.paddle, paddles.names.get(one.paddle))),
        some =>
          table(
            t('Pledges'),
            some,
            [
              [t('Paddle'), one => h('span.paddle', null, one.paddle)],
              [
                t('Name'),
                one => [
                  paddles.names.get(one.paddle),
                  invoices.has(one.id) && h('span.cap', null, t('On invoice {0}', invoices.get(one.id) ?? '')),
                ],
              ],
              [t('Amount'), one => sale.money(one.amount), 'num fig'],
              ['', removal, 'num'],
            ],
            { empty: t('Each pledge becomes a donation on the guest’s invoice.') },
          ),
      ),
    ),
  ];
}
