// Sends photographs to lots, and accounts for every file.
import { button, checkbox, el, set } from '../all/dom.js';
import { photoAt } from '../all/photos.js';
import { ask, confirmed, explain, gavel, inform, notice, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';
import { importWords } from './import_words.js';
import { pathOf } from './chosen_files.js';
import { runTask } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */
/**
 * @typedef {object} Options
 * @property {boolean} [replaces] a file replaces the lot's photograph of the same path
 * @property {Map<string, string>} [replacedPictures] by lot, the picture URL that its files replace
 * @property {string} [reason] for replacing photographs of lots that are open or have bids
 * @property {AbortSignal} [signal] stops the upload after the files that are on their way
 */
/** @typedef {{number: string, file: File, pair: Api['PhotoReplacement']}} Namesake */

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

/** Returns the photographs that staff want to replace. @param {Sale} sale @param {Namesake[]} namesakes */
async function chooseReplaced(sale, namesakes) {
  const thumb = (/** @type {Api['PhotoRef']} */ { hash }, /** @type {string} */ alt) =>
    set(el('img.thumb'), { src: photoAt(sale.api, hash).small, alt, loading: 'lazy' });
  const rows = namesakes.map(({ number, file, pair }, i) => {
    const row = checkbox(`${t('Lot {0}', number)}: ${pathOf(file)}`, { name: i });
    return el(
      'li',
      row,
      el('span.versions', thumb(pair.earlier, t('Earlier photograph')), '→', thumb(pair.later, t('New photograph'))),
    );
  });
  // If a file could replace several photographs, staff must pick one.
  const isSingle = (/** @type {Namesake} */ one) =>
    namesakes.filter(other => other.file === one.file && other.number === one.number).length === 1;
  const tickAll = () =>
    namesakes.forEach(
      (one, i) => isSingle(one) && Object.assign(rows[i].querySelector('input') ?? {}, { checked: true }),
    );
  /** @type {Namesake[]} */
  let chosen = [];
  await ask(
    t('Replace photographs of the same name?'),
    [
      el('p', t('Tick each photograph that the new file replaces. Otherwise, the lot keeps both.')),
      namesakes.length > 1 && button('button', t('Select all'), tickAll),
      el('ul.entries', ...rows),
    ],
    t('Continue'),
    ticked => (chosen = namesakes.filter((_, i) => i in ticked)),
  );
  return chosen;
}

class Upload {
  /** The hashes of the photographs that have arrived, by lot. @type {Map<string, Map<File, string>>} */
  arrived = new Map();
  /** @type {Set<string>} */
  finishedLots = new Set();
  replaced = 0;
  /** New files that have only the name of a photograph. @type {Namesake[]} */
  namesakes = [];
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
    this.before = new Map(sale.lots.map(lot => [lot.terms.number, lot.photos.map(photo => photo.hash)]));
  }

  get sent() {
    return [...this.arrived.values()].reduce((sum, hashes) => sum + hashes.size, 0);
  }

  /** @param {string} number @param {string} hash */
  isNew(number, hash) {
    return !this.before.get(number)?.includes(hash);
  }

  get summary() {
    const fresh = [...this.arrived].flatMap(([number, hashes]) =>
      [...new Set(hashes.values())].filter(hash => this.isNew(number, hash)),
    ).length;
    return [
      t('Photographs added: {0} of {1}', Math.max(0, fresh - this.replaced), this.total),
      this.replaced > 0 && t('Replaced: {0}', this.replaced),
      this.sent > fresh && t('Already there: {0}', this.sent - fresh),
    ]
      .filter(Boolean)
      .join('. ');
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
      notice('watch', t('Uploading'), t('{0} of {1}', Math.min(this.sent + 1, this.total), this.total));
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
      const path = options.replaces ? pathOf(file) : '';
      await this.send(number, (now, lot_id = '') =>
        gavel.upload(`${sale.lotApi(now)}/photos?${new URLSearchParams({ lot_id, path }).toString()}`, file),
      ).then(({ photo }) => hashes.set(file, photo.hash), report(pathOf(file)));
    }
    if (files.some(file => !hashes.has(file))) return;
    if (!options.replaces) return void this.finishedLots.add(number);
    await this.merge(number).then(
      unclear => {
        this.finishedLots.add(number);
        for (const pair of unclear) {
          const file = files.find(one => hashes.get(one) === pair.later.hash);
          if (file && this.isNew(number, pair.later.hash)) this.namesakes.push({ number, file, pair });
        }
      },
      report(t('Lot {0}', number)),
    );
  }

  /**
   * Lets the lot's files replace their earlier versions, and returns the unclear cases.
   * @param {string} number @param {Api['PhotoReplacement'][]} [replace] as staff chose
   */
  async merge(number, replace) {
    const files = this.lots.find(([lot]) => lot === number)?.[1] ?? [];
    const photos = files.map(file => ({ hash: this.arrived.get(number)?.get(file) }));
    const { reason, replacedPictures } = this.options;
    const replaced_picture = replacedPictures?.get(number);
    const { replaced, unclear } = await this.send(number, (now, lot_id) =>
      gavel.post(`${this.sale.lotApi(now)}/imported-photos`, { photos, reason, lot_id, replaced_picture, replace }),
    );
    this.replaced += replaced;
    return unclear;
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
      el('p', this.summary),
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
  notice('watch', job.summary);
  const chosen = job.namesakes.length && !job.isStopped ? await chooseReplaced(sale, job.namesakes) : [];
  for (const number of new Set(chosen.map(one => one.number)))
    await job.merge(
      number,
      chosen.filter(one => one.number === number).map(one => one.pair),
    );
  const { summary } = job;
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
  const notMatched = (/** @type {string} */ name) => t('{0}: this is not a picture that is named after a lot.', name);
  if (ambiguous.length || !lots.length) {
    notice('out', t('No files were added'));
    const reasons = ambiguous.length ? ambiguous.map(importWords) : files.map(pathOf).map(notMatched);
    return inform(t('No files were added'), [listOf([...new Set(reasons)])]);
  }
  const { summary } = await upload(sale, filesByLot(lots, files), { replaces: true });
  if (!unmatched.length) return;
  notice('out', t('Incomplete'), summary);
  inform(t('Some files were not added'), [listOf(unmatched.map(notMatched))]);
}
