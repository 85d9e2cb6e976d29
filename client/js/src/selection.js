// The client's side of one connection to the selective feed: it selects lots, acknowledges, and measures the delay.

/** The server's limit for one selection. */
export const maxLots = 1000;

/** @typedef {{lots: string[], open: string}} Wanted */

export class Selection {
  /** The lots whose bids the server sends. It is undefined until the first confirmation. @type {Set<string> | undefined} */
  confirmed;

  #send;
  #wanted;
  /** @type {Wanted | undefined} */
  #sent;
  #id = 0;
  /** When the unconfirmed selection was sent. All times are by `performance.now`. */
  #waitingSince = Infinity;
  /** When the server sent its first message, judged by the quickest message so far. */
  #start = Infinity;
  #elapsed = 0;

  /** @param {Wanted} wanted @param {(message: object) => void} send */
  constructor(wanted, send) {
    this.#wanted = wanted;
    this.#send = send;
  }

  /** Only one selection is in flight, so the server sets the rate of changes. @param {Wanted} wanted */
  request(wanted) {
    this.#wanted = wanted;
    if (this.#waitingSince < Infinity || wanted === this.#sent) return;
    [this.#sent, this.#waitingSince] = [wanted, performance.now()];
    this.#send({ selection: ++this.#id, ...wanted });
  }

  /** @param {{selection?: number, ack?: number, elapsed?: number}} message */
  receive({ selection, ack, elapsed }) {
    if (ack) this.#send({ ack });
    if (elapsed !== undefined) {
      // The two clocks may drift apart by a thousandth.
      this.#start = Math.min(this.#start + (elapsed - this.#elapsed) / 1000, performance.now() - elapsed);
      this.#elapsed = elapsed;
    }
    if (selection !== this.#id) return;
    this.confirmed = this.#sent && new Set([...this.#sent.lots, this.#sent.open]);
    this.#waitingSince = Infinity;
    this.request(this.#wanted);
  }

  /** Returns how many milliseconds of changes the wanted lots may be missing. */
  delay() {
    return performance.now() - Math.min(this.#start + this.#elapsed, this.#waitingSince);
  }
}
