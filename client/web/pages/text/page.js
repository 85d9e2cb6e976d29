// The legal notice and the privacy policy. The server fills in the text that the auction house has set.
import { config } from '../all/config.js';
import { $, fill } from '../all/dom.js';
import { setTitle, startPage } from '../all/frame.js';
import { t } from '../all/words.js';

const title = config.page === 'privacy' ? t('Privacy policy') : t('Legal notice');
startPage(() => {});
setTitle(title);
fill($('heading'), title);
