// A sale's progress from draft to settled, its checklist, its terms and its schedule.
import { el } from '../all/dom.js';
import { hasEnded } from '../all/lots.js';
import { confirmed, gavel } from '../all/site.js';
import { date, duration, rate, t } from '../all/words.js';
import {
  amount,
  choice,
  count,
  edit,
  lines,
  merged,
  moment,
  onlyChanged,
  required,
  taxRate,
  text,
  tick,
  tiers,
} from './forms.js';
import { pickFiles } from './photos.js';
import { readLedgerSettings, treatmentOptions } from './tax.js';
import { action, facts, h, section, status } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const minute = 60000;

/** @param {Sale} sale @param {Api['TaxTable']} tax */
function editTerms(sale, tax) {
  const { terms } = sale.view;
  return edit(
    t('Terms of the sale'),
    {
      title: required(t('Title'), terms.title),
      premium: tiers(t('Buyer’s premium'), 'rate', terms.premium, sale.currency),
      commission: tiers(t('Seller’s commission'), 'rate', terms.commission, sale.currency),
      tax_treatment: choice(
        t('Tax treatment'),
        treatmentOptions(tax, t('The single rate below'), terms.tax_treatment),
        terms.tax_treatment,
      ),
      tax: taxRate(t('Tax on premium and commission'), terms.tax, terms.tax_tenths),
      window: count(t('Soft close in minutes'), terms.window, minute),
      limit: amount(t('Default bidding limit'), terms.limit.minor, sale.currency),
      conditions: lines(t('Conditions of sale'), terms.conditions),
      full_disclosure: tick(t('Publish all bids and reserves after each lot ends'), terms.full_disclosure),
      steps: tiers(t('Bid increments'), 'step', terms.steps, sale.currency),
      reason: text(t('Reason, if the sale has bids (bidders can see it)')),
    },
    async ({ reason, limit, tax: single, ...values }) => {
      /** @type {Api['SaleView']} */
      const now = await gavel.get(`${sale.api}/terms`);
      const changed = merged(
        terms,
        { ...values, tax: single.rate, tax_tenths: single.tenths, limit: { minor: limit, currency: sale.currency } },
        now.terms,
      );
      await gavel.command(`${sale.api}/terms`, {
        terms: changed,
        revision: now.revision,
        reason,
        clears_tax_tenths: Boolean(now.terms.tax_tenths),
      });
    },
  );
}

/** @param {Sale} sale */
const editPresentation = ({ api, view: { presentation } }) =>
  edit(
    t('Summary and video'),
    {
      description: text(t('Summary for the home page'), presentation.description),
      video: text(t('Address of a video stream'), presentation.video, { type: 'url' }),
    },
    values => gavel.command(`${api}/presentation`, onlyChanged(presentation, values)),
  );

/** @param {Sale} sale */
const schedule = sale =>
  edit(
    t('Schedule the sale'),
    {
      kind: choice(t('Kind of sale'), [
        ['timed', t('Timed: lots close by the clock')],
        ['live', t('Live: a clerk sells the lots')],
      ]),
      start: moment(t('Open bidding (empty: now)')),
      end: moment(t('Close the first lot (timed sales)')),
      every: count(t('Seconds between the lots’ closing times'), 0, 1000),
    },
    ({ kind, start, end, every }) => {
      if (kind === 'timed' && !end) throw new Error(t('Enter when the first lot closes.'));
      return gavel.command(`${sale.api}/schedule`, kind === 'timed' ? { start, end, every } : { start });
    },
    {
      action: t('Schedule'),
      about: t(
        'This applies to all lots that have not opened. Times are in {0}.',
        Intl.DateTimeFormat().resolvedOptions().timeZone,
      ),
    },
  );

/** @param {Sale} sale */
const publish = async sale =>
  (await confirmed(
    t('Publish the sale?'),
    [el('p', t('Everyone can then see the catalogue. You cannot undo this.'))],
    t('Publish'),
  )) && gavel.post(`${sale.api}/publish`, {});

/** @param {Sale} sale @param {Api['DocumentSummary'][]} documents */
function stages(sale, documents) {
  const has = (/** @type {string} */ kind) => documents.some(one => one.kind === kind);
  /** @type {[string, boolean][]} */
  const all = [
    [t('Draft'), true],
    [t('Catalogue'), sale.lots.length > 0],
    [t('Published'), !sale.isDraft],
    [t('Bidding'), sale.lots.length > 0 && sale.lots.every(lot => hasEnded(lot.view))],
    [t('Invoiced'), has('invoice')],
    [t('Settled'), has('settlement') && documents.every(one => one.balance.minor === 0)],
  ];
  const current = all.findIndex(([, isDone]) => !isDone);
  return h(
    'ol.stages',
    { 'aria-label': t('Progress of the sale') },
    all.map(([label, isDone], i) =>
      h(
        isDone ? 'li.past' : 'li',
        { 'aria-current': i === current ? 'step' : undefined },
        label,
        isDone && h('span.sr', null, `, ${t('Done')}`),
      ),
    ),
  );
}

/** @param {Sale} sale @param {Api['Issuer']} issuer */
function checklist({ id, lots, view }, issuer) {
  /** @param {(lot: Api['LotEntry']) => unknown} test */
  const lotsWith = test => {
    const numbers = lots.filter(test).map(lot => lot.terms.number);
    return numbers.slice(0, 5).join(', ') + (numbers.length > 5 ? ', …' : '');
  };
  const bare = lotsWith(lot => !lot.photos.length && !lot.terms.picture);
  const high = lotsWith(({ terms }) => terms.estimate_low > 0 && terms.reserve > terms.estimate_low);
  const ownerless = lotsWith(({ terms }) => !terms.seller && terms.billing.ownership === 'consigned');
  /** @type {[unknown, string, string][]} */
  const checks = [
    [lots.length, t('Lots in the catalogue: {0}', lots.length), `#/sales/${id}/lots`],
    ...(lots.length
      ? /** @type {[unknown, string, string][]} */ ([
          [
            !high,
            high ? t('Reserve above the low estimate: {0}', high) : t('No reserve is above its low estimate'),
            `#/sales/${id}/lots`,
          ],
          [
            !bare,
            bare ? t('Lots without a photograph: {0}', bare) : t('Every lot has a photograph'),
            `#/sales/${id}/lots`,
          ],
          [
            !ownerless,
            ownerless ? t('Lots without a consignor: {0}', ownerless) : t('Every lot has a consignor'),
            `#/sales/${id}/lots`,
          ],
        ])
      : []),
    [view.terms.conditions, t('Conditions of sale'), ''],
    [view.start, t('Opening and closing times'), ''],
    [issuer.party.company && issuer.party.address, t('Your name and address for invoices'), '#/settings'],
  ];
  return h(
    'ul.entries',
    null,
    checks.map(([isDone, words, href]) =>
      h(
        'li',
        null,
        h(
          'p',
          null,
          isDone ? status('lead', t('Done')) : status('watch', t('To do')),
          href && !isDone ? h('a', { href }, words) : words,
        ),
      ),
    ),
  );
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function overviewTab(sale) {
  const [documents, settings] = await Promise.all([sale.documents(), readLedgerSettings()]);
  const { terms, presentation, start, first_end, last_end } = sale.view;
  const bands = (/** @type {Api['Band'][]} */ all) =>
    all
      .map(band => (band.from ? t('{0} above {1}', rate(band.rate), sale.money(band.from)) : rate(band.rate)))
      .join('\n');
  return () => [
    stages(sale, documents),
    h(
      'div.columns',
      null,
      section(t('Checklist'), null, checklist(sale, settings.issuer)),
      section(
        t('Schedule and publish'),
        [
          action(t('Schedule'), () => schedule(sale)),
          sale.isDraft && action(t('Publish'), () => publish(sale), 'button.main'),
        ],
        facts([
          [t('Opens'), start > 0 && date(start)],
          [t('First lot closes'), first_end > 0 && date(first_end)],
          [t('Last lot closes'), last_end > 0 && date(last_end)],
        ]),
      ),
      section(
        t('Terms of the sale'),
        action(t('Edit terms'), () => editTerms(sale, settings.tax)),
        facts([
          [t('Buyer’s premium'), bands(terms.premium)],
          [t('Seller’s commission'), bands(terms.commission)],
          [t('Tax'), terms.tax_treatment || rate(terms.tax, terms.tax_tenths)],
          [t('Soft close'), terms.window > 0 && duration(terms.window)],
          [t('Default bidding limit'), terms.limit.minor > 0 && sale.money(terms.limit.minor)],
        ]),
      ),
      section(
        t('On the site'),
        action(t('Edit summary'), () => editPresentation(sale)),
        facts([
          [t('Summary'), presentation.description],
          [t('Video'), presentation.video],
          [t('Cover picture'), presentation.cover?.name],
        ]),
        pickFiles(t('Choose a cover picture'), ([file]) => gavel.upload(`${sale.api}/cover`, file)),
      ),
    ),
  ];
}
