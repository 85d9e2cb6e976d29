// Questions about amounts that staff have probably mistyped.
import { el } from './dom.js';
import { confirmed } from './site.js';
import { money, number, t } from './words.js';

/** @import { Api } from './words.js' */

/** One digit too many or too few changes an amount by this factor. */
const SLIP_FACTOR = 10;

/** Asks about a value that is probably a slip. If the user declines, the form stays open. @param {string} doubt */
export async function doubleCheck(doubt) {
  if (!(await confirmed(t('Is this correct?'), [el('p', doubt)], t('Confirm')))) throw new Error(doubt);
}

/** @param {string} label @param {Api['Money']} typed @param {number} usual 0 if there is nothing to compare with */
export async function checkAmount(label, typed, usual, factor = SLIP_FACTOR) {
  if (usual > 0 && typed.minor >= factor * usual)
    await doubleCheck(
      t(
        '{0}: {1} is {2} times as much as {3}.',
        label,
        money(typed),
        number(Math.floor(typed.minor / usual)),
        money({ ...typed, minor: usual }),
      ),
    );
}

/**
 * Also asks about a price far below its former value.
 * @param {string} label @param {Api['Money']} typed @param {number} former @param {number} [usual] for a new price
 */
export async function checkPrice(label, typed, former, usual = 0) {
  await checkAmount(label, typed, former || usual);
  if (typed.minor > 0 && typed.minor * SLIP_FACTOR <= former)
    await doubleCheck(t('{0}: {1} is far below {2}.', label, money(typed), money({ ...typed, minor: former })));
}

/**
 * Applies the sale's check for high bids to a bid or a hammer price. An amount within the estimate needs no question.
 * @param {Pick<Api['LotEntry'], 'terms' | 'view'>} lot @param {number} minor @param {number} factor 0 turns the check off
 */
export async function checkBid({ terms, view }, minor, factor) {
  const usual = Math.max(terms.start_price.minor, view.price.minor, view.enough);
  if (factor > 0 && minor > Math.max(factor * usual, terms.estimate_high))
    await checkAmount(`${t('Lot {0}', terms.number)}, ${terms.title}`, { ...terms.start_price, minor }, usual, factor);
}
