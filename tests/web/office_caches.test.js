// The office's caches follow changes and restores, and long reports do not make a cashier wait.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { freeAddress, inHouse, patience, programs, until } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 1, '--currency', 'CHF');
  await house.gavel('person add --name Müller');
  await house.gavel('sale register winter --person 1');
  writeFileSync(`${house.directory}/results.csv`, 'lot,paddle,price\n1,1,100\n');
  await house.gavel('sale import-results winter results.csv --reason Sheets --yes');
  await house.gavel('sale bill winter');
  await house.gavel('account add cleo --role cashier');

  // The server starts the renderer beside it, which waits while the file `hold` exists.
  copyFileSync(`${programs}/gavel-web`, `${house.directory}/gavel-web`);
  writeFileSync(`${house.directory}/gavel-pdf`, `#!/bin/sh
touch "${house.directory}/renderer-$$"
while [ -e "${house.directory}/hold" ]; do sleep 0.1; done
exec "${programs}/gavel-pdf" "$@"
`, { mode: 0o755 });
  const address = await freeAddress();
  house.start(`${house.directory}/gavel-web`, '--listen', address, ...house.key('web.key'));
  const url = `http://${address}`;
  await until(() => fetch(`${url}/api/sales`).then(response => response.ok));
  const [admin, cashier] = [await house.client(url, 'office'), await house.client(url, 'cleo')];
  const found = async q => (await cashier.get('/api/people/search', { q })).people.map(one => one.details.name);

  await claim('a cashier is served while reports fill their workers and their queue', async () => {
    writeFileSync(`${house.directory}/hold`, '');
    const statusOf = async (who, path) =>
      (await fetch(url + path, { headers: { authorization: `Bearer ${who.token}` }, signal: AbortSignal.timeout(4 * patience) })).status;
    const reports = Array.from({ length: 17 }, () => statusOf(admin, '/api/ledger/reports/tax/file?format=pdf'));
    assert.equal(await Promise.race(reports), 429);
    await until(() => readdirSync(house.directory).filter(name => name.startsWith('renderer-')).length >= 2);
    const statuses = [await statusOf(cashier, '/api/sales/winter/cashier/1'), await statusOf(admin, '/api/ledger/uninvoiced?sale=winter')];
    rmSync(`${house.directory}/hold`);
    assert.equal((await Promise.all(reports)).filter(one => one === 200).length, 16);
    assert.deepEqual(statuses, [200, 200]);
  });

  await claim('an account leaves the list of those without a role when it is approved', async () => {
    await house.client(url, 'ann');
    const waiting = async () => (await cashier.get('/api/people/accounts-without-role')).names;
    assert.deepEqual(await waiting(), ['ann']);
    await cashier.command('/api/people/approve', { person: { name: 'ann' }, approved: true });
    await until(async () => (await waiting()).length === 0);
  });

  await claim('a new duplicate is listed until it is merged', async () => {
    const duplicates = async () => (await cashier.get('/api/people/duplicates')).duplicates.map(one => one.id);
    assert.deepEqual(await duplicates(), []);
    const { ids } = await admin.command('/api/people', { people: [{ details: { name: 'Müller' } }] });
    assert.deepEqual(await duplicates(), ids);
    await admin.command('/api/people/merge', { duplicate: ids[0], into: 1 });
    assert.deepEqual(await duplicates(), []);
  });

  await claim('after a restore, a running server shows neither a lost edit nor a lost payment', async () => {
    const [{ number }] = (await admin.get('/api/ledger/open-documents')).documents;
    const methods = async () => (await admin.get('/api/ledger/open-documents')).documents[0].payments.map(one => one.method);
    await house.gavel('cluster backup --to backup.gavel');
    assert.deepEqual(await found('mueller'), ['Müller']);
    await house.gavel('person set 1 --name Lost');
    await house.gavel(`sale paid ${number} 10 --by cash`);
    assert.deepEqual([await found('mueller'), await found('lost'), await methods()], [[], ['Lost'], ['cash']]);

    house.nodes.n1.kill('SIGKILL');
    await once(house.nodes.n1, 'close');
    rmSync(`${house.directory}/n1`, { recursive: true });
    house.startNode(1, '--bootstrap', '--restore', 'backup.gavel');
    await house.allVoteIn('house/ledger');
    // The same number of changes, and the same amount, as before the restore.
    await house.gavel('person add --name Later');
    await house.gavel(`sale paid ${number} 10 --by bank`);
    assert.deepEqual(await until(() => found('l')), ['Müller', 'Later']);
    assert.deepEqual(await until(methods), ['bank']);
    const { rows } = await until(() => admin.get('/api/ledger/reports/takings', { from: '2020-01-01' }));
    assert.deepEqual(rows.map(row => [row.texts[0], row.amounts[0].minor, row.amounts[0].currency]), [['bank', 1000, 'CHF']]);
  });
});
