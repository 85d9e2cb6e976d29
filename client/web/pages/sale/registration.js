// The steps between a visitor's login and their paddle: name and address, anything that the auction house requires, and
// the terms. Each is a dialog, so the lot and the typed amount stay on the page.
import { el, fill, set } from '../all/dom.js';
import {
  askForRequiredDetails,
  hasAddress,
  readRequirements,
  saveDetails,
  voluntaryFields,
} from '../all/own_details.js';
import { missingFor } from '../all/person.js';
import { api, board } from '../all/sale.js';
import { ask, gavel, inform, notice } from '../all/site.js';
import { protectTypedWork } from '../all/unsaved.js';
import { t } from '../all/words.js';
import { mine, readMine, saleTerms } from './mine.js';

/** @import { Api } from '../all/words.js' */

/** How often, in milliseconds, a waiting page checks whether the address is verified or the account is approved. */
const checkInterval = 3000;

protectTypedWork();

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
 * Every visitor with an unverified address sees this, so it does not show who is invited or has an account.
 * @param {Api['Person']} [person]
 */
const verificationHint = person =>
  person?.details.email &&
  !person.email_verified &&
  el(
    'p.note.small',
    t('We have sent an e-mail to {0}. Open its link to verify your address or to log in.', person.details.email),
    ' ',
    t('Were you invited? First open the link in your invitation, so that you keep your paddle.'),
  );

/** If the requirements cannot be read, the cluster checks them when the visitor accepts the terms. */
export async function obtainPaddle() {
  const [rules, person] = await readRequirements();
  const details = person?.details;
  if (!(await askForRequiredDetails(rules, details))) return;
  if (!(await waitForRequirements()) || mine.paddle) return;

  let isEdited = false;
  const voluntary =
    rules &&
    !rules.address &&
    !hasAddress(details) &&
    set(voluntaryFields(details), { oninput: () => void (isEdited = true) });
  let { revision } = board.sale;
  const shownTerms = el('div.stack', ...saleTerms());
  const isAccepted = await ask(
    t('Register for {0}', board.sale.terms.title),
    [verificationHint(person), shownTerms, voluntary],
    t('Accept'),
    async values => {
      if (isEdited) await saveDetails(values);
      await gavel.command(`${api}/register`, { revision }).catch(error => {
        // The terms may have changed, and the visitor must read them before the next attempt.
        revision = board.sale.revision;
        fill(shownTerms, ...saleTerms());
        throw error;
      });
      await readMine();
    },
  );
  if (isAccepted)
    notice('lead', t('Paddle {0}', mine.paddle), t('You are registered. Registering does not place a bid.'));
}
