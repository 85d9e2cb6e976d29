// A board that follows its WebSocket. After a break it asks for what changed since the place that it saw last.
import { maxLots, Selection } from './selection.js';

/** Sections whose entries are replaced one by one, and how many of them are kept. */
const entries = { lots: Infinity, views: Infinity, notes: Infinity, likes: Infinity, lines: 200, moments: 600, elections: 100 };
/** A server says something every 5 s. */
const longestSilence = 12000;
/** A board is behind from the first delay on, until it is below the second. The gap keeps a warning from flickering. */
const [behindFrom, behindUntil] = [2000, 1000];

/** @template {{place: string, now: number}} Board */
export class Watch {
  /** Called with what has changed, when `board` has it. @type {(changes: Board) => void} */
  onchange = () => {};
  /** Called when the connection breaks, and when all that was missed is there. @type {(connected: boolean) => void} */
  onconnection = () => {};
  connected = true;
  /** Called when `behind` changes. @type {(behind: boolean) => void} */
  onbehind = () => {};
  /** Whether the board is at least 2 seconds old. Only a watch with the option `selective` measures this. */
  behind = false;

  #connect;
  /** @type {WebSocket | undefined} */
  #socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #failures = 0;
  #ahead = -Infinity;
  /** The device's two clocks at the last message. Only `wall` is sure to run while the device sleeps. */
  #heard = { wall: Date.now(), steady: performance.now() };
  #read;
  /** It is undefined for the whole feed. @type {import('./selection.js').Wanted | undefined} */
  #wanted;
  /** It exists once the server has confirmed the selective feed. @type {Selection | undefined} */
  #selection;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #delayTimer;
  /** Counts the calls of `close`, so that a late response cannot reopen the socket. */
  #closings = 0;
  /** The place of the message from which each lot has its view. @type {Map<string, number>} */
  #places = new Map();

  /**
   * @param {Board} whole
   * @param {(place: string, failures: number, selective?: boolean) => WebSocket} connect
   * @param {(afterBreak: boolean) => Promise<Board>} [read] reads the board again; with it, the watch is selective
   */
  constructor(whole, connect, read) {
    /** @type {Required<Board>} */
    this.board = /** @type {any} */ (Object.fromEntries(Object.keys(entries).map(section => [section, Object.create(null)])));
    this.#connect = connect;
    this.#read = read;
    this.#wanted = read && { lots: [], open: '' };
    this.#take(whole);
    this.#open();
  }

  /** Milliseconds since 1970 by the cluster's clock, whatever this device's says. */
  now() {
    return performance.now() + this.#ahead;
  }

  /** Whether the server now filters bids, and sends the open lot's history. */
  get selective() {
    return Boolean(this.#selection);
  }

  /**
   * Replaces the lots whose bids a selective watch receives. Above 1,000 lots, the watch changes to the whole feed.
   * @param {Iterable<string>} lots their bids arrive twice a second
   * @param {string} [open] this lot's bids arrive immediately, and its history arrives in `board.history`
   */
  follow(lots, open = '') {
    const wanted = { lots: [...new Set(Array.from(lots, String))].sort(), open: String(open) };
    if (!this.#wanted || JSON.stringify(wanted) === JSON.stringify(this.#wanted)) return;
    this.#wanted = wanted.lots.length > maxLots ? undefined : wanted;
    if (this.#wanted) this.#selection?.request(wanted);
    else if (this.#socket?.onmessage) this.#lose();
  }

  /** Whether the board has this lot's bids. After `follow`, that takes a round trip. @param {string} lot */
  follows(lot) {
    return !this.#selection || Boolean(this.#selection.confirmed?.has(lot));
  }

  /** Reads the bids that a selective watch has not received, for example before you sort all lots by price. */
  async refresh() {
    if (!this.#selection || !this.#read) return;
    const closings = this.#closings;
    const [read, board] = /** @type {any[]} */ ([await this.#read(false), this.board]);
    if (closings !== this.#closings) return;
    // The response may be older than a message that the socket has delivered.
    const newer = Object.entries(read.views).filter(([lot, view]) =>
      Number(read.place) >= (this.#places.get(lot) ?? Infinity) && view.state === board.views[lot].state && view.bids > board.views[lot].bids);
    const changes = /** @type {any} */ ({ place: read.place, now: read.now, views: Object.fromEntries(newer) });
    this.#take(changes);
    this.onchange(changes);
  }

  /**
   * Call this when the device wakes or is online again. A socket can die in its sleep without an event, so the watch
   * reconnects immediately unless it has just received a message.
   */
  wake() {
    const usualSilence = this.#selection ? behindFrom : longestSilence / 2;
    if (!this.#timer || (this.connected && !this.behind && Date.now() - this.#heard.wall < usualSilence)) return;
    this.#ahead += Math.max(0, this.#timeAsleep());
    this.#heard = { wall: Date.now(), steady: performance.now() };
    this.#failures = 0;
    this.#lose(0);
  }

  #timeAsleep() {
    return Date.now() - this.#heard.wall - (performance.now() - this.#heard.steady);
  }

  close() {
    ++this.#closings;
    clearInterval(this.#delayTimer);
    clearTimeout(this.#timer);
    this.#timer = undefined;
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
      if (section === 'views') for (const lot of Object.keys(value)) this.#places.set(lot, Number(changes.place));
      const most = entries[/** @type {keyof typeof entries} */ (section)];
      board[section] = most ? Object.assign(board[section], value) : value;
      if (most < Infinity) for (const key of Object.keys(board[section]).slice(0, -most)) delete board[section][key];
    }
  }

  #open() {
    this.#selection = undefined;
    this.#socket = this.#connect(this.board.place, this.#failures, Boolean(this.#wanted));
    let silentSince = performance.now();
    if (this.#read) this.#checkDelay(() => this.#selection?.delay() ?? performance.now() - silentSince);
    this.#socket.onerror = () => {};
    this.#socket.onclose = () => this.#lose();
    this.#socket.onmessage = ({ data }) => {
      // A message from before the device slept does not prove that the socket still works.
      if (this.#selection && this.#timeAsleep() > behindFrom) return this.wake();
      this.#after(longestSilence, () => this.#lose());
      silentSince = Infinity; // The whole feed may be silent for seconds, so only its first message is awaited.
      const changes = JSON.parse(data);
      if (!this.connected) this.#ahead = -Infinity;
      this.#failures = 0;
      this.#heard = { wall: Date.now(), steady: performance.now() };
      this.#take(changes);
      if (changes.selection === 0 && this.#wanted) this.#startSelecting(this.#wanted);
      this.#selection?.receive(changes);
      const delay = this.#selection?.delay() ?? this.now() - changes.now;
      const closings = this.#closings;
      const hasLots = !this.#selection || this.#selection.confirmed;
      if (delay < behindUntil && hasLots) this.#setBehind(false);
      else if (delay >= behindFrom && this.#read && !this.#selection) this.#setBehind(true);
      this.onchange(changes);
      if (!this.connected && hasLots && closings === this.#closings) this.onconnection(this.connected = true);
    };
    this.#after(longestSilence, () => this.#lose());
  }

  /** @param {import('./selection.js').Wanted} wanted */
  #startSelecting(wanted) {
    const socket = this.#socket;
    this.#selection = new Selection(wanted, message => socket?.send(JSON.stringify(message)));
  }

  /** Checks regularly until the socket closes. @param {() => number} delay returns the board's age in milliseconds */
  #checkDelay(delay) {
    const interval = 200;
    // After a busy moment, a timer can run before the messages that are waiting, so one late check proves nothing.
    let wasLate = false;
    this.#delayTimer = setInterval(() => {
      if (this.#timeAsleep() > behindFrom) return this.wake();
      const isLate = delay() >= behindFrom - interval;
      if (isLate && wasLate) this.#setBehind(true);
      wasLate = isLate;
    }, interval);
  }

  /** @param {boolean} behind */
  #setBehind(behind) {
    if (behind !== this.behind) this.onbehind(this.behind = behind);
  }

  /** A selective board lacks bids from before its place, so it is read again. */
  async #reopen() {
    if (!this.#read) return this.#open();
    const closings = this.#closings;
    const whole = await this.#read(true).catch(() => undefined);
    if (closings !== this.#closings) return;
    if (!whole) return this.#lose();
    this.#take(whole);
    this.#open();
    this.onchange(whole);
  }

  /** At random, so that the visitors of a server that died do not all come at once. */
  #lose(pause = Math.random() * Math.min(250 * 2 ** ++this.#failures, 4000)) {
    this.close();
    this.#after(pause, () => this.#reopen());
    if (this.connected) this.onconnection(this.connected = false);
  }

  /** @param {number} ms @param {() => void} then */
  #after(ms, then) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms);
  }
}
