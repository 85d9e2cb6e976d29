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
 * @property {boolean} isPdf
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

const sum = (/** @type {number[]} */ amounts) => amounts.reduce((a, b) => a + b, 0);
export const isUnderWay = (/** @type {Summary} */ { payments }) =>
  payments.some(({ state }) => ['pending', 'cancelling'].includes(state));
export const isPayable = (/** @type {Summary} */ { kind, balance }) => kind === 'invoice' && balance > 0;

/**
 * Returns `winter-0001`, or `winter-R7K2-0001` for an invoice issued after a restore. Each restore starts a new series.
 * @param {Api['SaleView']} sale @param {number} number the invoice's position in the sale, which commands use
 */
export function nameOf({ terms, restores }, number) {
  const restore = restores?.findLast(({ invoices }) => number > invoices);
  return [terms.sale, restore?.series, String(number - (restore?.invoices ?? 0)).padStart(4, '0')]
    .filter(Boolean)
    .join('-');
}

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
    isPdf: true,
  };
}

/**
 * For a cluster without a ledger, whose sales keep their own invoices.
 * @param {Api['SaleView']} view
 * @param {Api['Invoice']} invoice
 * @returns {Summary}
 */
export function summaryOfInvoice(view, { number, corrects, time, lines, credited, payments }) {
  const { sale, title, limit } = view.terms;
  const total = sum(lines.flatMap(line => Object.values(line.charges)));
  const paid = sum(payments.filter(({ state }) => state === 'made').map(one => one.amount));
  return {
    kind: corrects ? 'credit_note' : 'invoice',
    number: nameOf(view, number),
    corrects: corrects ? nameOf(view, corrects) : '',
    sale,
    title,
    position: number,
    currency: limit.currency,
    issued: time,
    due: 0,
    zone: '',
    total,
    paid,
    credited,
    balance: corrects ? 0 : total - credited - paid,
    payments,
    lots: lines.map(line => line.lot),
    path: `/api/sales/${sale}/invoices/${number}/document`,
    isPdf: false,
  };
}
