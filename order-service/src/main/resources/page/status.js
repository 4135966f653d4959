// Watches the system in the background, as far as the user's role allows, for the alerts and the Services view.
import {atInstance, NOT_PUBLISHED, token, tryGet} from "./api.js";
import {h} from "./console/dom.js";
import {duration, plural, rate} from "./console/format.js";
import {icon} from "./console/icons.js";
import {link} from "./console/shell.js";
import {inWords, unreachable, WELL} from "./health.js";
import {SERVICES} from "./journey.js";
import {waitingTitle} from "./waiting.js";

const INTERVAL_MILLIS = 3000;

/** The gateway's codes for an instance that gave no response. */
const NO_RESPONSE = ["NO_INSTANCE", "BAD_GATEWAY", "GATEWAY_TIMEOUT"];

/** The ids of the instances that do not serve /health to this page. */
const withoutHealth = new Set();

/** Whether an instance asks for tokens, by its id. */
const verifiesTokens = new Map();

/**
 * A status is {waiting, paused, services, provider, isSimulated, problem}. A service is {name, foreign, instances, parked, isPaused}, with
 * `missing` if it has vanished without deregistering, and a `queue` if it has registered consumed events. A foreign service lacks
 * the shop's routes for metrics and dead letters, and can have the URL of its `console`, which `isConsoleOpen` to a
 * browser unless the shop is secured. Its `parked` is undefined if its
 * heartbeats do not report it, and its console reports its `queues` and `pausedHandlers`. Each instance has a `health` in words, and can have a list of what is `unreachable`.
 */
export function watchStatus({isStaff, isOperator, secured, simulated}, onChange) {
  const names = new Set(SERVICES);
  let latest = {waiting: [], paused: [], services: [], isSimulated: simulated};
  let known = [];
  let reading = null;
  let timer;

  async function readServices() {
    const [{data, problem}, vanished, added] = await Promise.all([tryGet("/services"), tryGet("/page/api/missing"), tryGet("/page/api/added")]);
    if (problem || vanished.problem) return {problem: problem ?? vanished.problem};
    // A service that is missing or dismissed is no longer among the known ones, so it can leave the list.
    const gone = known.filter(({name}) => added.data?.every((it) => it.name !== name));
    [...gone, ...vanished.data].filter((it) => !SERVICES.includes(it.name)).forEach((it) => names.delete(it.name));
    known = added.data ?? known;
    const instances = await Promise.all(data.items.map(withHealth));
    // A service with the shop's HTTP layer stays in the list when its last instance stops.
    instances.filter((it) => it.hasShopRoutes).forEach((it) => names.add(it.name));
    return {
      problem: null,
      services: await Promise.all([...new Set([...names, ...[...instances, ...known, ...vanished.data].map((it) => it.name)])].map((name) => {
        const own = instances.filter((it) => it.name === name).sort((a, b) => a.startedAt.localeCompare(b.startedAt));
        const missing = own.length === 0 && vanished.data.find((it) => it.name === name);
        const {deadLetters, console, queue} = missing || (known.find((it) => it.name === name) ?? {});
        return {
          name, console, isConsoleOpen: Boolean(console) && !secured, queue, foreign: !names.has(name), instances: own, missing,
          parked: names.has(name) ? Math.max(0, ...own.map((it) => it.parked ?? 0)) : deadLetters ?? undefined, isPaused: own.some((it) => it.isPaused),
        };
      }).map(withHandlers)),
    };
  }

  async function readProvider() {
    const isSimulated = (await tryGet("/page/api/provider")).data?.simulated ?? latest.isSimulated;
    return {isSimulated, provider: isOperator && isSimulated && await tryGet("/simulated-provider")};
  }

  async function readAll() {
    const [waiting, paused, provider, services] = await Promise.all([
      tryGet("/orders/waiting"), tryGet("/page/api/paused"), readProvider(), isOperator && readServices(),
    ]);
    latest = {...latest, ...services, ...provider, waiting: waiting.data?.items ?? latest.waiting};
    if (paused.data) latest.paused = [...new Set([...paused.data, ...latest.services.filter(pausesApprovals).map((it) => it.name)])];
    onChange();
    return latest;
  }

  function read() {
    clearTimeout(timer);
    return reading ??= readAll().finally(() => {
      reading = null;
      timer = setTimeout(poll, INTERVAL_MILLIS);
    });
  }

  function poll() {
    if (document.hidden) timer = setTimeout(poll, INTERVAL_MILLIS);
    else read();
  }

  const first = isStaff && read();
  return {read, latest: () => latest, known: async () => (await first, latest)};
}

/** The heartbeats report only a paused decider, so an added service's console is asked for its handlers. */
async function withHandlers(service) {
  const {data} = service.foreign && service.console ? await tryGet(`/page/api/added/${encodeURIComponent(service.name)}/overview`) : {};
  if (!data) return service;
  const pausedHandlers = (data.handlers ?? []).filter((it) => data.health?.handlers?.[it.name] === "paused");
  return {...service, queues: data.queues, pausedHandlers, isPaused: service.isPaused || pausedHandlers.length > 0};
}

const pausesApprovals = ({pausedHandlers = []}) => pausedHandlers.some((it) => it.types.some((type) => type.startsWith("order.approval-requested.")));

/**
 * An operator's token opens everything, so an added instance gets it only if it refuses a call without one. If the gateway
 * refuses that call instead, the instance checks no tokens, and its health cannot be read without giving it one.
 */
async function needsToken(instance) {
  const {id, name} = instance;
  if (SERVICES.includes(name)) return true;
  if (token() && !verifiesTokens.has(id)) {
    const {problem} = await atInstance(instance, "/dead-letters?limit=1", (path) => tryGet(path, {isAnonymous: true}));
    const asksForToken = problem?.isForwarded && (problem.status === 401 || (problem.status === 429 && problem.hasChallenge));
    if (problem?.status === 401 && !problem.isForwarded) withoutHealth.add(id);
    if (!problem || asksForToken || [403, 404].includes(problem.status)) verifiesTokens.set(id, asksForToken);
  }
  return verifiesTokens.get(id) ?? false;
}

/** Asks each instance by its id, because a healthy instance could otherwise answer for an unhealthy one. */
async function withHealth(instance) {
  const byHeartbeat = {...instance, health: instance.ready ? WELL : "not ready"};
  if (instance.foreign || instance.documents?.console || withoutHealth.has(instance.id)) return byHeartbeat;
  const isAnonymous = !await needsToken(instance);
  if (withoutHealth.has(instance.id)) return byHeartbeat;
  const {data, problem} = await atInstance(instance, "/health", (path) => tryGet(path, {isAnonymous}));
  // An unhealthy instance sends its details with status 503.
  const health = problem ? problem.body?.details && problem.body : data;
  const messaging = health?.details?.messaging;
  const {deadLetters, handlers} = messaging?.details ?? {};
  if (health?.status) {
    return {...instance, hasShopRoutes: Boolean(messaging), health: inWords(health), unreachable: unreachable(health), parked: deadLetters, isPaused: handlers?.[instance.name] === "paused"};
  }
  // The problems of the gateway and of the shop's services have a code.
  if (!problem || problem.body.code === NOT_PUBLISHED || (problem.status >= 400 && problem.status < 500 && !problem.body.code)) {
    withoutHealth.add(instance.id);
    return byHeartbeat;
  }
  return {...instance, health: !problem.status || NO_RESPONSE.includes(problem.body.code) ? "not responding" : problem.message};
}

export const isHealthy = ({instances}) => instances.length > 0 && instances.every((it) => it.health === WELL);

/** The shop's own services are always listed, so they are down and cannot be dismissed. */
export const isMissing = ({name, missing}) => Boolean(missing) && !SERVICES.includes(name);

/** Whether an added service has no instance, whether or not it has deregistered. */
export const isAddedAndDown = ({name, instances}) => instances.length === 0 && !SERVICES.includes(name);

/** The dead letters of the shop's services have their own view. */
export const needsAttention = (service) => !isHealthy(service) || service.isPaused || (service.foreign && service.parked > 0);

const sum = (numbers) => numbers.reduce((total, it) => total + it, 0);

/** Returns the number of things that need attention, by the path of their view. */
export const counts = ({waiting, services}) => ({
  waiting: sum(waiting.map((it) => it.orders)),
  services: services.filter((it) => needsAttention(it)).length,
  "dead-letters": sum(services.filter((it) => !it.foreign).map((it) => it.parked)),
});

const unreachableFrom = (services) => [...new Set(services.flatMap((it) => it.instances).flatMap((it) => it.unreachable ?? []))];

/** The feed's connection to order-service stays open without the broker, but brings no events. */
export const isBrokerDown = ({services}) => unreachableFrom(services.filter((it) => it.name === "order-service")).includes("broker");

/** Returns the texts of the alerts about a simulated provider's faults. */
export const injectedFaults = ({outage, declineRate, failureRate, latency}) => [
  outage && "Simulated provider outage",
  declineRate > 0 && `The simulated provider declines ${rate(declineRate * 100)}% of payments`,
  failureRate > 0 && `The simulated provider fails ${rate(failureRate * 100)}% of calls`,
  parseInt(latency, 10) > 0 && `The simulated provider delays each call by ${duration(parseInt(latency, 10))}`,
].filter(Boolean);

export function alerts(status, {secured}) {
  const {waiting, services, provider, isSimulated} = status;
  const count = counts(status);
  const alert = (tone, path, text) => h("a", {class: tone, href: link(path)}, icon("alert"), text);
  const down = services.filter((it) => it.instances.length === 0 && !isAddedAndDown(it));
  const stopped = services.filter((it) => isAddedAndDown(it) && !isMissing(it));
  const missing = services.filter(isMissing);
  const unhealthy = services.filter((it) => it.instances.length > 0 && !isHealthy(it));
  const paused = services.filter((it) => it.isPaused);
  const named = (list, state) => (list.length === 1 ? `${list[0].name} is ${state}` : `${list.length} services are ${state}`);
  return [
    ...unreachableFrom(services).map((it) => alert("bad", "services", it === "broker" ? "The broker is unavailable" : "A database is unavailable")),
    down.length > 0 && alert("bad", "services", named(down, "down")),
    ...stopped.map((it) => alert("bad", "services", `${it.name} is down`)),
    missing.length > 0 && alert("bad", "services", named(missing, "missing")),
    unhealthy.length > 0 && alert("bad", "services", named(unhealthy, "unhealthy")),
    paused.length > 0 && alert("warn", "services", named(paused, "paused")),
    count["dead-letters"] > 0 && alert("bad", "dead-letters", `${plural(count["dead-letters"], "dead letter")} parked`),
    ...services.filter((it) => it.foreign && it.parked > 0).map((it) => alert("bad", "services", `${plural(it.parked, "dead letter")} parked in ${it.name}`)),
    ...injectedFaults(provider?.data ?? {}).map((text) => alert("warn", "services", text)),
    waiting.length > 0 && alert("warn", "waiting", waiting.length === 1 ? waitingTitle(waiting[0]) : `${plural(count.waiting, "order")} waiting`),
    secured && isSimulated && h("span", {class: "warn"}, icon("alert"), "Payments are simulated"),
  ];
}
