// Keeps the notice about a key that failed up to date, and removes it once the sale has moved on.
import { $, fill } from '../all/dom.js';
import { notice } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Steps } from './steps.js' */

/** A colleague's next step can follow within milliseconds, but the clerk must have this long to read the notice. */
const readingTime = 3000;

export class KeyRefusal {
  /** @type {{why?: () => string, text: string, at: number, progress: string} | undefined} */
  #shown;

  /** @param {Steps} steps */
  constructor(steps) {
    this.steps = steps;
  }

  /** Online bids are no progress, because the clerk still has to repeat the key. */
  get #progress() {
    const { lot, step } = this.steps.view;
    return [step?.id, lot?.number, lot?.state].join();
  }

  /** @param {() => string} why describes the lot as it is at the time */
  tell(why) {
    notice('out', t('Not recorded'), why());
    this.adopt(why);
  }

  /** Takes charge of the notice that is on the screen. @param {() => string} [why] */
  adopt(why) {
    const shown = (this.#shown = { why, text: $('notice').textContent, at: performance.now(), progress: '' });
    void this.steps.refresh().then(() => (shown.progress = this.#progress));
  }

  /** Leaves any other notice in place. */
  clear() {
    if (this.#shown?.text === $('notice').textContent) fill($('notice'));
    this.#shown = undefined;
  }

  update() {
    const shown = this.#shown;
    if (shown?.text !== $('notice').textContent) return;
    if (shown.progress && shown.progress !== this.#progress && performance.now() - shown.at > readingTime)
      return this.clear();
    if (!shown.why || shown.text.endsWith(shown.why())) return;
    notice('out', t('Not recorded'), shown.why());
    shown.text = $('notice').textContent;
  }
}
