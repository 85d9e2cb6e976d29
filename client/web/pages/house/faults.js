// The buttons that break nodes.
import { $, button, el, fill, input, set } from '../all/dom.js';
import { explain, gavel } from '../all/site.js';

const outcomes = {
  Kill: 'was killed. It stays down until you restart it',
  Freeze: 'is frozen for 5 seconds. Its connections stay open',
  Cut: 'is cut off. It cannot send to or receive from other nodes',
  Slow: 'is slow. Its disk writes and incoming messages are delayed by 50 ms',
  Heal: 'is no longer cut off or slow. If it was killed, it stays down until you restart it',
};

/** @param {string} name */
export function chooseNode(name) {
  input('pick').value = name;
}

/** @param {{name: string}[]} nodes */
export function drawFaults(nodes) {
  const chosen = input('pick').value;
  fill($('pick'), set(el('option', 'Select a node'), { value: '' }), ...nodes.map(({ name }) => el('option', name)));
  if (input('pick').value !== chosen && nodes.some(({ name }) => name === chosen)) chooseNode(chosen);
}

fill(
  $('do'),
  ...Object.entries(outcomes).map(([fault, outcome]) =>
    button('button', fault, async () => {
      const node = input('pick').value;
      fill(
        $('hurt'),
        node
          ? await gavel
              .post('/api/house/faults', {
                node,
                fault: /** @type {Lowercase<keyof typeof outcomes>} */ (fault.toLowerCase()),
              })
              .then(() => `${node} ${outcome}.`, explain)
          : 'Select a node first.',
      );
    }),
  ),
);
