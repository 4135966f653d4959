// The events that are missing after a restore, a fail-over or a move to another broker.
import {ask, inform} from "./dialog.js";
import {h} from "./dom.js";
import {absolute, brief, number, plural} from "./format.js";
import {icon} from "./icons.js";
import {button, card, detail, facts, forecastWarning, notice} from "./parts.js";

/** Returns the card for the text that health has under `gap` or `suspectedGap`. */
export const gapCard = (source, summary, mayChange) => card("Events may be missing",
  h("ul", {class: "rows"}, h("li", {class: "bad"}, icon("alert"), h("div", null, summary,
    mayChange && detail(forecastWarning("each of the first missing events"))))),
  mayChange && h("div", {class: "actions"},
    button("Forecast and recover", waiting(() => recover(source)), "primary"),
    button("Dismiss", waiting(() => dismiss(source)))));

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
    text: "Their handlers run as for new events. If they have run before, they may repeat emails and other calls.",
    fields: [details(gap), forecast(await source.forecast())],
    confirm: "Recover",
    perform: () => source.recover(gap.id),
  });
}

async function dismiss(source) {
  const gap = await source.find();
  ask({
    title: gap.missing > 0 ? `Give up ${plural(gap.missing, "missing event")}?` : "Close this gap?",
    text: gap.missing > 0 ? "No later recovery delivers them." : "The journal has no missing event.",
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
  gap.unknown.length > 0 && notice("warn", h("ul", null, gap.unknown.map((it) => h("li", null, it)))),
];

const forecast = ({matching, handled, failing, skipped, warnings}) => notice(handled === matching && warnings.length === 0 ? "good" : "warn",
  h("strong", null, `${number(handled)} of the first ${number(matching)} would be handled`),
  h("ul", null,
    Object.entries(failing).map(([reason, count]) => h("li", null, `${number(count)} would fail: ${brief(reason)}`)),
    skipped > 0 && h("li", null, `${number(skipped)} not tried, because the handler is non-transactional`)));
