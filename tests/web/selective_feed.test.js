// A page receives only the bids that it shows, stays correct while lots close, and says when it is behind.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { browserFor, goToLot, logIn, look, placeBid, press, shows } from './browser.js';
import { eur, inHouse, until } from './house.js';

/** @import { Socket } from 'node:net' @import { Api } from '../../client/js/src/gavel.js' */

/**
 * A phone's link to the web server. A test can cut it, or stall what its WebSocket receives.
 * @param {import('./house.js').House} house @param {string} url
 */
async function linkTo(house, url) {
  /** @type {Socket[]} */
  const feeds = [];
  /** @type {Socket[]} */
  const all = [];
  let isCut = false;
  const relay = createServer(phone => {
    if (isCut) return phone.destroy();
    const server = connect(Number(new URL(url).port), '127.0.0.1');
    all.push(phone);
    phone.once('data', request => /upgrade: websocket/i.test(request) && feeds.push(server));
    for (const [from, to] of [[phone, server], [server, phone]]) from.on('data', data => to.write(data)).on('error', () => {}).on('close', () => to.end());
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  const cut = (/** @type {boolean} */ on) => (isCut = on) && all.forEach(socket => socket.destroy());
  house.atEnd.push(() => relay.close(), () => cut(true));
  return { url: `http://127.0.0.1:${relay.address().port}`, cut, stall: (/** @type {boolean} */ on) => feeds.at(-1)[on ? 'pause' : 'resume']() };
}

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  const api = '/api/sales/winter';
  const numbers = Array.from({ length: 60 }, (_, i) => String(i + 1));
  // Every bid extends its lot.
  await house.saleWithoutGuests('winter', numbers.length, '--soft-close', '50m');
  await house.gavel('sale start winter --duration 20m');
  const { url } = await house.web();
  const [ann, ben, cy] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter'), await house.client(url, 'cy', 'winter')];
  let highest = 100;
  /** @type {Map<string, typeof ann>} */
  const leaders = new Map();
  /** Returns the new price in euros. @param {string} lot */
  async function bid(lot, who = leaders.get(lot) === ben ? cy : ben) {
    leaders.set(lot, who);
    return (await who.command(`${api}/lots/${lot}/bids`, { amount: eur(highest += 10), meant: true })).lot.price.minor / 100;
  }
  const close = (/** @type {string} */ lot) => house.gavel(`lot end winter/${lot} --yes --reason early`);
  /** Asks the node for one lot, without the web server's board. @param {string} lot @returns {Promise<Api['LotView']>} */
  const viewOf = async lot => (await ben.get(`${api}/lots/${lot}`)).lot.view;

  await claim('a selective watch gets its lots, their public history and all other changes, and the whole feed gets everything', async t => {
    const [some, whole] = [await ann.watch(api, { selective: true }), await ann.watch(api)];
    t.after(() => [some, whole].forEach(watch => watch.close()));
    let received = '';
    some.onchange = changes => received += JSON.stringify(changes);
    some.follow(['2'], '1');
    await until(() => some.selective && some.follows('2'));
    for (const lot of ['3', '4', '2']) await bid(lot);
    await ann.command(`${api}/lots/1/bids`, { amount: eur(98760), maximum: true, meant: true });
    await bid('1');
    await until(() => some.board.history[1].bids === 2 && some.board.views[2].bids === 1 && whole.board.views[3].bids === 1);
    assert.deepEqual(some.board.history[1], await ben.get(`${api}/lots/1/history`, { limit: 6, bids: 2 }));
    assert.doesNotMatch(received, /\b9876000\b|"ann"/);
    assert.deepEqual([some.board.views[3].bids, some.board.views[4].bids], [0, 0]);
    some.follow(['3'], '1');
    await until(() => some.board.views[3].bids === 1);
    await until(() => some.refresh().then(() => some.board.views[4].bids === 1));
    await house.gavel('lot void winter/1 2 --reason mistake');
    await close('4');
    await until(() => some.board.history[1].rows.length === 1 && some.board.views[4].state === 'sold');

    await bid('5');
    some.follow(Array.from({ length: 1001 }, (_, i) => String(i)));
    await until(() => some.connected && !some.selective && some.board.views[5].bids === 1);
  });

  await claim('bids and extensions do not send the sale\'s terms to a selective watch again, but a pause does', async t => {
    const [some, whole] = [await ann.watch(api, { selective: true }), await ann.watch(api)];
    t.after(() => [some, whole].forEach(watch => watch.close()));
    /** Waits for a message that the server builds after this call. @param {string} lot */
    const roundTrip = lot => {
      some.follow([lot]);
      return until(() => some.selective && some.follows(lot));
    };
    await until(() => whole.board.sale.hammer > 0);
    await roundTrip('1');
    const before = some.board.sale;
    await bid('2');
    const { end } = await viewOf('2');
    await until(() => whole.board.sale.last_end === end);
    await roundTrip('2');
    assert.equal(some.board.sale, before);
    await house.gavel('sale pause winter --reason break');
    await until(() => some.board.sale.paused > 0);
    await house.gavel('sale resume winter --reason ready');
    await until(() => !some.board.sale.paused);
  });

  await claim('a socket without a place gets the whole board, and is closed for an invalid or oversized message', async () => {
    const manyKeys = JSON.stringify({ ack: 0, ...Array(2000).fill(0) });
    const deep = `{"open":${'['.repeat(12000)}${']'.repeat(12000)}}`;
    for (const [text, code] of [['bid 100', 1008], [manyKeys, 1008], [deep, 1008], ['x'.repeat(30000), 1009]]) {
      const socket = new WebSocket(`${url.replace('http', 'ws')}${api}?feed=selective`);
      socket.onmessage = ({ data }) => JSON.parse(data).order?.length === numbers.length && socket.send(text);
      assert.equal((await once(socket, 'close'))[0].code, code);
    }
  });

  const link = await linkTo(house, url);
  const page = await (await browserFor(house))(`${link.url}/sales/winter`, { viewport: { width: 390, height: 664 } });
  const cards = () => page.locator('.card').evaluateAll(all => all.map(card =>
    ({ lot: card.dataset.lot, price: card.querySelector('.price').textContent, left: card.querySelector('.left').textContent })));
  const euros = (/** @type {number} */ amount) => `€${amount.toLocaleString('en-GB')}`;

  /** Waits until the page draws that lot, and every card has the cluster's price and time. @param {string} expected */
  const agrees = expected => until(async () => {
    const [shown, readAt] = [await cards(), Date.now()];
    await Promise.all(shown.map(async ({ lot, price, left }) => {
      const view = await viewOf(lot);
      assert.equal(price, view.state === 'passed' ? '–' : euros(view.price.minor / 100), `the price of lot ${lot}`);
      if (view.state !== 'open') return assert.equal(left, view.state === 'sold' ? 'Sold' : 'Not sold');
      const [minutes, seconds] = left.match(/\d+/g).map(Number);
      assert.ok(Math.abs(readAt + 1000 * (60 * minutes + seconds) - view.end) < 2000, `lot ${lot} does not close in ${left}`);
    }));
    return shown.length < numbers.length / 2 && shown.some(card => card.lot === expected);
  });
  /** @param {string[]} lots */
  async function bidOn(lots) {
    for (const lot of lots) await bid(lot);
  }
  const scroll = (/** @type {number} */ share) => page.evaluate(part => scrollTo(0, part * document.body.scrollHeight), share);

  await claim('every price and time equals the cluster\'s after scrolling, sorting and reconnecting', async () => {
    await agrees('6');
    await Promise.all([bidOn(['6', '59', '60', '32', '7']), close('8')]);
    await agrees('8');
    await Promise.all([bidOn(['60', '58', '6', '33']), close('59'), scroll(0.5).then(() => scroll(1))]);
    await agrees('60');

    await bidOn(['41', '25', '40']);
    await until(async () => (await ben.get(api)).views[40].bids === 1);
    await scroll(0);
    await page.selectOption('#sort', 'highest');
    await until(async () => String((await cards()).slice(0, 3).map(card => card.lot)) === '40,25,41');
    await agrees('40');

    link.cut(true);
    await shows(page, '#notice', 'Not connected');
    await Promise.all([bidOn(['41', '56', '57']), close('25'), close('55')]);
    link.cut(false);
    await Promise.all([bidOn(['40', '57']), shows(page, '#notice', 'Reconnected')]);
    await agrees('25');
    await scroll(1);
    await agrees('57');

    // The heading's first closing time also depends on lots that have no card.
    const openViews = async () => (await Promise.all(numbers.map(viewOf))).filter(view => view.state === 'open');
    await bidOn((await openViews()).filter(view => !view.bids).map(view => view.number));
    await agrees('57');
    const clock = new Intl.DateTimeFormat('en-GB', { hour: 'numeric', minute: '2-digit', timeZone: (await ben.get(api)).zone || undefined });
    await until(async () => (await page.textContent('#about')).includes(clock.format(Math.min(...(await openViews()).map(view => view.end))).replace(/^0/, '')));
  });

  await claim('a lot\'s page gets its history without requests, and reports an outbid on another lot', async () => {
    await bid('20', ann);
    await bid('21', ann);
    await press(page, 'Log in');
    await logIn(page, 'ann');
    /** @type {string[]} */
    const requests = [];
    page.on('request', request => requests.push(request.url()));
    await goToLot(page, '21');
    await shows(page, '#standing', 'Leading');
    await bid('20');
    await shows(page, '#outbid', 'Lot 20');
    await bid('21');
    await shows(page, '#bids tr:first-child', euros(await bid('21', ann)));
    assert.deepEqual(requests.filter(address => address.includes('/history')), []);
  });

  await claim('a page that is behind says so, does not say Leading, and can still bid', async () => {
    await shows(page, '#standing', 'Leading');
    link.stall(true);
    await shows(page, '#behind', 'Slow connection');
    assert.doesNotMatch(await page.locator('main').innerText(), /Leading/);
    await placeBid(page, '2000');
    await shows(page, '#standing', 'Your maximum bid is €2,000');
    await look(page, 'behind');
    link.stall(false);
    await shows(page, '#standing', 'Leading');
    await page.locator('#behind:empty').waitFor({ state: 'attached' });
  });
});
