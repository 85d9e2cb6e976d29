// The form with the visitor's name, contact details and addresses.
import { addressFields, addressIn, addressParts, optional, select } from '../all/address.js';
import { config } from '../all/config.js';
import { button, checkbox, el, fill, labelled, set } from '../all/dom.js';
import { commandWithRecentLogin } from '../all/login.js';
import { resendButton, tellLinkSent } from '../all/person.js';
import { complain, explain, gavel, markField } from '../all/site.js';
import { language, t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** @param {HTMLFormElement} form */
function detailsIn(form) {
  const data = new FormData(form);
  const text = (/** @type {string} */ name) =>
    String(data.get(name) ?? '')
      .replaceAll('\r', '')
      .trim();
  return {
    ...Object.fromEntries(['name', 'company', 'phone', 'vat_number', 'language'].map(name => [name, text(name)])),
    email: text('email'),
    billing: addressIn('billing', text),
    delivery: data.has('delivers_elsewhere') ? addressIn('delivery', text) : {},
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

/** @param {Api['Person'] | undefined} person @param {() => Promise<unknown>} onsaved */
export function detailsForm(person, onsaved) {
  const details = person?.details;
  const languages = [...new Set(['en', ...config.languages])].map(code => [
    code,
    new Intl.DisplayNames(code, { type: 'language' }).of(code) ?? code,
  ]);
  const delivery = addressFields('delivery', t('Delivery address'), details?.delivery);
  delivery.hidden = !addressParts.some(part => details?.delivery[part]);
  const outcome = set(el('p.small'), { role: 'status' });
  const form = fill(
    set(document.createElement('form'), { class: 'stack' }),
    optional(t('Full name'), 'name', details?.name, { autocomplete: 'name' }),
    optional(t('E-mail address'), 'email', details?.email, {
      inputmode: 'email',
      autocomplete: 'email',
      autocapitalize: 'none',
      spellcheck: 'false',
    }),
    emailState,
    el(
      'div.pair',
      optional(t('Phone (optional)'), 'phone', details?.phone, { type: 'tel', autocomplete: 'tel' }),
      labelled(t('Language of e-mails'), set(select(languages, details?.language || language), { name: 'language' })),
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
    el('div.line', el('button.main', t('Save details')), outcome),
  );
  form.oninput = () => fill(outcome);
  form.onsubmit = async event => {
    event.preventDefault();
    fill(outcome);
    markField(form, null);
    try {
      const typed = detailsIn(form);
      if (!(await commandWithRecentLogin('/api/person', { details: typed })))
        return void fill(outcome, el('span.error', t('Not saved')));
      if (typed.email && typed.email !== savedEmail) tellLinkSent(typed.email);
      await onsaved();
      fill(outcome, el('span.st.lead', t('Saved')));
    } catch (error) {
      markField(form, error);
      fill(outcome, el('span.error', explain(error)));
    }
  };
  return form;
}
