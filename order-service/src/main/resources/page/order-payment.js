// The card of an order's payment, with its refunds and disputes.
import {balance} from "./balance.js";
import {blank, partCard} from "./cards.js";
import {h} from "./console/dom.js";
import {badge, detail, mono} from "./console/parts.js";
import {stepOfRefund} from "./order-steps.js";
import {cancelledBecause} from "./order-words.js";
import {causeInWords, decisionButton, paymentActions} from "./payment-actions.js";
import {because, clock, money, sentence} from "./words.js";

const PAYMENTS = {
  TOMBSTONE: ["Not charged", ""],
  CAPTURING: ["Being charged", "info"],
  AWAITING_CUSTOMER: ["Waiting for the customer", "warn"],
  SETTLING: ["Waiting for the bank", "warn"],
  CAPTURED: ["Paid", "good"],
  DECLINED: ["Not charged", "bad"],
  REFUNDING: ["Being refunded", "info"],
  REFUND_PENDING: ["Refund on its way", "info"],
  REFUNDED: ["Refunded", ""],
  REFUND_FAILED: ["Refund failed", "bad"],
  DISPUTED: ["Disputed", "bad"],
  UNRESOLVED: ["Outcome unknown", "bad"],
};

const REFUNDS = {
  ASKED: ["Requested", "info"],
  PENDING: ["On its way", "info"],
  SUCCEEDED: ["Completed", "good"],
  FAILED: ["Failed", "bad"],
  WITHDRAWN: ["Withdrawn", "", "The provider showed a dispute or other refunds"],
  CANCELLED: ["Cancelled", "warn", "Cancelled at the provider"],
  REPLACED: ["Replaced", "", "It failed, and a new refund replaced it"],
  REPAID: ["Repaid another way", "good"],
};

const CUSTOMER_ACTIONS = {AUTHENTICATE: "authenticate", CHOOSE_ANOTHER_METHOD: "choose another card"};

/** The status is REFUNDED whenever nothing is left, also if the bank took the money. */
export const paymentBadge = ({status, disputes}) => (status === "REFUNDED" && disputes.some((it) => it.outcome === "LOST")
  ? badge("Charged back", "bad") : badge(...PAYMENTS[status] ?? [status]));

export const paymentCard = (payments, order, steps, {isOperator}) => partCard("Payment", payments, ({items: [payment]}) => {
  if (!payment) return blank(Number(order.total.amount) === 0 ? "A free order needs no payment." : "No payment has been requested.");
  const buttons = isOperator ? paymentActions(payment) : [];
  const left = balance(payment);
  return h("ul", {id: "order-payment", class: "rows"},
    line("Payment", payment.amount, paymentBadge(payment), explanation(payment), payment.captureReference),
    payment.refunds.map((refund) => {
      const [state, tone, text] = REFUNDS[refund.status] ?? [refund.status];
      const step = stepOfRefund(refund, payment.refunds, steps);
      // No event marks the start of a refund, but it is the payment's last change.
      const at = step?.at ?? (["ASKED", "PENDING"].includes(refund.status) && refund === payment.refunds.at(-1) && payment.updatedAt);
      const reason = step?.type.startsWith("payment.refunded.") && order.reason && `Cancelled: ${cancelledBecause(order)}`;
      return line("Refund", refund.amount, badge(state, tone), [at && clock(at), refund.requestedBy && `Requested by ${refund.requestedBy}`, refund.repaidBy && `Repayment recorded by ${refund.repaidBy}`, reason, text].filter(Boolean).join(" · "), refund.reference);
    }),
    payment.disputes.map(dispute),
    payment.owed?.map((it) => h("li", {class: "wrapping", "data-key": it.id},
      h("div", null, h("strong", null, `Owed: ${money(it.amount)}`), detail(causeInWords(it))), isOperator && decisionButton(payment, it))),
    left.amount !== payment.amount.amount && h("li", null, h("div", null, h("strong", null, `Paid after refunds${payment.disputes.length > 0 ? " and disputes" : ""}: ${money(left)}`))),
    buttons.length > 0 && h("li", null, h("span", {class: "buttons-row"}, buttons)));
});

const line = (kind, amount, status, text, reference) => h("li", null,
  h("div", null, h("strong", null, `${kind} of ${money(amount)}`), text && detail(text), reference && detail(mono(reference))), h("span", null, status));

const explanation = ({action, until, reason}) =>
  (action ? `The customer must ${CUSTOMER_ACTIONS[action]} by ${clock(until)}` : reason && sentence(because(reason)));

function dispute({amount, outcome, status, until, reference, refundable}) {
  if (outcome) return line("Dispute", amount, outcome === "WON" ? badge("Won", "good") : badge("Lost", "bad"), null, reference);
  return line(refundable ? "Inquiry" : "Dispute", amount, badge("Open", "warn"), status?.endsWith("under_review") ? "Under review" : `Respond by ${clock(until)}`, reference);
}
