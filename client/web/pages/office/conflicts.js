// A colleague's change can arrive between a page's read and its write. So a write names what was read, and the cluster
// refuses it if that has changed.
import { gavel } from '../all/site.js';

export { retryOnConflict } from '../all/conflicts.js';

/** @import { Query } from '../all/api.js' */

const CHECKED_EDITS_LEVEL = 5;
const CLUSTER_RULES_LEVEL = 6;
const DATED_OFFSETS_LEVEL = 7;
let level = 0;

/** A cluster's level never falls. @param {number} wanted */
async function hasLevel(wanted) {
  if (level < wanted) level = (await gavel.get('/api/settings/nodes')).level ?? 0;
  return level >= wanted;
}

/** A cluster refuses the conditions until all its nodes are upgraded. */
const checksEdits = () => hasLevel(CHECKED_EDITS_LEVEL);

/** Whether the cluster itself completes the rules that span two groups. */
export const hasClusterRules = () => hasLevel(CLUSTER_RULES_LEVEL);

export const hasDatedOffsets = () => hasLevel(DATED_OFFSETS_LEVEL);

/** Returns the value for a command's `seen` or `lot_id`, if the cluster can check it. @template T @param {T} value */
export const condition = async value => ((await checksEdits()) ? value : undefined);

/** @param {'/api/settings/version' | '/api/ledger/terms-version'} path @param {Query<'/api/ledger/terms-version'>} query */
export const readVersion = async (path, query = {}) =>
  (await checksEdits()) ? (await gavel.get(path, query)).version : undefined;
