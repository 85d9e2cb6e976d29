// One command and a browser give a house with HTTPS and a first bid. `make trials` runs this test.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { browserFor, fillIn, follow, look, placeBid, press, shows } from './browser.js';
import { House, password, until } from './house.js';
import { ownPorts } from './ports.js';

await test('gavel serve prints a link that sets up the house, and a visitor bids through Caddy', async () => {
  const house = new House();
  try {
    const port = await ownPorts(16);
    const settings = ['site.authority=internal', 'machine.bind=127.0.0.1', `machine.port=${port}`, `site.listen=127.0.0.1:${port + 13}`,
      `site.http-port=${port + 14}`, `site.https-port=${port + 15}`, 'machine.backup-command=false'];
    const serve = house.start('gavel', 'serve', 'house', '--domain', '127.0.0.1', ...settings.flatMap(one => ['--set', one]));
    house.atEnd.push(() => serve.kill() && once(serve, 'exit'));
    const link = await until(() => serve.said.includes('certificate obtained') && serve.said.match(/(https:\S+#\/setup\/\w+)\n/)?.[1]);
    const { origin } = new URL(link);
    const visit = await browserFor(house);

    const office = await visit(link, { ignoreHTTPSErrors: true });
    await fillIn(office, 'Create the first admin account', { 'User name': 'office', Password: password });
    assert.equal(office.url(), `${origin}/office#/setup`);
    await fillIn(office, 'Set up your auction house', { Name: 'Moor', 'Bidders need a name': false, 'Add a sample': false });
    await house.gavel('serve house --back-up');
    await until(async () => (await (await office.request.get(`${origin}/api/settings/readiness`)).text()).includes('backup_command_failed'));
    await follow(office, 'Settings');
    await shows(office, 'p', '[backup_command_failed]');
    await shows(office, 'li', 'E-mail does not reach your customers.');
    await shows(office, 'li', 'Gavel does not report to an outside monitor');
    await look(office, 'office-readiness');

    Object.assign(house.env, { GAVEL_CLUSTER: 'gavel', GAVEL_NODE: `127.0.0.1:${port}`, GAVEL_KEY: 'house/keys/cluster.pub' });
    await house.gavel('login office');
    await house.saleWithoutGuests('winter', 1);
    await house.gavel('sale start winter --duration 1h');
    const ann = await visit(origin, { ignoreHTTPSErrors: true });
    await ann.request.post(`${origin}/api/account/sign-up`, { data: { name: 'ann', password } });
    assert.deepEqual((await ann.context().cookies()).map(cookie => cookie.secure), [true]);
    await ann.goto(`${origin}/sales/winter/lots/1#register`);
    await press(ann, 'Accept');
    await shows(ann, '#notice', 'You are registered.');
    await placeBid(ann, '150');
    await house.gavel('sale end winter --reason test');
    await shows(ann, '#standing', 'Won');

    await house.gavel('sale bill winter');
    await ann.goto(`${origin}/account#invoices`);
    await shows(ann, 'article.invoice', 'winter-0001');
    await shows(ann, '#test-mode', 'takes no card payments');
    assert.equal(await ann.getByRole('button', { name: /^Pay/ }).count(), 0);
    await look(ann, 'documents-without-cards');
  } finally {
    await house.close();
  }
});
