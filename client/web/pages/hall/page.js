// The big screen: the lot on the clerk's desk and then its result, or else the timed lot that ends next.
import { $, el, fill, set } from '../all/dom.js';
import { setTitle } from '../all/frame.js';
import { picturesOf, show } from '../all/photos.js';
import {
  amount,
  atTheDesk,
  bidderOf,
  board,
  drawDelay,
  estimateOf,
  follow,
  id,
  priceOf,
  timeLeft,
  views,
  watch,
} from '../all/sale.js';
import { markReady } from '../all/site.js';
import { t, translatePage } from '../all/words.js';

/** Milliseconds for which a live result stays, before the timed lots return. */
const resultTime = 60_000;
/** A title with more characters gets smaller type. */
const longTitle = 50;

translatePage();
setTitle(t('Saleroom screen'));
follow(() => {
  const { live, last, lastLive, next } = atTheDesk();
  const timed = views()
    .filter(view => view.state === 'open' && view.end)
    .sort((a, b) => a.end - b.end);
  const inRoom = live ?? (lastLive && watch.now() < lastLive.end + resultTime ? lastLive : undefined);
  const view = inRoom ?? timed.at(0) ?? last ?? next.at(0) ?? views().at(0);
  const after = (inRoom ? [...next, ...timed] : [...timed, ...next]).find(other => other !== view);
  // Every page receives the bids on a live lot. A bid on a timed lot can change which one ends next.
  watch.follow(
    timed.slice(0, 20).map(one => one.number),
    view?.end ? view.number : '',
  );
  drawDelay();
  fill($('sale'), board.sale.terms.title);
  fill(
    $('next'),
    ...(after
      ? [`${t('Up next')}: `, el('span.fig', after.number), ' ', el('span.serif', board.lots[after.number].title)]
      : []),
  );
  if (!view) return;
  const price = view.offered_to || ['passed', 'withdrawn'].includes(view.state) ? '' : amount(priceOf(view));
  show($('picture'), picturesOf(id, board.lots[view.number])[0], '60vw');
  const { title } = board.lots[view.number];
  fill(
    $('title'),
    el('span.fig', view.number),
    ' ',
    el(title.length > longTitle ? 'span.words.long' : 'span.words', title),
  );
  set(fill($('price'), price), { '--n': price.length || 1 });
  fill($('call'), timeLeft(view));
  fill(
    $('who'),
    view.state !== 'passed' && (view.bids || view.leader ? bidderOf(view.leader) : estimateOf(view.number)),
  );
});
markReady();
