// The receipt of an order: its goods, its charges and its tax.
import {h, isolated} from "./console/dom.js";
import {words} from "./console/format.js";
import {detail, table} from "./console/parts.js";
import {money, percent} from "./words.js";

/** Names a line of goods or a charge. */
export const lineName = ({name, sku, kind}) => isolated(name ?? sku ?? words(kind));

/** Lists the units of a shipment or a return. */
export const unitsInWords = (units, {items, charges = []}) => units.map(({line, quantity}) => {
  const it = [...items, ...charges].find((one) => one.line === line);
  return it.kind ? lineName(it) : `${quantity} × ${lineName(it)}`;
}).join(", ");

const about = (it) => [
  it.name && it.sku && isolated(it.sku), it.discount && `${money(it.discount)} off`, it.refunded && "Refunded",
  ...["shipped", "cancelled", "returned"].map((count) => it[count] > 0 && `${it[count]} ${count}`),
].filter(Boolean).join(" · ");

export const receipt = ({items, charges = [], taxes}) => [
  h("div", {id: "order-items", class: "pairs"}, table([
    {title: "Item", cell: (it) => [lineName(it), about(it) && detail(about(it))]},
    {title: "Quantity", kind: "number", cell: (it) => it.unitPrice && [it.quantity, detail(`at ${money(it.unitPrice)}`)]},
    {title: "Amount", kind: "number", cell: (it) => money(it.amount)},
  ], [...items, ...charges], (it) => it.line)),
  taxes && h("ul", {id: "order-taxes", class: "rows compact ruled"}, taxes.map(({rate, net, tax, gross}) => h("li", null, h("div", null,
    `${rate ? `${percent(rate)} tax` : "Tax"}: ${money(tax)}`, detail(`Net ${money(net)} · gross ${money(gross)}`))))),
];
