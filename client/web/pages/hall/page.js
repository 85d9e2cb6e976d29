// The big screen: the lot on the clerk's desk, or in a timed sale the one that ends next.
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

translatePage();
setTitle(t('Saleroom screen'));
follow(() => {
  const { live, last, next } = atTheDesk();
  const timed = views()
    .filter(view => view.state === 'open' && view.end)
    .sort((a, b) => a.end - b.end);
  const view = live ?? timed.at(0) ?? last ?? next.at(0) ?? views().at(0);
  const after = [...timed, ...next].find(other => other !== view);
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
  fill($('title'), el('span.fig', view.number), ' ', board.lots[view.number].title);
  set(fill($('price'), price), { '--n': price.length || 1 });
  fill($('call'), timeLeft(view));
  fill(
    $('who'),
    view.state !== 'passed' && (view.bids || view.leader ? bidderOf(view.leader) : estimateOf(view.number)),
  );
});
markReady();
