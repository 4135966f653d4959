// What a warehouse sees: the orders to ship, and one order with its address and shipments.
import {api, Problem, tryGet} from "./api.js";
import {isChoosingFrom} from "./choosing.js";
import {h} from "./console/dom.js";
import {absolute, query} from "./console/format.js";
import {button, card, detail, empty, heading, mono, notice, pager, table, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {finder} from "./finder.js";
import {addressCard} from "./order-address.js";
import {lineName} from "./order-items.js";
import {askForShipment, shipmentsCard} from "./order-shipments.js";
import {stageBadge} from "./order-words.js";
import {openUnits} from "./units.js";
import {isId, shortId} from "./words.js";

const LIMIT = 25;
const MOST_RECENT = 10;

/** A shipped order leaves the only list that a warehouse may read, so the browser remembers it for a correction. */
const storageKey = ({user}) => `warren.shipped.${user}`;
const recentlyShipped = (session) => JSON.parse(localStorage.getItem(storageKey(session))) ?? [];

function remember({id, reference}, session) {
  const others = recentlyShipped(session).filter((it) => it.id !== id);
  localStorage.setItem(storageKey(session), JSON.stringify([{id, reference}, ...others].slice(0, MOST_RECENT)));
}

const orderLink = ({id, reference}) => [h("a", {href: link(`orders/${id}`)}, mono(shortId(id))), reference && detail(`Reference: ${reference}`)];

const find = (text) => (location.hash = isId(text) ? link(`orders/${text}`) : link("orders", {reference: text || null}));

export function toShipView({session, parameters}) {
  const {reference, cursor} = parameters;
  const path = `/orders?${query({status: "CONFIRMED", fulfilled: false, reference, cursor, limit: LIMIT})}`;
  let page;
  return {
    title: "To ship",
    async load() {
      if (!page || !isChoosingFrom("#view tbody")) page = await api.get(path);
      return recentlyShipped(session);
    },
    render: (shipped) => [
      heading("To ship", {about: "Confirmed orders with open units, the newest first.", actions: finder("Whole order ID or reference", reference, find)}),
      card(null, page.items.length === 0
        ? empty("No orders to ship", reference ? "None of them has exactly this reference." : "Confirmed orders appear here.", "box")
        : table([
          {title: "Order", cell: orderLink},
          {title: "Open units", cell: (order) => openUnits(order).map((it) => `${it.most} × ${lineName(it)}`).join(", ")},
          {title: "Placed", kind: "short", cell: (it) => time(it.placedAt)},
        ], page.items, (it) => it.id)),
      pager(page, parameters, (changed) => link("orders", changed)),
      shipped.length > 0 && h("div", {id: "shipped"}, card("Recently shipped",
        h("ul", {class: "rows"}, shipped.map((it) => h("li", {"data-key": it.id}, h("div", null, orderLink(it))))))),
    ],
  };
}

export const packingView = ({session}, id) => ({
  title: `Order ${shortId(id)}`,
  async load() {
    const order = await api.get(`/orders/${id}`).catch((problem) => {
      throw [400, 404].includes(problem.status) ? new Problem(`Order ${id} is cancelled, is not confirmed or does not exist. Do not ship it.`, {status: 404}) : problem;
    });
    // payment-service was slow. It is asked again before a shipment is accepted.
    if (order.shippingHold === "UNKNOWN") delete order.shippingHold;
    if (order.shipments) remember(order, session);
    // The address is read after the order, so it is never older than the version that a shipment sends.
    return {order, address: order.hasAddress && !order.fulfilledAt && await tryGet(`/orders/${id}/address`)};
  },
  render: ({order, address}) => [
    heading(`Order ${shortId(id)}`, {
      back: {label: "To ship", href: link("orders")},
      status: order.shippingHold ? null : stageBadge(order),
      about: `${order.reference ? `Reference: ${order.reference} · placed` : "Placed"} ${absolute(order.placedAt)}`,
      actions: !order.fulfilledAt && !order.shippingHold && button("Ship items", () => askForShipment(order, address), "primary"),
    }),
    order.shippingHold && notice("warn", "This order is on hold. Do not ship it."),
    !order.fulfilledAt && h("div", {class: "columns"},
      card("Open units", h("div", {id: "order-items", class: "pairs"}, table([
        {title: "Item", cell: (it) => [lineName(it), it.name && detail(it.sku)]},
        {title: "Quantity", kind: "number", cell: (it) => it.most},
      ], openUnits(order), (it) => it.line))),
      addressCard(address, order, {mayEdit: false})),
    shipmentsCard(order, session),
  ],
});
