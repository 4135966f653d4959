// What the dialogs for shipments and returns share: choosing units, and sending them exactly once.
import {api} from "./api.js";
import {field} from "./console/dialog.js";
import {isolated} from "./console/dom.js";
import {randomKey} from "./keys.js";

/** Returns the order's goods that have units to offer, each with their number as `most`. */
const offer = ({items}, count) => items.map((it) => ({...it, most: count(it)})).filter((it) => it.most > 0);

export const openUnits = (order) => offer(order, (it) => it.quantity - it.shipped - it.cancelled);

export const returnableUnits = (order) => offer(order, (it) => it.shipped - it.returned);

export const unitsField = ({line, sku, name, most}, value) =>
  field(`${line}. ${name ? `${isolated(name)} (${isolated(sku)})` : isolated(sku)}, up to ${most}`, `line-${line}`, {type: "number", min: 0, max: most, value});

/** Returns the `items` of a request from the fields that are named after lines. A checkbox stands for one unit. */
export function chosenUnits(form) {
  const items = Object.entries(form).filter(([name]) => name.startsWith("line-"))
    .map(([name, value]) => ({line: Number(name.slice("line-".length)), quantity: value === "on" ? 1 : Number(value)}))
    .filter((it) => it.quantity > 0);
  if (items.length === 0) throw new Error("Choose at least one unit.");
  return items;
}

const REFUSALS = {
  ORDER_CHANGED: "This order has changed since you opened the dialog, so nothing was done. Close the dialog to see the order.",
  IDEMPOTENCY_KEY_REUSED: "Your first attempt was carried out, with the values that it had. Close the dialog to see the order.",
};

/**
 * Returns the function with which one dialog sends its request. All its attempts have the same key, and the version
 * that the dialog shows, so neither a lost response nor a second operator repeats the action.
 */
export function sender(order, action) {
  const key = randomKey();
  return (body) => api.postWithKey(`/orders/${order.id}/${action}`, {...body, expectedVersion: order.version}, key).catch((problem) => {
    const text = REFUSALS[problem.body?.code];
    throw text ? new Error(text) : problem;
  });
}
