// The fields in which a bidder completes their name and addresses before they bid.
import { addressFields, addressIn, optional } from './address.js';
import { retryOnConflict } from './conflicts.js';
import { el } from './dom.js';
import { commandWithRecentLogin } from './login.js';
import { readPerson } from './person.js';
import { ask, gavel } from './site.js';
import { language, t } from './words.js';

/** @import { Api } from './words.js' */
/** @typedef {Api['Person']['details'] | undefined} Details */

/** @param {Details} details */
export const hasAddress = details =>
  Boolean(
    details &&
    (details.name || details.company) &&
    details.billing.street &&
    details.billing.city &&
    details.billing.country,
  );

/** @param {Details} details @param {boolean} isRequired */
const nameField = (details, isRequired) =>
  optional(t('Full name'), 'full_name', details?.name, {
    autocomplete: 'name',
    required: isRequired && !details?.company && '',
  });

/** @param {Details} details @param {boolean} isRequired */
function invoiceFields(details, isRequired) {
  const fields = el(
    'div.stack',
    nameField(details, isRequired),
    addressFields('billing', t('Billing address'), details?.billing),
  );
  for (const control of fields.querySelectorAll('textarea, select, [name=billing_city]'))
    control.toggleAttribute('required', isRequired);
  return fields;
}

/** A missing name is not hidden with the address, because the cashier finds a guest by name. @param {Details} details */
export function voluntaryFields(details) {
  if (details?.name || details?.company)
    return el('details', el('summary', t('Add your name and address for the invoice')), invoiceFields(details, false));
  const address = addressFields('billing', t('Billing address'), details?.billing);
  return el(
    'div.stack',
    nameField(details, false),
    el('details', el('summary', t('Add your billing address')), address),
  );
}

/** The request replaces all details, so those that the dialog lacks are read again first. @param {Record<string, string>} values */
async function replaceDetails(values) {
  const text = (/** @type {string} */ name) => values[name].replaceAll('\r', '').trim();
  /** @type {Partial<NonNullable<Details>>} */
  const stored = (await readPerson())?.details ?? {};
  const details = {
    ...stored,
    language: stored.language || language,
    ...('email' in values && { email: text('email') }),
    ...('full_name' in values && { name: text('full_name'), billing: addressIn('billing', text) }),
  };
  if (!(await commandWithRecentLogin('/api/person', { details, seen: stored }))) throw new Error(t('Not saved'));
}

/** @param {Record<string, string>} values */
export const saveDetails = values => retryOnConflict(() => replaceDetails(values), ['edit_conflict']);

/** Returns nothing if a request fails. @returns {Promise<[Api['RegistrationRules']?, Api['Person']?]>} */
export const readRequirements = () => Promise.all([gavel.get('/api/registration'), readPerson()]).catch(() => []);

/**
 * Asks for the details that the auction house requires and lacks.
 * @param {Api['RegistrationRules'] | undefined} rules @param {Details} details @param {HTMLElement} [note] begins the dialog
 * @returns {Promise<boolean>} false if the visitor cancels
 */
export async function askForRequiredDetails(rules, details, note) {
  const required = [
    rules?.email &&
      !details?.email &&
      optional(t('E-mail address'), 'email', '', {
        inputmode: 'email',
        autocomplete: 'email',
        autocapitalize: 'none',
        required: '',
      }),
    rules?.address && !hasAddress(details) && invoiceFields(details, true),
  ];
  return !required.some(Boolean) || ask(t('Your details'), [note, ...required], t('Save details'), saveDetails);
}
