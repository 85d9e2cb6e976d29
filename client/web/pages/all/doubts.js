// The dialog for doubts. The server refuses a request that may lose money, goods or privacy until its sender confirms it.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { checkbox, el } from './dom.js';
import { confirmed, untypedGavel } from './site.js';
import { asSentence, date, day, money, t } from './words.js';

/** @import { Asking } from './api.js' */
/** @import { Api } from './words.js' */

/** Puts the amounts, dates and times of a fact, which can be a list, into the user's format. @param {string} fact */
const localized = fact =>
  fact
    .replace(/(?<![^ (])(-?\d+(?:\.\d+)?) ([A-Z]{3})(?![^ ,)])/g, (text, major, currency) =>
      Intl.supportedValuesOf('currency').includes(currency)
        ? money({ minor: Number(major.replace('.', '')), currency }, true)
        : text,
    )
    .replace(/(?<![^ (])(\d{4}-\d\d-\d\d)(?: ([\d:]{8}) UTC)?(?![^ ,)])/g, (text, iso, time) => {
      const when = Date.parse(time ? `${iso}T${time}Z` : `${iso}T12:00`);
      return when ? (time ? date : day)(when) : text;
    });

/** @param {Api['Doubt']} doubt */
const wordsOf = ({ wording, facts }) => asSentence(t(wording, ...facts.map(localized)));

/** Returns an answer to each doubt, or fails if the user cancels. @param {Api['Doubt'][]} doubts */
async function askAbout(doubts) {
  const rows = doubts.map(one => (one.otherwise ? checkbox(wordsOf(one), {}) : el('p', wordsOf(one))));
  const hint =
    doubts.some(one => one.otherwise) && el('p.small', t('Tick each change that you want. The others are left out.'));
  if (!(await confirmed(t('Is this correct?'), [...rows, hint], t('Confirm'))))
    throw new Refusal(409, { verdict: 'refused', code: 'not_confirmed', message: t('Nothing was booked.') });
  return doubts.map((one, i) => (rows[i].querySelector('input:not(:checked)') ? one.otherwise : one.answer));
}

/**
 * Returns `despite` for the next attempt. An answer is valid only for the facts that the user saw.
 * @param {Refusal} refusal @param {string[]} sent the refused attempt's `despite` @param {Asking} [asking]
 */
async function answerDoubts(refusal, sent, { answers = [], recheck } = {}) {
  const openAfter = (/** @type {string[]} */ given) =>
    refusal.doubts.filter(one => ![one.code, one.answer, one.otherwise].some(answer => given.includes(answer)));
  if (!openAfter(sent).length) throw refusal;
  const open = openAfter([...sent, ...answers]);
  if (open.length) answers.push(...(await askAbout(open)));
  await recheck?.();
  return [...new Set([...sent, ...answers])];
}

/**
 * @param {(fields: object) => Promise<any>} send @param {{despite?: string[]}} fields @param {Asking} [asking]
 * @returns {Promise<any>}
 */
const sendOrAsk = (send, fields, asking) =>
  send(fields).catch(async error => {
    if (!error.doubts?.length) throw error;
    return sendOrAsk(send, { ...fields, despite: await answerDoubts(error, fields.despite ?? [], asking) }, asking);
  });

/** Makes every request of the page ask about its doubts. Only the staff's pages call it, so bidders load less. */
export function askAboutDoubts() {
  const [command, post] = [untypedGavel.command.bind(untypedGavel), untypedGavel.post.bind(untypedGavel)];
  untypedGavel.command = (path, fields, asking) => sendOrAsk(body => command(path, body), fields ?? {}, asking);
  untypedGavel.post = (path, fields, timeout, asking) => sendOrAsk(body => post(path, body, timeout), fields, asking);
}
