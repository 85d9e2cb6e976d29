// The catalogue: the sale's heading, categories, search, filters and sorting. The address keeps the visitor's choices.
import { config, saleUrl } from '../all/config.js';
import { $, arrange, button, el, fill, input, link, set } from '../all/dom.js';
import { bandsText, hasEnded, isSealed } from '../all/lots.js';
import { amount, api, board, currency, id, isCurrent, now, priceOf, views, watch } from '../all/sale.js';
import { loggedIn } from '../all/login.js';
import { complain, gavel, inform, isStaff } from '../all/site.js';
import { isWatched } from '../all/watchlist.js';
import { closesFrom, number, opensAt, t } from '../all/words.js';
import { drawGrid, focusCard, grid } from './grid.js';
import { fateAt, isVoided, mine, ownTotal, register, showTerms, softClose } from './mine.js';
import { scrollToList } from './place.js';
import { route } from './route.js';

/** @import { Api } from '../all/words.js' */

const chosen = { q: '', category: '', show: '', sort: '', view: '' };
/** The lots that match the search, best first. Without a search, it is undefined. @type {string[] | undefined} */
let matches;
/** Bids do not reorder the grid, so that a card never moves away from under a finger. */
let sorted = {
  source: /** @type {string[] | undefined} */ (undefined),
  isSearch: false,
  sort: '',
  lots: /** @type {string[]} */ ([]),
};
/**
 * The lots that have matched since the visitor last chose a filter or an order. They stay, and new matches go last.
 * @type {Set<string>}
 */
const listed = new Set();
const storage = navigator.cookieEnabled ? localStorage : undefined;
const viewKey = `view ${config.base}`;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let typing;
/** The matches while the search that the address names is in flight. @type {string[]} */
const pending = [];
/** The heading shows the first closing time, which a bid on one of these lots can change. @type {string[]} */
export let closingFirst = [];

/** @type {Record<string, (view: Api['LotView']) => unknown>} */
const filters = {
  open: view => !hasEnded(view),
  unbid: view => !hasEnded(view) && !view.bids && !isSealed(board.lots[view.number]),
  sold: view => view.state === 'sold',
  mine: fateAt,
  watched: view => isWatched(id, view.number),
};

/** @type {Record<string, (one: Api['LotView'], other: Api['LotView']) => number>} */
const orders = {
  '': (one, other) =>
    Number(hasEnded(one)) - Number(hasEnded(other)) ||
    (hasEnded(one) ? 0 : (one.end || Infinity) - (other.end || Infinity) || 0),
  number: () => 0,
  lowest: (one, other) => priceOf(one) - priceOf(other),
  highest: (one, other) => priceOf(other) - priceOf(one),
};

const isPersonal = () => ['mine', 'watched'].includes(chosen.show);
const lotCount = (/** @type {number} */ count) => (count === 1 ? t('1 lot') : t('{0} lots', number(count)));

/** Call this after a login or logout, so that the previous visitor's lots do not stay in the list. */
export function forgetOwnRows() {
  if (!isPersonal()) return;
  listed.clear();
  mine.onchange();
}

/** A search keeps its best matches first, unless the visitor has chosen an order. */
function sortedLots() {
  const source = matches ?? board.order;
  // A reconnection replaces the list of lots with an equal one.
  if (sorted.source !== source && !matches && !sorted.isSearch && String(sorted.source) === String(source))
    sorted.source = source;
  if (sorted.source === source && sorted.sort === chosen.sort) return sorted.lots;
  const found = new Set(source);
  const lots =
    matches && !chosen.sort
      ? matches
      : views()
          .filter(view => found.has(view.number))
          .sort(orders[chosen.sort])
          .map(view => view.number);
  sorted = { source, isSearch: Boolean(matches), sort: chosen.sort, lots };
  return lots;
}

/**
 * Sorting and filtering need the bids on all lots, but the page receives only some.
 * @param {boolean} reorder
 * @param {boolean} [isNewFilter]
 */
async function refreshBids(reorder, isNewFilter = true) {
  if (!watch.selective) return;
  await watch.refresh().catch(complain);
  if (reorder) sorted.source = undefined;
  if (reorder || (isNewFilter && chosen.show === 'unbid')) listed.clear();
  mine.onchange();
}

async function search() {
  const { q } = chosen;
  const found = q ? await gavel.get(`${api}/search`, { q }).catch(complain) : { lots: undefined };
  if (!found || q !== chosen.q) return;
  matches = found.lots;
  listed.clear();
  if (!q || chosen.sort || chosen.show) void refreshBids(true);
  mine.onchange();
}

/** @param {Partial<typeof chosen>} choices */
function choose(choices, needsBids = true) {
  const previous = chosen.q;
  Object.assign(chosen, choices);
  if ('view' in choices) storage?.setItem(viewKey, chosen.view);
  else listed.clear();
  if (needsBids) void refreshBids('sort' in choices);
  const query = String(new URLSearchParams(Object.entries(chosen).filter(([, value]) => value)));
  route.query = query && `?${query}`;
  history.replaceState(null, '', saleUrl(id) + route.query);
  if (chosen.q !== previous) {
    clearTimeout(typing);
    typing = setTimeout(search, chosen.q ? 150 : 0);
  }
  mine.onchange();
}

/** Takes the search and the filters from the address. */
export function readChoices() {
  const given = new URLSearchParams(location.search);
  const previous = chosen.q;
  chosen.category = given.get('category') ?? '';
  chosen.view = (given.get('view') ?? storage?.getItem(viewKey)) === 'list' ? 'list' : '';
  for (const name of /** @type {const} */ (['q', 'show', 'sort'])) {
    input(name).value = given.get(name) ?? '';
    // A list has no value if the address names an option that does not exist.
    chosen[name] = input(name).value ||= '';
  }
  const isNewFilter = route.query !== location.search;
  if (isNewFilter) listed.clear();
  route.query = location.search;
  const isUnsorted = !sorted.source || sorted.sort !== chosen.sort;
  if (isUnsorted || chosen.show) void refreshBids(isUnsorted, isNewFilter);
  if (chosen.q === previous) return;
  matches = pending;
  void search();
}

function clearChoices() {
  input('q').value = input('show').value = '';
  choose({ q: '', category: '', show: '' });
  input('q').focus();
}

/** @param {Api['LotView'][]} all */
function schedule(all) {
  const remaining = all.filter(view => !hasEnded(view));
  const { start } = board.sale;
  const firstEnd = remaining.reduce((first, view) => Math.min(first, view.end || Infinity), Infinity);
  if (!remaining.length) return all.length > 0 && t('This sale has ended.');
  if (!start) return t('The date of this sale will be announced.');
  return [
    firstEnd === Infinity && t('Live sale'),
    start > now() && opensAt(start, now()),
    firstEnd < Infinity && closesFrom(firstEnd, now()),
  ]
    .filter(Boolean)
    .map(sentence => `${sentence}.`)
    .join(' ');
}

/** On a phone, this text would push the lots off the first screen. */
const showVisiting = () => inform(t('Viewing and collection'), [el('p.lines', $('visiting').textContent)]);

/** @param {Api['LotView'][]} all */
function drawHeading(all) {
  const { title, tax } = board.sale.terms;
  const rates = bandsText(board.sale.terms.premium, currency);
  const premium =
    rates &&
    (tax > 0 && !board.sale.terms.tax_treatment
      ? t('Buyer’s premium: {0}, plus tax.', rates)
      : t('Buyer’s premium: {0}.', rates));
  fill($('title'), title);
  fill(
    $('about'),
    schedule(all),
    ' ',
    all.some(view => view.end && !hasEnded(view)) && el('span.wide', softClose(), ' '),
    premium,
    ' ',
    button('button.link', t('Sale terms'), showTerms),
    ' ',
    !$('visiting').hidden && button('button.link.narrow', t('Viewing and collection'), showVisiting),
  );
  const fates = all.map(fateAt);
  const belowReserve = all.filter((view, i) => fates[i] === 'leads' && view.reserve === 'not_met').length;
  const outbid = all.filter(view => fateAt(view) === 'outbid' && !isVoided(view.number)).length;
  const count = (/** @type {string} */ fate) => fates.filter(one => one === fate).length;
  fill(
    $('tally'),
    count('leads') > 0 &&
      isCurrent() &&
      (belowReserve
        ? el(
            'span.st.move.wraps',
            t('Leading on {0}, reserve not met on {1}', lotCount(count('leads')), lotCount(belowReserve)),
          )
        : el('span.st.lead', t('Leading on {0}', lotCount(count('leads'))))),
    outbid > 0 && el('span.st.out', t('Outbid on {0}', lotCount(outbid))),
    count('won') > 0 && el('span.st.lead', t('Won {0}', lotCount(count('won')))),
    mine.paddle
      ? link('a', t('My bids'), `${saleUrl(id)}?show=mine&view=list`)
      : !all.every(hasEnded) && button('button.link', t('Register to bid'), () => register()),
    all.some(hasEnded) && link('a', t('Results'), `${saleUrl(id)}/results`),
    isStaff() && link('a', t('Clerk’s desk'), `${saleUrl(id)}/desk`),
  );
  $('total').hidden = chosen.show !== 'mine';
  fill($('total-amount'), mine.paddle && (isCurrent() || !count('leads')) ? amount(ownTotal(all)) : '–');
}

/** @type {Map<string, HTMLElement>} */
const tabs = new Map();

/** @param {string[]} lots those that pass the search and the filter, or have kept their rows */
function drawCategories(lots) {
  const counts = new Map(board.order.map(lot => [board.lots[lot].category, 0]));
  for (const lot of lots) counts.set(board.lots[lot].category, (counts.get(board.lots[lot].category) ?? 0) + 1);
  const names = [...counts.keys()].filter(Boolean).sort((one, other) => one.localeCompare(other));
  counts.set('', lots.length);
  $('categories').hidden = !names.length;
  arrange(
    $('categories'),
    ['', ...names].map(category => {
      const tab = tabs.get(category) ?? button('button', '', () => choose({ category }));
      tabs.set(category, tab);
      return set(fill(tab, category || t('All'), ' ', el('span.fig', number(counts.get(category) ?? 0))), {
        'aria-pressed': String(category === chosen.category),
      });
    }),
  );
}

/** Whether a lot that has closed comes before one that is still to close. @param {string[]} lots */
function hasClosedLotsAhead(lots) {
  const shown = lots.map(lot => board.views[lot]);
  const closed = shown.findIndex(view => ['sold', 'passed'].includes(view.state));
  return closed >= 0 && shown.slice(closed).some(view => !hasEnded(view));
}

let drawnAsCurrent = true;

/** @param {boolean} changed false if only the time has passed */
export function drawCatalogue(changed) {
  // A clock tick can be the first to notice a slow connection, and the tally must not keep saying "Leading".
  if (!changed && drawnAsCurrent === isCurrent()) return drawGrid();
  drawnAsCurrent = isCurrent();
  const passes = filters[chosen.show] ?? (() => true);
  const inSale = new Set(board.order);
  const found = sortedLots().filter(lot => inSale.has(lot) && passes(board.views[lot]));
  for (const lot of found) if (!chosen.category || board.lots[lot].category === chosen.category) listed.add(lot);
  const lots = [...listed].filter(lot => inSale.has(lot));
  drawHeading(views());
  closingFirst = views()
    .filter(view => view.end && !hasEnded(view))
    .sort(orders[''])
    .slice(0, 8)
    .map(view => view.number);
  drawCategories([...new Set([...found, ...lots])]);
  fill($('count'), lotCount(lots.length));
  fill(
    $('none'),
    ...(board.order.length
      ? [t('No lots match.'), ' ', button('button.link', t('Clear filters'), clearChoices)]
      : [t('The catalogue is not online yet.')]),
  );
  $('none').hidden = lots.length > 0 || matches === pending;
  $('close-next').hidden = Boolean(matches) || !hasClosedLotsAhead(lots);
  grid.isList = chosen.view === 'list';
  grid.showsOwnBids = grid.isList && chosen.show === 'mine';
  set($('view'), { 'aria-pressed': String(grid.isList) });
  drawGrid(lots);
}

$('q').oninput = () => choose({ q: input('q').value.trim() }, false);
$('view').onclick = () => choose({ view: chosen.view ? '' : 'list' }, false);
// The page already follows the lots that close first, so it sorts without reading the board again.
$('close-next').onclick = () => {
  sorted.source = undefined;
  choose({ sort: (input('sort').value = '') }, false);
  scrollToList();
  focusCard(grid.lots[0]);
};
$('sort').onchange = () => choose({ sort: input('sort').value });
$('show').onchange = () => {
  choose({ show: input('show').value });
  if (isPersonal()) void loggedIn();
};
