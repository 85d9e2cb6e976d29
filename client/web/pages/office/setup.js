// The first run: the setup token creates the first admin, who then sets up the house.
import { config, url } from '../all/config.js';
import { field } from '../all/dom.js';
import { logIn, newPasswordField } from '../all/login.js';
import { ask, become, gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { countryChoice, documentLanguageChoice, proposalFor } from './countries.js';
import { Sale, listSales } from './data.js';
import { choice, edit, required, text, tick } from './forms.js';
import { base64Of } from './import.js';
import { filesByLot, upload } from './uploads.js';
import { exampleCountries, loadExample, readLedgerSettings, saveLedgerSettings } from './tax.js';
import { action, h, heading, orEmpty, runTask } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @returns {Promise<boolean>} */
export const needsFirstAdmin = () =>
  orEmpty(gavel.get('/api/account/setup'), { needed: true }).then(
    ({ needed }) => needed,
    () => false,
  );

/** The link that gavel serve prints contains the token. */
const linkedToken = () => /^#\/setup\/([0-9a-f]+)$/.exec(location.hash)?.[1];

const createFirstAdmin = () =>
  ask(
    t('Create the first admin account'),
    [
      !linkedToken() &&
        field(t('Setup token'), { name: 'token', autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' }),
      field(t('User name'), { name: 'name', autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false' }),
      newPasswordField(t('Password'), 'password'),
    ],
    t('Create account'),
    async ({ token = linkedToken() ?? '', name, password }) => {
      const request = { name: name.trim(), password, remember: true, setup_token: token.trim().toLowerCase() };
      const me = await gavel
        .signUp(request)
        .catch(error =>
          Promise.reject(
            error.verdict === 'wrong_code'
              ? new Error(t('That is not the setup token of this server. Ask its operator for the token.'))
              : error,
          ),
        );
      history.replaceState(null, '', '#/setup');
      await become(me);
    },
  );

/** @returns {Draw} */
export const welcomeScreen = () => () => [
  heading(t('Welcome to Gavel'), null),
  h(
    'p',
    null,
    linkedToken()
      ? t('This server has no admin yet.')
      : t(
          'This server has no admin yet. To create one, you need the setup token that the first node printed when it started.',
        ),
  ),
  h(
    'p.line',
    null,
    action(
      linkedToken() ? t('Create the first admin account') : t('Enter the setup token'),
      createFirstAdmin,
      'button.main',
    ),
    action(t('Log in'), () => logIn()),
  ),
];

/** @param {string} name */
async function sampleFile(name) {
  const response = await fetch(url(`/pages/office/sample/${name}`));
  if (!response.ok) throw new Error(t('The sample file {0} could not be loaded. Try again.', name));
  return new File([await response.blob()], name);
}

/** Running this again completes a sample sale that was interrupted. @param {string} currency */
async function addSampleSale(currency) {
  const sale = await Sale.load('sample').catch(() =>
    runTask('/api/sales', { sale: 'sample', title: t('Sample sale'), currency }).then(() => Sale.load('sample')),
  );
  const file = await base64Of(await sampleFile('lots.csv'));
  const pictures = (await runTask(`${sale.api}/import`, { file })).rows.flatMap(row => row.photos);
  const files = await Promise.all(pictures.map(sampleFile));
  const { uploads } = await runTask(`${sale.api}/import`, { file, pictures, edition: sale.view.edition, commit: true });
  await upload(sale, filesByLot(uploads, files));
}

/** @param {Record<string, {element: HTMLElement}>} fields @param {Record<string, string | boolean>} values */
function propose(fields, values) {
  for (const [name, value] of Object.entries(values)) {
    const control = /** @type {HTMLInputElement} */ (fields[name].element.querySelector('input, select'));
    if (typeof value === 'boolean') control.checked = value;
    else control.value = value;
  }
}

async function setUpHouse() {
  const { issuer: known } = await readLedgerSettings();
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const fields = {
    name: required(t('Name')),
    country: countryChoice(),
    charity: tick(t('We are a charity'), known.charity),
    zone: choice(
      t('Time zone'),
      [...new Set([zone, ...Intl.supportedValuesOf('timeZone')])].map(one => [one, one]),
      zone,
    ),
    currency: text(t('Currency'), 'EUR', { required: '', pattern: '[A-Za-z]{3}' }),
    language: documentLanguageChoice(known.party.language),
    letter_paper: tick(t('Use US Letter paper'), known.letter_paper),
    tax: choice(t('Example tax table'), [['', t('None for now')], ...exampleCountries()]),
    address_required: tick(t('Bidders need a name and a postal address'), true),
    sample: tick(t('Add a sample sale, as a draft'), true),
  };
  fields.country.element.addEventListener('change', () => {
    const { currency, language, letter_paper, tax } = proposalFor(fields.country.read());
    propose(fields, { currency, language, letter_paper, tax });
  });
  fields.charity.element.addEventListener('change', () =>
    propose(fields, { address_required: !fields.charity.read() }),
  );
  return edit(
    t('Set up your auction house'),
    fields,
    async ({ name, country, zone, tax, sample, address_required, ...values }) => {
      const currency = values.currency.toUpperCase();
      const { rules } = await gavel.get('/api/settings');
      await gavel.command('/api/settings', {
        accounts_required: true,
        zone,
        limit: rules.limit.minor ? null : { minor: 0, currency },
      });
      await gavel.command('/api/accounts/rules', { address_required });
      const settings = await readLedgerSettings();
      const { issuer } = settings;
      await saveLedgerSettings(settings, 'issuer', {
        party: { ...issuer.party, company: name, language: values.language },
        charity: values.charity,
        letter_paper: values.letter_paper,
        tax_name: issuer.tax_name || proposalFor(country).tax_name,
      });
      if (tax) await loadExample(await readLedgerSettings(), tax);
      if (sample) await addSampleSale(currency);
      // The name comes last, because the set-up is offered until the house has one.
      await gavel.command('/api/settings/profile', { name });
      config.currency = currency;
      location.hash = '#/sales';
    },
    {
      action: t('Finish'),
      about: t('Every bidder will need an account. You can change all of this later, under Settings.'),
    },
  );
}

/** @param {boolean} isRequested by its address @returns {Promise<Draw | false>} false if the house is set up */
export async function setupScreen(isRequested) {
  if ((await gavel.get('/api/settings/profile')).profile.name || (!isRequested && (await listSales()).length))
    return false;
  return () => [
    heading(t('Welcome to Gavel'), null),
    h('p', null, t('Your admin account is ready. Next, enter your house’s name, time zone, currency and tax table.')),
    h('p', null, action(t('Set up your auction house'), setUpHouse, 'button.main')),
  ];
}
