import {h} from "./dom.js";
import {doneBy, number, plural, rate} from "./format.js";
import {gapCard, lostBrokerButton, periodButton} from "./gap.js";
import {isOpen} from "./handlers.js";
import {icon} from "./icons.js";
import {badge, card, detail, empty, figure, heading, timeline} from "./parts.js";
import {queueTable, waitingIn} from "./queues.js";
import {recentRate, series} from "./rates.js";

const NOT_COMPONENTS = new Set(["outbox", "outboxPending", "deadLetters", "handlers", "queueGap", "gap", "suspectedGap", "oldestWorkSeconds", "rateLimits", "circuitBreakers"]);
const WORK = {unsent: "Unsent events", retries: "Overdue retries", due: "Deadlines and recurring events", held: "Held events", backlog: "Next message of a queue"};
const DEEP_QUEUE = 1000;

const isUp = (state) => state === "up" || state === "yes" || state === true;
const components = (health) => Object.entries(health).filter(([name]) => !NOT_COMPONENTS.has(name))
  .map(([name, state]) => ({name: name[0].toUpperCase() + name.slice(1), up: isUp(state), state: state === false ? "Events wait in the outbox" : state}));

const openBreakers = ({circuitBreakers = {}}) => Object.entries(circuitBreakers).filter(([, state]) => isOpen(state));

export function overviewView(source, {link, mayChange}) {
  // Loaded on the side, because the rest of the view must stay current while the database is unavailable.
  let activity = null;
  let loading = null;
  function loadActivity() {
    loading ??= source.activity()
      .then((entries) => (activity = {entries}), (error) => (activity = {error}))
      .finally(() => (loading = null));
    return Promise.race([loading, new Promise((resolve) => setTimeout(resolve, 500))]);
  }

  return {
    title: "Overview",
    load: async () => (await Promise.all([source.overview(), loadActivity()]))[0],
    render(overview) {
      const problems = attention(overview, link);
      const gap = overview.health.gap ?? overview.health.suspectedGap;
      const hasBroker = /^(up$|blocked)/.test(overview.health.broker ?? "up");
      const healthy = components(overview.health).every((it) => it.up) && !gap && openBreakers(overview.health).length === 0;
      return [
        heading("Overview", {
          about: "Health and rates of this instance. Queues, outbox and dead letters are those of the whole service.",
          status: healthy ? badge("Healthy", "good") : badge("Degraded", "bad"),
          actions: mayChange && (hasBroker ? periodButton(source.gap) : lostBrokerButton(source.gap)),
        }),
        figures(overview),
        h("div", {class: "columns"},
          h("div", {class: "stack"},
            gap && gapCard(source.gap, gap, mayChange),
            card("Needs attention", problems.length ? h("ul", {class: "rows"}, problems)
              : empty(gap ? "Nothing else needs attention" : "Nothing needs attention", "No outage, dead letter, paused handler or parked saga.")),
            card("Queues", queueTable(overview.queues))),
          h("div", {class: "stack"},
            card("Health", health(overview.health)),
            card("Oldest unfinished work", oldestWork(overview.health.oldestWorkSeconds ?? {})),
            card("Recent actions", recentActions(activity)))),
      ];
    },
  };
}

function figures({health, readings}) {
  const rated = (label, total, tone) => {
    const now = recentRate(readings, total);
    return figure(label, now == null ? "–" : rate(now), "per second", series(readings, total), tone);
  };
  const counted = (label, name, unit, tone) =>
    figure(label, number(health[name]), unit, readings.map((it) => it.health[name]), health[name] > 0 ? tone : "");
  return h("div", {class: "figures"},
    rated("Handled", (it) => it.totals.handled),
    rated("Retried", (it) => it.totals.retried, "warn"),
    counted("Outbox backlog", "outboxPending", health.outbox.startsWith("full") ? "or more pending" : "pending", "info"),
    counted("Dead letters", "deadLetters", "parked", "bad"));
}

function attention({health, totals, queues, pauses}, link) {
  const item = (tone, title, text, href) => h("li", {class: tone}, icon("alert"),
    h("div", null, href ? h("a", {href}, title) : h("strong", null, title), detail(text)));
  return [
    // Consuming repeats the problem of the broker or the database that stops it.
    components(health).filter((it) => !it.up)
      .filter((it, index, all) => !all.slice(0, index).some((earlier) => String(it.state).endsWith(earlier.state)))
      .map((it) => item("bad", `${it.name} has a problem`, it.state)),
    /^(full|growing)/.test(health.outbox) && item("bad", "The outbox is not being published", health.outbox),
    openBreakers(health).map(([name, state]) =>
      item("bad", `The circuit breaker of ${name} is open`, `It is ${state}. Work waits until a probe succeeds.`, link("handlers"))),
    health.queueGap && item("warn", "A queue may have missed events", health.queueGap),
    health.deadLetters > 0 && item("bad", plural(health.deadLetters, "dead letter"),
      "These messages failed in every attempt. Redrive or discard them.", link("dead-letters")),
    totals.parkedSagas > 0 && item("bad", plural(totals.parkedSagas, "parked saga"),
      "A step or a compensation needs an operator.", link("sagas")),
    Object.entries(health.handlers ?? {}).filter(([, state]) => state !== "up").map(([name, state]) => state === "paused"
      ? item("warn", `Handler ${name} is paused`, Object.hasOwn(pauses, name)
        ? [`In all instances, by ${pauses[name].actor}`, pauses[name].reason].filter(Boolean).join(": ") : "In this instance only.", link("handlers"))
      : item("bad", `Handler ${name} is overdue`, state, link("handlers"))),
    queues.filter((queue) => waitingIn(queue) >= DEEP_QUEUE).map((queue) =>
      item("warn", `Queue ${queue.name} has a backlog`, `${plural(waitingIn(queue), "message")} are waiting.`)),
  ].flat().filter(Boolean);
}

const health = (details) => h("ul", {class: "rows compact"}, components(details).map(({name, up}) =>
  h("li", null, h("div", null, name), up ? badge("Up", "good") : badge("Problem", "bad"))));

const oldestWork = (seconds) => h("ul", {class: "rows compact"}, Object.entries(seconds).map(([kind, age]) =>
  h("li", null, h("div", null, WORK[kind] ?? kind), age > 0 ? `${number(age)} s` : "–")));

function recentActions(activity) {
  if (!activity) return empty("Loading", "Reading the audit log.", "clock");
  if (activity.error) return empty("The audit log cannot be read", activity.error.message, "alert");
  if (activity.entries.length === 0) return empty("No actions yet", "Each change by an operator appears here.", "clock");
  return timeline(activity.entries.map(({at, action, target, actor}) =>
    ({at, title: doneBy(action, actor), text: target})));
}
