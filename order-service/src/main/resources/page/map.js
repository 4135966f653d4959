// Draws the saga map. Each node is a link to its orders.
import {h} from "./console/dom.js";
import {duration, number, rate} from "./console/format.js";
import {link} from "./console/shell.js";
import {graph} from "./journey.js";
import {NARROW, NODE_HEIGHT, NODE_WIDTH, roundedPath, WIDE} from "./map-layout.js";

/** An order that has waited for a shorter time is in progress, not stuck. */
const STUCK_MILLIS = 5000;

export const currentLayout = () => (matchMedia("(max-width: 820px)").matches ? NARROW : WIDE);

/** `stages` counts the orders at the nodes where they wait, and `totals` those of today at the others. `paused` lists services. */
export function sagaMap(counted, {stages, totals, paused, hasApprovals}) {
  const saga = graph(hasApprovals);
  const {size, nodes, edges} = currentLayout();
  return h("svg", {class: "map", viewBox: `0 0 ${size.join(" ")}`, role: "group", "aria-label": "The order saga"},
    h("marker", {id: "arrow", viewBox: "0 0 8 8", refX: 8, refY: 4, markerWidth: 9, markerHeight: 9, markerUnits: "userSpaceOnUse", orient: "auto"},
      h("path", {d: "M0 0L8 4L0 8z"})),
    h("g", {"aria-hidden": "true"}, Object.entries(saga.edges).map(([name, label]) => {
      const [corners, x, y, anchor] = edges[name];
      return [
        h("path", {class: "edge", d: roundedPath(corners), "marker-end": "url(#arrow)"}),
        anchor && h("text", {class: "note", x, y, "text-anchor": anchor}, label),
      ];
    })),
    h("g", {id: "dots", "data-unmanaged": true}),
    Object.entries(saga.nodes).map(([id, node]) =>
      box(id, nodes[id], node.waitsFor ? waiting(node, stages.find((it) => it.stage === id), paused) : passing(node, totals[id], counted.rate(id)))));
}

function waiting({title, waitsFor, note: usualNote = waitsFor}, {orders, since}, paused) {
  const millis = orders > 0 ? Date.now() - Date.parse(since) : 0;
  const isStuck = millis > STUCK_MILLIS;
  const pause = paused.includes("order-service") ? "the saga is paused" : paused.includes(waitsFor) && "service is paused";
  const note = pause || (isStuck ? `for up to ${duration(Math.round(millis / 1000) * 1000)}` : usualNote);
  return {title, count: orders, unit: "waiting", note, kind: isStuck ? "warn stuck" : "info"};
}

const passing = ({title, tone}, count, perSecond) =>
  ({title, count, unit: "today", note: `${rate(perSecond)} per second`, kind: `${tone} passing`});

function box(id, [x, y, width = NODE_WIDTH], {title, count, unit, note, kind}) {
  return h("svg:a", {class: `stage ${kind} ${count === 0 ? "idle" : ""}`, href: link("orders", {stage: id}), "data-stage": id},
    h("g", {transform: `translate(${x - width / 2} ${y - NODE_HEIGHT / 2})`},
      h("rect", {width, height: NODE_HEIGHT, rx: 10}),
      h("text", {class: "name", x: 12, y: 21}, `${title} `),
      h("text", {class: "value", x: 12, y: 44}, number(count), h("tspan", {class: "note"}, ` ${unit} `)),
      h("text", {class: "note", x: 12, y: 61}, note)));
}
