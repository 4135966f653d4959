// Merges what the services, the journal and the consoles know about an order into the steps of its timeline.
import {eventInWords} from "./order-words.js";

const EMAILS = {
  SENT: {type: "notification.sent.v1", title: "Email sent", tone: "good"},
  FAILED: {type: "notification.failed.v1", title: "Email failed", tone: "bad"},
  SENDING: {title: "Sending an email", tone: "info"},
  WAITING_FOR_ADDRESS: {title: "Email waits for an address", tone: "warn"},
  SKIPPED: {title: "Email skipped", tone: ""},
};

const OUTCOMES = ["order-confirmed", "order-cancelled"];

/** An event that seems this much older than the one handled before it is taken for a difference between clocks. */
const CLOCK_MILLIS = 1000;

const REFUNDED = /^payment\.(refunded|refund-succeeded)\./;

/**
 * Returns the steps, the oldest first. A step is {key, type, title, tone, service, at, failures}, with `event` and `json`
 * if the journal or the feed had it, and with `email` if it is about one. An email that has led to no event has no type.
 *
 * @param stored order-service's own timeline
 * @param events a list of {event, json}
 * @param failures each has a `messageId`, a `type` and a `time`
 */
export function orderSteps({stored, events, emails, failures}) {
  const steps = new Map();
  const add = (key, type, at) => steps.get(key) ?? steps.set(key, {key, type, at, failures: [], ...eventInWords(type)}).get(key);
  let latest = 0;
  for (const {id, type, happenedAt, handledAt, author} of stored) {
    const time = Date.parse(happenedAt ?? handledAt);
    Object.assign(add(id, type, latest - time > CLOCK_MILLIS ? time : Math.max(latest, time)), {handledAt: Date.parse(handledAt), author});
    latest = Math.max(latest, time);
  }
  for (const {event, json} of events) {
    Object.assign(add(event.id, event.type, Date.parse(event.time) || latest), {event, json, service: event.source.replace(/^\//, "")});
  }
  const timeOf = (email) => Date.parse(email.sentAt ?? email.updatedAt);
  // Only the first email about the order's outcome is published as an event.
  const [announced] = emails.filter((it) => OUTCOMES.includes(it.template) && EMAILS[it.status]?.type).sort((a, b) => timeOf(a) - timeOf(b));
  const hasEmailEvent = events.some(({event}) => event.type.startsWith("notification."));
  for (const email of emails) {
    const {type, title = email.status, tone} = EMAILS[email.status] ?? {};
    const published = [...steps.values()].find((it) => it.event?.data?.notificationId === email.id && it.title === title);
    const step = published ?? add(email.id, email === announced && !hasEmailEvent ? type : "", timeOf(email));
    const isRecorded = email.channel === "record" && email.status === "SENT";
    Object.assign(step, {email, title: isRecorded ? "Email recorded" : title, tone, service: "notification-service"});
  }
  for (const failure of failures) {
    add(failure.messageId, failure.type ?? "Message without a type", Math.min(Date.parse(failure.time), Date.now())).failures.push(failure);
  }
  return [...steps.values()].sort((a, b) => a.at - b.at);
}

/** Returns the step that completed a refund. Without the events' JSON, refunds and steps are paired in order. */
export function stepOfRefund(refund, refunds, steps) {
  const completed = steps.filter((it) => REFUNDED.test(it.type));
  const named = steps.find((it) => refund.reference && it.event?.data?.providerReference === refund.reference);
  const succeeded = refunds.filter((it) => it.status === "SUCCEEDED");
  return named ?? (succeeded.length <= completed.length ? completed[succeeded.indexOf(refund)] : undefined);
}
