// Opens the address in its argument. Each line of input calls a method of the page, as in ["keyboard.press", "n"].
import { createInterface } from 'node:readline';
import { browserFor } from '../../../tests/web/browser.js';

const atEnd = [];
const page = await (await browserFor({ atEnd }))(process.argv[2]);
// Playwright's own selectors poll up to 500 ms apart. This checks at each frame.
page.waitForText = (...wanted) => page.waitForFunction(
  ([selector, text]) => [...document.querySelectorAll(selector)].some(one => one.textContent.includes(text)), wanted);
for await (const line of createInterface({ input: process.stdin })) {
  const [method, ...parameters] = JSON.parse(line);
  const [name, part] = method.split('.').reverse();
  try {
    const result = await (part ? page[part] : page)[name](...parameters);
    console.log(JSON.stringify({ result: typeof result === 'object' ? null : result, error: page.errors.pop() }));
  } catch (error) {
    console.log(JSON.stringify({ error: error.message }));
  }
}
for (const close of atEnd) await close();
