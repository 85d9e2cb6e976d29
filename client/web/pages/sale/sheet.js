// The bid form over the catalogue's list. It borrows the form from the lot's page.
// The open form has its own history entry, so that Back closes it.
import { lotUrl } from '../all/config.js';
import { reactionTime } from '../all/display.js';
import { $, button, el, fill, set } from '../all/dom.js';
import { endsSoon, hasEnded, isCountingDown, nameOf, priceLabel, priceText, timeOrState } from '../all/lots.js';
import { board, id, isCurrent, lotOf, reserveOf } from '../all/sale.js';
import { notice } from '../all/site.js';
import { t } from '../all/words.js';
import { bidForm, drawBid, leaveBid, reviewMinimum } from './bid.js';
import { focusCard } from './grid.js';
import { fateAt, mine, standingAt } from './mine.js';
import { currentLot } from './route.js';

const form = $('bid');
const placeOnLotPage = form.previousElementSibling;
const name = el('a');
const figures = el('p.spread.small');
const standing = el('span');
const remark = set(el('span'), { role: 'status' });
const heading = set(el('h2', name), { id: 'sheet-name', tabindex: -1, autofocus: '' });
const dialog = set(document.createElement('dialog'), { class: 'sheet', 'aria-labelledby': heading.id });
dialog.append(
  el('div.summary', heading, button('button.link', t('Close'), dismiss), figures, el('p.small', standing, ' ', remark)),
);

/** The lot whose form is open, or ''. */
export let sheetLot = '';
/** Whether the page is removing the form's history entry, which takes a moment. */
let isGoingBack = false;

function syncHistory() {
  if (isGoingBack || Boolean(sheetLot) === Boolean(history.state?.sheet)) return;
  if (sheetLot) return history.pushState({ sheet: sheetLot }, '');
  isGoingBack = true;
  history.back();
}

function closeSheet() {
  const lot = sheetLot;
  sheetLot = '';
  dialog.close();
  placeOnLotPage?.after(form);
  dialog.remove();
  leaveBid();
  syncHistory();
  // The button that opened the form is gone if the lot has closed.
  if (document.activeElement === document.body) focusCard(lot);
}

function dismiss() {
  if (!sheetLot) return;
  closeSheet();
  mine.onchange();
}

/** @param {string} lot */
export function openSheet(lot) {
  if (sheetLot) return;
  sheetLot = lot;
  dialog.append(form);
  document.body.append(dialog);
  drawSheet();
  if (!sheetLot) return;
  syncHistory();
  if (fateAt(board.views[lot]) === 'outbid') reviewMinimum();
  dialog.showModal();
  mine.onchange();
}

export function drawSheet() {
  if (!sheetLot) return;
  if (currentLot() || !board.order.includes(sheetLot)) return closeSheet();
  const lot = lotOf(sheetLot);
  set(fill(name, ...nameOf(lot.terms)), { href: lotUrl(id, sheetLot) });
  fill(
    figures,
    el('span', `${priceLabel(lot)} `, el('b.fig', priceText(lot))),
    el(
      'span',
      isCountingDown(lot) && `${t('Closes in')} `,
      el(endsSoon(lot) ? 'b.fig.soon' : 'b.fig', timeOrState(lot)),
    ),
  );
  const reserve = !hasEnded(lot.view) && fateAt(lot.view) !== 'leads' && reserveOf(lot.view);
  fill(standing, standingAt(lot.view));
  fill(remark, isCurrent() ? reserve : t('Prices may be out of date.'));
  drawBid(sheetLot);
}

/** Covers the form's place for a moment, so that the second half of a double tap does not reach the list. */
function absorbTaps() {
  const shield = set(el('div.shield'), { '--top': `${form.getBoundingClientRect().top}px`, onmousedown: () => false });
  document.body.append(shield);
  setTimeout(() => shield.remove(), reactionTime);
}

bidForm.ondone = () => {
  const lot = sheetLot;
  if (!lot) return;
  absorbTaps();
  dismiss();
  // Only My bids shows a raised maximum bid. A warning about another lot is more important, though.
  const hasWarning = Boolean($('notice').querySelector('.out'));
  if (!hasEnded(board.views[lot]) && !hasWarning) notice('lead', t('Bid placed'), t('Lot {0}', lot));
};
addEventListener('popstate', () => {
  if (isGoingBack) {
    isGoingBack = false;
    syncHistory();
  } else if (history.state?.sheet) openSheet(history.state.sheet);
  else dismiss();
});
// The event comes late, when the form may be open for another lot.
dialog.onclose = () => dialog.open || dismiss();
