// The steps between a visitor's login and their paddle: name and address, anything that the auction house requires, and
// the terms. Each is a dialog, so the lot and the typed amount stay on the page.
import { addressFields, addressIn, optional } from '../all/address.js';
import { retryOnConflict } from '../all/conflicts.js';
import { el, fill, set } from '../all/dom.js';
import { commandWithRecentLogin } from '../all/login.js';
import { missingFor, readPerson } from '../all/person.js';
import { api, board } from '../all/sale.js';
import { ask, gavel, inform, notice } from '../all/site.js';
import { protectTypedWork } from '../all/unsaved.js';
import { language, t } from '../all/words.js';
import { mine, readMine, saleTerms } from './mine.js';

/** @import { Api } from '../all/words.js' */
/** @typedef {Api['Person']['details'] | undefined} Details */

/** How often, in milliseconds, a waiting page checks whether the address is verified or the account is approved. */
const checkInterval = 3000;

protectTypedWork();

/** @param {Details} details */
const hasAddress = details =>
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
function voluntaryFields(details) {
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
  const stored = (await readPerson())?.details ?? {};
  const details = {
    language,
    ...stored,
    ...('email' in values && { email: text('email') }),
    ...('full_name' in values && { name: text('full_name'), billing: addressIn('billing', text) }),
  };
  if (!(await commandWithRecentLogin('/api/person', { details, seen: stored }))) throw new Error(t('Not saved'));
}

/** @param {Record<string, string>} values */
const saveDetails = values => retryOnConflict(() => replaceDetails(values), ['edit_conflict']);

/** Lists what is still missing until nothing is. Returns false if the visitor closes the list. */
async function waitForRequirements() {
  let missing = await missingFor().catch(() => []);
  if (!missing.length) return true;
  const list = el('ul.steps', ...missing);
  inform(t('Before you can register'), [
    list,
    el('p.small', t('This page continues by itself. No bid is placed until you confirm it.')),
  ]);
  while (missing.length && list.isConnected) {
    await new Promise(resolve => setTimeout(resolve, checkInterval));
    if (!document.hidden) fill(list, ...(missing = await missingFor().catch(() => missing)));
  }
  const hasWaited = list.isConnected;
  list.closest('dialog')?.close();
  await readMine(); // The visitor may have registered in the tab that the e-mail's link opened.
  return hasWaited;
}

/**
 * Every visitor with an unverified address sees this, so it does not show who is invited.
 * @param {Api['Person']} [person]
 */
const invitationHint = person =>
  Boolean(person?.details.email && !person.email_verified) &&
  el('p.small', t('Were you invited? First open the link in your invitation, so that you keep your paddle.'));

/** If the requirements cannot be read, the cluster checks them when the visitor accepts the terms. */
export async function obtainPaddle() {
  /** @type {[Api['RegistrationRules']?, Api['Person']?]} */
  const [rules, person] = await Promise.all([gavel.get('/api/registration'), readPerson()]).catch(() => []);
  const details = person?.details;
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
  if (required.some(Boolean) && !(await ask(t('Your details'), required, t('Save details'), saveDetails))) return;
  if (!(await waitForRequirements()) || mine.paddle) return;

  let isEdited = false;
  const voluntary =
    rules &&
    !rules.address &&
    !hasAddress(details) &&
    set(voluntaryFields(details), { oninput: () => void (isEdited = true) });
  const { terms, revision } = board.sale;
  const isAccepted = await ask(
    t('Register for {0}', terms.title),
    [invitationHint(person), ...saleTerms(), voluntary],
    t('Accept'),
    async values => {
      if (isEdited) await saveDetails(values);
      await gavel.command(`${api}/register`, { revision });
      await readMine();
    },
  );
  if (isAccepted)
    notice('lead', t('Paddle {0}', mine.paddle), t('You are registered. Registering does not place a bid.'));
}
