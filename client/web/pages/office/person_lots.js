// The lots that one person has bid on or consigned.
import { gavel } from '../all/site.js';
import { money, t } from '../all/words.js';
import { RemoteList } from './remote.js';
import { h, section, table } from './view.js';

/** @import { Api } from '../all/words.js' */

/** Returns the section, and the person's paddles in the sales that are not archived. @param {Api['Person']} person */
export async function personLots(person) {
  /** @type {Record<string, string>} */
  const fates = {
    waits: t('Bid placed'),
    leads: t('Highest bid'),
    outbid: t('Outbid'),
    won: t('Won'),
    lost: t('Not won'),
    offered: t('Offered'),
  };
  /** @type {Api['PersonLots']['registrations']} */
  let registrations = [];
  let [hasArchives, withArchives] = [false, false];
  const list = new RemoteList(async (q, page) => {
    const found = await gavel.get(`/api/people/${person.id}/lots`, { q, page: Number(page) });
    if (!page) [registrations, hasArchives] = [found.registrations, found.next > 0];
    return { rows: found.lots, next: withArchives ? found.next : 0 };
  });
  await list.reload();
  const includeArchives = () => {
    withArchives = true;
    list.show(list.load([], '', list.rows.length + 1));
  };
  const lots = () =>
    section(
      t('Lots'),
      [
        list.search(t('Search lots')),
        hasArchives &&
          !withArchives &&
          h('button', { type: 'button', onClick: includeArchives }, t('Include archived sales')),
      ],
      list.paged(rows =>
        table(t('Lots'), rows, [
          [t('Sale'), row => h('a', { href: `#/sales/${row.sale}` }, row.sale_title)],
          [t('Lot'), row => `${row.view.number} ${row.title}`],
          [t('Status'), row => (row.fate ? fates[row.fate] : t('Consigned'))],
          [t('Price'), row => (row.view.bids > 0 || row.view.state === 'sold') && money(row.view.price), 'num fig'],
        ]),
      ),
    );
  return { lots, registrations };
}
