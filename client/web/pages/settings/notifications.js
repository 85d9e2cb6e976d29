// The kinds of e-mail that the visitor receives.
import { $, checkbox, el, fill } from '../all/dom.js';
import { ifThere } from '../all/person.js';
import { complain, gavel, notice } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** The kinds that a person can turn off. */
const mailKinds = {
  outbid: t('I am outbid'),
  closing: t('A watched lot closes soon'),
  won: t('I win a lot'),
  offered: t('A lot is offered to me'),
  withdrawn: t('A lot that I bid on is withdrawn'),
  approved: t('My registration is approved'),
};
/** Changes are sent one at a time, in the order of the taps. */
let queue = Promise.resolve();

/** @param {keyof typeof mailKinds} kind @param {HTMLInputElement} box */
function save(kind, box) {
  const wanted = box.checked;
  queue = queue
    .then(() => gavel.command('/api/person/notifications', wanted ? { on: [kind] } : { off: [kind] }))
    .then(
      () => notice('lead', t('Saved')),
      error => {
        box.checked = !wanted;
        complain(error);
      },
    );
}

/** @param {Api['Person'] | undefined} person */
export async function drawNotifications(person) {
  const email = person?.details.email;
  /** @type {Api['MailPreferences'] | null} */
  const chosen = email ? await ifThere(gavel.get('/api/person/notifications')) : null;
  $('choices').replaceChildren(
    ...Object.entries(chosen ? mailKinds : {}).map(([kind, label]) =>
      el(
        'li',
        checkbox(label, {
          name: kind,
          checked: chosen?.on.some(one => one === kind) && '',
          onchange: (/** @type {any} */ event) => save(/** @type {keyof typeof mailKinds} */ (kind), event.target),
        }),
      ),
    ),
  );
  fill(
    $('mail-note'),
    email
      ? t('Changes are saved automatically. Invoices and messages about your account always go to {0}.', email)
      : t('Add your e-mail address to receive notifications.'),
  );
}
