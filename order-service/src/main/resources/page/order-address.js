// The card of an order's delivery address.
import {blank, partCard} from "./cards.js";
import {askToChange} from "./changes.js";
import {field} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {button} from "./console/parts.js";
import {filledIn} from "./words.js";

const TITLE = "Delivery address";

const FIELDS = [
  ["Name", "name", true], ["Company", "company"], ["Street and number", "line1", true], ["Second line", "line2"],
  ["Postal code", "postalCode"], ["City", "city", true], ["State or region", "region"], ["Phone", "phone"],
];

const isChangeable = ({status, fulfilledAt, shipments, deliveryCountry}) => deliveryCountry !== "ZZ" && status !== "CANCELLED" && !fulfilledAt && !shipments;

export const addressLines = ({name, company, line1, line2, postalCode, city, region, country, phone}) =>
  [name, company, line1, line2, [postalCode, city].filter(Boolean).join(" "), region, country, phone].filter(Boolean).join("\n");

/**
 * @param read the result of `tryGet`; undefined if the order has no address
 * @param hasCustomer false if the customer is erased. An address that only a restore has lost can be entered again.
 */
export function addressCard(read, order, {mayEdit = true, hasCustomer}) {
  const edit = (label) => mayEdit && isChangeable(order) && button(label, () => askForAddress(order, read?.data ?? {}));
  if (!read) return (!mayEdit || isChangeable(order)) && partCard(TITLE, {}, () => blank("This order has no address."), edit("Add address"));
  if (read.problem?.status === 410) return partCard(TITLE, {}, () => blank("The address was erased."), hasCustomer && edit("Add address"));
  return partCard(TITLE, read, (address) => h("p", {id: "order-address", class: "padded prose"}, addressLines(address)), edit("Change address"));
}

function askForAddress(order, address) {
  askToChange({
    shown: order,
    method: "put",
    path: `/orders/${order.id}/address`,
    body: filledIn,
    title: TITLE,
    text: "The address can be changed until the first shipment. Its country cannot be changed.",
    fields: [
      FIELDS.map(([label, name, required]) => field(required ? label : `${label} (optional)`, name, {value: address[name], required})),
      field("Country code", "country", {value: order.deliveryCountry, readonly: true}),
    ],
    confirm: "Save address",
  });
}
