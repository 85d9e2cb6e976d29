// Words, amounts and times in the visitor's language and zone. The English sentence is the key of its translations.
import { config } from './config.js';

/** @typedef {import('../../../../client/js/src/gavel.js').Api} Api */

const preferred = navigator.languages
  .map(tag => tag.split('@')[0].replace('_', '-'))
  .filter(tag => /^[a-z]{2,3}(-|$)/i.test(tag));
/** Dates, times and amounts follow the browser's first locale, even if the site has no words in its language. */
const locale = preferred[0] ?? 'en';
const available = ['en', ...config.languages];
export const language = preferred.flatMap(tag => [tag, tag.split('-')[0]]).find(tag => available.includes(tag)) ?? 'en';
/** English pages need neither of these files. */
const [languageFile, serverWords] =
  language === 'en'
    ? []
    : await Promise.all([import(`../languages/${language}.js`), import('./server_words.js')]).catch(() => []);
/** @type {Map<string, string>} */
const translations = new Map(Object.entries(languageFile?.default ?? {}));

/** As in e-mail, the currency decides, because visitors and cashiers cannot read the invoice details. */
export const isUsHouse = () => config.currency === 'USD';
const usWords = new Map([
  ['BIC or bank code', 'Routing number'],
  ['Cheque', 'Check'],
  ['Country code, such as DE', 'Country code, such as US'],
  ['Delivery: postcode', 'Delivery: ZIP code'],
  ['IBAN or account number', 'Account number'],
  ['Postcode', 'ZIP code'],
  ['Tax on payouts to consignors with a VAT number', 'Tax on payouts to consignors with a tax ID'],
  ['VAT number', 'Tax ID'],
  ['VAT number (optional)', 'Tax ID (optional)'],
]);

/** @param {string} english with `{0}` and so on @param {unknown[]} values */
export const t = (english, ...values) =>
  (translations.get(english) ?? (isUsHouse() ? usWords.get(english) : undefined) ?? english).replace(
    /\{(\d)\}/g,
    (_, i) => String(values[i]),
  );

/** Translates a text that a server has stored in English. @param {import('./server_words.js').Kind} kind @param {string} text */
export const fromServer = (kind, text) => serverWords?.translate(kind, text, t) ?? text;

/** What stands in the HTML. To be called before anything is filled in. */
export function translatePage() {
  document.documentElement.lang = translations.size ? language : 'en';
  for (const element of document.querySelectorAll('body :not([translate=no], [translate=no] *)')) {
    for (const node of element.childNodes)
      if (node instanceof Text) node.data = node.data.replace(/\S(.*\S)?/, words => t(words));
    for (const name of ['aria-label', 'placeholder'])
      if (element.hasAttribute(name)) element.setAttribute(name, t(element.getAttribute(name) ?? ''));
  }
}

/** @type {Map<string, Intl.NumberFormat>} */
const formats = new Map();

/**
 * The ISO 4217 exponents other than 2. The cluster counts in these minor units. Intl's differ for IQD, IDR, MGA and
 * others.
 */
const exponents = {
  0: 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF',
  3: 'BHD IQD JOD KWD LYD OMR TND',
  4: 'CLF UYW',
};
const exponentOf = new Map(
  Object.entries(exponents).flatMap(([exponent, codes]) => codes.split(' ').map(code => [code, Number(exponent)])),
);
const decimalsOf = (/** @type {string} */ currency) => exponentOf.get(currency) ?? 2;

/** @param {string} currency @param {number} digits */
function formatOf(currency, digits) {
  const format =
    formats.get(currency + digits) ??
    new Intl.NumberFormat(locale, {
      style: 'currency',
      currency,
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
    });
  formats.set(currency + digits, format);
  return format;
}

const majorOf = (/** @type {number} */ minor, /** @type {string} */ currency) => minor / 10 ** decimalsOf(currency);

/** @param {Api['Money']} amount @param {boolean} [exactly] with its decimals even if they are zeros */
export function money({ minor, currency }, exactly = false) {
  const major = majorOf(minor, currency);
  return formatOf(currency, exactly || !Number.isInteger(major) ? decimalsOf(currency) : 0).format(major);
}

/** Returns an amount without its currency, as a person would type it. @param {Api['Money']} amount */
export function bareAmount({ minor, currency }) {
  const major = majorOf(minor, currency);
  const digits = Number.isInteger(major) ? 0 : decimalsOf(currency);
  return major.toLocaleString(locale, { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/**
 * Returns a range such as "€1,200–1,800", with the currency on the side where the locale puts it.
 * @param {number} low
 * @param {Api['Money']} high
 */
export function moneyRange(low, high) {
  const from = { ...high, minor: low };
  return /^\p{Nd}/u.test(money(high)) ? `${bareAmount(from)}–${money(high)}` : `${money(from)}–${bareAmount(high)}`;
}

export const signOf = (/** @type {string} */ currency) =>
  formatOf(currency, 0)
    .formatToParts(1)
    .find(part => part.type === 'currency')?.value ?? currency;

/**
 * Replaces the locale's own digits and separators, such as Arabic ones, and removes marks of text direction.
 * @param {string} text
 */
function inLatinDigits(text) {
  const digits = Array.from({ length: 10 }, (_, digit) => number(digit));
  return text
    .replace(/\p{Nd}/gu, digit => (digits.includes(digit) ? String(digits.indexOf(digit)) : digit))
    .replaceAll('\u066b', '.')
    .replaceAll('\u066c', ',')
    .replace(/\p{Cf}/gu, '');
}

/** As the terminal takes them (common/base/money.cpp). @type {Record<string, string>} */
const signs = {
  EUR: '€',
  GBP: '£',
  KRW: '₩',
  PLN: 'zł',
  CZK: 'Kč',
  CHF: 'Fr.',
  AUD: '$',
  CAD: '$',
  USD: '$',
  CNY: '¥',
  JPY: '¥',
  DKK: 'kr',
  NOK: 'kr',
  SEK: 'kr',
};

/**
 * A pattern for the currency's code and signs, including those that money() prints, such as HK$.
 * @param {string} currency
 */
function unitOf(currency) {
  const printed = /** @type {const} */ (['symbol', 'narrowSymbol']).map(
    currencyDisplay =>
      new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay })
        .formatToParts(1)
        .find(part => part.type === 'currency')?.value,
  );
  return `(${[currency, signs[currency], ...printed].flatMap(sign => sign?.replace(/[$.]/g, '\\$&') ?? []).join('|')})`;
}

/**
 * Minor units; NaN if it is no amount, is of another currency, or might mean two.
 * @param {string} typed
 * @param {string} currency
 */
export function readAmount(typed, currency) {
  const decimals = decimalsOf(currency);
  const [point, group] = number(0.5).includes(',') ? [',', '.'] : ['.', ','];
  const unit = unitOf(currency);
  const separator = `[${group}\\s'’]`;
  // Indian English writes 1,00,000.
  const lakhs = number(100000).length > '100,000'.length ? `(?:${separator}\\d{2})*` : '';
  const text = inLatinDigits(typed)
    .trim()
    .replace(RegExp(`^${unit}|${unit}$`, 'i'), '')
    .trim()
    .replace(/[.,]-$/, '');
  const parts =
    text.match(`^([1-9]\\d{0,2}${lakhs}(?:${separator}\\d{3})+|\\d+)(?:[${point}](\\d+))?$`) ??
    text.match(/^(\d+)[.,](\d\d?)$/);
  if (!parts || (parts[2] ?? '').length > decimals) return NaN;
  const minor = Number(parts[1].replace(/\D/g, '') + (parts[2] ?? '').padEnd(decimals, '0'));
  return Number.isSafeInteger(minor) ? minor : NaN;
}

/** What a form's field says; an error if that is no amount. @param {string} typed @param {string} currency */
export function priceIn(typed, currency) {
  const minor = readAmount(typed, currency);
  if (minor > 0) return { minor, currency };
  throw new Error(t('Enter an amount such as {0}.', money({ minor: 2550, currency })));
}

export const number = new Intl.NumberFormat(locale).format;
/** "2 minutes" or "90 seconds". @param {number} milliseconds */
export function duration(milliseconds) {
  const [unit, length] = milliseconds % 60000 === 0 ? ['minute', 60000] : ['second', 1000];
  return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(milliseconds / length);
}
export const time = new Intl.DateTimeFormat(locale, { timeStyle: 'medium' }).format;
export const day = new Intl.DateTimeFormat(locale, { dateStyle: 'medium' }).format;
export const date = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format;

/** The day as a document prints it: in the document's zone, or in UTC. @param {number} when @param {string} zone */
export function dayIn(when, zone) {
  try {
    return new Date(when).toLocaleDateString(locale, { dateStyle: 'medium', timeZone: zone || 'UTC' });
  } catch {
    // An old browser may not know the zone.
    return day(when);
  }
}

export const rate = (/** @type {number} */ thousandths, tenths = 0) =>
  ((thousandths + tenths / 10) / 100000).toLocaleString(locale, { style: 'percent', maximumFractionDigits: 4 });

const isSameDay = (/** @type {number} */ one, /** @type {number} */ other) =>
  new Date(one).toDateString() === new Date(other).toDateString();

/** The time of day, if it is on the day of `now`. @param {number} when @param {number} now */
export const moment = (when, now) => (isSameDay(when, now) ? time : date)(when);

/** @type {Intl.DateTimeFormatOptions} */
const zoned = { hour: 'numeric', minute: '2-digit', timeZoneName: 'short' };
export const zonedTime = new Intl.DateTimeFormat(locale, zoned).format;
const zonedDate = new Intl.DateTimeFormat(locale, { weekday: 'short', day: 'numeric', month: 'short', ...zoned })
  .format;
export const weekday = new Intl.DateTimeFormat(locale, { weekday: 'short', day: 'numeric', month: 'short' }).format;

/** Returns a time with the visitor's time zone. @param {number} when @param {number} now */
export const deadline = (when, now) => (isSameDay(when, now) ? t('Today, {0}', zonedTime(when)) : zonedDate(when));

/** @param {number} when @param {number} now */
export const opensAt = (when, now) =>
  isSameDay(when, now) ? t('Opens today at {0}', zonedTime(when)) : t('Opens {0}', zonedDate(when));
/** @param {number} when @param {number} now */
export const closesFrom = (when, now) =>
  isSameDay(when, now) ? t('Lots close today from {0}', zonedTime(when)) : t('Lots close from {0}', zonedDate(when));

/** Returns the time left in its two largest units, such as "2 h 14 min". @param {number} ms */
export function countdown(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  const [days, hours, minutes] = [seconds / 86400, (seconds / 3600) % 24, (seconds / 60) % 60].map(Math.floor);
  if (days) return t('{0} d {1} h', number(days), number(hours));
  if (hours) return t('{0} h {1} min', number(hours), number(minutes));
  return minutes ? t('{0} min {1} s', number(minutes), number(seconds % 60)) : t('{0} s', number(seconds));
}

/** Adds a capital and a full stop. @param {string} text */
export const asSentence = text => text.replace(/^./, first => first.toUpperCase()).replace(/[^.!?。]$/u, '$&.');

/** Says what went wrong, in the visitor's language if possible. @param {any} error */
export function wordsFor(error) {
  /** @type {Record<string, string>} */
  const known = {
    wrong_password: t('Incorrect name or password.'),
    wait: t('Too many attempts. Wait a few minutes and try again.'),
    code_needed: t('Enter the code from your authenticator app.'),
    wrong_code: t('That code is incorrect or was already used. Wait for the next one.'),
    password_too_short: t('That password is too short.'),
    password_too_common: t('That password is too easy to guess. Choose another one.'),
    name_needed: t('Enter a user name.'),
    already_verified: t('Your address is already verified.'),
    address_taken: t('Another account already uses this address. Log in to that account, or reset its password.'),
    needs_upgrade: t('This feature is not available yet. Contact the auction house.'),
    ...((error.body?.field === 'email' || error.code === 'email_invalid') && {
      bad_field: t('Enter a valid e-mail address, such as name@example.org.'),
    }),
    ...(error.body?.field?.endsWith('_country') && {
      bad_field: t('Enter a two-letter country code, such as DE or US.'),
    }),
    ...(error.body?.field === 'role' && {
      conflict: t('You are the last admin. Make another account an admin first.'),
    }),
    ...(error.body?.lot &&
      ['too_low', 'below_increment'].includes(error.code) && {
        [error.code]: t(
          'The bid is too low. The minimum bid is {0}.',
          money({ ...error.body.lot.price, minor: error.body.lot.enough }),
        ),
      }),
    bidding_against_self: t(
      'You already have a bid on this lot with another paddle. To change it, contact the auction house.',
    ),
    terms_changed: t('The terms of the sale have just changed. Read them, and accept them again.'),
    bidder_blocked: t('This paddle is blocked. Contact the auction house.'),
    role_required: t('Your account is not approved for this. Contact the auction house.'),
    no_payment_service: t('Online payment is not available. Pay by bank transfer or in cash.'),
    balance_changed: t('The amount due has changed. Check the invoice and try again.'),
    invoice_outdated: t('This invoice must be corrected before you can pay it. Contact the auction house.'),
    name_taken: t('That name is already taken. Choose another one.'),
    no_session: t('Your login has ended.'),
    unavailable: t('The service is temporarily unavailable. Try again in a moment.'),
    unknown: t('The server did not respond, but your request may have gone through. Check before you try again.'),
    unknown_sale: t('This sale does not exist.'),
    closed: t('Bidding on this lot has closed.'),
    paused: t('Bidding on this lot is paused.'),
    withdrawn: t('This lot has been withdrawn.'),
    own_item: t('You cannot bid on or buy your own item.'),
    too_fast: t('You are sending messages too quickly. Wait a moment and try again.'),
    muted: t('A moderator has temporarily muted you.'),
    not_enough: t('Not enough in stock.'),
    price_changed: t('A price has changed, so nothing was bought. Check your cart and try again.'),
    given_already: t('You have already rated this item.'),
  };
  return (
    (error.code === 'sale_archived' ? t('This sale is archived.') : known[error.verdict]) ??
    known[error.code] ??
    serverWords?.explainRefusal(error, t, location.pathname.slice(config.base.length)) ??
    // Advice that names a command or an option is for the CLI.
    asSentence(
      String(error.message).replace(/([.;] |, or )((?![.;] |, or ).)*( --[a-z]|\bgavel [a-z])((?![.;] ).)*/g, ''),
    )
  );
}
