// The tax table's rules for buyers, its default treatments, and the resale royalty.
import { el } from '../all/dom.js';
import { confirmed } from '../all/site.js';
import { t } from '../all/words.js';
import { amount, choice, edit, editRecord, requireUnchanged, required, tiers } from './forms.js';
import { readLedgerSettings, saveLedgerSettings, treatmentOptions } from './tax.js';
import { action, rowAction, section, table } from './view.js';

/** @import { Api } from '../all/words.js' */

/** @param {Api['Settings']} settings */
const addRule = settings =>
  edit(
    t('Add a rule'),
    {
      buyer: required(t('Tax status, such as export')),
      lot: choice(t('For lots with the treatment'), treatmentOptions(settings.tax, t('All'))),
      treatment: choice(t('Use this treatment instead'), treatmentOptions(settings.tax, '').slice(1)),
    },
    async rule => {
      const current = await readLedgerSettings();
      const isReplaced = (/** @type {Api['TaxRule']} */ one) => one.buyer === rule.buyer && one.lot === rule.lot;
      requireUnchanged(settings.tax.rules.find(isReplaced), current.tax.rules.find(isReplaced));
      const others = current.tax.rules.filter(one => !isReplaced(one));
      // The first rule that matches applies, so a rule for one treatment comes before a rule for all.
      return saveLedgerSettings(current, 'tax', { rules: rule.lot ? [rule, ...others] : [...others, rule] });
    },
  );

/** @param {Api['Settings']} settings @param {Api['TaxRule']} rule */
const removeRule = async (settings, rule) =>
  (await confirmed(t('Tax rules'), [el('p', `${rule.buyer}: ${rule.treatment}`)], t('Remove'))) &&
  saveLedgerSettings(settings, 'tax', { rules: settings.tax.rules.filter(one => one !== rule) });

/** @param {Api['Settings']} settings */
const editDefaults = settings =>
  editRecord(
    t('Default treatments'),
    settings,
    readLedgerSettings,
    settings => ({
      services: choice(
        t('Shipping and fees'),
        treatmentOptions(settings.tax, t('The sale’s tax rate')),
        settings.tax.services,
      ),
      shop: choice(t('Shop'), treatmentOptions(settings.tax, t('No tax')), settings.tax.shop),
    }),
    (values, current) => saveLedgerSettings(current, 'tax', values),
  );

/** @param {Api['Settings']} settings @param {string} houseCurrency */
function editRoyalty(settings, houseCurrency) {
  const { royalty } = settings.tax;
  const currency = royalty.bands.length ? royalty.currency : houseCurrency;
  return editRecord(
    t('Resale royalty'),
    settings,
    readLedgerSettings,
    ({ tax: { royalty } }) => ({
      bands: tiers(t('Resale royalty'), 'rate', royalty.bands, currency),
      threshold: amount(t('Lowest hammer price'), royalty.threshold, currency),
      cap: amount(t('Highest royalty'), royalty.cap, currency),
    }),
    (values, current) => saveLedgerSettings(current, 'tax', { royalty: { currency, ...values } }),
  );
}

/** @param {Api['Settings']} settings @param {string} currency */
export const taxRulesSection = (settings, currency) =>
  section(
    t('Tax rules'),
    [
      action(t('Resale royalty'), () => editRoyalty(settings, currency)),
      settings.tax.treatments.length > 0 && [
        action(t('Default treatments'), () => editDefaults(settings)),
        action(t('Add a rule'), () => addRule(settings)),
      ],
    ],
    table(t('Tax rules'), settings.tax.rules, [
      [t('Tax status'), rule => rule.buyer],
      [t('For lots with the treatment'), rule => rule.lot || t('All')],
      [t('Use this treatment instead'), rule => rule.treatment],
      ['', rule => rowAction(t('Remove'), `${rule.buyer} ${rule.lot}`.trim(), () => removeRule(settings, rule)), 'num'],
    ]),
  );
