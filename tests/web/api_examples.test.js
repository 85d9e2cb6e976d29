// The examples of tasks in the HTTP API's reference run as they are written.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Gavel } from '../../client/js/src/gavel.js';
import { eur, inHouse, root, until } from './house.js';
import { linkIn, mailboxFor } from './mailbox.js';
import { codeOf } from './totp.js';

const page = String(readFileSync(`${root}tools/docs/reference/http-api.md`));
const blocksAfter = (/** @type {string} */ heading) => [...page.split(`# ${heading}\n`)[1].matchAll(/```bash\n(.*?)```/gs)].map(found => found[1]);
const password = 'seven green umbrellas';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  const admin = await house.client(url, 'office');
  const functions = blocksAfter('Tasks with several requests')[0].replace('http://127.0.0.1:7480', url);
  const read = (/** @type {string} */ file) => String(readFileSync(`${house.directory}/${file}`));
  writeFileSync(`${house.directory}/variables`, '');

  /**
   * Runs a block with the variables of the earlier ones. A comment in the block is the end of its output.
   * @param {string} heading @param {number} [index] @param {string} [assignment]
   */
  async function run(heading, index = 0, assignment = '') {
    const block = blocksAfter(heading)[index];
    const script = ['. ./variables', assignment, functions, block, 'echo "token=$token file=$file" > variables'].join('\n');
    const { stdout } = await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], { cwd: house.directory, env: house.env })
      .catch(error => assert.fail(`${heading}: ${error.stdout} ${error.stderr}`));
    assert.ok(stdout.trim().endsWith(block.match(/^# (.*)/m)?.[1] ?? ''), stdout);
    return stdout;
  }

  await claim('a bidder signs up, verifies an address, changes it and turns on a second factor', async () => {
    await run('Sign up');
    const link = new URL(linkIn(await nextMail('bea@example.org', /^Verify/), '/account/verify'));
    await run('Verify an e-mail address', 0, `link_token=${link.searchParams.get('token')}`);
    await run('Log in');
    await run('Change an e-mail address');
    assert.match(await run('Turn on a second factor'), /^otpauth:/);
    await run('Turn on a second factor', 1, `code=${codeOf(JSON.parse(read('totp.json')).secret)}`);
    await assert.rejects(new Gavel(url).post('/api/account/sign-in', { name: 'bea', password }), { status: 401, verdict: 'code_needed' });
  });

  await claim('an admin sets up and bills a sale, and the buyer pays for a lot and a shop item', async () => {
    await run('Set up a sale', 0, `token=${admin.token}`);
    await run('Set up a sale', 1);
    await until(async () => (await admin.get('/api/sales/spring')).views[1].state === 'open');
    const buyer = await house.client(url, 'ann', 'spring');
    await buyer.command('/api/sales/spring/lots/1/bids', { amount: eur(100) });
    await house.gavel('sale end spring --reason test');
    await run('Bill a sale');
    assert.match(read('results.csv'), /Brass lamp/);
    await run('Pay an invoice', 0, `token=${buyer.token}`);
    await until(async () => await run('Pay an invoice', 1) === '0\n');

    await admin.command('/api/shop/items', { name: 'Carriage clock', category: 'Clocks', price: eur(40), units: 1 });
    await run('Buy in the shop');
    await until(async () => await run('Buy in the shop', 1) === 'done\n');
  });
});
