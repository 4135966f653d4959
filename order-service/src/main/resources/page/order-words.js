import { OPEN } from "./journey.js";
import { because } from "./words.js";

const UNDONE = {
  "credit release": "user-service to release the credit",
  refund: "payment-service to give the money back, or to say that it took none",
  "credit release and refund": "user-service to release the credit, and payment-service to give the money back or to say that it took none",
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
