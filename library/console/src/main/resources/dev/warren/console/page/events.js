// Delayed, recurring and held events, and the retries that wait in the outbox.
import {ask} from "./dialog.js";
import {h} from "./dom.js";
import {absolute} from "./format.js";
import {button, card, detail, empty, heading, mono, pager, table, tabs, time} from "./parts.js";

const KINDS = {
  DELAYED: {label: "Delayed", none: "An event that was scheduled with publishAt waits here until it is due."},
  RECURRING: {label: "Recurring", none: "The next occurrence of each recurring event appears here."},
  RETRY: {label: "Retries", none: "A message waits here for its next attempt, unless it is in a retry queue."},
  HELD: {label: "Held", none: "An ordered event is held until the earlier events about its subject are handled."},
};

export function eventsView(source, {parameters, href, mayChange}) {
  const kind = Object.hasOwn(KINDS, parameters.kind) ? parameters.kind : "DELAYED";
  const cancel = (event) => ask({
    title: "Cancel this event?",
    text: `${event.type} is due at ${absolute(event.due)}. It will never be published.`,
    confirm: "Cancel event",
    danger: true,
    perform: () => source.cancel(event.id),
  });
  const skip = ({event}) => ask({
    title: "Stop waiting for this event?",
    text: "The events behind it are released. If it arrives later, it is skipped as a duplicate.",
    confirm: "Skip event",
    danger: true,
    perform: () => source.skip(event),
  });

  const scheduled = (events) => table([
    {title: "Event", cell: (it) => [h("strong", null, it.type ?? "no type"), detail(mono(it.id))]},
    kind === "RECURRING" && {title: "Name", kind: "name", cell: (it) => it.name ?? "none"},
    {title: "Due", kind: "short", cell: (it) => time(it.due)},
    {title: "Local time", kind: "short", cell: (it) => absolute(it.due)},
    kind === "DELAYED" && mayChange && {title: "Actions", kind: "buttons", cell: (it) => button("Cancel event", () => cancel(it))},
  ], events, (it) => it.id);
  const held = (waits) => table([
    {title: "Missing event", cell: (it) => [mono(it.event), detail("Is being retried, is a dead letter, or has not arrived")]},
    {title: "Awaited since", kind: "short", cell: (it) => time(it.since)},
    mayChange && {title: "Actions", kind: "buttons", cell: (it) => button("Skip event", () => skip(it))},
  ], waits, (it) => it.event);

  return {
    title: "Waiting events",
    load: () => (kind === "HELD" ? source.held(parameters.cursor) : source.scheduled(kind, parameters.cursor)),
    render: (page) => [
      heading("Waiting events", {about: "Events that wait for their time, or for an earlier event."}),
      tabs("Kind", Object.entries(KINDS).map(([name, {label}]) => ({label, href: href({kind: name}), current: name === kind}))),
      card(null, page.items.length === 0 ? empty("Nothing is waiting", KINDS[kind].none, "clock")
        : (kind === "HELD" ? held : scheduled)(page.items)),
      pager(page, parameters, href),
    ],
  };
}
