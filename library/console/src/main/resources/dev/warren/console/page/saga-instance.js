// One saga instance with its steps, history and the operator's actions.
import {ask, reasonField} from "./dialog.js";
import {h} from "./dom.js";
import {brief, doneBy, indented, number, words} from "./format.js";
import {badge, button, card, code, detail, facts, heading, notice, table, time, timeline} from "./parts.js";
import {MOST_COUNTED} from "./saga-diagram.js";

const TONES = {RUNNING: "info", COMPENSATING: "warn", TO_COMPENSATE: "warn", PARKED: "bad", FAILED: "bad", COMPLETED: "good"};
const ACTIVE = new Set(["RUNNING", "COMPENSATING", "PARKED"]);
const ENDINGS = {COMPLETED: "Will complete", COMPENSATED: "Will be compensated", PARKED: "Will wait for an operator"};

export const sagaBadge = (status) => badge(words(status), TONES[status]);

export const forecastCard = ({from, endings, actions}) => card("If no reply arrives", facts([
  ["First deadline", from && time(from)],
  ...Object.entries(endings).map(([status, count]) => [ENDINGS[status] ?? "Will keep waiting", number(count)]),
  ...Object.entries(actions).map(([action, count]) => [action, `${number(count)} ×`]),
]), Object.values(endings).reduce((sum, count) => sum + count, 0) >= MOST_COUNTED && detail(`Only the oldest ${number(MOST_COUNTED)}`));

export function instanceView(source, {parameters: {saga, key}, href, mayChange}) {
  const cancel = () => ask({
    title: "Cancel this instance?",
    text: "The steps that may have taken effect are compensated.",
    fields: reasonField(),
    confirm: "Cancel instance",
    danger: true,
    perform: ({reason}) => source.cancel(saga, key, reason),
  });
  const retry = (step) => ask({
    title: `Retry ${step}?`,
    text: "The step, its compensation or the function that threw runs again now.",
    confirm: "Retry",
    perform: () => source.retry(saga, key, step),
  });
  const skip = (step) => ask({
    title: `Skip ${step}?`,
    text: "Do this only if the step was done by other means, or is not needed. The saga continues without it.",
    fields: reasonField(),
    confirm: "Skip",
    perform: ({reason}) => source.skip(saga, key, step, reason),
  });
  const markCompensated = (step) => ask({
    title: `Mark ${step} as compensated?`,
    text: "Do this only if the step was undone by other means, or has no effect. The saga continues with the earlier steps.",
    fields: reasonField(),
    confirm: "Mark compensated",
    perform: ({reason}) => source.markCompensated(saga, key, step, reason),
  });

  const steps = (instance) => table([
    {title: "Step", cell: (it) => [h("strong", null, it.name), it.problem && detail(brief(it.problem.split("\n")[0]))]},
    {title: "Status", kind: "short", cell: (it) => sagaBadge(it.status)},
    {title: "Attempts", kind: "number", cell: (it) => number(it.attempts)},
    mayChange && {title: "Actions", kind: "buttons", cell: (it) => [
      it.mayRetry && button("Retry", () => retry(it.name)),
      it.maySkip && button("Skip", () => skip(it.name)),
      it.mayMarkCompensated && button("Mark compensated", () => markCompensated(it.name)),
    ]},
  ], instance.steps, (it) => it.name);

  return {
    title: "Saga instance",
    load: () => source.find(saga, key),
    render: (instance) => [
      heading(`${saga} ${key}`, {
        back: {label: "Sagas", href: href({})},
        status: sagaBadge(instance.status),
        actions: mayChange && instance.mayCancel && button("Cancel instance", cancel, "danger"),
      }),
      instance.reason && notice("warn", instance.reason),
      instance.pivot && ACTIVE.has(instance.status) && notice("info", `The pivot ${instance.pivot} was sent, so this instance cannot be cancelled.`),
      h("div", {class: "columns"},
        h("div", {class: "stack"},
          instance.steps.length > 0 && card("Steps", steps(instance)),
          instance.steps.filter((it) => it.problem?.includes("\n")).map((it) => card(`Stack trace of ${it.name}`, code("Stack trace", it.problem))),
          card("History", timeline(history(instance)))),
        h("div", {class: "stack"},
          ACTIVE.has(instance.status) && forecastCard(instance.forecast),
          instance.data && card("Data", code("Data", indented(instance.data))))),
    ],
  };
}

const history = (instance) => [
  ...instance.history.map(({at, input, status, step, actions}) => ({
    at,
    title: input,
    text: [words(status) + (step ? ` in ${step}` : ""), ...actions].join(" · "),
    tone: TONES[status],
  })),
  ...instance.auditLog.map(({at, action, step, actor, note}) =>
    ({at, title: doneBy(action, actor), text: [step, note].filter(Boolean).join(" · ")})),
].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
