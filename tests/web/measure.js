// Measures the catalogue on a simulated phone. It is not a test, because the figures depend on the machine and its load.
//
//     node tests/web/measure.js          starts a node, and imports 600 lots with photographs and 5,000 lots without
//     node tests/web/measure.js URL      measures a catalogue that is already being served
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { browserFor } from './browser.js';
import { House, root } from './house.js';

const runs = 5;
const slowLine = { offline: false, latency: 150, downloadThroughput: 1600000 / 8, uploadThroughput: 750000 / 8 };
const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 3, isMobile: true, hasTouch: true };
const laptop = { viewport: { width: 1280, height: 720 } };
const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))];

/** Gives each lot a photograph of its own, because their hashes are the part of the catalogue that does not compress. */
async function addPhotographs(house, sale, lots) {
  const folder = `${root}tools/docs/sample`;
  const samples = readdirSync(folder, { recursive: true }).filter(name => /\.(png|jpg|webp)$/.test(name) && !/logo|cover/.test(name)).map(name => {
    execFileSync('vips', ['thumbnail', `${folder}/${name}`, `${house.directory}/sample.jpg[Q=90]`, '400']);
    return readFileSync(`${house.directory}/sample.jpg`);
  });
  mkdirSync(`${house.directory}/photos`);
  for (let lot = 1; lot <= lots; ++lot)
    writeFileSync(`${house.directory}/photos/${lot}.jpg`, Buffer.concat([samples[lot % samples.length], Buffer.from(String(lot))]));
  await house.gavel(`sale photos ${sale} photos`);
}

/** Runs in the page. Resolves when the first row has its prices and its pictures. */
const firstRowShown = () => new Promise(resolve => {
  const check = () => {
    const cards = [...document.querySelectorAll('.card')];
    const images = cards.filter(card => card.offsetTop === cards[0].offsetTop).map(card => card.querySelector('img'));
    if (!images.length || !images.every(image => image.complete && image.naturalWidth)) return requestAnimationFrame(check);
    const loaded = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
    resolve({ ms: performance.now(), bytes: loaded.reduce((sum, entry) => sum + entry.transferSize, 0), pictures: images.filter(image => !image.matches('.blank')).length });
  };
  check();
});

/** Runs in the page. Scrolls 50 pixels a frame, as a fast swipe does, and resolves with the time between frames. */
const frameTimes = () => new Promise(resolve => {
  const times = [];
  scrollTo(0, document.documentElement.scrollHeight / 2);
  const step = time => {
    times.push(time);
    scrollBy(0, 50);
    if (times.length < 300) requestAnimationFrame(step);
    else resolve(times.slice(1).map((one, i) => one - times[i]));
  };
  requestAnimationFrame(step);
});

async function measureLoading(open, url) {
  for (const [name, device] of Object.entries({ phone, laptop })) {
    const results = [];
    for (let run = 0; run < runs; ++run) {
      const page = await open('about:blank', device);
      const session = await page.context().newCDPSession(page);
      await session.send('Network.enable');
      await session.send('Network.emulateNetworkConditions', slowLine);
      await page.gotoWithoutWaiting(url, { waitUntil: 'commit' });
      results.push(await page.evaluate(firstRowShown));
      await page.close();
    }
    const times = results.map(result => Math.round(result.ms));
    console.log(`First row with ${results[0].pictures} pictures on a ${name}, at 1.6 Mbit/s and 150 ms: median ${quantile(times, 0.5)} ms, ` +
      `worst ${quantile(times, 1)} ms, ${Math.round(quantile(results.map(result => result.bytes), 0.5) / 1000)} KB (goal: 2,500 ms)`);
  }
}

async function measureScrolling(open, url) {
  const page = await open(url, phone);
  await page.evaluate(firstRowShown);
  const times = await page.evaluate(frameTimes);
  console.log(`Scrolling ${await page.textContent('#count')} on a phone: ${quantile(times, 0.5).toFixed(1)} ms a frame (median), ` +
    `${quantile(times, 0.95).toFixed(1)} ms (95th percentile)`);
}

const house = new House();
try {
  let [loaded, scrolled] = [process.argv[2], process.argv[2]];
  if (!loaded) {
    await house.open({ nodes: 1, keyed: false });
    await house.saleWithoutGuests('winter', 600);
    await addPhotographs(house, 'winter', 600);
    await house.saleWithoutGuests('large', 5000);
    for (const sale of ['winter', 'large']) await house.gavel(`sale start ${sale} --for 3h --every 10s`);
    const { url } = await house.web();
    [loaded, scrolled] = [`${url}/sales/winter`, `${url}/sales/large`];
  }
  const open = await browserFor(house);
  await measureLoading(open, loaded);
  await measureScrolling(open, scrolled);
} finally {
  await house.close();
}
