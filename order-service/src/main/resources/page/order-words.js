// An order's state and events in words.
import {badge} from "./console/parts.js";
import {stageOf} from "./journey.js";
import {because} from "./words.js";

const UNDOING = "The cancellation is complete once any reserved credit is released and any payment is refunded.";

const STAGES = {
  PLACED: {state: "Unknown status", tone: "", next: "This status comes from a newer release. Reload the page to see its details."},
  CREDIT: {
    state: "Checking credit", tone: "info", waits: "user-service to reserve the credit",
    next: "Once the credit is reserved and any approval is granted, the payment is requested. If the reservation is refused or times out, the order is cancelled.",
  },
  PAYMENT: {
    state: "Taking payment", tone: "info", waits: "payment-service to capture the payment",
    next: "Once the payment is captured, the order is confirmed. If the payment is declined or times out, the order is cancelled.",
  },
  DELAYED: {state: "Waiting for the customer or bank", tone: "warn"},
  CONFIRMED: {state: "Confirmed", tone: "good", next: "The order can be shipped."},
  FULFILLED: {state: "Fulfilled", tone: "good", next: "No unit is open. An operator can enter a return for units that come back."},
  RELEASE: {state: "Releasing credit", tone: "warn", next: UNDOING},
  REFUND: {state: "Refund pending", tone: "warn", next: UNDOING},
  SETTLED: {state: "Cancelled", tone: "bad", next: "Nothing is owed: any reserved credit is released and any payment is refunded."},
};

const REFUND = "payment-service to refund the payment or confirm that nothing was charged";

/** Details by the API's `waitingFor`. */
const WAITS = {
  approval: {
    state: "Awaiting approval",
    next: "Nothing is charged or confirmed until the order is approved. If the approval is refused or times out, the order is cancelled.",
  },
  customer: {
    state: "Waiting for the customer", waits: "the customer to authenticate, or to choose another card",
    next: "Once the customer pays, the order is confirmed. If the customer takes no action, the order is cancelled and nothing is charged.",
  },
  bank: {
    state: "Waiting for the bank", waits: "the customer's bank to settle the debit",
    next: "A debit takes several days to settle. The order is then confirmed and the customer receives an email.",
  },
  "credit release": {waits: "user-service to release the credit"},
  refund: {waits: REFUND},
  "credit release and refund": {waits: `user-service to release the credit, and ${REFUND}`},
};

/** Details by an order's `reversal` or `shippingHold`. */
const REVERSALS = {
  REFUND_FAILED: {state: "Refund failed", tone: "bad", text: "A refund did not reach the customer, so the shop still owes it."},
  REFUNDED: {state: "Refunded", tone: "warn", text: "The whole payment is refunded, or its refund has been requested."},
  CHARGED_BACK: {state: "Charged back", tone: "warn", text: "The shop lost a dispute and keeps nothing of the payment."},
  DISPUTED: {state: "Disputed", tone: "warn", text: "The customer disputes the payment. Unless it is only an inquiry, nothing can be refunded until the bank has decided."},
  COVERED: {state: "On hold", tone: "warn", text: "Money that is worth the open units has gone back, or is owed to the customer."},
  OTHER_MODE: {state: "On hold", tone: "warn", text: "It was paid in Stripe's other mode, such as with a test card before the shop went live."},
  UNKNOWN: {state: "Confirmed", tone: "warn", text: "payment-service does not answer, so the payment may have been refunded."},
};

/** order-service learns of a reversal a moment after payment-service. A failed refund can be of only a part of the payment. */
export const isOnHold = ({shippingHold, reversal}) => Boolean(shippingHold || (reversal && reversal !== "REFUND_FAILED"));

/** The hold REFUNDED also stands for a partial refund, which is no reversal. */
const holdOf = ({shippingHold}) => (shippingHold === "REFUNDED" ? "COVERED" : shippingHold);

export const holdInWords = (order) => REVERSALS[order.reversal ?? holdOf(order)]?.text ?? "The order is on hold.";

function reversalInWords(order) {
  const reversal = order.reversal ?? holdOf(order);
  const {state, tone, text} = REVERSALS[reversal] ?? {};
  if (!state) return {};
  const also = (first) => ({state: `${first}, ${state.toLowerCase()}`, tone, next: text});
  switch (stageOf(order)) {
    case "CONFIRMED": return {state, tone, next: isOnHold(order) ? `${text} The order is not cancelled, but it cannot be shipped unless an operator overrides the hold.` : text};
    case "FULFILLED": return also("Fulfilled");
    default: return ["REFUND_FAILED", "DISPUTED", "CHARGED_BACK"].includes(reversal) ? {...also("Cancelled"), waits: null} : {};
  }
}

const LIST = new Intl.ListFormat("en-US");

/** Only staff know an order's `approvers`. */
const byApprovers = ({approvers}) => (approvers?.length ? ` by ${LIST.format(approvers)}` : "");

/** The code and the flag decide first, because orders of data format 13 have the reason BY_CUSTOMER with them. */
export function cancelledBecause(order) {
  if (order.refusalCode === "timeout") return `approval${byApprovers(order)} timed out`;
  if (order.refusalCode) return `approval refused${byApprovers(order)} (${[order.refusalCode, order.refusedSku].filter(Boolean).join(": ")})`;
  if (order.cancelledByStaff) return order.cancelledBy ? `requested by staff (${order.cancelledBy})` : because("BY_STAFF");
  return because(order.reason);
}

/** A list has `hasShipments`, and a single order its `shipments`. */
const isPartlyShipped = (order) => stageOf(order) === "CONFIRMED" && Boolean(order.hasShipments ?? order.shipments);

/** Returns {state, tone, next}, with `waits` if the order waits and `why` if it is cancelled. */
export const orderInWords = (order) => ({
  ...STAGES[stageOf(order)] ?? STAGES.PLACED, ...WAITS[order.waitingFor], ...isPartlyShipped(order) && {state: "Partly shipped"}, ...reversalInWords(order),
  ...order.waitingFor === "approval" && {waits: `approval${byApprovers(order)}`},
  why: order.reason && `Cancelled: ${cancelledBecause(order)}`,
});

export function stageBadge(order) {
  const {state, tone} = orderInWords(order);
  return badge(state, tone);
}

const EVENTS = {
  "order.placed": ["Order placed", "info"],
  "order.approval-requested": ["Approval requested", "info"],
  "order-approval.granted": ["Approval granted", "info"],
  "order-approval.refused": ["Approval refused", "bad"],
  "order.payment-requested": ["Payment requested", "info"],
  "order.confirmed": ["Order confirmed", "good"],
  "order.cancelled": ["Order cancelled", "bad"],
  "order.fulfilled": ["Order fulfilled", "good"],
  "order.address-changed": ["Address changed", ""],
  "order.shipped": ["Items shipped", "good"],
  "order.shipment-corrected": ["Shipment corrected", ""],
  "order.items-returned": ["Items returned or cancelled", "warn"],
  "order.free-confirmed": ["Free order confirmed", "good"],
  "order.free-cancelled": ["Free order cancelled", "bad"],
  "user.credit-reserved": ["Credit reserved", "info"],
  "user.credit-refused": ["Credit refused", "bad"],
  "user.credit-released": ["Credit released", ""],
  "payment.captured": ["Payment captured", "info"],
  "payment.declined": ["Payment declined", "bad"],
  "payment.refunded": ["Payment refunded", ""],
  "payment.charged-back": ["Payment charged back", "bad"],
  "payment.action-required": ["Customer action required", "warn"],
  "payment.settling": ["Waiting for the bank", "warn"],
  "payment.refund-succeeded": ["Refund completed", ""],
  "payment.refund-failed": ["Refund failed", "bad"],
  "payment.refund-cancelled": ["Refund cancelled", "warn"],
  "payment.disputed": ["Payment disputed", "bad"],
  "payment.dispute-closed": ["Dispute closed", ""],
  "notification.sent": ["Email sent", ""],
  "notification.failed": ["Email failed", "bad"],
};

export const isApproversAnswer = (type) => /^order-approval\.(granted|refused)\./.test(type);

export const isCancellation = (type) => /^order\.(free-)?cancelled\./.test(type);

/** Returns {title, tone, service} for an event type of any version. The service is null if the type does not reveal it. */
export function eventInWords(type) {
  const name = type.replace(/\.v\d+$/, "");
  const [title, tone] = Object.hasOwn(EVENTS, name) ? EVENTS[name] : [type, ""];
  return {title, tone, service: isApproversAnswer(type) ? null : `${type.split(".")[0]}-service`};
}
