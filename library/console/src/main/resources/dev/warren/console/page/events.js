// The lists of the messages in the outbox, and of held events.
import {h} from "./dom.js";
import {absolute} from "./format.js";
import {card, empty, heading, mono, pager, pastEnd, table, tabs, time} from "./parts.js";
import {BUTTONS, KINDS, messageLink, skipButton, waitingMessageView} from "./waiting-message.js";

export function eventsView(source, context) {
  const {parameters, href, link, mayChange} = context;
  if (parameters.id) return waitingMessageView(source, context);
  const kind = Object.hasOwn(KINDS, parameters.kind) ? parameters.kind : "DELAYED";
  const first = [
    {title: "Event", cell: (it) => messageLink(it, kind, link)},
    {title: "Subject", kind: "name", cell: (it) => it.subject ?? "–"},
  ];
  const scheduled = [
    kind === "RECURRING" && {title: "Name", kind: "name", cell: (it) => it.name ?? "none"},
    {title: "Due", kind: "short", cell: (it) => time(it.due)},
    {title: "Local time", kind: "short", cell: (it) => absolute(it.due)},
    BUTTONS[kind] && mayChange && {title: "Actions", kind: "buttons", cell: (it) => BUTTONS[kind](source, it, it.due)},
  ];
  const held = [
    {title: "Missing event", kind: "name", cell: (it) => h("a", {href: link("search", {q: it.waitsFor})}, mono(it.waitsFor))},
    {title: "Held since", kind: "short", cell: (it) => time(it.since)},
    mayChange && {title: "Actions", kind: "buttons", cell: (it) => skipButton(source, it)},
  ];

  return {
    title: "Waiting events",
    load: () => (kind === "HELD" ? source.held(parameters.cursor) : source.scheduled(kind, parameters.cursor)),
    render: (page) => [
      heading("Waiting events", {about: "Events that wait for their time, for an earlier event or for the broker."}),
      tabs("Kind", Object.entries(KINDS).map(([name, {label}]) => ({label, href: href({kind: name}), current: name === kind}))),
      card(null, page.items.length === 0 ? pastEnd(parameters) || empty("Nothing is waiting", KINDS[kind].none, "clock")
        : table([...first, ...(kind === "HELD" ? held : scheduled)], page.items, (it) => it.id)),
      pager(page, parameters, href),
    ],
  };
}
