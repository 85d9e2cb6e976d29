// Remembers what a visitor was doing while they are away at their inbox or at the payment provider.
import { config } from './config.js';
import { account } from './site.js';

/** @typedef {{sale: string, lot: string, minor: number}} UnplacedBid */
/** @typedef {{href: string, email: string, bid?: UnplacedBid}} KeptPage */

const [bidKey, linkKey, pageKey] = ['unplaced bid', 'payment link', 'page before login'].map(
  name => `${name} ${config.base}`,
);
const week = 7 * 24 * 3600000;

/** The bid form sets this. @type {{read?: () => UnplacedBid | undefined}} */
export const typedBid = {};

/** Without an argument, forgets the bid. @param {UnplacedBid} [bid] */
export function keepBid(bid) {
  if (!navigator.cookieEnabled) return;
  if (bid) localStorage.setItem(bidKey, JSON.stringify({ ...bid, owner: account.me?.account, time: Date.now() }));
  else localStorage.removeItem(bidKey);
}

/** A maximum bid is secret, so only the account that typed it gets it back. @returns {UnplacedBid | undefined} */
export function keptBid() {
  const kept = navigator.cookieEnabled && JSON.parse(localStorage.getItem(bidKey) ?? 'null');
  return kept && account.me && kept.owner === account.me.account && Date.now() < kept.time + week ? kept : undefined;
}

/**
 * Stores the page to which a login link returns, and returns the previous one.
 * @param {KeptPage} [page] @returns {KeptPage | undefined}
 */
export function swapPage(page) {
  if (!navigator.cookieEnabled) return undefined;
  const kept = JSON.parse(localStorage.getItem(pageKey) ?? '{}');
  localStorage.setItem(pageKey, JSON.stringify({ page, until: Date.now() + 2 * 3600000 }));
  return Date.now() < kept.until ? kept.page : undefined;
}

/** Stores the token of the link with which this tab goes to a checkout, and returns the previous one. */
export function swapPaymentLink(token = '') {
  if (!navigator.cookieEnabled) return '';
  const previous = sessionStorage.getItem(linkKey) ?? '';
  sessionStorage.setItem(linkKey, token);
  return previous;
}
