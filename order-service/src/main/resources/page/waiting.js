// The Waiting view: orders that have waited longer than usual, by cause, and payments that need an operator.
import {api, tryGet} from "./api.js";
import {approversCard, readApprovers} from "./approvers.js";
import {blank, partCard} from "./cards.js";
import {ask} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {plural, relative} from "./console/format.js";
import {button, card, detail, empty, facts, heading, mono, notice, table, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {paymentBadge} from "./order-payment.js";
import {causeInWords, owedSum} from "./payment-actions.js";
import {because, clock, isPositive, money, sentence, shortId} from "./words.js";

const CAUSES = {
  CREDIT: "a credit check", APPROVAL: "approval", PAYMENT: "payment", CUSTOMER: "the customer", BANK: "the bank", RELEASE: "a credit release", REFUND: "a refund",
};

export const waitingTitle = ({orders, cause}) => `${plural(orders, "order")} waiting for ${CAUSES[cause] ?? cause}`;

/** Marks a group in which every order waits for a payment that is disputed or needs an operator, which no resent request changes. */
export async function withStuckPayments(source, group, stuck) {
  if (!["PAYMENT", "REFUND"].includes(group.cause) || group.orders > stuck.length) return group;
  const {items, nextCursor} = await source.get(`/orders?waiting=${group.cause}&limit=${stuck.length}`);
  const isStuck = !nextCursor && items.every(({id}) => stuck.some((it) => it.orderId === id));
  return isStuck ? {...group, isStuck, resendHelps: false} : group;
}

/** order-service does not know that an approver has paused its handler. */
function withPausedApprovers(group, paused) {
  const names = group.cause === "APPROVAL" && !group.waitsFor.includes(",") ? group.waitsFor.split(" and ").filter((it) => paused.includes(it)) : [];
  return names.length === 0 ? group : {...group, waitsFor: `${group.waitsFor}; ${names.join(" and ")} paused`, resendHelps: false};
}

export const waitingView = ({session, status}) => ({
  title: "Waiting",
  async load() {
    const [{items}, payments, approvers] = await Promise.all([api.get("/orders/waiting"), tryGet("/payments?needsSomebody=true"), readApprovers()]);
    return [await Promise.all(items.map((group) => withStuckPayments(api, group, payments.data?.items ?? []))), payments, approvers];
  },
  render: ([items, payments, approvers]) => [
    heading("Waiting", {about: "Orders that have waited longer than usual, grouped by cause."}),
    items.length ? items.map((group) => groupCard(withPausedApprovers(group, status.latest().paused), session)) : card(null, empty("No orders are waiting", "All orders are moving at their usual speed.")),
    approversCard(approvers),
    partCard("Payments that need an operator", payments, (page) => (page.items.length ? paymentTable(page.items) : blank("No payment is stuck or disputed, and no refund is held up."))),
  ],
});

const groupCard = (group, session) => h("div", {class: "group", "data-key": group.cause}, card(waitingTitle(group), facts([
  ["Waiting on", group.waitsFor],
  ["Oldest wait began", time(group.since)],
  ["If you do nothing", [`${sentence(group.end)}.`, group.firstEnd && detail(`The first deadline is ${clock(group.firstEnd)}, ${relative(group.firstEnd)}.`)]],
  ["What to do", advice(group, session)],
]), h("div", {class: "actions"},
  h("a", {class: "button", href: link("orders", {waiting: group.cause})}, "Show orders"),
  group.resendHelps && button("Resend requests", () => resend(group), "primary"))));

/** The API's `step` names shell commands for a wait on a service, so the page gives its own advice for those. */
function advice({cause, waitsFor, step, resendHelps, isStuck}, {isOperator}) {
  if (isStuck) return "Their payments are disputed or need an operator, and are listed below. The orders continue once that is resolved.";
  if (cause === "CUSTOMER" || cause === "BANK") return `${sentence(step)}.`;
  if (cause === "APPROVAL" && waitsFor.endsWith("not running")) {
    return `${isOperator ? "Start" : "Ask an operator to start"} each missing approver, or correct orders.approvals. If it runs without registering, resend the requests.`;
  }
  // Services has no button that resumes an added service.
  if (cause === "APPROVAL" && waitsFor.endsWith("paused") && !waitsFor.startsWith("order-service,")) {
    return isOperator ? "Resume each paused approver in its console. The deadlines are not extended." : `${sentence(step)}.`;
  }
  if (waitsFor.endsWith("is paused")) return isOperator ? ["Resume it under ", h("a", {href: link("services")}, "Services"), "."] : `${sentence(step)}.`;
  if (!resendHelps) return isOperator ? ["End the outage that ", h("a", {href: link("services")}, "Services"), " shows. The orders then continue."] : "Notify an operator. The orders continue when the outage ends.";
  return cause === "PAYMENT" || cause === "REFUND"
    ? "If the payment provider has an outage, wait: the orders continue when it ends. Otherwise resend the requests."
    : "Resend the requests.";
}

const resend = ({cause}) => ask({
  title: "Resend the pending requests?",
  text: "This is safe to repeat. Orders whose request was sent recently are skipped.",
  confirm: "Resend requests",
  async perform() {
    const {orders, more} = await api.post(`/orders/waiting/resend?cause=${cause}`);
    return notice("good", `Resent the requests of ${plural(orders, "order")}.`, more && " More orders are waiting, so resend again.");
  },
});

const openDispute = ({disputes}) => disputes.findLast((it) => !it.outcome);

function problemsOf(payment) {
  const dispute = openDispute(payment);
  const causes = [...new Set(payment.owed?.map(causeInWords))];
  return [...causes, causes.length === 0 && payment.reason && sentence(because(payment.reason)), dispute && `Respond at the provider by ${clock(dispute.until)}`].filter(Boolean);
}

/** The payment's own amount is not what an operator has to repay. */
function owed(payment) {
  const sum = owedSum(payment);
  return [isPositive(sum) ? money(sum) : "–", detail(`of ${money(payment.amount)}`)];
}

const paymentTable = (payments) => table([
  {title: "Order", cell: (it) => h("a", {href: link(`orders/${it.orderId}`)}, mono(shortId(it.orderId)))},
  {title: "Status", cell: paymentBadge},
  {title: "Problem", cell: (it) => problemsOf(it).map((text) => h("p", null, text))},
  {title: "Owed", kind: "number", cell: owed},
  {title: "Since", kind: "short", cell: (it) => time(it.updatedAt)},
], payments, (it) => it.id);
