// One dead letter with its stack trace, message and history.
import {letterActions, restoreButton, revertButton} from "./dead-letter-actions.js";
import {h} from "./dom.js";
import {brief, doneBy, indented, number, words} from "./format.js";
import {messageCards} from "./message.js";
import {badge, card, code, facts, heading, mono, notice, time, timeline} from "./parts.js";

const TONES = {PARKED: "bad", REDRIVEN: "info", HANDLED: "good"};
const LIBRARY_FRAME = /^\s+(at (java\.|jdk\.|sun\.|dev\.warren\.|org\.springframework\.|io\.micronaut\.)|\.\.\. )/;

export const statusBadge = (status) => badge(words(status), TONES[status]);

export const deadLetterView = (source, {parameters, href, link, mayChange, correlation = mono}) => ({
  title: "Dead letter",
  load: () => source.find(parameters.id),
  render: (letter) => [
    heading(letter.type ?? "Message without a type", {
      back: {label: parameters.group ? "Same cause" : "Dead letters", href: href({group: parameters.group})},
      status: statusBadge(letter.status),
      actions: mayChange && (letter.status === "PARKED" ? letterActions(source, letter)
        : letter.status === "DISCARDED" && restoreButton(source, letter)),
    }),
    letter.status === "HANDLED" ? notice("good", "The message was redriven and handled.") : notice("bad", brief(letter.reason)),
    h("div", {class: "columns"},
      h("div", {class: "stack"},
        letter.stackTrace && card("Stack trace", code("Stack trace", frames(letter.stackTrace))),
        messageCards(letter),
        letter.original && card("Original message", [
          code("Original body", letter.original.body == null ? letter.original.bodyBase64 : indented(letter.original.body)),
          facts([["Type", letter.original.type], ["Message id", mono(letter.original.messageId)]]),
        ], mayChange && letter.status === "PARKED" && revertButton(source, letter))),
      h("div", {class: "stack"},
        card("Details", facts([
          ["Subject", letter.subject && h("a", {href: link("search", {q: letter.subject})}, letter.subject)],
          ["Handler", letter.handler],
          ["Attempts", number(letter.attempts)],
          ["First failure", time(letter.firstFailedAt)],
          ["Last failure", time(letter.lastFailedAt)],
          ["Message id", mono(letter.messageId)],
          ["Correlation id", letter.correlationId && correlation(letter.correlationId)],
          ["Dead letter id", mono(letter.id)],
        ])),
        card("History", timeline(history(letter))))),
  ],
});

/** Dims the frames of libraries, so that the application's own stand out. */
const frames = (trace) =>
  trace.split("\n").map((line) => h("span", {class: LIBRARY_FRAME.test(line) && "muted"}, line + "\n"));

function history({failures, auditLog, lastFailedAt, reason}) {
  const attempts = failures.map((failure) => {
    const [, at, text] = failure.match(/^(\S*) ?(.*)$/s);
    return Number.isNaN(Date.parse(at)) ? {text: failure} : {at, text};
  });
  return [
    ...(attempts.length ? attempts : [{at: lastFailedAt, text: reason}]).map((it) => ({at: it.at, text: brief(it.text), title: "Failed", tone: "bad"})),
    ...auditLog.map(({at, action, actor, note}) => ({at, title: doneBy(action, actor), text: note})),
  ].sort((a, b) => Date.parse(a.at ?? 0) - Date.parse(b.at ?? 0));
}
