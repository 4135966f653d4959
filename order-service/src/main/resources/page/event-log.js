// Keeps the latest events of the live feed for the list of events.
import {isChosen, oneIn} from "./sampling.js";

const LISTED = 100;

/** Events are kept unsampled, so that limiting the list to an order also shows what the sample left out. */
const KEPT = 5000;

/** An added service may give the order's id another name in its data. */
export const orderOf = (event) => [event.data?.orderId, event.correlationid].find((it) => typeof it === "string") ?? null;

/** @param ordersPerSecond returns the current load, which determines the sample */
export function eventLog(ordersPerSecond) {
  let all = [];
  let listed = [];
  let order = "";
  let added = 0;
  let received = 0;

  const matches = (event) => Boolean(orderOf(event)?.endsWith(order));

  function list(entry) {
    if (order ? !matches(entry.event) : !entry.isSampled) return;
    listed = [entry, ...listed.slice(0, LISTED - 1)];
    added++;
  }

  return {
    /** The sample has all events of an order or none, as long as the load stays the same. */
    add(event) {
      const entry = {event, key: received++, isSampled: isChosen(orderOf(event) ?? event.id, oneIn(ordersPerSecond()))};
      all.push(entry);
      if (all.length > 2 * KEPT) all = all.slice(-KEPT);
      list(entry);
    },

    /** Empties the list, because the feed starts again with its recent events. */
    restart() {
      all = [];
      listed = [];
    },

    /** Takes an order's id or its end, also as the page shortens it. An empty text removes the limit. */
    limitTo(text) {
      order = text.replace(/^(…|\.{3})/, "").toLowerCase();
      listed = [];
      all.forEach(list);
    },

    /** Returns the kept events of an order, each once, the oldest first. */
    ofOrder: (id) => [...new Map(all.filter(({event}) => orderOf(event) === id).map(({event}) => [event.id, event])).values()],

    /** Returns {entries, order, added, oneIn}. An entry is {event, key}, the newest first; `added` only grows. */
    read: () => ({entries: listed, order, added, oneIn: order ? 1 : oneIn(ordersPerSecond())}),
  };
}
