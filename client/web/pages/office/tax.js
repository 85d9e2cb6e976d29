// The ledger's settings: what invoices print about the house, and the tax table.
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { rate, t } from '../all/words.js';
import { documentLanguageChoice } from './countries.js';
import { existing } from './data.js';
import {
  choice,
  count,
  doubleCheck,
  edit,
  editRecord,
  lines,
  merged,
  requireUnchanged,
  required,
  taxRate,
  text,
  tick,
} from './forms.js';
import { action, facts, h, orEmpty, rowAction, section, status, table } from './view.js';

/** @import { Api } from '../all/words.js' */

const taxIdLabel = (/** @type {{language: string}} */ house) =>
  house.language.startsWith('en-') ? t('Tax ID') : t('VAT number');

/** Opening a session creates the ledger if it does not exist yet. @returns {Promise<Api['Settings']>} */
export async function readLedgerSettings() {
  const read = () => gavel.get('/api/ledger/settings');
  const existing = await orEmpty(read(), null);
  if (existing) return existing.settings;
  await gavel.post('/api/ledger/sessions', {});
  return (await read()).settings;
}

/** The version of a sale's agreements, or else of the default and standing terms. @param {string} [sale] */
export async function termsVersion(sale) {
  await readLedgerSettings(); // This creates the ledger if necessary.
  return (await gavel.get('/api/ledger/terms-version', { sale })).version;
}

/**
 * @param {Api['TaxTable']} tax
 * @param {string} none
 * @param {string} [current] is offered even if the table lacks it
 * @returns {[string, string][]}
 */
export const treatmentOptions = (tax, none, current = '') =>
  [...new Set(['', ...tax.treatments.map(one => one.name), current])].map(name => {
    const one = tax.treatments.find(treatment => treatment.name === name);
    return [
      name,
      one
        ? `${name}: ${one.wording || t('{0} on the hammer price, {1} on the premium', rate(one.hammer_rate, one.hammer_tenths), rate(one.premium_rate, one.premium_tenths))}`
        : name || none,
    ];
  });

/**
 * @template {'issuer' | 'tax'} Part
 * @param {Api['Settings']} seen
 * @param {Part} part
 * @param {Partial<Api['Settings'][Part]>} change
 */
export async function saveLedgerSettings(seen, part, change) {
  const now = await readLedgerSettings();
  await gavel.command('/api/ledger/settings', { settings: { ...now, [part]: merged(seen[part], change, now[part]) } });
}

/** @param {Api['Settings']} settings */
function editIssuer(settings) {
  return editRecord(
    t('Invoice details'),
    settings,
    readLedgerSettings,
    ({ issuer, issuer: { party } }) => ({
      company: required(t('Legal name'), party.company),
      address: lines(t('Address'), party.address),
      email: text(t('E-mail address'), party.email),
      phone: text(t('Phone'), party.phone),
      tax_name: text(t('Name of the tax, such as Sales tax'), issuer.tax_name),
      vat_id: text(taxIdLabel(party), party.vat_id),
      language: documentLanguageChoice(party.language),
      bank: lines(t('Bank details'), issuer.bank),
      note: lines(t('Note on every invoice'), issuer.note),
      footer: lines(t('Footer'), issuer.footer),
      due_days: count(t('Days until an invoice is due'), issuer.due_days),
      letter_paper: tick(t('Use US Letter paper'), issuer.letter_paper),
      charity: tick(t('We are a charity'), issuer.charity),
    }),
    ({ company, address, email, phone, vat_id, language, ...rest }, current) =>
      saveLedgerSettings(current, 'issuer', {
        ...rest,
        party: { ...current.issuer.party, company, address, email, phone, vat_id, language },
      }),
  );
}

/** @returns {[string, string][]} */
export const exampleCountries = () => [
  ['de', t('Germany')],
  ['uk', t('United Kingdom')],
  ['us', t('United States')],
];

/** @param {Api['Settings']} settings @param {string} country */
export const loadExample = async (settings, country) =>
  saveLedgerSettings(settings, 'tax', await gavel.get(`/api/ledger/tax-examples/${country}`));

/** @param {Api['Settings']} settings */
const useExample = settings =>
  edit(
    t('Start from an example'),
    { country: choice(t('Country'), exampleCountries()) },
    ({ country }) => loadExample(settings, country),
    {
      about: t('This replaces your tax table. The examples are not tax advice, so ask your accountant to check them.'),
    },
  );

/** @param {Api['Treatment']} [seen] */
async function currentTreatment(seen) {
  const settings = await readLedgerSettings();
  return { settings, old: seen && existing(settings.tax.treatments.find(one => one.name === seen.name)) };
}

/** @param {Api['Settings']} settings @param {Api['Treatment']} [old] */
const editTreatment = (settings, old) =>
  editRecord(
    t('Tax treatment'),
    { settings, old },
    () => currentTreatment(old),
    ({ old }) => ({
      name: text(t('Name'), old?.name, { required: '', readonly: old && '' }),
      hammer: taxRate(t('Tax on the hammer price'), old?.hammer_rate, old?.hammer_tenths),
      premium: taxRate(t('Tax on the premium'), old?.premium_rate, old?.premium_tenths),
      commission: taxRate(t('Tax on the commission'), old?.commission_rate, old?.commission_tenths),
      payout: taxRate(t('Tax on payouts to consignors with a VAT number'), old?.payout_rate, old?.payout_tenths),
      gross_premium: tick(t('The quoted premium includes its tax'), old?.gross_premium),
      included: tick(t('Do not show the tax (margin scheme)'), old?.included),
      wording: text(t('Wording on invoices'), old?.wording),
    }),
    async ({ hammer, premium, commission, payout, ...rest }, { settings, old }) => {
      const tiny = [hammer, premium, commission, payout].find(one => one.rate > 0 && one.rate < 1000);
      if (tiny)
        await doubleCheck(
          t('A tax rate of {0} is unusually low. For 19 percent, enter 19.', rate(tiny.rate, tiny.tenths)),
        );
      const values = {
        ...rest,
        hammer_rate: hammer.rate,
        hammer_tenths: hammer.tenths,
        premium_rate: premium.rate,
        premium_tenths: premium.tenths,
        commission_rate: commission.rate,
        commission_tenths: commission.tenths,
        payout_rate: payout.rate,
        payout_tenths: payout.tenths,
      };
      return saveLedgerSettings(settings, 'tax', {
        treatments: old
          ? settings.tax.treatments.map(one => (one === old ? { ...old, ...values } : one))
          : [...settings.tax.treatments, { ...values, translations: [] }],
      });
    },
  );

/** @param {Api['Settings']} settings @param {Api['Treatment']} old */
async function removeTreatment(settings, old) {
  const { services, shop, rules, treatments } = settings.tax;
  const uses = [
    ...([services, shop].includes(old.name) ? [t('Default treatments')] : []),
    ...(rules.some(rule => [rule.lot, rule.treatment].includes(old.name)) ? [t('Tax rules')] : []),
  ];
  if (uses.length)
    throw new Error(
      t('{0} is still in use, so it was not removed. First change it under: {1}.', old.name, uses.join(', ')),
    );
  const warning = el('p', t('Lots with this treatment cannot be billed until you give them another one.'));
  if (!(await confirmed(old.name, [warning], t('Remove')))) return false;
  return saveLedgerSettings(settings, 'tax', { treatments: treatments.filter(one => one !== old) });
}

/** @param {Api['Settings']} settings */
export const issuerSection = settings =>
  section(
    t('Invoice details'),
    action(t('Edit invoice details'), () => editIssuer(settings)),
    facts([
      [t('Legal name'), settings.issuer.party.company],
      [t('Address'), settings.issuer.party.address],
      [taxIdLabel(settings.issuer.party), settings.issuer.party.vat_id],
      [t('Bank details'), settings.issuer.bank],
    ]),
  );

/** @param {Api['Settings']} settings */
export const taxSection = settings =>
  section(
    t('Tax'),
    [
      action(t('Start from an example'), () => useExample(settings)),
      action(t('Add a treatment'), () => editTreatment(settings)),
    ],
    settings.tax.example &&
      h(
        'p.line',
        null,
        status('watch', t('This table is an example.')),
        action(t('My accountant has checked it'), async () => {
          requireUnchanged(settings.tax, (await readLedgerSettings()).tax);
          await saveLedgerSettings(settings, 'tax', { example: false });
        }),
      ),
    table(
      t('Tax'),
      settings.tax.treatments,
      [
        [t('Tax treatment'), one => [one.name, h('span.cap', null, one.wording)]],
        [t('Tax on the hammer price'), one => rate(one.hammer_rate, one.hammer_tenths), 'num fig'],
        [t('Tax on the premium'), one => rate(one.premium_rate, one.premium_tenths), 'num fig'],
        [t('Tax on the commission'), one => rate(one.commission_rate, one.commission_tenths), 'num fig'],
        [
          '',
          one =>
            h(
              'div.line',
              null,
              rowAction(t('Edit'), one.name, () => editTreatment(settings, one)),
              rowAction(t('Remove'), one.name, () => removeTreatment(settings, one)),
            ),
        ],
      ],
      { empty: t('Without a tax table, each sale uses the single rate in its terms.') },
    ),
  );
