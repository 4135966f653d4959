// The card of an order's returns, and the dialog that returns shipped units or cancels open ones.
import {api} from "./api.js";
import {difference, remaining} from "./balance.js";
import {askToChange} from "./changes.js";
import {checkbox, field} from "./console/dialog.js";
import {h, patch} from "./console/dom.js";
import {card, detail, notice} from "./console/parts.js";
import {withheld} from "./order-cancellation.js";
import {lineName, unitsInWords} from "./order-items.js";
import {chosenUnits, openUnits, returnableUnits, unitsField} from "./units.js";
import {clock, isPositive, money, parseAmount} from "./words.js";

/** Added tax is refunded with the lines that it covers. */
const refundableCharges = ({charges = []}) => charges.filter((it) => it.kind !== "TAX" && !it.refunded);

export const mayReturn = (order) =>
  returnableUnits(order).length > 0 || (Boolean(order.fulfilledAt) && refundableCharges(order).length > 0);

/** Cancelling the only unit of an order is cancelling the order. Only an operator refunds charges. */
export const mayCancelUnits = (order, {isOperator}) => {
  const open = openUnits(order).reduce((sum, it) => sum + it.most, 0);
  return open > 1 || (open === 1 && Boolean(order.shipments || (order.returns && isPositive(withheld(order))) || (isOperator && refundableCharges(order).length > 0)));
};

const exceeds = (amount, limit) => isPositive(difference([amount], [limit], limit));

/** Otherwise the return would record more than goes back. */
function requireLeft(refund, payment) {
  if (refund && payment && exceeds(refund, remaining(payment))) throw new Error(`Only ${money(remaining(payment))} is left of the payment. Refund that, or less.`);
  return refund;
}

/** Returns the tone and the text that state what a return refunds, from its preview and any amount that was entered. */
export function outcomeInWords({worth, unassigned}, entered, payment) {
  const earlier = unassigned && isPositive(unassigned) && `${money(unassigned)} has already gone back without naming units.`;
  if (earlier && !entered) return ["warn", `The units are worth ${money(worth)}, and ${earlier} An operator must enter the amount to refund.`];
  const refund = entered ?? worth;
  if (exceeds(refund, worth)) return ["warn", `The refund can be at most ${money(worth)}, which the units are worth.`];
  requireLeft(refund, payment);
  return ["info", [`${money(refund)} goes back to the customer.`, entered && `The units are worth ${money(worth)}.`, earlier].filter(Boolean).join(" ")];
}

/** @param shipped true to return shipped units, and false to cancel open ones */
export function askForReturn(order, payment, {isOperator}, shipped) {
  const action = shipped ? "Return items" : "Cancel items";
  const path = `/orders/${order.id}/returns`;
  const entered = ({refund}) => (refund?.trim() ? parseAmount(refund, order.total) : undefined);
  const outcome = h("div", {id: "refund-preview", "aria-live": "polite"}, notice("info", "Choose the units to see the amount that goes back."));
  let latest = 0;
  let expectedUnassigned = payment?.unassigned;

  // Only order-service knows how a discount, the tax and the rounding fall on single units.
  async function preview({target}) {
    const form = Object.fromEntries(new FormData(target.form));
    const turn = ++latest;
    patch(outcome, notice("info", "Calculating the refund…"));
    const read = async () => {
      const amounts = await api.post(`${path}/preview`, {items: chosenUnits(form), shipped});
      if (turn === latest) expectedUnassigned = amounts.unassigned;
      return outcomeInWords(amounts, entered(form), payment);
    };
    const words = await read().catch((problem) => ["warn", problem.message]);
    if (turn === latest) patch(outcome, notice(...words));
  }

  askToChange({
    shown: order,
    path,
    body: (form) => ({
      items: chosenUnits(form), restock: "restock" in form, shipped, refund: requireLeft(entered(form), payment), expectedUnassigned,
    }),
    title: action,
    text: "The customer gets back what was paid for the units, with their tax. This cannot be undone.",
    fields: h("div", {class: "fields", oninput: preview},
      (shipped ? returnableUnits : openUnits)(order).map((it) => unitsField(it, 0)),
      isOperator && refundableCharges(order).map((it) => checkbox(`Refund ${lineName(it)} (${money(it.amount)})`, `line-${it.line}`)),
      checkbox("Put the units back into stock", "restock", !shipped),
      isOperator && isPositive(order.total) && field(`Refund another amount in ${order.total.currency} (0 for an exchange)`, "refund", {inputmode: "decimal"}),
      outcome),
    confirm: action,
    dismiss: "Close",
    danger: true,
  });
}

export const returnsCard = (order) => order.returns && card("Returns",
  h("ul", {id: "order-returns", class: "rows"}, order.returns.map(({number, items, refund, worth = refund, restock, returnedAt, requestedBy}) => h("li", null, h("div", null,
    h("strong", null, `${items.some((it) => it.shipped) ? "Returned" : "Cancelled"}: ${unitsInWords(items, order)}`),
    detail([
      `Return ${number}`, `refund of ${money(refund)}`, worth.amount !== refund.amount && `worth ${money(worth)}`,
      restock && "restocked", clock(returnedAt), requestedBy && `by ${requestedBy}`,
    ].filter(Boolean).join(" · ")))))));
