// After a restore, staff are warned before they bill a cancelled lot or repeat a refund.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { browserFor, fillIn, logIn, look, press, shows } from './browser.js';
import { inHouse, until } from './house.js';

await inHouse({ nodes: 1, keyed: false, nodeOptions: ['--allow-restore'] }, async (house, claim) => {
  const { url } = await house.web();
  const open = await browserFor(house);
  await house.gavel('login office');
  await house.sale('winter', 1);
  for (const line of ['account add cleo --role cashier', 'sale start winter --duration 1h', 'bid winter/1 100 --bidder person:1',
    'sale end winter --reason over', 'sale bill winter', 'sale paid winter-0001 --by bank', 'cluster backup --to sold.gavel',
    'lot cancel winter/1 --reason Returned', 'cluster backup --to cancelled.gavel']) await house.gavel(line);

  /** @param {string} screen @param {string} user */
  async function visit(screen, user) {
    const page = await open(`${url}/office#/${screen}`);
    await press(page, 'Log in');
    await logIn(page, user);
    await page.locator('dialog').waitFor({ state: 'detached' });
    return page;
  }

  await claim('a cashier sees that the restore of a sale has undone a cancellation', async () => {
    await house.gavel('cluster restore sold.gavel winter --force');
    const desk = await visit('sales/winter/cashier', 'cleo');
    await desk.getByLabel('Or find by name').pressSequentially('zoe obrien');
    await press(desk, 'Zoë O’Brien (301)');
    await press(desk, /^Issue invoice/);
    await shows(desk, 'dialog', 'credited before the sale was restored: 1.');
    await look(desk, 'office-cashier-restored');
    await desk.close();
    assert.doesNotMatch(await house.outputOf('ledger list --open'), /restored/);
    await house.gavel('login cleo');
    for (const line of ['sale bill winter --paddle 301', 'sale cashier winter 301 --bill'])
      await assert.rejects(house.outputOf(line), /credited before the sale was restored: 1\.[^]*add --despite credited_before_restore/);
    await house.gavel('sale bill winter --paddle 301 --despite credited_before_restore');
  });

  await claim('billing warns that it credits the fee of a lost buyer, until staff register the buyer again', async () => {
    await house.gavel('login office');
    const { id: person } = await house.gavel('person add --name', 'Lena Late');
    for (const line of ['sale add spring Spring', 'lot add spring/1 --title Lamp --start 10', 'cluster backup --to spring.gavel',
      `sale register spring --person ${person} --paddle 7`, 'ledger extra add spring shipping 25 --paddle 7', 'sale bill spring',
      'cluster restore spring.gavel spring --force', 'sale register spring --person 1 --paddle 7',
      'ledger extra add spring shipping 9 --paddle 7', 'lot sell spring/1 --paddle 7 --price 10 --reason Sheet']) await house.gavel(line);
    assert.match(await house.outputOf('sale bill spring --preview'), /lost their paddles in a restore: Lena Late\./);
    await assert.rejects(house.outputOf('sale bill spring'), /add --despite buyers_lost/);
    const page = await visit('sales/spring/invoices', 'office');
    await press(page, /^Issue invoices/);
    await shows(page, 'dialog', 'lost their paddles in a restore: Lena Late.');
    await look(page, 'office-billing-lost-buyer');
    await page.close();
    await house.gavel(`sale register spring --person ${person}`);
    assert.doesNotMatch(await house.outputOf('sale bill spring'), /lost their paddles/);
    assert.match(await house.outputOf('ledger list spring --open'), /spring-0001 .* 25\.00/);
  });

  await claim('after a full restore, a refund that is due has a warning until staff have checked it', async () => {
    house.nodes.n1.kill('SIGKILL');
    await once(house.nodes.n1, 'close');
    rmSync(`${house.directory}/n1`, { recursive: true });
    house.startNode(1, '--bootstrap', '--restore', 'cancelled.gavel');
    await until(() => house.client(url, 'office'));
    await house.gavel('login office');
    for (const line of ['ledger list --open', 'ledger show winter-0001', 'ledger summary'])
      assert.match(await house.outputOf(line), /a refund that is due may already have left/, line);
    await assert.rejects(house.outputOf('sale paid winter-0001 10 --refund --by bank'), /may have left already[^]*add --despite after_restore/);
    const page = await visit('books', 'office');
    await shows(page, '.spread[role=alert]', 'refunds may already have left');
    await look(page, 'office-books-restored');
    await press(page, 'Refund: winter-0001');
    await shows(page, 'dialog', 'refunds may already have left');
    await press(page, 'Cancel');
    await fillIn(page, 'Mark as checked');
    await page.locator('.spread[role=alert]').waitFor({ state: 'detached' });
    assert.doesNotMatch(await house.outputOf('ledger list --open'), /restored/);
  });

  await claim('the refund form says so if the ledger does not answer the question about a restore', async () => {
    const page = await visit('books', 'office');
    await shows(page, 'main', 'winter-0001');
    await page.route('**/api/ledger/restore-check', route => route.fulfill({ status: 503, json: { verdict: 'unavailable', message: 'no quorum' } }));
    await press(page, 'Refund: winter-0001');
    await page.getByText('did not say whether it was restored').waitFor();
    await look(page, 'office-refund-unsure');
  });
});
