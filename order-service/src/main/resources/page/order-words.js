// An order's state and events in words.
import {badge} from "./console/parts.js";
import {stageOf} from "./journey.js";
import {because} from "./words.js";

const UNDOING = "The cancellation is complete once any reserved credit is released and any payment is refunded.";
const DONE = "If the order is cancelled, any payment is refunded and the credit is released.";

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
  DELAYED: {state: "Payment delayed", tone: "warn"},
  CONFIRMED: {state: "Confirmed", tone: "good", next: DONE},
  FULFILLED: {state: "Fulfilled", tone: "good", next: "Only support can still cancel the order."},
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

/** Details by an order's `reversal`. */
const REVERSALS = {
  REFUNDED: {state: "Refunded", warning: "The whole payment is refunded, or its refund has been requested."},
  CHARGED_BACK: {state: "Charged back", warning: "The shop lost a dispute and keeps nothing of the payment."},
  DISPUTED: {state: "Disputed", warning: "The customer disputes the payment, so the shop may lose it."},
  UNKNOWN: {warning: "The payment cannot be checked at the moment, so it may have been refunded."},
};

function reversalInWords(order) {
  const {state, warning} = REVERSALS[order.reversal] ?? {};
  if (!state) return {warning};
  return stageOf(order) === "FULFILLED"
    ? {state: `Fulfilled, ${state.toLowerCase()}`, tone: "warn", next: warning}
    : {state, tone: "warn", warning, next: `${warning} The order is not cancelled, but it should not be shipped.`};
}

const LIST = new Intl.ListFormat("en-US");

/** Only staff know an order's `approvers`. */
const byApprovers = ({approvers}) => (approvers?.length ? ` by ${LIST.format(approvers)}` : "");

/** A refusal also has the reason and the flag of a cancellation by staff, so its code decides first. */
export function cancelledBecause(order) {
  if (order.refusalCode === "timeout") return `approval${byApprovers(order)} timed out`;
  if (order.refusalCode) return `approval refused${byApprovers(order)} (${order.refusalCode})`;
  return order.cancelledByStaff ? "requested by staff" : because(order.reason);
}

/** Returns {state, tone, next}, `waits` if the order waits, `why` if it is cancelled, and a `warning` against fulfilling it. */
export const orderInWords = (order) => ({
  ...STAGES[stageOf(order)] ?? STAGES.PLACED, ...WAITS[order.waitingFor], ...reversalInWords(order),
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
  "order.free-confirmed": ["Free order confirmed", "good"],
  "order.free-cancelled": ["Free order cancelled", "bad"],
  "user.credit-reserved": ["Credit reserved", "info"],
  "user.credit-refused": ["Credit refused", "bad"],
  "user.credit-released": ["Credit released", ""],
  "payment.captured": ["Payment captured", "info"],
  "payment.declined": ["Payment declined", "bad"],
  "payment.refunded": ["Payment refunded", ""],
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
