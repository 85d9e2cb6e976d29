// A live sale: the "Now selling" bar, following the auctioneer from lot to lot, and the house's video.
import { lotUrl } from '../all/config.js';
import { $, el, fill, input, set } from '../all/dom.js';
import { hasEnded, nameOf, priceText, timeOrState } from '../all/lots.js';
import { picturesOf, show } from '../all/photos.js';
import { atTheDesk, bidderOf, board, id, lotOf, views } from '../all/sale.js';
import { t } from '../all/words.js';
import { mine } from './mine.js';
import { currentLot, goToLot } from './route.js';

/**
 * Following starts when the visitor's lot is the one being sold, and stops when the visitor goes to another page of the
 * sale.
 */
let following = false;
/** The visitor has cleared the checkbox, so following does not start by itself. */
let declined = false;
let videoShown = false;

export const stopFollowing = () => (following = false);

/**
 * Goes to the lot that the auctioneer is selling, and returns whether it did.
 * @param {boolean} busy the visitor is typing or confirming a bid
 */
export function followAuctioneer(busy) {
  const { live, last, next } = atTheDesk();
  const lot = currentLot();
  if (!declined && lot && lot === (live ?? (next.length ? last : undefined))?.number) following = true;
  if (!following || busy || !live || !lot || live.number === lot) return false;
  goToLot(live.number, 'auctioneer');
  return true;
}

/** @param {string} address */
function playerFor(address) {
  const source = new URL(address);
  if (/\.(mp4|webm|ogv|m3u8)$/i.test(source.pathname))
    return set(el('video'), { src: address, controls: '', autoplay: '', playsinline: '' });
  // YouTube refuses to show its ordinary pages in a frame.
  const youtube =
    /(^|\.)youtube\.com$/.test(source.hostname) &&
    (source.searchParams.get('v') ?? source.pathname.match(/^\/live\/([\w-]+)/)?.[1]);
  return set(el('iframe'), {
    sandbox: 'allow-scripts allow-same-origin allow-presentation',
    allow: 'autoplay; fullscreen; picture-in-picture',
    referrerpolicy: 'strict-origin',
    title: t('Video'),
    src: youtube ? `${source.origin}/embed/${encodeURIComponent(youtube)}` : address,
  });
}

/** The player loads only on request, because its host learns the visitor's address. @param {string} address */
function drawVideo(address) {
  const shown = videoShown ? address : '';
  set(fill($('show-video'), shown ? t('Hide video') : t('Show video')), {
    'aria-expanded': String(Boolean(shown)),
  }).hidden = !address;
  if ($('video').dataset.address === shown) return;
  $('video').dataset.address = shown;
  fill($('video'), shown && playerFor(shown)).hidden = !shown;
}

/** @param {boolean} busy the visitor is typing or confirming a bid */
export function drawLive(busy) {
  const { live, last, next } = atTheDesk();
  const video = board.sale.presentation?.video && !views().every(hasEnded) ? board.sale.presentation.video : '';
  const view = live ?? (board.sale.start && (last || video) ? next.at(0) : undefined);
  drawVideo(video);
  $('live').hidden = !view && !video;
  $('live-picture').hidden = $('live-lot').hidden = $('follow-option').hidden = !view;
  $('go-live').hidden = !view || view.number === currentLot();
  $('live').classList.toggle('idle', !view);
  if (!view) return;
  const lot = lotOf(view.number);
  const href = lotUrl(id, view.number);
  show($('live-picture'), picturesOf(id, lot.terms)[0]);
  set(
    fill(
      $('live-lot'),
      el('span.small', live ? el('span.st.move', t('Now selling')) : el('span.st.watch', t('Up next'))),
      el('span.serif', ...nameOf(lot.terms)),
    ),
    { href },
  );
  fill($('live-price'), priceText(lot));
  fill(
    $('live-call'),
    live && live.bids > 0 && el('span.wide', `${bidderOf(live.leader)}. `),
    live && timeOrState(lot),
  );
  set(fill($('go-live'), t('Go to lot {0}', view.number)), { href });
  input('follow').checked = following;
  fill(
    $('follow-label'),
    following && busy && live && live.number !== currentLot()
      ? t('Following is paused while you bid')
      : t('Follow the auctioneer'),
  );
}

$('follow').onchange = () => {
  const wanted = input('follow').checked;
  const { live, next } = atTheDesk();
  if (wanted && !currentLot()) goToLot((live ?? next[0]).number, 'visitor');
  [following, declined] = [wanted, !wanted];
  mine.onchange();
};
$('show-video').onclick = () => {
  videoShown = !videoShown;
  mine.onchange();
};
