// The console's API of each service, and a data source that combines them for the console's views.
// The id of a dead letter or a redrive, and the key of a group, is "service/id".
import {consoleSource} from "./console/source.js";
import {query} from "./console/format.js";
import {damagedLink} from "./refusals.js";

/** Returns the console's data source for one service. */
export function consoleOf(api, service, timeoutMillis) {
  const base = `/services/${encodeURIComponent(service)}/page/api/console/`;
  return consoleSource(
    (path, parameters) => api.get(`${base}${path}?${query(parameters)}`, timeoutMillis),
    (path, parameters = {}) => api.post(base + path, parameters));
}

const owned = (service, item) => ({...item, id: `${service}/${item.id}`});
const redrivesOf = (service, page) => (page.redrives ?? []).map((it) => owned(service, it));
const ownId = (letter) => letter.id.split("/")[1];
const newestFirst = (a, b) => ownId(b).localeCompare(ownId(a));
const merged = (pages, list) => pages.flatMap((page) => page[list].map((it) => owned(page.service, it))).sort(newestFirst);

/** Only an instance of an earlier release lacks the routes that are called for all services. */
export const explained = ({status, message}) => (status === 404 ? "It runs an earlier release. Upgrade it, or use the dead-letters command." : message);

/** @param serviceNames returns a promise of the services that have a console */
export function allConsoles(api, serviceNames) {
  /** Calls `act(source, id, service)` for the service that an id or a key names. */
  async function at(id, act) {
    const [service, own] = id.split("/");
    const names = await serviceNames();
    if (!own || (names.length > 0 && !names.includes(service))) throw damagedLink();
    return act(consoleOf(api, service).deadLetters, own, service);
  }

  /** Returns the response of each service, with its name, and warnings that include the services that failed. */
  async function fromAll(read) {
    const names = await serviceNames();
    const results = await Promise.allSettled(names.map(async (service) => ({...await read(consoleOf(api, service)), service})));
    if (results.every((it) => it.reason)) throw results[0]?.reason ?? new Error("The service registry cannot be read.");
    return {
      pages: results.flatMap((it) => it.value ?? []),
      warnings: results.flatMap(({value, reason}, index) => (reason
        ? `${names[index]} could not be queried. ${explained(reason)}`
        : (value.warnings ?? []).map((warning) => `${names[index]}: ${warning}`))),
    };
  }

  /** The cursor is an offset, so each page has the next largest groups of every service. */
  async function groups(cursor) {
    const {pages, warnings} = await fromAll((source) => source.deadLetters.groups(cursor));
    const items = pages.flatMap((page) => page.items.map((it) => ({...it, key: `${page.service}/${it.key}`})));
    const redrives = pages.flatMap((page) => redrivesOf(page.service, page));
    return {items, nextCursor: pages.find((it) => it.nextCursor)?.nextCursor, warnings, redrives};
  }

  /** Ids begin with the time and serve as cursors, so one cursor pages through all services. */
  async function withStatus(status, cursor) {
    const {pages: read, warnings} = await fromAll((source) => source.deadLetters.list({status, cursor}));
    const pages = read.map((page) => ({...page, items: page.items.map((it) => owned(page.service, it))}));
    // A page that is not its service's last one ends the list, because older dead letters of that service are unread.
    const [end] = pages.filter((it) => it.nextCursor).sort((a, b) => newestFirst(a.items.at(-1), b.items.at(-1)));
    const items = pages.flatMap((it) => it.items).sort(newestFirst).filter((it) => !end || newestFirst(it, end.items.at(-1)) <= 0);
    return {items, nextCursor: end?.nextCursor, warnings};
  }

  const inGroup = (group, cursor) => at(group, async (source, key, service) => {
    const page = await source.list({group: key, cursor});
    return {...page, items: page.items.map((it) => owned(service, it)), redrives: redrivesOf(service, page)};
  });

  const forward = (method) => (id, ...rest) => at(id, (source, own) => source[method](own, ...rest));
  const forwardOwned = (method) => (id, ...rest) => at(id, async (source, own, service) => owned(service, await source[method](own, ...rest)));

  return {
    async search(text) {
      const {pages, warnings} = await fromAll((source) => source.search(text));
      return {deadLetters: merged(pages, "deadLetters"), waiting: merged(pages, "waiting"), warnings};
    },
    deadLetters: {
      groups,
      list: ({group, status, cursor}) => (group ? inGroup(group, cursor) : withStatus(status, cursor)),
      ...Object.fromEntries(["find", "redriveGroup", "progress", "stopRedrive"].map((it) => [it, forwardOwned(it)])),
      ...Object.fromEntries(["forecast", "redrive", "edit", "revert", "discard", "restore", "forecastGroup", "selection", "discardGroup"].map((it) => [it, forward(it)])),
    },
  };
}
