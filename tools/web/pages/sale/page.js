// The sale, for bidders. The address names the lot: /sales/winter#lot-12A.
import { $, button, el, fill, set } from '../all/dom.js';
import { atTheDesk, board, follow, hasEnded, id, views, watch } from '../all/sale.js';
import { account, accountButton, recognise } from '../all/site.js';
import { number, t, time } from '../all/words.js';
import { drawBid } from './bid.js';
import { drawList } from './list.js';
import { drawLot } from './lot.js';
import { mine, noticeChanges, readMine, registered } from './mine.js';
import { drawRoom } from './room.js';

const named = () => location.hash.slice('#lot-'.length);
/** It changes only by the visitor's hand: a tap is never to hit another lot than was meant. */
let lot = '';

function drawHead() {
  const { title, window } = board.sale.terms;
  const { live } = atTheDesk();
  const link = (/** @type {string} */ words, /** @type {string} */ href) => set(el('a', words), { href });
  document.title = lot && named() === lot ? `${t('Lot {0}', lot)}, ${title}` : title;
  fill($('title'), title);
  fill($('clock'), time(watch.now()));
  fill($('about'), `${t('Lots: {0}', number(board.order.length))}. `,
    live ? link(t('Now: lot {0}', live.number), `#lot-${live.number}`) : window > 0 && t('A late bid puts the end off.'),
    ' ', views().some(hasEnded) && link(t('Results'), `/sales/${id}/results`));
  fill($('me'), account.me?.profile.role === 'house' && link(t('Desk'), `/sales/${id}/desk`),
    !account.me ? accountButton() : mine.paddle ? link(t('Paddle {0}', mine.paddle), `/sales/${id}/results`)
      : button('button.link', t('Register'), registered));
}

function draw() {
  const chosen = board.order.includes(named());
  lot = chosen ? named() : lot || (views().find(view => !hasEnded(view))?.number ?? board.order[0] ?? '');
  document.body.classList.toggle('at-lot', chosen);
  $('lot').hidden = $('history').hidden = $('like').hidden = !lot;
  drawHead();
  drawList(lot);
  drawRoom(lot);
  if (!lot) return;
  drawLot(lot);
  drawBid(lot);
}

addEventListener('hashchange', () => {
  draw();
  if (named()) scrollTo(0, 0);
  (named() ? $('name') : $(`row-${lot}`))?.focus({ preventScroll: Boolean(named()) });
});
mine.onchange = draw;
account.onchange = readMine;
follow(changes => {
  if (changes?.available && account.me) void readMine();  // after a break
  noticeChanges(changes?.views ?? {});
  draw();
});
void recognise();
