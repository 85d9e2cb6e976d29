// The buttons that break nodes.
import { $, button, el, fill, input, set } from '../all/dom.js';
import { explain, gavel } from '../all/site.js';

const outcomes = {
  Kill: 'is killed: its process has ended, until somebody starts it again',
  Freeze: 'stands still for 5 s, and its connections stay',
  Cut: 'is cut off: it hears no node, and none hears it',
  Slow: 'is slow: its disk, and what it hears, take 50 ms longer',
  Heal: 'is neither cut off nor slow any more',
};

/** @param {string} name */
export function chooseNode(name) {
  input(`pick-${name}`).checked = true;
}

/** @param {{name: string}[]} nodes */
export function drawFaults(nodes) {
  fill($('pick'), ...nodes.map(({ name }) => el('label.fig', set(el('input'), { type: 'radio', name: 'node', value: name, id: `pick-${name}` }), name)));
}

fill($('do'), ...Object.entries(outcomes).map(([fault, outcome]) => button('button', fault, async () => {
  const node = $('pick').querySelector(':checked')?.getAttribute('value');
  fill($('hurt'), node ? await gavel.post('/api/house/faults', { node, fault: fault.toLowerCase() }).then(() => `${node} ${outcome}.`, explain)
    : 'Choose a node first.');
})));
