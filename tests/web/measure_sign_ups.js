// Measures how long a saleroom of guests behind one address takes to sign up, and how pages load there meanwhile. It is not a test,
// because the figures depend on the machine and its load. It exits with code 1 if a request fails.
//
//     node tests/web/measure_sign_ups.js [GUESTS]      starts three nodes and a web server with the default limits (200 guests)
import { setTimeout as sleep } from 'node:timers/promises';
import { House, password } from './house.js';

const guests = Number(process.argv[2] ?? 200);
if (!Number.isInteger(guests) || guests < 1) throw new Error('GUESTS must be a whole number of 1 or more');

/** @type {string[]} */
const failures = [];

/** Sends a request once, as a proxy forwards it. @param {string} url @param {object} [body] @param {string} [token] */
async function request(url, body, token) {
  const response = await fetch(url, { method: body ? 'POST' : 'GET', body: body && JSON.stringify(body), headers: {
    'x-forwarded-for': '198.51.100.9', 'content-type': 'application/json', 'gavel-token': '1', ...token && { authorization: `Bearer ${token}` } } });
  const text = await response.text();
  if (!response.ok) throw new Error(`${new URL(url).pathname}: ${response.status} ${text}`);
  return text;
}

/** Returns how long the work took, in milliseconds. @param {() => Promise<unknown>} work */
async function timed(work) {
  const start = performance.now();
  await work().catch(error => failures.push(error.message));
  return performance.now() - start;
}

/** Repeats the work until the crowd is done, and describes its times. @param {Promise<unknown>} crowd @param {number} pause @param {() => Promise<unknown>} work */
async function during(crowd, pause, work) {
  const times = [];
  do times.push(await timed(work));
  while (!await Promise.race([crowd, sleep(pause)]));
  times.sort((a, b) => a - b);
  return `${times.length}, median ${Math.round(times[times.length >> 1])} ms, worst ${Math.round(Math.max(...times))} ms`;
}

const house = new House();
try {
  await house.open();
  await house.saleWithoutGuests('winter', 100);
  await house.gavel('sale start winter --for 1h');
  const { url } = await house.web('--proxy', '127.0.0.1');
  const { revision } = JSON.parse(await request(`${url}/api/sales/winter`)).sale;
  const loadPage = () => request(`${url}/sales/winter`).then(() => request(`${url}/api/sales/winter`));
  const crowd = Promise.all(Array.from({ length: guests }, (_, guest) => timed(async () => {
    await loadPage();
    const { token } = JSON.parse(await request(`${url}/api/account/sign-up`, { password, remember: true }));
    await request(`${url}/api/person`, { details: { email: `guest${guest}@example.org` } }, token);
    await request(`${url}/api/sales/winter/register`, { revision }, token);
  })));
  const [pages, logins] = await Promise.all([during(crowd, 100, loadPage),
    during(crowd, 2000, () => request(`${url}/api/account/sign-in`, { name: 'office', password }))]);
  console.log(`${guests} guests opened the sale, signed up and registered in ${(Math.max(...await crowd) / 1000).toFixed(1)} s (goal: 200 in 30 s)`);
  console.log(`Page loads from that address meanwhile: ${pages}\nLogins from that address meanwhile: ${logins}\nFailures: ${failures.length}`);
  for (const failure of new Set(failures)) console.log(`  ${failure}`);
  process.exitCode = failures.length ? 1 : 0;
} finally {
  await house.close();
}
