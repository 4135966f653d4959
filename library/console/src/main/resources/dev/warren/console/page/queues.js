import {h} from "./dom.js";
import {number} from "./format.js";
import {badge, empty, mono, table} from "./parts.js";

/** Shows queues as [{name, messages}]. The messages are null while the broker cannot be asked. */
export function queueTable(queues) {
  if (queues.length === 0) return empty("No queues", "Queues appear when the service has declared them.", "clock");
  const deepest = Math.max(10, ...queues.map((queue) => queue.messages ?? 0));
  const depth = ({name, messages}) => messages == null
    ? badge("Unknown", "warn")
    : h("span", {class: "depth"}, h("progress", {max: deepest, value: messages, "aria-label": name}), h("span", null, number(messages)));
  return h("div", {class: "pairs"}, table([
    {title: "Queue", cell: (queue) => mono(queue.name)},
    {title: "Messages ready", kind: "number", cell: depth},
  ], queues, (queue) => queue.name));
}
