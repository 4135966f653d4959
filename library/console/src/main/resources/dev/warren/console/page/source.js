// The operations of the console's API. The shop's page calls them through its own HTTP client.

const JOURNAL_TIMEOUT_MILLIS = 900_000;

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
      planRestore: (snapshot) => post("restore/plan", {snapshot}),
      recoverRestore: (snapshot) => post("restore/recover", {snapshot}),
      reportLostBroker: () => post("gap/lost-broker"),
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
