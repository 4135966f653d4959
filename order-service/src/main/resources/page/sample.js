// Places sample orders, which the simulated provider pays.
import {api} from "./api.js";
import {inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {plural} from "./console/format.js";
import {refresh} from "./console/live.js";
import {notice} from "./console/parts.js";
import {randomKey} from "./keys.js";
import {creditFor, listedItem} from "./sample-item.js";

const CONCURRENCY = 8;
const MAX_ATTEMPTS = 10;
const MAX_QUANTITY = 3;
const MAX_PRICE = {amount: "25.00", currency: "EUR"};
const CREDIT_FOR_UNITS = 40_000;
const USER = "warren.sample-user";

/** How many of 20 mixed orders use each payment method. */
const MIX = Object.entries({pm_card_visa: 15, pm_card_declined: 2, pm_card_flaky: 1, pm_card_slow: 1, pm_card_lost_reply: 1})
  .flatMap(([method, share]) => new Array(share).fill(method));

const SCENARIOS = {
  mix: "Mixed outcomes",
  pm_card_visa: "Payment succeeds",
  pm_card_declined: "Card is declined",
  pm_card_slow: "Payment takes 5 s",
  pm_card_flaky: "Payment fails twice",
  pm_card_lost_reply: "Provider reply is lost",
};

export function sampleOrders() {
  let outcome = "";
  let isPlacing = false;

  async function onsubmit(event) {
    event.preventDefault();
    if (isPlacing) return;
    isPlacing = true;
    const count = Number(event.submitter.value);
    const scenario = new FormData(event.target).get("scenario");
    // The stride spreads the outcomes, so that ten orders also have several.
    const methods = Array.from({length: count}, (_, index) => (scenario === "mix" ? MIX[(index * 7 + random(3)) % MIX.length] : scenario));
    let accepted = 0;
    outcome = `Placing ${plural(count, "order")}…`;
    refresh();
    try {
      const listed = await listedItem(api);
      const user = await sampleUser(count, listed?.unitPrice ?? MAX_PRICE);
      await inParallel(methods, (method) => place(user, method, listed ?? randomItem()).then(() => accepted++));
    } catch (problem) {
      inform("Not all orders were placed", notice("bad", problem.message));
    }
    isPlacing = false;
    outcome = `${plural(accepted, "order")} placed`;
    refresh();
  }

  return {
    controls: () => h("form", {class: "samples", "aria-label": "Place sample orders", onsubmit},
      h("span", {class: "muted", role: "status"}, outcome),
      h("select", {name: "scenario", "aria-label": "Scenario"}, Object.entries(SCENARIOS).map(([value, label]) => h("option", {value}, label))),
      [1, 10, 100].map((count) => h("button", {value: count, "aria-disabled": isPlacing && "true", class: count === 10 && "primary"}, `Place ${count}`))),
  };
}

/** Returns the id of a user who has enough credit, and registers one if necessary. */
async function sampleUser(orders, price) {
  const known = sessionStorage.getItem(USER);
  const user = known && await api.get(`/users/${known}`).catch((problem) => ([404, 410].includes(problem.status) ? null : Promise.reject(problem)));
  const available = user?.credit?.available;
  if (available?.currency === price.currency && Number(available.amount) >= orders * MAX_QUANTITY * Number(price.amount)) return known;
  const suffix = randomKey(3);
  const {id} = await api.post("/users", {name: `Sample ${suffix}`, email: `sample-${suffix}@example.org`, creditLimit: creditFor(CREDIT_FOR_UNITS, price)});
  sessionStorage.setItem(USER, id);
  return id;
}

const randomItem = () => ({sku: "sample", unitPrice: {amount: (5 + random(2000) / 100).toFixed(2), currency: "EUR"}});

/** Retries a request that the shop asks to repeat later. The idempotency key prevents a second order. */
async function place(userId, paymentMethod, item) {
  const items = [{...item, quantity: 1 + random(MAX_QUANTITY)}];
  const headers = {"Idempotency-Key": randomKey()};
  for (let attempt = 1; ; attempt++) {
    try {
      return await api.post("/orders", {userId, paymentMethod, items}, headers);
    } catch (problem) {
      if (!problem.retryAfter || attempt === MAX_ATTEMPTS) throw problem;
      await new Promise((resolve) => setTimeout(resolve, problem.retryAfter * 1000));
    }
  }
}

/** Starts no more work after the first failure. */
async function inParallel(items, work) {
  const rest = [...items];
  async function worker() {
    try {
      while (rest.length > 0) await work(rest.shift());
    } finally {
      rest.length = 0;
    }
  }
  await Promise.all(Array.from({length: CONCURRENCY}, worker));
}

const random = (limit) => Math.floor(Math.random() * limit);
