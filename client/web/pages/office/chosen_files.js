// Lets staff choose or drop files and folders, and keeps track of each file's folder.
import { t } from '../all/words.js';
import { act, h } from './view.js';

export const pictureTypes = 'image/*,.heic,.heif,.avif,.tif,.tiff';

/** A browser does not store the path in a dropped file. @type {WeakMap<File, string>} */
const droppedPaths = new WeakMap();

/** The path begins with the folder that staff chose. @param {File} file */
export const pathOf = file => droppedPaths.get(file) ?? (file.webkitRelativePath || file.name);

/** Keeps the files that were chosen earlier. @param {File[]} earlier @param {File[]} added */
export const withFiles = (earlier, added) => [
  ...new Map([...earlier, ...added].map(file => [`${file.size} ${file.lastModified} ${pathOf(file)}`, file])).values(),
];

/** @param {FileSystemEntry} entry @returns {Promise<File[]>} */
async function filesIn(entry) {
  if (entry.isFile) {
    /** @type {File} */
    const file = await new Promise((resolve, reject) =>
      /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject),
    );
    droppedPaths.set(file, entry.fullPath.slice(1));
    return [file];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const files = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!some.length) return files;
    for (const inner of some) if (!inner.name.startsWith('.')) files.push(...(await filesIn(inner)));
  }
}

/**
 * @param {string} label
 * @param {(files: File[]) => unknown} take
 * @param {{multiple?: boolean, accept?: string, webkitdirectory?: boolean}} [options]
 */
export const pickFiles = (label, take, options = {}) =>
  h(
    'label',
    null,
    h('b', null, label),
    h('input', {
      type: 'file',
      accept: pictureTypes,
      ...options,
      onChange: (/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: input }) => {
        const files = [...(input.files ?? [])];
        input.value = '';
        if (files.length) void act(() => take(files));
      },
    }),
  );

/** The properties of an element that accepts dropped files and folders. @param {(files: File[]) => unknown} take */
export const dropTarget = take => ({
  onDragOver: (/** @type {DragEvent} */ event) => event.preventDefault(),
  onDrop(/** @type {DragEvent} */ event) {
    event.preventDefault();
    const files = [...(event.dataTransfer?.files ?? [])];
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap(item => item.webkitGetAsEntry() ?? []);
    if (!files.length) return;
    void act(async () =>
      take(entries.some(entry => entry.isDirectory) ? (await Promise.all(entries.map(filesIn))).flat() : files),
    );
  },
});

/** @param {(files: File[]) => unknown} take @param {import('./view.js').View[]} content */
export const photoChooser = (take, ...content) =>
  h(
    'div.drop',
    dropTarget(take),
    pickFiles(t('Drop photographs here, or choose files'), take, { multiple: true }),
    pickFiles(t('Or choose a folder'), take, { webkitdirectory: true }),
    ...content,
  );
