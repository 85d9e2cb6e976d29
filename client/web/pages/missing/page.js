// The page for an unknown address, sale or lot.
import { config, saleUrl, url } from '../all/config.js';
import { $, fill, set } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { isStaff } from '../all/site.js';
import { t } from '../all/words.js';

// A draft is "not found" until a member of staff logs in.
let wasPublic = false;
startPage(() => {
  if (wasPublic && isStaff() && config.missing === 'sale') location.reload();
  wasPublic = !isStaff();
});

if (config.missing === 'sale') {
  fill($('heading'), t('Sale not found'));
  fill($('why'), t('This sale does not exist.'));
} else if (config.missing === 'lot') {
  fill($('heading'), t('Lot not found'));
  fill($('why'), t('This sale has no lot with that number.'));
  set(fill($('onward'), t('All lots')), {
    href: saleUrl(location.pathname.slice(url('/sales/').length).split('/')[0]),
  });
}
setTitle($('heading').textContent ?? '');
