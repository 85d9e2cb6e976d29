// The heading and the tabs that the account's pages share.
import { $, button, fill, set } from '../all/dom.js';
import { setTitle } from '../all/frame.js';
import { logIn, logOut } from '../all/login.js';
import { readOwnName } from '../all/person.js';
import { account } from '../all/site.js';
import { t } from '../all/words.js';

function markTab() {
  const tabs = [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll('.tabs a'))].filter(
    tab => tab.pathname === location.pathname,
  );
  const current = tabs.find(tab => tab.hash === location.hash) ?? tabs[0];
  for (const tab of tabs) set(tab, { 'aria-current': tab === current && 'true' });
  // On a phone, the later tabs are beyond the edge of the screen.
  current.parentElement?.scrollTo({ left: current.offsetLeft - innerWidth / 3 });
}

async function drawName() {
  const name = account.me?.account;
  fill($('who'));
  if (!name) return;
  const shown = await readOwnName(name);
  if (account.me?.account === name) fill($('who'), t('Logged in as {0}', shown));
}

/** Hides the previous account's data. Call this after each login and logout. */
export function drawHeading() {
  $('own').hidden = true;
  $('anonymous').hidden = Boolean(account.me);
  void drawName();
  fill($('leave'), account.me && button('button.link', t('Log out'), logOut));
}

/** The section that the address names was hidden while the page loaded, so the browser could not scroll to it. */
export function scrollToSection() {
  markTab();
  if (!['#bids', '#details'].includes(location.hash)) document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

setTitle(t('Your account'));
addEventListener('hashchange', markTab);
$('enter').onclick = () => logIn();
$('create').onclick = () => logIn(true);
