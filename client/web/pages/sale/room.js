// The sale's room, and a lot's likes. Everybody listens; a visitor enters the room only to speak.
import { $, button, el, fill, input, set } from '../all/dom.js';
import { api, board, id } from '../all/sale.js';
import { loggedIn } from '../all/login.js';
import { account, complain, explain, gavel, verdictOf } from '../all/site.js';
import { fromServer, number, t } from '../all/words.js';
import { mine } from './mine.js';

/** @import { Post } from '../all/api.js' */

/** Likes are anonymous counts, so only this browser knows which lots its visitor has liked. */
const storage = navigator.cookieEnabled ? localStorage : undefined;
const liked = new Set(storage?.getItem(`likes ${id}`)?.split(' '));
let lastLine = 0;
let moderates = false;
/** The node chooses each speaker's name. The visitor's name is the one on the line that the visitor sent last. */
let own = { account: '', line: 0, name: '' };
/** The name whose lines were drawn without a mute button. */
let spared = '';
let busy = false;

/** @param {() => Promise<unknown>} deed @param {(error: unknown) => unknown} [onerror] */
async function attempt(deed, onerror = error => fill($('unsaid'), explain(error))) {
  if (busy) return;
  busy = true;
  fill($('unsaid'));
  if (await loggedIn()) await deed().catch(onerror);
  busy = false;
}

/** @type {Post} */
const inRoom = (path, fields) =>
  gavel.command(path, fields).catch(async error => {
    if (verdictOf(error) !== 'not_present') throw error;
    await gavel.command(`${api}/room/enter`);
    return gavel.command(path, fields);
  });

/** @param {string} text */
async function say(text) {
  const { number: line } = await inRoom(`${api}/room/say`, { text });
  own = { ...own, account: account.me?.account ?? '', line };
  input('text').value = '';
  mine.onchange();
}

/** @param {import('../all/words.js').Api['Line']} line */
function lineOf({ kind, who, text }) {
  if (kind !== 'said') return el('li.call', fromServer('moderation', text));
  return el(
    'li',
    el('b', el('bdi', fromServer('speaker', who))),
    ' ',
    el('bdi', text),
    ' ',
    moderates &&
      who !== spared &&
      button('button.link.small', t('Mute for a day'), () =>
        attempt(() => inRoom(`${api}/room/mute`, { name: who, length: 86400000 })),
      ),
  );
}

/** @param {string} lot */
async function like(lot) {
  board.likes[lot] = (await gavel.command(`/api/likes/${id}/${lot}`)).total;
  storage?.setItem(`likes ${id}`, [...liked.add(lot)].join(' '));
  mine.onchange();
}

/** @param {string} lot */
export function drawRoom(lot) {
  fill($('h-talk'), t('Chat ({0} online)', number(board.visitors || 1)));
  fill($('likes'), number(board.likes[lot] ?? 0));
  set($('like'), {
    'aria-pressed': String(liked.has(lot)),
    onclick: () => liked.has(lot) || attempt(() => like(lot), complain),
  });
  const talk = $('talk');
  const isStaff = account.me?.profile.role === 'house';
  own.name = own.account === account.me?.account ? (board.lines[own.line]?.who ?? own.name) : '';
  if (moderates !== isStaff || (isStaff && spared !== own.name)) {
    [moderates, spared, lastLine] = [isStaff, own.name, 0];
    fill(talk);
  }
  const news = Object.values(board.lines).filter(line => line.number > lastLine);
  if (!news.length) return;
  const atEnd = talk.scrollHeight - talk.scrollTop - talk.clientHeight < 40;
  lastLine = news[news.length - 1].number;
  talk.append(...news.map(lineOf));
  while (talk.children.length > 200) talk.children[0].remove();
  if (atEnd) talk.scrollTop = talk.scrollHeight;
}

$('chat').addEventListener('toggle', () => ($('talk').scrollTop = $('talk').scrollHeight));
$('say').onsubmit = event => {
  event.preventDefault();
  const text = input('text').value.trim();
  if (text) void attempt(() => say(text));
};
