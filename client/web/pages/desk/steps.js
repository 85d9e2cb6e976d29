// What the desk's requests name: the high bid, and the step that Undo reverses.
import { Display } from '../all/display.js';
import { amount, api } from '../all/sale.js';
import { gavel, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

export const summaryOf = (/** @type {Api['LotView']} */ view) =>
  [view.number, view.state, view.bids, view.leader, view.price.minor, view.enough].join();

/** @param {Api['ClerkStep']} step */
export const stepInWords = step =>
  ({
    opening: t('Opening of lot {0}', step.lot),
    floor_bid: t('Floor bid {0}', amount(step.amount)),
    telephone_bid: t('Telephone bid {0}', amount(step.amount)),
    asking_price: t('Asking price {0}', amount(step.amount)),
    going: t('Call on lot {0}', step.lot),
    knock_down: t('Hammer at {0}', amount(step.amount)),
    sale: t('Sale of lot {0}', step.lot),
    pass: t('Pass of lot {0}', step.lot),
  })[step.kind];

export class Steps {
  /** @type {Api['DeskView']} */
  view = { lot: null, leading: 0, step: null, paused: 0 };
  /** False until all nodes have feature level 10. */
  areNamed = true;
  /** How often a bid without a paddle has replaced another one of the same amount. */
  swaps = 0;
  /** An online bid does not change it. */
  display = new Display();
  /** Resolves when the desk has read the result of the clerk's latest request. */
  settled = Promise.resolve();
  /** Why the latest read failed, if it did. @type {unknown} */
  failure;
  #surprises = 0;
  #reading = Promise.resolve();
  /** @type {Promise<void> | undefined} */
  #waiting;

  /** @param {() => void} draw */
  constructor(draw) {
    this.draw = draw;
  }

  /** Resolves after a read that began after this call. Calls that wait together share one read. */
  refresh() {
    return (this.#waiting ??= this.#reading =
      this.#reading.then(() => {
        this.#waiting = undefined;
        return this.#read();
      }));
  }

  /**
   * Call this after each request. A step that the clerk foresees needs no reading time. Anything else does, even an
   * unchanged step, because the clerk may believe that their key has added one.
   * @param {(step: Api['ClerkStep']) => boolean} [foresees]
   */
  follow(foresees) {
    this.settled = this.refresh().then(() => {
      if (this.view.step && foresees?.(this.view.step)) this.display.markExpected();
      else this.display.show(this.view.step?.id, ++this.#surprises);
    });
  }

  /** The number of the high bid, or null if the lot has changed. @param {Api['LotView']} seen */
  async leadingOf(seen) {
    const swaps = this.swaps;
    const isRead = () => this.view.lot && summaryOf(this.view.lot) === summaryOf(seen);
    if (!isRead()) await this.refresh();
    if (!this.areNamed) return undefined;
    if (!isRead() && this.failure) throw this.failure;
    return isRead() && swaps === this.swaps ? this.view.leading : null;
  }

  /** After a failure the old view stays, and the sale refuses a request that names an outdated one. */
  async #read() {
    try {
      const [before, after] = [this.view, await gavel.get(`${api}/desk`)];
      const looksSame = before.lot && after.lot && summaryOf(before.lot) === summaryOf(after.lot);
      if (looksSame && !after.lot?.leader && before.leading !== after.leading) ++this.swaps;
      [this.view, this.areNamed, this.failure] = [after, true, undefined];
    } catch (error) {
      if (verdictOf(error) === 'needs_upgrade') this.areNamed = false;
      else this.failure = error;
    }
    this.display.show(this.view.step?.id, this.#surprises);
    this.draw();
  }
}
