// The addresses of pictures, and how an image element shows one.
import { url } from './config.js';
import { set } from './dom.js';

/** @import { Api } from './words.js' */
/**
 * @typedef {{small: string, medium: string, large: string}} Picture The longest edges are 400, 1,000 and 2,400 pixels.
 */

const inOneSize = (/** @type {string} */ address) => ({ small: address, medium: address, large: address });

/** @param {string} owner the API path of a sale or a shop item @param {string} hash @returns {Picture} */
export function photoAt(owner, hash) {
  const address = url(`${owner}/photos/${hash}`);
  return { small: `${address}/small`, medium: `${address}/medium`, large: `${address}/large` };
}

/** @param {string} owner @param {{hash: string}[]} [photos] */
export const photosAt = (owner, photos = []) => photos.map(({ hash }) => photoAt(owner, hash));

/**
 * Returns a lot's pictures in order. A picture from version 1.0.0, or one that is given by its address, comes first.
 * @param {string} sale @param {Api['LotTerms'] & {photo?: {hash: string} | null}} terms
 * @param {{hash: string}[]} [photos] all photographs. The terms have only the first.
 */
export function picturesOf(sale, { picture, picture_hash: hash, photo }, photos = photo ? [photo] : []) {
  const single = hash ? url(`/api/sales/${sale}/pictures/${hash}`) : picture?.startsWith('https://') && picture;
  return [...(single ? [inOneSize(single)] : []), ...photosAt(`/api/sales/${sale}`, photos)];
}

/**
 * Shows the picture, or a placeholder if there is none or it does not load.
 * @param {HTMLElement} image @param {Picture | undefined} picture
 * @param {string} [sizes] the image's width on the screen. Without it, the small size is used.
 */
export function show(image, picture, sizes) {
  const key = picture?.small ?? '';
  if (image.dataset.picture === key) return image;
  image.dataset.picture = key;
  const showBlank = () => {
    image.classList.add('blank');
    image.onerror = null;
    return set(image, { srcset: false, src: url('/pages/all/icon.svg') });
  };
  if (!picture) return showBlank();
  image.classList.remove('blank');
  image.onerror = showBlank;
  const scales = Boolean(sizes) && picture.small !== picture.medium;
  return set(image, {
    sizes: scales && sizes,
    srcset: scales && `${picture.small} 400w, ${picture.medium} 1000w`,
    src: picture.small,
  });
}
