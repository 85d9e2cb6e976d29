// Protects typed work from Escape, from leaving the page and from the end of a login. Computers are shared, so nothing is
// stored in the browser. Dialogs are watched automatically. Elsewhere, data-unsaved="true" marks unsaved work,
// and "saving" marks work that only a reload would lose.
import { el, fill } from './dom.js';
import { logInAgain } from './login.js';
import { account, confirmed, notice } from './site.js';
import { t } from './words.js';

const MARK = '[data-unsaved=true]';
/** @type {WeakMap<Element, string>} */
const firstValues = new WeakMap();
/** @type {Promise<boolean> | undefined} */
let question;
/** @type {Promise<boolean> | undefined} */
let renewal;

/** The open dialogs that a logged-in user can submit. */
export const openForms = () => [
  .../** @type {NodeListOf<HTMLDialogElement>} */ (document.querySelectorAll('dialog[open][data-account]')),
];

/** @param {Element} dialog */
function valuesIn(dialog) {
  const controls = /** @type {NodeListOf<HTMLInputElement>} */ (
    dialog.querySelectorAll('input:not([type=search], [type=password], [name=code]), textarea, select')
  );
  return JSON.stringify([...controls].map(control => [control.value, control.checked]));
}

/** @param {Element} dialog */
const isEdited = dialog =>
  firstValues.has(dialog) && (firstValues.get(dialog) !== valuesIn(dialog) || Boolean(dialog.querySelector(MARK)));

export const hasUnsavedWork = () => openForms().some(isEdited) || Boolean(document.querySelector(MARK));

/** Returns false if the user keeps the work, or if the question is already on the screen. */
export async function mayDiscard() {
  if (question) return false;
  question = confirmed(t('Discard your changes?'), [el('p', t('What you entered has not been saved.'))], t('Discard'));
  return question.finally(() => (question = undefined));
}

/** @param {Event} event */
function askBeforeClosing(event) {
  const dialog = [...document.querySelectorAll('dialog')].findLast(one => one.open);
  if (!dialog || !isEdited(dialog) || !event.cancelable) return;
  event.preventDefault();
  void mayDiscard().then(yes => yes && dialog.close());
}

/** Only the account that opened a form can continue it. Anyone else can only discard it. @param {boolean} always */
async function renewForWork(always) {
  const forms = openForms();
  const name = (always || forms.length > 0 || hasUnsavedWork()) && account.me?.account;
  if (!name) return false;
  document.body.classList.add('locked');
  let isRenewed = await logInAgain(name);
  while (!isRenewed && hasUnsavedWork() && !(await mayDiscard())) isRenewed = await logInAgain(name);
  document.body.classList.remove('locked');
  if (!isRenewed) {
    for (const dialog of forms) dialog.close();
    return false;
  }
  const words = t('You are logged in again. You can now save your changes.');
  const alert = forms.at(-1)?.querySelector('[role=alert]');
  if (alert) fill(alert, el('span.quiet', words));
  else notice('lead', t('Done'), always ? '' : words);
  return true;
}

/** Asks for the password when the login ends during work. With `always`, the page itself counts as work. */
export function renewEndedLogin({ always = false } = {}) {
  account.renew = () => (renewal ??= renewForWork(always).finally(() => (renewal = undefined)));
}

export function protectTypedWork() {
  new MutationObserver(() => {
    for (const dialog of openForms()) if (!firstValues.has(dialog)) firstValues.set(dialog, valuesIn(dialog));
  }).observe(document.body, { childList: true });
  // A page cannot stop a repeated `cancel` event, so the key is caught first. A phone's Back button sends only `cancel`.
  addEventListener('keydown', event => event.key === 'Escape' && !event.isComposing && askBeforeClosing(event));
  addEventListener('cancel', askBeforeClosing, { capture: true });
  addEventListener(
    'beforeunload',
    event => void ((hasUnsavedWork() || document.querySelector('[data-unsaved=saving]')) && event.preventDefault()),
  );
  renewEndedLogin();
}
