// The download of the visitor's data, and the deletion of the account.
import { houseName } from '../all/config.js';
import { $, button, el, fill, set } from '../all/dom.js';
import { commandWithRecentLogin } from '../all/login.js';
import { ifThere, readNewEmail, readPerson } from '../all/person.js';
import { account, complain, confirmed, gavel, whole } from '../all/site.js';
import { fromServer, t } from '../all/words.js';
import { rowOf } from './row.js';

/** @import { Query } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/** Reads the bids and invoices of all sales. It takes a few archived sales at a time, because a node must load each. */
async function allBids() {
  /** @type {Map<string, object>} */
  const sales = new Map();
  const add = async (/** @type {Query<'/api/account/bids'>} */ query) => {
    const page = await gavel.get('/api/account/bids', query);
    if (page.sales.some(sale => !sale.available))
      throw new Error(t('The service is temporarily unavailable. Try again in a moment.'));
    const billed = await Promise.all(
      page.sales.map(({ sale }) => whole(`/api/sales/${sale}/invoices`, 'invoices', 'from')),
    );
    page.sales.forEach((sale, i) => sales.set(sale.sale, { ...sale, invoices: billed[i].invoices }));
    return page;
  };
  // In this order, a sale that is archived meanwhile cannot be missed.
  const { now } = await add({ archived: 'exclude' });
  for (let from = /** @type {number | null} */ (0); from !== null;)
    from = (await add({ archived: 'only', limit: 8, from })).next;
  return { now, sales: [...sales.values()] };
}

/**
 * Reads everything that the cluster stores about the account. It fails if a part is unavailable, so that a download is
 * never incomplete.
 */
async function allData() {
  const [person, new_email, notifications, logins, bids, watchlist, documents, cart, purchases, items] =
    await Promise.all([
      readPerson({ with_notes: true }),
      readNewEmail(),
      ifThere(gavel.get('/api/person/notifications')),
      ifThere(gavel.get('/api/account/logins')),
      allBids(),
      gavel.get('/api/account/watchlist'),
      ifThere(whole('/api/ledger/documents', 'documents', 'after')),
      gavel.get('/api/account/cart'),
      ifThere(whole('/api/shop/purchases', 'purchases', 'before')),
      ifThere(whole(`/api/shop/sellers/${encodeURIComponent(account.me?.account ?? '')}`, 'items', 'from')),
    ]);
  return {
    house: houseName,
    downloaded: new Date(bids.now).toISOString(),
    account: account.me,
    person: person ? { ...person, new_email } : null,
    notifications,
    logins: logins?.logins ?? [],
    sales: bids.sales,
    watchlist: watchlist.lots.map((/** @type {Api['WatchedLot']} */ { sale, lot }) => ({ sale, lot })),
    documents: documents?.documents ?? [],
    cart: cart.lines,
    purchases: purchases?.purchases ?? [],
    shop_items: items?.items ?? [],
  };
}

async function download() {
  const href = URL.createObjectURL(new Blob([JSON.stringify(await allData(), null, 2)], { type: 'application/json' }));
  set(el('a'), { href, download: 'my-data.json' }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

/** @param {Api['Person'] | undefined} person @param {(isDeleting: boolean) => unknown} onchange */
export function drawRights(person, onchange) {
  const request = (/** @type {boolean} */ cancel) =>
    commandWithRecentLogin('/api/person/delete', { cancel }).then(isSent => isSent && onchange(!cancel), complain);
  const confirm = async () =>
    (await confirmed(
      t('Delete your account?'),
      [
        el('p', t('We erase your details, your watchlist and your password. You cannot undo this.')),
        el(
          'p',
          t(
            'Deletion waits until your bids have closed and your invoices are paid. Invoices that were already issued are kept.',
          ),
        ),
      ],
      t('Delete account'),
    )) && request(false);
  fill(
    $('rights'),
    rowOf(
      t('Download your data'),
      t('Your details, bids, invoices and purchases in one JSON file.'),
      button('button', t('Download'), () => download().catch(complain)),
    ),
    person?.state === 'deleting'
      ? rowOf(
          el('span.st.out', t('Deletion requested')),
          person.waits_for
            ? t('Deletion waits for: {0}', fromServer('obstacle', person.waits_for))
            : t('Your account will be deleted shortly.'),
          button('button', t('Keep account'), () => request(true)),
        )
      : rowOf(
          t('Delete your account'),
          t('We erase your details within 24 hours.'),
          button('button', t('Delete…'), confirm),
        ),
  );
}
