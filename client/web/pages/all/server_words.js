// Translates what the servers write in English: their refusals, and stored texts such as a lot's notes. words.js loads
// this file only for another language, so it must not import words.js.

/** @typedef {(english: string, ...values: unknown[]) => string} Translate */

/** Marks an English text, so that the test of the language files finds it. */
const phrase = (/** @type {string} */ english) => english;

/** The wording of these texts is part of the stored data, so it never changes. The first phrase that fits counts. */
const phrases = {
  /** What a note of a lot or a sale records. Bidders see only the notes that have a reason. */
  event: [
    phrase('paused'),
    phrase('resumed'),
    phrase('ended by the house'),
    phrase('timed lots ended by the house'),
    phrase('withdrawn'),
    phrase('opened again'),
    phrase('some lots opened again'),
    phrase('reopened'),
    phrase('rescheduled'),
    phrase('put off'),
    phrase('terms changed'),
    phrase('terms changed to full disclosure'),
    phrase('sale cancelled'),
    phrase('offered to the next bidder, paddle {0}'),
    phrase('bid {0} voided'),
    phrase('entered by staff: {0} (was {1})'),
    phrase('entered by staff: {0}'),
    phrase('{0} corrected'),
  ],
  /** The results and the fields that such a note names. */
  detail: [
    phrase('sold to paddle {0} for {1}'),
    phrase('not sold'),
    phrase('title'),
    phrase('description'),
    phrase('estimate'),
    phrase('picture'),
    phrase('photographs'),
    phrase('maker'),
    phrase('category'),
    phrase('condition report'),
    phrase('fair market value'),
    phrase('live or timed'),
    phrase('marks'),
    phrase('start price'),
    phrase('reserve'),
    phrase('price to buy now'),
    phrase('steps'),
    phrase('seller'),
    phrase('quantity'),
    phrase('tax'),
    phrase('premium'),
    phrase('resale right'),
    phrase('consignment terms'),
  ],
  /** A note's reason, if Gavel wrote or proposed it. */
  reason: [
    phrase('the clerk is disconnected'),
    phrase('resumed by the clerk'),
    phrase('bidding was unavailable for {0}, so the closing time is extended by {1}'),
    phrase('bidding was unavailable for over an hour, so the timed lots close {0} hours later'),
    phrase("the server's clock was ahead, so the closing time is extended by {0}"),
    phrase('restored from a backup; later bids may be lost'),
    phrase('restored from the archive'),
    phrase('the catalogue was imported again'),
    phrase('the same photographs were uploaded again'),
    phrase('a photograph was replaced'),
    phrase("the consignor's record was linked"),
    phrase('Clerical error'),
    phrase('Bid sheet'),
    phrase('Imported results'),
  ],
  /** Why a card payment failed. */
  decline: [
    phrase('insufficient funds'),
    phrase('the card has expired'),
    phrase("the card's limit is exceeded"),
    phrase('the bank did not confirm the payment'),
    phrase('the checkout could not be opened: {0}'),
    phrase('the auction house cannot accept cards at the moment'),
  ],
  /** What the deletion of an account waits for. */
  obstacle: [
    phrase('an open bid on lot {0} in sale {1}'),
    phrase('the offer of lot {0} in sale {1}'),
    phrase('the invoice for paddle {0} in sale {1}'),
    phrase('the invoice for lot {0} in sale {1}'),
    phrase('the invoice for a pledge in sale {0}'),
    phrase('the payment of invoice {0} in sale {1}'),
    phrase('the payment of invoice {0}'),
    phrase('the refund of invoice {0}'),
    phrase('the end of consigned lot {0} in sale {1}'),
    phrase('the move of consigned lot {0} in sale {1}'),
    phrase('the settlement of lot {0} in sale {1}, which is archived and must be reopened first'),
    phrase('the settlement of lot {0} in sale {1}'),
    phrase('the settlement of shop purchase {0}'),
    phrase('the payout of settlement {0}'),
    phrase('the deduction of advance {0}'),
    phrase('the repayment of settlement {0}'),
    phrase('the confirmation of payout run {0}'),
    phrase('an open bid in auction {0}'),
    phrase('the end of auction {0}'),
    phrase('the payment of purchase {0}'),
    phrase('the shipment of purchase {0}'),
    phrase('the removal of items from the shop'),
    phrase('the sale or recall of consigned shop item {0}'),
  ],
  /** A speaker's name in a sale's chat. */
  speaker: [phrase('Paddle {0}'), phrase('Guest {0}')],
  /** What a moderator has done there. */
  moderation: [
    phrase('mutes {0} for {1}'),
    phrase('lets {0} speak again'),
    phrase('makes {0} a moderator'),
    phrase('removes {0} as a moderator'),
  ],
};

/** @typedef {keyof typeof phrases} Kind */

/** The kinds whose placeholders contain a list of further phrases. @type {Partial<Record<Kind, Kind>>} */
const nested = { event: 'detail', decline: 'decline', moderation: 'speaker' };

/**
 * A text that fits no phrase, such as a reason that staff typed, stays as it is.
 * @param {Kind} kind @param {string} text @param {Translate} t @returns {string}
 */
export function translate(kind, text, t) {
  const inner = nested[kind];
  const translateValue = (/** @type {string} */ value) =>
    inner
      ? value
          .split(', ')
          .map(part => translate(inner, part, t))
          .join(', ')
      : value;
  for (const one of phrases[kind]) {
    const found = text.match(`^${one.replace(/[().]/g, '\\$&').replace(/\{\d\}/g, '(.+?)')}$`);
    if (found) return t(one, ...found.slice(1).map(translateValue));
  }
  return text;
}

/** What a refusal's code means. @type {Record<string, string>} */
const meanings = {
  admin_required: phrase('A clerk cannot do this. Ask an admin.'),
  bid_arrived: phrase('Another bid has just come in. Check the amount and try again.'),
  bidding_limit_exceeded: phrase('This would exceed the bidding limit. The auction house can raise it.'),
  busy: phrase('The server is busy. Try again in a moment.'),
  buy_now_too_low: phrase('The buy-now price must be at least the start price and the reserve.'),
  deletion_pending: phrase('This account is being deleted. Cancel the deletion to continue.'),
  edit_conflict: phrase('This has just been changed. Reload the page, then try again.'),
  estimate_invalid: phrase('The high estimate is below the low one. Correct one of them.'),
  higher_bid_exists: phrase(
    'This paddle has bid at least as much. Check the result, or have an admin override this check.',
  ),
  holder_unconfirmed: phrase('This name has a paddle that is not linked to an account. The auction house can link it.'),
  link_invalid: phrase('This link has expired or was already used. Request a new one.'),
  lot_already_sold: phrase('The lot is already sold. Check the lot number, or correct its result.'),
  lot_has_bids: phrase('The lot has bids, which prevent this change. Void them, or withdraw the lot.'),
  lot_not_ended: phrase('Bidding has not ended, or an offer is pending. Wait for that, or end it first.'),
  lot_number_invalid: phrase('That is not a valid lot number. Use one such as 12 or 12A.'),
  lot_number_repeated: phrase('A lot number occurs twice. Give each lot its own number.'),
  lot_on_desk: phrase('A lot is still open at the clerk’s desk. Sell or pass it first.'),
  maximum_not_allowed: phrase(
    'This sealed lot accepts no maximum bid. Reload the page, and bid the exact amount that you want to pay.',
  ),
  maximum_not_raised: phrase('A maximum bid can only be raised. Enter a higher amount.'),
  not_offered: phrase('This lot is no longer on offer. Reload the page.'),
  not_open: phrase('The lot is not open. Reload the page, and check its status.'),
  not_paid: phrase('This is not paid in full. The payment must be recorded first.'),
  not_registered: phrase('The bidder is not registered for this sale. Register first.'),
  nothing_due: phrase('Nothing is due, so there is nothing to pay.'),
  nothing_to_undo: phrase('There is nothing to undo.'),
  paddle_has_bids: phrase('This paddle has bids, so its number cannot be changed.'),
  paddle_taken: phrase('This number is taken. Choose another one.'),
  payment_exceeds_balance: phrase('The payment is more than the balance due. Check the amount.'),
  payment_pending: phrase('A card payment is still in progress. Wait for its result.'),
  rate_limited: phrase('The server is busy. Try again in a moment.'),
  reason_required: phrase('This change needs a reason. Enter one.'),
  reserve_not_met: phrase('The price is below the reserve or the start price. Check the price, or ask an admin.'),
  sale_not_started: phrase('The sale has not begun yet. Wait for its start, or reschedule it.'),
  sale_paused: phrase('The sale is paused. Try again after it has resumed.'),
  schedule_invalid: phrase('These times are not possible. They must be in the future, in order, and within a year.'),
  settlement_open: phrase('This person has an unpaid settlement. Record a payout on it instead.'),
  staff_required: phrase('Your account is not allowed to do this. Ask an admin.'),
  too_long: phrase('The text is too long. Shorten it.'),
  undo_outdated: phrase('The lot has changed since that step, so you cannot undo it.'),
  unknown_lot: phrase('There is no such lot. Check its number.'),
  unknown_paddle: phrase('This paddle is not registered. Check the number, or register the bidder.'),
};

/** Returns the lot and the paddle that a message names, because one request can have many. @param {string} message @param {Translate} t */
function subjectsIn(message, t) {
  const [lot, paddle] = [/\blot ([\dA-Z](?:[\w.-]*\w)?)/, /\bpaddle (\d+)/].map(pattern => message.match(pattern)?.[1]);
  return [lot && t('Lot {0}', lot), paddle && t('Paddle {0}', paddle)].filter(Boolean).join(', ');
}

/**
 * Explains a refusal by its code. For a rare one on a page for staff, it returns nothing, because staff need the details
 * of the English message.
 * @param {{verdict?: string, code: string, message: string}} error @param {Translate} t @param {string} path of the page
 */
export function explainRefusal({ verdict, code, message }, t, path) {
  if (code in meanings) return [subjectsIn(message, t), t(meanings[code])].filter(Boolean).join(': ');
  if (verdict && !/^\/(office|house|sales\/[^/]+\/desk)\/?$/.test(path))
    return t('That did not work. Check your entries, or contact the auction house. Error code: {0}', code);
}
