// Uploads photographs to lots, and reorders or removes them.
import { button, el, fill, set } from '../all/dom.js';
import { photoAt } from '../all/photos.js';
import { foldedName } from '../all/search_words.js';
import { explain, gavel, inform, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { edit, merged, text } from './forms.js';
import { act, h, rethrowLost } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

const pictureTypes = 'image/*,.heic,.heif,.avif,.tif,.tiff';
/** More photographs do not fit into one command, so they are reordered by their hashes. */
const mostInCommand = 50;
const hashesOf = (/** @type {Api['Photo'][]} */ photos) => photos.map(({ hash }) => ({ hash }));

/**
 * @param {string} label
 * @param {(files: File[]) => unknown} take
 * @param {{multiple?: boolean, accept?: string}} [options]
 */
export const pickFiles = (label, take, { multiple = false, accept = pictureTypes } = {}) =>
  h(
    'label',
    null,
    h('b', null, label),
    h('input', {
      type: 'file',
      multiple,
      accept,
      onChange: (/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: input }) => {
        const files = [...(input.files ?? [])];
        input.value = '';
        if (files.length) void act(() => take(files));
      },
    }),
  );

/** The properties of an element that accepts dropped files. @param {(files: File[]) => unknown} take */
export const dropTarget = take => ({
  onDragOver: (/** @type {DragEvent} */ event) => event.preventDefault(),
  onDrop(/** @type {DragEvent} */ event) {
    event.preventDefault();
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length) void act(() => take(files));
  },
});

/**
 * A lot's files go in order, and two lots go at once. A file that fails does not stop the others.
 * @param {Sale} sale @param {[string, File[]][]} lots @param {string[]} [problems] that are known already
 * @param {Api['LotEntry'][]} [seen] these lots get their files even if a colleague renumbers them
 */
export async function upload(sale, lots, problems = [], seen = sale.lots) {
  const send = async (/** @type {string} */ number, /** @type {File} */ file) => {
    const lot = sale.isDraft && seen.find(one => one.terms.number === number);
    if (!lot) return gavel.upload(`${sale.lotApi(number)}/photos`, file);
    return sale.changeLot(lot, (now, id) =>
      gavel.upload(`${sale.lotApi(now.terms.number)}/photos${id ? /** @type {const} */ (`?lot_id=${id}`) : ''}`, file),
    );
  };
  const total = lots.flatMap(([, files]) => files).length;
  const queue = lots.values();
  const warn = (/** @type {Event} */ event) => event.preventDefault();
  let [tried, added] = [0, 0];
  addEventListener('beforeunload', warn);
  await Promise.all(
    [1, 2].map(async () => {
      for (const [lot, files] of queue)
        for (const file of files) {
          notice('watch', t('Uploading'), t('{0} of {1}', ++tried, total));
          await send(lot, file)
            .catch(rethrowLost)
            .then(
              () => ++added,
              error => problems.push(`${file.name}: ${explain(error)}`),
            );
        }
    }),
  );
  removeEventListener('beforeunload', warn);
  notice('lead', t('Done'), t('Photographs added: {0}', added));
  if (problems.length)
    inform(t('Some files were not added'), [el('ul', ...problems.map(problem => el('li', problem)))]);
}

/**
 * Adds each file to the lot whose spreadsheet row names it, or else to the lot that it is named after.
 * @param {Sale} sale @param {File[]} files @param {Api['PlannedRow'][]} [rows]
 */
export async function uploadByName(sale, files, rows = []) {
  const finder = (/** @type {(name: string) => string} */ keyOf) => {
    /** @type {Map<string, File[]>} */
    const byKey = new Map();
    for (const file of files)
      for (const key of new Set([file.name.replace(/\.\w+$/, ''), file.name].map(keyOf)))
        byKey.set(key, [...(byKey.get(key) ?? []), file]);
    return (/** @type {string} */ path) => byKey.get(keyOf(path.slice(path.lastIndexOf('/') + 1))) ?? [];
  };
  const [exactly, loosely] = [finder(name => name.normalize().toLowerCase()), finder(foldedName)];
  // Accents count only if they are needed to tell two files apart.
  const filesNamed = (/** @type {string[]} */ names) =>
    names.flatMap(name => exactly(name).at(-1) ?? (loosely(name).length === 1 ? loosely(name) : []));
  /** @type {Map<string, File[]>} */
  const lots = new Map(rows.map(row => [row.lot, filesNamed(row.photos)]));
  const taken = new Set([...lots.values()].flat());
  const others = files.filter(file => !taken.has(file)).map(file => file.name);
  const matched = await gavel.post(`${sale.api}/photo-names`, { names: others });
  for (const { lot, names } of matched.lots) lots.set(lot, [...(lots.get(lot) ?? []), ...filesNamed(names)]);
  await upload(
    sale,
    [...lots],
    matched.unmatched.map(name => t('{0}: this is not a picture that is named after a lot.', name)),
    rows.length ? [] : sale.lots,
  );
}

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
