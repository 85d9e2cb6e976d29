// A house of real processes for one file of tests: nodes, a payment service, web servers, and the command `gavel`.
import { execFile, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Gavel } from '../../client/js/src/gavel.js';
import { ownPorts } from './ports.js';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const programs = process.env.GAVEL_BIN ?? `${root}build/bin`;
export const patience = Number(process.env.PATIENCE ?? 120000);
export const password = 'correct horse battery';
export const eur = (/** @type {number} */ euros) => ({ minor: 100 * euros, currency: 'EUR' });

const firstNames = ['Zoë', 'Seán', 'José', 'Renée', 'Jürgen', 'Åsa', 'Mei', 'Łucja', 'Noor', 'Chloé'];
const lastNames = ['O’Brien', 'Müller', 'García', "D'Arcy", 'Nguyễn', 'Smith-Jones', 'Søndergaard', 'Weiß', 'Okafor', 'Dvořák', 'van der Meer'];
/**
 * A guest list as houses have them. It is longer than a page of the back office, and its last ten guests are namesakes of the first ten.
 * The paddles start above the cluster's first page of numbers, and have gaps, the last of which spans several pages.
 */
export const guests = Array.from({ length: 120 }, (_, i) =>
  ({ name: `${firstNames[i % 10]} ${lastNames[i % 11]}`, email: `guest${i + 1}@guests.example`, paddle: i < 119 ? 301 + 3 * i : 1501 }));

// tools/cluster/corruption_reports.py has the same pattern.
const corruptionReport = /: diverged: |"kind":"diverged"|\[(replica_corrupt|corruption_repaired)\]|corrupt at offset|was corrupt and/;

/** Its first true value. @template T @param {() => T} condition @returns {Promise<Awaited<T>>} */
export async function until(condition) {
  let cause;
  for (const start = Date.now(); Date.now() < start + patience; await sleep(Math.min(30 + (Date.now() - start) / 4, 500))) {
    const value = await Promise.resolve().then(condition).catch(error => void (cause = error));
    if (value) return value;
  }
  throw new Error(`waited in vain for ${condition}: ${cause}`);
}

/** Returns a loopback address that no other test uses. */
export const freeAddress = async () => `127.0.0.1:${await ownPorts()}`;

/** They prevent unplanned elections among unoptimized nodes. tests/cluster/patient_cluster.py has the same options. */
export const slowHeartbeats = () => readFileSync(`${programs}/gavel-node`).includes('+quick') ? ['--heartbeat', '200', '--suspect', '1500'] : [];

const [portsPerNode, mostNodes] = [6, 7];
const beaconPort = await ownPorts();

export class House {
  directory = mkdtempSync(`${tmpdir()}/gavel-web-test-`);
  env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => name.endsWith('SAN_OPTIONS'))),
    PATH: process.env.PATH, HOME: this.directory,
    GAVEL_CLUSTER: `web-${randomInt(1e9)}`, GAVEL_BEACON_PORT: beaconPort,
  };
  /** @type {Record<string, import('node:child_process').ChildProcess>} */
  nodes = {};
  /** @type {(() => unknown)[]} */
  atEnd = [];
  /** Every process that was started, including those that have exited. @type {import('node:child_process').ChildProcess[]} */
  started = [];

  /** Its account `office` has the role house. @param {{nodes?: number, keyed?: boolean, nodeOptions?: string[], paymentOptions?: string[], withAdmin?: boolean}} options */
  async open({ nodes = 3, keyed = true, nodeOptions = [], paymentOptions = [], withAdmin = true } = {}) {
    this.nodePorts = await ownPorts(portsPerNode * mostNodes);
    if (keyed) await this.gavel('cluster keygen house.key --operator ops.key --web web.key --payment pay.key');
    this.key = (file, option = '--key') => keyed ? [option, file] : [];
    this.payment = this.start('gavel-payment', '--data-dir', 'pay', '--listen', await freeAddress(), '--approve', '100', ...this.key('pay.key'),
      ...paymentOptions);
    this.paymentAddress = (await this.card('pay/payment.json')).endpoint.slice('tcp://'.length);
    for (let n = 1; n <= nodes; ++n) {
      this.startNode(n, ...n === 1 ? ['--bootstrap', '--allow-any-name'] : [], ...nodeOptions);
      await this.card(`n${n}/node.json`);
    }
    await this.allVoteIn('directory');
    if (!withAdmin) return this;
    await this.gavel('account add office --role house');
    await this.allVoteIn('shop/customers');
    return this;
  }

  /** @param {number} n @param {string[]} options */
  startNode(n, ...options) {
    this.nodes[`n${n}`] = this.start('gavel-node', '--data-dir', `n${n}`, '--name', `n${n}`, '--priority', n, '--payment', this.paymentAddress,
      '--listen', `127.0.0.1:${this.nodePorts + portsPerNode * (n - 1)}`, '--hold-down', '600000', '--allow-faults', ...this.key('house.key'), ...options);
  }

  /** @param {string} group */
  allVoteIn(group) {
    return until(async () => (await this.gavel(`cluster ring ${group}`))[0].ring.length === Object.keys(this.nodes).length);
  }

  /** @param {string} group @returns {Promise<string>} */
  leaderOf(group) {
    return until(async () => (await this.gavel(`cluster ring ${group}`))[0].leader);
  }

  /** @param {string} file */
  card(file) {
    return until(() => JSON.parse(readFileSync(`${this.directory}/${file}`)));
  }

  /** It dies with this process; `said` is what it has printed. @param {string} program @param {unknown[]} words */
  start(program, ...words) {
    const path = program.startsWith('gavel') ? `${programs}/${program}` : program;
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', path, ...words], { cwd: this.directory, env: this.env, stdio: ['ignore', 'pipe', 'pipe'] });
    child.said = '';
    this.started.push(child);
    for (const stream of [child.stdout, child.stderr]) stream.on('data', text => child.said += text);
    child.on('close', (_, signal) => signal && signal !== 'SIGKILL' && console.error(`${program} died of ${signal}: ${child.said}`));
    this.atEnd.push(() => child.kill('SIGKILL'));
    return child;
  }

  /** As an operator. @param {string} line @param {string[]} words those with spaces */
  async gavel(line, ...words) {
    const run = promisify(execFile)(`${programs}/gavel`, ['-o', 'json', '--timeout', `${patience}ms`, ...this.key?.('ops.key') ?? [], ...line.split(' '), ...words],
      { cwd: this.directory, env: this.env, maxBuffer: 64 << 20 });
    run.child.stdin.on('error', () => {}).end(`${password}\n`);
    return JSON.parse((await run).stdout);
  }

  /** The text that a command prints, with its warnings. @param {string} line */
  async outputOf(line) {
    const { stdout, stderr } = await promisify(execFile)(`${programs}/gavel`, ['--timeout', `${patience}ms`, ...line.split(' ')],
      { cwd: this.directory, env: this.env });
    return stdout + stderr;
  }

  /** With $PAGES, a directory, the server reads the pages from there, so that a change needs no build. @param {string[]} options */
  async web(...options) {
    const server = this.start('gavel-web', ...options.includes('--listen') ? [] : ['--listen', '127.0.0.1:0'],
      ...this.key('web.key'), ...this.key('ops.key', '--operator-key'), ...process.env.PAGES ? ['--pages', process.env.PAGES] : [], ...options);
    server.url = await until(() => server.said.match(/serves (https?:\/\/[^\s/]+)/)?.[1]);
    return server;
  }

  /** Adds a sale in which the `guests` have their paddles. @param {string} id @param {number} lots @param {string[]} terms */
  async sale(id, lots, ...terms) {
    await this.saleWithoutGuests(id, lots, ...terms);
    await this.registerGuests(id);
  }

  /** In a further sale, the guests keep their records. @param {string} sale */
  registerGuests(sale) {
    writeFileSync(`${this.directory}/guest-list.csv`, ['name,email,paddle', ...guests.map(one => `${one.name},${one.email},${one.paddle}`)].join('\n'));
    return this.gavel(`person import guest-list.csv --sale ${sale} --yes`);
  }

  /** Its lots start at 100 euros, and rise by 10. @param {string} id @param {number} lots @param {string[]} terms */
  async saleWithoutGuests(id, lots, ...terms) {
    const things = ['marine chronometer', 'compass in gimbals', 'banjo barometer', 'sextant with vernier', 'telescope', 'terrestrial globe', 'assay balance'];
    const kinds = ['Two-day', 'Brass', 'Mahogany', 'Victorian', 'Small'];
    writeFileSync(`${this.directory}/lots.csv`, ['lot;title;start;estimate;description', ...Array.from({ length: lots }, (_, i) =>
      `${i + 1};${kinds[i % 5]} ${things[i % 7]}, about ${1780 + i * 37 % 131};100;${200 + i * 10}-${300 + i * 20};With its key and a certificate.`)].join('\n'));
    await this.gavel(`sale add ${id} --steps 10`, 'Winter sale', ...terms);
    await this.gavel(`sale import ${id} lots.csv`);
  }

  /** Logged in, and registered for the sale. @param {string | string[]} servers @param {string} name @param {string} [sale] */
  async client(servers, name, sale) {
    const gavel = new Gavel(servers, { ordered: true });
    await gavel.post('/api/account/create', { name, password }).catch(error => error.verdict === 'name_taken' || Promise.reject(error));
    await gavel.logIn(name, password);
    if (sale) await gavel.command(`/api/sales/${sale}/register`, { revision: (await gavel.get(`/api/sales/${sale}`)).sale.revision });
    return gavel;
  }

  /** Stops all processes, and throws if a node has reported corruption. */
  async close() {
    for (const end of this.atEnd.reverse()) await end();
    await sleep(100);
    rmSync(this.directory, { recursive: true, maxRetries: 5 });
    const report = this.started.flatMap(child => child.said.split('\n')).find(line => corruptionReport.test(line));
    if (report) throw new Error(`unexpected report of corruption: ${report}`);
  }
}

/** Runs the claims one after the other in one house. @param {object} options @param {(house: House, claim: Function) => Promise<void>} claims */
export const inHouse = (options, claims) => test('in a house', async t => {
  const house = new House();
  try {
    // Node prints the errors last, so a test that ctest stops at its time limit would show none.
    await claims(await house.open(options), (name, claim) => t.test(name, async context => {
      try {
        await claim(context);
      } catch (error) {
        console.error(error);
        throw error;
      }
    }));
  } finally {
    await house.close();
  }
});
