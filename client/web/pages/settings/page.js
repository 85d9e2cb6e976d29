// The account's settings: personal details, notifications, security and the visitor's data.
import { drawHeading, scrollToSection } from '../account/heading.js';
import { $, el, fill } from '../all/dom.js';
import { startPage } from '../all/frame.js';
import { missingFor, readNewEmail, readPerson } from '../all/person.js';
import { account, become, complain, gavel, notice, verdictOf } from '../all/site.js';
import { protectTypedWork } from '../all/unsaved.js';
import { t } from '../all/words.js';
import { detailsForm, drawEmail } from './details.js';
import { drawNotifications } from './notifications.js';
import { drawRights } from './rights.js';
import { drawSecurity } from './security.js';

let readings = 0;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextCheck;

/** The login ends when the account is deleted, and the page must not present that as an accident. */
async function followDeletion() {
  try {
    await gavel.get('/api/account');
    await drawPerson();
  } catch (error) {
    if (verdictOf(error) !== 'no_session') return complain(error);
    await become(null);
    notice('watch', t('Your account has been deleted.'));
  }
}

/** Draws what depends on the person, except for the form, which may have unsaved changes. */
async function drawPerson() {
  const reading = ++readings;
  const [person, missing, newEmail] = await Promise.all([readPerson(), missingFor(), readNewEmail()]);
  if (reading !== readings) return person;
  fill($('needs'), el('p', el('b', t('Before you can register'))), el('ul.steps', ...missing)).hidden = !missing.length;
  drawEmail(person, newEmail, drawPerson);
  const follow = (/** @type {boolean} */ isDeleting) => {
    clearTimeout(nextCheck);
    account.isLeaving = isDeleting;
    if (isDeleting) nextCheck = setTimeout(followDeletion, 3000);
  };
  drawRights(person, isDeleting => {
    follow(isDeleting);
    return followDeletion();
  });
  if (person?.state === 'deleting') follow(true);
  await drawNotifications(person);
  return person;
}

async function drawOwn() {
  ++readings;
  clearTimeout(nextCheck);
  drawHeading();
  if (!account.me) return $('details-form').replaceChildren();
  const [person] = await Promise.all([drawPerson(), drawSecurity()]);
  $('details-form').replaceChildren(detailsForm(person, () => Promise.all([drawPerson(), drawSecurity()])));
  $('own').hidden = !account.me;
  scrollToSection();
}

protectTypedWork();
startPage(() => drawOwn().catch(complain));
// The visitor may have verified the address in another tab.
document.addEventListener(
  'visibilitychange',
  () => !document.hidden && !$('own').hidden && drawPerson().catch(complain),
);
