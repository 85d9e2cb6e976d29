// The code pages that an import offers for a file that is not Unicode.
import { t } from '../all/words.js';
import { choice } from './forms.js';

/** The values are iconv names. @param {string} value @param {string} [usual] what applies if none is chosen */
export function encodingChoice(value, usual = 'Unicode (UTF-8)') {
  const codePages = [
    ['Windows-1252', t('Western European')],
    ['Macintosh', t('Western European')],
    ['CP850', t('Western European')],
    ['ISO-8859-15', t('Western European')],
    ['Windows-1250', t('Central European')],
    ['ISO-8859-2', t('Central European')],
    ['CP852', t('Central European')],
    ['Windows-1257', t('Baltic')],
    ['Windows-1251', t('Cyrillic')],
    ['Windows-1253', t('Greek')],
    ['Windows-1254', t('Turkish')],
    ['Windows-1255', t('Hebrew')],
    ['Windows-1256', t('Arabic')],
    ['CP932', t('Japanese')],
    ['GB18030', t('Simplified Chinese')],
    ['Big5', t('Traditional Chinese')],
    ['UTF-16LE', 'Unicode'],
    ['UTF-16BE', 'Unicode'],
  ];
  /** @type {[string, string][]} */
  const options = codePages.map(([name, script]) => [name, `${script} (${name})`]);
  return choice(t('Character encoding'), [['', usual], ...options], value);
}
