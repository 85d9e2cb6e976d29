// Under a sub-path, the public site shows a house and its photographs, finds lots, follows the auctioneer and keeps a watchlist.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { browserFor, goToLot, logIn, look, phone, placeBid, press, read, shows, showsLots } from './browser.js';
import { eur, inHouse, until } from './house.js';

const catalogue = `lot;title;maker;category;start;estimate;description
1;Carriage clock;Bréguet;Clocks;900;1800-2400;Strikes the hours.
2;German violin;;Instruments;500;1200-1800;With a two-piece maple back.
437;Porcelain vase;;Ceramics;100;600-900;Painted with peonies.
12A;Wall clock;;Clocks;300;400-600;Made for lot owners in 1437. Signed Павел Буре.`;
const video = 'https://video.example/stream';

/** Waits until the image has loaded a picture whose address ends like this. @param {import('./browser.js').Page} page */
const showsPicture = (page, selector, ending) =>
  until(() => page.locator(selector).first().evaluate((image, ending) => image.naturalWidth > 0 && RegExp(`${ending}$`).test(image.currentSrc), ending));

/** Runs in the browser, and returns the bytes of a short WebM file. */
async function recordFilm() {
  const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
  const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/webm;codecs=vp8' });
  const parts = [];
  const painter = setInterval(() => canvas.getContext('2d').fillRect(0, 0, 320, 180), 20);
  recorder.ondataavailable = ({ data }) => data.size > 0 && parts.push(data) === 4 && recorder.stop();
  await new Promise(resolve => Object.assign(recorder, { onstop: resolve }).start(50));
  clearInterval(painter);
  return [...new Uint8Array(await new Blob(parts).arrayBuffer())];
}

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  const file = name => `${house.directory}/${name}`;
  for (const [name, width] of [['front', 600], ['back', 300]]) execFileSync('vips', ['zone', file(`${name}.png`), width, 400]);
  writeFileSync(file('winter.csv'), catalogue);
  writeFileSync(file('legal.txt'), 'Old Rooms Ltd <b>is</b> registered in Bristol.');
  writeFileSync(file('broken.jpg'), 'This is not a picture.');
  await house.gavel('cluster profile --colour #3a7bd5 --logo front.png --email office@example.com --legal legal.txt --privacy legal.txt --name', 'Old Rooms');
  await house.gavel('sale add winter --steps 10 --tax 19 --premium', '25 1000:12.5', 'Winter sale');
  await house.gavel('sale import winter winter.csv');
  await house.gavel('lot correct winter/2 --tax-on both');
  await house.gavel('sale start winter --duration 3h');
  await house.sale('live', 4);
  await house.gavel(`sale set live --reason test --video ${video} --title`, 'Evening sale');
  await house.gavel('sale start live --live');
  await house.gavel('sale add spring --draft', 'Spring sale');
  await house.gavel('lot add spring/1 --title Sundial --start 50');
  await house.gavel('lot photos spring/1 back.png');
  const origin = (await house.web('--base-path', '/auction')).url;
  const url = `${origin}/auction`;
  const [office, ann] = [await house.client(url, 'office'), await house.client(url, 'ann', 'winter')];
  await house.client(url, 'ann', 'live');
  const photos = [];
  for (const name of ['front', 'back']) photos.push((await office.upload('/api/sales/winter/lots/2/photos', new Blob([readFileSync(file(`${name}.png`))]))).photo);

  const open = await browserFor(house);
  const page = await open('about:blank');
  const requested = [];
  page.on('request', request => requested.push(request.url()));
  await page.route(video, route => route.fulfill({ contentType: 'text/html', body: '<title>Stream</title>On air' }));

  await claim('the home page has the house’s name, logo and legal pages, and hides a draft', async () => {
    await page.goto(`${url}/`);
    await shows(page, '.mast .brand', 'Old Rooms');
    await showsPicture(page, '.mast .logo', '/small');
    await shows(page, 'main', 'Winter sale');
    assert.doesNotMatch(await page.innerText('main'), /Spring sale/);
    assert.equal(await page.isVisible('.mast a:text("Shop")'), false, 'an empty shop is not in the menu');
    await look(page, 'home');
    await page.getByRole('link', { name: 'Legal notice' }).click();
    await shows(page, 'main', 'Old Rooms Ltd <b>is</b> registered in Bristol.');
    await look(page, 'legal');
  });

  await claim('search ignores case, accents and plurals, and covers makers, descriptions and lot numbers', async () => {
    await page.goto(`${url}/sales/winter`);
    await showsPicture(page, '[data-lot="2"] img', `${photos[0].hash}/small`);
    await look(page, 'catalogue');
    for (const [typed, lots] of [['BREGUET', ['1']], ['violins', ['2']], ['lot 437', ['437']], ['maple', ['2']], ['павел', ['12A']],
      ['harpsichord', []]]) {
      await page.fill('#q', typed);
      await showsLots(page, lots);
    }
    await press(page, 'Clear filters');
  });

  await claim('categories and sorting are in the address, and survive a visit to a lot', async () => {
    await press(page, 'Clocks 2');
    await page.selectOption('#sort', 'Lowest price');
    await showsLots(page, ['12A', '1']);
    await page.reload();
    await page.click('[data-lot="12A"] a');
    await shows(page, '#ends', /\d\d:\d\d \w+/);
    assert.deepEqual([page.url(), await page.title()], [`${url}/sales/winter/lots/12A`, 'Lot 12A, Wall clock – Old Rooms']);
    await page.goBack();
    await shows(page, '#categories [aria-pressed=true]', 'Clocks');
    await showsLots(page, ['12A', '1']);
  });

  await claim('an old link opens its lot, and an unknown lot, sale or address is not found', async () => {
    await page.goto(`${url}/sales/winter#lot-9999`);
    await shows(page, 'h1:visible', 'Lot not found');
    assert.equal(await page.isVisible('#review'), false);
    for (const [path, heading] of [['sales/winter/lots/9999', 'Lot not found'], ['sales/autumn', 'Sale not found'], ['nowhere', 'Page not found']]) {
      assert.equal((await page.goto(`${url}/${path}`)).status(), 404);
      await shows(page, 'h1', heading);
    }
    await look(page, 'missing');
    await page.goto(`${url}/sales/winter#lot-2`);
    await shows(page, '#name', 'German violin');
    assert.equal(page.url(), `${url}/sales/winter/lots/2`);
  });

  await claim('the gallery shows each photograph, and zooms in on it', async () => {
    await press(page, 'Picture 2');
    await showsPicture(page, '#picture', `${photos[1].hash}/\\w+`);
    await look(page, 'lot');
    const size = page.viewportSize();
    await page.setViewportSize(phone.viewport);
    await page.evaluate(() => scrollTo(0, 0));
    const [title, bar] = [await page.locator('#name').boundingBox(), await page.locator('#bid').boundingBox()];
    assert.ok(title.y + title.height <= bar.y, 'on a phone, the bid bar does not cover the title');
    await page.setViewportSize(size);
    await page.click('#stage');
    await page.keyboard.press('ArrowRight');
    await showsPicture(page, '.zoom img', `${photos[0].hash}/large`);
    await press(page, 'Zoom in');
    assert.ok(await page.locator('.zoom .pane').evaluate(pane => pane.scrollWidth >= 2 * pane.clientWidth && pane.scrollLeft > 0));
    await look(page, 'zoom');
    await page.keyboard.press('Escape');
    await shows(page, '#views [aria-pressed=true]:first-child', '');
  });

  await claim('bids and the watchlist span sales and devices, and include what the browser remembered', async () => {
    await page.evaluate(() => localStorage.setItem('favourites winter', '437'));
    await press(page, 'Watch');
    await logIn(page, 'ann');
    await shows(page, '#watch[aria-pressed=true]', 'Watch');
    await placeBid(page, '650');
    await page.goto(`${url}/sales/live/lots/4`);
    await shows(page, '#me', 'Paddle 1');
    await press(page, 'Watch');
    await placeBid(page, '200');
    await until(async () => (await ann.get('/api/account/watchlist')).lots.length === 3);
    const other = await open(`${url}/account`, { ...phone, locale: 'fr-FR' });
    await other.click('#enter');
    await logIn(other, 'ann');
    await shows(other, '.mine li', /German violinLeading Closes in 2 h \d+ minCurrent bid500\s€Your maximum 650\s€/);
    await shows(other, '.mine li', /sextant.*Bid placed.*Your maximum 200\s€/);
    assert.deepEqual((await other.locator('.card').evaluateAll(cards => cards.map(card => card.dataset.lot))).sort(), ['2', '4', '437']);
    await look(other, 'account');
    await press(other, 'Watch lot 437');
    await until(async () => (await ann.get('/api/account/watchlist')).lots.length === 2);
    await other.close();
  });

  const desk = call => office.command('/api/sales/live/desk', { call });

  await claim('the page follows the auctioneer and keeps the video playing, but waits while the visitor types', async () => {
    await desk('next');
    await shows(page, '#live', /Now selling.*chronometer/);
    await shows(page, '#name', 'sextant');
    assert.ok(!requested.includes(video));
    await press(page, 'Show video');
    await page.frameLocator('#video iframe').getByText('On air').waitFor();
    await page.click('#go-live');
    await read(page, '#review', 'Bid €100');
    await page.click('#review');
    await shows(page, '#standing', 'Leading');
    await look(page, 'live');
    await office.command('/api/sales/live/desk', { call: 'hammer', lot: '1', bids: 1, amount: eur(100).minor });
    await desk('next');
    await shows(page, '#name', 'compass');
    await goToLot(page, '4');
    await page.fill('#amount', '25');
    await page.check('#follow');
    await desk('pass');
    await desk('next');
    await shows(page, '#live', /barometer.*Following is paused/s);
    assert.deepEqual([page.url(), await page.inputValue('#amount')], [`${url}/sales/live/lots/4`, '25']);
    await page.fill('#amount', '');
    await page.locator('#amount').blur();
    await shows(page, '#name', 'barometer');
    assert.deepEqual(requested.filter(address => !address.startsWith(`${url}/`)), [video]);
  });

  await claim('a video file plays in the browser’s own player, and stops when it is hidden', async () => {
    const film = 'https://video.example/room.webm';
    const body = Buffer.from(await page.evaluate(recordFilm));
    await page.route(film, route => route.fulfill({ contentType: 'video/webm', body }));
    await house.gavel(`sale set live --reason test --video ${film}`);
    await until(() => page.locator('#video video').evaluate(player => player.videoWidth === 320 && player.currentTime > 0));
    await look(page, 'video');
    await press(page, 'Hide video');
    assert.equal(await page.locator('video, iframe').count(), 0);
  });

  await claim('staff see a draft once they log in', async () => {
    await page.context().clearCookies();
    await page.goto(`${url}/sales/spring`);
    await press(page, 'Log in');
    await logIn(page, 'office');
    await shows(page, '#draft', 'Only admins can see this sale');
    await showsPicture(page, '.card img', '/small');
    await page.click('.card a');
    await shows(page, '#name', 'Sundial');
    assert.equal(await page.isVisible('#bid'), false);
    await page.goto(`${url}/`);
    await shows(page, '#sales li', 'DraftSpring sale');
  });

  await claim('a seller adds pictures to a shop item, and a broken file is named', async () => {
    await page.goto(`${url}/shop`);
    await press(page, 'List an item');
    for (const [name, value] of Object.entries({ name: 'Brass lamp', category: 'Lamps', price: '25' })) await page.fill(`dialog [name=${name}]`, value);
    await page.setInputFiles('dialog [name=pictures]', [file('broken.jpg'), file('back.png')]);
    await press(page, 'Save');
    await shows(page, '#notice', /Picture not added.*broken\.jpg/i);
    await press(page, 'Pictures of Brass lamp');
    await showsPicture(page, '.zoom img', `/api/shop/items/\\d+/photos/${photos[1].hash}/large`);
    await until(async () => (await (await fetch(`${url}/`)).text()).includes('"shop":"open"'));
  });

  await claim('a catalogue of 5,000 lots has few cards at a time, reaches its end, and returns to the same place', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    // Importing so many lots would take most of this test's time, so the board is lengthened on its way to the page.
    await page.route('**/api/sales/winter', async route => {
      const board = await (await route.fetch()).json();
      for (let n = 1001; board.order.length < 5000; ++n) {
        board.order.push(String(n));
        board.lots[n] = { ...board.lots[1], number: String(n), title: 'A long title '.repeat(1 + n % 7), estimate_low: n % 2, estimate_high: 0 };
        board.views[n] = { ...board.views[1], number: String(n), end: board.views[1].end + 3600000 };
      }
      await route.fulfill({ json: board });
    });
    await page.routeWebSocket(/winter/, socket => socket.send(JSON.stringify({ place: '1', now: Date.now() })));
    await page.goto(`${url}/sales/winter`);
    await shows(page, '#count', '5,000 lots');
    const gridHeight = () => page.locator('#lots').evaluate(grid => grid.offsetHeight);
    const height = await gridHeight();
    for (const share of [0.5, 1]) {
      await page.evaluate(top => scrollTo(0, top), share * height - 800);
      await until(() => page.evaluate(() => document.elementFromPoint(60, 400)?.closest('.card') ?? document.elementFromPoint(60, 440)?.closest('.card')));
      assert.ok(await page.locator('.card').count() <= 20);
      assert.ok(Math.abs(await gridHeight() - height) <= 2, `the grid keeps its height of ${height}`);
    }
    const last = page.locator('[aria-posinset="5000"] a');
    await last.scrollIntoViewIfNeeded();
    await last.hover();
    // A notice about the imitated feed may come or go. That changes scrollY, but must not move the lot on the screen.
    const { y } = await last.boundingBox();
    await last.click();
    await page.click('#back');
    await shows(page, '.card a:focus', 'Lot 5996');
    await until(async () => Math.abs((await last.boundingBox()).y - y) < 2);
  });
});
