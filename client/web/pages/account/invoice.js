// What the pages show of an invoice, a credit note or a settlement. This module does not use the DOM.

/** @import { Api } from '../all/words.js' */

/**
 * @typedef {object} Summary
 * @property {Api['Document']['kind']} kind
 * @property {string} number as printed
 * @property {string} corrects the number of the document that it corrects
 * @property {string} sale empty for the shop
 * @property {string} title
 * @property {number} position in the sale, which commands use
 * @property {string} path of the printable document
 * @property {string} currency
 * @property {number} issued
 * @property {number} due
 * @property {string} zone in which the document prints its dates
 * @property {number} total
 * @property {number} credited
 * @property {number} paid
 * @property {number} balance
 * @property {string[]} lots
 * @property {{state: string, reason: string}[]} payments
 */

export const isUnderWay = (/** @type {Summary} */ { payments }) =>
  payments.some(({ state }) => ['pending', 'cancelling'].includes(state));
export const isPayable = (/** @type {Summary} */ { kind, balance }) => kind === 'invoice' && balance > 0;

/** @param {Api['OwnDocument']} own @returns {Summary} */
export function summaryOfDocument({ total, paid, balance, statement: { document, credited, payments } }) {
  const { kind, number, sale, position, currency, issued, due, zone } = document;
  return {
    kind,
    number,
    sale,
    position,
    currency,
    issued,
    due,
    zone,
    total,
    paid,
    balance,
    credited,
    payments,
    corrects: document.corrects_number,
    title: document.sale_title,
    lots: document.lines.map(line => line.lot),
    path: `/api/ledger/documents/${encodeURIComponent(number)}/pdf`,
  };
}
