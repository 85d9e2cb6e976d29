// Keeps pages open for tests/cluster/upgrade_trial.py, and never reloads them.
// Each line of stdin is a JSON list with the name of a step and its arguments. The script prints "done" after each step.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { browserFor, follow, openEarly, placeBid, shows } from './browser.js';

const atEnd = [];
const visit = await browserFor({ atEnd });
const pages = {};

const steps = {
  async open(name, url, account) {
    const page = pages[name] = await visit('about:blank', { ignoreHTTPSErrors: true });
    const login = await page.request.post(new URL('/api/account/login', url).href, { data: account });
    assert.equal(login.status(), 200);
    await openEarly(page, url); // The pages of version 1.6.0 do not say when they are ready.
  },
  shows: (name, selector, text) => shows(pages[name], selector, text),
  follow: (name, link) => follow(pages[name], link),
  bid: (name, amount) => placeBid(pages[name], amount),
};

try {
  for await (const line of createInterface({ input: process.stdin })) {
    const [step, ...values] = JSON.parse(line);
    await steps[step](...values);
    assert.deepEqual(Object.values(pages).flatMap(page => page.errors), []);
    console.log('done');
  }
} finally {
  await Promise.all(atEnd.map(close => close()));
}
