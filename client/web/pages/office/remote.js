// Lists and choices that the server searches and sends in pages.
import { el } from '../all/dom.js';
import { t } from '../all/words.js';
import { choice, text } from './forms.js';
import { h, hasWords, report, screen, searchField } from './view.js';

/** @import { View } from './view.js' */

/** A search starts after this many milliseconds without typing. */
const TYPING_PAUSE = 250;

/** Keeps its search text and its length while the screen is reloaded. @template Row */
export class RemoteList {
  text = '';
  /** @type {Row[]} */
  rows = [];
  /** @type {string | number} */
  next = '';
  isLoading = false;
  loads = 0;
  /** The length that the latest load aims for. A reload that replaces it keeps that aim. */
  wanted = 1;

  /** @param {(text: string, after: string | number) => Promise<{rows: Row[], next: string | number}>} readPage */
  constructor(readPage) {
    this.readPage = readPage;
  }

  /**
   * Adds pages to `rows` until it has the wanted length. A page can be empty although more follow.
   * @param {Row[]} rows @param {string | number} next @param {number} wanted
   */
  async load(rows, next, wanted, delay = 0) {
    const [own, address] = [++this.loads, location.hash];
    this.isLoading = true;
    this.wanted = wanted;
    try {
      if (delay) await new Promise(resolve => setTimeout(resolve, delay));
      do {
        if (own !== this.loads || address !== location.hash) return;
        const page = await this.readPage(this.text, next);
        [rows, next] = [[...rows, ...page.rows], page.next];
      } while (next && rows.length < wanted);
      if (own === this.loads) Object.assign(this, { rows, next });
    } finally {
      if (own === this.loads) this.isLoading = false;
    }
  }

  reload() {
    return this.load([], '', Math.max(this.wanted, this.rows.length));
  }

  /** @param {Promise<void>} loading */
  show(loading) {
    screen.draw();
    void loading.catch(report).then(screen.draw);
  }

  /** @param {string} label */
  search(label) {
    return searchField(label, this.text, typed => {
      this.text = typed;
      this.show(this.load([], '', 1, TYPING_PAUSE));
    });
  }

  /** @param {(rows: Row[]) => View} draw */
  paged(draw) {
    const more = () => {
      const wanted = this.rows.length + 1;
      // During a load, the rows on the screen may belong to an earlier search.
      this.show(this.isLoading ? this.load([], '', wanted) : this.load(this.rows, this.next, wanted));
    };
    return [
      draw(this.rows),
      h(
        'p.line',
        null,
        Boolean(this.next) && h('button', { type: 'button', onClick: more }, t('Show more')),
        h('span.quiet', { role: 'status' }, this.isLoading && t('Searching…')),
      ),
    ];
  }
}

/**
 * A choice with a search field. Typing narrows the known options immediately, and the server's matches follow.
 * @param {string} label @param {(text: string) => Promise<[string, string][]>} find
 * @param {{fixed?: [string, string][], value?: string, searchLabel?: string}} [options] `fixed` come first
 * @returns {Promise<import('./forms.js').Field<string>>}
 */
export async function remoteChoice(label, find, { fixed = [], value, searchLabel = t('Search') } = {}) {
  const [search, list] = [text(searchLabel, '', { type: 'search' }), choice(label, [])];
  const select = /** @type {HTMLSelectElement} */ (list.element.querySelector('select'));
  const offer = (/** @type {[string, string][]} */ options, chosen = select.value) => {
    select.replaceChildren(
      ...[...new Map(options)].map(([key, words]) => new Option(words, key, false, key === chosen)),
    );
    select.required = select.length === 0;
  };
  const first = [...fixed, ...(await find(''))];
  offer(first, value);
  let timer = 0;
  search.element.oninput = () => {
    const typed = search.read();
    const known = first.filter(([, words]) => hasWords(typed, words));
    offer(known, typed ? undefined : value);
    clearTimeout(timer);
    const ask = () => find(typed).then(found => typed === search.read() && offer([...known, ...found]), report);
    if (typed) timer = window.setTimeout(ask, TYPING_PAUSE);
  };
  return { element: el('div.stack', search.element, list.element), read: list.read };
}
