// Animates a sample of the orders along the map's edges, in slow motion, because a real order takes milliseconds.
import {h} from "./console/dom.js";
import {roundedPath} from "./map-layout.js";
import {currentLayout} from "./map.js";
import {isChosen, oneIn} from "./sampling.js";

const MAX_ORDERS = 60;
const MIN_MILLIS = 600;
const MILLIS_PER_PIXEL = 2.5;

/** Returns a listener for `onMove` of the statistics. */
export function dots(counted, isPaused) {
  const underWay = new Map();

  return (order, edges) => {
    if (isPaused() || document.hidden) return;
    if (!underWay.has(order) && (underWay.size >= MAX_ORDERS || !isChosen(order, oneIn(counted.rate("PLACED", 3))))) return;
    const [first, ...forks] = edges;
    const arrived = (underWay.get(order) ?? Promise.resolve())
      .then(() => isPaused() || travel(first))
      .then(() => isPaused() || Promise.all(forks.map(travel)))
      .finally(() => underWay.get(order) === arrived && underWay.delete(order));
    underWay.set(order, arrived);
  };
}

async function travel(edge) {
  const layer = document.getElementById("dots");
  const [corners] = currentLayout().edges[edge] ?? [];
  if (!layer || !corners) return;
  const path = roundedPath(corners);
  const tone = /CANCELLED$/.test(edge) ? "bad" : /CANCELLED|RELEASE|REFUND/.test(edge) ? "warn" : /CONFIRMED|FULFILLED/.test(edge) ? "good" : "info";
  const dot = layer.appendChild(h("circle", {class: tone, r: 4.5, style: `offset-path: path("${path}")`}));
  const duration = Math.max(MIN_MILLIS, h("path", {d: path}).getTotalLength() * MILLIS_PER_PIXEL);
  await dot.animate({offsetDistance: ["0%", "100%"]}, {duration, fill: "forwards"}).finished;
  dot.remove();
}
