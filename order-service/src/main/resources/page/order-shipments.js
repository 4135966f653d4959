// The card of an order's shipments, and the dialogs that ship units and correct a shipment.
import {api} from "./api.js";
import {ask, field} from "./console/dialog.js";
import {h, isolated} from "./console/dom.js";
import {button, card, detail} from "./console/parts.js";
import {unitsInWords} from "./order-items.js";
import {chosenUnits, openUnits, sender, unitsField} from "./units.js";
import {clock, filledIn} from "./words.js";

const trackingFields = ({carrier, trackingNumber, trackingUrl}) => [
  field("Carrier (optional)", "carrier", {value: carrier}),
  field("Tracking number (optional)", "trackingNumber", {value: trackingNumber}),
  field("Tracking URL (optional)", "trackingUrl", {value: trackingUrl, type: "url"}),
];

const trackingOf = ({carrier, trackingNumber, trackingUrl}) => filledIn({carrier, trackingNumber, trackingUrl});

export function askForShipment(order) {
  const send = sender(order, "fulfill");
  ask({
    title: "Ship items",
    text: "The customer gets an email, and can no longer cancel the order or change its address. Hand the parcel over only after this has succeeded.",
    fields: [openUnits(order).map((it) => unitsField(it, it.most)), trackingFields({})],
    confirm: "Ship items",
    perform: (form) => send({items: chosenUnits(form), ...trackingOf(form)}),
  });
}

const askForCorrection = (order, shipment) => ask({
  title: `Correct shipment ${shipment.number}`,
  text: "The customer gets another email with the new values.",
  fields: trackingFields(shipment),
  confirm: "Save tracking",
  perform: (form) => api.put(`/orders/${order.id}/shipments/${shipment.number}`, trackingOf(form)),
});

/** order-service accepts only HTTP and HTTPS in a tracking URL. */
function tracking({carrier, trackingNumber, trackingUrl}) {
  const text = [carrier, trackingNumber].filter(Boolean).map(isolated).join(" ");
  return trackingUrl ? h("a", {href: trackingUrl, target: "_blank", rel: "noreferrer"}, text || "Track the parcel") : text;
}

export const shipmentsCard = (order, {isOperator}) => order.shipments && card("Shipments",
  h("ul", {id: "order-shipments", class: "rows"}, order.shipments.map((it) => h("li", {class: "wrapping", "data-key": it.number},
    h("div", null, h("strong", null, `Shipment ${it.number}: ${unitsInWords(it.items, order)}`), detail([clock(it.shippedAt), tracking(it) && [" · ", tracking(it)]])),
    isOperator && button("Correct", () => askForCorrection(order, it))))));
