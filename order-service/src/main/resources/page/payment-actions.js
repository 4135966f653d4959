// What the shop owes on a payment, and an operator's actions on it.
import {difference, remaining} from "./balance.js";
import {askToChange} from "./changes.js";
import {field} from "./console/dialog.js";
import {button} from "./console/parts.js";
import {because, isPositive, money, parseAmount, sentence} from "./words.js";

const CAUSES = {
  REFUND_FAILED: "A refund failed",
  REFUND_UNKNOWN: "It is unknown whether the refund succeeded",
  BALANCE_TOO_LOW: "The refund waits until the Stripe balance is topped up",
  DISPUTE: "The refund goes out if the dispute is won",
  EARLIER_REFUND: "The refund waits for an earlier one",
  UNASSIGNED_MONEY: "Money went back without naming units while this return waited",
  REFUND_WITHDRAWN: "A dispute or another refund overtook this refund",
  REFUND_CANCELLED: "The refund was cancelled at the provider",
  CLOSED_EARLIER: "An operator closed it without paying, before the order was cancelled",
  EARLIER_RELEASE: "The refund was held back before the upgrade, and may have been paid by hand",
};

export const causeInWords = ({cause}) => CAUSES[cause] ?? sentence(because(cause));

/** Returns the sum that the shop owes, or the part of it that allows an action. */
export const owedSum = ({owed = [], amount}, action) =>
  difference(owed.filter((it) => !action || it.actions.includes(action)).map((it) => it.amount), [], amount);

const change = (label, payment, route, dialog) =>
  button(label, () => askToChange({shown: payment, path: `/payments/${payment.id}/${route}`, confirm: label, ...dialog}));

const amountField = ({currency}) => field(`Amount in ${currency}`, "amount", {inputmode: "decimal", required: true});

export const decisionButton = (payment, item) => item.actions.includes("DECIDE") && change("Decide", payment, "decisions", {
  title: `Decide about ${money(item.amount)}`,
  text: `${causeInWords(item)}. Check what the customer has already received. Then enter the amount that goes back, from 0 to ${money(item.amount)}. The rest is no longer owed.`,
  fields: amountField(item.amount),
  body: (form) => ({owed: item.id, refund: parseAmount(form.amount, item.amount)}),
});

export function paymentActions(payment) {
  const {status, disputes} = payment;
  const left = remaining(payment);
  const [toRetry, toRepay, toRefund] = ["RETRY", "REPAID", "REFUND"].map((action) => owedSum(payment, action));
  // A failed refund owes nothing once a chargeback has taken the rest, but it must still be closed.
  const hasFailed = status === "REFUND_FAILED" && !payment.owed?.length;
  const isOnlyInquiry = status === "DISPUTED" && disputes.every((it) => it.outcome || it.refundable);
  return [
    isPositive(left) && (status === "CAPTURED" || isOnlyInquiry || isPositive(toRefund)) && change("Refund", payment, "refunds", {
      title: "Refund this payment?",
      text: `The customer paid ${money(payment.amount)}, and ${money(left)} is left to refund. For units, enter a return instead, because this refund names none.`,
      fields: amountField(left),
      body: (form) => ({amount: parseAmount(form.amount, left)}),
    }),
    (status === "UNRESOLVED" || hasFailed || isPositive(toRetry)) && change("Retry", payment, "retry", {
      title: isPositive(toRetry) ? `Retry the refund of ${money(toRetry)}?` : "Retry at the payment provider?",
      text: "Check the provider's records first. Retry only if the money has not already been charged or refunded in another way.",
    }),
    (hasFailed || isPositive(toRepay)) && change("Mark as repaid", payment, "repaid", {
      title: `Mark ${hasFailed ? "the refund" : money(toRepay)} as repaid?`,
      text: "Do this only if the customer has received this amount another way. No money moves.",
    }),
  ].filter(Boolean);
}
