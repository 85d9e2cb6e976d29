// Sends the money commands of one form, so that submitting the form again never books them twice.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { explain, notice, untypedGavel, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Body, BookingPath, Exact, PostReply } from '../all/api.js' */

/** @typedef {Booking['withKey'] & Pick<Booking, 'withoutKey'>} Book */

/** A task is sent once, so its lost response has the status 0. @param {unknown} error */
export const mayHaveRun = error => verdictOf(error) === 'unknown' || (error instanceof Refusal && error.status === 0);

const retryText = () => t('This may have been booked. Submit it again to find out. It is never booked twice.');

/** For a task of several steps that does only what is still due. @param {unknown} cause */
export const askForRetry = cause => new Error(`${t('The server did not respond.')} ${retryText()}`, { cause });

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
  wasUsed = false;
  isClosed = false;

  /** @param {string[]} [answers] to the doubts that the user has already confirmed */
  constructor(answers = []) {
    this.answers = answers;
  }

  /** Once money may have been booked, the form can only repeat the same commands. */
  get isFixed() {
    return this.isUncertain || this.booked.length > 0;
  }

  /** Starts an attempt. @returns {Book} */
  begin() {
    this.position = 0;
    return Object.assign(this.withKey.bind(this), { withoutKey: this.withoutKey.bind(this) });
  }

  /**
   * @template {BookingPath} Path @template {Body<Path>} Given
   * @param {Path} path @param {Exact<Given, Body<Path>>} fields @returns {Promise<PostReply<Path>>}
   */
  async withKey(path, fields) {
    this.wasUsed = true;
    const key = `${this.key}-${this.position}`;
    return this.send(() => untypedGavel.command(path, { ...fields, idempotency_key: key }, { answers: this.answers }));
  }

  /**
   * Sends a request that needs no key, because the cluster ignores or refuses a repetition.
   * @template T @param {() => Promise<T>} request
   * @param {() => Promise<T | undefined>} [findResult] reads what an earlier attempt booked, if a repetition is refused
   * @returns {Promise<T>}
   */
  withoutKey(request, findResult) {
    this.wasUsed = true;
    const recover = async (/** @type {unknown} */ refusal) => {
      if (!findResult || !this.isUncertain || verdictOf(refusal) !== 'refused') throw refusal;
      // A plain error leaves the outcome unknown.
      const result = await findResult().catch(cause => Promise.reject(new Error(explain(cause), { cause })));
      return result ?? Promise.reject(refusal);
    };
    return this.send(() => request().catch(recover));
  }

  /** @template T @param {() => Promise<T>} request @returns {Promise<T>} */
  async send(request) {
    if (this.position < this.booked.length) return /** @type {T} */ (this.booked[this.position++]);
    if (this.isClosed) throw new Error(t('Nothing was sent.'));
    try {
      const reply = await request();
      this.position = this.booked.push(reply);
      this.isUncertain = false;
      return reply;
    } catch (error) {
      // The ledger looks up the key before it refuses. Other failures, such as an ended login, say nothing about an
      // earlier attempt.
      const wasBooked = /** @type {{code?: string}} */ (error).code === 'idempotency_key_reused';
      if (mayHaveRun(error) || wasBooked) this.isUncertain = true;
      else if (verdictOf(error) === 'refused') this.isUncertain = false;
      throw error;
    }
  }

  /** Says what is booked after a failure, and what to do next. */
  outcome() {
    if (!this.isFixed) return t('Nothing was booked.');
    if (this.isClosed) return t('This may have been booked. Check the balance before you enter it again.');
    return this.isUncertain ? retryText() : t('Only a part was booked. Submit it again to book the rest.');
  }

  /** @param {unknown} error */
  explain(error) {
    if (!this.wasUsed) return error;
    if (error instanceof Refusal && error.code === 'not_confirmed') return new Error(this.outcome());
    return new Error(`${mayHaveRun(error) ? t('The server did not respond.') : explain(error)} ${this.outcome()}`);
  }
}
