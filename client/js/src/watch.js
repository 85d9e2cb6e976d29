// A board that follows its WebSocket. After a break it asks for what changed since the place that it saw last.

/** Sections whose entries are replaced one by one, and how many of them are kept. */
const entries = { lots: Infinity, views: Infinity, notes: Infinity, likes: Infinity, lines: 200, moments: 600, elections: 100 };
/** A server says something every 5 s. */
const longestSilence = 12000;

/** @template {{place: string, now: number}} Board */
export class Watch {
  /** Called with what has changed, when `board` has it. @type {(changes: Board) => void} */
  onchange = () => {};
  /** Called when the connection breaks, and when all that was missed is there. @type {(connected: boolean) => void} */
  onconnection = () => {};
  connected = true;

  #connect;
  /** @type {WebSocket | undefined} */
  #socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #failures = 0;
  #ahead = -Infinity;

  /** @param {Board} whole @param {(place: string, failures: number) => WebSocket} connect */
  constructor(whole, connect) {
    /** @type {Required<Board>} */
    this.board = /** @type {any} */ (Object.fromEntries(Object.keys(entries).map(section => [section, Object.create(null)])));
    this.#connect = connect;
    this.#take(whole);
    this.#open();
  }

  /** Milliseconds since 1970 by the cluster's clock, whatever this device's says. */
  now() {
    return performance.now() + this.#ahead;
  }

  close() {
    clearTimeout(this.#timer);
    if (!this.#socket) return;
    this.#socket.onclose = this.#socket.onmessage = null;
    this.#socket.close();
  }

  /** @param {Board} changes */
  #take(changes) {
    // The quickest message tells the time best; 1 ms a message lets go of a clock that runs fast.
    this.#ahead = Math.max(this.#ahead - 1, changes.now - performance.now());
    const board = /** @type {Record<string, any>} */ (this.board);
    for (const [section, value] of Object.entries(changes)) {
      const most = entries[/** @type {keyof typeof entries} */ (section)];
      board[section] = most ? Object.assign(board[section], value) : value;
      if (most < Infinity) for (const key of Object.keys(board[section]).slice(0, -most)) delete board[section][key];
    }
  }

  #open() {
    this.#socket = this.#connect(this.board.place, this.#failures);
    this.#socket.onerror = () => {};
    this.#socket.onclose = () => this.#lose();
    this.#socket.onmessage = ({ data }) => {
      this.#after(longestSilence, () => this.#lose());
      const changes = JSON.parse(data);
      if (!this.connected) this.#ahead = -Infinity;
      this.#failures = 0;
      this.#take(changes);
      this.onchange(changes);
      if (!this.connected) this.onconnection(this.connected = true);
    };
    this.#after(longestSilence, () => this.#lose());
  }

  /** At random, so that the visitors of a server that died do not all come at once. */
  #lose() {
    this.close();
    this.#after(Math.random() * Math.min(250 * 2 ** ++this.#failures, 4000), () => this.#open());
    if (this.connected) this.onconnection(this.connected = false);
  }

  /** @param {number} ms @param {() => void} then */
  #after(ms, then) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms);
  }
}
