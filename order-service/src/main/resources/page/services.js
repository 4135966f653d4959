// The Services view: each service's instances, backlog and pause, the queues, and the simulated provider.
import {toolLinks} from "./account.js";
import {api, tryGet} from "./api.js";
import {approversCard, readApprovers} from "./approvers.js";
import {ask} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {duration, number, plural, relative} from "./console/format.js";
import {badge, button, card, detail, facts, heading, mono} from "./console/parts.js";
import {deciderButton, pausedBy, pauseOf} from "./console/pause.js";
import {queueTable} from "./console/queues.js";
import {link} from "./console/shell.js";
import {consoleOf} from "./consoles.js";
import {WELL} from "./health.js";
import {parse, total} from "./prometheus.js";
import {providerCard} from "./provider.js";
import {isHealthy, isMissing, needsAttention} from "./status.js";
import {sentence} from "./words.js";

/** An outbox is emptied within milliseconds, so an older message waits for the broker. */
const OLD_SECONDS = 5;

const TIMEOUT_MILLIS = 5000;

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
      about: "The instances in the service registry, with the health that each one reports.",
      status: services.some(needsAttention) ? badge("Degraded", "bad") : badge("Healthy", "good"),
      actions: toolLinks(session, "button"),
    }),
    h("div", {class: "services"}, services.map(serviceCard)),
    h("div", {class: "columns"},
      card("Queues", queueTable(services.flatMap(queues))),
      h("div", {class: "stack"}, providerCard(provider, isSimulated), approversCard(approvers))),
  ],
});

async function withMetrics(service) {
  if (service.missing?.queue) {
    const {data} = await tryGet(`/page/api/missing/${encodeURIComponent(service.name)}/backlog`);
    return {...service, metrics: parse(""), backlog: data?.messages};
  }
  if (service.foreign || service.instances.length === 0) return {...service, metrics: parse("")};
  const [{data}, overview] = await Promise.all([
    tryGet(`/services/${service.name}/prometheus`),
    consoleOf(api, service.name, TIMEOUT_MILLIS).overview().catch((problem) => ({problem})),
  ]);
  return {...service, metrics: parse(data ?? ""), overview};
}

const queues = (service) => (service.missing?.queue ? [{name: service.missing.queue, messages: service.backlog}] : service.foreign ? [] : reportedQueues(service));

const reportedQueues = ({name, metrics}) => [
  {
    name: `${name}.events`,
    messages: total(metrics, "warren_queue_messages", `queue="${name}.events"`),
    held: total(metrics, "warren_queue_held", `queue="${name}.events"`),
  },
  {name: `${name}.events.retry.*`, messages: total(metrics, "warren_queue_messages", `queue="${name}.events.retry.`)},
];

const missingCard = ({name, missing, backlog}) => h("div", {"data-key": name}, card(name, [
  h("ul", {class: "rows"}, h("li", null, h("div", null,
    h("strong", null, "It stopped without deregistering"), detail(`Its last heartbeat was ${relative(missing.lastSeen)}.`),
    missing.queue && detail(backlog == null ? `Check in the broker whether its events wait in ${missing.queue}.` : `Its events wait in ${missing.queue}.`)))),
  h("div", {class: "padded ruled"}, button("Dismiss", () => ask({
    title: `Dismiss ${name}?`,
    text: "The service leaves this page until it registers again. If it has a queue, that keeps collecting events until you delete it.",
    confirm: "Dismiss",
    perform: () => api.delete(`/page/api/missing/${encodeURIComponent(name)}`),
  }))),
], badge("Missing", "bad")));

function serviceCard(service) {
  if (isMissing(service)) return missingCard(service);
  const {name, foreign, instances, metrics, parked, overview} = service;
  const pause = overview?.decider && pauseOf(overview, name);
  const state = instances.length === 0 ? badge("Down", "bad") : !isHealthy(service) ? badge("Unhealthy", "bad")
    : pause ? badge("Paused", "warn") : foreign && parked > 0 ? badge("Has dead letters", "bad") : badge("Up", "good");
  const pending = total(metrics, "warren_outbox_pending");
  const age = total(metrics, "warren_outbox_oldest_age_seconds");
  return h("div", {"data-key": name}, card(name, [
    h("ul", {class: "rows"}, instances.length ? instances.map(instance)
      : h("li", null, h("div", null, h("strong", null, "No instance is running"), detail("Its messages stay in its queue until it is started again.")))),
    !foreign && facts([
      ["Outbox", pending === undefined ? "Unknown" : [number(pending), age > OLD_SECONDS && [" ", badge(`${duration(age * 1000)} old`, "warn")]]],
      ["Dead letters", pending === undefined ? "Unknown" : parked > 0 ? h("a", {href: link("dead-letters")}, `${number(parked)} parked`) : "0"],
    ]),
    foreign && addedLetters(service),
    eventTypes("Consumes", instances.flatMap((it) => it.consumes ?? [])),
    eventTypes("Publishes", instances.flatMap((it) => it.publishes ?? [])),
    overview?.problem && h("div", {class: "padded ruled"}, detail("The pause is unavailable, because the service does not answer or runs an earlier release.")),
    overview?.decider && h("div", {class: "spread padded ruled pause"},
      pause ? pausedBy(pause) : detail("Not paused"), deciderButton(consoleOf(api, name), overview, PAUSE_WARNING)),
  ], state));
}

const addedLetters = ({parked, console}) => [
  parked !== undefined && facts([["Dead letters", parked > 0 ? `${number(parked)} parked` : "0"]]),
  h("div", {class: "padded ruled"}, detail([
    parked === undefined && "Its heartbeats do not count failed messages. ",
    console ? ["Repair them in ", h("a", {href: `${console}/#/dead-letters`}, "its console"), ", or with ./warren dead-letters."] : "To see them, run ./warren dead-letters list.",
  ])),
];

function eventTypes(verb, all) {
  const types = [...new Set(all)].sort();
  return types.length > 0 && h("details", {class: "fold ruled", "data-key": verb}, h("summary", null, `${verb} ${plural(types.length, "event type")}`),
    h("ul", null, types.map((it) => h("li", null, mono(it)))));
}

const instance = ({id, port, version, startedAt, lastSeen, state, health}) => h("li", {"data-key": id, title: id}, h("div", null,
  h("strong", null, `Port ${port}`), state === "SUSPECT" && [" ", badge("Missed a heartbeat", "warn")],
  detail(`Started ${relative(startedAt).replace(/^now$/, "just now")}`),
  detail(`Last heartbeat ${duration(1000 * Math.max(1, Math.round((Date.now() - Date.parse(lastSeen)) / 1000)))} ago`), version && detail(`Version ${version}`),
  health !== WELL && h("p", {class: "problem"}, health.replace(/^[a-z]+ /, sentence))));
