// Searches the dead letters and the unsent events of the shop's services and of added ones.
import {api, tryGet} from "./api.js";
import {letterTable} from "./console/dead-letters.js";
import {h} from "./console/dom.js";
import {brief, query, words} from "./console/format.js";
import {card, detail, empty, heading, mono, notice, table, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {allConsoles} from "./consoles.js";
import {finder} from "./finder.js";
import {isId} from "./words.js";

const NOT_SEARCHED = "The search needs the whole id. It does not see messages in the broker's queues, or those that were handled.";

export const shopConsoles = (status) =>
  allConsoles(api, async () => (await status.known()).services.filter((it) => !it.foreign).map((it) => it.name));

export const searchForm = (text) =>
  finder("Order ID, subject or message ID", text, (q) => (location.hash = q ? link("search", {q}) : link("dead-letters")));

/** order-service passes only an id on to an added service, whose own console takes any other text. */
async function inAddedService({name, console, isConsoleOpen, instances}, q) {
  const {data} = console && instances.length > 0 && isId(q) ? await tryGet(`/page/api/added/${encodeURIComponent(name)}/orders/${q}?retries=true`) : {};
  const where = isConsoleOpen ? h("a", {href: `${console}#/search?${query({q})}`}, "Open its console") : "Run ./warren dead-letters list";
  return {name, where, found: data && [...data.deadLetters, ...data.waiting]};
}

export const messageSearchView = ({parameters: {q = ""}, status}) => ({
  title: "Search",
  async load() {
    if (!q) return {deadLetters: [], waiting: [], warnings: [], added: []};
    const {services} = await status.known();
    const [own, ...added] = await Promise.all([shopConsoles(status).search(q), ...services.filter((it) => it.foreign).map((it) => inAddedService(it, q))]);
    return {...own, added};
  },
  render: ({deadLetters, waiting, warnings, added}) => [
    heading(q ? `Results for ${q}` : "Search", {
      about: "Dead letters and unsent events of all services.", back: {label: "Dead letters", href: link("dead-letters")}, actions: searchForm(q),
    }),
    warnings.map((warning) => notice("warn", warning)),
    added.filter((it) => !it.found).map(({name, where}) => notice("warn", `${name} was not searched. `, where, ".")),
    deadLetters.length + waiting.length === 0 && !added.some((it) => it.found?.length) && card(null, empty("Nothing found", NOT_SEARCHED, "search")),
    deadLetters.length > 0 && card("Dead letters", letterTable(deadLetters, (it) => link("dead-letters", it))),
    waiting.length > 0 && card("Waiting messages", table([
      {title: "Message", cell: ({id, type, messageId}) => [type ?? "no type", detail([`${id.split("/")[0]} · `, mono(messageId ?? id.split("/")[1])])]},
      {title: "Subject", kind: "name", cell: (it) => it.subject ?? "–"},
      {title: "Status", kind: "short", cell: (it) => words(it.kind)},
      {title: "Due or since", kind: "short", cell: (it) => time(it.time)},
    ], waiting, (it) => it.id)),
    added.filter((it) => it.found?.length).map(({name, where, found}) => card(`In ${name}`,
      h("ul", {class: "rows"}, found.map(({type, status: state, kind, reason}) => h("li", null, h("div", null,
        h("strong", null, `${words(state ?? kind)}: ${type ?? "no type"}`), reason && detail(brief(reason)))))), h("span", null, where))),
  ],
});
