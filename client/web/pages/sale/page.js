// The sale, for bidders. The address names the lot: /sales/winter#lot-12A.
import { $, button, el, fill, set } from '../all/dom.js';
import { atTheDesk, board, follow, hasEnded, id, views, watch } from '../all/sale.js';
import { account, accountButton, recognise } from '../all/site.js';
import { number, t, time } from '../all/words.js';
import { drawBid } from './bid.js';
import { drawList } from './list.js';
import { drawLot } from './lot.js';
import { fateAt, mine, noticeChanges, readMine, registered, softClose } from './mine.js';
import { drawRoom } from './room.js';

const named = () => location.hash.slice('#lot-'.length);
/** It changes only by the visitor's hand: a tap is never to hit another lot than was meant. */
let lot = '';

const link = (/** @type {string} */ words, /** @type {string} */ href) => set(el('a', words), { href });
/** Where the visitor was outbid, and has not looked since. @type {Set<string>} */
const unseen = new Set();

function drawOutbid() {
  for (const one of unseen) if (one === named() || fateAt(board.views[one]) !== 'outbid') unseen.delete(one);
  fill($('outbid'), ...unseen.size ? [el('span.st.out', t('Outbid')), ...[...unseen].flatMap(one => [' ', link(t('Lot {0}', one), `#lot-${one}`)])] : []);
}

function drawHead() {
  const { title } = board.sale.terms;
  const { live } = atTheDesk();
  document.title = lot && named() === lot ? `${t('Lot {0}', lot)}, ${title}` : title;
  fill($('title'), title);
  fill($('clock'), time(watch.now()));
  fill($('about'), `${t('Lots: {0}', number(board.order.length))}. `,
    live ? link(t('Now: lot {0}', live.number), `#lot-${live.number}`) : softClose(),
    ' ', views().some(hasEnded) && link(t('Results'), `/sales/${id}/results`));
  fill($('me'), account.me?.profile.role === 'house' && link(t('Clerk’s desk'), `/sales/${id}/desk`),
    !account.me ? accountButton() : mine.paddle ? link(t('Paddle {0}', mine.paddle), `/sales/${id}/results`)
      : button('button.link', t('Register'), registered));
}

function draw() {
  const chosen = board.order.includes(named());
  lot = chosen ? named() : lot || (views().find(view => !hasEnded(view))?.number ?? board.order[0] ?? '');
  document.body.classList.toggle('at-lot', chosen);
  $('lot').hidden = $('history').hidden = $('like').hidden = !lot;
  drawHead();
  drawOutbid();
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
mine.onoutbid = lots => {
  for (const one of lots) unseen.add(one);
  drawOutbid();
};
account.onchange = readMine;
follow(changes => {
  if (changes?.available && account.me) void readMine();  // after a break
  noticeChanges(changes?.views ?? {});
  draw();
});
void recognise();
