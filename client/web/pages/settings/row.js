// One row of the account's settings.
import { el } from '../all/dom.js';

/** @import { Child } from '../all/dom.js' */

/** @param {Child} title @param {Child} about @param {Child} action */
export const rowOf = (title, about, action) => el('li.row', el('div', el('p', title), el('p.cap', about)), action);
