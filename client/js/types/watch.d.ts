// Written by `make generate`.
/** @template {{place: string, now: number}} Board */
export class Watch<Board extends {
    place: string;
    now: number;
}> {
    /**
     * @param {Board} whole
     * @param {(place: string, failures: number, selective?: boolean) => WebSocket} connect
     * @param {(afterBreak: boolean) => Promise<Board>} [read] reads the board again; with it, the watch is selective
     */
    constructor(whole: Board, connect: (place: string, failures: number, selective?: boolean) => WebSocket, read?: (afterBreak: boolean) => Promise<Board>);
    /** Called with what has changed, when `board` has it. @type {(changes: Board) => void} */
    onchange: (changes: Board) => void;
    /** Called when the connection breaks, and when all that was missed is there. @type {(connected: boolean) => void} */
    onconnection: (connected: boolean) => void;
    connected: boolean;
    /** Called when `behind` changes. @type {(behind: boolean) => void} */
    onbehind: (behind: boolean) => void;
    /** Whether the board is at least 2 seconds old. Only a watch with the option `selective` measures this. */
    behind: boolean;
    /** @type {Required<Board>} */
    board: Required<Board>;
    /** Milliseconds since 1970 by the cluster's clock, whatever this device's says. */
    now(): number;
    /** Whether the server now filters bids, and sends the open lot's history. */
    get selective(): boolean;
    /**
     * Replaces the lots whose bids a selective watch receives. Above 1,000 lots, the watch changes to the whole feed.
     * @param {Iterable<string>} lots their bids arrive twice a second
     * @param {string} [open] this lot's bids arrive immediately, and its history arrives in `board.history`
     */
    follow(lots: Iterable<string>, open?: string): void;
    /** Whether the board has this lot's bids. After `follow`, that takes a round trip. @param {string} lot */
    follows(lot: string): boolean;
    /** Reads the bids that a selective watch has not received, for example before you sort all lots by price. */
    refresh(): Promise<void>;
    /**
     * Call this when the device wakes or is online again. A socket can die in its sleep without an event, so the watch
     * reconnects immediately unless it has just received a message.
     */
    wake(): void;
    close(): void;
    #private;
}
