// Money that consignors have received before their settlement.
import { gavel } from '../all/site.js';
import { day, money, t } from '../all/words.js';
import { methodName, paymentMethods } from './adjustments.js';
import { showBooked } from './booking.js';
import { nameOf, readPeople } from './data.js';
import { calendarDay, choice, edit, editMoney, minorIn, text } from './forms.js';
import { personChoice } from './parties.js';
import { action, h, heading, orEmpty, rowAction, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

async function recordAdvance() {
  const { rules } = await gavel.get('/api/settings');
  return editMoney(
    t('Record an advance'),
    {
      person: await personChoice(t('Consignor'), one => one.state === 'active', [['', t('Choose…')]]),
      typed: text(t('Amount'), '', { required: '', inputmode: 'decimal' }),
      code: text(t('Currency'), rules.limit.currency, { required: '', maxlength: 3 }),
      method: choice(t('Method'), paymentMethods()),
      reference: text(t('Reference')),
      date: calendarDay(t('Day of payment (empty: today)')),
    },
    async ({ person, typed, code, ...rest }, book) => {
      if (!person) throw new Error(t('Choose the consignor.'));
      const currency = code.toUpperCase();
      const amount = { minor: minorIn(t('Amount'), typed, currency), currency };
      await book('/api/ledger/advances', { person: Number(person), amount, ...rest });
      showBooked(money(amount, true), methodName(rest.method));
    },
  );
}

/** @param {number} id @param {string} summary */
const removeAdvance = (id, summary) =>
  edit(t('Remove the advance'), {}, () => gavel.command('/api/ledger/advances/remove', { id }), {
    action: t('Remove'),
    about: `${summary}. ${t('Remove it only if it was repaid or recorded by mistake.')}`,
  });

/** @returns {Promise<Draw>} */
export async function advancesScreen() {
  const { advances } = await orEmpty(gavel.get('/api/ledger/advances'), { advances: [] });
  const payees = new Map((await readPeople(advances.map(one => one.person))).map(one => [one.id, nameOf(one)]));
  const payee = (/** @type {Api['Advance']} */ one) => payees.get(one.person) ?? `person:${one.person}`;
  const summary = (/** @type {Api['Advance']} */ one) => `${payee(one)}, ${money(one.amount, true)}`;
  return () => [
    heading(
      t('Advances'),
      h('a', { href: '#/books/payouts' }, t('Payout runs')),
      action(t('Record an advance'), recordAdvance, 'button.main'),
    ),
    h('p', null, t('The consignor’s next settlement in the same currency deducts an advance.')),
    table(
      t('Advances'),
      advances,
      [
        [t('Consignor'), one => h('a', { href: `#/people/${one.person}` }, payee(one))],
        [t('Date'), one => day(one.date)],
        [t('Method'), one => [methodName(one.method), h('span.cap', null, one.reference)]],
        [t('Amount'), one => money(one.amount, true), 'num fig'],
        ['', one => rowAction(t('Remove'), summary(one), () => removeAdvance(one.id, summary(one))), 'num'],
      ],
      { props: one => ({ key: one.id }), empty: t('No advance is waiting for a settlement.') },
    ),
  ];
}
