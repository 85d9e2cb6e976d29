// Announces changes in the visitor's standings to a screen reader.
import { el, fill, set } from './dom.js';
import { standingOf } from './lots.js';
import { t } from './words.js';

/** @import { Api } from './words.js' */

/** Changes within this many milliseconds share one announcement. A screen reader also needs time to find the region. */
const gatheringTime = 500;
/** An announcement is removed after this many milliseconds, so that it cannot be read later as the current standing. */
const lifetime = 15000;
/** An announcement about more lots than this omits their titles. */
const maxTitles = 3;
const region = set(el('div.sr'), { id: 'announcer', role: 'status' });

/** @type {Map<string, string | undefined>} */
let known = new Map();
/** @type {Map<string, {words: string, terms: Api['LotTerms']}>} */
const pending = new Map();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** A modal dialog hides the rest of the page from a screen reader. */
const audiblePart = () => [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;

function prepare() {
  fill(region);
  if (region.parentNode !== audiblePart()) audiblePart().append(region);
  clearTimeout(timer);
  timer = setTimeout(speak, gatheringTime);
}

function speak() {
  if (region.parentNode !== audiblePart()) return prepare();
  const sentences = [...pending.values()].map(
    ({ words, terms }) =>
      `${t('Lot {0}', terms.number)}${pending.size > maxTitles ? '' : `, ${terms.title}`}: ${words}.`,
  );
  fill(region, sentences.join(' '));
  pending.clear();
  timer = setTimeout(() => fill(region), lifetime);
}

/**
 * Announces each standing that differs from the previous call. A lot that was not in that call is not announced.
 * @param {{key: string, terms: Api['LotTerms'], own?: Parameters<typeof standingOf>[0], isCurrent: boolean}[]} lots
 */
export function announceStandings(lots) {
  const previous = known;
  known = new Map();
  for (const { key, terms, own, isCurrent } of lots) {
    // A page that may have missed a bid must not announce a lead.
    const waits = own?.fate === 'leads' && !isCurrent && previous.has(key);
    const words = waits ? previous.get(key) : own && standingOf(own, true).textContent;
    known.set(key, words);
    if (!words || !previous.has(key) || words === previous.get(key)) continue;
    if (!pending.size) prepare();
    pending.set(key, { words, terms });
  }
}
