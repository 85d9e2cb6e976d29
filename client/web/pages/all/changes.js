// Keeps a form from replacing a change that its user has not seen.
import { reactionTime } from './display.js';
import { t } from './words.js';

export const same = (/** @type {unknown} */ a, /** @type {unknown} */ b) => JSON.stringify(a) === JSON.stringify(b);

/**
 * Returns one form's check. It throws an error that lists other people's changes, unless the user has already read them.
 * A double click does not count as reading.
 */
export function changeWarning() {
  /** @type {string[]} */
  let shown = [];
  let shownAt = 0;
  return (/** @type {string[]} */ changes) => {
    const wereRead = changes.every(one => shown.includes(one)) && performance.now() - shownAt >= reactionTime;
    if (!changes.length || wereRead) return;
    [shown, shownAt] = [changes, performance.now()];
    throw new Error(
      [
        t('This has changed since you opened it, so nothing was saved. It now has:'),
        ...changes,
        t('To go ahead anyway, submit it again.'),
      ].join('\n'),
    );
  };
}

/**
 * Returns the check for an action that depends on a record's state. Call it with the current record.
 * @template T @param {T} seen @param {(record: T) => string} describe states what the action depends on
 */
export function stateCheck(seen, describe) {
  const [warn, before] = [changeWarning(), describe(seen)];
  return (/** @type {T} */ current) => warn(describe(current) === before ? [] : [describe(current)]);
}

/**
 * Sends a request that names what its user saw. A cluster that is still being upgraded cannot decode that field, and gets
 * the request again without it.
 * @template Seen, Reply @param {(seen?: Seen) => Promise<Reply>} send @param {Seen | undefined} seen
 */
export const withSeen = (send, seen) =>
  send(seen).catch(error => {
    // An older gateway forbids a clerk's request that it cannot decode.
    const mayBeTooNew = ['needs_upgrade', 'malformed'].includes(error.code) || error.verdict === 'forbidden';
    return mayBeTooNew ? send() : Promise.reject(error);
  });

/** Lists the labels and values of the controls in an element. @param {Element} element */
export function wordsIn(element) {
  const controls = /** @type {NodeListOf<HTMLInputElement | HTMLSelectElement>} */ (
    element.querySelectorAll(':is(input, textarea, select):not([type=search], [hidden] *)')
  );
  const parts = [...controls].map(control => {
    const label = control.closest('label');
    const value =
      control instanceof HTMLSelectElement
        ? control.selectedOptions[0]?.text
        : control.type === 'checkbox'
          ? control.checked
            ? t('Yes')
            : t('No')
          : control.value;
    return `${(label?.querySelector('span') ?? label)?.textContent}: ${value || '–'}`;
  });
  return [element.querySelector('legend')?.textContent, ...parts].filter(Boolean).join(' · ');
}

/**
 * Returns a function that combines a form's values with the current ones. Fields that the user has not edited get their
 * current values. If someone else has changed an edited field, the function fails until the user has read that change.
 * @template {Record<string, unknown>} Values
 * @param {Values} seen
 * @param {boolean | RegExp[]} [together] all fields, or those whose names match one pattern, count as one value
 * @returns {(typed: Values, current: Values, describe: (name: string) => string) => Values}
 */
export function fieldMerger(seen, together = false) {
  const warn = changeWarning();
  /** A user who returns to the first value of such a field wants that value. @type {Set<string>} */
  const contested = new Set();
  return (typed, current, describe) => {
    const changed = Object.keys(typed).filter(name => contested.has(name) || !same(typed[name], seen[name]));
    const groups = together === true ? [/./] : (together || []).filter(group => changed.some(name => group.test(name)));
    const edited = Object.keys(typed).filter(name => changed.includes(name) || groups.some(group => group.test(name)));
    const conflicts = edited.filter(
      name => name in current && !same(current[name], seen[name]) && !same(current[name], typed[name]),
    );
    for (const name of conflicts) contested.add(name);
    warn(conflicts.map(describe));
    return { ...typed, ...current, ...Object.fromEntries(edited.map(name => [name, typed[name]])) };
  };
}
