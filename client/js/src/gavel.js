// A client of gavel-web, for browsers and Node: questions, commands that count once, and boards that stay up to date.
import { Watch } from './watch.js';

export { Watch };
/** @typedef {import('../types/api.js').components['schemas']} Api */

/** Something was not done; with the verdict `unknown`, that is not known. */
export class Refusal extends Error {
  /** @param {number} status of HTTP; 0: no server answered @param {{verdict: string, message: string} & Record<string, any>} body */
  constructor(status, body) {
    super(body.message);
    this.status = status;
    this.verdict = body.verdict;
    /** The stable reason, such as `payment_exceeds_balance`. @type {string} */
    this.code = body.code || body.verdict;
    /** What the request must answer in its field `despite` to pass. @type {Api['Doubt'][]} */
    this.doubts = body.doubts ?? [];
    this.body = body;
  }
}

/** The addresses that share a session. */
const scopeOf = (/** @type {string} */ path) => path.match(/^\/api\/(sales\/[^/]+|[^/]+)/)?.[0] ?? path;

/** Keeps the server's base path. @param {string} server @param {string} path */
const urlOf = (server, path) => new URL(path.replace(/^\/+/, ''), String(server).replace(/\/*$/, '/'));

/** @param {string[]} servers */
const shuffled = servers => servers.map(server => ({ server, rank: Math.random() })).sort((a, b) => a.rank - b.rank).map(({ server }) => server);

/** Whether a later attempt, or another server, may succeed. @param {unknown} error */
const isTemporary = error => error instanceof Refusal && ['unavailable', 'unknown', 'busy'].includes(error.verdict);

/** Absent in a browser. */
const https = globalThis.process?.getBuiltinModule?.('node:https');

/**
 * The origins at which `fetch` has timed out on Node.js. It keeps using an HTTP/2 connection that has gone silent, and has
 * no public way to close one. These origins get HTTP/1.1 instead, where a timeout closes the connection.
 * @type {Map<string, boolean>} whether HTTP/1.1 has worked
 */
const silentOrigins = new Map();

/** @param {URL} url @param {RequestInit} request @returns {Promise<{status: number, json: () => Promise<any>}>} */
async function fetchOverHttp1(url, { body, ...options }) {
  const bytes = body ? await new Response(body).bytes() : undefined;
  const { json } = process.getBuiltinModule('node:stream/consumers');
  return new Promise((resolve, reject) => {
    https.request(url, /** @type {object} */ (options), response => resolve({ status: response.statusCode ?? 0, json: () => json(response) }))
      .on('error', reject).end(bytes);
  });
}

/** The status is 0 unless a whole JSON body has arrived. @param {URL} url @param {RequestInit} request */
async function exchange(url, request) {
  const usesHttp1 = silentOrigins.has(url.origin);
  try {
    const response = await (usesHttp1 ? fetchOverHttp1(url, request) : fetch(url, request));
    if (usesHttp1) silentOrigins.set(url.origin, true);
    return { status: response.status, body: await response.json() };
  } catch (error) {
    const timedOut = request.signal?.aborted;
    if (timedOut && !usesHttp1 && https && url.protocol === 'https:') silentOrigins.set(url.origin, false);
    // The program may have configured a proxy or a certificate only for `fetch`. An error page is no sign of that.
    else if (usesHttp1 && (timedOut ? !silentOrigins.get(url.origin) : !(error instanceof SyntaxError))) silentOrigins.delete(url.origin);
    return { status: 0, body: null };
  }
}

export class Gavel {
  /** The first one is in use. One that fails moves to the end. */
  #servers;
  #options;
  /** @type {Map<string, {opened: Promise<Api['Session']>, last: number}>} */
  #sessions = new Map();

  /**
   * @param {string | string[]} servers such as `https://bid.example` or `https://house.example/bid`; of several, the client picks one at random, and fails over to the others
   * @param {object} [options]
   * @param {string} [options.token] of an earlier log-in
   * @param {boolean} [options.cookie] for pages of the server itself: the log-in is a cookie, which no script sees
   * @param {boolean} [options.ordered] try the servers in the given order; implied by `cookie`, which is valid for one host only
   * @param {any} [options.WebSocket] replaces the global class, for example with that of the package `ws`
   * @param {number} [options.patience] for how many milliseconds a call is tried again (15,000)
   */
  constructor(servers, options = {}) {
    this.#servers = options.ordered || options.cookie ? [servers].flat() : shuffled([servers].flat());
    this.#options = options;
    this.token = options.token;
  }

  /** @param {string} path @param {Record<string, unknown>} [query] @returns {Promise<any>} */
  get(path, query = {}) {
    const given = Object.entries(query).filter(([, value]) => value !== null && value !== undefined);
    const flat = (/** @type {any} */ value) => String(value.constructor === Object ? Object.entries(value) : value);
    const search = String(new URLSearchParams(given.map(([name, value]) => [name, flat(value)])));
    return this.#call(search ? `${path}?${search}` : path);
  }

  /**
   * A command of who is logged in. It is sent until it is answered, and counts once.
   * @param {string} path @param {object} [fields] @returns {Promise<any>}
   */
  command(path, fields = {}) {
    return this.#command(path, fields);
  }

  /** @param {string} path @param {object} fields @returns {Promise<any>} */
  async #command(path, fields) {
    const scope = scopeOf(path);
    const known = this.#sessions.get(scope);
    const session = known ?? { opened: this.#call(`${scope}/sessions`, {}), last: 0 };
    this.#sessions.set(scope, session);
    let name = '';
    try {
      name = `${(await session.opened).session}/${++session.last}`;
      return await this.#call(path, fields, { 'Gavel-Request': name });
    } catch (error) {
      // 400: the session may be that of a former log-in, which another tab has replaced.
      const over = error instanceof Refusal && (error.status === 410 || error.verdict === 'malformed');
      if ((over || !name) && this.#sessions.get(scope) === session) this.#sessions.delete(scope);
      if (over && known) return this.#command(path, fields);
      throw error;
    }
  }

  /**
   * Sends a request once, without a session.
   * @param {string} path @param {object} fields @param {number} [timeout] in milliseconds (12,000) @returns {Promise<any>}
   */
  post(path, fields, timeout) {
    return this.#once(server => this.#attempt(server, path, fields, {}, timeout));
  }

  /**
   * Uploads a photograph, once. Sending the same file again does not add it twice.
   * @param {string} path such as `/api/sales/winter/lots/12A/photos`
   * @param {Blob | ArrayBuffer | Uint8Array} file @param {string} [name] by default, the name of a `File`
   * @returns {Promise<{photo: Api['Photo']}>}
   */
  upload(path, file, name = 'name' in file ? String(file.name) : '') {
    const target = name ? `${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams({ name })}` : path;
    return this.#once(server => this.#send(server, target, {
      method: 'POST',
      headers: { ...this.#authorization(), 'Content-Type': 'application/octet-stream' },
      body: /** @type {any} */ (file),
    }));
  }

  /** The full address of a path, such as that of a photograph. @param {string} path */
  url(path) {
    return urlOf(this.#servers[0], path).href;
  }

  /** @param {string} name @param {string} password @returns {Promise<Api['LoggedIn']>} */
  async logIn(name, password) {
    return this.#adopt(await this.#call('/api/account/login', { name, password }, this.#tokenRequest()));
  }

  /**
   * Logs in by name or verified e-mail address. The verdict `code_needed` means that the account has a second factor.
   * @param {{name: string, password: string, code?: string, remember?: boolean, device?: string}} fields with `remember`, the login lasts 30 days
   * @returns {Promise<Api['LoggedIn']>}
   */
  async signIn(fields) {
    return this.#adopt(await this.#call('/api/account/sign-in', fields, this.#tokenRequest()));
  }

  /**
   * Logs in to the account that requested a verification link. Then send the token to `/api/person/verify`.
   * @param {{token: string, password: string, code?: string, remember?: boolean, device?: string}} fields
   * @returns {Promise<Api['LoggedIn']>}
   */
  async signInByLink(fields) {
    return this.#adopt(await this.#call('/api/account/sign-in/link', fields, this.#tokenRequest()));
  }

  /**
   * Logs in for 30 days with a reset link. Calls with the same random `retry_key` count as one use of the link.
   * @param {{token: string, device?: string, retry_key: string}} fields
   * @returns {Promise<Api['LoggedIn']>}
   */
  async signInByResetLink(fields) {
    return this.#adopt(await this.#call('/api/account/sign-in/reset-link', fields, this.#tokenRequest()));
  }

  /**
   * Creates an account and logs in. The request is sent once. In a crowd, it can take up to a minute. With the `email`
   * and password of an existing account, it logs in to that one, as `signIn` does.
   * @param {{name?: string, email?: string, password: string, code?: string, remember?: boolean, device?: string}} fields without `name`, the cluster generates one
   * @returns {Promise<Api['LoggedIn']>}
   */
  async signUp(fields) {
    return this.#adopt(await this.#once(server => this.#attempt(server, '/api/account/sign-up', fields, this.#tokenRequest(), 60000)));
  }

  async logOut() {
    await this.command('/api/account/logout');
    this.token = undefined;
  }

  /**
   * Reads a board, and keeps it up to date, across breaks and servers, until it is closed.
   * @template {{place: string, now: number}} [Board=Api['SaleBoard']]
   * @param {string} path `/api/sales/winter`, or `/api/house`
   * @param {{selective?: boolean, catalogue?: boolean}} [options] a selective watch of a sale receives only the bids on the lots that you pass to its `follow`. With `catalogue: false`, its board starts empty.
   * @returns {Promise<Watch<Board>>}
   */
  async watch(path, options = {}) {
    const Socket = this.#options.WebSocket ?? WebSocket;
    // The class of Node.js accepts headers in place of the protocols, where a browser would throw.
    const isNodeClass = Socket === globalThis.WebSocket && globalThis.navigator?.userAgent?.startsWith('Node.js');
    let server = '';
    const empty = options.selective && options.catalogue === false && { place: 'now', now: -Infinity };
    const read = (/** @type {boolean} */ afterBreak) => {
      if (!afterBreak) return this.get(path);
      this.#demote(server);
      return empty ? Promise.resolve(empty) : this.#attempt(server = this.#servers[0], path);
    };
    return new Watch(/** @type {Board} */ (empty || await this.get(path)), (place, failures, selective) => {
      if (failures > 0 && !options.selective) this.#demote(server);
      server = this.#servers[0];
      const url = urlOf(server, `${path}?from=${place}${selective ? '&feed=selective' : ''}`);
      const settings = { headers: this.#authorization() };
      return new Socket(url.href.replace(/^http/, 'ws'), isNodeClass ? settings : [], settings);
    }, options.selective ? read : undefined);
  }

  /** @param {Api['LoggedIn']} me */
  #adopt(me) {
    this.token = me.token;
    this.#sessions.clear();
    return me;
  }

  /** @returns {Record<string, string>} */
  #tokenRequest() {
    return this.#options.cookie ? {} : { 'Gavel-Token': '1' };
  }

  /** @returns {Record<string, string>} */
  #authorization() {
    return this.token ? { Authorization: `Bearer ${this.token}` } : {};
  }

  /** @param {string} server */
  #demote(server) {
    this.#servers = [...this.#servers.filter(other => other !== server), server];
  }

  /**
   * Sends a request that must not be repeated. A browser cannot tell a refused connection from a lost response, so a
   * client with several servers first finds one that works.
   * @param {(server: string) => Promise<any>} send
   */
  async #once(send) {
    if (this.#servers.length === 1) return send(this.#servers[0]);
    return send(await this.#retry(async server => {
      // Any other refusal proves that the server is running.
      await this.#send(server, '/api/health', { signal: AbortSignal.timeout(3000) }).catch(error => isTemporary(error) && Promise.reject(error));
      return server;
    }));
  }

  /** @param {string} path @param {object} [fields] @param {Record<string, string>} [headers] */
  #call(path, fields, headers = {}) {
    return this.#retry(server => this.#attempt(server, path, fields, headers), 'Gavel-Request' in headers);
  }

  /** @param {(server: string) => Promise<any>} attempt @param {boolean} [isCommand] */
  async #retry(attempt, isCommand = false) {
    const deadline = Date.now() + (this.#options.patience ?? 15000);
    let uncertain = false;
    for (let pause = 50; ; pause = Math.min(2 * pause, 1000)) {
      try {
        return await attempt(this.#servers[0]);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        uncertain ||= isCommand && (error.status === 0 || error.verdict === 'unknown');
        const passes = isTemporary(error);
        if (!passes || Date.now() > deadline) {
          // Only the service's own reply says what became of an earlier attempt.
          if (!uncertain || !(passes || [400, 401, 403, 404, 410].includes(error.status))) throw error;
          throw new Refusal(504, { verdict: 'unknown', code: 'outcome_unknown', message: 'the request was sent, but its outcome is unknown; check its result before you retry' });
        }
      }
      await new Promise(resolve => setTimeout(resolve, pause));
    }
  }

  /** @param {string} server @param {string} path @param {object} [fields] @param {Record<string, string>} [headers] */
  #attempt(server, path, fields, headers = {}, timeout = 12000) {
    return this.#send(server, path, {
      method: fields ? 'POST' : 'GET',
      headers: { ...this.#authorization(), ...(fields && { 'Content-Type': 'application/json' }), ...headers },
      body: fields && JSON.stringify(fields),
      signal: AbortSignal.timeout(timeout),
    });
  }

  /** @param {string} server @param {string} path @param {RequestInit} request */
  async #send(server, path, request) {
    const url = urlOf(server, path);
    const { status, body } = await exchange(url, request);
    if (body && status >= 200 && status < 300) return body;
    const refusal = body?.verdict ? new Refusal(status, body)
      : new Refusal(0, { verdict: 'unavailable', message: `no response from ${url.origin}` });
    if (isTemporary(refusal)) this.#demote(server);
    throw refusal;
  }
}
