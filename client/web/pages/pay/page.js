// The page behind the link in an invoice's e-mail. It needs no account, and knows only the invoice's number and balance.
// Mail scanners open links, so no payment starts until the visitor presses the button.
import { $, button, el, fill } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { goToCheckout, showProvider, waitingForCheckout } from '../all/payment.js';
import { swapPaymentLink } from '../all/resume.js';
import { complain, gavel, verdictOf } from '../all/site.js';
import { money, t } from '../all/words.js';

/** @typedef {import('../all/words.js').Api['LinkedInvoice']} Invoice */

const token = new URLSearchParams(location.search).get('token') ?? '';
/** @type {Invoice} */
let invoice;
/** @type {import('../all/words.js').Api['ProviderInfo'] | undefined} */
let provider;
let awaitsCheckout = false;
let isSending = false;
/** Whether the notice is about a failed read, which the next successful read outdates. */
let hasReadFailed = false;
/** A payment that has just begun is read often, and a checkout that stays open less and less often. */
let pause = 500;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextRead;

const offersCards = () => !['', 'none'].includes(provider?.name ?? '');

/** @param {string} heading @param {import('../all/dom.js').Child[]} state */
function show(heading, ...state) {
  setTitle(heading);
  fill($('heading'), heading);
  fill($('state'), ...state);
}

function leaveForCheckout() {
  awaitsCheckout = false;
  swapPaymentLink(token);
  goToCheckout(invoice.checkout);
}

function draw() {
  const { number, balance, paying, failed, cancelled, checkout } = invoice;
  const isDue = balance.minor > 0;
  const takesCards = offersCards();
  show(
    t('Invoice {0}', number),
    isDue && el('p.figure.fig', money(balance, true)),
    !isDue &&
      el('p', cancelled ? el('span.st.done', t('Cancelled')) : el('span.st.lead', t('Nothing is due. Thank you.'))),
    isDue &&
      paying &&
      el(
        'p',
        el('span.st.watch', t('Payment in progress')),
        ' ',
        awaitsCheckout && provider?.checkout
          ? waitingForCheckout()
          : t('If you have paid, the confirmation will appear here. Do not pay again.'),
      ),
    isDue && failed && el('p.wrong', t('The last card payment was not completed. Try again, or pay by bank transfer.')),
    isDue && !takesCards && el('p', t('Online payment is not available. Pay by bank transfer or in cash.')),
  );
  fill(
    $('action'),
    isDue && takesCards && !paying && button('button.main', t('Pay {0}', money(balance, true)), pay),
    checkout && button('button.main', t('Continue to payment'), leaveForCheckout),
  );
  if (checkout && awaitsCheckout) leaveForCheckout();
}

function readLater() {
  clearTimeout(nextRead);
  nextRead = setTimeout(read, (pause = Math.min(1.2 * pause, 10000)));
}

async function read() {
  try {
    invoice = await gavel.get('/api/ledger/link', { token });
    if (!offersCards()) provider = await showProvider('/api/ledger/provider');
    if (hasReadFailed || invoice.balance.minor <= 0) fill($('notice'));
    hasReadFailed = false;
    draw();
    if (invoice.balance.minor > 0) readLater();
  } catch (error) {
    if (!['not_found', 'not_open', 'malformed'].includes(verdictOf(error))) {
      complain(error);
      hasReadFailed = true;
      return readLater();
    }
    fill($('action'));
    show(t('This link no longer works'), el('p', t('Ask the auction house to send the invoice again.')));
  }
}

async function pay() {
  if (isSending) return;
  isSending = true;
  fill($('notice'));
  try {
    invoice = await gavel.post('/api/ledger/link/pay', { token, amount: invoice.balance.minor });
    awaitsCheckout = true;
    draw();
  } catch (error) {
    complain(error);
  }
  [isSending, pause] = [false, 300];
  readLater();
}

startPage(() => {});
void read();
