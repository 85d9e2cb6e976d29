// A sale's progress from draft to settled, its checklist, its terms and its schedule.
import { stateCheck } from '../all/changes.js';
import { el } from '../all/dom.js';
import { hasEnded } from '../all/lots.js';
import { confirmed, gavel } from '../all/site.js';
import { date, t } from '../all/words.js';
import { Sale } from './data.js';
import {
  choice,
  count,
  edit,
  editRecord,
  lines,
  moment,
  onlyChanged,
  reason as reasonField,
  requireUnchanged,
  required,
  text,
} from './forms.js';
import { lotsAway } from './moves.js';
import { pickFiles } from './chosen_files.js';
import { reopenLots } from './reopening.js';
import { readLedgerSettings } from './tax.js';
import { termFacts, termFields } from './terms.js';
import { action, facts, h, runTask, section, status } from './view.js';

/** @import { SalePath } from '../all/api.js' */
/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @param {SalePath} api @returns {Promise<Api['SaleView']>} */
const readView = api => gavel.get(`${api}/terms`);

/** @param {Sale} sale @param {Api['TaxTable']} tax */
function editTerms(sale, tax) {
  return editRecord(
    t('Terms of the sale'),
    sale.view,
    () => readView(sale.api),
    ({ terms }) => ({
      title: required(t('Title'), terms.title),
      ...termFields(terms, tax),
      reason: text(t('Reason, if the sale has bids (bidders can see it)')),
    }),
    async ({ reason, limit, tax: single, ...values }, now) => {
      const changed = {
        ...now.terms,
        ...values,
        tax: single.rate,
        tax_tenths: single.tenths,
        limit: { ...now.terms.limit, minor: limit },
      };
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
  editRecord(
    t('Summary and video'),
    presentation,
    async () => (await readView(api)).presentation,
    presentation => ({
      description: text(t('Summary for the home page'), presentation.description),
      video: text(t('Address of a video stream'), presentation.video, { type: 'url' }),
    }),
    async (values, current) => gavel.command(`${api}/presentation`, { ...onlyChanged(current, values), seen: current }),
  );

/** @param {Sale} sale */
const editVisiting = ({ api, view: { presentation } }) =>
  editRecord(
    t('Viewing and collection'),
    presentation,
    async () => (await readView(api)).presentation,
    presentation => ({
      viewing: lines(t('Viewing'), presentation.viewing),
      collection: lines(t('Collection and shipping'), presentation.collection),
    }),
    async (values, current) => gavel.command(`${api}/presentation`, { ...onlyChanged(current, values), seen: current }),
  );

/** @param {Api['SaleView']} view */
const timesOf = ({ start, first_end, last_end }) =>
  [
    start && `${t('Opens')}: ${date(start)}`,
    first_end && `${t('First lot closes')}: ${date(first_end)}`,
    last_end && `${t('Last lot closes')}: ${date(last_end)}`,
  ]
    .filter(Boolean)
    .join('\n');

/** @param {Sale} sale @param {boolean} again whether to change the times of open lots too */
function schedule(sale, again) {
  const remaining = again ? sale.lots.filter(({ view }) => !hasEnded(view)) : [];
  const ends = remaining.map(({ view }) => view.end).filter(Boolean);
  const hasLiveLots = sale.lots.some(lot => lot.terms.live);
  const ifAhead = (time = 0) => (time > Date.now() ? 1000 * Math.ceil(time / 1000) : 0);
  const hasBids = again && sale.lots.some(lot => lot.has_bids);
  const checkTimes = stateCheck(sale.view, timesOf);
  return edit(
    t('Schedule the sale'),
    {
      kind: choice(
        t('Kind of sale'),
        [
          ['timed', t('Timed: lots close by the clock')],
          ['live', t('Live: a clerk sells the lots')],
        ],
        remaining.length > 0 && ends.length === 0 ? 'live' : 'timed',
      ),
      start: moment(t('Open bidding (empty: now)'), ifAhead(sale.view.start)),
      end: moment(t('Close the first lot (timed sales)'), ifAhead(ends[0])),
      every: count(t('Seconds between the lots’ closing times'), Math.max(0, ends[1] - ends[0]), 1000),
      ...(again && { reason: hasBids ? reasonField() : text(t('Reason, if the sale has bids (bidders can see it)')) }),
    },
    async ({ kind, end, every, ...rest }) => {
      checkTimes(await readView(sale.api));
      if (kind === 'timed' && !end) throw new Error(t('Enter when the first lot closes.'));
      return gavel.command(again ? `${sale.api}/reschedule` : `${sale.api}/schedule`, {
        ...rest,
        ...(kind === 'timed' && { end, every }),
      });
    },
    {
      action: again ? t('Reschedule') : t('Schedule'),
      about: [
        hasBids
          ? t(
              'The sale has bids, so its lots can only close later, unless an outage has postponed them. Registered bidders get an e-mail.',
            )
          : again
            ? t('This applies to all lots.')
            : t('This applies to all lots that have not opened.'),
        ...(hasLiveLots ? [t('Live lots get no closing time, and wait for the clerk.')] : []),
        t('Times are in {0}.', Intl.DateTimeFormat().resolvedOptions().timeZone),
      ].join(' '),
    },
  );
}

/** @param {Sale} sale @param {string[]} moved the lots that are in another sale */
const publish = async (sale, moved) =>
  (await confirmed(
    t('Publish the sale?'),
    [
      el('p', t('Everyone can then see the catalogue. You cannot undo this.')),
      moved.length > 0 &&
        el(
          'p',
          t(
            'These lots have moved to another sale. They leave this catalogue, and you can no longer recall them: {0}',
            moved.join(', '),
          ),
        ),
    ],
    t('Publish'),
  )) && gavel.post(`${sale.api}/publish`, {});

/** @param {Sale} sale */
const changeCurrency = sale =>
  edit(
    t('Change the currency'),
    { currency: text(t('Currency'), sale.currency, { required: '', pattern: '[A-Za-z]{3}' }) },
    ({ currency }) => runTask(`${sale.api}/currency`, { currency: currency.toUpperCase() }),
    { about: t('Prices keep their figures. They are not converted.') },
  );

/** @param {Sale} sale */
async function deleteDraft(sale) {
  const warning = el('p', t('This deletes {0} with all its lots. You cannot undo this.', sale.view.terms.title));
  if (!(await confirmed(t('Delete the draft'), [warning, el('p', t('Lots: {0}', sale.lots.length))], t('Delete'))))
    return false;
  await runTask(`${sale.api}/delete`, { edition: sale.view.edition });
  location.hash = '#/sales';
  return false;
}

/** @param {Sale} sale @param {Api['DocumentSummary'][]} documents */
function stages(sale, documents) {
  const has = (/** @type {string} */ kind) => documents.some(one => one.kind === kind);
  /** @type {[string, boolean][]} */
  const all = [
    [t('Draft'), true],
    [t('Catalogue'), sale.lots.length > 0],
    [sale.isDraft ? t('Not published') : t('Published'), !sale.isDraft],
    [t('Bidding'), sale.lots.length > 0 && sale.lots.every(lot => hasEnded(lot.view))],
    [t('Invoiced'), has('invoice')],
    [
      t('Settled'),
      has(sale.lots.some(lot => lot.terms.billing.ownership === 'consigned') ? 'settlement' : 'invoice') &&
        documents.every(one => one.balance.minor === 0),
    ],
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
function checklist({ id, lots, view, isDraft }, issuer) {
  /** @param {(lot: Api['LotEntry']) => unknown} test */
  const lotsWith = test => {
    const numbers = lots.filter(test).map(lot => lot.terms.number);
    return numbers.slice(0, 5).join(', ') + (numbers.length > 5 ? ', …' : '');
  };
  const bare = lotsWith(lot => !lot.photos.length && !lot.terms.picture);
  const high = lotsWith(({ terms }) => terms.estimate_low > 0 && terms.reserve > terms.estimate_low);
  const ownerless = lotsWith(({ terms }) => !terms.seller && terms.billing.ownership === 'consigned');
  const unvalued = lotsWith(lot => !lot.terms.fair_value);
  const priceless = lotsWith(lot => !hasEnded(lot.view) && !lot.terms.start_price.minor);
  const withdrawn = isDraft && lotsWith(lot => lot.view.state === 'withdrawn');
  const isTimed = lots.some(lot => !hasEnded(lot.view) && lot.view.end > 0);
  const untimed = isTimed && lotsWith(lot => lot.view.state === 'planned' && !lot.view.end && !lot.terms.live);
  const late =
    lots.some(lot => lot.view.state === 'open') && lotsWith(lot => lot.view.state === 'planned' && lot.view.end);
  const [premium, commission] = [view.terms.premium, view.terms.commission].map(bands => bands.some(band => band.rate));
  const taxed =
    view.terms.tax_treatment || view.terms.tax || (lots.length && lots.every(lot => lot.terms.billing.tax_treatment));
  /** @type {[unknown, string, string][]} */
  const checks = [
    [lots.length, t('Lots in the catalogue: {0}', lots.length), `#/sales/${id}/lots`],
    ...(lots.length
      ? /** @type {[unknown, string, string][]} */ ([
          [
            !priceless,
            priceless ? t('Lots without a start price: {0}', priceless) : t('Every lot has a start price'),
            `#/sales/${id}/lots`,
          ],
          ...(withdrawn
            ? [[false, t('Withdrawn lots that the catalogue would show: {0}', withdrawn), `#/sales/${id}/lots`]]
            : []),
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
    .../** @type {[unknown, string, string][]} */ (
      issuer.charity
        ? [
            [
              lots.length && !unvalued,
              unvalued
                ? t('Lots without a fair market value: {0}', unvalued)
                : t('Fair market values for the receipts'),
              `#/sales/${id}/lots`,
            ],
          ]
        : [
            [
              premium,
              premium ? t('Buyer’s premium') : t('No buyer’s premium. You cannot raise it after the first bid'),
              '',
            ],
            [commission, commission ? t('Seller’s commission') : t('No seller’s commission'), ''],
            [taxed, taxed ? t('Tax') : t('No tax rate or tax treatment'), ''],
          ]
    ),
    [
      view.start && !untimed && !late,
      untimed
        ? t('Lots without times: {0}', untimed)
        : late
          ? t('Check these late lots before they open: {0}', late)
          : t('Opening and closing times'),
      '',
    ],
    [view.presentation.collection, t('Collection and shipping'), ''],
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
  const moved = sale.isDraft
    ? [...(await lotsAway(sale)).values()].filter(move => move.to.sale).map(move => move.lot)
    : [];
  const toPublish = new Sale(
    sale.view,
    sale.lots.filter(lot => !moved.includes(lot.terms.number)),
    sale.isDraft,
  );
  const { terms, presentation, start, first_end, last_end } = sale.view;
  const waiting = sale.lots.filter(lot => lot.view.state === 'planned' && !lot.terms.live);
  const live = sale.lots.filter(lot => lot.terms.live).map(lot => t('Lot {0}', lot.terms.number));
  const timed = sale.lots.filter(({ view }) => !hasEnded(view) && view.end > 0);
  const isRunning = timed.some(lot => lot.view.state !== 'planned');
  const hasLateLots = isRunning && waiting.length > 0 && !waiting.some(lot => lot.has_bids);
  return () => [
    stages(sale, documents),
    h(
      'div.columns',
      null,
      section(t('Checklist'), null, checklist(toPublish, settings.issuer)),
      section(
        t('Schedule and publish'),
        [
          !sale.view.archived && !start && action(t('Schedule'), () => schedule(sale, false)),
          start > 0 && hasLateLots && action(t('Schedule late lots'), () => schedule(sale, false)),
          !sale.view.archived && start > 0 && action(t('Reschedule'), () => schedule(sale, true)),
          sale.isDraft && action(t('Publish'), () => publish(sale, moved), 'button.main'),
        ],
        facts([
          [t('Opens'), start > 0 && date(start)],
          [t('First lot closes'), first_end > 0 && date(first_end)],
          [t('Last lot closes'), last_end > 0 && date(last_end)],
        ]),
        live.length > 0 && h('p', null, t('Live lots: {0}', live.join(', '))),
        !sale.view.archived &&
          last_end > 0 &&
          sale.lots.some(({ view }) => view.state === 'sold' || view.state === 'passed') &&
          h(
            'p.line',
            null,
            action(t('Reopen after an outage'), () => reopenLots(sale), 'button.link'),
          ),
        sale.isDraft &&
          !sale.view.archived &&
          h(
            'p.line',
            null,
            action(t('Change the currency'), () => changeCurrency(sale), 'button.link'),
            action(t('Delete the draft'), () => deleteDraft(sale), 'button.link'),
          ),
      ),
      section(
        t('Terms of the sale'),
        !sale.view.archived && action(t('Edit terms'), () => editTerms(sale, settings.tax)),
        termFacts(terms),
      ),
      section(
        t('Viewing and collection'),
        !sale.view.archived && action(t('Edit viewing and collection'), () => editVisiting(sale)),
        facts([
          [t('Viewing'), presentation.viewing],
          [t('Collection and shipping'), presentation.collection],
        ]),
      ),
      section(
        t('On the site'),
        !sale.view.archived && action(t('Edit summary'), () => editPresentation(sale)),
        facts([
          [t('Summary'), presentation.description],
          [t('Video'), presentation.video],
          [t('Cover picture'), presentation.cover?.name],
        ]),
        pickFiles(t('Choose a cover picture'), async ([file]) => {
          requireUnchanged(presentation.cover, (await readView(sale.api)).presentation.cover);
          await gavel.upload(`${sale.api}/cover`, file);
        }),
      ),
    ),
  ];
}
