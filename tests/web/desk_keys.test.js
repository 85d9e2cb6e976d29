// A key at the desk records only what its clerk had on the screen, and a refusal is in view while it is true.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { browserFor, logIn, look, press, read, shows, submit } from './browser.js';
import { eur, inHouse, until } from './house.js';

const api = '/api/sales/live';
const seed = Number(process.env.SEED ?? 1);
/** The desk allows 750 ms for reading. The rest is for a busy machine, on which the page draws late. */
const readingTime = 400;

/** Returns a function that picks from a list, in an order that depends only on `state`. @param {number} state */
const picker = state => choices => choices[Math.floor((state = state * 48271 % 2147483647) / 7) % choices.length];

/** Runs in the page. It records the keys, and when each text that a key depends on was on the screen. */
function recordScreen() {
  const text = id => document.getElementById(id).textContent;
  const record = window.record = { keys: [], screens: [] };
  const note = () => record.screens.push({
    at: Date.now(),
    bid: `${text('no')} ${text('main')}`,
    high: `${text('no')} ${text('have')}`,
    call: `${text('no')} ${text('calls')}`,
    open: text('main'),
    step: text('step'),
  });
  note();
  new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  addEventListener('keydown', event => record.keys.push({ key: event.key, at: performance.timeOrigin + event.timeStamp }), true);
}

/** The texts that a desk should show for the sale's state. */
function textsFor({ lot, step }, next) {
  const euros = minor => `€${minor / 100}`;
  const steps = {
    opening: `Opening of lot ${step?.lot}`, going: `Call on lot ${step?.lot}`, sale: `Sale of lot ${step?.lot}`, pass: `Pass of lot ${step?.lot}`,
    floor_bid: `Floor bid ${euros(step?.amount)}`, telephone_bid: `Telephone bid ${euros(step?.amount)}`, knock_down: `Hammer at ${euros(step?.amount)}`,
  };
  return {
    bid: lot && `${lot.number} Floor bid ${euros(lot.enough)}`,
    high: lot && `${lot.number} ${lot.bids ? euros(lot.price.minor) : ''}`,
    call: lot && `${lot.number} Going ${lot.calls ? 'twice' : 'once'}`,
    open: lot ? null : `Open lot ${next}`,
    step: steps[step?.kind],
  };
}

await inHouse({ nodes: 1 }, async (house, claim) => {
  await house.saleWithoutGuests('live', 40, '--patience', '1h');
  for (const paddle of [12, 15]) await house.gavel(`person add --name Guest${paddle} --sale live --paddle ${paddle}`);
  await house.gavel('sale start live --live');
  await house.gavel('account add cleo --role clerk');
  const { url } = await house.web();
  const [ann, office] = [await house.client(url, 'ann', 'live'), await house.client(url, 'office')];
  const open = await browserFor(house);
  const [desk, other] = [await open(`${url}/sales/live/desk`), await open(`${url}/sales/live/desk`)];
  await logIn(desk, 'cleo');
  await logIn(other, 'office');
  const call = (/** @type {string} */ call, fields = {}) => office.command(`${api}/desk`, { call, ...fields });
  const floorBid = (/** @type {number} */ lot) => office.command(`${api}/lots/${lot}/bids`, { bidder: '', via: 'floor', amount: eur(100) });
  const viewOf = async (/** @type {number} */ lot) => (await office.get(`${api}/catalogue`, { lot, alone: true })).lots[0].view;
  const closed = () => desk.locator('dialog').waitFor({ state: 'detached' });
  const noticeGoes = () => desk.locator('#notice:empty').waitFor({ state: 'attached' });
  /** Presses a key as soon as an element has a text, however busy the machine is. */
  const pressOn = (selector, text, key) => desk.evaluate(([selector, text, key]) => void new MutationObserver((_, observer) => {
    if (!document.querySelector(selector).textContent.includes(text)) return;
    observer.disconnect();
    dispatchEvent(new KeyboardEvent('keydown', { key }));
  }).observe(document.body, { subtree: true, childList: true, characterData: true }), [selector, text, key]);

  await claim('a double tap on Undo reverses one step, and an undone sale names its buyer', async () => {
    await call('next');
    await floorBid(1);
    await call('hammer', { paddle: 12 });
    await call('next');
    await read(desk, '#step', 'Opening of lot 2');
    await pressOn('#notice', 'Undone', 'u');
    await desk.click('#undo');
    await shows(desk, '#notice', /Not recorded|Key ignored/);
    await read(desk, '#step', 'Sale of lot 1');
    assert.deepEqual([(await viewOf(1)).state, (await viewOf(2)).state], ['sold', 'planned']);
    await desk.click('#undo');
    await shows(desk, '#notice', 'Undone Sale of lot 1: €100, Paddle 12');
    await call('hammer', { paddle: 12 });
  });

  await claim('Correct is refused after a colleague’s sale, and a recorded correction removes the refusal', async () => {
    await call('next');
    await floorBid(2);
    await read(other, '#have', '€100');
    await pressOn('#call', 'Sold', 'c');
    await other.keyboard.type('h');
    await other.locator('dialog [name=paddle]').pressSequentially('12\n');
    await read(desk, '#notice', /Not recorded The lot has just changed.*Sale of lot 2/);
    assert.equal(await desk.locator('dialog').count(), 0);
    await desk.keyboard.press('c');
    await shows(desk, 'dialog', 'Correct the result of lot 2');
    assert.equal(await desk.locator('[name=unsold]').count(), 0, 'a clerk cannot cancel a sale that has bids');
    await desk.keyboard.type('15\n');
    await closed();
    assert.deepEqual([(await viewOf(1)).leader, (await viewOf(2)).leader, await desk.textContent('#notice')], [12, 15, '']);
  });

  await claim('a bid does not refuse Correct, and a correction does not replace one that overtakes it', async () => {
    await call('next');
    await read(desk, '#no', '3');
    await pressOn('#have', '€100', 'c');
    await ann.command(`${api}/lots/3/bids`, { amount: eur(100) });
    await shows(desk, 'dialog', 'Correct the result of lot 2');
    const theirs = { results: [{ lot: '2', paddle: 15, price: 11000 }], reason: 'slip', replace: true };
    await desk.route('**/results', route => office.command(`${api}/results`, theirs).then(() => route.continue()), { times: 1 });
    await desk.keyboard.type('12\n');
    await shows(desk, 'dialog .wrong', 'Sold: Paddle 15, €110');
    await desk.keyboard.press('Escape');
    assert.equal((await viewOf(2)).leader, 15);
  });

  await claim('Resume depends only on the pause', async () => {
    await office.command(`${api}/lots/3/bids`, { bidder: '', via: 'floor', amount: eur(110) });
    await house.gavel('lot pause live/3 --reason dispute');
    await read(desk, '#main', 'Resume');
    await pressOn('#have', '€100', ' ');
    await house.gavel('lot void live/3 2 --reason mistake');
    await until(async () => (await viewOf(3)).state === 'open');
  });

  await claim('a delayed Resume leaves a colleague’s later pause', async () => {
    const intervene = action => office.command(`${api}/intervene`, { lot: '3', action, reason: 'dispute' });
    await intervene('pause');
    await read(desk, '#main', 'Resume');
    await desk.route('**/intervene', route => intervene('resume').then(() => intervene('pause')).then(() => route.continue()), { times: 1 });
    const [response] = await Promise.all([desk.waitForResponse('**/intervene'), desk.keyboard.press(' ')]);
    assert.deepEqual([(await response.json()).code, (await viewOf(3)).state], ['edit_conflict', 'paused']);
    await intervene('resume');
  });

  await claim('an online bid that ends a call does not refuse its Undo', async () => {
    await call('going');
    await read(desk, '#step', 'Call on lot 3');
    await pressOn('#have', '€120', 'u');
    await ann.command(`${api}/lots/3/bids`, { amount: eur(120) });
    await shows(desk, '#notice', 'Undone Call on lot 3');
    assert.equal((await viewOf(3)).price.minor, 12000);
  });

  await claim('a refusal is in view on a phone, and goes when the lot is sold', async () => {
    await desk.setViewportSize({ width: 360, height: 640 });
    await desk.evaluate(() => scrollTo(0, document.body.scrollHeight));
    await pressOn('#have', '€150', 'h');
    await office.command(`${api}/lots/3/bids`, { bidder: '', via: 'floor', amount: eur(150) });
    await shows(desk, '#notice', 'Not recorded');
    assert.ok(await desk.evaluate(() => scrollY > 100 && document.querySelector('#notice .st').getBoundingClientRect().top >= 0));
    if (process.env.PICTURES) await desk.screenshot({ path: `${process.env.PICTURES}/desk-refusal-scrolled.png` });
    await look(desk, 'desk-refusal');
    await call('hammer', { paddle: 12 });
    await noticeGoes();
    await desk.setViewportSize({ width: 1280, height: 720 });
  });

  await claim('a lowered start price is not offered as a step to undo', async () => {
    await call('next');
    await read(other, '#step', 'Opening of lot 4');
    await other.keyboard.press('a');
    await submit(other, { EUR: '50', 'Reason, if this is below the start price': 'no interest' });
    await shows(other, '#main', 'Floor bid €50');
    await other.locator('dialog').waitFor({ state: 'detached' });
    assert.equal((await office.get(`${api}/desk`)).step.kind, 'opening');
    await call('pass');
  });

  await claim('after an undone opening, the desk and the bidder see that an exact bid waits', async () => {
    await house.saleWithoutGuests('undone', 1, '--patience', '1h');
    await house.gavel('sale start undone --live');
    await ann.command('/api/sales/undone/register', { revision: (await ann.get('/api/sales/undone')).sale.revision });
    await other.goto(`${url}/sales/undone/desk`);
    await office.command('/api/sales/undone/desk', { call: 'next' });
    await ann.command('/api/sales/undone/lots/1/bids', { amount: eur(120) });
    await office.command('/api/sales/undone/desk', { call: 'undo' });
    await shows(other, '#who', 'Bids: 1');
    const bidder = await open(`${url}/sales/undone/lots/1`);
    await press(bidder, 'Log in');
    await logIn(bidder, 'ann');
    await shows(bidder, '#standing', 'Your highest bid is €120.');
    await bidder.close();
  });

  await claim('Edit changes the paddle that it names, also after a merge', async () => {
    const ids = [];
    for (const [name, paddle] of [['Eva', 30], ['Ek', 31]]) {
      ids.unshift((await house.gavel(`person add --name ${name}`)).id);
      await office.post(`${api}/paddles`, { person: ids[0], paddle });
    }
    await house.gavel(`person merge ${ids.join(' ')} --yes`);
    const paddles = async () => (await office.get(`${api}/bidders`)).bidders.filter(one => one.party.person === ids[1]).map(one => one.paddle);
    await until(async () => (await paddles()).length === 2);
    await other.goto(`${url}/office#/sales/live/bidders`);
    for (const [paddle, change, expected] of [[31, { Paddle: '32' }, 32], [32, { 'Bidding limit': '500' }, 32], [30, { Paddle: '29' }, 29]]) {
      await press(other, `Edit: Paddle ${paddle}`);
      await submit(other, change);
      await shows(other, '#notice', `Registered Paddle ${expected}`);
    }
    assert.deepEqual(await paddles(), [29, 32]);
    await other.goto(`${url}/sales/live/desk`);
  });

  await claim('a clerk is not offered another paddle for a walk-in who has bid, and can print labels', async () => {
    await desk.goto(`${url}/office#/sales/live/bidders`);
    await press(desk, 'Register a walk-in');
    await desk.fill('[data-field=name] input', 'Guest12');
    await desk.locator('[data-field=paddle] input').pressSequentially('40\n');
    await shows(desk, 'dialog', 'same person');
    await submit(desk, { Guest12: true });
    await shows(desk, 'dialog', 'already bid with paddle 12, and keeps it');
    await look(desk, 'office-walk-in-keeps');
    await submit(desk);
    await shows(desk, '#notice', 'Registered Paddle 12');
    await desk.getByRole('link', { name: 'Lot labels' }).click();
    await shows(desk, 'main', 'Avery L7160');
    await look(desk, 'office-clerk-labels');
    await desk.goto(`${url}/sales/live/desk`);
  });

  await claim(`two clerks press random keys, and each recorded step was on its clerk's screen (SEED=${seed})`, async () => {
    const pick = picker(seed);
    const stateOfSale = async () => {
      const [view, { lots }] = await Promise.all([office.get(`${api}/desk`), office.get(`${api}/catalogue`)]);
      return { ...view, texts: textsFor(view, lots.find(lot => lot.view.state === 'planned').view.number) };
    };
    const recorded = [];
    /** By text, the clerk whose own key caused it. That clerk needs no time to read it. */
    const authors = {};
    const sales = {};
    let [state, turn] = [await stateOfSale(), Promise.resolve()];
    // One request runs at a time, so the states before and after it tell what the sale has recorded.
    const observe = async (clerk, route, at) => {
      const [response, sent, before] = [await route.fetch(), route.request().postDataJSON(), state];
      state = await stateOfSale();
      const { kind, lot } = state.step ?? {};
      const step = { clerk, at, sent };
      if (sent.results) {
        if (response.ok()) recorded.push({ ...step, sale: sales[sent.results[0].lot] });
      } else if (before.step?.id !== state.step?.id) {
        const [text, key] = sent.call === 'undo' ? ['step', 'u'] : {
          opening: ['open', ' '], floor_bid: ['bid', ' '], telephone_bid: ['bid', 't'], going: ['call', 'g'],
          knock_down: ['high', 'h'], sale: ['high', 'h'], pass: ['high', 'p'],
        }[kind];
        // A bid records the amount that its key showed, even if a colleague has just undone the bid before it.
        const shown = text === 'bid' ? `${lot} Floor bid €${state.step.amount / 100}` : before.texts[text];
        recorded.push({ ...step, text, key, shown, isOwn: authors[text] === clerk });
        if (text !== 'step' && kind === 'sale') sales[lot] = { clerk, at: Date.now() };
        for (const name of Object.keys(state.texts))
          if (name === 'step' || state.texts[name] !== before.texts[name] || (name === 'call' && !state.lot?.calls))
            authors[name] = name === 'step' && text === 'step' ? null : clerk;
      }
      await route.fulfill({ response });
    };
    const clerks = [desk, other];
    for (const [clerk, page] of clerks.entries()) {
      await page.evaluate(recordScreen);
      await page.route(/\/(desk|bids|knock-down|results)$/, async route => {
        if (route.request().method() !== 'POST' || route.request().postDataJSON().call === 'here') return route.continue();
        const at = Date.now();
        await sleep(pick([0, 0, 50, 300]));
        await (turn = turn.then(() => observe(clerk, route, at)));
      });
    }
    await Promise.all(clerks.map(async (page, clerk) => {
      const choose = picker(seed * 1000 + clerk + 1);
      for (let presses = 0; presses < 300 && recorded.length < 30; ++presses) {
        await sleep(choose([50, 200, 900, 900, 1500]));
        const key = choose([...'   tgghhpuuc']);
        for (let taps = choose([1, 1, 2]); taps > 0 && !await page.locator('dialog').count(); --taps)
          await page.keyboard.press(key, { delay: choose([0, 200]) });
        if (!await page.locator('dialog').count()) continue;
        await page.keyboard.type(choose(['12\n', '15\n']));
        await sleep(300);
        await page.keyboard.press('Escape');
      }
    }));
    for (const page of clerks) await page.unrouteAll({ behavior: 'wait' });
    const records = await Promise.all(clerks.map(page => page.evaluate(() => window.record)));
    const unseen = recorded.filter(({ clerk, at, text, key = 'c', shown, isOwn, sale }) => {
      const { screens } = records[clerk];
      const presses = records[clerk].keys.filter(one => one.key === key && one.at <= at).slice(-3);
      if (!text) return sale && sale.clerk !== clerk && !presses.some(press => sale.at <= press.at - readingTime / 2);
      const wasRead = press => screens.every((screen, i) =>
        screen.at > press.at || screens[i + 1]?.at <= press.at - readingTime || screen[text] === shown);
      return !presses.some(press => isOwn || wasRead(press));
    });
    assert.deepEqual(unseen, []);
    assert.ok(recorded.length >= 30 && new Set(recorded.map(step => step.clerk)).size === 2, 'both clerks have recorded steps');
    assert.deepEqual(clerks.flatMap(page => page.errors), []);
  });
});
