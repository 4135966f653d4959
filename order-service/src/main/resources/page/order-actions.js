// The actions on an order. Each is offered only while it can work.
import {api} from "./api.js";
import {ask} from "./console/dialog.js";
import {absolute} from "./console/format.js";
import {button, notice} from "./console/parts.js";
import {askForReturn, mayCancelUnits, mayReturn} from "./order-returns.js";
import {askForShipment} from "./order-shipments.js";
import {isOnHold} from "./order-words.js";
import {shortId} from "./words.js";

/** A payment in one of these states has the order's request, and waits for a person or a bank. */
const HAS_REQUEST = ["AWAITING_CUSTOMER", "SETTLING", "REFUND_PENDING", "REFUND_FAILED", "DISPUTED", "UNRESOLVED"];

export const resendHelps = ({settled, waitingFor}, payment) =>
  !settled && !(["refund", "customer", "bank"].includes(waitingFor) && HAS_REQUEST.includes(payment?.status));

const isInWindow = ({cancellableUntil}) => Date.parse(cancellableUntil) > Date.now();

export const mayCancel = (order, {isStaff}) => order.status !== "CANCELLED" && (isStaff || order.status !== "CONFIRMED" || isInWindow(order));

/** Returns until when the customer can cancel a confirmed order, or null for any other order. */
export function windowInWords(order, {isStaff}) {
  if (order.status !== "CONFIRMED" || order.fulfilledAt) return null;
  const who = isStaff ? "The customer" : "You";
  if (isInWindow(order)) return `${who} can cancel it until ${absolute(order.cancellableUntil)}.`;
  return `${order.cancellableUntil ? `${who} could cancel it until ${absolute(order.cancellableUntil)}. ` : ""}Only support can cancel it now.`;
}

function goodsHaveLeft({fulfilledAt, shipments}) {
  const what = fulfilledAt ? `The goods have left: the order was fulfilled ${absolute(fulfilledAt)}.` : shipments && "Some of the goods have left.";
  return what && notice("warn", `${what} Cancelling does not bring them back.`);
}

export function orderActions(order, payment, session) {
  const post = (action) => () => api.post(`/orders/${order.id}/${action}`);
  const mayAmend = session.isOperator && order.status === "CONFIRMED";
  const mayShip = mayAmend && !order.fulfilledAt && !isOnHold(order);
  return [
    session.isStaff && resendHelps(order, payment) && button("Resend request", () => ask({
      title: "Resend the pending request?",
      text: "The service that the order waits for receives the request again. This is safe to repeat.",
      confirm: "Resend request",
      perform: post("resend"),
    })),
    mayShip && button("Ship items", () => askForShipment(order)),
    mayShip && button("Mark as fulfilled", () => ask({
      title: "Mark the order as fulfilled?",
      text: "All open units count as shipped, and the customer gets no email. After that, only support can cancel the order.",
      confirm: "Mark as fulfilled",
      perform: post("fulfill"),
    })),
    mayAmend && mayReturn(order) && button("Return items", () => askForReturn(order, payment, true)),
    mayAmend && mayCancelUnits(order) && button("Cancel items", () => askForReturn(order, payment, false)),
    mayCancel(order, session) && button("Cancel order", () => ask({
      title: `Cancel order ${shortId(order.id)}?`,
      text: "What remains of any payment is refunded. A cancellation cannot be undone.",
      fields: goodsHaveLeft(order),
      confirm: "Cancel order",
      dismiss: "Keep order",
      danger: true,
      perform: post("cancel"),
    }), "danger"),
  ];
}
