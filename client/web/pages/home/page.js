// The sales of the house, the open ones first.
import { $, el, fill, set } from '../all/dom.js';
import { account, accountButton, complain, gavel, recognise } from '../all/site.js';
import { date, number, t, translatePage } from '../all/words.js';

/** @param {import('../all/words.js').Api['SaleBrief']} sale */
function entry({ sale, available, title, start, lots, planned, open }) {
  if (!available) return el('li.entry', el('span.serif', sale), el('span.st.out', t('Temporarily unavailable')));
  const over = lots > 0 && !open && !planned;
  const runs = open > 0 || (planned > 0 && planned < lots);
  return el('li', set(el('a.entry',
    el('span.serif', title), runs ? el('span.st.lead', t('Open')) : el('span.st.watch', over ? t('Ended') : t('Not yet open')),
    el('span.small.quiet', start > 0 && date(start)), el('span.small.quiet', t('Lots: {0}', number(lots))),
  ), { href: `/sales/${sale}${over ? '/results' : ''}` }));
}

async function drawSales() {
  /** @type {{sales: Parameters<typeof entry>[0][]}} */
  const { sales } = await gavel.get('/api/sales');
  sales.sort((a, b) => Math.sign(b.open) - Math.sign(a.open) || Math.sign(b.planned) - Math.sign(a.planned) || b.start - a.start);
  fill($('sales'), ...sales.map(entry), !sales.length && el('li.quiet', t('There are no sales at the moment.')));
  if (sales.some(sale => !sale.available)) setTimeout(() => drawSales().catch(complain), 3000);
}

translatePage();
account.onchange = async () => {
  fill($('me'), accountButton());
  const { house } = await gavel.get('/api/health');
  $('house').hidden = house !== 'everybody' && !(house === 'staff' && account.me?.profile.role === 'house');
};
recognise().catch(complain);
drawSales().catch(complain);
