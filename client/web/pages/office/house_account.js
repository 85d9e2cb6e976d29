// The bank account from which payout runs pay.
import { gavel } from '../all/site.js';
import { isUsHouse, t } from '../all/words.js';
import { editRecord, text } from './forms.js';
import { action, facts, h, runTask, section } from './view.js';

/** @import { Api } from '../all/words.js' */

const read = async () => (await gavel.get('/api/ledger/house-account')).house;

/** @returns {Promise<Api['HouseAccount'] | null>} */
export const readHouseAccount = () => read().catch(() => null);

export const usesSepa = (/** @type {Api['HouseAccount']} */ house) => Boolean(house.iban) || !isUsHouse();

/** @param {Api['HouseAccount']} house */
export const editHouseAccount = house =>
  editRecord(
    t('Your bank account'),
    house,
    read,
    ({ account_holder, iban, bic }) => ({
      account_holder: text(t('Account holder'), account_holder),
      iban: text('IBAN', iban),
      bic: text(t('BIC (optional)'), bic),
    }),
    (values, seen) => runTask('/api/ledger/house-account', { house: values, seen }),
    { together: true, about: t('Enter the account holder exactly as your bank has it.') },
  );

/** @returns {Promise<Api['PayerAddress']>} */
const readAddress = async () => (await gavel.get('/api/ledger/payer-address')).address;

export const editPayerAddress = async () =>
  editRecord(
    t('Your address for SEPA'),
    await readAddress(),
    readAddress,
    ({ street, postcode, town, country }) => ({
      street: text(t('Street and number'), street),
      postcode: text(t('Postcode'), postcode),
      town: text(t('City'), town),
      country: text(t('Country code, such as DE'), country),
    }),
    values =>
      gavel.command('/api/ledger/payer-address', { address: { ...values, country: values.country.toUpperCase() } }),
    { together: true, about: t('Transfers to or from a bank outside the EEA need it. It applies to new runs.') },
  );

/** @param {Api['HouseAccount'] | null} house */
export const houseAccountSection = house =>
  house &&
  usesSepa(house) &&
  section(
    t('Your bank account'),
    action(t('Edit your bank account'), () => editHouseAccount(house)),
    facts([
      [t('Account holder'), house.account_holder],
      ['IBAN', house.iban],
      ['BIC', house.bic],
    ]),
    h('p.cap', null, t('For SEPA payouts to consignors. Invoices show the bank details under Invoice details.')),
  );
