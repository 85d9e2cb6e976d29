// The dialog that corrects a sold lot's buyer or price, at the clerk's desk and in the back office.
import { stateCheck, withSeen } from './changes.js';
import { checkbox, el, field } from './dom.js';
import { PaddleNames } from './paddles.js';
import { ask, gavel, isStaff } from './site.js';
import { bareAmount, money, priceIn, t } from './words.js';

/** @import { SalePath } from './api.js' */
/** @import { Api } from './words.js' */

export const overrideLabel = () => t('Override the reserve, other bids and the bidding limit');

/** Describes what a correction of the lot would replace. @param {Api['LotView']} view */
export function outcomeOf({ state, leader, price, offered_to }) {
  if (offered_to) return t('Offered to paddle {0}', offered_to) + (price.minor ? `, ${money(price)}` : '');
  if (state === 'sold') return `${t('Sold')}: ${t('Paddle {0}', leader)}, ${money(price)}`;
  return state === 'passed' ? t('Unsold') : state === 'withdrawn' ? t('Withdrawn') : t('Still available');
}

/** @param {SalePath} api @param {Api['LotView']} view */
export function correctResult(api, view) {
  const { number: lot, leader, price } = view;
  const checkState = stateCheck(view, outcomeOf);
  const read = async () => (await gavel.get(`${api}/catalogue`, { lot, alone: true })).lots[0].view;
  const recheck = async () => checkState(await read());
  const paddle = field(t('Paddle number'), {
    name: 'paddle',
    value: leader,
    inputmode: 'numeric',
    pattern: '[0-9]{1,9}',
    autocomplete: 'off',
  });
  const answer = ask(
    t('Correct the result of lot {0}', lot),
    [
      el('p.small', t('The lot stays closed. If it is invoiced, the next billing corrects the invoice.')),
      paddle,
      new PaddleNames(api).lineFor(paddle),
      field(`${t('Hammer price')}, ${price.currency}`, {
        name: 'price',
        value: bareAmount(price),
        inputmode: 'decimal',
        autocomplete: 'off',
      }),
      field(t('Reason (bidders can see it)'), { name: 'reason', value: t('Clerical error'), autocomplete: 'off' }),
      (isStaff() || !view.bids) && checkbox(t('This lot was not sold'), { name: 'unsold' }),
      isStaff() && checkbox(overrideLabel(), { name: 'force' }),
    ],
    t('Confirm'),
    async typed => {
      const current = await read();
      checkState(current);
      const result = typed.unsold
        ? { lot }
        : { lot, paddle: Number(typed.paddle), price: priceIn(typed.price, price.currency).minor };
      const send = (/** @type {Api['SeenResult'] | undefined} */ seen) =>
        gavel.command(
          `${api}/results`,
          { results: [{ ...result, seen }], reason: typed.reason.trim(), replace: true, force: Boolean(typed.force) },
          { recheck },
        );
      await withSeen(
        send,
        current.state === 'sold' ? { paddle: current.leader, price: current.price.minor } : undefined,
      ).catch(async error => {
        if (error.code === 'edit_conflict') await recheck();
        throw error;
      });
    },
  );
  paddle.querySelector('input')?.select();
  return answer;
}
