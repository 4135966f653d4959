// A trace as a waterfall: each span below its parent, on a common time axis, in the colour of its service.
import {api, tryGet} from "./api.js";
import {h} from "./console/dom.js";
import {duration, plural} from "./console/format.js";
import {badge, card, empty, heading, notice} from "./console/parts.js";
import {link} from "./console/shell.js";
import {SERVICES} from "./journey.js";
import {shortId} from "./words.js";

const MAX_INDENT = 12;
/** The share of the time axis after which a label would not fit on a phone. */
const LAST_LABEL = 0.85;

export function traceView(context, id) {
  let order;
  return {
    title: "Trace",
    async load() {
      const trace = await api.get(`/traces/${id}`);
      order ??= await orderOf(trace);
      return trace;
    },
    render: (trace) => [
      heading("Trace", {back: order ? {label: `Order ${shortId(order)}`, href: link(`orders/${order}`)} : {label: "Orders", href: link("orders")}, about: id}),
      card(null, waterfall(trace)),
    ],
  };
}

/** Returns the id of the trace's order, if it has one. Other events, such as those of a user, have correlation ids too. */
async function orderOf({traceId, spans}) {
  // The commit of a batch can belong to another order's trace.
  const id = spans.filter((it) => it.traceId === traceId).map((it) => it.attributes?.["messaging.message.conversation_id"]).find(Boolean);
  return id && (await tryGet(`/orders/${encodeURIComponent(id)}`)).data?.id;
}

/** Returns a warning that names the services that did not respond, or null. */
export const missingInWords = (missing) => (missing.length === 0 ? null
  : `The trace may be incomplete because these services did not respond: ${[...new Set(missing.map((it) => it.service))].join(", ")}.`);

/**
 * Whether a span's parent is gone, as after a restart of the service that kept it. The parent of the first request can be
 * in its caller, and the commit of a batch can belong to another trace.
 */
export function hasLostSpans({traceId, spans}) {
  const ids = new Set(spans.map((it) => it.spanId));
  const own = spans.filter((it) => it.traceId === traceId).sort((a, b) => epochMillis(a.startedAt) - epochMillis(b.startedAt));
  return own.some((it, index) => it.parentSpanId && !ids.has(it.parentSpanId) && !(index === 0 && it.kind === "SERVER"));
}

const LOST = "Some spans are missing. Services keep spans only in memory, so a restart or newer traces remove them.";

/** Returns up to five round times from 0 up to a length. */
export function ticks(millis) {
  const power = 10 ** Math.floor(Math.log10(millis / 4));
  const step = power * [1, 2, 5, 10].find((factor) => millis / (factor * power) < 5);
  return Array.from({length: Math.floor(millis / step) + 1}, (_, index) => index * step);
}

export const foldedTrace = (trace) => h("details", {class: "fold"}, h("summary", null, "Where the time went"), waterfall(trace));

function waterfall(trace) {
  // The page's own feed reads each event from the journal, which is no part of the order's work.
  const spans = trace.spans.filter((it) => it.name !== "process events.journal");
  const incomplete = missingInWords(trace.missing) ?? (hasLostSpans(trace) && LOST);
  const warning = incomplete && h("div", {class: "padded"}, notice("warn", incomplete));
  if (spans.length === 0) return [warning, empty("No spans", "The trace was not sampled, or newer traces have replaced it.", "clock")];
  const rows = inOrder(spans);
  const start = Math.min(...rows.map((it) => it.at));
  const length = Math.max(0.01, ...rows.map((it) => it.at + it.millis - start));
  const percent = (millis) => `${(100 * millis) / length}%`;
  const services = [...new Set([...SERVICES, ...rows.map((it) => it.service)])];
  const colour = (service) => `service-${services.indexOf(service) % 6}`;
  const marks = ticks(length);
  return [warning, h("div", {class: "waterfall", style: `--tick: ${percent(marks[1])}`},
    h("div", {class: "spread"},
      h("p", {class: "muted"}, `${plural(spans.length, "span")} in ${duration(length)}. A gap is ${incomplete ? "a missing span, or " : ""}time that a message spent in a queue.`),
      h("p", {class: "keys"}, services.filter((name) => rows.some((it) => it.service === name)).map((name) => h("span", {class: `key ${colour(name)}`}, name)))),
    h("div", {class: "span axis", "aria-hidden": "true"},
      h("div", {class: "track"}, marks.filter((it) => it < length * LAST_LABEL).map((it) => h("span", {style: `left: ${percent(it)}`}, it === 0 ? "0" : duration(it))))),
    h("ol", {"aria-label": "Spans"}, rows.map((span) => h("li", {class: `span ${span.isError ? "bad" : ""} ${colour(span.service)}`},
      h("div", {class: "key", style: `--depth: ${Math.min(span.depth, MAX_INDENT)}`, title: `${span.service}: ${span.name}`},
        h("span", null, shortName(span), h("span", {class: "hidden"}, ` in ${span.service}, after ${duration(span.at - start)}`), remarks(span))),
      h("span", {class: "took"}, duration(span.millis)),
      h("div", {class: "track"}, h("i", {style: `left: ${percent(span.at - start)}; width: ${percent(span.millis)}`}))))))];
}

/** Leaves the exchange and the queue out of a name such as "process exchange:type:queue". */
const shortName = ({name}) => name.replace(/^(process|publish) [^:]+:([^:]+).*$/, "$1 $2");

const remarks = ({isError, attributes = {}}) => [
  isError && badge("Failed", "bad"),
  attributes["warren.redelivered"] && badge("Redelivered", "warn"),
  attributes["warren.outcome"] && badge(attributes["warren.outcome"]),
];

/** Date.parse drops the microseconds. */
const epochMillis = (instant) => Date.parse(instant) + Number(/\.\d{3}(\d{1,3})/.exec(instant)?.[1]?.padEnd(3, "0") ?? 0) / 1000;

function inOrder(spans) {
  const all = spans.map((it) => ({...it, at: epochMillis(it.startedAt), millis: it.micros / 1000})).sort((a, b) => a.at - b.at);
  const ids = new Set(all.map((it) => it.spanId));
  const children = Map.groupBy(all, (it) => (ids.has(it.parentSpanId) ? it.parentSpanId : ""));
  const walk = (parent, depth) => (children.get(parent) ?? []).flatMap((it) => [{...it, depth}, ...walk(it.spanId, depth + 1)]);
  return walk("", 0);
}
