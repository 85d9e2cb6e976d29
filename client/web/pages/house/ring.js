// The ring in the order of the uids, and the token on its way.
import { $, fill, set, svg } from '../all/dom.js';

/** @import { Scene } from './story.js' */

const [outer, inner] = [205, 112];

/** @param {number} share of the way round @param {number} radius */
const spot = (share, radius) =>
  [Math.sin(2 * Math.PI * share) * radius, -Math.cos(2 * Math.PI * share) * radius].map(value =>
    Number(value.toFixed(3)),
  );

/** Its class, and its word. @param {Scene['nodes'][0]} node @param {Scene} scene @param {string} [hurt] */
function roleOf({ name, alive }, { group, token, ballot = token }, hurt) {
  if (!alive) return ['dead', 'down'];
  if (name === group.leader) return ['leads', hurt ? `leader, ${hurt}` : 'leader'];
  if (hurt) return ['hurt', hurt];
  if (token?.swallowed) return name === token.to ? ['runs', 'drops token'] : ['', ''];
  if (name === ballot?.candidate) return ['runs', 'candidate'];
  if (ballot?.promised.includes(name)) return ['gave', 'voted'];
  return group.members.some(member => member.name === name) ? ['', ''] : ['free', 'not a member'];
}

/** @param {Scene} scene @param {Record<string, string>} hurt @param {(name: string) => void} choose */
export function drawRing(scene, hurt, choose) {
  const {
    nodes,
    token,
    ballot = token,
    group: { members },
    ms,
  } = scene;
  fill(
    $('nodes'),
    ...nodes.map((node, i) => {
      const [role, word] = roleOf(node, scene, hurt[node.name]);
      const [x, y] = spot(i / nodes.length, outer);
      const fits = node.name.length > 4 ? { textLength: 66, lengthAdjust: 'spacingAndGlyphs' } : {};
      return svg(
        'g',
        {
          class: `node ${role}`,
          transform: `translate(${x} ${y}) scale(${Math.min(1, 12 / nodes.length)})`,
          onclick: () => choose(node.name),
        },
        svg('circle', { r: 37 }),
        svg('text', { class: 'id fig', y: 10, ...fits }, node.name),
        svg('text', { class: 'is', y: y < -150 ? -50 : 62 }, word),
      );
    }),
  );
  fill($('ms'), ms === undefined ? nodes.filter(node => node.alive).length : ms.toFixed(ms < 100 ? 1 : 0));
  fill($('unit'), ms === undefined ? `of ${nodes.length} nodes up` : 'ms');
  fill($('sum'), ballot && !token?.swallowed && `${ballot.promised.length} of ${members.length} votes`);
  const width = Math.max(84, 15 * members.length + 8, 12 * (token?.term.length ?? 0));
  fill(
    $('token'),
    ...(token
      ? [
          svg('rect', { x: -width / 2, y: -25, width, height: 50, rx: 2 }),
          svg('text', { class: 'fig' }, token.term),
          ...members.map(({ name }, i) =>
            svg('circle', {
              class: token.promised.includes(name) ? 'pip on' : 'pip',
              r: 5,
              cx: 15 * i - 7.5 * (members.length - 1),
              cy: 14,
            }),
          ),
        ]
      : []),
  );
}

/** @param {Scene} scene @param {number} progress of the scene, from 0 to 1; at 0.6 the token has arrived */
export function moveToken({ nodes, token }, progress) {
  if (!token) return void set($('trail'), { d: '' });
  const place = (/** @type {string} */ name) => nodes.findIndex(node => node.name === name) / nodes.length;
  const between = (/** @type {string} */ a, /** @type {string} */ b) => (place(b) - place(a) + 1) % 1;
  const gone = token.swallowed ? 1 : Math.min(1, progress / 0.55);
  const eaten = token.swallowed ? Math.max(0, Math.min(1, (progress - 0.6) / 0.25)) : 0;
  const start = place(token.candidate);
  const way = Math.min(
    0.999,
    between(token.candidate, token.from) + between(token.from, token.to) * gone * gone * (3 - 2 * gone),
  );
  set($('trail'), {
    d: `M${spot(start, inner)}A${inner} ${inner} 0 ${way > 0.5 ? 1 : 0} 1 ${spot(start + way, inner)}`,
  });
  set($('token'), {
    transform: `translate(${spot(start + way, inner + (outer - inner) * eaten)}) scale(${1 - 0.95 * eaten})`,
  });
}
