// Written by `make generate`.
/** The server's limit for one selection. */
export const maxLots: 1000;
/** @typedef {{lots: string[], open: string}} Wanted */
export class Selection {
    /** @param {Wanted} wanted @param {(message: object) => void} send */
    constructor(wanted: Wanted, send: (message: object) => void);
    /** The lots whose bids the server sends. It is undefined until the first confirmation. @type {Set<string> | undefined} */
    confirmed: Set<string> | undefined;
    /** Only one selection is in flight, so the server sets the rate of changes. @param {Wanted} wanted */
    request(wanted: Wanted): void;
    /** @param {{selection?: number, ack?: number, elapsed?: number}} message */
    receive({ selection, ack, elapsed }: {
        selection?: number;
        ack?: number;
        elapsed?: number;
    }): void;
    /** Returns how many milliseconds of changes the wanted lots may be missing. */
    delay(): number;
    #private;
}
export type Wanted = {
    lots: string[];
    open: string;
};
