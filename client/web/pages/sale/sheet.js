// The bid form over the catalogue's list. It borrows the form from the lot's page.
import { lotUrl } from '../all/config.js';
import { $, button, el, fill, set } from '../all/dom.js';
import { endsSoon, hasEnded, isCountingDown, nameOf, priceLabel, priceText, timeOrState } from '../all/lots.js';
import { board, id, isCurrent, lotOf, reserveOf } from '../all/sale.js';
import { notice } from '../all/site.js';
import { t } from '../all/words.js';
import { bidForm, drawBid, leaveBid, reviewMinimum } from './bid.js';
import { fateAt, mine, standingAt } from './mine.js';
import { currentLot } from './route.js';

const form = $('bid');
const placeOnLotPage = form.previousElementSibling;
const name = el('a');
const figures = el('p.spread.small');
const standing = set(el('p.small'), { role: 'status' });
const heading = set(el('h2', name), { id: 'sheet-name', tabindex: -1, autofocus: '' });
const dialog = set(document.createElement('dialog'), { class: 'sheet', 'aria-labelledby': heading.id });
dialog.append(el('div.summary', heading, button('button.link', t('Close'), dismiss), figures, standing));

/** The lot whose form is open, or ''. */
export let sheetLot = '';

function closeSheet() {
  sheetLot = '';
  dialog.close();
  placeOnLotPage?.after(form);
  dialog.remove();
  leaveBid();
}

function dismiss() {
  if (!sheetLot) return;
  closeSheet();
  mine.onchange();
}

/** @param {string} lot */
export function openSheet(lot) {
  sheetLot = lot;
  dialog.append(form);
  document.body.append(dialog);
  drawSheet();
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
  fill(standing, standingAt(lot.view), ' ', isCurrent() ? reserve : t('Prices may be out of date.'));
  drawBid(sheetLot);
}

bidForm.ondone = () => {
  // A row does not show a raised maximum bid. A warning about another lot is more important, though.
  const hasWarning = Boolean($('notice').querySelector('.out'));
  if (sheetLot && !hasEnded(board.views[sheetLot]) && !hasWarning)
    notice('lead', t('Bid placed'), t('Lot {0}', sheetLot));
  dismiss();
};
// The event comes late, when the form may be open for another lot.
dialog.onclose = () => dialog.open || dismiss();
