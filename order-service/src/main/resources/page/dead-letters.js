// Shows the console's views of dead letters for all services, and the dead letters of one order.
import {deadLettersView, letterTable} from "./console/dead-letters.js";
import {h} from "./console/dom.js";
import {plural} from "./console/format.js";
import {card, detail, mono, notice} from "./console/parts.js";
import {link} from "./console/shell.js";
import {searchForm, shopConsoles} from "./message-search.js";

/** Without the warning, an empty list would seem to cover every service. */
function withAddedServices(letters, status) {
  async function groups(cursor) {
    const page = await letters.groups(cursor);
    const added = status.latest().services.filter((it) => it.foreign);
    const running = added.filter((it) => it.instances.length > 0 && !(it.parked > 0)).map((it) => it.name);
    const uncovered = running.length > 0 ? [`This list does not cover ${running.join(", ")}. Services shows where to repair their dead letters.`] : [];
    const down = added.filter((it) => it.instances.length === 0).map((it) => `${it.name} is down, so its dead letters are unknown.`);
    return {...page, warnings: [...page.warnings, ...uncovered, down.join(" ")].filter(Boolean)};
  }
  return {...letters, groups};
}

/** The heartbeats of an added service have only the number of its dead letters. */
function parkedInAddedServices(status) {
  const services = status.latest().services.filter((it) => it.foreign && it.parked > 0);
  return services.length > 0 && card("In added services", h("ul", {class: "rows"}, services.map(({name, parked, console, isConsoleOpen}) =>
    h("li", {class: "wrapping", "data-key": name},
      h("div", null, h("strong", null, `${plural(parked, "dead letter")} parked in ${name}`),
        detail(isConsoleOpen ? "Repair them in its console, or with ./warren dead-letters." : "To see them, run ./warren dead-letters list.")),
      isConsoleOpen && h("a", {class: "button", href: `${console}#/dead-letters`}, "Open its console")))));
}

export const allDeadLettersView = ({parameters, status}) => deadLettersView(withAddedServices(shopConsoles(status).deadLetters, status), {
  parameters,
  link,
  href: (changed) => link("dead-letters", changed),
  mayChange: true,
  correlation: (id) => h("a", {href: link(`orders/${encodeURIComponent(id)}`)}, mono(id)),
  searchForm,
  parkedElsewhere: () => parkedInAddedServices(status),
});

export function lettersCard({letters: deadLetters, warnings}) {
  const parked = deadLetters.filter((it) => it.status === "PARKED").length;
  return deadLetters.length + warnings.length > 0 && h("div", {id: "order-letters"}, card("Dead letters", [
    warnings.length > 0 && h("div", {class: "padded"}, notice("warn", warnings.map((warning) => h("p", null, warning)))),
    deadLetters.length > 0 && letterTable(deadLetters, (it) => link("dead-letters", it)),
  ], parked > 0 && h("span", {class: "muted"}, `${plural(parked, "message")} of this order could not be handled`)));
}
