// What the customer reads about a payment or an order that did not succeed.

const DECLINED = new Map([
  ["INSUFFICIENT_FUNDS", "Your card has insufficient funds."],
  ["EXPIRED_CARD", "Your card has expired."],
  ["INCORRECT_DETAILS", "The card details are incorrect."],
  ["AUTHENTICATION_FAILED", "The authentication failed."],
  ["METHOD_UNUSABLE", "This payment method cannot be used."],
]);

/** By an order's `refusalCode`. Add the codes of your own approvers. */
const REFUSED = new Map([
  ["out-of-stock", "The article is out of stock."],
  ["timeout", "We could not check your order in time. Please try again later."],
]);

/** By an order's `reason`. */
const CANCELLED = new Map([
  ["UNKNOWN_USER", "We do not know your user ID."],
  ["INSUFFICIENT_CREDIT", "It exceeds your credit limit."],
  ["CURRENCY_MISMATCH", "Your credit limit is in another currency."],
  ["CREDIT_TIMEOUT", "We could not check your order in time. Please try again later."],
  ["PAYMENT_TIMEOUT", "The payment took too long. We will refund anything that you paid."],
  ["PAYMENT_DECLINED", "The payment was declined."],
  ["PAYMENT_ABANDONED", "The payment was not completed in time."],
  ["BY_CUSTOMER", "You cancelled it."],
  ["BY_STAFF", "Our staff cancelled it."],
]);

export const declined = ({ declineReason }) =>
  `${DECLINED.get(declineReason) ?? "The payment was declined."} Choose another payment method.`;

export const cancelled = ({ id, reason, refusalCode }) => (refusalCode
  ? `Order ${id} is cancelled (${refusalCode}). ${REFUSED.get(refusalCode) ?? "We cannot accept it."}`
  : `Order ${id} is cancelled. ${CANCELLED.get(reason) ?? "Please contact us for the reason."}`);
