// One order: its state and timeline, then what the other services know about it.
import {api, Problem, tryGet} from "./api.js";
import {approverNames} from "./approvers.js";
import {partCard} from "./cards.js";
import {h} from "./console/dom.js";
import {absolute, relative} from "./console/format.js";
import {refresh} from "./console/live.js";
import {card, facts, heading, mono, notice} from "./console/parts.js";
import {link} from "./console/shell.js";
import {lettersCard} from "./dead-letters.js";
import {consumerList, publisherOf} from "./event-dialog.js";
import {SERVICES} from "./journey.js";
import {orderActions} from "./order-actions.js";
import {addressCard} from "./order-address.js";
import {windowInWords} from "./order-cancellation.js";
import {customerCard, emailsCard, notesCard} from "./order-customer.js";
import {orderFailures} from "./order-failures.js";
import {receipt} from "./order-items.js";
import {orderJournal} from "./order-journal.js";
import {paymentCard} from "./order-payment.js";
import {returnsCard} from "./order-returns.js";
import {shipmentsCard} from "./order-shipments.js";
import {orderSteps} from "./order-steps.js";
import {timelineCard} from "./order-timeline.js";
import {orderInWords, stageBadge} from "./order-words.js";
import {backToOrders} from "./orders.js";
import {withReversals} from "./reversals.js";
import {foldedTrace} from "./trace.js";
import {clock, money, shortId} from "./words.js";

/** Several events of one order arrive within milliseconds. */
const GATHER_MILLIS = 150;

export function orderView({session, feed, log, status}, id) {
  const journal = orderJournal(id, log);
  const consumers = consumerList(session);
  const readFailures = orderFailures(status, id);
  const withApprovers = approverNames(session);
  let timer;
  const stopListening = feed.on((event) => {
    journal.add(event);
    if (event.correlationid !== id) return;
    clearTimeout(timer);
    timer = setTimeout(refresh, GATHER_MILLIS);
  });

  async function load() {
    const order = await api.get(`/orders/${id}`).catch((problem) => {
      throw [400, 404].includes(problem.status) ? new Problem(`Order ${id} does not exist or belongs to another customer.`, {status: 404}) : problem;
    });
    const timelineRead = tryGet(`/orders/${id}/events?limit=200`);
    const [checked, failed, stored, payments, emails, user, address, notes, trace] = await Promise.all([
      withReversals([order]).then(([it]) => withApprovers(it)),
      session.isOperator && readFailures(),
      timelineRead,
      tryGet(`/payments?orderId=${id}`),
      tryGet(`/notifications?orderId=${id}`),
      tryGet(`/users/${order.userId}`),
      order.hasAddress && tryGet(`/orders/${id}/address`),
      session.isStaff && tryGet(`/users/${order.userId}/notes`),
      session.isOperator && timelineRead.then(({data}) => data?.items[0] && tryGet(`/traces/${data.items[0].traceId}`)),
      consumers.load(),
    ]);
    const events = () => journal.events().filter(({event}) => session.isStaff || SERVICES.includes(publisherOf(event)));
    const steps = () => orderSteps({stored: stored.data?.items ?? [], events: events(), emails: emails.data?.items ?? [], failures: failed.failures ?? []});
    // A span shows when an added service published, also after a redrive.
    const published = (trace?.data?.spans ?? []).filter((it) => it.kind === "PRODUCER").map((it) => it.startedAt);
    await journal.complete(steps(), [order.placedAt, order.updatedAt, ...published].map(Date.parse));
    return {order: checked, failed, steps: steps(), problem: stored.problem ?? emails.problem, payments, emails, user, address, notes, trace};
  }

  const render = ({order, failed, steps, problem, payments, emails, user, address, notes, trace}) => [
    heading(`Order ${shortId(id)}`, {
      back: backToOrders(),
      status: stageBadge(order),
      about: `${money(order.total)} · placed ${absolute(order.placedAt)}`,
      actions: orderActions(order, payments.data?.items[0], address, session),
    }),
    state(order, session, status.latest().paused),
    h("div", {class: "optional"}, failed && lettersCard(failed)),
    h("div", {class: "columns"},
      h("div", {class: "stack"},
        timelineCard({order, steps, problem, uncovered: failed.uncovered}, {session, journal, consumers}),
        card("Items", [receipt(order), facts([
          ["Reference", order.reference && h("code", {class: "prose"}, order.reference)],
          ["Confirmed", order.confirmedAt && absolute(order.confirmedAt)],
          ["Fulfilled", order.fulfilledAt && absolute(order.fulfilledAt)],
          ["Payment method", mono(order.paymentMethod)],
          ["Delivery country", order.deliveryCountry === "ZZ" ? null : order.deliveryCountry],
          ["Language", order.locale],
          ["Order ID", mono(order.id)],
          ["User ID", mono(order.userId)],
        ])]),
        shipmentsCard(order, session), returnsCard(order)),
      h("div", {class: "stack"},
        customerCard(user), addressCard(address, order, {hasCustomer: Boolean(user.data)}), paymentCard(payments, order, steps, session), emailsCard(emails, session), notes && notesCard(notes, order))),
    trace && partCard("Trace", trace, foldedTrace, trace.data && h("a", {href: link(`traces/${trace.data.traceId}`)}, "Open the trace")),
  ];

  return {title: `Order ${shortId(id)}`, load, render, close: stopListening};
}

function state(order, session, pausedServices) {
  const {state: name, tone, why, waits, next} = orderInWords(order);
  const paused = waits ? pausedServices.filter((it) => it === "order-service" || waits.split(/,? /).includes(it)) : [];
  const deadline = order.deadline && (Date.parse(order.deadline) > Date.now()
    ? `The deadline is ${clock(order.deadline)}, ${relative(order.deadline)}.`
    : !paused.includes("order-service") && "The deadline has passed, so the order is about to be cancelled.");
  return h("div", {id: "order-state"}, notice(tone || "info",
    h("strong", null, [why, waits && `Waiting for ${waits}`].filter(Boolean).join(". ") || name),
    paused.map((it) => h("p", null, `An operator has paused ${it}.`)), h("p", null, next, " ", deadline ?? windowInWords(order, session))));
}
