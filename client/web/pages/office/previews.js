// Billing and settling. An issued document cannot be changed, so each dialog first shows what it would issue.
import { el } from '../all/dom.js';
import { ask, explain, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { askForRetry, mayHaveRun } from './booking.js';
import { personFinder, readPeople, sum } from './data.js';
import { tick } from './forms.js';
import { describeLots, lostCorrections } from './payout_warnings.js';
import { render } from './preact.js';
import { h, runTask, table } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' @import { Field } from './forms.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['DraftSummary']} Draft */

const noTaxWarning = () =>
  t(
    'The sale has no tax treatment and no tax rate, so its lots are invoiced without tax. An admin can change that under Edit terms.',
  );

/** @param {Draft[]} drafts */
function draftTable(drafts) {
  const kinds = {
    invoice: t('Invoice'),
    credit_note: t('Credit note'),
    settlement: t('Settlement'),
    settlement_correction: t('Correction'),
  };
  const totals = [...new Set(drafts.map(one => one.total.currency))].map(currency =>
    money({ currency, minor: sum(drafts, ({ total }) => (total.currency === currency ? total.minor : 0)) }, true),
  );
  return [
    table(
      t('Preview'),
      drafts,
      [
        [t('Name'), one => [one.paddle > 0 && h('span.paddle', null, one.paddle), ' ', one.recipient]],
        [t('Kind'), one => [kinds[one.kind], h('span.cap', null, one.corrects)]],
        [t('Lots'), one => one.lots.join(', ')],
        [
          t('Total'),
          one => [
            money(one.total, true),
            one.kind === 'invoice' && h('span.cap', null, `${t('Tax')}: ${money(one.tax, true)}`),
          ],
          'num fig',
        ],
      ],
      { empty: t('Nothing to issue') },
    ),
    drafts.length > 0 && h('p.spread', null, t('Documents: {0}', drafts.length), h('b.fig', null, totals.join(', '))),
  ];
}

/** @param {Api['UnconfirmedVat'][]} unconfirmed */
function vatWarnings(unconfirmed) {
  const paid = unconfirmed.filter(one => !one.omitted);
  const omitted = unconfirmed.filter(one => one.omitted).map(one => `${one.name} (${money(one.tax, true)})`);
  return [
    ...paid.map(one =>
      t(
        '{0} gets {1} of VAT only because they have a VAT number. Record whether it applies in their standing terms.',
        one.name,
        money(one.tax, true),
      ),
    ),
    omitted.length > 0 &&
      t(
        'No VAT is paid to these consignors, because they have no VAT number: {0}. Record whether it applies in their standing terms.',
        omitted.join(', '),
      ),
  ];
}

/** @typedef {Omit<Body<`${SalePath}/settle`>, 'despite'>} Selection */

/**
 * Returns false if the user cancels.
 * @param {string} title @param {`${SalePath}/${'bill' | 'settle'}` | '/api/ledger/shop/settle'} path
 * @param {object} [options]
 * @param {{[Name in keyof Selection]: Field<Selection[Name]>}} [options.selection] the fields that decide which documents are due
 * @param {(drafts: Draft[], leftOut: Api['LotWarning'][]) => string | false} [options.warning]
 */
export async function issueWithPreview(title, path, { selection = {}, warning = () => false } = {}) {
  const valuesOf = (/** @type {Record<string, Field<unknown>>} */ fields) =>
    /** @type {Selection} */ (Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field.read()])));
  const preview = el('div.preview.stack');
  let shown = '';
  /** Returns whether the same documents were already shown. @param {Selection} values */
  const refresh = async values => {
    const {
      drafts,
      warnings: risks,
      left_out,
      credited_before_restore,
      unconfirmed_vat,
      buyers_lost_in_restore: lost,
    } = await runTask(`${path}/preview`, values);
    const findPerson = personFinder(await readPeople(drafts.map(one => one.person)));
    const lacking = drafts.filter(one => !one.corrects && !findPerson(`person:${one.person}`)?.details.billing.street);
    const withoutVatId = drafts.filter(one => one.lacks_vat_id).map(one => one.recipient);
    const warnings = [
      drafts.some(one => one.lacks_tax_treatment) && noTaxWarning(),
      warning(drafts, left_out),
      credited_before_restore.length > 0 && lostCorrections(credited_before_restore),
      lost.length > 0 &&
        t(
          'These buyers lost their paddles in a restore: {0}. Register them again to bill their extra lines.',
          lost.join(', '),
        ),
      ...risks.map(describeLots),
      ...vatWarnings(unconfirmed_vat),
      ...left_out.map(one => `${t('Left out')}: ${describeLots(one)}`),
      withoutVatId.length > 0 &&
        t('An exempt intra-EU supply requires the buyer’s VAT ID, which is missing for: {0}', withoutVatId.join(', ')),
      lacking.length > 0 &&
        t('Without an address, which the document may need: {0}', lacking.map(one => one.recipient).join(', ')),
    ];
    render([draftTable(drafts), warnings.map(words => words && h('p.wrong', null, words))], preview);
    const before = shown;
    shown = JSON.stringify([drafts, risks]);
    return shown === before;
  };
  let refreshed = Promise.resolve();
  for (const { element } of Object.values(selection))
    element.onchange = () => {
      refreshed = refreshed.then(() =>
        refresh(valuesOf(selection)).then(
          () => {},
          error => {
            shown = '';
            render(h('p.wrong', null, explain(error)), preview);
          },
        ),
      );
    };
  await refresh(valuesOf(selection));
  // A double click starts this twice.
  if (document.querySelector('dialog .preview')) return false;
  let isUncertain = false;
  const recheck = async () => {
    if (!(await refresh(valuesOf(selection))))
      throw new Error(
        isUncertain
          ? t('Your earlier attempt may have issued documents. The preview now shows what is left.')
          : t('The preview has changed, so nothing was issued. Check it again.'),
      );
  };
  const issue = async () => {
    const values = valuesOf(selection);
    await recheck();
    const { issued } = await runTask(path, values, { recheck }).catch(cause => {
      if (!mayHaveRun(cause)) throw cause;
      isUncertain = true;
      throw askForRetry(cause);
    });
    notice(issued ? 'lead' : 'watch', issued ? t('Done') : t('Nothing to issue'));
  };
  const content = [...Object.values(selection).map(field => field.element), preview];
  return (await ask(title, content, t('Issue'), issue)) || isUncertain;
}

/** The kind of each lot's latest document, among these kinds. @param {Sale} sale @param {string[]} kinds */
const latestKinds = async (sale, kinds) =>
  new Map(
    (await sale.documents())
      .filter(one => kinds.includes(one.kind))
      .flatMap(one => one.lots.map(lot => [lot, one.kind])),
  );

/** @param {Sale} sale */
export async function billWithPreview(sale, { reissue = false } = {}) {
  const latest = await latestKinds(sale, ['invoice', 'credit_note']);
  return issueWithPreview(t('Issue invoices'), `${sale.api}/bill`, {
    selection: { reissue: tick(t('Also replace invoices whose rates or ownership have changed'), reissue) },
    warning(drafts) {
      const credited = drafts.flatMap(one => one.lots).filter(lot => latest.get(lot) === 'credit_note');
      return (
        credited.length > 0 &&
        t('These credited lots will be invoiced again, unless you take them back first: {0}', credited.join(', '))
      );
    },
  });
}

/** @param {Sale} sale */
export async function settleWithPreview(sale) {
  const latest = await latestKinds(sale, ['settlement', 'settlement_correction']);
  const unsettled = sale.lots
    .filter(({ terms, view }) => view.state === 'sold' && terms.billing.ownership === 'consigned')
    .map(lot => lot.terms.number)
    .filter(lot => latest.get(lot) !== 'settlement');
  return issueWithPreview(t('Issue settlements'), `${sale.api}/settle`, {
    selection: {
      paid_only: tick(t('Only lots that their buyers have paid for'), true),
      reissue: tick(t('Also replace settlements whose commission or tax rates have changed')),
      net: tick(t('Deduct the consignors’ own unpaid invoices')),
    },
    warning(drafts, leftOut) {
      const included = new Set([...drafts, ...leftOut].flatMap(one => one.lots));
      const omitted = unsettled.filter(lot => !included.has(lot));
      return (
        omitted.length > 0 &&
        t(
          'These sold lots are left out, because they lack an invoice, a payment or a consignor: {0}',
          omitted.join(', '),
        )
      );
    },
  });
}
