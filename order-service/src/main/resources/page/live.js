// The Live view: summary figures, the saga map, the events, the tour and the latest orders.
import {api} from "./api.js";
import {isChoosingFrom} from "./choosing.js";
import {h} from "./console/dom.js";
import {duration, number} from "./console/format.js";
import {refresh} from "./console/live.js";
import {badge, button, card, detail, empty, figure, heading, mono, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {customerNames} from "./customer-names.js";
import {dots} from "./dots.js";
import {eventList} from "./event-list.js";
import {sagaMap} from "./map.js";
import {stageBadge} from "./order-words.js";
import {withReversals} from "./reversals.js";
import {sampleOrders} from "./sample.js";
import {oneIn} from "./sampling.js";
import {isBrokerDown} from "./status.js";
import {guidedTour} from "./tour.js";
import {money, shortId} from "./words.js";

const LATEST = 7;
const KEPT_READINGS = 60;

/** The totals are read less often on a busy day, so that the page has at most this many orders counted per second. */
const COUNTED_PER_SECOND = 5000;

const CONNECTION = {
  connecting: ["Connecting", ""], connected: ["Connected", "good"], waiting: ["Reconnecting", "bad"], refused: ["Signed out", "bad"], hidden: ["Paused", ""],
};

let isPaused = matchMedia("(prefers-reduced-motion: reduce)").matches;

const maySimulate = ({isOperator, simulated}) => isOperator && simulated;

const undecided = ({PLACED, CONFIRMED, FULFILLED, CANCELLED}) => PLACED - CONFIRMED - FULFILLED - CANCELLED;

export function liveView({session, feed, counted, log, status}) {
  const events = eventList(log, session);
  const customers = customerNames();
  const samples = maySimulate(session) && sampleOrders();
  const tour = maySimulate(session) && guidedTour();
  let inProgress = [];
  let latest = [];
  let totals = {};
  let totalsDueAt = 0;

  async function loadTotals() {
    if (Date.now() < totalsDueAt) return;
    totals = await api.get(`/page/api/totals?since=${new Date().setHours(0, 0, 0, 0)}`);
    totalsDueAt = Date.now() + 1000 * totals.PLACED / COUNTED_PER_SECOND;
  }

  return {
    title: "Live",
    interval: 1000,
    close: counted.onMove(dots(counted, () => isPaused)),
    async load() {
      if (tour) tour.check();
      const [counts, items] = await Promise.all([
        api.get("/page/api/stages"), api.get(`/page/api/orders?limit=${LATEST}`).then((page) => withReversals(page.items)), events.load(), loadTotals(),
      ]);
      inProgress = [...inProgress, undecided(totals)].slice(-KEPT_READINGS);
      latest = isChoosingFrom(".latest") ? latest.map((order) => items.find((it) => it.id === order.id) ?? order) : items;
      if (session.isStaff) await customers.load(latest.map((it) => it.userId));
      return counts;
    },
    render: ({stages}) => [
      heading("Live", {
        about: session.isStaff ? "Warren is an order system. Its services pass each order on through RabbitMQ." : "Your orders as they move through the shop.",
        status: h("span", {id: "connection"}, isBrokerDown(status.latest()) ? badge("No broker", "bad") : badge(...CONNECTION[feed.state().name])),
        actions: samples && samples.controls(),
      }),
      figures(counted, inProgress, totals),
      h("div", {class: "live"},
        h("div", {class: "stack"},
          card("Order saga", [sagaMap(counted, {stages, totals, paused: status.latest().paused, hasApprovals: session.hasApprovals}), legend(counted)], button(isPaused ? "Play animation" : "Pause animation", togglePause)),
          h("div", {class: "last"}, card("Latest orders", latestOrders(latest, customers, session), h("a", {href: link("orders")}, "All orders")))),
        h("div", {class: "stack"}, tour && h("div", {class: "tour-place"}, tour.card()), events.card())),
    ],
  };
}

function togglePause() {
  isPaused = !isPaused;
  refresh();
}

/** The last three add up to the first. */
function figures(counted, inProgress, totals) {
  const today = (label, count, values, tone) => figure(label, number(count), "today", values, tone);
  return h("div", {class: "figures"},
    today("Placed", totals.PLACED, counted.arrivals("PLACED")),
    today("Confirmed", totals.CONFIRMED + totals.FULFILLED, counted.arrivals("CONFIRMED"), "info"),
    today("In progress", undecided(totals), inProgress, "warn"),
    today("Cancelled", totals.CANCELLED, counted.arrivals("CANCELLED"), "bad"));
}

function legend(counted) {
  const sampled = oneIn(counted.rate("PLACED", 3));
  const median = counted.latency(0.5);
  return h("p", {class: "legend"}, "Select a step to list its orders. Totals count the orders that were placed today. ",
    "Nothing owed means that a cancelled order's credit is released and its payment refunded. ",
    median !== null && `In the last minute, half of the orders took at most ${duration(median)}, and 99% at most ${duration(counted.latency(0.99))}. `,
    !isPaused && (sampled === 1 ? "Each dot is an order in slow motion." : `The dots show 1 order in ${sampled}, in slow motion.`));
}

function latestOrders(orders, customers, session) {
  if (orders.length === 0) return empty("No orders yet", maySimulate(session) ? "Place some sample orders, or start the tour." : "New orders appear here.", "box");
  return h("ul", {class: "latest"}, orders.map((order) => h("li", {"data-key": order.id},
    h("a", {href: link(`orders/${order.id}`)},
      h("div", null, customers.get(order.userId)?.name ?? mono(shortId(order.id)),
        detail([money(order.total), " · ", time(order.placedAt), customers.get(order.userId) && [" · ", mono(shortId(order.id))]])),
      stageBadge(order)))));
}
