// The cluster: as it is now, as it was at a moment, or an election in slow motion.
import { $, el, fill, input, set } from '../all/dom.js';
import { homeLink, setTitle } from '../all/frame.js';
import { logIn } from '../all/login.js';
import { complain, gavel, markReady, recognise, tellConnection, verdictOf } from '../all/site.js';
import { date, number, time } from '../all/words.js';
import { chooseNode, drawFaults } from './faults.js';
import { drawFailovers, drawFlight, drawHearing, drawLogs } from './meters.js';
import { drawRing, moveToken } from './ring.js';
import { sceneOf, scenesOf } from './story.js';

/** @import { Api, Watch } from '../../../../client/js/src/gavel.js' */

/** @returns {Promise<Watch<Api['HouseBoard']>>} */
async function open() {
  try {
    return await gavel.watch('/api/house');
  } catch (error) {
    markReady();
    if (['no_session', 'forbidden'].includes(verdictOf(error)) && (await logIn())) return open();
    complain(error);
    throw error;
  }
}

setTitle('Cluster status');
document.querySelector('header')?.prepend(homeLink());
const watch = await open();
const { board } = watch;
const { since, recorded } = board.about;
const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
const sceneLasts = 2400;

/** What is looked at. Where nothing is chosen: the latest moment, of the group that had a bid last. */
const chosen = { moment: '', group: '', election: '', step: 0, plays: false, from: 0 };
const announced = new Set(Object.keys(board.elections));
/** @type {import('./story.js').Scene[]} */
let scenes = [];

/** Of those in which a group was heard. */
const moments = () => Object.keys(board.moments).filter(key => board.moments[key].groups.length > 0);
/** One that was chosen and has gone meanwhile gives way to the oldest. */
const moment = () => board.moments[chosen.moment] ?? board.moments[moments().at(chosen.moment ? 0 : -1) ?? ''];

/** The group that had a bid last. It keeps its place until it has had none for a while, or several would take turns. */
let busiest = { name: '', time: 0 };
function group() {
  const { groups = [], time = 0 } = moment() ?? {};
  const named = (/** @type {string} */ name) => groups.find(one => one.name === name);
  if (groups.length > 0 && (groups[0].name === busiest.name || Math.abs(time - busiest.time) > 5000))
    busiest = { name: groups[0].name, time };
  return named(chosen.group) ?? named(busiest.name) ?? groups.at(0);
}
/** Up to that moment, the latest first. */
const elections = () =>
  Object.entries(board.elections)
    .filter(([, election]) => !chosen.moment || election.time <= moment().time)
    .reverse();
const hadLeader = (/** @type {Api['Election']} */ { before, gone, steps }) =>
  Boolean(before.leader) || gone.length > 0 || ['last_beat', 'hand_over'].includes(steps[0].kind);
/** The election that the buttons are for. */
const offered = () =>
  chosen.election ||
  ((elections().find(([, one]) => one.after.name === group()?.name) ?? elections().at(0))?.[0] ?? '');

/** @param {Partial<typeof chosen>} what */
function choose(what) {
  Object.assign(chosen, what, { from: performance.now() });
  draw();
}

/** @param {number} step @param {boolean} [plays] */
const goTo = (step, plays = false) =>
  choose({ election: offered(), step: (step + scenes.length) % scenes.length, plays });
const replay = (/** @type {string} */ election) => choose({ election, step: 0, plays: !still });

function drawAccount() {
  const at = moment();
  const keys = moments();
  fill(
    $('about'),
    chosen.election
      ? 'Slow-motion replay'
      : recorded
        ? `Recording from ${date(at.time)}`
        : `Monitoring since ${date(since)}`,
  );
  fill($('clock'), time(board.elections[chosen.election]?.time ?? at.time));
  for (const count of /** @type {const} */ (['lost', 'doubled', 'acknowledged', 'violations', 'missed']))
    fill($(count), number(at[count])).parentElement?.toggleAttribute(
      'hidden',
      !at[count] && ['violations', 'missed'].includes(count),
    );
  $('verdict').classList.toggle('bad', at.lost + at.doubled + at.violations > 0);
  fill(
    $('group'),
    ...at.groups
      .map(({ name }) => name)
      .sort()
      .map(name => el('option', name)),
  );
  set(input('time'), { min: keys[0], max: keys.at(-1), 'aria-valuetext': time(at.time) }).value =
    chosen.moment || (keys.at(-1) ?? '');
  set(fill($('now'), recorded ? 'Go to end' : 'Now'), { 'aria-pressed': String(!chosen.moment && !chosen.election) });
}

function drawSteps() {
  $('move').hidden = $('story').hidden = !scenes.length;
  fill($('pause'), chosen.plays ? 'Pause' : chosen.election ? 'Play' : 'Replay');
  set(input('at'), { max: scenes.length - 1, 'aria-valuetext': scenes[chosen.step]?.say }).value = String(chosen.step);
  $('list').querySelector('[aria-current]')?.removeAttribute('aria-current');
  fill(
    $('list'),
    ...scenes.map(({ ms = 0, say }, i) =>
      el('li', set(el('button', el('span.fig', `${ms.toFixed(1)} ms`), say), { onclick: () => goTo(i) })),
    ),
  );
  if (chosen.election) $('list').querySelectorAll('button')[chosen.step].setAttribute('aria-current', 'step');
}

function draw() {
  const looked = group();
  if (!looked) return void fill($('about'), 'Waiting for the first message from a node…');
  if (!board.elections[chosen.election]) Object.assign(chosen, { election: '', step: 0, plays: false });
  scenes = offered() ? scenesOf(board.elections[offered()]) : [];
  const scene = chosen.election ? scenes[chosen.step] : sceneOf(moment().nodes, looked);
  document.querySelector('main')?.removeAttribute('hidden');
  set($('tell'), { 'aria-live': chosen.plays ? 'off' : 'polite' });
  fill($('say'), scene.say);
  fill($('why'), chosen.election && el('b', 'Replay. '), scene.why);
  drawAccount();
  if (document.activeElement !== $('group')) input('group').value = scene.group.name;
  drawSteps();
  drawRing(scene, chosen.election || chosen.moment ? {} : board.hurt, chooseNode);
  if (!chosen.plays) moveToken(scene, 0.6);
  drawFaults(scene.nodes);
  const failovers = elections().filter(([, one]) => one.after.name === scene.group.name && hadLeader(one));
  drawFailovers(failovers.slice(0, 12), chosen.election, scene, key => {
    replay(key);
    $('tell').scrollIntoView({ block: 'nearest' });
  });
  drawFlight(board.flight);
  drawLogs(scene);
  drawHearing(scene);
}

/** At its end an election gives way to the moment. @param {number} now */
function animate(now) {
  requestAnimationFrame(animate);
  if (!chosen.plays) return;
  const progress = (now - chosen.from) / sceneLasts;
  if (progress < 1) moveToken(scenes[chosen.step], still ? 0.6 : Math.max(0, progress));
  else if (chosen.step + 1 < scenes.length) goTo(chosen.step + 1, true);
  else choose({ election: '' });
}

watch.onconnection = tellConnection;
watch.onchange = (/** @type {Api['HouseBoard']} */ changes) => {
  if (board.about.since !== since) return location.reload(); // another server has seen other things
  for (const [key, election] of Object.entries(changes.elections ?? {})) {
    if (
      !announced.has(key) &&
      hadLeader(election) &&
      !chosen.election &&
      !chosen.moment &&
      election.after.name === group()?.name
    )
      replay(key);
    announced.add(key);
  }
  draw();
};
$('pause').onclick = () => goTo(chosen.step, !chosen.plays);
$('step').onclick = () => goTo(chosen.step + 1);
$('back').onclick = () => goTo(chosen.step - 1);
$('at').oninput = () => goTo(Number(input('at').value));
$('time').oninput = () => choose({ moment: input('time').value, election: '' });
$('group').onchange = () => choose({ group: input('group').value, election: '' });
$('now').onclick = () => choose({ moment: '', election: '' });
$('do').onclick = $('now').onclick;
$('faults').hidden = !board.about.takes_faults;
const wide = matchMedia('(min-width: 900px)');
const unfold = () => $('story').toggleAttribute('open', wide.matches);
wide.onchange = unfold;
unfold();
draw();
requestAnimationFrame(animate);
if (recorded) markReady();
else void recognise();
