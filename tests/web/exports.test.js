// The web server has every export that the CLI has, with the same contents.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { inHouse } from './house.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.gavel('ledger house --name Moor --charity yes');
  await house.gavel('sale add gala Gala --premium 10 --commission 15');
  await house.gavel('lot add gala/1 --title Jug --start 100 --seller Miller --fair-value 40');
  await house.gavel('sale start gala --duration 1h');
  const { url } = await house.web();
  await house.client(url, 'ann', 'gala');
  const admin = await house.client(url, 'office');
  await house.gavel('bid gala/1 100 --bidder ann');
  await house.gavel('sale end gala --reason over');
  assert.deepEqual(await admin.post('/api/sales/gala/bill', {}), { issued: true });
  await house.gavel('sale paid gala-0001 --by cash');
  assert.deepEqual(await admin.post('/api/sales/gala/settle', {}), { issued: true, unconfirmed_vat: [] });

  /** @param {string} file */
  const download = async file => {
    const response = await fetch(`${url}/api/sales/gala/exports/${file}`, {
      headers: { authorization: `Bearer ${admin.token}` },
    });
    assert.equal(response.status, 200, file);
    return Buffer.from(await response.arrayBuffer());
  };

  await claim('each CSV file is the same', async () => {
    const names = 'auctioneer bidders bids catalogue invoices journal liveauctioneers payments pickup receipts reminders';
    for (const name of [...names.split(' '), 'results', 'settlements', 'the-saleroom']) {
      await house.gavel(`sale export gala ${name} ${name}.csv`);
      assert.equal(String(await download(`${name}.csv`)), readFileSync(`${house.directory}/${name}.csv`, 'utf8'));
    }
    assert.match(String(await download('receipts.csv')), /gala-0001/);
  });

  await claim('documents download as one PDF, even if there is none', async () => {
    for (const name of ['invoices', 'settlements', 'receipts', 'reminders']) {
      const pdf = await download(`${name}.pdf`);
      assert.equal(pdf.toString('latin1', 0, 4), '%PDF');
      if (process.env.PICTURES) writeFileSync(`${process.env.PICTURES}/${name}.pdf`, pdf);
    }
  });
});
