// The parts that every screen of the back office is built from.
import { Refusal } from '../../../../client/js/src/gavel.js';
import { containsWords } from '../all/search_words.js';
import { explain, notice, untypedGavel, verdictOf } from '../all/site.js';
import { t } from '../all/words.js';
import { h as create } from './preact.js';

/** @import { Post } from '../all/api.js' */

/** @typedef {import('./preact.js').ComponentChildren} View */
/** @typedef {() => View} Draw A screen loads its data, and returns the function that draws it. */

/** page.js sets these. */
export const screen = {
  draw() {},
  /** Loads the current screen's data again. */
  async reload() {},
  /** Called when the user leaves the screen. @type {(() => unknown)[]} */
  onLeave: [],
};

/**
 * @param {string} name with classes, such as `span.fig.small`
 * @param {Record<string, unknown> | null} [props]
 * @param {View[]} children
 */
export function h(name, props, ...children) {
  const [tag, ...classes] = name.split('.');
  return create(tag, { class: classes.join(' ') || undefined, ...props }, ...children);
}

/** A task or an upload is sent once. Without a response, it may still have run. @param {unknown} error @returns {never} */
export function rethrowLost(error) {
  throw error instanceof Refusal && error.status === 0
    ? new Refusal(0, { verdict: 'unknown', message: error.message })
    : error;
}

/**
 * Runs a task of several requests, such as an import, which can take minutes.
 * @type {Post}
 */
export const runTask = (path, fields, asking) =>
  untypedGavel.post(path, fields ?? {}, 30 * 60000, asking).catch(rethrowLost);

export const report = (/** @type {unknown} */ error) => notice('out', t('Error'), explain(error));

/** Runs an action, then shows its error or the new data. @param {() => unknown} action */
export async function act(action) {
  try {
    if ((await action()) !== false) await screen.reload();
  } catch (error) {
    report(error);
  }
}

/** @param {string} label @param {() => unknown} action returns false if nothing has changed @param {string} [name] */
export const action = (label, action, name = 'button') =>
  h(name, { type: 'button', onClick: () => act(action) }, label);

/**
 * A button in a table row. Screen readers also hear which row. Its key keeps it from being reused for another row when
 * rows move.
 * @param {string} label @param {string} row @param {() => unknown} action
 */
export const rowAction = (label, row, action, key = `${label}: ${row}`) =>
  h('button.link', { key, type: 'button', 'aria-label': `${label}: ${row}`, onClick: () => act(action) }, label);

/** @param {string} title @param {View} above @param {View[]} controls */
export const heading = (title, above, ...controls) =>
  h(
    'div.spread',
    null,
    h('div', null, above && h('p.small.quiet', null, above), h('h1', { tabIndex: -1 }, title)),
    h('div.line', null, ...controls),
  );

/** @param {string} title @param {View} controls @param {View[]} content */
export const section = (title, controls, ...content) =>
  h(
    'section.stack',
    null,
    h('div.section.spread', null, h('h2', null, title), h('div.line', null, controls)),
    ...content,
  );

/** @param {'lead' | 'out' | 'watch' | 'move' | 'done'} kind @param {string} word */
export const status = (kind, word) => h(`span.st.${kind}`, null, word);

/** @param {[string, View][]} pairs */
export const facts = pairs =>
  h(
    'dl.entries',
    null,
    pairs.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, value || '–'))),
  );

/** @param {[string, View, View?][]} entries name, figure and caption */
export const figures = entries =>
  h(
    'dl.figures',
    null,
    entries.map(([name, figure, caption]) =>
      h(
        'div',
        null,
        h('dt.small', null, name),
        h('dd', null, h('span.fig', null, figure), caption && h('span.cap', null, caption)),
      ),
    ),
  );

/**
 * On a narrow screen, each row wraps, and each cell shows its column's heading from `data-label`.
 * @template Row
 * @param {string} label @param {Row[]} rows the first column names the row
 * @param {[string, (row: Row) => View, string?][]} columns heading, content and class
 * @param {{empty?: string, name?: string, props?: (row: Row) => Record<string, unknown>}} [options]
 */
export function table(
  label,
  rows,
  columns,
  { empty = t('Nothing here yet.'), name = 'table.data', props = () => ({}) } = {},
) {
  if (!rows.length) return h('p.quiet', null, empty);
  const cells = (/** @type {Row} */ row) =>
    columns.map(([title, content, kind], i) =>
      h(i ? 'td' : 'th', { class: kind, scope: i ? undefined : 'row', 'data-label': title || undefined }, content(row)),
    );
  return h(
    'div.scroll',
    { tabIndex: 0, role: 'group', 'aria-label': label },
    h(
      name,
      null,
      h(
        'thead',
        null,
        h(
          'tr',
          null,
          columns.map(([title, , kind]) =>
            h(
              'th',
              { scope: 'col', class: kind?.includes('num') ? 'num' : undefined },
              title || h('span.sr', null, t('Actions')),
            ),
          ),
        ),
      ),
      h(
        'tbody',
        null,
        rows.map(row => h('tr', props(row), cells(row))),
      ),
    ),
  );
}

/** Whether every word of the search occurs in the texts. @param {string} search @param {unknown[]} texts */
export const hasWords = (search, ...texts) => containsWords(texts.join(' '), search);

/** @param {string} label @param {string} value @param {(text: string) => void} onChange */
export const searchField = (label, value, onChange) =>
  h('input', {
    type: 'search',
    'aria-label': label,
    placeholder: label,
    value,
    onInput: (/** @type {{currentTarget: HTMLInputElement}} */ event) => onChange(event.currentTarget.value),
  });

/** Keeps a long list's search text, filter and length while its data is reloaded. */
export class ListState {
  text = '';
  filter = '';
  shown = 100;
  /** The sale whose rows the list showed last. @type {string | undefined} */
  #sale;

  /** A list that all sales share must not hide one sale's rows because of a search in another. */
  #followSale() {
    const sale = location.hash.match(/^#\/sales\/([^/]+)/)?.[1] ?? this.#sale;
    if (this.#sale && sale !== this.#sale) [this.text, this.filter] = ['', ''];
    this.#sale = sale;
  }

  /** @param {Partial<Pick<ListState, 'text' | 'filter' | 'shown'>>} change */
  set(change) {
    Object.assign(this, { shown: 100 }, change);
    screen.draw();
  }

  /** @param {unknown[]} texts */
  matches(...texts) {
    this.#followSale();
    return hasWords(this.text, ...texts);
  }

  /** @param {string} label */
  search(label) {
    this.#followSale();
    return searchField(label, this.text, text => this.set({ text }));
  }

  /**
   * Returns the filter buttons, and the rows that the chosen filter leaves.
   * @template Row @param {Row[]} rows @param {[string, (row: Row) => unknown][]} filters @returns {[View, Row[]]}
   */
  filtered(rows, filters) {
    this.#followSale();
    const chosen = filters.find(([label]) => label === this.filter) ?? filters[0];
    return [
      h(
        'div.tabs',
        { role: 'group', 'aria-label': t('Filter') },
        filters.map(([label, test]) =>
          h(
            'button',
            { type: 'button', 'aria-pressed': String(label === chosen[0]), onClick: () => this.set({ filter: label }) },
            label,
            ' ',
            h('span.fig', null, rows.filter(test).length),
          ),
        ),
      ),
      rows.filter(chosen[1]),
    ];
  }

  /** @template Row @param {Row[]} rows @param {(some: Row[]) => View} draw */
  paged(rows, draw) {
    return [
      draw(rows.slice(0, this.shown)),
      rows.length > this.shown &&
        h(
          'p',
          null,
          h(
            'button',
            { type: 'button', onClick: () => this.set({ shown: this.shown + 200 }) },
            t('Show more ({0} left)', rows.length - this.shown),
          ),
        ),
    ];
  }
}

/**
 * A built-in group exists only after its first write.
 * @template T @template {Partial<T> | null} Empty
 * @param {Promise<T>} request @param {Empty} empty has the fields that the caller reads
 */
export const orEmpty = (request, empty) =>
  request.catch(error => (verdictOf(error) === 'not_open' ? empty : Promise.reject(error)));
