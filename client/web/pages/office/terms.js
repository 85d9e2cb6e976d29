// The terms of a sale, the house's defaults for them, and a consignor's standing terms and bank account.
import { gavel } from '../all/site.js';
import { date, duration, money, rate, t } from '../all/words.js';
import { currentPerson } from './data.js';
import { amount, choice, count, editRecord, lines, rare, taxRate, text, tick, tiers } from './forms.js';
import { termsVersion, treatmentOptions } from './tax.js';
import { action, facts, h, orEmpty, runTask, section } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const minute = 60000;

/** @param {Api['Terms']} terms @param {Api['TaxTable']} tax */
export function termFields(terms, tax, currency = terms.limit.currency) {
  return {
    premium: tiers(t('Buyer’s premium'), 'rate', terms.premium, currency),
    commission: tiers(t('Seller’s commission'), 'rate', terms.commission, currency),
    tax_treatment: choice(
      t('Tax treatment'),
      treatmentOptions(tax, t('The single rate below'), terms.tax_treatment),
      terms.tax_treatment,
    ),
    tax: taxRate(t('Tax on premium and commission'), terms.tax, terms.tax_tenths),
    window: count(t('Soft close in minutes'), terms.window, minute),
    limit: amount(t('Default bidding limit'), terms.limit.minor, currency),
    conditions: lines(t('Conditions of sale'), terms.conditions),
    full_disclosure: tick(t('Publish all bids and reserves after each lot ends'), terms.full_disclosure),
    steps: tiers(t('Bid increments'), 'step', terms.steps, currency),
    ...rare({
      cap: count(t('Longest extension of a lot in minutes (empty: no limit)'), terms.cap, minute),
      factor: count(t('Ask about bids above this many times the minimum (empty: never)'), terms.factor),
      patience: count(t('Seconds without the clerk until a live lot pauses (empty: never)'), terms.patience, 1000),
      zone: choice(
        t('Time zone'),
        [...new Set(['', terms.zone, ...Intl.supportedValuesOf('timeZone')])].map(zone => [
          zone,
          zone || t('The usual one'),
        ]),
        terms.zone,
      ),
      letterhead: lines(t('Letterhead'), terms.letterhead),
    }),
  };
}

/** @param {Api['Band'][]} bands @param {string} currency */
const bandsText = (bands, currency) =>
  bands
    .map(band =>
      band.from ? t('{0} above {1}', rate(band.rate), money({ minor: band.from, currency })) : rate(band.rate),
    )
    .join('\n');

/** @param {Api['Terms']} terms */
export const termFacts = terms =>
  facts([
    [t('Buyer’s premium'), bandsText(terms.premium, terms.limit.currency)],
    [t('Seller’s commission'), bandsText(terms.commission, terms.limit.currency)],
    [t('Tax'), terms.tax_treatment || rate(terms.tax, terms.tax_tenths)],
    [t('Soft close'), terms.window > 0 && duration(terms.window)],
    [t('Default bidding limit'), terms.limit.minor > 0 && money(terms.limit)],
  ]);

/** @param {Api['TaxTable']} tax @param {string} currency the house's @returns {Promise<Draw>} */
export async function defaultTermsSection(tax, currency) {
  /** @returns {Promise<Api['Terms']>} */
  const read = () => gavel.get('/api/ledger/default-terms', { currency });
  const terms = await read();
  const change = () =>
    editRecord(
      t('Default terms'),
      terms,
      read,
      one => termFields(one, tax),
      ({ limit, tax: single, ...values }, current, seen) =>
        gavel.command('/api/ledger/default-terms', {
          terms: {
            ...current,
            ...values,
            tax: single.rate,
            tax_tenths: single.tenths,
            limit: { minor: limit, currency },
          },
          seen,
        }),
      { about: t('Each new sale starts with these terms. Existing sales keep theirs.'), version: termsVersion },
    );
  return () => section(t('Default terms'), action(t('Edit default terms'), change), termFacts(terms));
}

/** @param {Api['Person']} person @returns {Promise<Api['StandingTerms'] | undefined>} */
async function readStandingTerms(person) {
  await currentPerson(person);
  return (await orEmpty(gavel.get('/api/ledger/standing-terms', { person: person.id }), { terms: [] })).terms[0];
}

/** @returns {[NonNullable<Api['StandingTerms']['vat']>, string][]} */
const vatChoices = () => [
  ['by_vat_id', t('Not recorded: a VAT number adds it')],
  ['yes', t('Add VAT')],
  ['no', t('Add no VAT')],
];

/** @param {Api['Person']} person @param {Api['StandingTerms']} [standing] */
const editVat = (person, standing) =>
  editRecord(
    t('Standing terms'),
    standing,
    () => readStandingTerms(person),
    stored => ({ vat: choice(t('VAT on payouts'), vatChoices(), stored?.vat ?? 'by_vat_id') }),
    ({ vat }, stored, seen) =>
      runTask('/api/ledger/standing-terms', {
        terms: { commission: null, currency: '', ...stored, person: person.id, vat },
        seen,
      }),
    {
      about: t(
        'This applies to lots whose tax treatment has a payout rate. Issued settlements change only if you replace them.',
      ),
      version: termsVersion,
    },
  );

/** @param {Api['Person']} person @param {Api['StandingTerms']} [standing] */
async function editStandingTerms(person, standing) {
  const currency = standing?.currency || (await gavel.get('/api/settings')).rules.limit.currency;
  return editRecord(
    t('Standing terms'),
    standing,
    () => readStandingTerms(person),
    standing => ({
      commission: tiers(t('Seller’s commission'), 'rate', standing?.commission ?? [], currency),
      usual: tick(t('Use each sale’s commission instead')),
    }),
    ({ commission, usual }, _, seen) =>
      runTask('/api/ledger/standing-terms', {
        terms: { person: person.id, commission: usual ? null : commission, currency },
        seen,
      }),
    {
      about: t('This applies to all future settlements, unless you agree on another commission for a sale or a lot.'),
      together: true,
      version: termsVersion,
    },
  );
}

/** @param {Api['Person']} person @param {Api['BankAccount']} account */
const editBankAccount = ({ id, details }, account) =>
  editRecord(
    t('Bank account'),
    account,
    async () => {
      await currentPerson({ id });
      return (await gavel.get('/api/people/bank-account', { person: id })).bank_account;
    },
    account => ({
      holder: text(t('Account holder'), account.holder),
      number: text(t('IBAN or account number'), account.number),
      bank: text(t('BIC or bank code'), account.bank),
    }),
    async (bank_account, current) =>
      gavel.command('/api/people/bank-account', { person: id, bank_account, seen: current }),
    {
      together: true,
      about: details.email
        ? t('The change is logged, and reported to {0}.', details.email)
        : t('This person has no e-mail address, so confirm the change with them yourself.'),
    },
  );

/** For admins only. @param {Api['Person']} person @returns {Promise<Draw>} */
export async function consignorSections(person) {
  /** @type {[Api['StandingTermsList'], Api['BankAccountNow']]} */
  const [{ terms }, { bank_account: account, changed }] = await Promise.all([
    orEmpty(gavel.get('/api/ledger/standing-terms', { person: person.id }), { terms: [] }),
    gavel.get('/api/people/bank-account', { person: person.id }),
  ]);
  const [standing] = terms;
  return () =>
    h(
      'div.columns',
      null,
      section(
        t('Standing terms'),
        [
          action(t('Set the commission'), () => editStandingTerms(person, standing)),
          action(t('Set VAT'), () => editVat(person, standing)),
        ],
        facts([
          [
            t('Seller’s commission'),
            standing?.commission
              ? bandsText(standing.commission, standing.currency) || rate(0)
              : t('As in the sale’s terms'),
          ],
          [t('VAT on payouts'), new Map(vatChoices()).get(standing?.vat ?? 'by_vat_id')],
        ]),
      ),
      section(
        t('Bank account'),
        action(t('Change the bank account'), () => editBankAccount(person, account)),
        facts([
          [t('Account holder'), account.holder],
          [t('IBAN or account number'), account.number],
          [t('BIC or bank code'), account.bank],
          [t('Last changed'), changed > 0 && date(changed)],
        ]),
      ),
    );
}
