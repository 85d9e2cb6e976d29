// The dialog that adds, reorders and removes the photographs of one lot.
import { button, el, fill, set } from '../all/dom.js';
import { photoAt } from '../all/photos.js';
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { pictureTypes } from './chosen_files.js';
import { edit, merged, text } from './forms.js';
import { upload } from './uploads.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

/** More photographs do not fit into one command, so they are reordered by their hashes. */
const mostInCommand = 50;
const hashesOf = (/** @type {Api['Photo'][]} */ photos) => photos.map(({ hash }) => ({ hash }));

/** @param {Sale} sale @param {Api['LotEntry']} lot */
export function arrangePhotos(sale, lot) {
  const { number } = lot.terms;
  let photos = lot.photos;
  const list = el('ul.entries');
  const show = (/** @type {Api['Photo'][]} */ next) => {
    photos = next;
    set(fill(list), { 'data-unsaved': photos !== lot.photos });
    list.append(
      ...photos.map((photo, i) => {
        const rest = photos.filter(other => other !== photo);
        return el(
          'li',
          set(el('img.thumb'), { src: photoAt(sale.api, photo.hash).small, alt: '' }),
          el('span', photo.name),
          el(
            'span.line',
            i > 0 && button('button', t('Show first'), () => show([photo, ...rest])),
            button('button', t('Remove'), () => show(rest)),
          ),
        );
      }),
    );
  };
  show(photos);
  const added = /** @type {HTMLInputElement} */ (
    set(el('input'), { type: 'file', multiple: '', accept: pictureTypes })
  );
  return edit(
    t('Photographs of lot {0}', number),
    {
      photos: { element: list, read: () => photos },
      files: {
        element: el('label.field', el('span.small', t('Add photographs')), added),
        read: () => [...(added.files ?? [])],
      },
      reason: text(t('Reason, if the lot is open or has bids (bidders can see it)')),
    },
    async ({ photos, files, reason }) => {
      await sale.changeLot(lot, async (now, lot_id) => {
        if (photos === lot.photos) return;
        /** @type {Api['Photo'][]} */
        const kept = merged(lot, { photos }, now).photos;
        const change =
          kept.length > 0 && now.photos.length > mostInCommand
            ? { append: true, order: hashesOf(kept) }
            : { photos: kept };
        const seen = hashesOf(now.photos);
        await gavel.command(`${sale.lotApi(now.terms.number)}/photo-order`, { ...change, reason, lot_id, seen });
      });
      if (files.length) await upload(sale, [[number, files]]);
    },
  );
}
