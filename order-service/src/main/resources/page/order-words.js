import { because } from "./words.js";

const UNDONE = {
  "credit release": "user-service to release the credit",
  refund: "payment-service to give the money back, or to say that it took none",
  "credit release and refund": "user-service to release the credit, and payment-service to give the money back or to say that it took none",
};

/** The statuses in which an order waits: the step that it made last, and what is told of it. */
export const OPEN = {
  PLACED: {
    step: "placed", state: "Placed",
    waits: "user-service to reserve the credit",
    next: "Once the credit is reserved, the payment is asked for. If it is refused, or nobody answers in time, the order is cancelled.",
  },
  CREDIT_RESERVED: {
    step: "asked", state: "Credit reserved, payment asked for",
    waits: "payment-service to capture the money",
    next: "Once the money is captured, the order is confirmed and the customer gets an email. If it is declined, or nobody answers in time, the order is cancelled and the credit released.",
  },
};

/** Whom a payment can wait for. */
const DELAYED = {
  customer: {
    state: "Waits for the customer", waits: "the customer to authenticate, or to choose another card",
    next: "Once it is paid, the order is confirmed. If the customer does nothing, it is cancelled and nothing is charged.",
  },
  bank: {
    state: "Waits for the bank", waits: "the customer's bank to settle the debit",
    next: "That takes days. Once the money is there, the order is confirmed and the customer gets an email.",
  },
};

/**
 * An order's state for people: where it is, whom it waits for, what comes next. Pure.
 *
 * @param {{status: string, reason: ?string, settled: boolean, waitingFor: ?string}} order
 * @returns {{state: string, tone: string, waits: string, next: string}}
 */
export function orderInWords({ status, reason, settled, waitingFor }) {
  switch (status) {
    case "CONFIRMED":
      return {
        state: "Confirmed", tone: "good",
        waits: "nobody",
        next: "Nothing. If somebody cancels it, the money is given back and the credit released.",
      };
    case "CANCELLED":
      return {
        state: `Cancelled: ${because(reason)}`, tone: "bad",
        waits: settled ? "nobody" : (UNDONE[waitingFor] ?? waitingFor),
        next: settled ? "Nothing: credit and money are as if it had never been." : "Once that is said, credit and money are as if it had never been.",
      };
    default: // open, or said by a newer release while this page is open
      return { state: status, waits: "a newer release", next: "Load this page again to see what it says.", ...OPEN[status], ...DELAYED[waitingFor], tone: "info" };
  }
}

const SPEAKERS = { order: "order-service", user: "user-service", payment: "payment-service", notification: "notification-service" };

/** Who says events of that type. */
export const speakerOf = (type) => SPEAKERS[type.split(".")[0]] ?? type.split(".")[0];

const EVENTS = {
  "order.placed": "placed the order",
  "order.payment-requested": "asked for the payment",
  "order.confirmed": "confirmed the order",
  "order.cancelled": "cancelled the order",
  "user.credit-reserved": "reserved the credit",
  "user.credit-refused": "refused the credit",
  "user.credit-released": "released the credit",
  "payment.captured": "captured the money",
  "payment.declined": "declined the payment",
  "payment.refunded": "gave the money back",
  "payment.action-required": "asked the customer to act",
  "payment.settling": "began to wait for the bank",
  "payment.refund-succeeded": "made a refund",
  "payment.refund-failed": "found that a refund has failed",
  "payment.disputed": "found the payment disputed",
  "payment.dispute-closed": "found the dispute decided",
  "notification.sent": "sent an email",
  "notification.failed": "could tell nobody",
};

/** What somebody did who says that. */
export const eventInWords = (type) => EVENTS[type.replace(/\.v\d+$/, "")] ?? type;
