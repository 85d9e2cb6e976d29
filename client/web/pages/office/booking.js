// Sends the money commands of one form, so that submitting the form again never books them twice.
import { explain, gavel, notice, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';
import { condition } from './conflicts.js';

/** @typedef {(path: string, fields: object) => Promise<unknown>} Book The path must accept an idempotency key. */

/** Says what a form has booked. @param {unknown[]} details */
export const showBooked = (...details) => notice('lead', t('Booked'), details.filter(Boolean).join(', '));

export class Booking {
  key = `office-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;
  /** The replies to the commands that have succeeded, in their order. @type {unknown[]} */
  booked = [];
  /** How many commands of this attempt have succeeded. */
  position = 0;
  /** Whether the next command was sent before, and may have been booked. */
  isUncertain = false;
  /** A cluster that is not upgraded has no idempotency keys. */
  canRepeat = true;
  wasUsed = false;
  isClosed = false;

  /** Once money may have been booked, the form can only repeat the same commands. */
  get isFixed() {
    return this.isUncertain || this.booked.length > 0;
  }

  /** Starts an attempt. @returns {Book} */
  begin() {
    this.position = 0;
    return (path, fields) => this.send(path, fields);
  }

  /** @type {Book} */
  async send(path, fields) {
    this.wasUsed = true;
    if (this.position < this.booked.length) return this.booked[this.position++];
    const key = await condition(`${this.key}-${this.position}`);
    if (this.isClosed || (this.isUncertain && !this.canRepeat)) throw new Error(t('Nothing was sent.'));
    this.canRepeat = Boolean(key);
    try {
      const reply = await gavel.command(path, { ...fields, idempotency_key: key });
      this.position = this.booked.push(reply);
      this.isUncertain = false;
      return reply;
    } catch (error) {
      // The ledger looks up the key before it refuses. Other failures, such as an ended login, say nothing about an
      // earlier attempt.
      const wasBooked = /** @type {{code?: string}} */ (error).code === 'idempotency_key_reused';
      if (verdictOf(error) === 'unknown' || wasBooked) this.isUncertain = true;
      else if (verdictOf(error) === 'refused') this.isUncertain = false;
      throw error;
    }
  }

  /** Says what is booked after a failure, and what to do next. */
  outcome() {
    if (!this.isFixed) return t('Nothing was booked.');
    if (this.isClosed || (this.isUncertain && !this.canRepeat))
      return t('This may have been booked. Check the balance before you enter it again.');
    return this.isUncertain
      ? t('This may have been booked. Submit it again to find out. It is never booked twice.')
      : t('Only a part was booked. Submit it again to book the rest.');
  }

  /** @param {unknown} error */
  explain(error) {
    if (!this.wasUsed) return error;
    return new Error(
      `${verdictOf(error) === 'unknown' ? t('The server did not respond.') : explain(error)} ${this.outcome()}`,
    );
  }
}
