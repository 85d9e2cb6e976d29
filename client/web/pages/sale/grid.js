// The catalogue's grid or list. A long one has cards only for the rows near the screen, and padding for the others.
import { Card } from '../all/card.js';
import { $, arrange, button, el, fill, set } from '../all/dom.js';
import { acceptsBids } from '../all/lots.js';
import { amount, board, lotOf } from '../all/sale.js';
import { t } from '../all/words.js';
import { fateAt, mine, standingAt } from './mine.js';

/** A list up to this length is drawn whole, with titles of any length. */
const shortList = 48;
const spareRows = 2;
const list = $('lots');

/** @type {Map<string, Card>} */
let cards = new Map();

export const grid = {
  /** The lots that pass the filters, in the chosen order. @type {string[]} */
  lots: [],
  /** Whether each lot is a compact row with a bid button. */
  isList: false,
  /** Whether each lot has a line for the visitor's maximum bid. */
  showsOwnBids: false,
  /** @type {(lot: string) => void} */
  onbid: () => {},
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

/** Returns a lot's distance from the top of the screen, even if it has no card. @param {string} lot */
export function topOf(lot) {
  const card = cards.get(lot);
  if (card) return card.element.getBoundingClientRect().top;
  const { columns, pitch } = measure();
  return list.getBoundingClientRect().top + pitch * Math.floor(grid.lots.indexOf(lot) / columns);
}

/** Returns the label of a row's button, or nothing if the lot accepts no bid. @param {import('../all/lots.js').Lot} lot */
function actionFor(lot) {
  const { terms, view } = lot;
  const fate = fateAt(view);
  if (fate === 'offered') return t('View offer');
  if (board.draft || !acceptsBids(lot)) return '';
  if (fate === 'outbid') return t('Bid again');
  if (fate) return terms.kind === 'english' ? t('Raise bid') : t('Edit bid');
  return terms.kind === 'dutch' ? t('Buy') : t('Bid');
}

/** @param {Card} card @param {string} lot */
function drawButton({ element }, lot) {
  const label = grid.isList && actionFor(lotOf(lot));
  const shown = element.querySelector('.act');
  if (!label) return shown?.remove();
  const action = shown ?? element.appendChild(button('button.act', '', () => grid.onbid(lot)));
  fill(action, label, el('span.sr', `, ${t('Lot {0}', lot)}`));
}

/** @param {Card} card @param {string} lot */
function drawOwnBid({ element }, lot) {
  const shown = element.querySelector('.own');
  if (!grid.showsOwnBids) return shown?.remove();
  const { terms, view } = lotOf(lot);
  const highest = mine.lots.get(lot)?.highest ?? 0;
  // A leader's maximum is below the price if another device has raised it since the last read.
  const isKnown = highest > 0 && (fateAt(view) !== 'leads' || highest >= view.price.minor);
  const label = terms.kind === 'english' ? t('Your maximum') : t('Your bid');
  const line = shown ?? el('p.own');
  if (!shown) element.querySelector('.state')?.append(line);
  fill(line, ...(isKnown ? [el('span', label), ' ', el('span.fig', amount(highest))] : []));
}

/**
 * @param {number} first
 * @param {number} end
 * @param {boolean} refresh whether to update the cards that are already there
 */
function drawCards(first, end, refresh) {
  const { lots } = grid;
  const previous = cards;
  cards = new Map();
  arrange(
    list,
    lots.slice(first, end).map((lot, i) => {
      const card = previous.get(lot) ?? new Card(first + i < 4);
      cards.set(lot, card);
      if (!refresh && previous.has(lot)) return card.element;
      drawButton(card, lot);
      drawOwnBid(card, lot);
      return set(card.draw(lotOf(lot), standingAt(board.views[lot])), {
        'aria-posinset': first + i + 1,
        'aria-setsize': lots.length,
      });
    }),
  );
}

/** @param {boolean} refresh */
function drawRows(refresh) {
  const { lots } = grid;
  list.classList.toggle('rows', grid.isList);
  list.classList.toggle('with-own', grid.showsOwnBids);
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
export function drawGrid(numbers = grid.lots) {
  grid.lots = numbers;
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
