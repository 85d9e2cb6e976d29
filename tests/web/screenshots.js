// The manual's screenshots. `make screenshots` sets $SCREENSHOTS, the folder that receives them.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

/** @typedef {import('playwright-core').Page} Page */

const folder = process.env.SCREENSHOTS;

/** Saves the window, or one element, as a PNG with a palette. @param {Page} page @param {string} name @param {string} [selector] */
export async function screenshot(page, name, selector) {
  if (!folder) return;
  await page.mouse.move(0, 0);
  await page.evaluate(() => window.scrollTo(0, 0));
  const input = await (selector ? page.locator(selector) : page).screenshot({ animations: 'disabled' });
  writeFileSync(`${folder}/${name}.png`, execFileSync('pngquant', ['--speed', '1', '--quality', '0-92', '--strip', '-'], { input }));
}

/** Saves several windows side by side. @param {(url: string) => Promise<Page>} open @param {Page[]} pages @param {string} name */
export async function screenshotOfAll(open, pages, name) {
  if (!folder) return;
  let images = '';
  for (const page of pages) images += `<img src="data:image/png;base64,${(await page.screenshot({ animations: 'disabled' })).toString('base64')}">`;
  const sheet = await open('about:blank');
  await sheet.setContent(`<main style="display: flex; width: max-content; gap: 16px; background: #cfd6d2">${images}</main>`);
  await screenshot(sheet, name, 'main');
}
