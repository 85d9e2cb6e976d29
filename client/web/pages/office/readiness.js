// Lists current problems, and what the operator should change before the house handles real money.
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { h, section } from './view.js';

/** @typedef {{ code: string, message: string }} Gap */

/** @returns {Record<string, string>} */
const explanations = () => ({
  no_key: t('Traffic between the server’s programs is not encrypted.'),
  accounts_optional: t('Bidders do not need an account.'),
  payments_simulated: t('Card payments mark invoices as paid, but move no money.'),
  mail_not_sent: t('E-mail does not reach your customers.'),
  no_alert_recipient: t('Alerts reach no one, because no admin has a verified e-mail address.'),
  one_user: t('The web server can read the cluster key.'),
  backup_old: t('There is no backup from the last 26 hours.'),
  no_off_site_copy: t('Gavel does not copy the backups to another place.'),
  no_monitor: t('Gavel does not report to an outside monitor, which would notice an outage.'),
  file_store_local: t('Photographs and documents are kept on only one machine.'),
});

/** @returns {Promise<{ gaps: Gap[], problems?: Gap[] }>} */
export const readFindings = () => gavel.get('/api/settings/readiness').catch(() => ({ gaps: [] }));

/** The messages are for the operator, and are in English. @param {Gap[]} problems */
export const problemsSection = problems =>
  problems.length > 0 &&
  section(
    t('Problems on the server'),
    null,
    ...problems.map(({ code, message }) => h('p', { lang: 'en' }, `${message} [${code}]`)),
    h('p.cap', null, t('Pass these messages on to your server’s operator.')),
  );

/** @param {Gap[]} gaps */
export const readinessSection = gaps =>
  gaps.length > 0 &&
  section(
    t('Before you take real money'),
    null,
    h('ul', null, ...gaps.map(({ code, message }) => h('li', null, explanations()[code] ?? message))),
    h('p.cap', null, t('Your server’s operator sees how to fix these with {0}.', 'gavel health --production')),
  );
