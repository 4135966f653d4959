import {h} from "./dom.js";
import {duration, number, rate} from "./format.js";
import {badge, card, detail, empty, heading, notice, table} from "./parts.js";
import {deciderButton, pauseButton, pausedBy, pauseOf, resumeButton} from "./pause.js";
import {waitingIn} from "./queues.js";
import {recentRate} from "./rates.js";

export function handlersView(source, {mayChange}) {
  function handlerTable(overview) {
    const {handlers, health, queues, readings, postponed} = overview;
    const pause = (handler) => {
      const it = pauseOf(overview, handler.name);
      return it ? pausedBy(it) : state(handler) === "paused" && detail("Paused in this instance only");
    };
    const state = (handler) => health.handlers[handler.name];
    const calls = ({name}) => recentRate(readings, (it) => it.handlers.find((other) => other.name === name)?.calls ?? 0);
    const waiting = (handler) => {
      const {queue, types} = handler;
      const isStopped = state(handler) === "paused" || isOpen(health.circuitBreakers?.[`handler ${handler.name}`]);
      // A stopped handler's messages leave the shared queue at once, so its sampled depth would count them twice.
      const arePostponed = isStopped && queue in postponed && health.consuming === "yes";
      const queued = arePostponed ? 0 : waitingIn(queues.find((it) => it.name === queue));
      return queued == null ? null : types.reduce((sum, type) => sum + (postponed[queue]?.[type] ?? 0), queued);
    };
    const known = (value, format) => (value == null ? "–" : format(value));
    return table([
      {title: "Handler", cell: (it) => [h("strong", null, it.name), detail(describe(it)), pause(it)]},
      {title: "State", kind: "short", cell: (it) => stateBadge(state(it), isOpen(health.circuitBreakers?.[`handler ${it.name}`]), health)},
      {title: "Calls/s", kind: "number", cell: (it) => known(isSaga(it) ? null : calls(it), rate)},
      {title: "Calls", kind: "number", cell: (it) => known(isSaga(it) ? null : it.calls, number)},
      {title: "Mean time", kind: "number", cell: (it) => known(it.calls ? it.totalMillis / it.calls : null, duration)},
      {title: "Recent max", kind: "number", cell: (it) => known(it.maxMillis || null, duration)},
      {title: "Failed attempts", kind: "number", cell: (it) => it.failures ? badge(number(it.failures), "warn") : "0"},
      {title: "In queue", kind: "number", cell: (it) => known(waiting(it), number)},
      mayChange && {title: "Actions", kind: "buttons", cell: (it) => state(it) === "paused"
        ? resumeButton(source, it.name, pauseOf(overview, it.name)) : pauseButton(source, it.name)},
    ], handlers, (it) => it.name);
  }

  function deciderRow(overview) {
    const pause = pauseOf(overview, overview.decider);
    return h("ul", {class: "rows"}, h("li", null,
      h("div", null, h("strong", null, overview.decider), pause ? pausedBy(pause) : detail("A decider consumes all events of this service.")),
      h("span", null, stateBadge(pause ? "paused" : "up", false, overview.health)),
      mayChange && h("span", null, deciderButton(source, overview))));
  }

  return {
    title: "Handlers",
    load: () => source.overview(),
    render: (overview) => [
      heading("Handlers", {about: "Calls in this instance since it started. Each failed attempt leads to a retry or a dead letter."}),
      overview.health.consuming !== "yes" && notice("bad", `This instance is not consuming: ${overview.health.consuming.replace(/^no: /, "")}`),
      card(null, overview.handlers.length ? handlerTable(overview)
        : overview.decider ? deciderRow(overview) : empty("No handlers", "This service only publishes events.", "handler")),
      limits(overview.health),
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

export const isOpen = (breaker = "closed") => breaker !== "closed";

function limits({rateLimits = {}, circuitBreakers = {}}) {
  const names = Object.keys({...rateLimits, ...circuitBreakers}).sort();
  const breaker = (state) => (isOpen(state) ? [badge("Open", "bad"), detail(state)] : badge("Closed", "good"));
  return names.length > 0 && card("Rate limits and circuit breakers of this instance", table([
    {title: "Applies to", cell: (name) => h("strong", null, name)},
    {title: "Rate limit", cell: (name) => rateLimits[name] ?? "–"},
    {title: "Circuit breaker", cell: (name) => (circuitBreakers[name] ? breaker(circuitBreakers[name]) : "–")},
  ], names, (name) => name));
}

function stateBadge(state, isCircuitOpen, health) {
  if (state === "up" && isCircuitOpen) return badge("Circuit open", "bad");
  if (state === "up") return /^(no|paused):/.test(health.consuming) ? badge("Waiting", "warn") : badge("Running", "good");
  return state === "paused" ? badge("Paused", "warn") : h("span", {title: state}, badge("Overdue", "bad"));
}
