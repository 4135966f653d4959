// What the dialogs for shipments and returns share: choosing units.
import {field} from "./console/dialog.js";
import {isolated} from "./console/dom.js";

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
