// A lot's pictures: one large, the others as thumbnails, and all of them in the viewer.
import { $, button, el, fill, input, set } from '../all/dom.js';
import { show } from '../all/photos.js';
import { t } from '../all/words.js';
import { zoom } from '../all/zoom.js';

let shown = { lot: '', title: '', index: 0, pictures: /** @type {import('../all/photos.js').Picture[]} */ ([]) };

/** @param {number} index */
function select(index) {
  const { title, pictures } = shown;
  shown.index = Math.max(0, Math.min(index, pictures.length - 1));
  set(show($('picture'), pictures[shown.index], '(min-width: 900px) 700px, 85vw'), {
    alt: pictures.length ? title : t('No picture'),
  });
  [...$('views').children].forEach((thumbnail, i) =>
    set(/** @type {HTMLElement} */ (thumbnail), { 'aria-pressed': String(i === shown.index) }),
  );
}

/** @param {string} lot @param {string} title @param {typeof shown.pictures} pictures */
export function drawGallery(lot, title, pictures) {
  if (shown.lot === lot && shown.title === title && JSON.stringify(shown.pictures) === JSON.stringify(pictures)) return;
  shown = { lot, title, pictures, index: shown.lot === lot ? shown.index : 0 };
  $('gallery').classList.toggle('single', pictures.length < 2);
  $('gallery').classList.toggle('bare', !pictures.length);
  input('stage').disabled = $('enlarge').hidden = !pictures.length;
  $('views').hidden = pictures.length < 2;
  fill(
    $('views'),
    ...pictures.map((picture, i) =>
      button('button', show(set(el('img'), { alt: t('Picture {0}', i + 1), loading: 'lazy' }), picture), () =>
        select(i),
      ),
    ),
  );
  select(shown.index);
}

$('stage').onclick = () => zoom(shown.title, shown.pictures, shown.index).then(select);
