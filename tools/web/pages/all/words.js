// Words, amounts and times in the visitor's language and zone. The English sentence is the key of its translations.
import german from './german.js';

/** @typedef {import('../../../../client/js/src/gavel.js').Api} Api */

const locale = navigator.languages.map(tag => tag.split('@')[0]).find(tag => /^(en|de)(-|$)/.test(tag)) ?? 'en';
const translations = new Map(locale.startsWith('de') ? Object.entries(german) : []);

/** @param {string} english with `{0}` and so on @param {unknown[]} values */
export const t = (english, ...values) => (translations.get(english) ?? english).replace(/\{(\d)\}/g, (_, i) => String(values[i]));

/** What stands in the HTML. To be called before anything is filled in. */
export function translatePage() {
  document.documentElement.lang = locale;
  for (const element of document.querySelectorAll('title, body *')) {
    for (const node of element.childNodes) if (node instanceof Text) node.data = node.data.replace(/\S(.*\S)?/, words => t(words));
    for (const name of ['aria-label', 'placeholder']) if (element.hasAttribute(name)) element.setAttribute(name, t(element.getAttribute(name) ?? ''));
  }
}

/** @type {Map<string, Intl.NumberFormat>} */
const formats = new Map();

/** As the cluster counts (common/base/money.cpp), whatever a browser rounds to. */
const decimalsOf = (/** @type {string} */ currency) => /JPY|KRW/.test(currency) ? 0 : /BHD|KWD/.test(currency) ? 3 : 2;

/** @param {Api['Money']} amount @param {boolean} [exactly] with its decimals even if they are zeros */
export function money({ minor, currency }, exactly = false) {
  const major = minor / 10 ** decimalsOf(currency);
  const digits = exactly || !Number.isInteger(major) ? decimalsOf(currency) : 0;
  const format = formats.get(currency + digits)
    ?? new Intl.NumberFormat(locale, { style: 'currency', currency, minimumFractionDigits: digits, maximumFractionDigits: digits });
  formats.set(currency + digits, format);
  return format.format(major);
}

/** As the terminal takes them (common/base/money.cpp). @type {Record<string, string>} */
const signs = { EUR: '€', GBP: '£', KRW: '₩', PLN: 'zł', CZK: 'Kč', CHF: 'Fr.', AUD: '$', CAD: '$', USD: '$', CNY: '¥', JPY: '¥', DKK: 'kr', NOK: 'kr', SEK: 'kr' };

/** Minor units; NaN if it is no amount, is of another currency, or might mean two. @param {string} typed @param {string} currency */
export function readAmount(typed, currency) {
  const decimals = decimalsOf(currency);
  const [point, group] = number(0.5).includes(',') ? [',', '.'] : ['.', ','];
  const unit = `(${currency}|${signs[currency]?.replace(/[$.]/, '\\$&') ?? currency})`;
  const text = typed.trim().replace(RegExp(`^${unit}|${unit}$`, 'i'), '').trim().replace(/[.,]-$/, '');
  const parts = text.match(`^([1-9]\\d{0,2}(?:[${group}\\s'’]\\d{3})+|\\d+)(?:[${point}](\\d+))?$`) ?? text.match(/^(\d+)[.,](\d\d?)$/);
  if (!parts || (parts[2] ?? '').length > decimals) return NaN;
  const minor = Number(parts[1].replace(/\D/g, '') + (parts[2] ?? '').padEnd(decimals, '0'));
  return Number.isSafeInteger(minor) ? minor : NaN;
}

/** What a form's field says; an error if that is no amount. @param {string} typed @param {string} currency */
export function priceIn(typed, currency) {
  const minor = readAmount(typed, currency);
  if (minor > 0) return { minor, currency };
  throw new Error(t('Write an amount such as {0}.', money({ minor: 2550, currency })).slice(0, -1));
}

export const number = new Intl.NumberFormat(locale).format;
export const time = new Intl.DateTimeFormat(locale, { timeStyle: 'medium' }).format;
export const date = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format;
export const rate = (/** @type {number} */ thousandths) => `${number(thousandths / 1000)}\u00a0%`;

/** The time of day, if it is on the day of `now`. @param {number} when @param {number} now */
export const moment = (when, now) => (new Date(when).toDateString() === new Date(now).toDateString() ? time : date)(when);

/** @param {number} ms */
export function countdown(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  if (seconds >= 2 * 86400) return t('{0} days', Math.floor(seconds / 86400));
  const parts = [seconds / 3600, seconds / 60 % 60, seconds % 60].slice(seconds < 3600 ? 1 : 0);
  return parts.map((part, i) => String(Math.floor(part)).padStart(i && 2, '0')).join(':');
}

/** What went wrong. Where there is no sentence here, the cluster's own stands, in English. @param {any} error */
export function wordsFor(error) {
  /** @type {Record<string, string>} */
  const known = {
    wrong_password: t('The name or the password is wrong.'),
    wait: t('Too many wrong passwords. Try again in half a minute.'),
    ...error.message?.includes('needs the role') && { forbidden: t('The house has to approve your account for that.') },
    ...error.message?.includes('no payment service') && { forbidden: t('This house takes payments by bank or in cash.') },
    ...error.message?.includes('has corrected it') && { refused: t('The house has to correct this invoice first.') },
    name_taken: t('That name is taken.'),
    no_session: t('Your log-in has ended. Please log in again.'),
    unavailable: t('The house cannot be reached at the moment.'),
    unknown: t('No answer came. Look whether it counts before you try again.'),
    unknown_sale: t('There is no such sale.'),
    closed: t('The lot has closed.'),
    paused: t('The lot is paused.'),
    withdrawn: t('The lot was withdrawn.'),
    own_item: t('That is your own.'),
    too_fast: t('Not so fast, please.'),
    muted: t('The house has muted you for now.'),
    not_enough: t('Not enough are left.'),
    price_changed: t('A price has changed. Please look again.'),
    given_already: t('You have rated it already.'),
  };
  return known[error.verdict] ?? `${String(error.message).replace(/^./, first => first.toUpperCase())}.`;
}
