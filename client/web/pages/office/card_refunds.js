// A card refund changes the invoice's balance only when the payment service accepts it. Until then, it still looks due.
import { gavel, notice } from '../all/site.js';
import { money, t } from '../all/words.js';
import { balanceCheck, sum } from './data.js';
import { doubleCheck } from './forms.js';

/** @import { Api } from '../all/words.js' */

/** A reissued invoice has its card payment through an offset. @param {Api['DocumentSummary']} one */
const mayHaveCardPayment = one =>
  one.kind === 'invoice' && one.payments.some(({ method }) => method === 'service' || method === 'offset');

/** @param {string} payment a key or an invoice number @returns {Promise<Api['CardPayment'][]>} */
const readCardPayments = payment =>
  gavel.get('/api/ledger/cards', { payment }).then(
    found => found.payments,
    error => (error.code === 'unknown_payment' ? [] : Promise.reject(error)),
  );

/** As an invoice's balance does, this ignores a refund that is only requested. @param {Api['CardPayment']} card */
export const leftOnCard = ({ state, amount, refunds }) =>
  state === 'paid'
    ? amount.minor - sum(refunds, one => (['requested', 'failed'].includes(one.state) ? 0 : one.amount))
    : 0;

/** The most that one refund can send back. @param {Api['DocumentSummary']} one */
export const refundableByCard = async one =>
  Math.max(0, ...(mayHaveCardPayment(one) ? await readCardPayments(one.number) : []).map(leftOnCard));

/**
 * @param {string} payment a key or an invoice number @param {number} amount
 * @param {import('./booking.js').Book} book
 */
export async function refundToCard(payment, amount, book) {
  const { payment: card, refund } = await book('/api/ledger/refunds', { payment, amount });
  const shown = money({ ...card.amount, minor: card.refunds.find(one => one.key === refund)?.amount ?? amount }, true);
  notice('lead', t('Refund requested'), t('{0} is booked when the payment service accepts it.', shown));
}

/** As balanceCheck, and it also asks about card refunds that are not booked yet. @param {Api['DocumentSummary']} seen */
export function refundCheck(seen) {
  const checkBalance = balanceCheck(seen);
  return async () => {
    // The balance is read last, so that a refund that is booked between the two reads is not missed.
    const cards = mayHaveCardPayment(seen) ? await readCardPayments(seen.number) : [];
    await checkBalance();
    const minor = sum(cards, card => sum(card.refunds, one => (one.state === 'requested' ? one.amount : 0)));
    if (minor > 0)
      await doubleCheck(
        t(
          'A card refund of {0} is in progress, and the balance does not include it yet.',
          money({ ...seen.balance, minor }, true),
        ),
      );
  };
}
