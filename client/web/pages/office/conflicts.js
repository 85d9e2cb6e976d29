// A colleague's change can arrive between a page's read and its write. So a write names what was read, and the cluster
// refuses it if that has changed.
import { gavel } from '../all/site.js';

const CHECKED_EDITS_LEVEL = 5;
const MAX_ATTEMPTS = 5;
let level = 0;

/** A cluster refuses the conditions until all its nodes are upgraded. Its level never falls. */
async function checksEdits() {
  if (level < CHECKED_EDITS_LEVEL) level = (await gavel.get('/api/settings/nodes')).level ?? 0;
  return level >= CHECKED_EDITS_LEVEL;
}

/** Returns the value for a command's `seen` or `lot_id`, if the cluster can check it. @template T @param {T} value */
export const condition = async value => ((await checksEdits()) ? value : undefined);

/** @param {string} path @returns {Promise<string | undefined>} */
export const readVersion = async (path, query = {}) =>
  (await checksEdits()) ? (await gavel.get(path, query)).version : undefined;

/**
 * Starts again after a conflict, so that an unrelated change does not stop the user.
 * @template T @param {() => Promise<T>} readAndWrite must itself fail if it reads a change that the user has to see
 * @param {string[]} [codes] the cluster settings are refused with the general code `conflict`
 */
export async function retryOnConflict(readAndWrite, codes = ['edit_conflict', 'conflict']) {
  for (let attempt = 1; ; ++attempt) {
    try {
      return await readAndWrite();
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !codes.includes(/** @type {{code: string}} */ (error).code)) throw error;
    }
    // The web server caches public responses for a quarter of a second.
    await new Promise(resolve => setTimeout(resolve, 100 * attempt));
  }
}
