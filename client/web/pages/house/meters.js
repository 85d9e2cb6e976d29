// The meters below the ring: failovers, a bid in flight, logs, and who hears whom.
import { $, button, el, fill, percent, roundStep, set, svg } from '../all/dom.js';
import { time } from '../all/words.js';
import { phasesOf } from './story.js';

/** @import { Api } from '../all/words.js' @import { Scene } from './story.js' */

const inMs = (/** @type {number} */ ms) => `${ms.toFixed(ms < 10 ? 1 : 0)} ms`;
const lives = (/** @type {Scene} */ scene, /** @type {string} */ name) =>
  scene.nodes.some(node => node.name === name && node.alive);

/**
 * Draws an axis from 0 to `most` or beyond, and returns what makes a bar on it.
 * @param {string} id @param {number} most @param {(value: number) => string} [label]
 */
function axis(id, most, label = value => String(Number(value.toFixed(3)))) {
  const step = roundStep(most / 3);
  const steps = Math.ceil(most / step) || 1;
  fill(
    $(id),
    ...Array.from({ length: steps + 1 }, (_, i) => set(el('span', label(i * step)), { '--at': percent(i / steps) })),
  );
  return (/** @type {string} */ name, /** @type {number} */ from, to = from) =>
    set(el(name), { '--at': percent(from / steps / step), '--to': percent(to / steps / step) });
}

/**
 * @param {[string, Api['Election']][]} elections
 * @param {string} shown
 * @param {Scene} scene
 * @param {(key: string) => void} choose
 */
export function drawFailovers(elections, shown, scene, choose) {
  const bar = axis('failovers-axis', Math.max(0, ...elections.map(([, election]) => phasesOf(election)[3])));
  fill(
    $('failovers'),
    ...elections.map(([key, election]) => {
      const ends = phasesOf(election);
      return el(
        'li',
        button(
          'button.link.small',
          `${time(election.time)}, ${election.steps.some(step => step.kind === 'hand_over') ? 'leader transfer' : election.gone.join(' ') || election.steps[0].from}`,
          () => choose(key),
        ),
        el(
          'span.track',
          ...['i.see', 'i.vote', 'i', 'i.held'].map((name, i) => bar(name, ends[i - 1] ?? 0, ends[i])),
          key === shown && bar('span.needle', scene.ms ?? 0),
        ),
        el('span.fig', inMs(ends[3])),
      );
    }),
    !elections.length && el('li.quiet', 'No failovers yet.'),
  );
}

/** @param {Api['Flight'] | undefined} flight */
export function drawFlight(flight) {
  fill($('flown'), `Path of one bid${flight ? ` in ${flight.group}` : ''}, from request to response`);
  if (!flight) return void fill($('flight'), el('li.quiet', 'No bids yet.'));
  /** @type {Record<string, (node: string) => string>} */
  const words = {
    call: node => `Gateway ${node} receives it`,
    batch: () => 'The gateway sends a batch',
    order: node => `${node} assigns log index ${flight.slot}`,
    commit: () => 'A quorum has it on disk',
    answer: node => `${node} responds`,
  };
  const hops = flight.hops.filter(
    hop => hop.kind in words && hop === flight.hops.findLast(one => one.kind === hop.kind),
  );
  const bar = axis('flight-axis', hops.at(-1)?.ms ?? 0);
  fill(
    $('flight'),
    ...hops.map(({ kind, node, ms }, i) =>
      el(
        'li',
        el('span', words[kind](node)),
        el('span.track', bar(kind === 'commit' ? 'i.held' : 'i', hops[i - 1]?.ms ?? 0, ms)),
        el('span.fig', `${ms.toFixed(2)} ms`),
      ),
    ),
    set(el('li.run', el('i')), { 'aria-hidden': 'true' }),
  );
}

/** Their ends: logs are long, and differ little. @param {Scene} scene */
export function drawLogs(scene) {
  const { members } = scene.group;
  const lowest = members
    .map(({ last }) => BigInt(last))
    .reduce((a, b) => (a < b ? a : b), BigInt(members.at(0)?.last ?? 0));
  const base = lowest < 20n ? 0n : (lowest / 10n - 1n) * 10n;
  const length = (/** @type {string} */ last) => Number(BigInt(last) - base);
  const short = (/** @type {string} */ slot) => (slot.length > 8 ? `…${slot.slice(-6)}` : slot);
  const bar = axis('logs-axis', Math.max(25, ...members.map(({ last }) => length(last))), value =>
    short(String(base + BigInt(value))),
  );
  fill(
    $('logs'),
    ...members.map(({ name, last }) =>
      el(
        'li',
        el('span.fig', name),
        el('span.track', bar(lives(scene, name) ? 'i' : 'i.gone', 0, length(last))),
        el('span.fig', short(last)),
      ),
    ),
  );
}

/** @param {Scene} scene */
export function drawHearing(scene) {
  const { members } = scene.group;
  const mark = (/** @type {boolean} */ hears) =>
    svg(
      'svg',
      { viewBox: '0 0 12 12', role: 'img', 'aria-label': hears ? 'yes' : 'no' },
      hears ? svg('circle', { cx: 6, cy: 6, r: 6 }) : svg('path', { d: 'M1 6h10' }),
    );
  fill(
    $('hears'),
    el('tr', el('td'), ...members.map(({ name }) => set(el('th', name), { scope: 'col' }))),
    ...members.map(one =>
      el(
        'tr',
        set(el('th', `${one.name} receives from`), { scope: 'row' }),
        ...members.map(other =>
          el('td', one !== other && mark(lives(scene, one.name) && one.hears.includes(other.name))),
        ),
      ),
    ),
  );
}
