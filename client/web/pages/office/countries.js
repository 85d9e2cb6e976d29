// What the set-up proposes for a house in each country.
import { language, t } from '../all/words.js';
import { choice } from './forms.js';

const elsewhere = { currency: 'EUR', language: '', letter_paper: false, tax_name: '', tax: '' };

/** `tax` names an example tax table. @type {Record<string, Partial<typeof elsewhere>>} */
const proposals = {
  AT: { language: 'de' },
  AU: { currency: 'AUD', tax_name: 'GST' },
  CA: { currency: 'CAD', language: 'en-CA', letter_paper: true, tax_name: 'GST/HST' },
  CH: { currency: 'CHF', language: 'de', tax_name: 'MWST' },
  DE: { language: 'de', tax: 'de' },
  GB: { currency: 'GBP', tax: 'uk' },
  IE: {},
  NZ: { currency: 'NZD', tax_name: 'GST' },
  US: { currency: 'USD', language: 'en-US', letter_paper: true, tax_name: 'Sales tax', tax: 'us' },
};

export const proposalFor = (/** @type {string} */ country) => ({ ...elsewhere, ...proposals[country] });

export function countryChoice() {
  const names = new Intl.DisplayNames(language, { type: 'region' });
  /** @type {[string, string][]} */
  const known = Object.keys(proposals).map(code => [code, names.of(code) ?? code]);
  known.sort((one, other) => one[1].localeCompare(other[1], language));
  return choice(t('Country'), [['', t('Choose a country')], ...known, ['other', t('Another country')]]);
}

/** The language also sets the form of dates, and words such as "VAT ID". */
export const documentLanguageChoice = (current = '') =>
  choice(
    t('Language of documents'),
    [
      ['', 'English'],
      ['en-US', 'English (United States)'],
      ['en-CA', 'English (Canada)'],
      ['de', 'Deutsch'],
    ],
    current,
  );
