// Chooses the invoices that a bank transfer pays.
import { checkbox, el } from '../all/dom.js';
import { money, t } from '../all/words.js';
import { text } from './forms.js';
import { hasWords } from './view.js';

/** @import { Api } from '../all/words.js' @import { Field } from './forms.js' */

const MAX_SHOWN = 8;

/**
 * Lists the likeliest open invoices first. Staff can also type numbers, such as that of a paid invoice.
 * @param {Pick<Api['BankPreviewLine'], 'invoices' | 'status' | 'amount'>} line
 * @param {Api['BankOpenInvoice'][]} invoices @returns {Field<string[]>}
 */
export function invoicePicker(line, invoices) {
  const listed = line.invoices.map(one => one.invoice);
  const numbers = text(t('Invoice numbers, separated by commas'), line.status === 'unmatched' ? '' : listed.join(', '));
  const input = /** @type {HTMLInputElement} */ (numbers.element.querySelector('input'));
  const read = () => input.value.split(/[\s,]+/).filter(Boolean);
  const search = text(t('Search by name, number or amount'), '', { type: 'search' });
  const list = el('div');

  const rank = (/** @type {Api['BankOpenInvoice']} */ one) =>
    2 * Number(listed.includes(one.invoice)) + Number(one.open.minor === line.amount.minor);
  const options = invoices
    .filter(one => one.open.currency === line.amount.currency)
    .sort((a, b) => rank(b) - rank(a))
    .map(({ invoice, buyer, open }) => ({
      invoice,
      minor: open.minor,
      label: `${invoice}, ${buyer}, ${money(open, true)}`,
    }));

  /** @param {{invoice: string, label: string}} option */
  function tickBox({ invoice, label }) {
    const isThis = (/** @type {string} */ number) => number.toLowerCase() === invoice.toLowerCase();
    const box = checkbox(label, { checked: read().some(isThis) && '' });
    box.onchange = () => {
      input.value = (read().some(isThis) ? read().filter(one => !isThis(one)) : [...read(), invoice]).join(', ');
    };
    return box;
  }

  function draw() {
    // A search must not hide a ticked invoice, because that invoice would be paid first.
    const chosen = read();
    const ticked = options.filter(one => chosen.includes(one.invoice));
    const found = options.filter(one => !ticked.includes(one) && hasWords(search.read(), one.label, one.minor));
    const shown = [...ticked, ...found.slice(0, Math.max(MAX_SHOWN, listed.length))];
    list.replaceChildren(
      ...shown.map(tickBox),
      el('p.cap', t('{0} of {1} open invoices', shown.length, options.length)),
    );
  }

  search.element.oninput = input.oninput = draw;
  draw();
  return { element: el('div.stack', search.element, list, numbers.element), read };
}
