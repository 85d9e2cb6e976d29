// The dialog for creating an account.
import { el, field, fill, set } from './dom.js';
import { device, emailField, newPasswordField, rememberBox, showCodeIfNeeded, verbatim } from './login.js';
import { readPerson } from './person.js';
import { account, ask, become, gavel, notice, tellLinkSent } from './site.js';
import { language, t } from './words.js';

/** @param {(label: string, step: import('./login.js').Step) => HTMLElement} goTo */
export function askForAccount(goTo) {
  /** The password of the account, once it exists. */
  let saved = '';
  let isNew = false;
  const nameField = field(t('User name (optional)'), {
    name: 'name',
    autocomplete: 'username',
    ...verbatim,
    required: false,
  });
  const progress = set(el('p.small'), { role: 'status', hidden: '' });
  const secondFactor = set(el('div'), { hidden: '' });
  /** When many guests sign up at once, they wait their turn. @template T @param {Promise<T>} request */
  const withProgress = request => {
    const timer = setTimeout(
      () =>
        fill(
          set(progress, { hidden: false }),
          t('Creating your account. This can take up to a minute, so keep this page open.'),
        ),
      2000,
    );
    return request.finally(() => {
      clearTimeout(timer);
      progress.hidden = true;
    });
  };
  return ask(
    t('Create an account'),
    [
      emailField(false),
      nameField,
      newPasswordField(t('Password'), 'password'),
      secondFactor,
      rememberBox(),
      el('p', goTo(t('I already have an account'), 'login')),
      progress,
    ],
    t('Sign up'),
    async values => {
      const [name, email, { password }] = [values.name.trim(), values.email.trim(), values];
      if (!name && !email) throw new Error(t('Enter an e-mail address or a user name.'));
      const fields = {
        name,
        email,
        password,
        code: values.code?.trim(),
        remember: Boolean(values.remember),
        device: device(),
      };
      // If the address cannot be saved, the next attempt must not create a second account.
      if (!saved)
        await become(
          await withProgress(gavel.signUp(fields)).catch(error => {
            showCodeIfNeeded(secondFactor, error);
            throw error;
          }),
        );
      saved ||= password;
      // The sign-up may have logged in to an existing account, whose password and details must stay.
      if (!isNew && (await readPerson())?.details.email)
        return notice('lead', t('You already have an account'), t('You are logged in to it.'));
      isNew = true;
      if (password !== saved) await gavel.command('/api/account/password', { password: saved, next: password });
      saved = password;
      nameField.querySelector('input')?.toggleAttribute('readonly', true);
      if (!email) return;
      await gavel.command('/api/person', { details: { email, language } });
      tellLinkSent(email);
      await account.onchange();
    },
  );
}
