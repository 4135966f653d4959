// The dialog that cancels a whole order.
import {difference, remaining} from "./balance.js";
import {askToChange} from "./changes.js";
import {checkbox} from "./console/dialog.js";
import {absolute} from "./console/format.js";
import {notice} from "./console/parts.js";
import {returnableUnits} from "./units.js";
import {isPositive, money, shortId} from "./words.js";

const isInWindow = ({cancellableUntil}) => Date.parse(cancellableUntil) > Date.now();

const keepsUnits = (order) => isPositive(order.total) && returnableUnits(order).length > 0;

/** Returns how much less than their worth the returns have refunded. */
export const withheld = ({total, returns = []}) => difference(returns.map((it) => it.worth ?? it.refund), returns.map((it) => it.refund), total);

export function mayCancel(order, {isStaff, isOperator}) {
  if (order.status !== "CONFIRMED") return order.status !== "CANCELLED";
  return isOperator || ((isStaff || isInWindow(order)) && !keepsUnits(order) && !isPositive(withheld(order)));
}

/** Returns until when the customer can cancel a confirmed order, or null for any other order. */
export function windowInWords(order, {isStaff}) {
  if (order.status !== "CONFIRMED" || order.fulfilledAt) return null;
  if (order.shipments) return "Support can cancel the units that are still open.";
  const who = isStaff ? "The customer" : "You";
  if (isInWindow(order)) return `${who} can cancel it until ${absolute(order.cancellableUntil)}.`;
  return `${order.cancellableUntil ? `${who} could cancel it until ${absolute(order.cancellableUntil)}. ` : ""}Only support can cancel it now.`;
}

export function refundInWords({status, total, returns}, payment) {
  if (!isPositive(total)) return "The order is free, so no money goes back.";
  if (status !== "CONFIRMED") return `If the payment of ${money(total)} succeeds, it goes back.`;
  if (!payment) return `The payment cannot be read now. What is left of its ${money(total)} goes back.`;
  if (!isPositive(remaining(payment))) return "Nothing is left of the payment, so no money goes back.";
  // The payment does not report what an operator has closed without paying, only the events that can lead to it.
  const {owed = [], refunds = [], unassigned} = payment;
  const mayBeLess = payment.status === "DISPUTED" || owed.length > 0 || (returns && unassigned && isPositive(unassigned))
    || refunds.some((it) => ["CANCELLED", "REPLACED", "WITHDRAWN"].includes(it.status));
  const amount = `${money(remaining(payment))} goes back to the customer.`;
  return mayBeLess ? `Up to ${amount} Any part that has to wait is shown as owed.` : amount;
}

export const askForCancellation = (order, payment) => askToChange({
  shown: order,
  path: `/orders/${order.id}/cancel`,
  body: (form) => Object.fromEntries(Object.keys(form).map((choice) => [choice, true])),
  title: `Cancel order ${shortId(order.id)}?`,
  text: "A cancellation cannot be undone.",
  fields: [
    notice("info", refundInWords(order, payment)),
    keepsUnits(order) && [
      notice("warn", "Goods have left, and cancelling does not bring them back. Use Cancel items for open units, and Return items for those that come back."),
      checkbox("Refund the shipped units too, although the customer keeps them", "refundShipped"),
    ],
    isPositive(withheld(order)) && checkbox(`Refund what is left of the ${money(withheld(order))} that returns have withheld`, "refundWithheld"),
  ],
  confirm: "Cancel order",
  dismiss: "Keep order",
  danger: true,
});
