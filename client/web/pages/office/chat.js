// Moderation of a sale's chat.
import { gavel, notice } from '../all/site.js';
import { t, time } from '../all/words.js';
import { count, edit } from './forms.js';
import { rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */

/** @param {Sale} sale @param {string} name */
const mute = (sale, name) =>
  edit(`${t('Mute')}: ${name}`, { length: count(t('Minutes (0: unmute)'), 3600000, 60000) }, async ({ length }) => {
    await gavel.command(`${sale.api}/room/enter`);
    await gavel.command(`${sale.api}/room/mute`, { name, length });
    notice('lead', t('Done'));
  });

/** @param {Sale} sale @param {Record<string, Api['Line']>} [lines] */
export function chatSection(sale, lines = {}) {
  const said = Object.values(lines)
    .filter(line => line.kind === 'said')
    .slice(-20)
    .reverse();
  return (
    said.length > 0 &&
    section(
      t('Chat'),
      null,
      table(
        t('Chat'),
        said,
        [
          [t('Name'), line => line.who],
          [t('Time'), line => time(line.time)],
          [t('Message'), line => line.text],
          ['', line => rowAction(t('Mute'), line.who, () => mute(sale, line.who)), 'num'],
        ],
        { props: line => ({ key: line.number }) },
      ),
    )
  );
}
