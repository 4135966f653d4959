// The events that are missing after a restore, a fail-over or a move to another broker.
import {ask, field, inform} from "./dialog.js";
import {h} from "./dom.js";
import {absolute, brief, number, plural} from "./format.js";
import {icon} from "./icons.js";
import {button, card, detail, facts, forecastWarning, notice} from "./parts.js";

/** Returns the card for the text that health has under `gap` or `suspectedGap`. */
export const gapCard = (source, summary, mayChange) => card("Events may be missing",
  h("ul", {class: "rows"}, h("li", {class: "bad"}, icon("alert"), h("div", null, summary,
    mayChange && detail(forecastWarning("each of the first missing events"))))),
  mayChange && h("div", {class: "actions"},
    button("Recover after a restore", () => planRestore(source), isRestore(summary) ? "primary" : ""),
    button("Forecast and recover", waiting(() => recover(source)), isRestore(summary) ? "" : "primary"),
    button("Dismiss", waiting(() => dismiss(source)))));

const REPEATS = "Their handlers run as for new events. If they have run before, they may repeat emails and other calls.";

const isRestore = (summary) => summary.startsWith("RESTORED");

const planRestore = (source) => ask({
  title: "Recover after a restore",
  text: "Warren first shows what it will do. If you have also restored a service whose events this one consumes, recover periods instead.",
  fields: field("Time of the backup, with the time zone", "snapshot", {required: true, placeholder: "2026-11-21T08:00:00Z"}),
  confirm: "Show the plan",
  async perform({snapshot}, {isOpen}) {
    const plan = await source.planRestore(snapshot.trim());
    if (isOpen()) recoverRestore(source, snapshot.trim(), plan);
  },
});

const recoverRestore = (source, snapshot, plan) => ask({
  title: "Carry out this plan?",
  text: REPEATS,
  fields: restoreReport("Warren will do this", plan),
  confirm: "Recover",
  wide: true,
  perform: async () => restoreReport("Warren has done this", await source.recoverRestore(snapshot)),
});

const restoreReport = (title, {actions, forOperator}) =>
  h("div", {class: "fields"}, titledList("good", title, actions), titledList("warn", "Left to you", forOperator));

const titledList = (tone, title, lines) =>
  lines.length > 0 && notice(tone, h("strong", null, title), h("ul", null, lines.map((it) => h("li", null, it))));

export const lostBrokerButton = (source) => button("Report a lost broker", () => ask({
  title: "Is the broker lost, with its queues?",
  text: "Delayed events and deadlines then wait until you dismiss the gap. Restart all instances before they can reach the new broker. An outage needs none of this.",
  confirm: "Hold delayed events",
  danger: true,
  perform: () => source.reportLostBroker(),
}));

export const periodButton = (source) => button("Recover a period", () => ask({
  title: "Recover a period",
  text: forecastWarning("each of the first missing events"),
  fields: [
    field("From, with the time zone", "from", {required: true, placeholder: "2026-11-21T08:00:00Z"}),
    field("To", "to", {required: true, value: new Date().toISOString()}),
    field("Handler, or empty for all", "handler", {placeholder: "billing/mail"}),
    field("Event types, or empty for all", "types", {placeholder: "order.placed.v1, order.cancelled.v1"}),
  ],
  confirm: "Forecast",
  async perform({from, to, handler, types}, {isOpen}) {
    const period = {from: from.trim(), to: to.trim(), handler: handler.trim() || undefined, types: types.trim() || undefined};
    const expected = await source.forecastPeriod(period);
    if (isOpen()) recoverPeriod(source, period, expected);
  },
}));

const recoverPeriod = (source, period, expected) => ask({
  title: "Deliver the missing events of this period?",
  text: REPEATS,
  fields: [facts([["From", period.from], ["To", period.to], ["Handler", period.handler ?? "All"], ["Event types", period.types ?? "All"]]), sentences(expected.warnings), forecast(expected)],
  confirm: "Recover",
  async perform() {
    const {deliveredByHandler, warnings} = await source.recoverPeriod(period);
    const total = Object.values(deliveredByHandler).reduce((sum, count) => sum + count, 0);
    return h("div", {class: "fields"}, notice("good", `Delivered ${plural(total, "event")}`), sentences(warnings));
  },
});

const sentences = (all) => all.length > 0 && notice("warn", h("ul", null, all.map((it) => h("li", null, it))));

// Comparing a long journal takes a minute, and a second click must not start it again.
let isComparing = false;

const waiting = (action) => async () => {
  if (isComparing) return;
  isComparing = true;
  document.body.style.cursor = "progress";
  try {
    await action();
  } catch (error) {
    inform("The journal cannot be compared", notice("bad", error.message));
  } finally {
    isComparing = false;
    document.body.style.cursor = "";
  }
};

async function recover(source) {
  const gap = await source.find();
  ask({
    title: `Deliver ${plural(gap.missing, "missing event")}?`,
    text: REPEATS,
    fields: [details(gap), forecast(await source.forecast())],
    confirm: "Recover",
    perform: () => source.recover(gap.id),
  });
}

async function dismiss(source) {
  const gap = await source.find();
  ask({
    title: gap.missing > 0 ? `Give up ${plural(gap.missing, "missing event")}?` : "Close this gap?",
    text: gap.missing > 0 ? "Afterwards, only the recovery of a period delivers them." : "The recovery of this gap has nothing more to deliver.",
    fields: details(gap),
    confirm: "Dismiss",
    danger: true,
    perform: () => source.dismiss(gap.id),
  });
}

const details = (gap) => [
  facts([
    ...Object.entries(gap.missingByHandler).map(([handler, count]) => [handler, plural(count, "event")]),
    ["Published", gap.first && `${absolute(gap.first)} to ${absolute(gap.last)}`],
    ["Possibly still in a queue", gap.queued > 0 ? number(gap.queued) : null],
  ]),
  sentences(gap.unknown),
];

const forecast = ({matching, handled, failing, skipped, warnings}) => notice(handled === matching && warnings.length === 0 ? "good" : "warn",
  h("strong", null, `${number(handled)} of the first ${number(matching)} would be handled`),
  h("ul", null,
    Object.entries(failing).map(([reason, count]) => h("li", null, `${number(count)} would fail: ${brief(reason)}`)),
    skipped > 0 && h("li", null, `${number(skipped)} not tried, because the handler is non-transactional or in another instance`)));
