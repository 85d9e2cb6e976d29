// Chromium for the tests: $CHROMIUM, or that on the PATH. With $PICTURES, a directory, each look leaves its pictures there.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium } from 'playwright-core';
import { password, patience, until } from './house.js';

/** @typedef {import('playwright-core').Page} Page */

export const phone = { viewport: { width: 320, height: 640 } };
const laptop = { viewport: { width: 1280, height: 720 } };

// The headless shell has the same engine. It draws no browser window, which saves much of a test's CPU time.
const launchOptions = () => ({
  executablePath: process.env.CHROMIUM ?? String(execSync('command -v chromium-headless-shell || command -v chromium')).trim(),
  args: ['--disable-gpu', '--disable-software-rasterizer', '--disable-quic', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});

/** A page of Gavel that has not called `markReady` yet. */
const starting = 'html:not([data-ready]):has(> head > script#data)';

/**
 * Makes `goto` and `reload` wait until the page is ready. After any other navigation, clicks and taps wait, because
 * Playwright repeats them until their target receives pointer events. @param {Page} page
 */
async function waitForEachPage(page) {
  await page.addInitScript(selector => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`${selector} { pointer-events: none }`);
    document.adoptedStyleSheets = [sheet];
  }, starting);
  page.gotoWithoutWaiting = page.goto.bind(page);
  for (const method of ['goto', 'reload']) {
    const navigate = page[method].bind(page);
    page[method] = async (...options) => {
      const response = await navigate(...options);
      await page.waitForFunction(selector => !document.querySelector(selector), starting);
      return response;
    };
  }
}

/** Opens an address, and allows clicks before the page is ready. @param {Page} page @param {string} url */
export async function openEarly(page, url) {
  await page.gotoWithoutWaiting(url);
  await page.evaluate(() => document.adoptedStyleSheets = []);
}

/** @param {Page} page @param {string} url */
async function load(page, url) {
  page.setDefaultTimeout(patience);
  await waitForEachPage(page);
  page.errors = [];
  page.on('pageerror', error => page.errors.push(error.stack));
  page.on('console', message => /Content Security/.test(message.text()) && page.errors.push(message.text()));
  await page.goto(url);
  return page;
}

/** Returns what opens an address for a new visitor. @param {import('./house.js').House} house */
export async function browserFor(house) {
  const browser = await chromium.launch(launchOptions());
  house.atEnd.push(() => browser.close());
  return async (/** @type {string} */ url, options = {}) => load(await browser.newPage({ ...laptop, locale: 'en-GB', ...options }), url);
}

/** Starts a browser whose profile stays on disk. `page.context().close()` quits it. @param {import('./house.js').House} house @param {string} url */
export async function startOwnBrowser(house, url) {
  const context = await chromium.launchPersistentContext(`${house.directory}/browser`, { ...launchOptions(), ...laptop, locale: 'en-GB' });
  house.atEnd.push(() => context.close());
  return load(context.pages()[0], url);
}

/** @param {Page} page @param {string} selector @param {string | RegExp} text */
export const shows = (page, selector, text) => page.locator(selector, { hasText: text }).first().waitFor().catch(async () =>
  assert.fail(`${selector} does not show ${text}, but ${await page.locator(`${selector}, #notice, .wrong`).allTextContents()} ${page.errors}`));

/** Waits until the back office has drawn the data that it is loading. @param {Page} page */
const reloaded = page => page.locator('#screen[aria-busy]').waitFor({ state: 'detached' });

/** @param {Page} page @param {string | RegExp} name */
export const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

/** Waits until the text has been on the page for longer than a person's reaction time. @param {Page} page @param {string} selector @param {string | RegExp} text */
export async function read(page, selector, text) {
  await shows(page, selector, text);
  await page.waitForTimeout(850);
}

/** Submits the open login dialog, and waits until it closes or shows an error. @param {Page} page @param {string} name */
export async function logIn(page, name, typed = password) {
  await page.fill('dialog[open] [name=name]', name);
  await page.fill('dialog[open] [name=password]', typed);
  await page.keyboard.press('Enter');
  // The page shows the login before the dialog closes, but gets no keys until then.
  await page.locator('dialog:has([name=password]) .wrong:empty').first().waitFor({ state: 'detached' });
  // The office then reloads its screen, which forgets what was typed.
  await reloaded(page);
}

/** Fills the open dialog by its labels. @param {Page} page @param {Record<string, string | boolean>} values */
async function fillDialog(page, values) {
  const dialog = page.locator('dialog[open]').last();
  for (const [label, value] of Object.entries(values)) {
    const control = dialog.getByLabel(RegExp(`^${label}`)).first();
    if (typeof value === 'boolean') await control.setChecked(value);
    else if (await control.evaluate(element => element.tagName === 'SELECT')) await control.selectOption(value);
    else await control.fill(value);
  }
  return dialog;
}

/** Fills the open dialog by its labels, and submits it. */
export async function submit(page, values = {}) {
  const dialog = await fillDialog(page, values);
  const shown = await dialog.elementHandle();
  await dialog.locator('button.main').click();
  await until(() => shown.evaluate(element => !element.isConnected)).catch(async () => assert.fail(await dialog.locator('.wrong').last().textContent()));
  await reloaded(page);
}
export const fillIn = async (page, button, values) => press(page, button).then(() => submit(page, values));

/** Answers the question "Is this correct?" that `action` raises. @param {Page} page @param {string | RegExp} text @param {Promise<unknown>} action */
export const confirming = (page, text, action) => Promise.all([action, read(page, 'dialog[aria-label="Is this correct?"]', text).then(() =>
  page.getByRole('dialog', { name: 'Is this correct?' }).getByRole('button', { name: 'Confirm' }).click())]);

/** Lets the next request arrive, but loses its response. A command's session expires before the client repeats it. @param {Page} page @param {string} path */
export function loseResponse(page, path) {
  return page.route(`**${path}`, async route => {
    await route.fetch();
    if (route.request().headers()['gavel-request'])
      await page.route(`**${path}`, again => again.fulfill({ status: 410, json: { verdict: 'expired', message: '' } }), { times: 1 });
    await route.abort();
  }, { times: 1 });
}

/**
 * Submits the open dialog and loses the response. The dialog must stay open, and say that the outcome is unknown.
 * @param {Page} page @param {string} path @param {Record<string, string | boolean>} [values]
 */
export async function submitWithoutResponse(page, path, values = {}) {
  const dialog = await fillDialog(page, values);
  await loseResponse(page, path);
  await dialog.locator('button.main').click();
  await shows(page, 'dialog .wrong', 'may have been booked. Submit it again');
}

/** Follows a link in the back office, and waits for its screen. @param {Page} page @param {string} name */
export async function follow(page, name) {
  await page.getByRole('link', { name, exact: true }).first().click();
  await page.evaluate(() => new Promise(resolve => setTimeout(resolve)));
  await page.locator('#screen:not([inert])').waitFor();
}

/** Opens a lot of the sale that is on the page, as a link of version 1.0.0 does. @param {Page} page @param {string} lot */
export async function goToLot(page, lot) {
  await page.evaluate(lot => location.hash = `#lot-${lot}`, lot);
  await shows(page, '#name .fig', RegExp(` ${lot}\\b`));
}

/** Types an amount, if one is given, then reviews and confirms the bid. @param {Page} page @param {string} [typed] */
export async function placeBid(page, typed) {
  if (typed) await page.fill('#amount', typed);
  await page.click('#review');
  await read(page, '#confirm:visible #yes', /\d/);
  await page.click('#yes');
  await page.locator('#confirm').waitFor({ state: 'hidden' });
}

/** Waits until the catalogue shows exactly these lots. @param {Page} page @param {string[]} lots */
export async function showsLots(page, lots) {
  const shown = () => page.locator('.card').evaluateAll(cards => cards.map(card => card.dataset.lot));
  await until(async () => String(await shown()) === String(lots)).catch(async () => assert.deepEqual(await shown(), lots));
}

/** Returns the amounts that are clipped, broken across lines or beyond the edge of the screen. @param {Page} page */
export const cutAmounts = page => page.evaluate(() => {
  const cut = [];
  const texts = document.createTreeWalker([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    if (text.parentElement.closest('.sr') || !text.parentElement.checkVisibility()) continue;
    for (const { 0: amount, index } of text.data.matchAll(/[€–][\d,.]*\d|\d[\d,.]*\s€/g)) {
      const range = new Range();
      range.setStart(text, index + Number(amount.startsWith('–')));
      range.setEnd(text, index + amount.length);
      const { left, right, top, bottom } = range.getBoundingClientRect();
      let isCut = left < 0 || right > innerWidth || new Set([...range.getClientRects()].map(line => line.top)).size > 1;
      for (let parent = text.parentElement; parent; parent = parent.parentElement) {
        const [box, { overflowX, overflowY }] = [parent.getBoundingClientRect(), getComputedStyle(parent)];
        if (overflowX !== 'visible' || parent.matches('.card, .state, button')) isCut ||= left < box.left - 1 || right > box.right + 1;
        if (overflowY === 'hidden' || parent.matches('.card')) isCut ||= top < box.top - 3 || bottom > box.bottom + 3;
      }
      if (isCut) cut.push(text.data);
    }
  }
  return cut;
});

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The sizes and themes of every check, and those that are added when screenshots are saved. */
const settings = [['dark', phone.viewport], ['light', laptop.viewport]];
let looks = 0;
const forScreenshots = [['light', { width: 390, height: 844 }], ['dark', { width: 390, height: 844 }], ['dark', laptop.viewport]];

/**
 * Checks that the page fits a small phone and a laptop, that axe-core finds nothing with any of its rules, and that no script failed.
 * @param {Page} page @param {string} name @param {object} [axeOptions]
 */
export async function look(page, name, axeOptions = {}) {
  const before = page.viewportSize();
  if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axeSource);
  // In CI, axe-core reads a page in only one of the settings, which take turns. `make check` reads it in both.
  const skipped = process.env.GAVEL_FEWER_CASES && settings[looks++ % settings.length][1];
  for (const [colorScheme, viewport] of process.env.PICTURES ? [...forScreenshots, ...settings] : settings) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(viewport);
    const { violations } = viewport === skipped ? { violations: [] }
      : await page.evaluate(options => window.axe.run({ preload: false, iframes: false, resultTypes: ['violations'], ...options }), axeOptions);
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${name}-${viewport.width}-${colorScheme}.png`, fullPage: ['house', 'home', 'settings', 'documents'].some(long => name.startsWith(long)) });
    assert.deepEqual(violations.map(({ id, nodes }) => `${name}: ${id} at ${nodes[0].html}`), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width, `${name} fits ${viewport.width} pixels`);
  }
  await page.setViewportSize(before);
  assert.deepEqual(page.errors, []);
}
