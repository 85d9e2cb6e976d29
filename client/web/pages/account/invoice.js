// An invoice's name and balance. This module does not use the DOM.

/** @import { Api } from '../all/words.js' */

export const sum = (/** @type {number[]} */ amounts) => amounts.reduce((a, b) => a + b, 0);
export const totalOf = (/** @type {Api['Invoice']} */ invoice) => sum(invoice.lines.flatMap(line => Object.values(line.charges)));
export const isUnderWay = (/** @type {Api['Invoice']} */ invoice) => invoice.payments.some(({ state }) => ['pending', 'cancelling'].includes(state));
export const paidFor = (/** @type {Api['Invoice']} */ invoice) => sum(invoice.payments.filter(({ state }) => state === 'made').map(one => one.amount));
export const openOf = (/** @type {Api['Invoice']} */ invoice) => invoice.corrects ? 0 : totalOf(invoice) - invoice.credited - paidFor(invoice);

/**
 * Returns `winter-0001`, or `winter-R7K2-0001` for an invoice issued after a restore. Each restore starts a new series.
 * @param {Api['SaleView']} sale @param {number} number the invoice's position in the sale, which commands use
 */
export function nameOf({ terms, restores }, number) {
  const restore = restores?.findLast(({ invoices }) => number > invoices);
  return [terms.sale, restore?.series, String(number - (restore?.invoices ?? 0)).padStart(4, '0')].filter(Boolean).join('-');
}
