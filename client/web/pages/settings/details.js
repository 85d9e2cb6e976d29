// The form with the visitor's name, contact details and addresses.
import { addressFields, addressIn, addressParts, optional, select } from '../all/address.js';
import { fieldMerger, same, wordsIn } from '../all/changes.js';
import { config } from '../all/config.js';
import { retryOnConflict } from '../all/conflicts.js';
import { button, checkbox, el, fill, labelled, set } from '../all/dom.js';
import { commandWithRecentLogin } from '../all/login.js';
import { hasLoginLinks } from '../all/login_link.js';
import { readPerson, resendButton } from '../all/person.js';
import { account, complain, confirmed, explain, gavel, markField, tellLinkSent } from '../all/site.js';
import { language, t } from '../all/words.js';

/** @import { Body } from '../all/api.js' */
/** @import { Api } from '../all/words.js' */

/** @param {HTMLFormElement} form @returns {Record<string, string>} */
const valuesIn = form => ({
  delivers_elsewhere: '',
  ...Object.fromEntries(
    [...new FormData(form)].map(([name, value]) => [name, String(value).replaceAll('\r', '').trim()]),
  ),
});

/** @param {Record<string, string>} values */
function detailsIn(values) {
  const text = (/** @type {string} */ name) => values[name];
  return {
    ...Object.fromEntries(['name', 'company', 'phone', 'vat_number', 'language'].map(name => [name, text(name)])),
    email: text('email'),
    billing: addressIn('billing', text),
    delivery: values.delivers_elsewhere ? addressIn('delivery', text) : {},
  };
}

/** The address that the e-mail field shows unless the visitor edits it. */
let savedEmail = '';
const emailState = set(el('div.small.verified'), { id: 'verified' });

/**
 * Shows the address in use, whether it is verified, and the address that is about to replace it.
 * @param {Api['Person'] | undefined} person @param {string} newEmail @param {() => unknown} onchange
 */
export function drawEmail(person, newEmail, onchange) {
  const email = person?.details.email ?? '';
  const input = /** @type {HTMLInputElement | null} */ (document.querySelector('#details-form [name=email]'));
  // The address may have changed in another tab. Saving the form must not change it back.
  if (input && [savedEmail, newEmail || savedEmail].includes(input.value.trim())) input.value = email;
  savedEmail = email;
  const cancel = () => gavel.command('/api/person/new-email/cancel').then(onchange).catch(complain);
  fill(
    emailState,
    email &&
      (person?.email_verified
        ? el('p', el('span.st.lead', t('Verified')))
        : el('p', el('span.st.out', t('Not verified')), ' ', resendButton(email))),
    newEmail && el('p', t('Your address changes to {0} when you open the link that we sent there.', newEmail)),
    newEmail && el('p.line', resendButton(newEmail), button('button.link', t('Cancel the change'), cancel)),
  );
}

/** @param {Api['Person'] | undefined} person @param {HTMLElement} [belowEmail] */
function fieldsFor(person, belowEmail) {
  const details = person?.details;
  const languages = [...new Set(['en', ...config.languages])].map(code => [
    code,
    new Intl.DisplayNames(code, { type: 'language' }).of(code) ?? code,
  ]);
  if (details && !details.language) languages.unshift(['', t('The auction house’s language')]);
  const delivery = addressFields('delivery', t('Delivery address'), details?.delivery);
  delivery.hidden = !addressParts.some(part => details?.delivery[part]);
  return fill(
    set(document.createElement('form'), { class: 'stack' }),
    optional(t('Full name'), 'name', details?.name, { autocomplete: 'name' }),
    optional(t('E-mail address'), 'email', details?.email, {
      inputmode: 'email',
      autocomplete: 'email',
      autocapitalize: 'none',
      spellcheck: 'false',
    }),
    belowEmail,
    el(
      'div.pair',
      optional(t('Phone (optional)'), 'phone', details?.phone, { type: 'tel', autocomplete: 'tel' }),
      labelled(t('Language of e-mails'), set(select(languages, details?.language ?? language), { name: 'language' })),
    ),
    el(
      'div.pair',
      optional(t('Company (optional)'), 'company', details?.company, { autocomplete: 'organization' }),
      optional(t('VAT number (optional)'), 'vat_number', details?.vat_number, { autocomplete: 'off' }),
    ),
    details?.tax_exemption && el('p.small', t('Tax exemption: {0}', details.tax_exemption)),
    addressFields('billing', t('Billing address'), details?.billing),
    checkbox(t('Deliver to a different address'), {
      name: 'delivers_elsewhere',
      checked: !delivery.hidden && '',
      onchange: () => void (delivery.hidden = !delivery.hidden),
    }),
    delivery,
  );
}

/** Without an address, a bidder who has never chosen a password cannot log in again. */
async function mayRemoveAddress() {
  if (!(await hasLoginLinks()) || !(await readPerson())?.email_verified) return true;
  const warning = t(
    'Without it, you get no login links. You can then log in only with a password and your user name, {0}. If you have no password, choose one first.',
    account.me?.account ?? '',
  );
  return confirmed(t('Remove your e-mail address?'), [el('p', warning)], t('Remove'));
}

/** @param {Api['Person'] | undefined} person @param {() => Promise<unknown>} onsaved */
export function detailsForm(person, onsaved, isSaved = false) {
  const outcome = set(el('p.small', isSaved && el('span.st.lead', t('Saved'))), { role: 'status' });
  const form = fieldsFor(person, emailState);
  form.append(el('div.line', el('button.main', t('Save details')), outcome));
  // drawEmail keeps the address current, so it counts as edited only if it differs from the saved one.
  const read = (source = form) => {
    const values = valuesIn(source);
    return { ...values, email: values.email === savedEmail ? null : values.email };
  };
  const addresses = [/^billing_/, /^deliver/];
  let seen = read();
  let merge = fieldMerger(seen, addresses);
  /** Returns the saved values, or null if the visitor does not log in again. @param {ReturnType<typeof read>} typed */
  const save = async typed => {
    const current = await readPerson();
    const stored = fieldsFor(current);
    const values = merge(typed, read(stored), name =>
      wordsIn(stored.querySelector(`label:has([name=${name}])`) ?? stored),
    );
    const details = detailsIn({ ...values, email: values.email ?? savedEmail });
    return (await commandWithRecentLogin('/api/person', { details, seen: current?.details ?? {} })) ? values : null;
  };
  form.oninput = () => {
    fill(outcome);
    set(form, { 'data-unsaved': !same(read(), seen) });
  };
  form.onsubmit = async event => {
    event.preventDefault();
    fill(outcome);
    markField(form, null);
    try {
      const typed = read();
      const isWanted = typed.email !== '' || (await mayRemoveAddress());
      const values = isWanted && (await retryOnConflict(() => save(typed), ['edit_conflict']));
      if (!values) return void fill(outcome, el('span.error', t('Not saved')));
      if (typed.email) tellLinkSent(typed.email);
      const hasTypedOn = !same(read(), typed);
      set(form, { 'data-unsaved': hasTypedOn });
      // The saved details include changes from elsewhere, so the page draws the form again.
      if (!hasTypedOn && !same(values, typed)) {
        await onsaved();
        form.replaceWith(detailsForm(await readPerson(), onsaved, true));
        return;
      }
      seen = { ...typed, email: null };
      merge = fieldMerger(seen, addresses);
      await onsaved();
      fill(outcome, el('span.st.lead', t('Saved')));
    } catch (error) {
      markField(form, error);
      fill(outcome, el('span.error', explain(error)));
    }
  };
  return form;
}
