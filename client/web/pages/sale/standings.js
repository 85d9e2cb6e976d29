// Passes the visitor's standings in this sale to the announcer.
import { announceStandings } from '../all/announcer.js';
import { board, isCurrent } from '../all/sale.js';
import { fateAt, mine } from './mine.js';

/** @param {string} openLot is included before the visitor has bid on it, so that the first standing is a change */
export function announce(openLot) {
  const lots = [...new Set([...mine.lots.keys(), openLot])].filter(lot => mine.paddle && board.views[lot]);
  announceStandings(
    lots.map(lot => {
      const view = board.views[lot];
      const fate = fateAt(view);
      const own = fate && { ...mine.lots.get(lot), fate, view };
      return { key: `${mine.paddle}/${lot}`, terms: board.lots[lot], own, isCurrent: isCurrent() };
    }),
  );
}
