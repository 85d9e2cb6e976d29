// The full-screen viewer for the pictures of a lot or a shop item.
import { button, el, fill, set } from './dom.js';
import { t } from './words.js';

/**
 * @param {string} title @param {import('./photos.js').Picture[]} pictures @param {number} first the index to start at
 * @returns {Promise<number>} the index of the picture that was shown last
 */
export function zoom(title, pictures, first) {
  let index = first;
  const dialog = set(document.createElement('dialog'), { class: 'zoom', 'aria-label': title });
  const image = el('img');
  const pane = set(el('div.pane', image), { tabindex: 0, role: 'group', 'aria-label': t('Enlarged picture') });
  const position = set(el('span.fig'), { role: 'status' });
  const magnifier = button('button', '', () => magnify(!isCloseUp()));
  const isCloseUp = () => dialog.classList.contains('close-up');

  /** Centres the view on a point, given as shares of the picture's width and height. @param {boolean} closeUp */
  function magnify(closeUp, x = 0.5, y = 0.5) {
    dialog.classList.toggle('close-up', closeUp);
    fill(magnifier, closeUp ? t('Zoom out') : t('Zoom in'));
    pane.scrollTo(x * pane.scrollWidth - pane.clientWidth / 2, y * pane.scrollHeight - pane.clientHeight / 2);
  }

  /** @param {number} step */
  function turn(step) {
    index = (index + step + pictures.length) % pictures.length;
    const place = t('{0} of {1}', index + 1, pictures.length);
    set(image, { src: pictures[index].large, alt: `${title}, ${place}` });
    fill(position, place);
    magnify(false);
  }

  const arrow = (/** @type {string} */ sign, /** @type {string} */ label, /** @type {number} */ step) =>
    set(
      button('button.arrow', sign, () => turn(step)),
      { 'aria-label': label },
    );
  const arrows =
    pictures.length > 1 ? [arrow('‹', t('Previous picture'), -1), position, arrow('›', t('Next picture'), 1)] : [];
  image.onclick = event => magnify(!isCloseUp(), event.offsetX / image.clientWidth, event.offsetY / image.clientHeight);
  dialog.onkeydown = ({ key }) => {
    if (!isCloseUp() && ['ArrowLeft', 'ArrowRight'].includes(key)) turn(key === 'ArrowLeft' ? -1 : 1);
  };
  document.body.append(
    fill(
      dialog,
      pane,
      el(
        'div.line',
        ...arrows,
        magnifier,
        button('button', t('Close'), () => dialog.close()),
      ),
    ),
  );
  dialog.showModal();
  turn(0);
  return new Promise(resolve =>
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(index);
    }),
  );
}
