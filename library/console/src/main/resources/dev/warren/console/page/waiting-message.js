// One message in the outbox, or one held event, with the reason why it waits.
import {ask} from "./dialog.js";
import {h} from "./dom.js";
import {absolute} from "./format.js";
import {messageCards} from "./message.js";
import {badge, button, card, detail, facts, heading, mono, notice, time} from "./parts.js";

export const KINDS = {
  DELAYED: {label: "Delayed", status: "Delayed", time: "Due", none: "An event that was scheduled with publishAt waits here until it is due."},
  RECURRING: {label: "Recurring", status: "Recurring", time: "Due", none: "The next occurrence of each recurring event appears here."},
  RETRY: {label: "Retries", status: "Retry", tone: "warn", time: "Due", none: "A message waits here for its next attempt."},
  HELD: {label: "Held", status: "Held", tone: "warn", time: "Held since", none: "An ordered event is held until the earlier events about its subject are handled."},
  UNSENT: {label: "Unsent", status: "Unsent", tone: "warn", time: "Due", none: "An event is unsent from its commit until the broker confirms it."},
};

export const messageLink = ({id, type, messageId}, kind, link) =>
  [h("a", {href: link("events", {kind, id})}, type ?? "no type"), detail(mono(messageId ?? id))];

const cancelButton = (source, {id, type, subject}, due, done = () => {}) => button("Cancel event", () => ask({
  title: "Cancel this event?",
  text: `${type}${subject ? ` about ${subject}` : ""} is due at ${absolute(due)}. It will never be published.`,
  confirm: "Cancel event",
  dismiss: "Keep it",
  danger: true,
  perform: () => source.cancel(id).then(done),
}));

const sendButton = (source, {id, type, subject}, due, done = () => {}) => button("Send now", () => ask({
  title: "Send this event now?",
  text: `${type}${subject ? ` about ${subject}` : ""} is due at ${absolute(due)}. It is published now instead.`,
  confirm: "Send now",
  perform: () => source.send(id).then(done),
}));

const retryButton = (source, {id, type, subject}, due, done = () => {}) => button("Retry now", () => ask({
  title: "Start this retry now?",
  text: `${type ?? "The message"}${subject ? ` about ${subject}` : ""} is due at ${absolute(due)}. If it fails again, that counts as an attempt.`,
  confirm: "Retry now",
  perform: () => source.retry(id).then(done),
}));

/** The buttons for each kind of message in the outbox that has some. */
export const BUTTONS = {DELAYED: (...message) => [cancelButton(...message), sendButton(...message)], RETRY: retryButton};

export const skipButton = (source, {waitsFor, subject}) => button("Skip event", () => ask({
  title: `Stop waiting for the previous event${subject ? ` about ${subject}` : ""}?`,
  text: "The events behind it are released. It is not handled if it arrives later, and if it is a dead letter, a redrive is refused.",
  confirm: "Skip event",
  danger: true,
  perform: () => source.skip(waitsFor),
}));

export const waitingMessageView = (source, {parameters: {id, kind}, href, link, mayChange}) => ({
  title: "Waiting message",
  load: () => source.find(id, kind === "HELD"),
  render: (it) => [
    heading(it.type ?? "Message without a type", {
      back: {label: "Waiting events", href: href({kind: it.kind})},
      status: badge(KINDS[it.kind].status, KINDS[it.kind].tone),
      actions: mayChange && BUTTONS[it.kind]?.(source, it, it.time, () => void (location.href = href({kind: it.kind}))),
    }),
    notice("info", it.why),
    h("div", {class: "columns"},
      h("div", {class: "stack"}, messageCards(it)),
      card("Details", facts([
        ["Subject", it.subject && h("a", {href: link("search", {q: it.subject})}, it.subject)],
        [KINDS[it.kind].time, [time(it.time), detail(absolute(it.time))]],
        ["Waits for", it.waitsFor && h("a", {href: link("search", {q: it.waitsFor})}, mono(it.waitsFor))],
        ["Message id", it.messageId && mono(it.messageId)],
      ]))),
  ],
});
