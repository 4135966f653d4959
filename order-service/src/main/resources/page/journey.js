// The order saga as a graph, and the edges along which each event moves an order. SagaMapTest compares the graph with OrderSaga.

export const SERVICES = ["order-service", "user-service", "payment-service", "notification-service"];

/** The keys are the constants of Stage. `waitsFor` marks the nodes at which an order waits for a reply. */
export const NODES = {
  PLACED: {title: "Placed", list: "All orders", tone: "info"},
  CREDIT: {title: "Credit check", list: "Waiting for credit", tone: "info", waitsFor: "user-service"},
  PAYMENT: {title: "Payment", list: "Waiting for payment", tone: "info", waitsFor: "payment-service"},
  DELAYED: {title: "Customer or bank", list: "Waiting for the customer or bank", tone: "info", waitsFor: "3-D Secure, debit"},
  CONFIRMED: {title: "Confirmed", list: "Confirmed", tone: "good"},
  FULFILLED: {title: "Fulfilled", list: "Fulfilled", tone: "good"},
  CANCELLED: {title: "Cancelled", list: "Cancelled", tone: "bad"},
  RELEASE: {title: "Credit release", list: "Waiting for a credit release", tone: "warn", waitsFor: "user-service"},
  REFUND: {title: "Refund", list: "Waiting for a refund", tone: "warn", waitsFor: "payment-service"},
  SETTLED: {title: "Nothing owed", list: "Cancelled and settled", tone: ""},
};

/** The transitions and their labels. An edge from a node to itself is news that does not move the order. */
export const EDGES = {
  "PLACED>CREDIT": "",
  "PLACED>CONFIRMED": "free order",
  "CREDIT>PAYMENT": "",
  "CREDIT>CANCELLED": "refused, timed out",
  "PAYMENT>CONFIRMED": "",
  "PAYMENT>DELAYED": "",
  "PAYMENT>CANCELLED": "declined, timed out",
  "DELAYED>CONFIRMED": "",
  "DELAYED>CANCELLED": "",
  "CONFIRMED>CONFIRMED": "shipment or refund",
  "CONFIRMED>FULFILLED": "",
  "CONFIRMED>CANCELLED": "on request",
  "FULFILLED>FULFILLED": "return",
  "FULFILLED>CANCELLED": "by staff",
  "CANCELLED>RELEASE": "",
  "CANCELLED>REFUND": "",
  "CANCELLED>SETTLED": "nothing to undo",
  "RELEASE>SETTLED": "credit released",
  "REFUND>REFUND": "failed or cancelled",
  "REFUND>SETTLED": "refunded or not charged",
};

const APPROVAL_EDGES = {
  "CREDIT>CONFIRMED": "",
};

/** Returns {nodes, edges}. The map has no room for another node, so orders await their approval at CREDIT. */
export const graph = (hasApprovals) => (hasApprovals
  ? {nodes: {...NODES, CREDIT: {...NODES.CREDIT, title: "Checks", list: "Waiting for credit or approval", note: "credit, approval"}}, edges: {...EDGES, ...APPROVAL_EDGES}}
  : {nodes: NODES, edges: EDGES});

const unversioned = (type) => type.replace(/\.v\d+$/, "");

const step = (from, to) => ({edges: [`${from}>${to}`], at: [to]});
const stay = (at, edges = []) => ({edges, at});

/** Where an order that the page has not seen before must have been. */
const CANCELLED_AT = {
  UNKNOWN_USER: "CREDIT", INSUFFICIENT_CREDIT: "CREDIT", CURRENCY_MISMATCH: "CREDIT", CREDIT_TIMEOUT: "CREDIT",
  APPROVAL_REFUSED: "CREDIT", APPROVAL_TIMEOUT: "CREDIT", PAYMENT_DECLINED: "PAYMENT", PAYMENT_TIMEOUT: "PAYMENT", PAYMENT_ABANDONED: "DELAYED",
};

const CREDIT_REFUSALS = ["UNKNOWN_USER", "INSUFFICIENT_CREDIT", "CURRENCY_MISMATCH"];
const NOT_CHARGED = ["PAYMENT_DECLINED", "PAYMENT_ABANDONED"];

/** The `total` of an approval request is only that of the goods. */
const isFree = ({total, orderTotal = total}) => Number(orderTotal?.amount) === 0;

function cancel(at, {reason}) {
  if (at.includes("RELEASE") || at.includes("REFUND")) return stay(at);
  const from = at[0] ?? CANCELLED_AT[reason] ?? "CONFIRMED";
  const next = CREDIT_REFUSALS.includes(reason) ? ["SETTLED"] : from === "CREDIT" || NOT_CHARGED.includes(reason) ? ["RELEASE"] : ["RELEASE", "REFUND"];
  return {edges: [`${from}>CANCELLED`, ...next.map((node) => `CANCELLED>${node}`)], at: next};
}

const cancelFree = (at, {reason}) => ({edges: [`${at[0] ?? CANCELLED_AT[reason] ?? "CONFIRMED"}>CANCELLED`, "CANCELLED>SETTLED"], at: ["SETTLED"]});

const confirm = (at) => step(at[0] === "DELAYED" ? "DELAYED" : "PAYMENT", "CONFIRMED");
const confirmFree = (at) => step(at[0] === "CREDIT" ? "CREDIT" : "PLACED", "CONFIRMED");

/** The request is the first event of a free order. Any other order is already at CREDIT. */
function requestApproval(at, data) {
  if (at.length > 0) return stay(at);
  return isFree(data) ? step("PLACED", "CREDIT") : stay(["CREDIT"]);
}

const undone = (node) => (at) => {
  if (!at.includes(node)) return stay(at);
  const left = at.filter((it) => it !== node);
  return {edges: [`${node}>SETTLED`], at: left.length ? left : ["SETTLED"]};
};
const delayed = (at) => (at[0] === "PAYMENT" ? step("PAYMENT", "DELAYED") : stay(at));
const loop = (at) => (at.includes("FULFILLED") ? "FULFILLED>FULFILLED" : "CONFIRMED>CONFIRMED");
const news = (at) => stay(at, at.some((it) => ["RELEASE", "REFUND", "SETTLED"].includes(it)) ? [] : [loop(at)]);
const refundLost = (at) => stay(at, [at.includes("REFUND") ? "REFUND>REFUND" : loop(at)]);

const MOVES = new Map([
  ["order.placed", (at) => (at.length ? stay(at) : step("PLACED", "CREDIT"))],
  ["order.approval-requested", requestApproval],
  ["order.free-confirmed", confirmFree],
  ["order.payment-requested", (at) => (at[0] === "CREDIT" ? step("CREDIT", "PAYMENT") : stay(at))],
  ["order.confirmed", (at, data) => (isFree(data) ? confirmFree : confirm)(at)],
  ["order.fulfilled", () => step("CONFIRMED", "FULFILLED")],
  ["order.address-changed", (at) => stay(at)],
  ["order.shipped", news],
  ["order.shipment-corrected", news],
  ["order.items-returned", news],
  ["order.cancelled", (at, data) => (isFree(data) ? cancelFree : cancel)(at, data)],
  ["order.free-cancelled", cancelFree],
  ["user.credit-released", undone("RELEASE")],
  ["payment.refunded", undone("REFUND")],
  ["payment.charged-back", undone("REFUND")],
  ["payment.declined", undone("REFUND")],
  ["payment.action-required", delayed],
  ["payment.settling", delayed],
  ["payment.refund-succeeded", news],
  ["payment.disputed", news],
  ["payment.refund-failed", refundLost],
  ["payment.refund-cancelled", refundLost],
]);

/**
 * Returns {edges, at}: the edges that an event makes an order take, and the nodes at which it is then.
 * `at` is empty for an order that is not known. A request that is sent again takes no edge.
 */
export const move = (at, {type, data}) => MOVES.get(unversioned(type))?.(at, data ?? {}) ?? stay(at);

/** Returns the node of an order from the HTTP API. */
export function stageOf({stage, status, waitingFor, fulfilledAt}) {
  if (stage) return stage;
  switch (status) {
    case "PLACED": return "CREDIT";
    case "CREDIT_RESERVED": return waitingFor === "payment" ? "PAYMENT" : "DELAYED";
    case "CONFIRMED": return fulfilledAt ? "FULFILLED" : "CONFIRMED";
    case "CANCELLED": return !waitingFor ? "SETTLED" : waitingFor.includes("refund") ? "REFUND" : "RELEASE";
    default: return "PLACED";
  }
}
