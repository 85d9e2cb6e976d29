// The catalogue's grid. A long one has cards only for the rows near the screen, and padding in place of the others.
import { Card } from '../all/card.js';
import { $, arrange, set } from '../all/dom.js';
import { board, lotOf } from '../all/sale.js';
import { standingAt } from './mine.js';

/** A list up to this length is drawn whole, with titles of any length. */
const shortList = 48;
const spareRows = 2;
const list = $('lots');

/** @type {string[]} */
let lots = [];
/** @type {Map<string, Card>} */
let cards = new Map();

export const grid = {
  /** The lots that have a card. */
  drawn: () => [...cards.keys()],
  onscroll: () => {},
};

/** Returns the number of columns, and the distance between two rows in pixels. */
function measure() {
  const style = getComputedStyle(list);
  // A bounding rectangle loses precision far down a page, and the error would multiply by thousands of rows.
  const height = list.firstElementChild ? parseFloat(getComputedStyle(list.firstElementChild).height) : 0;
  return { columns: style.gridTemplateColumns.split(' ').length, pitch: height + parseFloat(style.rowGap) };
}

/**
 * @param {number} first
 * @param {number} end
 * @param {boolean} refresh whether to update the cards that are already there
 */
function drawCards(first, end, refresh) {
  const previous = cards;
  cards = new Map();
  arrange(
    list,
    lots.slice(first, end).map((lot, i) => {
      const card = previous.get(lot) ?? new Card(first + i < 4);
      cards.set(lot, card);
      if (refresh || !previous.has(lot))
        set(card.draw(lotOf(lot), standingAt(board.views[lot])), {
          'aria-posinset': first + i + 1,
          'aria-setsize': lots.length,
        });
      return card.element;
    }),
  );
}

/** @param {boolean} refresh */
function drawRows(refresh) {
  if (!list.classList.toggle('long', lots.length > shortList)) {
    list.style.paddingBlock = '';
    return drawCards(0, lots.length, refresh);
  }
  if (!list.firstElementChild) drawCards(0, 1, refresh);
  const { columns, pitch } = measure();
  const rows = Math.ceil(lots.length / columns);
  const above = -list.getBoundingClientRect().top;
  const first = Math.max(0, Math.min(rows - 1, Math.floor(above / pitch)) - spareRows);
  const end = Math.min(rows, Math.max(first + 1, Math.ceil((above + innerHeight) / pitch) + spareRows));
  list.style.paddingBlock = `${first * pitch}px ${(rows - end) * pitch}px`;
  drawCards(first * columns, end * columns, refresh);
}

/** @param {string[]} [numbers] the lots to show, in order. By default, the same ones as before. */
export function drawGrid(numbers = lots) {
  lots = numbers;
  drawRows(true);
}

/** Moves the focus to a lot's card if it is near the screen. @param {string} lot */
export const focusCard = lot => cards.get(lot)?.element.querySelector('a')?.focus({ preventScroll: true });

function drawAfterScroll() {
  if ($('catalogue').hidden) return;
  drawRows(false);
  grid.onscroll();
}

for (const name of ['scroll', 'resize']) addEventListener(name, drawAfterScroll, { passive: true });
