// What the live page's modules decide without a browser. Arguments: the folders of the page and of the console.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";

// A package.json beside this program declares that they are modules.
cpSync(process.argv[2], new URL("page-under-test", import.meta.url), { recursive: true });
cpSync(process.argv[3], new URL("page-under-test/console", import.meta.url), { recursive: true });
const { sseReader } = await import("./page-under-test/sse.js");
const { statistics, quantile } = await import("./page-under-test/statistics.js");
const { oneIn, isChosen } = await import("./page-under-test/sampling.js");
const { EDGES, NODES, move, stageOf } = await import("./page-under-test/journey.js");
const { NARROW, WIDE } = await import("./page-under-test/map-layout.js");
const { eventInWords, isOnHold, orderInWords } = await import("./page-under-test/order-words.js");
const { hasLostSpans, missingInWords, ticks } = await import("./page-under-test/trace.js");
const { inWords, unreachable } = await import("./page-under-test/health.js");
const { STEPS, tidyUp } = await import("./page-under-test/tour-steps.js");
const letters = await import("./page-under-test/tour-letters.js");
const { creditFor, listedItem } = await import("./page-under-test/sample-item.js");
const { allConsoles } = await import("./page-under-test/consoles.js");
const { eventLog } = await import("./page-under-test/event-log.js");
const { orderSteps, stepOfRefund } = await import("./page-under-test/order-steps.js");
const { balance } = await import("./page-under-test/balance.js");
const { because, money, parseAmount, percent, zeroOf } = await import("./page-under-test/words.js");
const { dataOf, reasonOf } = await import("./page-under-test/event-dialog.js");
const { resendHelps } = await import("./page-under-test/order-actions.js");
const { mayCancel, refundInWords, windowInWords } = await import("./page-under-test/order-cancellation.js");
const { sender } = await import("./page-under-test/changes.js");
const { owedSum } = await import("./page-under-test/payment-actions.js");
const { inPageWords, openedByLink } = await import("./page-under-test/refusals.js");
const { injectedFaults, isBrokerDown } = await import("./page-under-test/status.js");
const { withReversals } = await import("./page-under-test/reversals.js");
const { withStuckPayments } = await import("./page-under-test/waiting.js");
const { chosenUnits, openUnits, returnableUnits } = await import("./page-under-test/units.js");
const { mayCancelUnits, mayReturn, outcomeInWords } = await import("./page-under-test/order-returns.js");
const { lastMonth } = await import("./page-under-test/exports.js");
const { duration } = await import("./page-under-test/console/format.js");

const event = (type, correlationid, millis, data) => ({ type, correlationid, time: new Date(millis).toISOString(), data });

const eur = (amount) => ({ amount, currency: "EUR" });

test("events are read wherever the text is cut", () => {
  const text = ": here\nid: 1-a\n\nid: 2-b\nevent: order.placed.v2\ndata: {\"a\":\ndata:1}\n\nretry: 2000\r\n\r\ndata: x\r\n\r\nid: 3-c\ndata: no end";
  for (let cut = 0; cut <= text.length; cut++) {
    const heard = [];
    const reader = sseReader((it) => heard.push(it));
    reader.push(text.slice(0, cut));
    reader.push(text.slice(cut));
    assert.deepEqual(heard, [{ type: "order.placed.v2", data: '{"a":\n1}' }, { type: "message", data: "x" }]);
  }
});

test("a heartbeat moves the place to come back to", () => {
  const reader = sseReader(() => assert.fail("it is no event"));
  reader.push(": here\nid: 7-x\n\n");
  assert.equal(reader.lastEventId(), "7-x");
});

test("an event that breaks off is no place to come back to", () => {
  const reader = sseReader(() => {});
  reader.push("id: 7-x\nevent: a.b.v1\ndata: {}\n\nid: 8-y\nevent: a.b.v1\nda");
  assert.equal(reader.lastEventId(), "7-x");
});

test("orders are counted by the second, with the time that they took", () => {
  const counted = statistics(2);
  counted.add(event("order.placed.v2", "a", 1_000));
  counted.add(event("order.placed.v1", "b", 1_000));
  counted.add(event("order.payment-requested.v1", "a", 1_004));
  counted.add(event("order.confirmed.v1", "a", 1_008));
  counted.endSecond();
  counted.add(event("order.cancelled.v1", "b", 3_000, { reason: "CREDIT_TIMEOUT" }));
  counted.add(event("order.confirmed.v1", "placed before the page was opened", 3_000));
  counted.add(event("order.cancelled.v1", "a", 9_000, { reason: "BY_CUSTOMER" }));
  counted.endSecond();
  assert.deepEqual(["PLACED", "CONFIRMED", "CANCELLED"].map(counted.arrivals), [[2, 0], [1, 1], [0, 2]]);
  assert.deepEqual([counted.rate("PLACED"), counted.latency(0.99)], [1, 2_000]);

  counted.endSecond();
  assert.deepEqual(counted.arrivals("PLACED"), [0, 0]);
});

test("a past event moves no dot and counts for no rate, but its order continues from there", () => {
  const counted = statistics(1);
  const moves = [];
  counted.onMove((id, edges) => moves.push(...edges));
  counted.add(event("order.placed.v2", "a", 1_000), true);
  counted.add(event("order.payment-requested.v1", "a", 1_500));
  counted.endSecond();
  assert.deepEqual([counted.rate("PLACED"), counted.rate("PAYMENT"), moves], [0, 1, ["CREDIT>PAYMENT"]]);
});

/** Each story is the events of one order, as a type and an optional reason, and the edges that the order takes. */
const STORIES = [
  [["order.placed", "order.placed", "user.credit-reserved", "order.payment-requested", "order.payment-requested", "payment.captured", "order.confirmed", "order.fulfilled"],
    "PLACED>CREDIT CREDIT>PAYMENT PAYMENT>CONFIRMED CONFIRMED>FULFILLED"],
  [["order.confirmed", "order.address-changed", "order.shipped", "order.items-returned", "order.fulfilled", "order.shipment-corrected", "order.items-returned", "payment.refund-succeeded"],
    "PAYMENT>CONFIRMED CONFIRMED>CONFIRMED CONFIRMED>CONFIRMED CONFIRMED>FULFILLED FULFILLED>FULFILLED FULFILLED>FULFILLED FULFILLED>FULFILLED"],
  [["order.shipped", "order.free-cancelled", "order.shipment-corrected"], "CONFIRMED>CONFIRMED CONFIRMED>CANCELLED CANCELLED>SETTLED"],
  [["order.free-confirmed", "order.free-cancelled"], "PLACED>CONFIRMED CONFIRMED>CANCELLED CANCELLED>SETTLED"],
  [["order.placed", "order.cancelled UNKNOWN_USER", "user.credit-released"], "PLACED>CREDIT CREDIT>CANCELLED CANCELLED>SETTLED"],
  [["order.placed", "order.cancelled BY_CUSTOMER", "user.credit-released"], "PLACED>CREDIT CREDIT>CANCELLED CANCELLED>RELEASE RELEASE>SETTLED"],
  [["payment.declined", "order.cancelled PAYMENT_DECLINED", "user.credit-released"], "PAYMENT>CANCELLED CANCELLED>RELEASE RELEASE>SETTLED"],
  [["order.placed", "order.payment-requested", "payment.settling", "order.confirmed", "payment.refund-succeeded", "payment.refund-cancelled"],
    "PLACED>CREDIT CREDIT>PAYMENT PAYMENT>DELAYED DELAYED>CONFIRMED CONFIRMED>CONFIRMED CONFIRMED>CONFIRMED"],
  [["order.placed", "order.payment-requested", "payment.action-required", "order.cancelled PAYMENT_TIMEOUT", "payment.declined"],
    "PLACED>CREDIT CREDIT>PAYMENT PAYMENT>DELAYED DELAYED>CANCELLED CANCELLED>RELEASE CANCELLED>REFUND REFUND>SETTLED"],
  [["order.fulfilled", "order.cancelled BY_CUSTOMER", "user.credit-released", "payment.refund-cancelled", "order.cancelled BY_CUSTOMER", "order.payment-requested", "payment.refunded"],
    "CONFIRMED>FULFILLED FULFILLED>CANCELLED CANCELLED>RELEASE CANCELLED>REFUND RELEASE>SETTLED REFUND>REFUND REFUND>SETTLED"],
];

test("events move orders along every edge of the map and no other, and a resent request moves none", () => {
  for (const [events, expected] of STORIES) {
    let at = [];
    const taken = events.flatMap((text) => {
      const [type, reason] = text.split(" ");
      const moved = move(at, { type: `${type}.v7`, data: { reason } });
      at = moved.at;
      return moved.edges;
    });
    assert.equal(taken.join(" "), expected);
  }
  assert.deepEqual(new Set(STORIES.flatMap(([, edges]) => edges.split(" "))), new Set(Object.keys(EDGES)));
});

test("free orders and refusals take their own edges, also if the page has not seen the order before", () => {
  const free = { total: { amount: "0.00" } };
  const request = (amount) => ["order.approval-requested", { total: { amount } }];
  const refusal = { reason: "APPROVAL_REFUSED", byStaff: true };
  for (const [events, expected] of [
    [[request("0.00"), request("0.00"), ["order-approval.granted"], ["order.confirmed", free]], "PLACED>CREDIT CREDIT>CONFIRMED"],
    [[["order.confirmed", free], ["order.cancelled", { ...free, reason: "BY_STAFF" }]], "PLACED>CONFIRMED CONFIRMED>CANCELLED CANCELLED>SETTLED"],
    [[request("0"), ["order.free-cancelled", { reason: "BY_CUSTOMER", byStaff: true }]], "PLACED>CREDIT CREDIT>CANCELLED CANCELLED>SETTLED"],
    [[["order.placed"], request("5.00"), ["order-approval.refused"], ["order.payment-requested"]], "PLACED>CREDIT CREDIT>PAYMENT"],
    [[["order.approval-requested", { ...free, orderTotal: { amount: "4.90" } }], ["order.payment-requested"]], "CREDIT>PAYMENT"],
    [[["order.cancelled", refusal], ["user.credit-released"]], "CREDIT>CANCELLED CANCELLED>RELEASE RELEASE>SETTLED"],
    [[["order.cancelled", { ...free, reason: "APPROVAL_TIMEOUT" }]], "CREDIT>CANCELLED CANCELLED>SETTLED"],
    [[["order.cancelled", { reason: "PAYMENT_ABANDONED" }]], "DELAYED>CANCELLED CANCELLED>RELEASE"],
    [[["order.cancelled", { reason: "BY_STAFF" }], ["payment.charged-back"]], "CONFIRMED>CANCELLED CANCELLED>RELEASE CANCELLED>REFUND REFUND>SETTLED"],
  ]) {
    const counted = statistics(1);
    const taken = [];
    counted.onMove((id, edges) => taken.push(edges.join(" ")));
    events.forEach(([type, data]) => counted.add(event(`${type}.v1`, "a", 0, data)));
    assert.equal(taken.join(" "), expected);
  }
});

test("an order that waits for two replies is settled once, by the second", () => {
  const counted = statistics();
  const settled = ["order.cancelled.v1", "payment.refunded.v1", "user.credit-released.v1"].map((type) => {
    counted.add(event(type, "a", 0, { reason: "PAYMENT_TIMEOUT" }));
    counted.endSecond();
    return counted.arrivals("SETTLED").at(-1);
  });
  assert.deepEqual(settled, [0, 0, 1]);
});

test("in both layouts, each edge starts at the border of its first node and ends at that of its second", () => {
  for (const { nodes, edges } of [WIDE, NARROW]) {
    assert.deepEqual(Object.keys(nodes).sort(), Object.keys(NODES).sort());
    const touches = (corner, node) => {
      const [[x, y], [centreX, centreY, width = 128]] = [corner.split(","), nodes[node]];
      return Math.max(Math.abs(x - centreX) / (width / 2), Math.abs(y - centreY) / 36) === 1;
    };
    for (const name of Object.keys(EDGES)) {
      const [[from, to], corners] = [name.split(">"), edges[name][0].split(" ")];
      assert.ok(touches(corners[0], from) && touches(corners.at(-1), to), name);
    }
  }
});

test("a share of numbers is at most one of them", () => {
  assert.equal(quantile([], 0.5), null);
  assert.equal(quantile([1], 0.99), 1);
  assert.equal(quantile([1, 2, 3, 4], 0.5), 3);
});

test("as many are shown as can be followed", () => {
  assert.deepEqual([0, 1, 6, 7, 50, 300, 500, 100_000].map(oneIn), [1, 1, 1, 2, 10, 50, 100, 20_000]);
  const ids = Array.from({ length: 1_000 }, (_, i) => `019a0b1c-2d3e-7f40-8a1b-${(i * 7919).toString(16).padStart(12, "0")}`);
  assert.equal(ids.filter((id) => isChosen(id, 10)).length, 100);
  assert.ok(ids.every((id) => isChosen(id, 1)));
});

/** Of order-service: pages of two, the newest first; one that is sent back is answered when it is looked at for the first time. */
function deadLetters(...all) {
  const find = (path) => all.find((it) => path.includes(`/${it.id}`));
  return {
    async get(path) {
      if (!path.includes("?")) {
        const letter = find(path);
        letter.status = letter.status === "REDRIVEN" ? (letter.body.includes('"amount":"') ? "HANDLED" : "PARKED") : letter.status;
        return { ...letter };
      }
      const from = Number(/cursor=(\d+)/.exec(path)?.[1] ?? 0);
      return { items: all.slice(from, from + 2), nextCursor: from + 2 < all.length ? String(from + 2) : null };
    },
    async post(path) {
      find(path).status = "REDRIVEN";
    },
    async delete(path) {
      find(path).status = "DISCARDED";
    },
    async put(path, { body }) {
      find(path).body = body;
    },
  };
}

const letter = (id, correlationId, amount = 12.5) => ({ id, correlationId, status: "PARKED", reason: "no text", body: JSON.stringify({ amount: { amount } }) });

test("the tour mends and sends back its own dead letters and no others", async () => {
  const foreign = [letter("9", "somebody's"), letter("6", "somebody's"), letter("1", "somebody's")];
  const api = deadLetters(foreign[0], letter("8", "2a"), letter("7", "2b"), foreign[1], letter("5", "2c"), foreign[2]);
  const orders = ["2a", "2b", "2c"];
  assert.equal(letters.ordersOf(await letters.own(api, orders)), 3);
  assert.deepEqual(await letters.sendBack(api, orders), { sent: 1, handled: 0, failure: "dead letter 8 failed again: no text" });
  assert.equal((await letters.damaged(api, orders)).length, 3);
  await letters.mend(api, orders);
  assert.equal((await letters.damaged(api, orders)).length, 0);
  assert.deepEqual(await letters.sendBack(api, orders), { sent: 3, handled: 3, failure: null });
  assert.deepEqual(letters.open(await letters.own(api, orders)), []);
  assert.ok(foreign.every((it) => it.status === "PARKED" && it.body === letter("", "").body));
});

test("dead letters older than the tour's orders are not looked through", async () => {
  let looks = 0;
  const api = deadLetters(letter("019b", "019a"), letter("0199", "somebody's"), letter("0198", "somebody's"));
  const counting = { get: (path) => (looks++, api.get(path)) };
  assert.equal((await letters.own(counting, ["019a"])).length, 1);
  assert.equal(looks, 1);
});

test("each service groups its own dead letters, and an action on a group goes to that service", async () => {
  const posted = [];
  const api = {
    async get(path) {
      if (path.startsWith("/services/old/")) throw Object.assign(new Error("No such route."), { status: 404 });
      return { items: [{ key: "-7", count: 4000 }], warnings: path.startsWith("/services/b/") ? ["Indexing."] : [] };
    },
    post: async (...call) => (posted.push(call), { id: "r" }),
  };
  const { deadLetters } = allConsoles(api, async () => ["a", "b", "old"]);
  const { items, warnings } = await deadLetters.groups();
  assert.deepEqual(items, [{ key: "a/-7", count: 4000 }, { key: "b/-7", count: 4000 }]);
  assert.match(warnings.join(" "), /^b: Indexing. old could not be queried. It runs an earlier release/);
  assert.deepEqual(await deadLetters.redriveGroup("b/-7", false, "t"), { id: "b/r" });
  assert.deepEqual(posted, [["/services/b/page/api/console/dead-letters/redrive", { group: "-7", force: false, selection: "t" }]]);
});

test("under load the list has whole orders, and limiting it to one shows the events that the sample left out", () => {
  const log = eventLog(() => 60);
  const order = (n) => `0199-${n.toString(16).padStart(8, "0")}`;
  const add = (n, type) => log.add({ id: "1", type, data: { orderId: order(n) } });
  const listed = () => log.read().entries.map(({ event }) => `${parseInt(event.data.orderId.slice(5), 16)} ${event.type}`);
  for (const type of ["placed", "paid"]) for (let n = 1; n <= 25; n++) add(n, type);
  assert.deepEqual([log.read().oneIn, listed()], [10, ["20 paid", "10 paid", "20 placed", "10 placed"]]);

  log.limitTo("…0000000B");
  for (let n = 100; n < 20_000; n++) add(n, "placed");
  add(11, "shipped");
  assert.deepEqual([log.read().oneIn, listed()], [1, ["11 shipped", "11 paid", "11 placed"]]);
  log.limitTo("");
  assert.equal(listed().length, 100);
});

test("an amount is read as the page shows it, and an unclear one is refused", () => {
  for (const [amount, currency] of [["0.05", "EUR"], ["1234.50", "EUR"], ["1250", "JPY"], ["9876543", "KRW"], ["1.250", "BHD"], ["1250.000", "BHD"]]) {
    const paid = { amount, currency };
    for (const text of [money(paid), money(paid).slice(0, -4), ` ${currency.toLowerCase()} ${amount}`]) assert.deepEqual(parseAmount(text, paid), paid);
  }
  const euros = { amount: "5000.00", currency: "EUR" };
  assert.deepEqual(["2,50", "1,250"].map((it) => parseAmount(it, euros).amount), ["2.50", "1250.00"]);
  for (const text of ["5 USD", "1.234,50", "1,23,4", "-1", "EUR"]) assert.throws(() => parseAmount(text, euros), /Write it like 5,000.00 EUR/);
  assert.throws(() => parseAmount("1,250", { amount: "2000.000", currency: "BHD" }), /not a clear amount/);
  assert.throws(() => parseAmount("1.005", euros), /"1.005" has too many decimals: EUR has 2/);
  assert.throws(() => parseAmount("1.5", zeroOf("JPY")), /JPY has none/);
});

test("the balance of a payment counts refunds that the customer gets and disputes that are lost", () => {
  const of = (text) => ({ amount: text.split(" ")[0], currency: text.split(" ")[1] });
  const left = (paid, refunds, disputes = []) => money(balance({
    amount: of(paid),
    refunds: refunds.map(([status, amount]) => ({ status, amount: of(amount) })),
    disputes: disputes.map(([outcome, amount]) => ({ outcome, amount: of(amount) })),
  }));
  const statuses = ["ASKED", "PENDING", "SUCCEEDED", "REPAID", "FAILED", "WITHDRAWN", "CANCELLED", "REPLACED"];
  assert.equal(left("0.45 EUR", statuses.map((it) => [it, "0.10 EUR"])), "0.05 EUR");
  assert.equal(left("3000 JPY", [["SUCCEEDED", "1 JPY"]], [["WON", "5 JPY"], [null, "7 JPY"], ["LOST", "99 JPY"]]), "2,900 JPY");
  assert.equal(left("1.250 KWD", [["SUCCEEDED", "0.250 KWD"]], [["LOST", "4.07 USD"]]), "-0.250 KWD");
});

test("an order says what became of its payment, and is on hold while the shop does not keep it", () => {
  const orders = [undefined, "REFUNDED", "CHARGED_BACK", "DISPUTED", "REFUND_FAILED"].map((reversal) => ({ status: "CONFIRMED", reversal }));
  assert.deepEqual(orders.map((it) => orderInWords(it).state), ["Confirmed", "Refunded", "Charged back", "Disputed", "Refund failed"]);
  assert.deepEqual(orders.map(isOnHold), [false, true, true, true, false]);
  for (const shippingHold of ["REFUNDED", "DISPUTED", "OTHER_MODE", "UNKNOWN"]) assert.match(orderInWords({ status: "CONFIRMED", shippingHold }).next, /cannot be shipped/);
  assert.equal(orderInWords({ stage: "FULFILLED", reversal: "REFUNDED" }).state, "Fulfilled, refunded");
  assert.deepEqual(["REFUNDED", "REFUND_FAILED", "CHARGED_BACK"].map((reversal) => orderInWords({ stage: "SETTLED", reversal }).state),
    ["Cancelled", "Cancelled, refund failed", "Cancelled, charged back"]);
});

test("an unknown hold ends once payment-service reports no reversal to the page", async () => {
  const order = { id: "a", status: "CONFIRMED", total: { amount: "1.00" }, shippingHold: "UNKNOWN" };
  const isHeld = async (result) => isOnHold((await withReversals([order], async () => result))[0]);
  assert.deepEqual(await Promise.all([{ problem: {} }, { data: { a: "REFUND_FAILED" } }, { data: {} }].map(isHeld)), [true, true, false]);
});

test("a customer can cancel a confirmed order only within its window, and is shown the deadline", () => {
  const orders = ["2999-01-15T00:00:00Z", "2020-01-15T00:00:00Z", undefined].map((cancellableUntil) => ({ status: "CONFIRMED", items: [], total: eur("1.00"), cancellableUntil }));
  assert.deepEqual([...orders, { status: "PLACED" }, { status: "CANCELLED" }].map((it) => mayCancel(it, {})), [true, false, false, true, false]);
  assert.ok(orders.every((it) => mayCancel(it, { isStaff: true })));
  assert.match(orders.map((it) => windowInWords(it, {})).join("|"),
    /^You can cancel it until Jan.*2999.*\|You could cancel it until Jan.*2020.*Only support.*\|Only support can cancel it now\.$/);
});

test("only an operator is offered a cancellation that would refund kept units or withheld money", () => {
  const order = (returned, refund) => ({
    status: "CONFIRMED", total: eur("9.00"), items: [{ quantity: 2, shipped: 1, returned }], returns: [{ worth: eur("4.50"), refund: eur(refund) }],
  });
  const orders = [order(0, "4.50"), order(1, "0.00"), order(1, "4.50")];
  assert.deepEqual(orders.map((it) => mayCancel(it, { isStaff: true })), [false, false, true]);
  assert.ok(orders.every((it) => mayCancel(it, { isStaff: true, isOperator: true })));
});

test("a dialog states the amount that goes back, which is never more than is left", () => {
  const outcome = (unassigned, entered, left) =>
    outcomeInWords({ worth: eur("12.50"), unassigned: eur(unassigned) }, entered && eur(entered), { remaining: eur(left) })[1];
  assert.equal(outcome("0.00", null, "47.30"), "12.50 EUR goes back to the customer.");
  assert.match(outcome("45.00", null, "2.40"), /45.00 EUR has already gone back.* must enter the amount/);
  assert.throws(() => outcome("45.00", "12.50", "2.40"), /Only 2.40 EUR is left/);
  assert.match(outcome("45.00", "0.00", "2.40"), /^0.00 EUR goes back/);
  assert.match(outcome("0.00", "12.51", "47.30"), /at most 12.50 EUR/);

  const order = { status: "CONFIRMED", total: eur("47.30") };
  assert.equal(refundInWords(order, { remaining: eur("2.40") }), "2.40 EUR goes back to the customer.");
  assert.match(refundInWords({ ...order, status: "PLACED" }), /^If the payment of 47.30 EUR succeeds/);

  const owed = [{ amount: eur("12.50"), actions: ["RETRY", "REPAID"] }, { amount: eur("0.50"), actions: [] }];
  assert.deepEqual([undefined, "REPAID", "REFUND"].map((it) => owedSum({ amount: eur("47.40"), owed }, it).amount), ["13.00", "12.50", "0.00"]);
});

test("a change keeps its key and version after a lost response, and is a new one once the page shows another version", async () => {
  const sent = [];
  const problems = [{ status: 0, message: "No answer.", body: {} }, { status: 412, body: {} }];
  const source = { post: (path, body, headers) => (sent.push({ body, ...headers }), problems.length ? Promise.reject(problems.shift()) : null) };
  const dialog = (version) => sender("post", "/orders/a/fulfill", { version }, source);

  await assert.rejects(dialog(3)(), /it will not be done twice/);
  await assert.rejects(dialog(3)(), /order has changed since you opened the dialog, perhaps by your first attempt/);
  await dialog(4)({ carrier: "DHL" });

  assert.deepEqual(sent[1], sent[0]);
  assert.deepEqual([sent[0].body, sent[0]["If-Match"], sent[2].body], [undefined, '"3"', { carrier: "DHL", expectedVersion: 4 }]);
  assert.notEqual(sent[2]["Idempotency-Key"], sent[0]["Idempotency-Key"]);
});

test("only the units that remain are offered for a shipment, a return or a cancellation", () => {
  const line = (quantity, shipped = 0, cancelled = 0, returned = 0) => ({ quantity, shipped, cancelled, returned });
  const order = { items: [line(9, 4, 2, 1), line(1, 1, 0, 1)] };
  assert.deepEqual([openUnits, returnableUnits].map((offer) => offer(order).map((it) => it.most)), [[3], [3]]);

  const allBack = { items: [line(1, 1, 0, 1)], fulfilledAt: "2027-01-01T00:00:00Z" };
  const charges = [{ kind: "SHIPPING" }, { kind: "SHIPPING", refunded: true }, { kind: "TAX" }];
  assert.deepEqual(charges.map((it) => mayReturn({ ...allBack, charges: [it] })), [true, false, false]);
  assert.deepEqual([{ items: [line(1)] }, { items: [line(2)] }, { items: [line(2, 1)], shipments: [{}] }, allBack].map((it) => mayCancelUnits(it, {})), [false, true, true, false]);
});

test("a dialog sends the chosen units, and never an empty list", () => {
  assert.deepEqual(chosenUnits({ "line-1": "0", "line-2": "3", "line-3": "", "line-14": "on", restock: "on" }), [{ line: 2, quantity: 3 }, { line: 14, quantity: 1 }]);
  assert.throws(() => chosenUnits({ "line-1": "0", carrier: "DHL" }), /at least one unit/);
});

test("a rate is shown exactly, and the export offers the last month", () => {
  assert.deepEqual(["0", "0.07", "0.08875", "0.000001"].map(percent), ["0%", "7%", "8.875%", "0.0001%"]);
  assert.deepEqual([new Date(2027, 0, 1), new Date(2028, 2, 31, 23)].map(lastMonth), [{ from: "2026-12-01", to: "2026-12-31" }, { from: "2028-02-01", to: "2028-02-29" }]);
});

test("an order says that it is partly shipped, and which article was short", () => {
  const orders = [{ stage: "CONFIRMED", hasShipments: true }, { status: "CONFIRMED", shipments: [{}] }, { stage: "CONFIRMED", hasShipments: false }, { stage: "FULFILLED", hasShipments: true }];
  assert.deepEqual(orders.map((it) => orderInWords(it).state), ["Partly shipped", "Partly shipped", "Confirmed", "Fulfilled"]);
  assert.match(orderInWords({ status: "CANCELLED", reason: "APPROVAL_REFUSED", refusalCode: "out-of-stock", refusedSku: "MUG" }).why, /\(out-of-stock: MUG\)/);
});

test("a request is not offered again to a payment that waits for a person or a bank", async () => {
  const order = { settled: false, waitingFor: "refund" };
  assert.deepEqual([undefined, { status: "CAPTURED" }, { status: "DISPUTED" }].map((it) => resendHelps(order, it)), [true, true, false]);
  assert.ok(resendHelps({ waitingFor: "credit release and refund" }, { status: "DISPUTED" }));

  const group = { cause: "REFUND", orders: 1, resendHelps: true };
  const source = { get: async () => ({ items: [{ id: "a" }] }) };
  const helps = async (orderId) => (await withStuckPayments(source, group, [{ orderId }])).resendHelps;
  assert.deepEqual([await helps("a"), await helps("b")], [false, true]);
  const shortPage = { get: async () => ({ items: [{ id: "a" }], nextCursor: "next" }) };
  assert.ok((await withStuckPayments(shortPage, { ...group, orders: 2 }, [{ orderId: "a" }, { orderId: "c" }])).resendHelps);
});

test("a refusal names a field as the page does, and a damaged link shows no path", async () => {
  assert.deepEqual([["q", "must be a date"], ["amount.amount", "is too large"], ["creditLimit", "is missing"]].map(([field, rule]) => inPageWords({ field, detail: `${field} ${rule}` })),
    ["The search text must be a date", "The amount is too large", "The credit limit is missing"]);
  const failing = (status) => openedByLink({ load: () => Promise.reject(Object.assign(new Error("/a/path"), { status, body: { code: "ANY" } })) }).load();
  await assert.rejects(failing(400), /link is damaged/);
  await assert.rejects(failing(503), /a.path/);
  for (const id of ["a", "other/1"]) await assert.rejects(allConsoles({}, async () => ["a"]).deadLetters.find(id), /link is damaged/);
});

test("an alert names a broker that is down and each injected fault", () => {
  const health = { details: { messaging: { details: { database: "up", broker: "down since 12:00" } } } };
  assert.deepEqual([health, { details: null }].map(unreachable), [["broker"], []]);
  assert.ok(isBrokerDown({ services: [{ name: "order-service", instances: [{ unreachable: unreachable(health) }] }] }));
  assert.deepEqual(injectedFaults({ outage: false, declineRate: 0, failureRate: 0, latency: "0ms" }), []);
  assert.match(injectedFaults({ declineRate: 1, failureRate: 0.07, latency: "2000ms" }).join(), /declines 100% .*fails 7% .*by 2 s$/);
});

test("a trace has lost spans if any but its first request has no parent", () => {
  const span = (spanId, parentSpanId, traceId = "t") => ({ traceId, spanId, parentSpanId, startedAt: `2026-01-01T00:00:0${spanId}Z` });
  const whole = [span("2", "1"), { ...span("1", "the caller's"), kind: "SERVER" }, span("3", "2"), span("4", "9", "of a batch")];
  assert.deepEqual([whole, whole.slice(1), whole.slice(2)].map((spans) => hasLostSpans({ traceId: "t", spans })), [false, true, true]);
});

test("the dead letters of all services are paged together, and a service that does not answer is named", async () => {
  const stored = { a: Array.from({ length: 60 }, (_, i) => `${900 - 2 * i}`), b: ["905", "851", "801", "101"] };
  const api = {
    async get(path) {
      const { pathname, searchParams } = new URL(path, "http://127.0.0.1");
      const all = stored[pathname.split("/")[2]] ?? assert.fail("It is down.");
      const older = all.filter((id) => id < (searchParams.get("cursor") ?? "999"));
      const items = older.slice(0, 25).map((id) => ({ id }));
      return { items, nextCursor: older.length > items.length ? items.at(-1).id : null };
    },
  };
  const source = allConsoles(api, async () => ["a", "b", "c"]).deadLetters;
  const seen = [];
  let page = {};
  do {
    page = await source.list({ status: "HANDLED", cursor: page.nextCursor });
    seen.push(...page.items.map((it) => it.id.slice(2)));
  } while (page.nextCursor);
  assert.deepEqual(seen, [...stored.a, ...stored.b].sort().reverse());
  assert.deepEqual(page.warnings, ["c could not be queried. It is down."]);
});

test("an event is one step, whichever sources have it, and the order of handling beats a wrong clock", () => {
  const at = (second) => `2026-01-01T00:00:0${second}Z`;
  const stored = [{ id: "a", type: "order.placed.v2", happenedAt: at(2) }, { id: "b", type: "payment.refund-succeeded.v1", happenedAt: at(1) }];
  const event = (id, type, second, data) => ({ event: { id, type, source: "/points", time: at(second), data }, json: "{}" });
  const steps = orderSteps({
    stored,
    events: [event("d", "notification.sent.v1", 5, { notificationId: "mail" }), event("c", "constructor", 3), event("a", "order.placed.v2", 2)],
    emails: [{ id: "mail", status: "SENT", sentAt: at(5) }, { id: "copy", status: "SENDING", updatedAt: at(6) }],
    failures: [{ messageId: "a", time: at(9) }, { messageId: "e", type: "payment.captured.v1", time: at(7) }],
  });
  assert.deepEqual(steps.map((it) => [it.title, it.failures.length]), [
    ["Order placed", 1], ["Refund completed", 0], ["constructor", 0], ["Email sent", 0], ["Sending an email", 0], ["Payment captured", 1]]);
  const refunds = [{ status: "FAILED" }, { status: "SUCCEEDED", reference: "re_1" }];
  assert.deepEqual(refunds.map((it) => stepOfRefund(it, refunds, steps)?.key), [undefined, "b"]);
});

test("a step keeps its own time however late it is handled, and only one email has an event", () => {
  const at = (second) => `2026-01-01T00:00:0${second}Z`;
  const refunded = (id, type, second) => ({ event: { id, type, source: "/p", time: at(second), data: { providerReference: "re_1" } }, json: "{}" });
  const steps = orderSteps({
    stored: [{ id: "a", type: "order.cancelled.v1", happenedAt: at(5) }, { id: "b", type: "payment.captured.v1", happenedAt: at(1), handledAt: at(6) }],
    events: [refunded("c", "payment.refund-succeeded.v1", 2), refunded("d", "payment.refunded.v1", 6)],
    emails: [8, 7].map((second) => ({ id: `mail${second}`, template: "order-cancelled", status: "SENT", sentAt: at(second) })),
    failures: [],
  });
  assert.deepEqual(steps.map((it) => it.key), ["b", "c", "a", "d", "mail7", "mail8"]);
  assert.deepEqual(steps.slice(4).map((it) => it.type), ["notification.sent.v1", ""]);
  const refund = { status: "SUCCEEDED", reference: "re_1" };
  assert.equal(stepOfRefund(refund, [refund], steps).key, "c");
});

test("an order's state is described in words, whatever it is", () => {
  const orders = [
    { status: "PLACED", waitingFor: "credit" },
    { status: "CREDIT_RESERVED", waitingFor: "payment" },
    { status: "CREDIT_RESERVED", waitingFor: "bank" },
    { status: "CONFIRMED", waitingFor: null, fulfilledAt: "2026-05-04T08:00:00Z" },
    { status: "CANCELLED", reason: "PAYMENT_DECLINED", waitingFor: "credit release" },
    { status: "CANCELLED", reason: "BY_CUSTOMER", waitingFor: "credit release and refund" },
    { status: "CANCELLED", reason: "BY_CUSTOMER", waitingFor: null },
    { status: "SHIPPED" },
  ];
  assert.deepEqual(orders.map(stageOf), ["CREDIT", "PAYMENT", "DELAYED", "FULFILLED", "RELEASE", "REFUND", "SETTLED", "PLACED"]);
  assert.deepEqual(orders.map((it) => orderInWords(it).state),
    ["Checking credit", "Taking payment", "Waiting for the bank", "Fulfilled", "Releasing credit", "Refund pending", "Cancelled", "Unknown status"]);
  assert.equal(orderInWords(orders[4]).why, "Cancelled: the payment was declined");
  assert.equal(eventInWords("payment.captured.v1").service, "payment-service");
  assert.equal(eventInWords("points.earned.v1").title, "points.earned.v1");
});

test("a timed-out approval is not a cancellation by staff, whether or not its approvers are known", () => {
  const order = { status: "CANCELLED", reason: "BY_CUSTOMER", cancelledByStaff: true, refusalCode: "timeout" };
  assert.deepEqual([undefined, ["fraud", "stock"]].map((approvers) => orderInWords({ ...order, approvers }).why),
    ["Cancelled: approval timed out", "Cancelled: approval by fraud and stock timed out"]);
});

test("a cancellation is described by its reason, and by its author if that is known", () => {
  const why = (order) => orderInWords({ status: "CANCELLED", ...order }).why;
  assert.equal(why({ reason: "BY_STAFF", cancelledByStaff: true, cancelledBy: "sam" }), "Cancelled: requested by staff (sam)");
  assert.equal(why({ reason: "PAYMENT_ABANDONED" }), "Cancelled: the customer did not complete the payment");
  assert.equal(reasonOf({ data: { reason: "APPROVAL_REFUSED", byStaff: true } }), "Approval refused");
  assert.match(reasonOf({ data: { reason: "BY_CUSTOMER", byStaff: true } }), /staff, or not approved/);
});

test("a code is put into words, also one that the page does not know", () => {
  assert.deepEqual(["ERASED_USER", "SOLD_OUT", "constructor"].map(because), ["the customer's personal data was erased", "sold out", "constructor"]);
  assert.deepEqual(["REFUSED_BY_MAIL_SERVER", 7].map((reason) => reasonOf({ data: { reason } })), ["The mail server refused the email", null]);
});

test("the data of an event is shown as it was published, wherever it stands", () => {
  const data = '{\n  "id": 12345678901234567890,\n  "data": {\n    "a": "\\n}"\n  }\n}';
  for (const json of [`{"data":${data},"id":"1"}`, `{"x":{"data":1},"data":${data}}`]) assert.equal(dataOf(json), data);
  assert.deepEqual(['{"data":{}}', '{"data_base64":"AA=="}'].map(dataOf), ["{}", undefined]);
});

test("health without details is described by its status", () => {
  assert.deepEqual(["UP", "DOWN"].map((status) => inWords({ status, details: null })), ["healthy", "reports status DOWN"]);
});

test("each service that is missing from a trace is named once", () => {
  const missing = [{ service: "user-service" }, { service: "user-service" }, { service: "payment-service" }];
  assert.match(missingInWords(missing), /: user-service, payment-service\.$/);
  assert.equal(missingInWords([]), null);
});

test("the time axis of a trace has round, readable times", () => {
  assert.deepEqual(ticks(0.9).map(duration), ["0 ms", "200 µs", "400 µs", "600 µs", "800 µs"]);
  assert.deepEqual(ticks(137).map(duration), ["0 ms", "50 ms", "100 ms"]);
  assert.deepEqual(ticks(5_200).map(duration), ["0 ms", "2 s", "4 s"]);
});

test("leaving the tour ends the outage of its steps, and no other", async () => {
  for (const [step, outage] of [[0, true], [1, false], [5, false], [7, true]]) {
    let switches = { latency: "5ms", outage: true };
    await tidyUp({ get: async () => switches, put: async (path, next) => (switches = next) }, { step });
    assert.deepEqual(switches, { latency: "5ms", outage });
  }
});

test("leaving the tour discards its dead letters, even while payment-service is down", async () => {
  const all = [letter("9", "somebody's"), letter("8", "2a"), letter("7", "2b"), letter("6", "2c")];
  const stored = deadLetters(...all);
  const api = { ...stored, get: (path) => (path === "/simulated-provider" ? Promise.reject(new Error("It is down.")) : stored.get(path)) };
  const left = await tidyUp(api, { step: 4, waiting: ["2a", "2b", "2c"], isPublished: true });
  assert.deepEqual(all.map((it) => it.status), ["PARKED", "DISCARDED", "DISCARDED", "DISCARDED"]);
  assert.match(left.join("|"), /^If Services still shows the simulated outage.* It is down\.$/);
});

test("the tour continues without a tick if its dead letters were discarded or its outage was ended", async () => {
  const discarded = deadLetters({ ...letter("8", "2a"), status: "DISCARDED" });
  for (const [step, api] of [[1, { get: async () => ({ outage: false }) }], [4, discarded], [6, discarded]]) {
    const checks = await STEPS[step].seen(api, { waiting: ["2a"] });
    assert.deepEqual(checks.map((it) => [it.holds, it.isSkipped]), [[false, true]]);
  }
});

test("the tour names the article and the code of an order that was not approved", async () => {
  const api = { get: async () => ({ status: "CANCELLED", items: [{ sku: "book" }], refusalCode: "out-of-stock" }) };
  const [{ text, holds }] = await STEPS[0].seen(api, { good: ["a", "b", "c"] });
  assert.match(text, /^0 of 3 .* book was not approved: out-of-stock\. .* adding stock/);
  assert.equal(holds, false);
});

test("a sample order takes the first current price above zero, from any page of the list", async () => {
  const price = (sku, amount, period) => ({ sku, price: { amount, currency: "JPY" }, ...period });
  const unsold = [price("FREE", "0"), price("OLD", "5", { until: "2020-01-01T00:00:00Z" }), price("NEW", "5", { from: "2999-01-01T00:00:00Z" })];
  const list = (...pages) => ({ get: async () => ({ items: pages.shift(), nextCursor: pages.length > 0 ? "next" : null }) });

  assert.deepEqual(await listedItem(list(unsold, [price("TEA", "1200")])), { sku: "TEA", unitPrice: { amount: "1200", currency: "JPY" } });
  assert.equal(await listedItem(list([])), null);
  await assert.rejects(listedItem(list(unsold)), /no current price/);
  assert.deepEqual(creditFor(3, { amount: "12.50", currency: "EUR" }), { amount: "38", currency: "EUR" });
});
