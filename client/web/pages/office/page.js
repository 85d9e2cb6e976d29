// The back office: its navigation, and which screen an address shows. The pages use only the documented HTTP API.
import { config, houseName, url } from '../all/config.js';
import { $, fill } from '../all/dom.js';
import { askAboutDoubts } from '../all/doubts.js';
import { applyColour, setTitle } from '../all/frame.js';
import { logIn, logOut } from '../all/login.js';
import { readOwnName } from '../all/person.js';
import { account, explain, gavel, isStaff, recognise } from '../all/site.js';
import { hasUnsavedWork, mayDiscard, openForms, protectTypedWork } from '../all/unsaved.js';
import { t, translatePage } from '../all/words.js';
import { advancesScreen } from './advances.js';
import { bankScreen } from './bank.js';
import { closedDebitsScreen } from './bank_debits.js';
import { bankLinesScreen } from './bank_lines.js';
import { booksScreen } from './books.js';
import { peopleImport } from './import.js';
import { logScreen } from './log.js';
import { mailScreen } from './mail.js';
import { shopScreen } from './money.js';
import { payoutRunScreen, payoutsScreen } from './payouts.js';
import { peopleScreen, personScreen } from './people.js';
import { render } from './preact.js';
import { reportScreen } from './reports.js';
import { saleScreen, salesScreen } from './sales.js';
import { settingsScreen } from './settings.js';
import { needsFirstAdmin, setupScreen, welcomeScreen } from './setup.js';
import { action, h, heading, screen } from './view.js';

/** @import { Draw } from './view.js' */

askAboutDoubts();

let ownName = '';

const pathNow = () => location.hash.slice(1).split('/').filter(Boolean).map(decodeURIComponent);

/** @returns {Draw} */
function loginScreen() {
  const why = account.me?.totp_missing
    ? t('Two-step login is required for staff.')
    : t('To use the back office, log in as an admin or a clerk.');
  return () => [
    heading(t('Back office'), null),
    h('p', null, why),
    h(
      'p',
      null,
      action(t('Log in'), () => logIn(), 'button.main'),
    ),
  ];
}

/** @param {string[]} path @returns {Promise<Draw>} */
async function load([area, id, tab]) {
  if (!isStaff() && !account.me?.profile.clerk) return (await needsFirstAdmin()) ? welcomeScreen() : loginScreen();
  if (isStaff() && (!area || area === 'setup')) return (await setupScreen(Boolean(area))) || salesScreen();
  if (area === 'log') return logScreen(id);
  if (area === 'books' && id === 'payouts') return tab ? payoutRunScreen(Number(tab)) : payoutsScreen();
  if (area === 'books' && id === 'advances') return advancesScreen();
  if (area === 'shop') return shopScreen();
  if (area === 'settings') return id === 'mail' ? mailScreen() : settingsScreen();
  if (area === 'books' && id === 'bank' && tab === 'closed') return closedDebitsScreen();
  if (area === 'books' && id === 'bank') return tab === 'lines' ? bankLinesScreen() : bankScreen();
  if (area === 'books' && id === 'reports') return reportScreen(tab);
  if (area === 'books') return booksScreen();
  if (area === 'people') return id === 'import' ? peopleImport(tab) : id ? personScreen(Number(id)) : peopleScreen();
  return id ? saleScreen(id, tab) : salesScreen();
}

function rail() {
  const current = location.hash.split('/')[1] || 'sales';
  const areas = [
    ['sales', t('Sales')],
    ['people', t('People')],
    ...(isStaff()
      ? [
          ['shop', t('Shop')],
          ['books', t('Books')],
          ['settings', t('Settings')],
          ['log', t('Staff log')],
        ]
      : []),
  ];
  return h(
    'div',
    null,
    h(
      'a.brand',
      { href: '#/sales' },
      h('span', null, config.house.name || houseName, h('small', null, t('Back office'))),
    ),
    h(
      'nav',
      { 'aria-label': t('Back office') },
      areas.map(([area, label]) =>
        h('a', { href: `#/${area}`, 'aria-current': area === current ? 'page' : undefined }, label),
      ),
    ),
    h(
      'p.user',
      null,
      account.me && h('b', null, ownName),
      h('a', { href: url('/') }, t('View site')),
      account.me && action(t('Log out'), logOut, 'button.link'),
    ),
  );
}

/** @type {Draw} */
let draw = () => null;
let loads = 0;
let shownAddress = '';

screen.draw = () => {
  render(rail(), $('rail'));
  render(draw(), $('screen'));
};

screen.reload = async () => {
  const [own, address] = [++loads, location.hash];
  /** @type {Draw} */
  let next;
  // The old screen stays visible while the next one loads, but must not take a click that is meant for that one.
  $('screen').inert = address !== shownAddress;
  $('screen').ariaBusy = 'true';
  for (const leave of screen.onLeave.splice(0)) leave();
  try {
    next = await load(pathNow());
    // The house gets its name during the setup, after this page has loaded.
    if (isStaff()) config.house.name ||= (await gavel.get('/api/settings/profile')).profile.name;
  } catch (error) {
    next = () => [
      heading(t('Back office'), null),
      h('p.wrong', { role: 'alert' }, explain(error)),
      h(
        'p',
        null,
        action(t('Try again'), () => true),
      ),
    ];
  }
  const name = await readOwnName(account.me?.account ?? '');
  if (own !== loads) return;
  ownName = name;
  const isNew = address !== shownAddress;
  [draw, shownAddress] = [next, address];
  $('screen').inert = false;
  $('screen').ariaBusy = null;
  if (isNew) render(null, $('screen'));
  screen.draw();
  const title = document.querySelector('h1');
  setTitle(title?.textContent ?? '');
  if (isNew) title?.focus();
};

let isDiscarding = false;

addEventListener('hashchange', async ({ oldURL }) => {
  if (!isDiscarding && hasUnsavedWork()) {
    // The address has already changed, so it is restored while the user decides.
    history.pushState(null, '', oldURL);
    isDiscarding = await mayDiscard();
    if (isDiscarding) history.back();
    return;
  }
  isDiscarding = false;
  for (const dialog of openForms()) dialog.close();
  fill($('notice'));
  void screen.reload();
});
protectTypedWork();
translatePage();
applyColour();
account.onchange = screen.reload;
await recognise();
