// A client of gavel-web, for browsers and Node: questions, commands that count once, and boards that stay up to date.
import { Watch } from './watch.js';

export { Watch };
/** @typedef {import('../types/api.js').components['schemas']} Api */

/** Something was not done; with the verdict `unknown`, that is not known. */
export class Refusal extends Error {
  /** @param {number} status of HTTP; 0: no server answered @param {Api['Refusal'] & Record<string, any>} body */
  constructor(status, body) {
    super(body.message);
    this.status = status;
    this.verdict = body.verdict;
    this.body = body;
  }
}

/** The addresses that share a session. */
const scopeOf = (/** @type {string} */ path) => path.match(/^\/api\/(sales\/[^/]+|[^/]+)/)?.[0] ?? path;

/** Keeps the server's base path. @param {string} server @param {string} path */
const urlOf = (server, path) => new URL(path.replace(/^\/+/, ''), String(server).replace(/\/*$/, '/'));

export class Gavel {
  #servers;
  #options;
  /** @type {Map<string, {opened: Promise<Api['Session']>, last: number}>} */
  #sessions = new Map();

  /**
   * @param {string | string[]} servers such as `https://bid.example` or `https://house.example/bid`; when one fails, the next is tried
   * @param {object} [options]
   * @param {string} [options.token] of an earlier log-in
   * @param {boolean} [options.cookie] for pages of the server itself: the log-in is a cookie, which no script sees
   * @param {any} [options.WebSocket] before Node 22: that of the package `ws`
   * @param {number} [options.patience] for how many milliseconds a call is tried again (15,000)
   */
  constructor(servers, options = {}) {
    this.#servers = [servers].flat();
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
  async command(path, fields = {}) {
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
      if (over && known) return this.command(path, fields);
      throw error;
    }
  }

  /** What needs no log-in; it is sent once. @param {string} path @param {object} fields @returns {Promise<any>} */
  post(path, fields) {
    return this.#attempt(path, fields);
  }

  /**
   * Uploads a photograph, once. Sending the same file again does not add it twice.
   * @param {string} path such as `/api/sales/winter/lots/12A/photos`
   * @param {Blob | ArrayBuffer | Uint8Array} file @param {string} [name] by default, the name of a `File`
   * @returns {Promise<{photo: Api['Photo']}>}
   */
  upload(path, file, name = 'name' in file ? String(file.name) : '') {
    return this.#send(name ? `${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams({ name })}` : path, {
      method: 'POST',
      headers: { ...this.#authorization(), 'Content-Type': 'application/octet-stream' },
      body: /** @type {any} */ (file),
    });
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
   * Creates an account and logs in. The request is sent once.
   * @param {{name?: string, password: string, remember?: boolean, device?: string}} fields without `name`, the cluster generates one
   * @returns {Promise<Api['LoggedIn']>}
   */
  async signUp(fields) {
    return this.#adopt(await this.#attempt('/api/account/sign-up', fields, this.#tokenRequest()));
  }

  async logOut() {
    await this.command('/api/account/logout');
    this.token = undefined;
  }

  /**
   * Reads a board, and keeps it up to date, across breaks and servers, until it is closed.
   * @template {{place: string, now: number}} [Board=Api['SaleBoard']]
   * @param {string} path `/api/sales/winter`, or `/api/house`
   * @returns {Promise<Watch<Board>>}
   */
  async watch(path) {
    const Socket = this.#options.WebSocket ?? WebSocket;
    return new Watch(/** @type {Board} */ (await this.get(path)), (place, failures) => {
      const url = urlOf(this.#servers[failures % this.#servers.length], `${path}?from=${place}`);
      return new Socket(url.href.replace(/^http/, 'ws'), [], { headers: this.#authorization() });
    });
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

  /** @param {string} path @param {object} [fields] @param {Record<string, string>} [headers] */
  async #call(path, fields, headers = {}) {
    const deadline = Date.now() + (this.#options.patience ?? 15000);
    let uncertain = false;
    for (let pause = 50; ; pause = Math.min(2 * pause, 1000)) {
      const server = this.#servers[0];
      try {
        return await this.#attempt(path, fields, headers);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        uncertain ||= 'Gavel-Request' in headers && (error.status === 0 || error.verdict === 'unknown');
        const passes = ['unavailable', 'unknown', 'busy'].includes(error.verdict);
        if (!passes || Date.now() > deadline) {
          // Only the service's own reply says what became of an earlier attempt.
          if (!uncertain || !(passes || [400, 401, 403, 404, 410].includes(error.status))) throw error;
          throw new Refusal(504, { verdict: 'unknown', message: 'the request was sent, but its outcome is unknown; check its result before you retry' });
        }
      }
      if (this.#servers[0] === server) this.#servers = [...this.#servers.slice(1), server];
      await new Promise(resolve => setTimeout(resolve, pause));
    }
  }

  /** @param {string} path @param {object} [fields] @param {Record<string, string>} [headers] */
  #attempt(path, fields, headers = {}) {
    return this.#send(path, {
      method: fields ? 'POST' : 'GET',
      headers: { ...this.#authorization(), ...(fields && { 'Content-Type': 'application/json' }), ...headers },
      body: fields && JSON.stringify(fields),
      signal: AbortSignal.timeout(12000),
    });
  }

  /** @param {string} path @param {RequestInit} request */
  async #send(path, request) {
    const url = urlOf(this.#servers[0], path);
    const response = await fetch(url, request).catch(() => null);
    const body = await response?.json().catch(() => null);
    if (body && response?.ok) return body;
    if (body?.verdict && response) throw new Refusal(response.status, body);
    throw new Refusal(0, { verdict: 'unavailable', message: `no response from ${url.origin}` });
  }
}
