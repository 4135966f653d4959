import {h} from "./dom.js";
import {number} from "./format.js";
import {badge, detail, empty, mono, table} from "./parts.js";

/** Adds what an instance has taken from a queue to what the broker has. Returns null if that is unknown. */
export const waitingIn = (queue) => (queue?.messages == null ? null : queue.messages + (queue.held ?? 0));

/** Shows queues as [{name, messages, held}]. The messages are null while the broker cannot be asked. */
export function queueTable(queues) {
  if (queues.length === 0) return empty("No queues", "Queues appear when the service has declared them.", "clock");
  const deepest = Math.max(10, ...queues.map((queue) => waitingIn(queue) ?? 0));
  const depth = (queue) => queue.messages == null
    ? badge("Unknown", "warn")
    : h("span", {class: "depth"}, h("progress", {max: deepest, value: waitingIn(queue), "aria-label": queue.name}), h("span", null, number(waitingIn(queue))));
  return h("div", {class: "pairs"}, table([
    {title: "Queue", cell: (queue) => [
      mono(queue.name),
      queue.name.includes(".events.retry.") && detail("Retries in the outbox"),
      queue.held > 0 && detail(`${number(queue.held)} taken by this instance`),
    ]},
    {title: "Messages waiting", kind: "number", cell: depth},
  ], queues, (queue) => queue.name));
}
