// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kNothingDue = "nothing of the invoice is open";
constexpr auto kTooManyInvoices = "the sale was billed anew too often";
constexpr auto kCreditNote = "{0} is a credit note: it counts with {1}";
constexpr auto kTooManyPayments = "the invoice has as many payments as it can have";
constexpr auto kInvalidPaymentMethod = "only payments by bank and in cash are entered";
constexpr auto kInvalidReference = "a reference is text of {0} bytes at most";
constexpr auto kDuplicatePayment = "the payment {0} was entered before";
constexpr auto kNotOverpaid = "nothing was paid too much: name the amount that is paid back";
constexpr auto kRefundTooLarge = "that is more than the {0} that were paid";
constexpr auto kPaymentTooLarge = "that is more than the {0} that are open";
constexpr auto kNotOwnInvoice = "that is no invoice of {0}";
constexpr auto kInvoiceOutdated =
    "a result or the terms have changed since that invoice: pay when the house has corrected it";
constexpr auto kTooManyAttempts = "it was tried too often: pay by bank or in cash";
constexpr auto kCatalogueChanged = "somebody else has changed the catalogue meanwhile: try again";
constexpr auto kTooManyLots = "a sale has {0} lots at most";
constexpr auto kPictureMissing = "lot {0}: its picture has not come";
constexpr auto kSellerHasBid = "lot {0}: that seller has bid for it; void those bids first";
constexpr auto kTooManyCorrections = "lot {0} was corrected too often";
constexpr auto kTermsChanged = "somebody else has just changed the terms: try again";
constexpr auto kCurrencyFixed = "the sale has lots or bidders: its currency is fixed";
constexpr auto kIncrementsFixed = "the sale has bids: its steps are fixed";
constexpr auto kPremiumOnlyFalls = "the sale has bids: its premium may only fall";
constexpr auto kCapFixed = "lots have opened: the cap is fixed";
constexpr auto kImportInterrupted = "somebody else has begun an import meanwhile: try again";
constexpr auto kDuplicateLot = "lot {0} comes twice";
constexpr auto kTooManyInterventions = "the house has stepped in too often";
constexpr auto kReasonRequired = "a reason is needed, of 1 to 256 bytes, which everybody sees";
constexpr auto kInvalidBidderName = "a bidder's name is text of 1 to {0} bytes";
constexpr auto kTooManyBidders = "the sale has as many bidders as it can have";
constexpr auto kInvalidBidderLimit = "a limit is {0} at most";
constexpr auto kTermsOutdated = "the terms have just changed: read them again";
constexpr auto kStartInPast = "that start is in the past";
constexpr auto kStartTooLate = "a sale starts within a year";
constexpr auto kInvalidSchedule = "lots end after their start, within a year, and at most a day after one another";
constexpr auto kNothingToStart = "the sale has no lot that is still planned";
constexpr auto kLiveLotInSale = "the clerk sells a lot: it ends by the hammer";
constexpr auto kLotRequired = "a whole sale can be paused, resumed and ended; for all else name the lot";
constexpr auto kLiveLot = "the clerk sells this lot: it ends by the hammer";
constexpr auto kAlreadyWithdrawn = "the lot was withdrawn before";
constexpr auto kReopenBeforeEnd = "the lot has not ended";
constexpr auto kReopenBought = "a bid has bought the lot: void it first";
constexpr auto kLiveIsEnglish = "a clerk sells by rising bids";
constexpr auto kDeskBusy = "the clerk sells another lot";
constexpr auto kInvalidReopenTime = "a lot opens until a later time";
constexpr auto kOfferBeforeEnd = "only a lot that was sold or passed can be offered";
constexpr auto kInvalidOfferTime = "the bidder needs time to answer";
constexpr auto kNoNextBidder = "nobody else has bid for the lot";
constexpr auto kUnknownBid = "the lot has no such bid that counts";
constexpr auto kVoidAfterOffer = "the lot was offered to others since: open it again first";
constexpr auto kOfferOverLimit = "lots won and led leave too little of the limit";
constexpr auto kChargedByClient = "only nodes tell what the payment service has answered";
constexpr auto kArchiveOpenLot = "lot {0} has not ended";
constexpr auto kArchivePendingPayment = "the payment service has yet to answer for an invoice";
constexpr auto kArchiveUnbilled = "not all that is sold is billed";
constexpr auto kArchiveUnsettled = "{0} is not settled";
constexpr auto kUndoAfterChange = "the lot is no longer as the clerk has left it";
constexpr auto kTooManyUndos = "too much was undone at this lot";
constexpr auto kLotStillOnDesk = "lot {0} is still on the desk";
constexpr auto kNoLotLeft = "no lot is left";
constexpr auto kNotALiveLot = "lot {0} does not wait for the clerk";
constexpr auto kTooManyHammers = "the lot was hammered and undone too often";
constexpr auto kAskTooLow = "ask more than the price, and the start price at least";
constexpr auto kCalledTwice = "it was called twice: hammer, or pass";
constexpr auto kNoBids = "nobody has bid: pass the lot";
constexpr auto kWrongPaddle = "another bidder leads";
constexpr auto kUnknownPaddle = "nobody has paddle {0}";
constexpr auto kPaddleRequired = "the leading bid came from the floor: its paddle is needed";
constexpr auto kHammerOverLimit = "that is beyond the bidder's limit";
constexpr auto kUndoAfterBids = "the lot has had bids since it was opened";
constexpr auto kFarAbove = "{0} would be enough";
constexpr auto kFloorBidNotLive = "a bid without a bidder comes from the floor of a lot that the clerk sells";
constexpr auto kNotRegistered = "only who is registered for the sale can bid";
constexpr auto kBidTooLarge = "a bid is {0} at most";
constexpr auto kLotFull = "the lot has as many bids as it can hold";
constexpr auto kSaleFull = "the sale has as many bids as it can hold";
constexpr auto kLimitInOtherCurrency = "the account's limit is in another currency: ask the house for one in this sale";
constexpr auto kBidOverLimit = "the limit is {0}, for lots won and the full maxima of lots led";
constexpr auto kNamesakeHasPaddle =
    "the house has given a paddle to somebody of your name without an account: if that is you, ask it to link them";
constexpr auto kClerkAbsent = "nobody is at the clerk's desk";
constexpr auto kPicturesTooLarge =
    "a sale keeps pictures of {0} MiB each and {1} MiB in all: make them smaller, or give their addresses";
constexpr auto kPictureInterrupted = "somebody else is sending a picture: try again";
constexpr auto kPictureCorrupt = "the pieces do not make up the picture";
constexpr auto kMalformedSaleCommand = "not a command of a sale: {0}";
constexpr auto kMalformedSaleChatCommand = "not a command of the chat: {0}";

}  // namespace gavel::released
