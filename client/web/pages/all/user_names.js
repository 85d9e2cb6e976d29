// A visitor who signs up without a user name gets a generated one, which means nothing to them or to staff.

export const isGenerated = (/** @type {string} */ account) => /^bidder-\d{9}$/.test(account);
