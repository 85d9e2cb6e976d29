// Written by `make generate`.
export { Watch };
/** @typedef {import('../types/api.js').components['schemas']} Api */
/** Something was not done; with the verdict `unknown`, that is not known. */
export class Refusal extends Error {
    /** @param {number} status of HTTP; 0: no server answered @param {{verdict: string, message: string} & Record<string, any>} body */
    constructor(status: number, body: {
        verdict: string;
        message: string;
    } & Record<string, any>);
    status: number;
    verdict: string;
    /** The stable reason, such as `payment_exceeds_balance`. @type {string} */
    code: string;
    /** What the request must answer in its field `despite` to pass. @type {Api['Doubt'][]} */
    doubts: Api["Doubt"][];
    body: {
        verdict: string;
        message: string;
    } & Record<string, any>;
}
export class Gavel {
    /**
     * @param {string | string[]} servers such as `https://bid.example` or `https://house.example/bid`; of several, the client picks one at random, and fails over to the others
     * @param {object} [options]
     * @param {string} [options.token] of an earlier log-in
     * @param {boolean} [options.cookie] for pages of the server itself: the log-in is a cookie, which no script sees
     * @param {boolean} [options.ordered] try the servers in the given order; implied by `cookie`, which is valid for one host only
     * @param {any} [options.WebSocket] replaces the global class, for example with that of the package `ws`
     * @param {number} [options.patience] for how many milliseconds a call is tried again (15,000)
     */
    constructor(servers: string | string[], options?: {
        token?: string | undefined;
        cookie?: boolean | undefined;
        ordered?: boolean | undefined;
        WebSocket?: any;
        patience?: number | undefined;
    });
    token: string | undefined;
    /** @param {string} path @param {Record<string, unknown>} [query] @returns {Promise<any>} */
    get(path: string, query?: Record<string, unknown>): Promise<any>;
    /**
     * A command of who is logged in. It is sent until it is answered, and counts once.
     * @param {string} path @param {object} [fields] @returns {Promise<any>}
     */
    command(path: string, fields?: object): Promise<any>;
    /**
     * Sends a request once, without a session.
     * @param {string} path @param {object} fields @param {number} [timeout] in milliseconds (12,000) @returns {Promise<any>}
     */
    post(path: string, fields: object, timeout?: number): Promise<any>;
    /**
     * Uploads a photograph, once. Sending the same file again does not add it twice.
     * @param {string} path such as `/api/sales/winter/lots/12A/photos`
     * @param {Blob | ArrayBuffer | Uint8Array} file @param {string} [name] by default, the name of a `File`
     * @returns {Promise<{photo: Api['Photo']}>}
     */
    upload(path: string, file: Blob | ArrayBuffer | Uint8Array, name?: string): Promise<{
        photo: Api["Photo"];
    }>;
    /** The full address of a path, such as that of a photograph. @param {string} path */
    url(path: string): string;
    /** @param {string} name @param {string} password @returns {Promise<Api['LoggedIn']>} */
    logIn(name: string, password: string): Promise<Api["LoggedIn"]>;
    /**
     * Logs in by name or verified e-mail address. The verdict `code_needed` means that the account has a second factor.
     * @param {{name: string, password: string, code?: string, remember?: boolean, device?: string}} fields with `remember`, the login lasts 30 days
     * @returns {Promise<Api['LoggedIn']>}
     */
    signIn(fields: {
        name: string;
        password: string;
        code?: string;
        remember?: boolean;
        device?: string;
    }): Promise<Api["LoggedIn"]>;
    /**
     * Logs in to the account that requested a verification link. Then send the token to `/api/person/verify`.
     * @param {{token: string, password: string, code?: string, remember?: boolean, device?: string}} fields
     * @returns {Promise<Api['LoggedIn']>}
     */
    signInByLink(fields: {
        token: string;
        password: string;
        code?: string;
        remember?: boolean;
        device?: string;
    }): Promise<Api["LoggedIn"]>;
    /**
     * Logs in for 30 days with a reset link. Calls with the same random `retry_key` count as one use of the link.
     * @param {{token: string, device?: string, retry_key: string}} fields
     * @returns {Promise<Api['LoggedIn']>}
     */
    signInByResetLink(fields: {
        token: string;
        device?: string;
        retry_key: string;
    }): Promise<Api["LoggedIn"]>;
    /**
     * Creates an account and logs in. The request is sent once. In a crowd, it can take up to a minute. With the `email`
     * and password of an existing account, it logs in to that one, as `signIn` does.
     * @param {{name?: string, email?: string, password: string, code?: string, remember?: boolean, device?: string}} fields without `name`, the cluster generates one
     * @returns {Promise<Api['LoggedIn']>}
     */
    signUp(fields: {
        name?: string;
        email?: string;
        password: string;
        code?: string;
        remember?: boolean;
        device?: string;
    }): Promise<Api["LoggedIn"]>;
    logOut(): Promise<void>;
    /**
     * Reads a board, and keeps it up to date, across breaks and servers, until it is closed.
     * @template {{place: string, now: number}} [Board=Api['SaleBoard']]
     * @param {string} path `/api/sales/winter`, or `/api/house`
     * @param {{selective?: boolean, catalogue?: boolean}} [options] a selective watch of a sale receives only the bids on the lots that you pass to its `follow`. With `catalogue: false`, its board starts empty.
     * @returns {Promise<Watch<Board>>}
     */
    watch<Board extends {
        place: string;
        now: number;
    } = {
        place: import("../types/api.js").components["schemas"]["Id"];
        now: import("../types/api.js").components["schemas"]["Time"];
        available?: boolean;
        sale?: import("../types/api.js").components["schemas"]["SaleView"];
        decimals?: number;
        order?: string[];
        lots?: {
            [key: string]: import("../types/api.js").components["schemas"]["ListedLot"];
        };
        views?: {
            [key: string]: import("../types/api.js").components["schemas"]["LotView"];
        };
        notes?: {
            [key: string]: import("../types/api.js").components["schemas"]["Note"];
        };
        likes?: {
            [key: string]: number;
        };
        lines?: {
            [key: string]: import("../types/api.js").components["schemas"]["Line"];
        };
        selection?: number;
        ack?: number;
        elapsed?: number;
        history?: {
            [key: string]: import("../types/api.js").components["schemas"]["BidHistory"];
        };
        visitors?: number;
        zone?: string;
        draft?: boolean;
    }>(path: string, options?: {
        selective?: boolean;
        catalogue?: boolean;
    }): Promise<Watch<Board>>;
    #private;
}
export type Api = import("../types/api.js").components["schemas"];
import { Watch } from './watch.js';
