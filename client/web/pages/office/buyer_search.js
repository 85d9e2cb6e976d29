// Finds a buyer's paddle by name, for a guest who has lost or forgotten it.
import { gavel } from '../all/site.js';
import { t } from '../all/words.js';
import { h, hasWords, report, screen } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

const mostShown = 12;

export class BuyerSearch {
  typed = '';
  /** @type {Api['PaddleName'][] | undefined} */
  names;
  reading = Promise.resolve();

  /** @param {Sale} sale @param {() => void} onInput @param {(paddle: number) => unknown} onChoice */
  constructor(sale, onInput, onChoice) {
    this.sale = sale;
    this.onInput = onInput;
    this.onChoice = onChoice;
  }

  async read() {
    this.names = undefined;
    this.names = (await gavel.get(`${this.sale.api}/paddles`).catch(report))?.names;
    screen.draw();
  }

  /** Guests register all evening, so each new search reads the names again. @param {string} typed */
  change(typed) {
    if (!this.typed) this.reading = this.read();
    this.typed = typed;
    this.onInput();
  }

  matches() {
    return this.typed.trim() ? this.names?.filter(one => hasWords(this.typed, one.name)) : undefined;
  }

  /** @param {SubmitEvent} event */
  async submit(event) {
    event.preventDefault();
    await this.reading;
    const found = this.matches();
    if (found?.length === 1) this.onChoice(found[0].paddle);
  }

  drawField() {
    const onInput = (/** @type {{currentTarget: HTMLInputElement}} */ event) => this.change(event.currentTarget.value);
    return h(
      'form',
      { onSubmit: (/** @type {SubmitEvent} */ event) => this.submit(event) },
      h(
        'label',
        null,
        t('Or find by name'),
        h('input', { id: 'buyer-name', type: 'search', autocomplete: 'off', value: this.typed, onInput }),
      ),
    );
  }

  drawMatches() {
    const found = this.matches();
    if (!found) return undefined;
    if (!found.length) return h('p', { role: 'status' }, t('No bidder in this sale has that name.'));
    const choice = (/** @type {Api['PaddleName']} */ { paddle, name }) =>
      h('button', { key: paddle, type: 'button', onClick: () => this.onChoice(paddle) }, `${name} (${paddle})`);
    return h(
      'div.line',
      null,
      found.slice(0, mostShown).map(choice),
      found.length > mostShown && h('span.quiet', null, t('Type more of the name to see the others.')),
    );
  }
}
