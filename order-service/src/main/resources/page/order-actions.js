// The actions on an order. Each is offered only while it can work.
import {askToChange} from "./changes.js";
import {button} from "./console/parts.js";
import {askForCancellation, mayCancel} from "./order-cancellation.js";
import {askForReturn, mayCancelUnits, mayReturn} from "./order-returns.js";
import {askForShipment} from "./order-shipments.js";
import {isOnHold} from "./order-words.js";

/** A payment in one of these states has the order's request, and waits for a person or a bank. */
const HAS_REQUEST = ["AWAITING_CUSTOMER", "SETTLING", "REFUND_PENDING", "REFUND_FAILED", "DISPUTED", "UNRESOLVED"];

export const resendHelps = ({settled, waitingFor}, payment) =>
  !settled && !(["refund", "customer", "bank"].includes(waitingFor) && HAS_REQUEST.includes(payment?.status));

export function orderActions(order, payment, address, session) {
  const isConfirmed = order.status === "CONFIRMED";
  const mayShip = session.isOperator && isConfirmed && !order.fulfilledAt;
  return [
    session.isStaff && resendHelps(order, payment) && button("Resend request", () => askToChange({
      path: `/orders/${order.id}/resend`,
      title: "Resend the pending request?",
      text: "The service that the order waits for receives the request again. This is safe to repeat.",
      confirm: "Resend request",
    })),
    mayShip && !isOnHold(order) && [
      button("Ship items", () => askForShipment(order, address)),
      button("Mark as fulfilled", () => askToChange({
        shown: order,
        path: `/orders/${order.id}/fulfill`,
        title: "Mark the order as fulfilled?",
        text: "This is for downloads and pickups. All open units count as shipped, the customer gets no email, and can no longer cancel the order.",
        confirm: "Mark as fulfilled",
      })),
    ],
    mayShip && order.shippingHold && order.shippingHold !== "UNKNOWN" && button("Ship anyway", () => askForShipment(order, address)),
    session.isOperator && isConfirmed && mayReturn(order) && button("Return items", () => askForReturn(order, payment, session, true)),
    session.isStaff && isConfirmed && mayCancelUnits(order, session) && button("Cancel items", () => askForReturn(order, payment, session, false)),
    mayCancel(order, session) && button("Cancel order", () => askForCancellation(order, payment), "danger"),
  ];
}
