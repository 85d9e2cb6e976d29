// A bidder in WebKit, which iPhones use, logs in, types a bid, is outbid and bids again from the list.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { eur, freeAddress, inHouse, password, patience, until } from './house.js';

/** Returns a function that sends a WebDriver command to a new browser. @param {import('./house.js').House} house */
async function startWebKit(house) {
  const screen = house.start('Xvfb', '-displayfd', 1, '-screen', 0, '900x900x24', '-nolisten', 'tcp');
  const display = await until(() => screen.said.match(/^\d+$/m)?.[0]);
  const address = await freeAddress();
  house.start('env', `DISPLAY=:${display}`, 'WEBKIT_DISABLE_COMPOSITING_MODE=1', 'WebKitWebDriver', `--port=${address.split(':')[1]}`);
  await until(() => fetch(`http://${address}/status`));
  let session = '';
  const send = async (path = '', body = {}, method = 'POST') => {
    const response = await fetch(`http://${address}/session${session}${path}`, { method, body: JSON.stringify(body), signal: AbortSignal.timeout(patience) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${JSON.stringify(value)}`);
    return value;
  };
  session = `/${(await send('', { capabilities: {} })).sessionId}`;
  house.atEnd.push(() => send('', {}, 'DELETE'));
  return send;
}

await inHouse({ nodes: 1, keyed: false }, async house => {
  await house.saleWithoutGuests('winter', 3);
  await house.gavel('sale start winter --duration 20m');
  const { url } = await house.web();
  const [ann, ben] = [await house.client(url, 'ann', 'winter'), await house.client(url, 'ben', 'winter')];
  const send = await startWebKit(house);
  const find = (/** @type {string} */ selector) => send('/element', { using: 'css selector', value: selector });
  /** @param {string} selector @param {RegExp} text */
  const shows = (selector, text) => until(async () => {
    const script = 'const one = document.querySelector(arguments[0]); return one.offsetHeight && (one.value || one.textContent)';
    assert.match(await send('/execute/sync', { script, args: [selector] }), text);
    return true;
  });
  const click = (/** @type {string} */ selector) => until(async () => !await send(`/element/${Object.values(await find(selector))}/click`));
  /** Clicks the field and presses keys, as a person does. @param {string} selector @param {string} text */
  async function type(selector, text) {
    await click(selector);
    const actions = [...text].flatMap(value => [{ type: 'keyDown', value }, { type: 'keyUp', value }]);
    await send('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }
  /** The form ignores a click that comes too soon to be meant. @param {RegExp} amount */
  async function confirm(amount) {
    await shows('#yes', amount);
    await sleep(850);
    await click('#yes');
  }

  await send('/url', { url: `${url}/sales/winter/lots/1` });
  await click('#me button');
  await type('dialog [name=name]', 'ann');
  await type('dialog [name=password]', password);
  await click('dialog button.main');
  await shows('#me', /Paddle/);
  await type('#amount', '190');
  await shows('#amount', /^190$/);
  await click('#review');
  await confirm(/190/);
  await shows('#standing', /Leading/);

  await click('#back');
  await click('#view');
  await ben.command('/api/sales/winter/lots/1/bids', { amount: eur(200) });
  await shows('#outbid', /Lot 1/);
  await click('[data-lot="1"] .act');
  await shows('#yes', /210/);
  await click('#no');
  await type('#amount', '250');
  await click('#review');
  await confirm(/250/);
  await shows('[data-lot="1"]', /210.*Leading/);
  assert.equal((await ann.get('/api/sales/winter/mine')).lots[0].highest, 25000);
});
