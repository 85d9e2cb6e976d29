// The masthead and the footer, with the auction house's name, logo, colour and contact details.
import { config, houseName, url } from './config.js';
import { $, button, el, fill, link, set } from './dom.js';
import { logIn } from './login.js';
import { account, become, gavel, inform, isStaff, recognise, tellNotLoaded } from './site.js';
import { t, translatePage } from './words.js';

const { house } = config;
let paddle = 0;

export const setTitle = (/** @type {string} */ title) => (document.title = `${title} – ${houseName}`);

/** The relative luminance that WCAG defines. @param {number[]} channels red, green and blue, from 0 to 255 */
function luminanceOf(channels) {
  const [red, green, blue] = channels.map(value =>
    value <= 10 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/**
 * Text and status colours need AA contrast on the house's colour. A pale colour gets dark text, and a medium one is
 * darkened.
 */
export function applyColour() {
  let channels = house.colour.match(/[0-9a-f]{2}/gi)?.map(digits => parseInt(digits, 16));
  if (!channels) return;
  const isPale = luminanceOf(channels) >= 0.72;
  while (!isPale && luminanceOf(channels) > 0.075) channels = channels.map(value => Math.floor(value * 0.97));
  set(document.documentElement, { '--house': `rgb(${channels.join(' ')})` }).classList.toggle('pale-house', isPale);
}

const logo = () => set(el('img.logo'), { src: url(house.logo || '/pages/all/icon.svg'), alt: '' });

/** A link to the home page for the staff pages, which have no room for a masthead. */
export const homeLink = () => set(link('a.home', logo(), url('/')), { 'aria-label': houseName });

const brand = () =>
  set(el('a.brand', house.logo && logo(), el('span', houseName, house.tagline && el('small', house.tagline))), {
    href: url('/'),
  });

/** A phone's masthead has no room for the links. */
function showMenu() {
  const entries = /** @type {NodeListOf<HTMLAnchorElement>} */ ($('mast').querySelectorAll('a.wide:not([hidden])'));
  const list = el('ul', ...[...entries].map(entry => el('li', link('a.tap', entry.text, entry.href))));
  list.onclick = () => list.closest('dialog')?.close();
  inform(t('Menu'), [list]);
}

/** @param {string} current */
function drawMasthead(current) {
  const entry = (/** @type {string} */ label, /** @type {string} */ path) =>
    set(link('a.wide', label, url(path)), { 'aria-current': path === current && 'page' });
  const navigation = el(
    'nav',
    entry(t('Sales'), '/'),
    entry(t('Results'), '/#past'),
    entry(t('Search'), '/search'),
    set(entry(t('Shop'), '/shop'), { id: 'to-shop' }),
    (house.address || house.email || house.phone) && link('a.wide', t('Contact'), '#contact'),
    set(entry(t('Back office'), '/office'), { id: 'to-office', hidden: '' }),
    set(el('span'), { id: 'me' }),
    button('button.link.narrow', t('Menu'), showMenu),
  );
  fill(
    $('mast'),
    link('a.skip', t('Skip to content'), '#main'),
    el('div.wrap', brand(), set(navigation, { 'aria-label': t('Main') })),
  );
}

/** An empty shop is of use only to a seller, who can list the first item. */
function drawShopEntry() {
  const sells = ['seller', 'house'].includes(account.me?.profile.role ?? '');
  $('to-shop').hidden = config.shop !== 'open' && !sells && location.pathname !== url('/shop');
}

/** Stays until the visitor acts, so that no other notice can replace it. */
function drawLoginState() {
  const ended = [
    el('span.st.out', t('Your login has ended.')),
    ` ${t('Log in to see whether you are leading or outbid.')} `,
    button('button.link.tap', t('Log in again'), () => logIn()),
    ' ',
    button('button.link.tap', t('Dismiss'), () => become(null)),
  ];
  const totp = [
    el('span.st.out', t('Two-step login is required for staff.')),
    ' ',
    link('a.tap', t('Set up'), url('/account/settings#security')),
  ];
  fill($('login-state'), ...(account.hasEnded ? ended : account.me?.totp_missing ? totp : []));
}

function drawMe() {
  $('to-office').hidden = !isStaff() && !account.me?.profile.clerk;
  if (!account.me)
    return void fill(
      $('me'),
      button('button.link', t('Log in'), () => logIn()),
    );
  const own = el(
    'a',
    el('span', t('Account')),
    paddle > 0 && el('span.paddle', el('span.sr', `${t('Paddle')} `), paddle),
  );
  fill(
    $('me'),
    set(own, { href: url('/account'), 'aria-current': location.pathname.startsWith(url('/account')) && 'page' }),
  );
}

/** Shows the visitor's paddle in this sale next to the link to the account. @param {number} number */
export function showPaddle(number) {
  if (number === paddle) return;
  paddle = number;
  drawMe();
}

function drawFooter() {
  /** @param {string} title @param {(HTMLElement | false | '')[]} links */
  const column = (title, links) =>
    links.some(Boolean) && el('div', el('h2', title), el('ul', ...links.map(one => one && el('li', one))));
  const page = (/** @type {'legal' | 'privacy'} */ name, /** @type {string} */ label) =>
    house.pages.includes(name) && link('a', label, url(`/${name}`));
  fill(
    $('contact'),
    el(
      'div.wrap',
      el(
        'div.cols',
        brand(),
        house.address && el('div', el('h2', t('Visit')), el('address.lines', house.address)),
        column(t('Contact'), [
          house.email && link('a', house.email, `mailto:${house.email}`),
          house.phone && link('a', house.phone, `tel:${house.phone.replace(/[^+\d]/g, '')}`),
        ]),
        column(t('Browse'), [
          link('a', t('Sales'), url('/')),
          config.shop !== 'none' && link('a', t('Shop'), url('/shop')),
        ]),
        column(t('Legal'), [page('privacy', t('Privacy policy')), page('legal', t('Legal notice'))]),
      ),
      el(
        'p.legal.spread',
        el('span', `© ${new Date().getFullYear()} ${houseName}`),
        set(link('a.tap', t('Cluster status'), url('/house')), { id: 'house', hidden: '' }),
        el('span', t('Runs on Gavel')),
      ),
    ),
  ).hidden = false;
}

/** Shows the footer's link to the cluster page if this visitor may open it. */
export async function offerClusterPage() {
  const { house: audience } = await gavel.get('/api/health').catch(() => ({ house: 'nobody' }));
  $('house').hidden = audience !== 'everybody' && !(audience === 'staff' && isStaff());
}

/** Some e-mails link to `#email=ADDRESS`. The address must not stay in a URL that the reader may share. */
function offerLoginLink() {
  const email = new URLSearchParams(location.hash.slice(1)).get('email');
  if (!email) return;
  history.replaceState(history.state, '', location.pathname + location.search);
  import('./login_link.js').then(links => links.offerLinkTo(email)).catch(tellNotLoaded);
}

/**
 * Translates the page, draws its frame and finds out who is logged in.
 * @param {() => unknown} onaccount runs once that is known, and after each login and logout
 * @param {string} [current] the path of the masthead entry that this page belongs to
 */
export function startPage(onaccount, current = '') {
  translatePage();
  applyColour();
  if (house.logo) document.querySelector('link[rel=icon]')?.setAttribute('href', url(house.logo));
  drawMasthead(current);
  drawShopEntry();
  drawFooter();
  account.onchange = () => {
    drawShopEntry();
    drawLoginState();
    drawMe();
    return onaccount();
  };
  void recognise();
  offerLoginLink();
  addEventListener('hashchange', offerLoginLink);
}
