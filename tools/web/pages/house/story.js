// An election as scenes. This one list draws the ring, the sentence, the strip and the logs. No DOM.

/** @import { Api } from '../all/words.js' */
/**
 * @typedef {object} Scene
 * @property {string} say
 * @property {string} why
 * @property {Api['NodeSeen'][]} nodes
 * @property {Api['GroupSeen']} group
 * @property {number} [ms] since the election's first step
 * @property {Api['ElectionStep'] & {swallowed?: boolean}} [token]
 * @property {{candidate: string, promised: string[]}} [ballot] of an election by votes
 */

/** @param {Api['ElectionStep']} step @param {Api['Election']} election @returns {[string, string]} */
function wordsForToken(step, { voters, gone, steps }) {
  const { from, to, candidate, term, promised } = step;
  const count = `${promised.length} of ${voters.length}`;
  if (gone.includes(to)) return [`${candidate}’s token tries ${to}`, `${to} does not answer, so the token will go past it.`];
  if (to === candidate) return [`${candidate}’s token is home`, `It brings the promises of ${count}.`];
  if (from === candidate) return [`${from} sends a token to ${to}`, `It asks for term ${term}, and carries ${from}’s own promise.`];
  if (!promised.includes(from) || steps.find(one => one.kind === 'token' && one.from === from && one.term === term && !gone.includes(one.to)) !== step)
    return [`${from} passes ${candidate}’s token on`, `It has the promises of ${count}.`];
  return [`${from} promises to follow ${candidate}`,
    `The promise is on ${from}’s disk before the token leaves. That makes ${count}${2 * promised.length > voters.length ? ': a majority' : ''}.`];
}

/** It came to a living node, which sent it nowhere. @param {Api['ElectionStep']} token @param {Api['Election']} election */
const isSwallowed = (token, { steps, gone }) => token.to !== token.candidate && !gone.includes(token.to)
  && !steps.some(step => step.kind === 'token' && step.term === token.term
    && (step.from === token.to || (step.from === token.from && steps.indexOf(step) > steps.indexOf(token))));

/** @param {Api['ElectionStep']} step @param {Api['Election']} election @returns {[string, string] | undefined} */
function wordsForStep(step, election) {
  const { kind, from, to, term, label } = step;
  const isFirst = election.steps.find(one => one.kind === kind) === step;
  switch (kind) {
    case 'last_beat': return [election.gone.includes(from) ? `${from} falls silent` : `${from} leads no more`, 'Bids that arrive now wait at their gateways.'];
    case 'silent': return isFirst ? [`${from} misses its leader`, 'When a majority hears no leader, an election may begin.'] : undefined;
    case 'hand_over': return [`${from} hands over to ${to}`, `${to} has the whole log, and asks for promises at once.`];
    case 'token': return wordsForToken(step, election);
    case 'rejected': return [`${from} turns ${to} down`, 'It has promised a higher term.'];
    case 'answer': return [`${to} takes the log’s end from ${from}`, `${from}’s log is the newest of those that promised: ${label}.`];
    case 'ask_vote': return label.startsWith('would')
      ? [`${from} asks whether ${to} would vote for it`, 'This is a trial: nobody promises anything, so who is cut off disturbs nobody.']
      : [`${from} asks ${to} for its vote`, `It stands for term ${term}.`];
    case 'vote': return label === 'would' ? [`${from} would vote for ${to}`, `It hears no leader, and ${to}’s log is as new as its own.`]
      : label.startsWith('no') ? [`${from} says no to ${to}`, 'It still hears a leader, has promised another, or has a newer log.']
        : [`${from} votes for ${to}`, `The promise is on ${from}’s disk before the answer leaves.`];
    case 'view': return [`${from} leads`, `Its first entry says so, for term ${term}, at the same place in every log.`];
    default: return undefined;
  }
}

/** The ack that makes the majority. @param {Api['Election']} election */
function committing({ steps, voters }) {
  const own = steps.some(step => step.kind === 'ask_vote') ? 1 : 0;  // who is elected by votes sends itself none
  const acks = steps.slice(steps.findLastIndex(step => step.kind === 'view')).filter(step => step.kind === 'ack' && voters.includes(step.from));
  return acks.at(Math.floor(voters.length / 2) - own);
}

/** When the leader was missed, the next elected, its log held by a majority, and a bid answered. @param {Api['Election']} election */
export function phasesOf(election) {
  const { steps, answered } = election;
  const votes = steps.slice(0, steps.findLastIndex(step => step.kind === 'view')).filter(step => ['token', 'ask_vote', 'vote'].includes(step.kind));
  let latest = 0;
  return [votes.at(0)?.ms, votes.at(-1)?.ms, (committing(election) ?? steps.at(-1))?.ms, answered].map(ms => latest = Math.max(latest, ms ?? 0));
}

/** @param {Api['Election']} election @returns {Scene[]} */
export function scenesOf(election) {
  const { steps, before, after, gone, voters, answered } = election;
  const former = steps.find(step => step.kind === 'last_beat' || step.kind === 'hand_over')?.from;
  const nodes = election.nodes.map(({ name, alive }) => ({ name, alive: alive && !gone.includes(name) }));
  let group = { ...before, leader: '', members: voters.map(name => before.members.find(one => one.name === name) ?? { name, last: '0', hears: [] }) };
  /** @type {Scene[]} */
  const scenes = former ? [{ ...sceneOf(nodes.map(node => node.name === former ? { ...node, alive: true } : node), { ...group, leader: former }), ms: 0 }] : [];
  /** Who has voted, by term. @type {Map<string, string[]>} */
  const votes = new Map();
  for (const step of steps) {
    const { kind, ms, from, to, candidate } = step;
    const words = wordsForStep(step, election);
    if (kind === 'view') group = { ...group, leader: from };
    const isBallot = ['ask_vote', 'vote'].includes(kind) && step.term && !step.label.startsWith('would');
    if (isBallot) votes.set(step.term, [...new Set([...votes.get(step.term) ?? [], from])]);
    const ballot = isBallot ? { candidate: kind === 'vote' ? to : from, promised: votes.get(step.term) ?? [] } : undefined;
    if (words && words[0] !== scenes.at(-1)?.say) scenes.push({ say: words[0], why: words[1], ms, nodes, group, ballot, token: kind === 'token' ? step : undefined });
    if (kind === 'token' && isSwallowed(step, election)) {
      const why = steps.some(one => one.candidate === to) ? `${to} stands itself, with a token of its own.` : `${to} knows of a better candidate.`;
      scenes.push({ say: `${to} swallows ${candidate}’s token`, why, ms, nodes, group, token: { ...step, swallowed: true } });
    }
    if (step !== committing(election)) continue;
    group = { ...after, leader: group.leader };
    scenes.push({ say: `A majority holds ${group.leader}’s log`, why: 'All that was acknowledged before is in it.', ms, nodes, group });
  }
  if (answered !== null)
    scenes.push({ say: 'The next bid is answered', why: 'Whichever bids have waited are in the log, once each. If none has, this was the wait for a bidder.', ms: phasesOf(election)[3], nodes, group });
  return scenes;
}

/** Between elections. @param {Api['NodeSeen'][]} nodes @param {Api['GroupSeen']} group @returns {Scene} */
export function sceneOf(nodes, group) {
  const isAlive = (/** @type {string} */ name) => nodes.some(node => node.name === name && node.alive);
  if (!isAlive(group.leader)) return { say: `Nobody leads ${group.name}`, why: `Bids wait until ${Math.floor(group.members.length / 2) + 1} of its ${group.members.length} members hear each other.`, nodes, group: { ...group, leader: '' } };
  const how = {
    '': 'An entry', sequencer: `As its sequencer, ${group.leader} gives every entry its place. An entry`,
    rotating: 'Its members give the entries their places in turn. An entry', raft: `By Raft, ${group.leader} sends every entry to each of the others. An entry`,
  }[group.order];
  return { say: `${group.leader} leads ${group.name}`, why: `${how} is in as soon as a majority of the disks hold it.`, nodes, group };
}
