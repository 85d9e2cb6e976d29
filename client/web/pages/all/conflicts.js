// A change from elsewhere can arrive between a page's read and its write. The cluster then refuses a write that names
// what was read.

const MAX_ATTEMPTS = 5;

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
