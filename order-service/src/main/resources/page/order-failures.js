// Finds an order's events that are parked or wait for a retry, in the shop's services and in added ones.
import {api} from "./api.js";
import {query} from "./console/format.js";
import {link} from "./console/shell.js";
import {consoleOf, explained} from "./consoles.js";
import {isAddedAndDown} from "./status.js";

/** A service that does not answer must not hold up the rest of an order's page. */
const TIMEOUT_MILLIS = 5000;

/** The search for retries has to index the outbox, so it is repeated less often while it finds none. */
const RETRIES_MILLIS = 6000;

/**
 * Returns a function that reads {letters, failures, warnings, uncovered}. `letters` are all the dead letters in the shop's
 * services. A failure is {messageId, type, time, service, isParked, reason, href}. The order's id is the correlation id of its events.
 */
export function orderFailures(status, id) {
  let retriesDueAt = 0;

  async function search({name, foreign}, retries) {
    const source = consoleOf(api, name, TIMEOUT_MILLIS);
    const found = await (foreign ? api.get(`/page/api/added/${encodeURIComponent(name)}/orders/${id}?retries=${retries}`, TIMEOUT_MILLIS)
      : retries ? source.search(id) : source.deadLetters.search(id));
    return {letters: found.deadLetters ?? found.items ?? [], waiting: found.waiting ?? [], warnings: (found.warnings ?? []).map((it) => `${name}: ${it}`)};
  }

  function failuresOf({name, foreign, console, isConsoleOpen}, {letters, waiting}) {
    const inConsole = (path, parameters) => isConsoleOpen && `${console}#/${path}?${query(parameters)}`;
    return [
      ...letters.filter((it) => it.status === "PARKED").map((it) => ({
        ...it, time: it.lastFailedAt, service: name, isParked: true,
        href: foreign ? inConsole("dead-letters", {id: it.id}) : link("dead-letters", {id: `${name}/${it.id}`}),
      })),
      ...waiting.filter((it) => it.kind === "RETRY").map((it) => ({
        ...it, reason: it.why, service: name, href: foreign ? inConsole("events", {kind: it.kind, id: it.id}) : link("search", {q: id}),
      })),
    ];
  }

  return async () => {
    const {services} = await status.known();
    const retries = Date.now() >= retriesDueAt;
    const [down, others] = [services.filter(isAddedAndDown), services.filter((it) => !isAddedAndDown(it))];
    const covered = others.filter((it) => !it.foreign || it.console);
    const results = await Promise.all(covered.map((service) => search(service, retries).then(
      (found) => ({...found, service, failures: failuresOf(service, found)}),
      (problem) => ({letters: [], failures: [], service, warnings: [`${service.name} could not be queried. ${service.foreign ? problem.message : explained(problem)}`]}))));
    const failures = results.flatMap((it) => it.failures);
    if (retries && failures.every((it) => it.isParked)) retriesDueAt = Date.now() + RETRIES_MILLIS;
    return {
      failures,
      letters: results.filter((it) => !it.service.foreign).flatMap(({service, letters}) => letters.map((it) => ({...it, id: `${service.name}/${it.id}`}))),
      warnings: services.length === 0 ? ["The service registry cannot be read."]
        : [...down.map((it) => `${it.name} is down, so its failures are unknown.`), ...results.flatMap((it) => it.warnings)],
      uncovered: others.filter((it) => !covered.includes(it)).map((it) => it.name),
    };
  };
}
