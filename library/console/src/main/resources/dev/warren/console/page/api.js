// The console's data source.
import {query} from "./format.js";

const READ_TIMEOUT_MILLIS = 15_000;
const JOURNAL_TIMEOUT_MILLIS = 900_000;

/** Returns the data source for the API at a URL. A failed call throws an Error with a `message` and a `status`. */
export function consoleApi(base) {
  async function call(path, options) {
    let response;
    try {
      response = await fetch(base + path, {redirect: "manual", ...options});
    } catch {
      throw new Error("The service does not answer.");
    }
    if (response.type === "opaqueredirect" || response.status === 401) {
      throw new Error("Your session has ended. Reload the page to sign in.");
    }
    const body = await response.json().catch(() => null);
    if (response.ok && body) return body;
    const message = body?.detail ?? `The service answered with status ${response.status}.`;
    throw Object.assign(new Error(message), {status: response.status});
  }

  const get = (path, parameters, timeout = READ_TIMEOUT_MILLIS) =>
    call(`${path}?${query(parameters)}`, {signal: AbortSignal.timeout(timeout)});

  // The application's CSRF token can change at any time, so each change asks for the current one.
  const post = async (path, parameters = {}) => call(path, {
    method: "POST",
    headers: {"Content-Type": "application/json", "X-Warren-Console": "1", ...(await get("session")).csrfHeaders},
    body: JSON.stringify(parameters),
  });

  return consoleSource(get, post);
}

/** Returns the data source for the functions `get(path, parameters)` and `post(path, parameters)`, which call the API. */
export function consoleSource(get, post) {
  const one = (id) => `dead-letters/${encodeURIComponent(id)}`;

  return {
    session: () => get("session"),
    overview: () => get("overview"),
    activity: () => get("activity", {limit: 6}),
    search: (q) => get("search", {q}),
    pause: (name, scope, reason) => post("handlers/pause", {name, scope, reason}),
    resume: (name, scope) => post("handlers/resume", {name, scope}),
    deadLetters: {
      groups: (cursor) => get("dead-letters/groups", {cursor}),
      list: (filter) => get("dead-letters", filter),
      search: (q) => get("dead-letters/search", {q}),
      find: (id) => get(one(id)),
      forecast: (id, force) => post(`${one(id)}/forecast`, {force}),
      redrive: (id, force) => post(`${one(id)}/redrive`, {force}),
      edit: (id, changes) => post(`${one(id)}/edit`, changes),
      revert: (id) => post(`${one(id)}/revert`),
      discard: (id, reason) => post(`${one(id)}/discard`, {reason}),
      restore: (id) => post(`${one(id)}/restore`),
      forecastGroup: (group, force) => post("dead-letters/forecast", {group, force}),
      selection: (group) => get("dead-letters/selection", {group}),
      redriveGroup: (group, force, selection) => post("dead-letters/redrive", {group, force, selection}),
      discardGroup: (group, reason, selection) => post("dead-letters/discard", {group, reason, selection}),
      progress: (id) => get(`dead-letters/redrives/${id}`),
      stopRedrive: (id) => post(`dead-letters/redrives/${id}/stop`),
    },
    sagas: {
      list: () => get("sagas"),
      waiting: (group) => get("sagas/waiting", group),
      forecast: (group) => get("sagas/forecast", group),
      find: (saga, key) => get("sagas/instance", {saga, key}),
      retry: (saga, key, step) => post("sagas/retry", {saga, key, step}),
      cancel: (saga, key, reason) => post("sagas/cancel", {saga, key, reason}),
      skip: (saga, key, step, reason) => post("sagas/skip", {saga, key, step, reason}),
      markCompensated: (saga, key, step, reason) => post("sagas/mark-compensated", {saga, key, step, reason}),
      selection: (group) => get("sagas/parked/selection", group),
      repairGroup: (action, parameters) => post(`sagas/parked/${action}`, parameters),
    },
    gap: {
      find: () => get("gap", {}, JOURNAL_TIMEOUT_MILLIS),
      forecast: () => post("gap/forecast"),
      recover: (id) => post(`gap/${id}/recover`),
      forecastPeriod: (period) => post("period/forecast", period),
      recoverPeriod: (period) => post("period/recover", period),
      dismiss: (id) => post(`gap/${id}/dismiss`),
    },

    events: {
      scheduled: (kind, cursor) => get("scheduled", {kind, cursor}),
      find: (id, isHeld) => get(`${isHeld ? "held" : "scheduled"}/${encodeURIComponent(id)}`),
      cancel: (id) => post(`scheduled/${id}/cancel`),
      send: (id) => post(`scheduled/${id}/send`),
      retry: (id) => post(`scheduled/${id}/retry`),
      held: (cursor) => get("held", {cursor}),
      skip: (id) => post(`held/${id}/skip`),
    },
  };
}
