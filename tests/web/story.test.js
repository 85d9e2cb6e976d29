// The steps of an election become the sentences that tell it.
import assert from 'node:assert/strict';
import { phasesOf, sceneOf, scenesOf } from '../../client/web/pages/house/story.js';

const voters = ['n1', 'n2', 'n3'];
const group = { name: 'winter', leader: 'n3', order: 'sequencer', members: voters.map(name => ({ name, last: '7', hears: [] })) };
const steps = [['last_beat', 'n3'], ['silent', 'n1'], ['silent', 'n2'], ['token', 'n1', 'n2', 'n1'], ['token', 'n2', 'n3', 'n2'], ['token', 'n2', 'n1', 'n2'],
  ['token', 'n1', 'n2', 'n2', 'n1'], ['answer', 'n1', 'n2'], ['view', 'n2'], ['ack', 'n2'], ['ack', 'n1'],
].map(([kind, from, to = '', ...promised], ms) => ({ kind, ms, from, to, promised, candidate: promised[0], term: `2.${promised[0]}`, label: '' }));
const election = { nodes: voters.map(name => ({ name, alive: true })), voters, gone: ['n3'], before: group, after: group, steps, answered: 15 };

const scenes = scenesOf(election);
assert.deepEqual(scenes.map(scene => scene.say), ['n3 is the leader of winter', 'n3 stops responding', 'n1 detects the missing heartbeats', 'n1 sends a token to n2',
  'n2 drops n1’s token', 'n2’s token is sent to n3', 'n2 sends a token to n1', 'n2’s token returns', 'n2 fetches the latest entries from n1', 'n2 becomes the leader',
  'A quorum has n2’s log', 'The next bid is acknowledged']);
assert.deepEqual([0, 1, 9].map(i => [scenes[i].group.leader, scenes[i].nodes[2].alive]), [['n3', true], ['', false], ['n2', false]]);
assert.deepEqual(phasesOf(election), [3, 6, 10, 15]);

const votes = [['last_beat', 'n3'], ['ask_vote', 'n2', 'n1', 'requests a pre-vote for 2.n2'], ['vote', 'n1', 'n2', 'grants a pre-vote'], ['ask_vote', 'n2', 'n1', 'requests a vote for 2.n2', '2.n2'],
  ['vote', 'n1', 'n2', 'votes for 2.n2', '2.n2'], ['view', 'n2']].map(([kind, from, to = '', label = '', term = ''], ms) => ({ kind, ms, from, to, label, term }));
assert.deepEqual(scenesOf({ ...election, steps: votes, answered: null }).slice(2).map(({ say, ballot }) => [say, ballot?.promised.length]),
  [['n2 requests a pre-vote from n1', undefined], ['n1 grants n2 a pre-vote', undefined], ['n2 requests a vote from n1', 1], ['n1 votes for n2', 2], ['n2 becomes the leader', undefined]]);
assert.match(sceneOf(election.nodes, { ...group, order: 'rotating' }).why, /take turns/);
assert.match(sceneOf(election.nodes, { ...group, leader: '' }).why, /2 of its 3 replicas/);
