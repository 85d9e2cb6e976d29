// 300 phones at one address open a catalogue together, with logins, photographs and live prices.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { eur, inHouse, until } from './house.js';

await inHouse({ nodes: 1 }, async house => {
  const api = '/api/sales/gala';
  await house.saleWithoutGuests('gala', 24);
  execFileSync('vips', ['black', `${house.directory}/gift.png`, 40, 40]);
  await house.gavel('lot photos gala/1 gift.png');
  await house.gavel('sale start gala --duration 1h');
  const { url } = await house.web('--proxy', '127.0.0.1');
  // Passwords take long to hash, so the phones share ten logins. That only makes the limits for each login stricter.
  const guests = [];
  for (let i = 0; i < 10; ++i) {
    guests.push(await house.client(url, `guest${i}`, 'gala'));
    await guests[i].command('/api/account/watchlist/add', { sale: 'gala', lot: '1' });
  }
  const { place, lots } = await guests[0].get(api);
  const photos = Array(24).fill(`${api}/photos/${lots[1].photo.hash}/small`);
  const sawBid = new Set();

  const began = performance.now();
  await Promise.all(Array.from({ length: 300 }, async (_, phone) => {
    const headers = { 'x-forwarded-for': '192.0.2.7', authorization: `Bearer ${guests[phone % guests.length].token}` };
    for (const path of ['/sales/gala', api, '/api/account', `${api}/mine`, '/api/account/watchlist', ...photos]) {
      const response = await fetch(url + path, { headers });
      assert.equal(response.status, 200, `${path}: ${await response.text()}`);
    }
    const socket = new WebSocket(`${url.replace('http', 'ws')}${api}?feed=selective&from=${place}`, { headers });
    socket.addEventListener('message', ({ data }) => {
      const { views, ack } = JSON.parse(data);
      if (ack) socket.send(JSON.stringify({ ack }));
      if (views?.[1]?.bids) sawBid.add(phone);
    });
    await once(socket, 'open');
    house.atEnd.push(() => socket.close());
    socket.send(JSON.stringify({ selection: 1, lots: ['1'] }));
  }));
  await guests[0].command(`${api}/lots/1/bids`, { amount: eur(100) });
  await until(() => sawBid.size === 300);
  console.log(`All phones had the catalogue and a new price after ${Math.round(performance.now() - began)} ms.`);
});
