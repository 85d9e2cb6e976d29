// What a merge loses if its two records are different guests.
import { el } from '../all/dom.js';
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';

/** @import { Api } from '../all/words.js' */

/** @param {Api['Person']} person @returns {Promise<Api['PersonLots']['registrations']>} */
const paddlesOf = async ({ id }) => (await gavel.get(`/api/people/${id}/lots`)).registrations;

/** @param {Api['Person']} duplicate @param {Api['Person']} into */
export async function twoGuestsNotes(duplicate, into) {
  const [lost, kept] = [duplicate.details.name, into.details.name];
  const [ofDuplicate, ofInto] = await Promise.all([paddlesOf(duplicate), paddlesOf(into)]);
  const inSameSale = ofDuplicate.flatMap(one =>
    ofInto
      .filter(other => other.sale === one.sale)
      .map(other =>
        t(
          'They have paddles {0} and {1} in the sale {2}. If both pledge the same amount after the merge, it counts only once. If both have bid on one lot, void the lower bid, because it still competes.',
          one.bidder.paddle,
          other.bidder.paddle,
          one.sale,
        ),
      ),
  );
  const names = lost && kept && lost !== kept ? [t('The merge keeps the name {0} and deletes {1}.', kept, lost)] : [];
  return [...names, ...inSameSale].map(note => el('p.wrong', note));
}
