import {h} from "./dom.js";
import {brief} from "./format.js";
import {card, empty, heading, mono, pager, pastEnd, table, time} from "./parts.js";
import {counted, sagaDiagram} from "./saga-diagram.js";
import {parkedActions} from "./saga-group-actions.js";
import {forecastCard, instanceView, sagaBadge} from "./saga-instance.js";

const FORECAST_MILLIS = 30_000;

export function sagasView(source, context) {
  if (context.parameters.key) return instanceView(source, context);
  return context.parameters.step ? waitingView(source, context) : listView(source, context);
}

const place = ({step, compensating}) => (String(compensating) === "true" ? `undo ${step}` : step);

const listView = (source, {href}) => ({
  title: "Sagas",
  load: () => source.list(),
  render: (sagas) => [
    heading("Sagas", {about: "How many instances wait in each step, in the whole service."}),
    sagas.length === 0 && card(null, empty("No sagas", "This service defines no saga.", "saga")),
    sagas.map((saga) => card(saga.name, [
      saga.stages.length > 0 && sagaDiagram(saga),
      saga.waiting.length === 0 ? empty("No active instances", "Nothing is waiting in this saga.") : table([
        {title: "Waiting in", cell: (it) => h("a", {href: href({saga: saga.name, status: it.status, step: it.step, compensating: it.compensating})}, place(it))},
        {title: "Status", kind: "short", cell: (it) => sagaBadge(it.status)},
        {title: "Instances", kind: "number", cell: (it) => counted(it.count)},
        {title: "Oldest", kind: "short", cell: (it) => time(it.since)},
        {title: "Next deadline", kind: "short", cell: (it) => (it.nextDeadline ? time(it.nextDeadline) : "none")},
      ], saga.waiting, (it) => `${it.status} ${place(it)}`),
    ], finder(saga.name, href))),
  ],
});

function finder(saga, href) {
  function onsubmit(event) {
    event.preventDefault();
    location.href = href({saga, key: new FormData(event.target).get("key").trim()});
  }
  return h("form", {class: "finder", onsubmit},
    h("input", {name: "key", required: true, placeholder: "Key of an instance", "aria-label": `Key of an instance of ${saga}`}),
    h("button", null, "Open"));
}

function waitingView(source, {parameters, href, mayChange}) {
  const {saga, status, step, compensating} = parameters;
  let forecast;
  let forecastAt = 0;
  return {
    title: "Waiting instances",
    async load() {
      // A forecast runs up to 10,000 instances, so it is not repeated with each refresh.
      if (status !== "PARKED" && Date.now() - forecastAt > FORECAST_MILLIS) {
        forecast = await source.forecast({saga, status, step});
        forecastAt = Date.now();
      }
      return source.waiting({saga, status, step, compensating, cursor: parameters.cursor});
    },
    render: (page) => [
      heading(`${saga}: waiting in ${place(parameters)}`, {
        back: {label: "Sagas", href: href({})},
        status: sagaBadge(status),
        actions: mayChange && status === "PARKED" && parkedActions(source, {saga, step, compensating}, page.items),
      }),
      h("div", {class: "columns"},
        h("div", {class: "stack"},
          card("Instances", page.items.length === 0 ? pastEnd(parameters) || empty("None left", "No instance waits in this step.") : table([
            {title: "Key", cell: (it) => h("a", {href: href({saga, key: it.key})}, mono(it.key))},
            status === "PARKED" && {title: "Reason", cell: (it) => brief(it.reason ?? "–")},
            {title: "Since", kind: "short", cell: (it) => time(it.since)},
            status !== "PARKED" && {title: "Deadline", kind: "short", cell: (it) => (it.deadline ? time(it.deadline) : "none")},
          ], page.items, (it) => it.key)),
          pager(page, parameters, href)),
        forecast && page.items.length > 0 && forecastCard(forecast)),
    ],
  };
}
