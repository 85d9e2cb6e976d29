// Lot labels with QR codes, laid out for standard label sheets. page.css has the sheets' measurements.
import { qrShape } from '../all/qr.js';
import { gavel, isStaff } from '../all/site.js';
import { t } from '../all/words.js';
import { choice, count, edit, text } from './forms.js';
import { action, h, screen, section } from './view.js';

/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['LotLabels']['labels'][number]} Label */

/** @type {Record<string, {name: string, size: number}>} */
const sheets = {
  a4: { name: 'A4, 3 × 7, 63.5 × 38.1 mm (Avery L7160)', size: 21 },
  letter: { name: 'Letter, 3 × 10, 2⅝ × 1 in (Avery 5160)', size: 30 },
};
const storageKey = 'gavel-label-sheet';

/** Only admins can read which paper the house uses. @param {Sale} sale */
async function usualSheet(sale) {
  const stored = localStorage.getItem(storageKey) ?? '';
  if (stored in sheets) return stored;
  const isLetter = isStaff()
    ? (await gavel.get('/api/ledger/settings')).settings.issuer.letter_paper
    : ['USD', 'CAD'].includes(sale.currency);
  return isLetter ? 'letter' : 'a4';
}

/** @param {Label[]} labels @param {string} typed lot numbers, or nothing for all */
function labelsNamed(labels, typed) {
  if (!typed.trim()) return labels;
  return typed
    .split(/[\s,]+/)
    .filter(Boolean)
    .map(number => {
      const label = labels.find(one => one.lot.toLowerCase() === number.toLowerCase());
      if (!label) throw new Error(t('This sale has no lot {0}.', number));
      return label;
    });
}

/** @param {Label | null} label null for a label that was already used */
function labelView(label) {
  if (!label) return h('li');
  const { viewBox, d } = qrShape(label.qr);
  return h(
    'li',
    null,
    h('svg.qr', { viewBox, role: 'img', 'aria-label': label.url }, h('path', { d })),
    h('p', null, h('span.fig', null, label.lot), label.title),
  );
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function labelsTab(sale) {
  const { labels } = await gavel.get(`${sale.api}/labels`);
  let chosen = { sheet: await usualSheet(sale), used: 0, lots: '' };
  const choose = async () => {
    await edit(
      t('Choose labels'),
      {
        sheet: choice(
          t('Label sheet'),
          Object.entries(sheets).map(([key, { name }]) => [key, name]),
          chosen.sheet,
        ),
        used: count(t('Labels already used on the first sheet'), chosen.used),
        lots: text(t('Only these lots, such as 1, 2, 12A'), chosen.lots),
      },
      async values => {
        labelsNamed(labels, values.lots);
        chosen = values;
        localStorage.setItem(storageKey, values.sheet);
        screen.draw();
      },
    );
    return false;
  };
  const printSheets = () => {
    print();
    return false;
  };
  return () => {
    const { name, size } = sheets[chosen.sheet];
    const places = [...Array(chosen.used % size).fill(null), ...labelsNamed(labels, chosen.lots)];
    return [
      section(
        t('Lot labels'),
        [action(t('Choose labels'), choose), action(t('Print'), printSheets, 'button.main')],
        h('p', null, name),
        h('p.quiet', null, t('Each code opens the lot’s page.'), ' ', t('Print at 100%, without margins or headers.')),
      ),
      Array.from({ length: Math.ceil(places.length / size) }, (_, page) =>
        h(`ul.labels.${chosen.sheet}`, null, places.slice(page * size, (page + 1) * size).map(labelView)),
      ),
    ];
  };
}
