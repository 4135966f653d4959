// Draws a saga's steps in order, and its compensations in the opposite direction, with the instances in each.
import {h} from "./dom.js";
import {number} from "./format.js";
import {badge, detail} from "./parts.js";

/** The service stops counting the instances of a step here. */
export const MOST_COUNTED = 10_000;

export const counted = (count) => number(count) + (count >= MOST_COUNTED ? "+" : "");

export function sagaDiagram({name, stages, waiting}) {
  const count = (step, status, compensating = null) => waiting
    .filter((group) => group.status === status && group.compensating === compensating && group.step.split("+").includes(step.name))
    .reduce((sum, group) => sum + group.count, 0);
  const node = (title, text, active, tone, parked = 0) => h("div", {class: `node ${parked ? "bad" : active ? tone : ""}`},
    h("div", null, h("strong", null, title), badge(counted(active + parked), parked ? "bad" : active ? tone : "")),
    detail(text), parked > 0 && detail(`${counted(parked)} parked`));
  const lane = (label, nodes, end) => h("div", {class: "lane"}, h("h3", null, label),
    h("ol", {"aria-label": `${label} of ${name}`},
      nodes.map((stage) => h("li", null, stage)), h("li", {class: "end"}, end)));
  const compensated = stages.flat().filter((step) => step.compensation).reverse();
  return h("div", {class: "diagram"},
    lane("Steps", stages.map((stage) => stage.map((step) =>
      node(step.name, step.action ?? "wait for an event", count(step, "RUNNING"), "info", count(step, "PARKED", false)))), badge("Completed", "good")),
    lane("After a failure", compensated.map((step) =>
      node(`undo ${step.name}`, step.compensation, count(step, "COMPENSATING"), "warn", count(step, "PARKED", true))), badge("Compensated")));
}
