// The dead-letter views. The source has the methods of `deadLetters` in source.js.
// A page from a source that combines several services can have `warnings` about the services that it lacks.
import {groupActions} from "./dead-letter-actions.js";
import {deadLetterView, statusBadge} from "./dead-letter.js";
import {h} from "./dom.js";
import {brief, number, plural} from "./format.js";
import {badge, card, detail, empty, heading, mono, notice, pager, pastEnd, table, tabs, time} from "./parts.js";
import {unfinishedRedrives} from "./redrive.js";

const STATUSES = {PARKED: "Parked", REDRIVEN: "Redriven", HANDLED: "Handled", DISCARDED: "Discarded"};

/**
 * Returns the view, for `mount`, that the parameters select: {id}, {group}, {status} or none.
 * The context is {parameters, href(parameters), link(path, parameters), mayChange}. It can also have `correlation(id)`
 * to link a correlation id, `searchForm()` if the page has no search field of its own, and `parkedElsewhere()` to show
 * parked dead letters that the source cannot list.
 */
export function deadLettersView(source, context) {
  const {id, group, status = "PARKED"} = context.parameters;
  if (id) return deadLetterView(source, context);
  if (group) return groupView(source, context);
  return status === "PARKED" ? groupsView(source, context) : statusView(source, context);
}

const top = ({parameters, href, searchForm}, {warnings = []}) => [
  heading("Dead letters", {about: "Messages that failed in every attempt. Parked ones are grouped by handler and cause.", actions: searchForm?.()}),
  tabs("Status", Object.entries(STATUSES).map(([status, label]) =>
    ({label, href: href({status}), current: status === (parameters.status ?? "PARKED")}))),
  warnings.map((warning) => notice("warn", warning)),
];

const none = (page, otherwise) =>
  (page.warnings?.length ? empty("None found", "This result may be incomplete; see the warning above.", "letter") : otherwise);

const groupsView = (source, context) => ({
  title: "Dead letters",
  load: () => source.groups(context.parameters.cursor),
  render: (page) => [
    top(context, page),
    unfinishedRedrives(source, page, context.mayChange),
    context.parkedElsewhere?.() || (page.items.length === 0
      && card(null, pastEnd(context.parameters) || none(page, empty("No parked dead letters", "A message appears here when its retries are used up.")))),
    page.items.length > 0 && card(null, table([
      {title: "Cause", cell: (it) => [h("a", {class: "cause", href: context.href({group: it.key})}, brief(it.reason)), detail(it.type ?? "no type")]},
      {title: "Handler", kind: "name", cell: (it) => it.handler},
      {title: "Parked", kind: "number", cell: (it) => badge(number(it.count) + (it.more ? "+" : ""), "bad")},
      {title: "Last failure", kind: "short", cell: (it) => time(it.lastFailedAt)},
    ], page.items.toSorted((a, b) => b.count - a.count), (it) => it.key)),
    pager(page, context.parameters, context.href),
  ],
});

const groupView = (source, {parameters, href, mayChange}) => ({
  title: "Dead letters with one cause",
  load: () => source.list({group: parameters.group, cursor: parameters.cursor}),
  render(page) {
    const [newest] = page.items;
    return [
      heading("Dead letters with one cause", {
        back: {label: "Dead letters", href: href({})},
        about: newest && [
          // An instance of the previous release sends no count.
          page.count == null ? "Messages" : plural(page.count, "message"),
          `${newest.type ? `of type ${newest.type}` : "without a type"}, handled by ${newest.handler}`,
        ].join(" "),
        actions: newest && mayChange && groupActions(source, parameters.group),
      }),
      page.warnings?.map((warning) => notice("warn", warning)),
      unfinishedRedrives(source, page, mayChange),
      card(null, newest ? letterTable(page.items, href, parameters.group)
        : pastEnd(parameters) || empty("None left", "No dead letter with this cause is parked.")),
      pager(page, parameters, href),
    ];
  },
});

const statusView = (source, context) => ({
  title: "Dead letters",
  load: () => source.list({status: context.parameters.status, cursor: context.parameters.cursor}),
  render: (page) => [
    top(context, page),
    card(null, page.items.length ? letterTable(page.items, context.href)
      : pastEnd(context.parameters) || none(page, empty("Nothing here", "No dead letter has this status.", "letter"))),
    pager(page, context.parameters, context.href),
  ],
});

export const letterTable = (letters, href, group) => table([
  {title: "Failure", cell: (it) => [h("a", {class: "cause", href: href({id: it.id, group})}, brief(it.reason)), detail(mono(it.messageId))]},
  letters.some((it) => it.subject) && {title: "Subject", kind: "name", cell: (it) => it.subject ?? "–"},
  !group && {title: "Type", kind: "name", cell: (it) => it.type ?? "none"},
  {title: "Status", kind: "short", cell: (it) => statusBadge(it.status)},
  {title: "Attempts", kind: "number", cell: (it) => number(it.attempts)},
  {title: "Last failure", kind: "short", cell: (it) => time(it.lastFailedAt)},
], letters, (it) => it.id);
