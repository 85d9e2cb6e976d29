// A lot's card in a grid. A card is built once and then updated in place, so that it keeps its picture and the focus.
import { lotUrl } from './config.js';
import { el, fill, set, svg } from './dom.js';
import { bidCount, endsSoon, estimate, isCountingDown, nameOf, priceLabel, priceText, timeOrState } from './lots.js';
import { picturesOf, show } from './photos.js';
import { isWatched, toggleWatched } from './watchlist.js';
import { t } from './words.js';

export class Card {
  #image = set(el('img'), { alt: '', decoding: 'async' });
  #link = el('a');
  #estimate = el('p.cap');
  #bid = el('p.bid');
  #closes = el('p.closes');
  #flag = el('p.flag');
  #save = set(
    el(
      'button.save',
      svg(
        'svg',
        { class: 'icon', viewBox: '0 0 20 20', 'aria-hidden': 'true' },
        svg('path', { d: 'M5 3h10v14l-5-4-5 4z' }),
      ),
    ),
    { type: 'button' },
  );
  element = el(
    'li.card',
    this.#image,
    el('h3', this.#link),
    this.#estimate,
    el('div.state', this.#bid, this.#closes, this.#flag),
    this.#save,
  );

  /** @param {boolean} [urgent] whether the card is in the first row, whose pictures load before all others */
  constructor(urgent = false) {
    set(this.#image, urgent ? { fetchpriority: 'high' } : { loading: 'lazy', fetchpriority: 'low' });
  }

  /** @param {import('./lots.js').Lot} lot @param {HTMLElement | false | undefined} standing */
  draw(lot, standing) {
    const { sale, terms, view } = lot;
    const price = priceText(lot);
    // "Starting bid" does not fit beside a price of seven digits.
    const isCrowded = !view.bids && price.replace(/\D/g, '').length > 6;
    // The small size is sharp enough for a card, and a phone on a slow line must not fetch a larger one.
    show(this.#image, picturesOf(sale, terms)[0], '(min-width: 900px) 300px, 130px');
    set(fill(this.#link, ...nameOf(terms)), { href: lotUrl(sale, view.number) });
    fill(this.#estimate, estimate(terms));
    fill(
      this.#bid,
      view.bids > 0 && el('span.sr', `${priceLabel(lot)} `),
      el('span.price.fig', price || '–'),
      ' ',
      price && el(isCrowded ? 'span.sr' : standing ? 'span.small.quiet.wide' : 'span.small.quiet', bidCount(lot)),
    );
    fill(
      this.#closes,
      isCountingDown(lot) && `${t('Closes in')} `,
      el(endsSoon(lot) ? 'span.left.fig.soon' : 'span.left.fig', timeOrState(lot)),
    );
    fill(this.#flag, standing);
    set(this.#save, {
      'aria-label': t('Watch lot {0}', view.number),
      'aria-pressed': String(isWatched(sale, view.number)),
      onclick: () => toggleWatched(sale, view.number),
    });
    return set(this.element, { 'data-lot': view.number });
  }
}
