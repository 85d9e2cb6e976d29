// The list of sales, and the frame around the screens of one sale.
import { saleUrl } from '../all/config.js';
import { account, gavel, isStaff, whole } from '../all/site.js';
import { date, money, t } from '../all/words.js';
import { absenteeTab } from './absentee.js';
import { biddersTab } from './bidders.js';
import { cashierTab } from './cashier.js';
import { Sale, listSales } from './data.js';
import { dayTab } from './day.js';
import { duplicateBuyers } from './duplicate_bidders.js';
import { entryTab } from './entry.js';
import { choice, count, edit, required, text, tick } from './forms.js';
import { countHeldMail, heldMailSection, heldSaleSection } from './holds.js';
import { lotImport } from './import.js';
import { invitationsTab } from './invitations.js';
import { lotsTab } from './lots.js';
import { invoicesTab, settlementsTab } from './money.js';
import { overviewTab } from './overview.js';
import { labelsTab } from './labels.js';
import { pledgesTab } from './pledges.js';
import { printTab } from './print.js';
import { RemoteList } from './remote.js';
import { action, h, heading, report, runTask, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @param {Sale} sale @returns {Promise<Draw>} */
async function billingTab(sale) {
  // Invoices and payments must stay usable while the records of people cannot be read.
  const [duplicates, invoices] = await Promise.all([duplicateBuyers(sale).catch(report), invoicesTab(sale)]);
  return () => [duplicates?.(), invoices()];
}

/** Turns "Frühlings Gala!" into "fruhlings-gala". @param {string} words */
const shortNameFrom = words =>
  (
    words
      .normalize('NFKD')
      .toLowerCase()
      .replaceAll('ß', 'ss')
      .replace(/[\p{M}'’]/gu, '')
      .match(/[a-z0-9]+/g) ?? []
  ).join('-');

/** Adds a number if the name is taken. A short name has at most 32 characters. @param {string} title */
async function freeShortName(title) {
  const stem = shortNameFrom(shortNameFrom(title).slice(0, 28)) || 'sale';
  /** @type {Api['SaleList']} */
  const { sales } = await whole('/api/sales', 'sales', 'from', { q: stem, archived: 'include' });
  const taken = new Set(['directory', 'shop', ...sales.map(one => one.sale)]);
  let name = stem;
  for (let number = 2; taken.has(name); ++number) name = `${stem}-${number}`;
  return name;
}

/** A new sale's currency defaults to that of the house's default limit. */
async function addSale() {
  const [{ rules }, sales] = await Promise.all([gavel.get('/api/settings'), listSales()]);
  const minute = 60000;
  const usual = await gavel.get('/api/ledger/default-terms', { currency: rules.limit.currency });
  const softClose = count(
    t('Soft close in minutes (empty: a late bid does not extend the lot)'),
    usual.window || 2 * minute,
    minute,
  );
  const original = choice(t('Copy the terms and the currency of'), [
    ['', t('No other sale')],
    ...sales.map(one => /** @type {[string, string]} */ ([one.sale, one.title])),
  ]);
  original.element.onchange = () => void (softClose.element.hidden = Boolean(original.read()));
  await edit(
    t('New sale'),
    {
      title: required(t('Title')),
      sale: text(t('Short name for links and invoice numbers (empty: from the title)'), '', { autocapitalize: 'none' }),
      currency: text(t('Currency'), rules.limit.currency, { required: '', maxlength: 3 }),
      window: softClose,
      copy_of: original,
      with_unsold: tick(t('Also move its unsold lots here')),
    },
    async values => {
      const { sale } = await runTask('/api/sales', {
        ...values,
        sale: shortNameFrom(values.sale) || (await freeShortName(values.title)),
        currency: values.currency.toUpperCase(),
      });
      location.hash = `#/sales/${sale}`;
    },
    { action: t('Create draft') },
  );
  return false;
}

/** @param {Api['SaleList']['sales'][number]} sale */
function stateOf(sale) {
  if (sale.archived) return status('done', t('Archived'));
  if (sale.draft) return status('watch', t('Draft'));
  if (sale.open) return status('move', t('Bidding'));
  return sale.planned || !sale.lots ? status('lead', t('Published')) : status('done', t('Ended'));
}

const list = new RemoteList(async (q, from) => {
  /** @type {Api['SaleList']} */
  const { sales, next } = await gavel.get('/api/sales', { q, archived: 'include', from: Number(from), limit: 25 });
  // A deleted draft remains as an empty archive.
  return { rows: sales.filter(one => !one.archived || !one.draft || one.lots > 0), next: next ?? 0 };
});

/** @returns {Promise<Draw>} */
export async function salesScreen() {
  const [held] = await Promise.all([countHeldMail(), list.reload()]);
  return () => [
    heading(
      t('Sales'),
      null,
      list.search(t('Search sales')),
      isStaff() && action(t('New sale'), addSale, 'button.main'),
    ),
    heldMailSection(held),
    list.paged(sales =>
      table(
        t('Sales'),
        sales,
        [
          [t('Sale'), sale => h('a', { href: `#/sales/${sale.sale}` }, sale.title)],
          [t('Status'), stateOf],
          [t('Opens'), sale => sale.start > 0 && date(sale.start)],
          [t('Lots'), sale => sale.lots, 'num fig'],
          [t('Sold'), sale => sale.sold, 'num fig'],
          [t('Hammer total'), sale => money(sale.hammer), 'num fig'],
        ],
        {
          empty: list.text
            ? t('No sale matches.')
            : isStaff()
              ? t('There are no sales yet. Enter your details under Settings, then create a sale.')
              : t('No sale is published yet.'),
        },
      ),
    ),
  ];
}

/** @param {string} id @param {string} [tab] @returns {Promise<Draw>} */
export async function saleScreen(id, tab) {
  const sale = await Sale.load(id);
  /**
   * A screen without a label is reached from another one.
   * @type {[string, string, (sale: Sale) => Draw | Promise<Draw>][]}
   */
  const screens = [
    ['overview', t('Overview'), overviewTab],
    ['lots', t('Lots'), lotsTab],
    ['bidders', t('Bidders'), biddersTab],
    ['day', t('Sale day'), dayTab],
    ['cashier', t('Cashier'), cashierTab],
    ['invoices', t('Invoices'), billingTab],
    ['settlements', t('Settlements'), settlementsTab],
    ['print', t('Print and export'), printTab],
    ['entry', '', entryTab],
    ['absentee', '', absenteeTab],
    ['import', '', lotImport],
    ['invitations', '', invitationsTab],
    ['pledges', '', pledgesTab],
    ['labels', isStaff() ? '' : t('Lot labels'), labelsTab],
  ];
  const ofClerks = [
    'bidders',
    'day',
    'entry',
    'absentee',
    'pledges',
    'labels',
    account.me?.profile.cashier && 'cashier',
  ];
  const hidden = sale.view.archived ? ['day', 'entry', 'absentee', 'import', 'invitations', 'pledges'] : [];
  const allowed = screens.filter(([name]) => (isStaff() || ofClerks.includes(name)) && !hidden.includes(name));
  const [current, , load] = allowed.find(([name]) => name === tab) ?? allowed[0];
  const draw = await load(sale);
  return () => [
    heading(
      sale.view.terms.title,
      h('a', { href: '#/sales' }, t('Sales')),
      sale.isDraft && status('watch', t('Draft')),
      h(
        'a.button',
        { href: saleUrl(sale.id), target: '_blank' },
        sale.isDraft ? t('Preview catalogue') : t('View catalogue'),
      ),
    ),
    h(
      'nav.tabs',
      { 'aria-label': t('Sale') },
      allowed.map(
        ([name, label]) =>
          label &&
          h('a', { href: `#/sales/${sale.id}/${name}`, 'aria-current': name === current ? 'page' : undefined }, label),
      ),
    ),
    Boolean(sale.view.archived) &&
      h(
        'p',
        null,
        t('This sale is archived and read-only. You can still record payments, payouts and pickups.'),
        ' ',
        t('To take back a lot or bill again, ask your operator to restore the sale.'),
      ),
    heldSaleSection(sale),
    draw(),
  ];
}
