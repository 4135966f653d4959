// The data source for the console's dead-letter views. It combines the /dead-letters APIs of all services.
// The id of a dead letter or a redrive is "service/id".
import {query} from "./console/format.js";

const PAGE = 200;
const LIST = 25;
const MAX_PER_GROUP = 1000;

/** A forecast runs the handler for each message. */
const FORECAST_TIMEOUT_MILLIS = 120_000;

/**
 * Returns the longest part of a reason that has no ids or numbers. A group is the API's filter for this text and a
 * type, so the group's list shows exactly the messages that its actions affect.
 */
export const causeOf = (reason) =>
  reason.slice(0, 300).split(/[\w-]*\d[\w-]*/).reduce((longest, part) => (part.length > longest.length ? part : longest));

/** Returns a text that is true for all dead letters of a group. */
const labelOf = (letters) => (letters.every((it) => it.reason === letters[0].reason) ? letters[0].reason : `… ${causeOf(letters[0].reason).trim()} …`);

/** @param serviceNames returns a promise of the services that have dead letters */
export function deadLetterSource(api, serviceNames) {
  const base = (service) => `/services/${encodeURIComponent(service)}/dead-letters`;
  const at = (id, kind = "") => {
    const [service, own] = id.split("/");
    return `${base(service)}/${kind}${encodeURIComponent(own)}`;
  };
  const owned = (service, item) => ({...item, id: `${service}/${item.id}`});
  const groupOf = (key) => {
    const {service, type, reason} = Object.fromEntries(new URLSearchParams(key));
    return {service, filter: {type, reason}};
  };

  async function list(service, filter) {
    const {items, nextCursor} = await api.get(`${base(service)}?${query(filter)}`);
    return {items: items.map((it) => owned(service, it)), nextCursor};
  }

  /** Returns the newest parked dead letters, at least `limit` if there are that many. */
  async function parked(service, filter, limit) {
    const items = [];
    let cursor;
    do {
      const page = await list(service, {...filter, status: "PARKED", limit: PAGE, cursor});
      items.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor && items.length < limit);
    return {items, more: Boolean(cursor)};
  }

  async function fromAll(read) {
    const names = await serviceNames();
    const results = await Promise.allSettled(names.map(read));
    if (results.every((it) => it.reason)) throw results[0]?.reason ?? new Error("The service registry cannot be read.");
    return {
      pages: results.flatMap((it) => it.value ?? []),
      warnings: results.flatMap((it, index) => (it.reason ? `${names[index]} could not be queried. ${it.reason.message}` : [])),
    };
  }

  async function groupsOf(service) {
    const {items, more} = await parked(service, {}, MAX_PER_GROUP);
    return [...Map.groupBy(items, ({type, reason}) => query({service, type, reason: causeOf(reason) || null}))]
      .map(([key, letters]) => ({...letters[0], key, reason: labelOf(letters), handler: service, count: letters.length, more}));
  }

  /** Ids begin with the time and serve as cursors, so one cursor pages through all services. */
  async function merged(status, cursor) {
    const {pages, warnings} = await fromAll((service) => list(service, {status, cursor, limit: LIST}));
    const own = (letter) => letter.id.split("/")[1];
    const newestFirst = (a, b) => own(b).localeCompare(own(a));
    // A page that is not its service's last one ends the list, because older dead letters of that service are unread.
    const [end] = pages.filter((it) => it.nextCursor).sort((a, b) => newestFirst(a.items.at(-1), b.items.at(-1)));
    const items = pages.flatMap((it) => it.items).sort(newestFirst).filter((it) => !end || newestFirst(it, end.items.at(-1)) <= 0);
    return {items, nextCursor: end?.nextCursor, warnings};
  }

  const members = async (group) => (await parked(groupOf(group).service, groupOf(group).filter, Infinity)).items.map((it) => it.id);

  const discard = (id, reason) => api.delete(`${at(id)}?${query({reason})}`);

  return {
    async groups() {
      const {pages, warnings} = await fromAll(groupsOf);
      return {items: pages, warnings};
    },
    list({group, status, cursor}) {
      if (!group) return merged(status, cursor);
      const {service, filter} = groupOf(group);
      return list(service, {...filter, status: "PARKED", cursor, limit: LIST});
    },
    find: async (id) => ({...withDetails(await api.get(at(id))), id}),
    redrive: (id, force) => api.post(`${at(id)}/redrive?${query({force})}`),
    edit: (id, changes) => api.put(at(id), changes),
    discard,
    forecastGroup(group, force) {
      const {service, filter} = groupOf(group);
      return api.get(`${base(service)}/forecast?${query({...filter, force})}`, FORECAST_TIMEOUT_MILLIS).then((it) => ({failing: {}, ...it}));
    },
    async selection(group) {
      const ids = await members(group);
      return {count: ids.length, token: ids};
    },
    async redriveGroup(group, force, ids) {
      if (String(await members(group)) !== String(ids)) throw new Error("The messages have changed since they were counted. Start the action again.");
      const {service, filter} = groupOf(group);
      return owned(service, await api.post(`${base(service)}/redrive?${query({...filter, force})}`));
    },
    async discardGroup(group, reason, ids) {
      for (const id of ids) await discard(id, reason);
      return {discarded: ids.length};
    },
    progress: async (id) => ({...await api.get(at(id, "redrives/")), id}),
  };
}

/** Converts a dead letter to the form that the console's API has. */
function withDetails({headers: {"warren-stack-trace": stackTrace, "warren-history": failures = [], ...headers} = {}, deeds = [], ...letter}) {
  const shownBytes = letter.body == null ? atob(letter.bodyBase64).length : new TextEncoder().encode(letter.body).length;
  return {
    ...letter,
    stackTrace,
    failures: [failures].flat(),
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)])),
    truncated: "warren-whole-body" in headers || shownBytes < letter.bodySize,
    auditLog: deeds.map((it) => ({...it, actor: it.byWhom})),
  };
}
