// The pages are made of elements and text nodes, never of markup in strings: what somebody typed cannot become a
// script.

/** @typedef {Node | string | number | false | null | undefined} Child */

export const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
export const input = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ ($(id));

/** @param {Child[]} children */
const nodes = children =>
  children.flatMap(child => (child instanceof Node ? [child] : child || child === 0 ? [new Text(String(child))] : []));

/**
 * @template {HTMLElement | SVGElement} E
 * @param {E} element
 * @param {Record<string, unknown>} attributes listeners as `onclick`, and variables of CSS as `--at`, too
 */
export function set(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') Object.assign(element, { [name]: value });
    else if (name.startsWith('--')) element.style.setProperty(name, String(value));
    else if (value === false || value === undefined) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
  return element;
}

/**
 * Leaves it alone if it has these children: focus stays, and a screen reader does not say it again.
 * @template {Element} E @param {E} element @param {Child[]} children
 */
export function fill(element, ...children) {
  const wanted = nodes(children);
  const same =
    wanted.length === element.childNodes.length && wanted.every((node, i) => node.isEqualNode(element.childNodes[i]));
  if (!same) element.replaceChildren(...wanted);
  return element;
}

/** @param {string} name with classes: `span.fig.small` @param {Child[]} children */
export function el(name, ...children) {
  const [tag, ...classes] = name.split('.');
  return fill(set(document.createElement(tag), { class: classes.join(' ') || undefined }), ...children);
}

/** @param {string} tag @param {Record<string, unknown>} attributes @param {Child[]} children */
export const svg = (tag, attributes, ...children) =>
  fill(set(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes), ...children);

/** @param {string} name @param {Child} label @param {() => unknown} onclick */
export const button = (name, label, onclick) => set(el(name, label), { type: 'button', onclick });

export const link = (/** @type {string} */ name, /** @type {Child} */ label, /** @type {string} */ href) =>
  set(el(name, label), { href });

/**
 * Makes `wanted` the children of the list, and moves as few as possible, so that the focused one keeps its focus.
 * @param {Element} list @param {Element[]} wanted
 */
export function arrange(list, wanted) {
  const stays = new Set(wanted);
  for (const child of [...list.children]) if (!stays.has(child)) child.remove();
  wanted.forEach((child, i) => list.children[i] === child || list.insertBefore(child, list.children[i]));
}

/**
 * Redraws without losing the focus. If the focused element goes away, its replacement or else the fallback gets the focus.
 * @param {() => void} redraw @param {(parent: HTMLElement) => HTMLElement} fallback receives the element's former parent
 */
export function keepingFocus(redraw, fallback) {
  const focused = document.activeElement;
  const parent = focused?.parentElement;
  redraw();
  const hasMoved = ![focused, document.body].includes(document.activeElement);
  if (!parent || hasMoved || focused.getClientRects().length) return;
  const replacement = [...parent.children].find(child => child !== focused && child.isEqualNode(focused));
  (replacement instanceof HTMLElement ? replacement : fallback(parent)).focus({ preventScroll: true });
}

/** @param {string} label @param {HTMLElement} control */
export const labelled = (label, control) => el('label.field', el('span.small', label), control);

/** @param {string} label @param {Record<string, unknown>} attributes */
export const field = (label, attributes) => labelled(label, set(el('input'), { required: '', ...attributes }));

/** @param {string} label @param {Record<string, unknown>} attributes */
export const checkbox = (label, attributes) =>
  el('label.check', set(el('input'), { type: 'checkbox', ...attributes }), label);

export const percent = (/** @type {number} */ share) => `${(100 * Math.max(0, Math.min(1, share))).toFixed(2)}%`;

/** 1, 2 or 5 with zeros, and no less than that: the step of a scale. */
export const roundStep = (/** @type {number} */ least) =>
  [1, 2, 5, 10].map(times => times * 10 ** Math.floor(Math.log10(least))).find(step => step >= least) || 1;
