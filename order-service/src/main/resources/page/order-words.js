import { OPEN } from "./journey.js";
import { because } from "./words.js";

const UNDONE = {
  "credit release": "user-service to release the credit",
  refund: "payment-service to refund the payment or confirm that nothing was charged",
  "credit release and refund": "user-service to release the credit, and payment-service to refund the payment or confirm that nothing was charged",
};

/** Whom a payment can wait for. */
const DELAYED = {
  customer: {
    state: "Waiting for the customer", waits: "the customer to authenticate, or to choose another card",
    next: "Once the customer pays, the order is confirmed. If the customer takes no action, the order is cancelled and nothing is charged.",
  },
  bank: {
    state: "Waiting for the bank", waits: "the customer's bank to settle the debit",
    next: "A debit takes several days to settle. The order is then confirmed and the customer receives an email.",
  },
};

/**
 * An order's state for people: where it is, whom it waits for, what comes next. Pure.
 *
 * @param {{status: string, reason: ?string, settled: boolean, waitingFor: ?string, fulfilledAt: ?string}} order
 * @returns {{state: string, tone: string, waits: string, next: string}}
 */
export function orderInWords({ status, reason, settled, waitingFor, fulfilledAt }) {
  switch (status) {
    case "CONFIRMED":
      return {
        state: fulfilledAt ? "Confirmed and fulfilled" : "Confirmed", tone: "good",
        waits: "nothing",
        next: "None. If the order is cancelled, the payment is refunded and the credit is released.",
      };
    case "CANCELLED":
      return {
        state: `Cancelled: ${because(reason)}`, tone: "bad",
        waits: settled ? "nothing" : (UNDONE[waitingFor] ?? waitingFor),
        next: settled ? "None. Any reserved credit is released and any payment is refunded." : "The cancellation is complete once any reserved credit is released and any payment is refunded.",
      };
    default: // open, or said by a newer release while this page is open
      return { state: status, waits: "unknown", next: "This status comes from a newer release. Reload the page to see its details.", ...OPEN[status], ...DELAYED[waitingFor], tone: "info" };
  }
}

const SPEAKERS = { order: "order-service", user: "user-service", payment: "payment-service", notification: "notification-service" };

/** Who says events of that type. */
export const speakerOf = (type) => SPEAKERS[type.split(".")[0]] ?? type.split(".")[0];
