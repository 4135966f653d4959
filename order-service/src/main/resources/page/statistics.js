// Follows every order in the live feed, and counts by the second.
import {move} from "./journey.js";

/** Limits the memory to some megabytes. The order with the oldest event is forgotten first. */
const MAX_ORDERS = 50_000;

/** Returns the value below which that share of the sorted numbers lies, or null if there are none. */
export const quantile = (sorted, share) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? null;

const ascending = (numbers) => numbers.toSorted((a, b) => a - b);
const newSecond = () => ({arrivals: {}, millis: []});

/** @param length the number of seconds that are kept */
export function statistics(length = 60) {
  const orders = new Map();
  const listeners = new Set();
  let seconds = [];
  let current = newSecond();

  return {
    /** A past event only shows where its order is. It is not counted, and moves no dot. */
    add(event, isPast = false) {
      const id = event.correlationid;
      const before = orders.get(id) ?? {at: []};
      const {edges, at} = move(before.at, event);
      if (edges.length === 0 && at === before.at) return;
      const second = isPast ? newSecond() : current;
      const arrive = (node) => (second.arrivals[node] = (second.arrivals[node] ?? 0) + 1);
      let {placedAt} = before;
      if (edges[0]?.startsWith("PLACED>")) {
        placedAt = Date.parse(event.time);
        arrive("PLACED");
      }
      for (const [from, to] of edges.map((edge) => edge.split(">"))) {
        // An order that waits for two replies is settled by the second.
        if (from !== to && (to !== "SETTLED" || at[0] === "SETTLED")) arrive(to);
        if (placedAt !== undefined && (to === "CONFIRMED" || to === "CANCELLED")) {
          second.millis.push(Math.max(0, Date.parse(event.time) - placedAt));
          placedAt = undefined;
        }
      }
      orders.delete(id);
      orders.set(id, {at, placedAt});
      if (orders.size > MAX_ORDERS) orders.delete(orders.keys().next().value);
      if (!isPast && edges.length > 0) listeners.forEach((listener) => listener(id, edges));
    },

    /** Calls the listener with an order's id and the edges that it takes. Returns a function that stops the calls. */
    onMove(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },

    /** Forgets where the orders are, because events were missed. */
    restart: () => orders.clear(),

    endSecond() {
      seconds = [...seconds, current].slice(-length);
      current = newSecond();
    },

    /** Returns the mean arrivals per second over the last seconds. */
    rate(node, window = 10) {
      const last = seconds.slice(-window);
      return last.reduce((sum, second) => sum + (second.arrivals[node] ?? 0), 0) / Math.max(1, last.length);
    },

    arrivals: (node) => seconds.map((second) => second.arrivals[node] ?? 0),

    /** Returns a quantile of the milliseconds from placing to confirming or cancelling, over all kept seconds. */
    latency: (share) => quantile(ascending(seconds.flatMap((second) => second.millis)), share),
  };
}
