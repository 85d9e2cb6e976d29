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
  if (gone.includes(to))
    return [`${candidate}’s token is sent to ${to}`, `${to} does not respond, so the token skips it.`];
  if (to === candidate) return [`${candidate}’s token returns`, `The token has collected ${count} votes.`];
  if (from === candidate)
    return [
      `${from} sends a token to ${to}`,
      `${from} is a candidate for term ${term}. The token carries its own vote.`,
    ];
  if (
    !promised.includes(from) ||
    steps.find(one => one.kind === 'token' && one.from === from && one.term === term && !gone.includes(one.to)) !== step
  )
    return [`${from} forwards ${candidate}’s token`, `The token has ${count} votes.`];
  return [
    `${from} votes for ${candidate}`,
    `${from} writes its vote to disk, then forwards the token. The token has ${count} votes${2 * promised.length > voters.length ? ', which is a quorum' : ''}.`,
  ];
}

/**
 * It came to a living node, which sent it nowhere.
 * @param {Api['ElectionStep']} token
 * @param {Api['Election']} election
 */
const isSwallowed = (token, { steps, gone }) =>
  token.to !== token.candidate &&
  !gone.includes(token.to) &&
  !steps.some(
    step =>
      step.kind === 'token' &&
      step.term === token.term &&
      (step.from === token.to || (step.from === token.from && steps.indexOf(step) > steps.indexOf(token))),
  );

/** @param {Api['ElectionStep']} step @param {Api['Election']} election @returns {[string, string] | undefined} */
function wordsForStep(step, election) {
  const { kind, from, to, term, label } = step;
  const isFirst = election.steps.find(one => one.kind === kind) === step;
  switch (kind) {
    case 'last_beat':
      return [
        election.gone.includes(from) ? `${from} stops responding` : `${from} steps down`,
        'New bids wait at their gateways until there is a leader.',
      ];
    case 'silent':
      return isFirst
        ? [
            `${from} detects the missing heartbeats`,
            'An election can start once a quorum has lost contact with the leader.',
          ]
        : undefined;
    case 'hand_over':
      return [`${from} transfers leadership to ${to}`, `${to} has the complete log and requests votes immediately.`];
    case 'token':
      return wordsForToken(step, election);
    case 'rejected':
      return [`${from} rejects ${to}`, `${from} has already voted in a higher term.`];
    case 'answer':
      return [
        `${to} fetches the latest entries from ${from}`,
        `${from} has the most recent log among the voters: ${label}.`,
      ];
    case 'ask_vote':
      return label.includes('pre-vote')
        ? [
            `${from} requests a pre-vote from ${to}`,
            'A pre-vote does not change the term, so an isolated node cannot disrupt the group.',
          ]
        : [`${from} requests a vote from ${to}`, `${from} is a candidate for term ${term}.`];
    case 'vote':
      return label.includes('pre-vote')
        ? [`${from} grants ${to} a pre-vote`, `${from} has no leader, and ${to}’s log is up to date.`]
        : label.startsWith('refuses')
          ? [
              `${from} refuses to vote for ${to}`,
              `${from} still has a leader, has voted for another node, or has a newer log.`,
            ]
          : [`${from} votes for ${to}`, `${from} writes its vote to disk before it responds.`];
    case 'view':
      return [`${from} becomes the leader`, `Its first entry starts term ${term} at the same index in every log.`];
    default:
      return undefined;
  }
}

/** The ack that makes the majority. @param {Api['Election']} election */
function committing({ steps, voters }) {
  const own = steps.some(step => step.kind === 'ask_vote') ? 1 : 0; // who is elected by votes sends itself none
  const acks = steps
    .slice(steps.findLastIndex(step => step.kind === 'view'))
    .filter(step => step.kind === 'ack' && voters.includes(step.from));
  return acks.at(Math.floor(voters.length / 2) - own);
}

/**
 * When the leader was missed, the next elected, its log held by a majority, and a bid answered.
 * @param {Api['Election']} election
 */
export function phasesOf(election) {
  const { steps, answered } = election;
  const votes = steps
    .slice(
      0,
      steps.findLastIndex(step => step.kind === 'view'),
    )
    .filter(step => ['token', 'ask_vote', 'vote'].includes(step.kind));
  let latest = 0;
  return [votes.at(0)?.ms, votes.at(-1)?.ms, (committing(election) ?? steps.at(-1))?.ms, answered].map(
    ms => (latest = Math.max(latest, ms ?? 0)),
  );
}

/** @param {Api['Election']} election @returns {Scene[]} */
export function scenesOf(election) {
  const { steps, before, after, gone, voters, answered } = election;
  const former = steps.find(step => step.kind === 'last_beat' || step.kind === 'hand_over')?.from;
  const nodes = election.nodes.map(({ name, alive }) => ({ name, alive: alive && !gone.includes(name) }));
  let group = {
    ...before,
    leader: '',
    members: voters.map(name => before.members.find(one => one.name === name) ?? { name, last: '0', hears: [] }),
  };
  /** @type {Scene[]} */
  const scenes = former
    ? [
        {
          ...sceneOf(
            nodes.map(node => (node.name === former ? { ...node, alive: true } : node)),
            { ...group, leader: former },
          ),
          ms: 0,
        },
      ]
    : [];
  /** Who has voted, by term. @type {Map<string, string[]>} */
  const votes = new Map();
  for (const step of steps) {
    const { kind, ms, from, to, candidate } = step;
    const words = wordsForStep(step, election);
    if (kind === 'view') group = { ...group, leader: from };
    const isBallot = ['ask_vote', 'vote'].includes(kind) && step.term && !step.label.includes('pre-vote');
    if (isBallot) votes.set(step.term, [...new Set([...(votes.get(step.term) ?? []), from])]);
    const ballot = isBallot
      ? { candidate: kind === 'vote' ? to : from, promised: votes.get(step.term) ?? [] }
      : undefined;
    if (words && words[0] !== scenes.at(-1)?.say)
      scenes.push({
        say: words[0],
        why: words[1],
        ms,
        nodes,
        group,
        ballot,
        token: kind === 'token' ? step : undefined,
      });
    if (kind === 'token' && isSwallowed(step, election)) {
      const why = steps.some(one => one.candidate === to)
        ? `${to} is also a candidate and sends its own token.`
        : `${to} knows of a better candidate.`;
      scenes.push({
        say: `${to} drops ${candidate}’s token`,
        why,
        ms,
        nodes,
        group,
        token: { ...step, swallowed: true },
      });
    }
    if (step !== committing(election)) continue;
    group = { ...after, leader: group.leader };
    scenes.push({
      say: `A quorum has ${group.leader}’s log`,
      why: 'The log contains every acknowledged bid.',
      ms,
      nodes,
      group,
    });
  }
  if (answered !== null)
    scenes.push({
      say: 'The next bid is acknowledged',
      why: 'Each waiting bid is now in the log exactly once. If no bid was waiting, this time includes the wait for a bidder.',
      ms: phasesOf(election)[3],
      nodes,
      group,
    });
  return scenes;
}

/** Between elections. @param {Api['NodeSeen'][]} nodes @param {Api['GroupSeen']} group @returns {Scene} */
export function sceneOf(nodes, group) {
  const isAlive = (/** @type {string} */ name) => nodes.some(node => node.name === name && node.alive);
  if (!isAlive(group.leader))
    return {
      say: `${group.name} has no leader`,
      why: `Bids wait for a quorum: ${Math.floor(group.members.length / 2) + 1} of its ${group.members.length} replicas must be able to reach each other.`,
      nodes,
      group: { ...group, leader: '' },
    };
  const how = {
    '': 'An entry',
    sequencer: `${group.leader} is the sequencer and assigns each entry its log index. An entry`,
    rotating: 'The replicas take turns to assign log indexes. An entry',
    raft: `${group.leader} uses Raft to send each entry to every follower. An entry`,
  }[group.order];
  return {
    say: `${group.leader} is the leader of ${group.name}`,
    why: `${how} is committed once a quorum has it on disk.`,
    nodes,
    group,
  };
}
