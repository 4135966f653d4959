// The Services view.
import {toolLinks} from "./account.js";
import {api, atInstance, tryGet} from "./api.js";
import {approversCard, readApprovers} from "./approvers.js";
import {ask, inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {duration, number, plural, relative} from "./console/format.js";
import {badge, button, card, code, detail, facts, heading, mono} from "./console/parts.js";
import {deciderButton, pausedBy, pauseOf} from "./console/pause.js";
import {queueTable} from "./console/queues.js";
import {link} from "./console/shell.js";
import {consoleOf} from "./consoles.js";
import {WELL} from "./health.js";
import {parse, total} from "./prometheus.js";
import {providerCard} from "./provider.js";
import {isAddedAndDown, isHealthy, needsAttention} from "./status.js";
import {sentence} from "./words.js";

/** An outbox is emptied within milliseconds, so an older message waits for the broker. */
const OLD_SECONDS = 5;

const TIMEOUT_MILLIS = 5000;

/** The broker logs an error whenever it refuses a queue's length, so it is asked again only after this time. */
const REFUSED_MILLIS = 60_000;
const refusedAt = new Map();

const PAUSE_WARNING = "While user-service or payment-service is paused, new orders wait and are cancelled at their deadline.";

export const servicesView = ({session, status}) => ({
  title: "Services",
  async load() {
    const [{services, provider, isSimulated, problem}, approvers] = await Promise.all([status.read(), readApprovers()]);
    if (problem) throw problem;
    return {provider, isSimulated, approvers, services: await Promise.all(services.map(withMetrics))};
  },
  render: ({services, provider, isSimulated, approvers}) => [
    heading("Services", {
      about: "The instances in the service registry, and their health.",
      status: services.some(needsAttention) ? badge("Degraded", "bad") : badge("Healthy", "good"),
      actions: toolLinks(session, "button"),
    }),
    h("div", {class: "services"}, services.map((it) => (isAddedAndDown(it) ? downCard(it, services) : serviceCard(it)))),
    h("div", {class: "columns"},
      queuesCard(services),
      h("div", {class: "stack"}, providerCard(provider, isSimulated), approversCard(approvers))),
  ],
});

async function withMetrics(service) {
  if (service.foreign || service.instances.length === 0) return {...service, metrics: parse(""), backlog: service.queue && await readBacklog(service)};
  const [{data}, overview] = await Promise.all([
    tryGet(`/services/${service.name}/prometheus`),
    consoleOf(api, service.name, TIMEOUT_MILLIS).overview().catch((problem) => ({problem})),
  ]);
  const metrics = parse(data ?? "");
  const label = `queue="${service.name}.events"`;
  return {...service, metrics, overview, backlog: {messages: total(metrics, "warren_queue_messages", label), held: total(metrics, "warren_queue_held", label)}};
}

const pathOf = ({name, missing}) => `/page/api/${missing ? "missing" : "added"}/${encodeURIComponent(name)}`;

/** The `messages` are null if neither the service's console nor the broker reports them. */
async function readBacklog(service) {
  const {queue, queues} = service;
  const reported = queues?.find?.((it) => it.name === queue);
  if (reported) return reported;
  if (Date.now() - (refusedAt.get(queue) ?? 0) < REFUSED_MILLIS) return {};
  const {data} = await tryGet(`${pathOf(service)}/backlog`);
  if (data && data.messages == null) refusedAt.set(queue, Date.now());
  return data ?? {};
}

function queuesCard(services) {
  const listed = services.filter((it) => it.queue || !it.foreign);
  return card("Queues", [
    queueTable(listed.map(({name, backlog}) => ({...backlog, name: `${name}.events`}))),
    listed.some((it) => it.backlog && it.backlog.messages == null && (it.foreign || it.instances.length === 0))
      && h("p", {class: "legend"}, "Newer brokers report a queue's length only to its own service. RabbitMQ's management UI shows every queue."),
  ]);
}

function downCard(service, services) {
  const {name, queue, missing, backlog} = service;
  const path = pathOf(service);
  // Each instance of order-service remembers the stopped services itself. One of an earlier release lacks the route.
  const forget = (instance) => atInstance(instance, path, (there) => api.delete(there).then(() => ({}), (problem) => ({problem})))
    .then(({problem}) => !problem || problem.status === 404 || Promise.reject(problem));
  return h("div", {"data-key": name}, card(name, [
    h("ul", {class: "rows"}, h("li", null, h("div", null,
      missing ? [h("strong", null, "It stopped without deregistering"), detail(`Its last heartbeat was ${relative(missing.lastSeen)}.`)] : h("strong", null, "No instance is running"),
      queue && detail(backlog.messages == null ? `Check in the broker whether its events wait in ${queue}.` : `${plural(backlog.messages, "event")} waiting in ${queue}.`),
      detail("Its failures are unknown until it runs again.")))),
    h("div", {class: "padded ruled"}, button("Dismiss", () => ask({
      title: `Dismiss ${name}?`,
      text: "The service leaves this page until it registers again. If it has a queue, that keeps collecting events until you delete it.",
      confirm: "Dismiss",
      perform: () => (missing ? api.delete(path) : Promise.all(services.find((it) => it.name === "order-service").instances.map(forget))),
    }))),
  ], badge(missing ? "Missing" : "Down", "bad")));
}

function serviceCard(service) {
  const {name, foreign, instances, metrics, parked, overview, pausedHandlers = []} = service;
  const pause = overview?.decider && pauseOf(overview, name);
  const state = instances.length === 0 ? badge("Down", "bad") : !isHealthy(service) ? badge("Unhealthy", "bad")
    : pause || pausedHandlers.length > 0 ? badge("Paused", "warn") : foreign && parked > 0 ? badge("Has dead letters", "bad") : badge("Up", "good");
  const pending = total(metrics, "warren_outbox_pending");
  const age = total(metrics, "warren_outbox_oldest_age_seconds");
  // Retries wait in the outbox, but their metric keeps the names of the queues that earlier releases had.
  const retries = total(metrics, "warren_queue_messages", `queue="${name}.events.retry.`);
  return h("div", {"data-key": name}, card(name, [
    h("ul", {class: "rows"}, instances.length ? instances.map(instance)
      : h("li", null, h("div", null, h("strong", null, "No instance is running"), detail("Its messages stay in its queue until it is started again.")))),
    !foreign && facts([
      ["Outbox", pending === undefined ? "Unknown" : [number(pending), age > OLD_SECONDS && [" ", badge(`${duration(age * 1000)} old`, "warn")]]],
      ["Retries waiting", retries === undefined ? "Unknown" : number(retries)],
      ["Dead letters", pending === undefined ? "Unknown" : parked > 0 ? h("a", {href: link("dead-letters")}, `${number(parked)} parked`) : "0"],
    ]),
    pausedHandlers.length > 0 && h("div", {class: "padded ruled"}, detail(`Paused: ${pausedHandlers.map((it) => it.name).join(", ")}. Resume in its console.`)),
    foreign && addedLetters(service),
    eventTypes("Consumes", instances.flatMap((it) => it.consumes ?? [])),
    eventTypes("Publishes", instances.flatMap((it) => it.publishes ?? [])),
    overview?.problem && h("div", {class: "padded ruled"}, detail("The pause is unavailable, because the service does not answer or runs an earlier release.")),
    overview?.decider && h("div", {class: "spread padded ruled pause"},
      pause ? pausedBy(pause) : detail("Not paused"), deciderButton(consoleOf(api, name), overview, PAUSE_WARNING)),
  ], state));
}

const addedLetters = ({parked, console, isConsoleOpen}) => [
  parked !== undefined && facts([["Dead letters", parked > 0 ? `${number(parked)} parked` : "0"]]),
  h("div", {class: "padded ruled"}, detail([
    parked === undefined && "Its heartbeats do not count failed messages. ",
    isConsoleOpen ? ["Repair them in ", h("a", {href: `${console}#/dead-letters`}, "its console"), ", or with ./warren dead-letters."] : "To see them, run ./warren dead-letters list.",
  ])),
];

function eventTypes(verb, all) {
  const types = [...new Set(all)].sort();
  return types.length > 0 && h("details", {class: "fold ruled", "data-key": verb}, h("summary", null, `${verb} ${plural(types.length, "event type")}`),
    h("ul", null, types.map((it) => h("li", null, mono(it)))));
}

async function showHeartbeat(id) {
  const {data, problem} = await tryGet(`/page/api/heartbeats/${id}`);
  inform("Last heartbeat", problem?.message ?? code("JSON", JSON.stringify(data, null, 2)), true);
}

const instance = ({id, port, version, startedAt, lastSeen, state, health}) => h("li", {"data-key": id, title: id}, h("div", null,
  h("strong", null, `Port ${port}`), state === "SUSPECT" && [" ", badge("Missed a heartbeat", "warn")],
  detail(`Started ${relative(startedAt).replace(/^now$/, "just now")}`),
  detail(`Last heartbeat ${duration(1000 * Math.max(1, Math.round((Date.now() - Date.parse(lastSeen)) / 1000)))} ago`), version && detail(`Version ${version}`),
  health !== WELL && h("p", {class: "problem"}, health.replace(/^[a-z]+ /, sentence)),
  button("Show heartbeat", () => showHeartbeat(id))));
