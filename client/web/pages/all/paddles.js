// Shows staff who holds a paddle while they type its number.
import { el, fill } from './dom.js';
import { explain, gavel } from './site.js';
import { t } from './words.js';

/** @import { SalePath } from './api.js' */

export class PaddleNames {
  /** @type {Map<number, string>} */
  names = new Map();
  isCurrent = false;

  /** @param {SalePath} api */
  constructor(api) {
    this.api = api;
  }

  /** A failure keeps the known names, because it must not hold up the sale. */
  async refresh() {
    this.isCurrent = false;
    try {
      const { names } = await gavel.get(`${this.api}/paddles`);
      this.names = new Map(names.map(one => [one.paddle, one.name]));
      this.isCurrent = true;
    } catch (error) {
      explain(error);
    }
  }

  /** Returns a line that follows the paddle number in a field. @param {HTMLElement} field */
  lineFor(field) {
    const input = /** @type {HTMLInputElement} */ (field.querySelector('input'));
    const line = el('output.holder');
    const draw = () =>
      fill(line, input.value && (this.names.get(Number(input.value)) ?? (this.isCurrent ? t('Not registered') : '…')));
    input.addEventListener('input', draw);
    void this.refresh().then(draw);
    draw();
    return line;
  }
}
