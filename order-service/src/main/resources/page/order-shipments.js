// The card of an order's shipments, and the dialogs that ship units and correct a shipment.
import {askToChange} from "./changes.js";
import {field} from "./console/dialog.js";
import {h, isolated} from "./console/dom.js";
import {button, card, detail, notice} from "./console/parts.js";
import {addressLines} from "./order-address.js";
import {unitsInWords} from "./order-items.js";
import {holdInWords} from "./order-words.js";
import {chosenUnits, openUnits, unitsField} from "./units.js";
import {clock, filledIn} from "./words.js";

const trackingFields = ({carrier, trackingNumber, trackingUrl}) => [
  field("Carrier (optional)", "carrier", {value: carrier}),
  field("Tracking number (optional)", "trackingNumber", {value: trackingNumber}),
  field("Tracking URL (optional)", "trackingUrl", {value: trackingUrl, type: "url"}),
];

const trackingOf = ({carrier, trackingNumber, trackingUrl}) => filledIn({carrier, trackingNumber, trackingUrl});

/** It shows the address, which may have changed on the page since the label was printed. An operator can override a hold. */
export const askForShipment = (order, address) => askToChange({
  shown: order,
  path: `/orders/${order.id}/fulfill`,
  body: (form) => ({items: chosenUnits(form), ...trackingOf(form), despiteHold: order.shippingHold}),
  title: order.shippingHold ? "Ship despite the hold?" : "Ship items",
  text: "The customer gets an email, and can no longer cancel the order or change its address. Hand the parcel over only after this has succeeded.",
  fields: [
    order.shippingHold && notice("warn", `${holdInWords(order)} The customer may get both the goods and the money.`),
    address?.data && h("p", {class: "prose"}, detail("The label must have this address"), addressLines(address.data)),
    openUnits(order).map((it) => unitsField(it, it.most)), trackingFields({}),
  ],
  confirm: order.shippingHold ? "Ship anyway" : "Ship items",
  danger: Boolean(order.shippingHold),
});

const askForCorrection = (order, shipment) => askToChange({
  shown: order,
  method: "put",
  path: `/orders/${order.id}/shipments/${shipment.number}`,
  body: trackingOf,
  title: `Correct shipment ${shipment.number}`,
  text: "The customer gets another email with the new values.",
  fields: trackingFields(shipment),
  confirm: "Save tracking",
});

/** order-service accepts only HTTP and HTTPS in a tracking URL. */
function tracking({carrier, trackingNumber, trackingUrl}) {
  const text = [carrier, trackingNumber].filter(Boolean).map(isolated).join(" ");
  return trackingUrl ? h("a", {href: trackingUrl, target: "_blank", rel: "noreferrer"}, text || "Track the parcel") : text;
}

export const shipmentsCard = (order, {isOperator, isWarehouse}) => order.shipments && card("Shipments",
  h("ul", {id: "order-shipments", class: "rows"}, order.shipments.map((it) => h("li", {class: "wrapping", "data-key": it.number},
    h("div", null, h("strong", null, `Shipment ${it.number}: ${unitsInWords(it.items, order)}`), detail([clock(it.shippedAt), tracking(it) && [" · ", tracking(it)]])),
    (isOperator || isWarehouse) && button("Correct", () => askForCorrection(order, it))))));
