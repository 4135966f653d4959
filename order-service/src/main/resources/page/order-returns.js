// The card of an order's returns, and the dialog that returns shipped units or cancels open ones.
import {balance} from "./balance.js";
import {ask, checkbox} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {card, detail, notice} from "./console/parts.js";
import {lineName, unitsInWords} from "./order-items.js";
import {chosenUnits, openUnits, returnableUnits, sender, unitsField} from "./units.js";
import {clock, money} from "./words.js";

/** Added tax is refunded with the lines that it covers. */
const refundableCharges = ({charges = []}) => charges.filter((it) => it.kind !== "TAX" && !it.refunded);

export const mayReturn = (order) =>
  returnableUnits(order).length > 0 || (Boolean(order.fulfilledAt) && refundableCharges(order).length > 0);

/** Cancelling the only unit of an order is cancelling the order. */
export const mayCancelUnits = (order) => {
  const open = openUnits(order).reduce((sum, it) => sum + it.most, 0);
  return open > 1 || (open === 1 && (Boolean(order.shipments) || refundableCharges(order).length > 0));
};

function remainder(order, payment) {
  if (Number(order.total.amount) === 0) return null;
  const left = payment ? `${money(balance(payment))} of ${money(payment.amount)} is left to refund.` : "The payment cannot be read now.";
  return notice("info", `${left} A refund by amount belongs to no unit: if one was made for these units, they are refunded again while money is left.`);
}

/** @param shipped true to return shipped units, and false to cancel open ones */
export function askForReturn(order, payment, shipped) {
  const send = sender(order, "returns");
  const action = shipped ? "Return items" : "Cancel items";
  ask({
    title: action,
    text: "The customer gets back what was paid for the units, with their tax. This cannot be undone.",
    fields: [
      (shipped ? returnableUnits : openUnits)(order).map((it) => unitsField(it, 0)),
      refundableCharges(order).map((it) => checkbox(`Refund ${lineName(it)} (${money(it.amount)})`, `line-${it.line}`)),
      checkbox("Put the units back into stock", "restock", !shipped),
      remainder(order, payment),
    ],
    confirm: action,
    dismiss: "Close",
    danger: true,
    perform: (form) => send({items: chosenUnits(form), restock: "restock" in form, shipped}),
  });
}

export const returnsCard = (order) => order.returns && card("Returns",
  h("ul", {id: "order-returns", class: "rows"}, order.returns.map(({number, items, refund, restock, returnedAt, requestedBy}) => h("li", null, h("div", null,
    h("strong", null, `${items.some((it) => it.shipped) ? "Returned" : "Cancelled"}: ${unitsInWords(items, order)}`),
    detail([`Return ${number}`, `worth ${money(refund)}`, restock && "restocked", clock(returnedAt), requestedBy && `by ${requestedBy}`].filter(Boolean).join(" · ")))))));
