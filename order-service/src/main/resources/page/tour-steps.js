// The steps of the guided tour. `./warren tour` takes the same steps in a terminal.
//
// A step is {title, text, look?: {path, label}, act?: {label, run(api, state)}, seen(api, state)}. `run` returns what the tour
// must remember. `seen` returns [{text, holds}], and the step is done when all of them hold. A check that `isSkipped` cannot
// come true any more, because the user has interfered; it gets no tick, but the tour continues. `run` is safe to repeat.

import {plural} from "./console/format.js";
import {creditFor, listedItem} from "./sample-item.js";
import * as letters from "./tour-letters.js";
import {clock} from "./words.js";

const ORDERS = 3;
const PROVIDER = "/simulated-provider";
const BOOK = { sku: "book", unitPrice: { amount: "12.50", currency: "EUR" } };
const CREDIT_FOR_UNITS = 80;
const minor = ({ amount }) => Number(amount.replace(".", ""));
const sum = (amounts) => amounts.reduce((total, it) => total + it, 0);

/** Returns a function that writes minor units in the currency of the example. */
function writerLike({ amount, currency }) {
  const decimals = amount.split(".")[1]?.length ?? 0;
  return (units) => `${(units / 10 ** decimals).toFixed(decimals)} ${currency}`;
}

const once = (key) => ({ "Idempotency-Key": key });

async function place(api, key, userId, item = BOOK) {
  const order = { userId, items: [{ ...item, quantity: 1 }], paymentMethod: "pm_card_visa" };
  const placed = await Promise.all(Array.from({ length: ORDERS }, (_, index) => api.post("/orders", order, once(`${key}-${index}`))));
  return placed.map((it) => it.id);
}

const skipped = (text) => ({ text, holds: false, isSkipped: true });

const ordersOf = (api, ids = []) => Promise.all(ids.map((id) => api.get(`/orders/${id}`)));

/** A secured shop has no stock of the sample articles. */
const notApproved = ({ items, refusalCode }) => `. The order for ${items[0].sku} was not approved: ${refusalCode}. `
  + "Make the approver grant such orders, for example by adding stock. Then leave the tour and start it again";

/** How many of the orders are as they should be. */
async function orders(api, ids, what, isSo) {
  const all = await ordersOf(api, ids);
  const n = all.filter(isSo).length;
  const refused = n < ORDERS && all.find((it) => it.refusalCode);
  return { text: `${n} of ${ORDERS} orders ${what}${refused ? notApproved(refused) : ""}`, holds: n === ORDERS, all };
}

async function provider(api, isAway) {
  const { outage } = await api.get(PROVIDER);
  return { text: outage ? "The provider is unavailable" : "The provider is available", holds: outage === isAway };
}

const sendBack = async (api, { waiting }) => ({ sentBack: await letters.sendBack(api, waiting) });

async function books(api, { user, waiting }) {
  const { credit } = await api.get(`/users/${user}`);
  const { items } = await api.get(`/orders?userId=${user}&limit=100`);
  const confirmed = items.filter((it) => it.status === "CONFIRMED");
  const payments = (await Promise.all(items.map((it) => api.get(`/payments?orderId=${it.id}`)))).flatMap((it) => it.items);
  const written = writerLike(credit.limit);
  const [limit, reserved, available] = [credit.limit, credit.reserved, credit.available].map(minor);
  const sold = sum(confirmed.map((it) => minor(it.total)));
  const left = letters.parked(await letters.own(api, waiting)).length;
  const kept = sum(payments.filter((it) => it.status === "CAPTURED").map((it) => minor(it.amount)));
  return [
    { text: `Credit: ${written(reserved)} reserved + ${written(available)} available = ${written(limit)}, the limit`, holds: reserved + available === limit },
    { text: `Credit: ${written(reserved)} reserved, and paid or cancelled orders should hold none`, holds: reserved === 0 },
    { text: `Money: ${written(kept)} captured and not refunded = ${written(sold)} of confirmed orders`, holds: kept === sold },
    { text: `${plural(items.filter((it) => !it.settled).length, "order")} not settled`, holds: items.every((it) => it.settled) },
    { text: `${plural(left, "dead letter")} from this tour still parked`, holds: left === 0 },
  ];
}

async function endOutage(api) {
  // 404: a real provider has no switches.
  const switches = await api.get(PROVIDER).catch((problem) => (problem.status === 404 ? {} : Promise.reject(problem)));
  if (switches.outage) {
    await api.put(PROVIDER, { ...switches, outage: false });
  }
}

/** Ends the tour's outage and discards its dead letters. Returns what it could not do, in words. */
export async function tidyUp(api, { step, waiting, isPublished }) {
  const attempt = (task, otherwise) => task.then(() => [], (problem) => [`${otherwise} ${problem.message}`]);
  const left = await Promise.all([
    step >= 1 && step <= 5 ? attempt(endOutage(api), "If Services still shows the simulated outage, reset the provider there.") : [],
    step >= 3 ? attempt(letters.discard(api, waiting, isPublished ? ORDERS : 0), "Discard the tour's messages under Dead letters.") : [],
  ]);
  return left.flat();
}

export const STEPS = [
  {
    title: "Place successful orders",
    text: "A customer with enough credit places three orders. For each order, the services reserve credit, capture the payment, confirm the order and send an email.",
    act: {
      label: "Place three orders",
      run: async (api, { key }) => {
        const item = (await listedItem(api)) ?? BOOK;
        const creditLimit = creditFor(CREDIT_FOR_UNITS, item.unitPrice);
        const { id: user } = await api.post("/users", { name: "Ada on Tour", email: "ada.on.tour@example.com", creditLimit }, once(key));
        return { user, item, good: await place(api, `${key}-good`, user, item) };
      },
    },
    seen: async (api, { good }) => [await orders(api, good, "are confirmed", (it) => it.status === "CONFIRMED")],
  },
  {
    title: "Simulate a payment provider outage",
    text: "The provider becomes unavailable, and the customer places three more orders. The orders are still accepted and wait for their payment.",
    look: { path: "services", label: "Services" },
    act: {
      label: "Stop the provider and order",
      run: async (api, { key, user, item }) => {
        await api.put(PROVIDER, { outage: true });
        return { waiting: await place(api, `${key}-waiting`, user, item) };
      },
    },
    seen: async (api, { waiting }) => {
      const outage = await provider(api, true);
      if (waiting && !outage.holds) {
        return [skipped("The outage was ended outside the tour, so the orders do not wait. The next step cancels them anyway")];
      }
      return [outage, await orders(api, waiting, "are waiting for payment or have already ended", (it) => it.waitingFor === "payment" || !it.deadline)];
    },
  },
  {
    title: "Cancel the waiting orders",
    text: "Each order has a deadline and is cancelled automatically when it passes. The services then compensate: they release the credit and refund any payment. A cancellation by the customer has the same effect.",
    act: {
      label: "Cancel the three orders",
      run: async (api, { waiting }) => {
        await Promise.all(waiting.map((id) => api.post(`/orders/${id}/cancel`)));
        return {};
      },
    },
    seen: async (api, { user, waiting }) => {
      const cancelled = await orders(api, waiting, "are cancelled and have their credit released",
        (it) => it.status === "CANCELLED" && !it.waitingFor?.includes("credit release"));
      const deadline = cancelled.all.find((it) => it.deadline)?.deadline;
      const { credit } = await api.get(`/users/${user}`);
      return [
        { ...cancelled, text: cancelled.text + (deadline ? `; automatic cancellation at ${clock(deadline)}` : "") },
        { text: `${writerLike(credit.reserved)(minor(credit.reserved))} of credit reserved (only unpaid orders hold credit)`, holds: minor(credit.reserved) === 0 },
      ];
    },
  },
  {
    title: "Publish malformed messages",
    text: "The tour publishes copies of three messages in which the amount is a number instead of a string. They cannot be parsed and become dead letters.",
    look: { path: "dead-letters", label: "Dead letters" },
    act: {
      label: "Publish three messages",
      run: async (api, { waiting }) => {
        const parked = (await letters.own(api, waiting)).map((it) => it.correlationId);
        await Promise.all(waiting.filter((id) => !parked.includes(id)).map((id) => api.post(`/page/api/tour/malformed-message?orderId=${id}`)));
        return { isPublished: true };
      },
    },
    seen: async (api, { waiting }) => {
      const own = await letters.own(api, waiting);
      const n = letters.ordersOf(own);
      return [{ text: `${n} of ${ORDERS} malformed messages are dead letters in order-service${own[0] ? `: ${own[0].reason}` : ""}`, holds: n === ORDERS }];
    },
  },
  {
    title: "Redrive without a fix",
    text: "One dead letter, the canary, is redriven first. The others follow only if it is handled. The messages are still malformed, so the canary fails and the redrive stops after one attempt.",
    look: { path: "dead-letters", label: "Dead letters" },
    act: { label: "Redrive the dead letters", run: sendBack },
    seen: async (api, { waiting, sentBack }) => {
      const all = await letters.own(api, waiting);
      if (!sentBack?.failure) {
        const isOpen = letters.open(all).length > 0;
        return [isOpen ? { text: "No dead letters have been redriven yet", holds: false } : skipped("The dead letters were discarded or repaired outside the tour")];
      }
      const { sent, handled, failure } = sentBack;
      return [{ text: `${sent} of ${all.length} sent, ${handled} handled: ${failure}`, holds: true }];
    },
  },
  {
    title: "Restore the provider and fix the messages",
    text: "The provider becomes available again. Pending calls are retried with the same idempotency key, so no customer is charged twice. The next retry can take as long as the outage lasted, up to 30 seconds. This step also edits the dead letters so that their amounts are strings.",
    look: { path: "services", label: "Services" },
    act: {
      label: "Restore and fix",
      run: async (api, { waiting }) => {
        await api.put(PROVIDER, {});
        await letters.mend(api, waiting);
        return {};
      },
    },
    seen: async (api, { waiting }) => {
      const left = (await letters.damaged(api, waiting)).length;
      return [
        await provider(api, false),
        await orders(api, waiting, "are settled, with no replies outstanding", (it) => it.settled),
        { text: left === 0 ? "No malformed messages remain" : `${plural(left, "message")} still malformed`, holds: left === 0 },
      ];
    },
  },
  {
    title: "Redrive the fixed messages",
    text: "This time the canary is handled, and the other dead letters follow. They are copies of messages that were already handled, so handling them again changes nothing.",
    look: { path: "dead-letters", label: "Dead letters" },
    act: { label: "Redrive the dead letters", run: sendBack },
    seen: async (api, { waiting }) => {
      const all = await letters.own(api, waiting);
      const handled = all.filter(letters.isHandled).length;
      const text = `${handled} of ${all.length} handled`;
      const isOver = handled < all.length && letters.open(all).length === 0;
      return [isOver ? skipped(`${text}; ${all.length - handled} discarded outside the tour`) : { text, holds: handled === all.length }];
    },
  },
  { title: "Verify the balances", text: "After the outage, the cancellations and the malformed messages, no credit or money is lost and no customer was charged twice.", seen: books },
];
