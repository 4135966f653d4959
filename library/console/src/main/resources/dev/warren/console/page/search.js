// Everything that the service holds for a subject, a saga key or a message id.
import {letterTable} from "./dead-letters.js";
import {h} from "./dom.js";
import {badge, card, empty, heading, mono, notice, table, time} from "./parts.js";
import {sagaBadge} from "./saga-instance.js";
import {KINDS, messageLink} from "./waiting-message.js";

const NOT_SEARCHED = "The search needs the whole id. It does not see messages in the broker's queues, or those that were handled.";

const SEARCHED = "Dead letters, waiting messages and saga instances of this service.";

export const searchView = (source, {parameters: {q}, link}) => ({
  title: "Search",
  load: async () => (q ? source.search(q) : {deadLetters: [], waiting: [], sagas: [], warnings: []}),
  render: ({deadLetters, waiting, sagas, warnings}) => [
    heading(q ? `Results for ${q}` : "Search", {about: SEARCHED}),
    warnings.map((warning) => notice("warn", warning)),
    deadLetters.length + waiting.length + sagas.length === 0 && card(null, empty("Nothing found", NOT_SEARCHED, "search")),
    deadLetters.length > 0 && card("Dead letters", letterTable(deadLetters, (it) => link("dead-letters", it))),
    sagas.length > 0 && card("Saga instances", table([
      {title: "Instance", cell: (it) => h("a", {href: link("sagas", {saga: it.saga, key: it.key})}, `${it.saga} `, mono(it.key))},
      {title: "Step", kind: "name", cell: (it) => it.step ?? "–"},
      {title: "Status", kind: "short", cell: (it) => sagaBadge(it.status)},
      {title: "Since", kind: "short", cell: (it) => time(it.since)},
    ], sagas, (it) => `${it.saga} ${it.key}`)),
    waiting.length > 0 && card("Waiting messages", table([
      {title: "Message", cell: (it) => messageLink(it, it.kind, link)},
      {title: "Subject", kind: "name", cell: (it) => it.subject ?? "–"},
      {title: "Status", kind: "short", cell: (it) => badge(KINDS[it.kind].status, KINDS[it.kind].tone)},
      {title: "Due or since", kind: "short", cell: (it) => time(it.time)},
    ], waiting, (it) => it.id)),
  ],
});
