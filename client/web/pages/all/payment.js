// Paying on the provider's page, and the notice that no real money moves.
import { $, el, fill } from './dom.js';
import { gavel } from './site.js';
import { t } from './words.js';

/** @import { Api } from './words.js' */

/**
 * Returns the notice for a simulated, test or disabled payment, or nothing for a real one.
 * @param {Api['ProviderInfo'] | undefined} provider
 */
export const testNotice = provider =>
  provider?.name === 'none'
    ? el('p.note.small', t('This auction house takes no card payments.'))
    : provider?.test &&
      el(
        'p.note.small.simulated',
        el('span.st.out', t('Test mode')),
        ' ',
        provider.name === 'simulator'
          ? t('Payments on this site are simulated. No money is charged.')
          : t('Only test cards work. No money is charged.'),
      );

/**
 * Reads the payment provider, and shows its notice in the element `#test-mode`.
 * @param {'/api/ledger/provider' | '/api/shop/provider'} path @returns {Promise<Api['ProviderInfo'] | undefined>}
 */
export async function showProvider(path) {
  const provider = (await gavel.get(path).catch(() => null))?.provider;
  fill($('test-mode'), testNotice(provider));
  return provider;
}

/** For a visitor who has asked to pay, and whose checkout does not exist yet. */
export const waitingForCheckout = () =>
  t(
    'Waiting for the card provider’s page. Nothing has been charged. If it does not open, come back later or pay by bank transfer.',
  );

/** The address comes from another program, so it must not be able to run a script. @param {string} address */
export function goToCheckout(address) {
  if (/^https?:\/\//i.test(address)) location.assign(address);
}

/** Whether the visitor has just come back from the provider's page. A reload does not count again. */
export const isBackFromCheckout = new URLSearchParams(location.search).has('checkout');
if (isBackFromCheckout) history.replaceState(null, '', location.pathname + location.hash);

/**
 * Whether a payment failed before the buyer's card was tried. The payment protocol fixes these words.
 * @param {string} [reason]
 */
export const hadNoCheckout = reason => Boolean(reason?.startsWith('the checkout could not be opened'));
