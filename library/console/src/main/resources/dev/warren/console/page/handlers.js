import {ask} from "./dialog.js";
import {h} from "./dom.js";
import {duration, number, rate} from "./format.js";
import {badge, button, card, detail, empty, heading, notice, table} from "./parts.js";
import {recentRate} from "./rates.js";

export function handlersView(source, {mayChange}) {
  const pause = (name) => ask({
    title: `Pause ${name}?`,
    text: "This instance stops the handler until it is resumed or the instance restarts. Other instances continue.",
    confirm: "Pause",
    perform: () => source.pause(name),
  });
  const resume = (name) => ask({
    title: `Resume ${name}?`,
    text: "This instance handles the waiting messages again within 10 seconds.",
    confirm: "Resume",
    perform: () => source.resume(name),
  });

  function handlerTable({handlers, health, queues, readings}) {
    const state = (handler) => health.handlers[handler.name];
    const calls = ({name}) => recentRate(readings, (it) => it.handlers.find((other) => other.name === name)?.calls ?? 0);
    const waiting = (handler) => queues.find((queue) => queue.name === handler.queue)?.messages;
    const known = (value, format) => (value == null ? "–" : format(value));
    return table([
      {title: "Handler", cell: (it) => [h("strong", null, it.name), detail(describe(it))]},
      {title: "State", kind: "short", cell: (it) => stateBadge(state(it), health)},
      {title: "Calls/s", kind: "number", cell: (it) => known(isSaga(it) ? null : calls(it), rate)},
      {title: "Calls", kind: "number", cell: (it) => known(isSaga(it) ? null : it.calls, number)},
      {title: "Mean time", kind: "number", cell: (it) => known(it.calls ? it.totalMillis / it.calls : null, duration)},
      {title: "Recent max", kind: "number", cell: (it) => known(it.maxMillis || null, duration)},
      {title: "Failed attempts", kind: "number", cell: (it) => it.failures ? badge(number(it.failures), "warn") : "0"},
      {title: "In queue", kind: "number", cell: (it) => known(waiting(it), number)},
      mayChange && {title: "Actions", kind: "buttons", cell: (it) => state(it) === "paused"
        ? button("Resume", () => resume(it.name), "primary") : button("Pause", () => pause(it.name))},
    ], handlers, (it) => it.name);
  }

  return {
    title: "Handlers",
    load: () => source.overview(),
    render: (overview) => [
      heading("Handlers", {about: "Calls in this instance since it started. Each failed attempt leads to a retry or a dead letter."}),
      overview.health.consuming !== "yes" && notice("bad", `This instance is not consuming: ${overview.health.consuming.replace(/^no: /, "")}`),
      card(null, overview.handlers.length ? handlerTable(overview)
        : empty("No handlers", "This service only publishes events, or uses a decider.", "handler")),
    ],
  };
}

/** A saga's messages are decided in batches, so there are no calls to count. */
const isSaga = (handler) => handler.name.startsWith("saga.");

const describe = ({name, types, concurrency, transactional}) => [
  types.filter((type) => type !== name).join(", "),
  concurrency > 1 && `${concurrency} threads`,
  !transactional && "non-transactional",
].filter(Boolean).join(" · ");

function stateBadge(state, health) {
  if (state === "up") return /^(no|paused):/.test(health.consuming) ? badge("Waiting", "warn") : badge("Running", "good");
  return state === "paused" ? badge("Paused", "warn") : h("span", {title: state}, badge("Overdue", "bad"));
}
