// A visitor who signs up without a user name gets a generated one, which means nothing to them or to staff.
import { t } from './words.js';

export const isGenerated = (/** @type {string} */ account) => /^bidder-\d{9}$/.test(account);

/** A visitor who has entered no name appears by their address. @param {import('./words.js').Api['Person']} person */
export const nameOf = ({ id, account, details }) =>
  details.name || details.company || (isGenerated(account) ? details.email : account) || t('Person {0}', id);
