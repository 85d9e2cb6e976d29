// Merges two records of one person. Staff see what the merge discards, and choose what stays.
import { detailChoices, eitherOr } from '../all/detail_choices.js';
import { el, fill } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { isGenerated } from '../all/user_names.js';
import { t } from '../all/words.js';
import { nameOf } from './data.js';

/** @import { Api } from '../all/words.js' */

export const describe = (/** @type {Api['Person']} */ person) =>
  [
    nameOf(person),
    person.details.billing.city,
    (nameOf(person) !== person.details.email && person.details.email) || person.details.phone,
    person.staff.reference || t('Person {0}', person.id),
    person.account && (isGenerated(person.account) ? t('Has a login') : `${t('Account')} ${person.account}`),
    person.account && !person.email_verified && t('Not verified'),
  ]
    .filter(Boolean)
    .join(', ');

/** @param {Api['Person']} person @returns {Promise<Api['PersonLots']['registrations']>} */
const paddlesOf = async ({ id }) => (await gavel.get(`/api/people/${id}/lots`)).registrations;

/** What a merge loses if its two records are different guests. @param {Api['Person'][]} pair */
async function twoPaddlesNotes(pair) {
  const [ofInto, ofDuplicate] = await Promise.all(pair.map(paddlesOf));
  return ofDuplicate.flatMap(one =>
    ofInto
      .filter(other => other.sale === one.sale)
      .map(other =>
        el(
          'p.wrong',
          t(
            'They have paddles {0} and {1} in the sale {2}. If both pledge the same amount after the merge, it counts only once. If both have bid on one lot, void the lower bid, because it still competes.',
            one.bidder.paddle,
            other.bidder.paddle,
            one.sale,
          ),
        ),
      ),
  );
}

/** @param {Api['Person'][]} pair @returns {Promise<string[]>} */
const bankAccountsOf = pair =>
  Promise.all(
    pair.map(async ({ id }) => {
      const { number, bank } = (await gavel.get('/api/people/bank-account', { person: id })).bank_account;
      return `${number.replace(/[ -]/g, '').toUpperCase()} ${bank}`.trim();
    }),
  );

/** @param {string} kept @param {string} lost */
const twoAccountsNote = (kept, lost) =>
  Boolean(lost && kept && lost !== kept) &&
  el('p.wrong', t('The records have different bank accounts. The merge keeps {0} and deletes {1}.', kept, lost));

/**
 * @param {Api['Person'][]} pair the record to keep first @param {Api['MergeConflict'][]} conflicts
 * @param {string[]} accounts @param {boolean} hasChanged
 * @returns {Promise<{into: Api['Person'], duplicate: Api['Person'], take: string[]} | undefined>}
 */
async function askWhatStays(pair, conflicts, accounts, hasChanged) {
  const record = eitherOr(t('Record to keep'), [describe(pair[0]), describe(pair[1])], 0);
  const details = detailChoices(conflicts, 0);
  const bankNote = el('div', twoAccountsNote(accounts[0], accounts[1]));
  record.element.onchange = () => {
    details.selectAll(record.read());
    fill(bankNote, twoAccountsNote(accounts[record.read()], accounts[1 - record.read()]));
  };
  const warning = t(
    'A merge cannot be undone. An account gets the documents of both records, so first make sure that they are the same person.',
  );
  const content = [
    hasChanged && el('p.wrong', t('A colleague has just changed one of the records. Check them again.')),
    record.element,
    ...details.content,
    bankNote,
    ...(await twoPaddlesNotes(pair)),
    el('p', warning),
  ];
  const answer = confirmed(t('Merge'), content, t('Merge'));
  // The focus is on Cancel, which can be below the first screen.
  bankNote.closest('dialog')?.scrollTo(0, 0);
  if (!(await answer)) return undefined;
  const kept = record.read();
  return { into: pair[kept], duplicate: pair[1 - kept], take: details.fieldsWith(1 - kept) };
}

/** Returns false if staff cancel. @param {{id: number}} one @param {{id: number}} proposed the record to keep */
export async function merge(one, proposed) {
  for (let hasChanged = false; ; hasChanged = true) {
    /** @type {Api['MergePreview']} */
    const preview = await gavel.get('/api/people/merge-preview', { duplicate: one.id, into: proposed.id });
    const pair = [preview.into, preview.duplicate];
    if (pair[0].id === pair[1].id) throw new Error(t('A colleague has just merged these records. Check the result.'));
    const accounts = await bankAccountsOf(pair);
    const chosen = await askWhatStays(pair, preview.conflicts, accounts, hasChanged);
    if (!chosen) return false;
    // A new bank account does not raise the record's revision.
    if (String(accounts) !== String(await bankAccountsOf(pair))) continue;
    const { duplicate, into, take } = chosen;
    const seen = preview.can_choose ? { duplicate: duplicate.revision, into: into.revision } : undefined;
    if (take.length && !seen) throw new Error(t('To choose details, first upgrade all nodes. Nothing was merged.'));
    try {
      return await gavel.command('/api/people/merge', { duplicate: duplicate.id, into: into.id, take, seen });
    } catch (error) {
      if (/** @type {{code?: string}} */ (error).code !== 'edit_conflict') throw error;
    }
  }
}
