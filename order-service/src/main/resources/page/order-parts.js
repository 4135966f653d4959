// What other services know of an order, and what support can do about it.

import { ask, open } from "./dialog.js";
import { h, table } from "./dom.js";
import { because, clock, money, shortId } from "./words.js";

const ACTIONS = { AUTHENTICATE: "authenticate", CHOOSE_ANOTHER_METHOD: "choose another card" };
const REFUNDS = {
  REPLACED: "FAILED, replaced by a new refund",
  REPAID: "REPAID another way",
  CANCELLED: "CANCELLED at the provider",
  WITHDRAWN: "WITHDRAWN: the provider showed a dispute or other refunds",
};
const byTime = (one, other) => Date.parse(one.updatedAt) - Date.parse(other.updatedAt);
const status = (it) => it.status + (it.reason ? `: ${because(it.reason)}` : "");

export function titled(title, { items, trouble }, ...content) {
  const none = h("p", { class: "soft" }, "None yet.");
  return [h("h3", {}, title), trouble ? h("p", { class: "problem" }, trouble) : items.length === 0 ? none : h("div", {}, ...content)];
}

/** @param {() => Promise} reload shows the order as it is then */
export function orderParts({ api, say }, reload) {
  const button = (text, action, attributes = {}) =>
    h("button", { type: "button", ...attributes, onclick: () => action().catch((problem) => say(problem.message, true)) }, text);

  /** A button that asks first, and does it with what was typed. */
  const asking = (question, deed, attributes) => button(`${question.action}…`, async () => {
    const typed = await ask(question);
    if (typed !== null) {
      await deed(typed);
      await reload();
    }
  }, attributes);

  function payment(it) {
    const waits = it.action ? `: the customer must ${ACTIONS[it.action]} by ${clock(it.until)}` : "";
    const rows = [
      ["Payment", money(it.amount), status(it) + waits, it.captureReference ?? ""],
      ...it.refunds.map((refund) => ["Refund", money(refund.amount), REFUNDS[refund.status] ?? refund.status, refund.reference ?? ""]),
      ...it.disputes.map((dispute) => ["Dispute", money(dispute.amount), dispute.outcome ?? (dispute.status?.endsWith("under_review") ? "OPEN: under review" : `OPEN: respond by ${clock(dispute.until)}`), dispute.reference]),
    ];
    const { currency } = it.amount;
    const refund = asking(
      { title: "Refund this payment?", text: `The customer paid ${money(it.amount)}. A refund does not change the status of the order.`, action: "Refund", input: `Amount in ${currency}` },
      // Whoever tries again without having seen a new refund means the same one.
      (typed) => api.post(`/payments/${it.id}/refunds`, { amount: { amount: typed.replace(",", "."), currency } }, { "Idempotency-Key": `page-${it.refunds.length}` }),
      { class: "operators" });
    const retry = asking(
      { title: "Retry at the payment provider?", text: "Check the provider's records first. Retry only if the money has not already been charged or refunded in another way.", action: "Retry" },
      () => api.post(`/payments/${it.id}/retry`), { class: "operators" });
    const repaid = asking(
      { title: "Mark the failed refund as repaid?", text: "Do this only if the customer has received the money another way. No money moves.", action: "Mark as repaid" },
      () => api.post(`/payments/${it.id}/repaid`), { class: "operators" });
    return h("div", {},
      table("Payments of the order", ["Type", "Amount", "Status", "Provider reference"], rows, { id: "order-payment" }),
      h("p", { class: "row" }, ...({ CAPTURED: [refund], REFUND_FAILED: [retry, repaid], UNRESOLVED: [retry] }[it.status] ?? [])));
  }

  function mail(it) {
    const read = button("Read", async () => {
      const { subject, text } = await api.get(`/notifications/${it.id}/text`);
      open(subject, h("p", { class: "mail" }, text), h("form", { method: "dialog" }, h("button", {}, "Close")));
    });
    const again = asking(
      { title: "Send the email again?", text: "The email is sent to the customer's current address.", action: "Send again" },
      () => api.post(`/notifications/${it.id}/resend`));
    return [it.template, it.channel, status(it), clock(it.updatedAt), h("div", { class: "row" }, read, again)];
  }

  const customer = ({ name, email, credit }) => h("p", { id: "order-customer" }, `${name}, ${email}`,
    Number(credit.limit.amount) === 0 ? "" : `; ${money(credit.available)} of ${money(credit.limit)} credit available`);
  const note = (it) => h("p", { class: "mail" }, h("span", { class: "soft" }, `${clock(it.at)}, ${it.byWhom}, order ${shortId(it.orderId)}: `), it.text);

  return ({ order, user, payments, notifications, notes }) => [
    ...titled("Customer", user, user.items.map(customer)),
    ...titled("Payment", payments, payments.items.map(payment)),
    ...titled("Notifications", notifications, table("Notifications about the order", ["Template", "Channel", "Status", "Updated", "Actions"], notifications.items.toSorted(byTime).map(mail), { id: "order-mails" })),
    ...(notes.trouble ? [] : [...titled("Notes", notes, notes.items.map(note)), asking(
      { title: "Add a note to this order", text: "Notes are visible to support staff and operators. They are deleted when the customer's data is erased.", action: "Add a note", input: "Note" },
      (text) => api.post(`/users/${order.userId}/notes`, { orderId: order.id, text }))]),
  ];
}
