// Written by `npm run types` in tests/web.
/** @template {{place: string, now: number}} Board */
export class Watch<Board extends {
    place: string;
    now: number;
}> {
    /** @param {Board} whole @param {(place: string, failures: number) => WebSocket} connect */
    constructor(whole: Board, connect: (place: string, failures: number) => WebSocket);
    /** Called with what has changed, when `board` has it. @type {(changes: Board) => void} */
    onchange: (changes: Board) => void;
    /** Called when the connection breaks, and when all that was missed is there. @type {(connected: boolean) => void} */
    onconnection: (connected: boolean) => void;
    connected: boolean;
    /** @type {Required<Board>} */
    board: Required<Board>;
    /** Milliseconds since 1970 by the cluster's clock, whatever this device's says. */
    now(): number;
    close(): void;
    #private;
}
