// Sends photographs to lots, and accounts for every file.
import { el } from '../all/dom.js';
import { confirmed, explain, gavel, inform, notice, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';
import { importWords } from './import_words.js';
import { pathOf } from './chosen_files.js';
import { runTask } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */
/**
 * @typedef {object} Options
 * @property {boolean} [replaces] a file replaces the lot's photograph of the same name
 * @property {Map<string, string>} [replacedPictures] by lot, the picture URL that its files replace
 * @property {string} [reason] for replacing photographs of lots that are open or have bids
 * @property {AbortSignal} [signal] stops the upload after the files that are on their way
 */

/** For how many milliseconds an upload waits for the network or the server. */
const PATIENCE = 30000;
const MOST_LISTED = 20;

const isOutage = (/** @type {unknown} */ error) => ['unavailable', 'unknown', 'busy'].includes(verdictOf(error));

/** @param {string[]} lines */
const listOf = lines =>
  el(
    'ul',
    ...lines.slice(0, MOST_LISTED).map(line => el('li', line)),
    lines.length > MOST_LISTED && el('li', t('and {0} more', lines.length - MOST_LISTED)),
  );

class Upload {
  /** The hashes of the photographs that have arrived, by lot. @type {Map<string, Map<File, string>>} */
  arrived = new Map();
  /** @type {Set<string>} */
  finishedLots = new Set();
  /** @type {string[]} */
  problems = [];
  /** The error of an outage that did not end. @type {unknown} */
  outage;

  /** @param {Sale} sale @param {[string, File[]][]} lots @param {Options} options */
  constructor(sale, lots, options) {
    this.sale = sale;
    this.lots = lots;
    this.options = options;
    this.total = lots.flatMap(([, files]) => files).length;
    // The lots keep their files even if a colleague renumbers them.
    this.seen = new Map(sale.isDraft ? sale.lots.map(lot => [lot.terms.number, lot]) : []);
  }

  get added() {
    return [...this.arrived.values()].reduce((sum, hashes) => sum + hashes.size, 0);
  }

  get isStopped() {
    return Boolean(this.outage || this.options.signal?.aborted);
  }

  /**
   * Repeats a request during an outage, which is safe because a lot never gets one photograph twice.
   * @template T @param {string} number @param {(number: string, id?: string) => Promise<T>} request
   */
  async send(number, request) {
    const lot = this.seen.get(number);
    for (let deadline = 0; ;) {
      notice('watch', t('Uploading'), t('{0} of {1}', Math.min(this.added + 1, this.total), this.total));
      try {
        return await (lot ? this.sale.changeLot(lot, (now, id) => request(now.terms.number, id)) : request(number));
      } catch (error) {
        deadline ||= Date.now() + PATIENCE;
        if (isOutage(error) && Date.now() > deadline) this.outage = error;
        if (!isOutage(error) || this.isStopped) throw error;
        await new Promise(resolve => setTimeout(resolve, 1000));
      }
    }
  }

  /** A file that fails does not stop the others. @param {string} number @param {File[]} files */
  async sendLot(number, files) {
    const { sale, options } = this;
    const hashes = this.arrived.get(number) ?? new Map();
    this.arrived.set(number, hashes);
    const report = (/** @type {string} */ subject) => (/** @type {unknown} */ error) =>
      isOutage(error) || this.problems.push(`${subject}: ${explain(error)}`);
    for (const file of files) {
      if (this.isStopped || hashes.has(file)) continue;
      await this.send(number, (now, id) =>
        gavel.upload(`${sale.lotApi(now)}/photos${id ? /** @type {const} */ (`?lot_id=${id}`) : ''}`, file),
      ).then(({ photo }) => hashes.set(file, photo.hash), report(pathOf(file)));
    }
    if (files.some(file => !hashes.has(file))) return;
    const photos = files.map(file => ({ hash: hashes.get(file) }));
    if (!options.replaces) return void this.finishedLots.add(number);
    const replaced_picture = options.replacedPictures?.get(number);
    await this.send(number, (now, lot_id) =>
      gavel.post(`${sale.lotApi(now)}/imported-photos`, { photos, reason: options.reason, lot_id, replaced_picture }),
    ).then(() => this.finishedLots.add(number), report(t('Lot {0}', number)));
  }

  /** Sends what is left, two lots at a time. Returns whether nothing is left. */
  async attempt() {
    const queue = this.lots.filter(([number]) => !this.finishedLots.has(number)).values();
    const warn = (/** @type {Event} */ event) => event.preventDefault();
    [this.problems, this.outage] = [[], undefined];
    addEventListener('beforeunload', warn);
    await Promise.all(
      [1, 2].map(async () => {
        for (const [number, files] of queue) if (!this.isStopped) await this.sendLot(number, files);
      }),
    );
    removeEventListener('beforeunload', warn);
    return this.finishedLots.size === this.lots.length;
  }

  /** Asks whether to send the rest again. */
  offerRetry() {
    const content = [
      el('p', t('Photographs added: {0} of {1}', this.added, this.total)),
      Boolean(this.outage) && el('p', t('The server did not respond. Check your connection.')),
      this.problems.length > 0 && listOf(this.problems),
    ];
    return confirmed(t('Some files were not added'), content, t('Try again'), t('Close'));
  }
}

/**
 * @param {Sale} sale @param {[string, File[]][]} lots each lot's files, in order @param {Options} [options]
 * @returns {Promise<{isComplete: boolean, summary: string}>}
 */
export async function upload(sale, lots, options = {}) {
  const job = new Upload(sale, lots, options);
  let isComplete = await job.attempt();
  while (!isComplete && !options.signal?.aborted && (await job.offerRetry())) isComplete = await job.attempt();
  const summary = t('Photographs added: {0} of {1}', job.added, job.total);
  notice(isComplete ? 'lead' : 'out', isComplete ? t('Done') : t('Incomplete'), summary);
  return { isComplete, summary };
}

/** @param {Api['LotPhotoNames'][]} matched @param {File[]} files of the request @returns {[string, File[]][]} */
export const filesByLot = (matched, files) => matched.map(one => [one.lot, one.files.map(index => files[index])]);

/** The server decides which lot gets each file. @param {Sale} sale @param {File[]} files */
export async function uploadByName(sale, files) {
  const {
    lots,
    unmatched,
    ambiguous_phrases: ambiguous,
  } = await runTask(`${sale.api}/photo-names`, { names: files.map(pathOf) });
  if (ambiguous.length) return inform(t('No files were added'), [listOf([...new Set(ambiguous.map(importWords))])]);
  const { summary } = await upload(sale, filesByLot(lots, files), { replaces: true });
  if (!unmatched.length) return;
  notice('out', t('Incomplete'), summary);
  inform(t('Some files were not added'), [
    listOf(unmatched.map(name => t('{0}: this is not a picture that is named after a lot.', name))),
  ]);
}
