// Bids in an auction COUNT times, and prints each bid when it comes back as an event, even if a node fails or is cut off.
// The cluster must not require a key. The numbers are the steps of tools/docs/how-to/write-a-client.md.
//   node zeromq.js CLUSTER HOST:PORT AUCTION NAME COUNT
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { decode, encode } from '@msgpack/msgpack';
import { Dealer } from 'zeromq';

const Kind = {
  Hello: 60, Welcome: 61, Refused: 62, Call: 63, Answer: 64, Watch: 65, Unwatch: 66, Pushed: 67, PushedGap: 68, Ping: 69, Pong: 70,
  Redirect: 73, Bye: 74, Answers: 85, Credential: 86, WatchStalled: 1030, WatchProgress: 1033, WatchRefused: 1034,
  AskAuction: 123, AuctionAnswer: 133, Bid: 152, NewHighest: 170,
};
const Call = { open: 1, command: 2, query: 3 };
const Status = { ok: 1, expired: 2, stale: 3, busy: 4, unknown_group: 5, lost: 7 };
const directory = 1;
/** From this feature level, a gateway reports the progress and the refusal of a watch. */
const level = 11;
const wholeEntry = 0xffffffff;
/** The MessagePack string "unavailable", with its first byte. */
const unavailable = Buffer.from('\xabunavailable', 'latin1');

/** Text is `bin`, and no number is a float. @param {unknown} value @returns {unknown} */
const onWire = value => Array.isArray(value) ? value.map(onWire)
  : typeof value === 'string' ? Buffer.from(value) : typeof value === 'number' ? BigInt(value) : value;
const pack = (/** @type {unknown} */ value) => encode(onWire(value), { useBigInt64: true });
const unpack = (/** @type {Uint8Array} */ bytes) => /** @type {any[]} */ (decode(bytes, { useBigInt64: true }));
const text = (/** @type {Uint8Array} */ bytes) => Buffer.from(bytes).toString();

/** Compares [group, slot, index]. A repeated Watch can deliver an event again. */
const isAfter = (/** @type {any[]} */ one, /** @type {any[]} */ other) => one[1] > other[1] || (one[1] >= other[1] && one[2] > other[2]);

class Client {
  id = randomBytes(8).readBigUInt64BE() | 1n;
  secret = randomBytes(16);
  lastCall = 0;
  /** The round trip to the gateway in milliseconds, measured while connecting. */
  roundTrip = 0;
  /** The pending requests by ID. 0 is the Hello. @type {Map<number, (fields?: any[]) => void>} */
  waiting = new Map();
  /** @type {Map<bigint, {id: bigint, last: number}>} */
  sessions = new Map();
  /** @type {{place: unknown[], tell: (event: any[]) => void, refusedAt?: number} | undefined} */
  watched;
  /** @type {Dealer | undefined} */
  socket;
  /** The reason of the gateway's Refused. */
  refusal = '';
  lastPing = 0;
  lastPong = 0;
  /** Until the Pong with this ID, events can belong to an earlier watch. */
  drainedAt = 0;
  isStalled = false;
  wasWelcomed = false;

  /** @param {string} cluster @param {string} endpoint */
  constructor(cluster, endpoint) {
    this.cluster = cluster;
    this.gateways = [endpoint];
  }

  /** @param {number} kind @param {unknown[]} fields */
  async send(kind, fields) {
    await this.socket?.send(pack([1, this.cluster, 0, this.id, level, kind, fields]));
  }

  /**
   * Returns nothing after the timeout.
   * @param {number} id @param {number} kind @param {unknown[]} fields @returns {Promise<any[] | void>}
   */
  async ask(id, kind, fields, timeout = 1000 + 2 * this.roundTrip) {
    const answer = new Promise(resolve => this.waiting.set(id, resolve));
    await this.send(kind, fields);
    return Promise.race([answer, sleep(timeout, undefined, { ref: false })]).finally(() => this.waiting.delete(id));
  }

  /** 2. A new socket each time, to the next gateway. */
  async connect() {
    for (let tries = 0; tries < 10; ++tries) {
      this.gateways.push(...this.gateways.splice(0, 1));
      this.socket?.close();
      this.socket = new Dealer({ linger: 50 });
      this.socket.connect(this.gateways[0]);
      void this.listen(this.socket);
      // Connecting takes three round trips. If no gateway responded in time, they may be distant: wait longer.
      const began = Date.now();
      const timeout = tries < this.gateways.length ? 1000 + 3 * this.roundTrip : 4000;
      const welcome = await this.ask(0, Kind.Hello, [this.id, '', false, 0], timeout);
      if (!welcome && this.refusal && !this.wasWelcomed) throw new Error(this.refusal);
      if (!welcome) continue;
      this.wasWelcomed = true;
      this.drainedAt = 0;
      this.roundTrip = (Date.now() - began) / 3;
      await this.send(Kind.Credential, [this.secret]);
      await this.repeatWatch();
      return;
    }
    throw new Error(this.refusal || 'cannot connect to any node');
  }

  /** @param {Dealer} socket */
  async listen(socket) {
    for await (const [frame] of socket) {
      const [, , , , , kind, fields] = unpack(frame);
      const answers = kind === Kind.Answer ? [fields] : kind === Kind.Answers ? fields[0] : [];
      for (const answer of answers) this.waiting.get(Number(answer[0]))?.(answer);
      if (kind === Kind.Welcome) {
        // Known gateways keep their order, so that two faulty ones cannot pass the client back and forth.
        this.gateways.splice(1, 0, ...fields[2].map(text).filter((/** @type {string} */ one) => !this.gateways.includes(one)));
        this.waiting.get(0)?.(fields);
      }
      if (kind === Kind.Refused) this.refusal = text(fields[0]);
      if (kind === Kind.Refused || kind === Kind.Redirect) for (const resolve of this.waiting.values()) resolve();
      if (kind === Kind.Pong) {
        const wasDraining = this.lastPong < this.drainedAt;
        this.lastPong = Number(fields[0]);
        if (wasDraining) await this.repeatWatch();
      }
      if (kind === Kind.WatchStalled) this.isStalled = true;
      if (kind === Kind.Redirect) this.gateways.splice(1, 0, ...fields[0].map(text));
      if (this.lastPong >= this.drainedAt) this.onWatchFrame(kind, fields);
    }
  }

  /** @param {number} kind @param {any[]} fields */
  onWatchFrame(kind, fields) {
    const { watched } = this;
    if (!watched) return;
    if (kind === Kind.PushedGap && isAfter([0, BigInt(fields[1]) - 1n, wholeEntry], watched.place)) throw new Error('events were missed: read the state again');
    // The nodes learn of a new group one after another.
    if (kind === Kind.WatchRefused && (fields[2] !== Status.unknown_group || Date.now() > (watched.refusedAt ??= Date.now()) + 600)) throw new Error(text(fields[3]));
    if (kind !== Kind.Pushed && kind !== Kind.WatchProgress) return;
    watched.refusedAt = undefined;
    if (!isAfter(fields, watched.place)) return;
    watched.place = fields.slice(0, 3);
    if (kind === Kind.Pushed) watched.tell(unpack(fields[3]));
  }

  /**
   * 3 and 6. The same again, under a new id, until it is decided. Null: the session is over, and nothing was done.
   * @param {bigint | number} group @param {number} kind @param {unknown[]} [body] @param {unknown[]} [request] session and number
   */
  async call(group, kind, body, request = [0, 0]) {
    let uncertain = false;
    for (const deadline = Date.now() + 20000; Date.now() < deadline;) {
      const id = ++this.lastCall;
      const answer = await this.ask(id, Kind.Call, [id, group, kind, ...request, body ? pack(body) : '']);
      const [, status = Status.lost, slot, reply, session, retryAfter = 0, message, , index] = answer ?? [];
      if (status === Status.ok) return { slot, index, session, reply: reply.length ? unpack(reply) : [] };
      uncertain ||= status === Status.lost;
      if (status === Status.expired || status === Status.stale) {
        if (uncertain) break;
        return null;
      }
      if (![Status.busy, Status.unknown_group, Status.lost].includes(status)) throw new Error(uncertain ? 'the outcome is unknown' : text(message));
      await sleep(Math.max(Number(retryAfter) / 1000, 20));
      // This gateway may be on the wrong side of a partition.
      if (status === Status.lost || (status === Status.busy && unavailable.equals(reply))) await this.connect();
    }
    throw new Error(uncertain ? 'the outcome is unknown' : 'nothing was done');
  }

  /** 4 and 5. @param {bigint} group @param {unknown[]} body */
  async command(group, body) {
    for (; ; this.sessions.delete(group)) {
      const session = this.sessions.get(group) ?? { id: (await this.call(group, Call.open))?.session, last: 0 };
      this.sessions.set(group, session);
      const answer = await this.call(group, Call.command, body, [session.id, ++session.last]);
      if (answer) return answer;
    }
  }

  /**
   * 7. Replaces the watch. It delivers the events after a query's `slot` and `index`, or with index 0 all of that log entry.
   * @param {bigint} group @param {bigint} slot @param {number} index @param {(event: any[]) => void} tell
   */
  async watch(group, slot, index, tell) {
    const former = this.watched;
    this.watched = { place: [group, slot, slot || index ? index : 1], tell }; // [0, 0] would mean "from now on".
    if (!former) return this.repeatWatch();
    const ping = this.drainedAt = ++this.lastPing;
    await this.send(Kind.Unwatch, [former.place[0], '']);
    await this.send(Kind.Ping, [ping]);
  }

  async repeatWatch() {
    if (this.watched && this.lastPong >= this.drainedAt) await this.send(Kind.Watch, [...this.watched.place, '']);
  }

  /** Waits for events, and leaves a gateway that is silent or cut off. @param {() => boolean} isDone */
  async watchUntil(isDone) {
    while (!isDone()) {
      this.isStalled = false;
      await this.repeatWatch();
      const ping = ++this.lastPing;
      await this.send(Kind.Ping, [ping]);
      for (const end = Date.now() + 1000 + 2 * this.roundTrip; !isDone() && Date.now() < end;) await sleep(20);
      if (!isDone() && (this.lastPong < ping || this.isStalled)) await this.connect();
    }
  }
}

const [cluster, address, auction, name, count] = process.argv.slice(2);
const client = new Client(cluster, `tcp://${address}`);
await client.connect();
const [found, fields] = (await client.call(directory, Call.query, [Kind.AskAuction, [auction]]))?.reply ?? [];
if (found !== Kind.AuctionAnswer) throw new Error(text(fields[1]));
const group = fields[0][1];

// A bid of nothing is refused, and its reply says what would be enough.
let { slot, reply: [, [, enough]] } = await client.command(group, [Kind.Bid, [name, [0, 'EUR']]]);
let [printed, placed] = [0, 0];
await client.watch(group, slot, 0, ([kind, [, bid]]) => {
  if (kind !== Kind.NewHighest) return;
  printed = Number(bid[0]);
  console.log(`${printed} ${text(bid[3])} ${bid[4][0]}`);
});
for (let made = 0; made < Number(count); ++made) {
  const { reply } = await client.command(group, [Kind.Bid, [name, enough]]);
  enough = reply[1][1];
  if (reply[1][0] === 0) placed = Number(reply[1][5]);
  await sleep(20);
}
await client.watchUntil(() => printed >= placed);
await client.send(Kind.Bye, []);
client.socket?.close();
