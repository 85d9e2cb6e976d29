// What waits for staff after a restore.
import { el } from '../all/dom.js';
import { confirmed, gavel, isStaff } from '../all/site.js';
import { t } from '../all/words.js';
import { correctSale } from './corrections.js';
import { action, h, section } from './view.js';

/** @returns {Promise<number>} */
export const countHeldMail = async () =>
  isStaff() ? ((await gavel.get('/api/people/mail/pause').catch(() => null))?.held ?? 0) : 0;

/** @param {string} label @param {number} held @param {boolean} discard */
const release = (label, held, discard) =>
  action(
    label,
    async () =>
      (await confirmed(label, [el('p', t('Held messages: {0}', held))], label)) &&
      gavel.command('/api/people/mail/release', { discard }),
  );

/** @param {number} held */
export const heldMailSection = held =>
  held > 0 &&
  section(
    t('E-mail is held after a restore'),
    [release(t('Send held e-mail'), held, false), release(t('Discard held e-mail'), held, true)],
    h(
      'p',
      null,
      t('These messages may be outdated, or your customers may have received them already.'),
      ' ',
      h('a', { href: '#/settings/mail' }, t('Held messages: {0}', held)),
    ),
  );

/** @param {Parameters<typeof correctSale>[0]} sale */
export const heldSaleSection = sale =>
  sale.view.held &&
  section(
    t('Lots are on hold after a restore'),
    [action(t('Resume the sale'), () => correctSale(sale, 'resume', t('Resume the sale')))],
    h(
      'p',
      null,
      t('Bids may be lost, so lots and offers do not close. Check them under Sale day, then resume the sale.'),
    ),
  );
