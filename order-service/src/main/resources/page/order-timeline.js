// The card of an order's timeline.
import {h} from "./console/dom.js";
import {absolute, brief, duration, relative} from "./console/format.js";
import {card, detail, notice} from "./console/parts.js";
import {showEvent} from "./event-dialog.js";
import {cancelledBecause} from "./order-words.js";
import {clock, money, sentence} from "./words.js";

/** Beyond this, the time since the first step says less than the time of day. */
const ELAPSED_MILLIS = 60_000;

const LATE_MILLIS = 2000;

/** @param problem why the steps of order-service or the emails are missing, if they are */
export function timelineCard({order, steps, problem, uncovered}, {session, journal, consumers}) {
  function step(it, index) {
    const elapsed = it.at - steps[0].at;
    const open = () => showEvent({
      type: it.type || it.title, publisher: it.service, consumers: it.type ? consumers.of(it.type) : null, json: it.json, withoutJson: journal.whyNoJson(it),
      more: [["Time", absolute(it.at)]],
    });
    return h("li", {"data-key": it.key, class: it.failures.length ? (it.failures.some((one) => one.isParked) ? "bad" : "warn") : it.tone},
      h("div", null,
        h("button", {type: "button", onclick: open}, it.title),
        detail([about(it, order), session.isStaff && it.service, session.isStaff && it.type !== it.title && it.type].filter(Boolean).join(" · "))),
      h("time", {datetime: new Date(it.at).toISOString(), title: absolute(it.at)},
        index === 0 || elapsed > ELAPSED_MILLIS ? clock(it.at) : `+${duration(elapsed)}`),
      it.failures.map(failure));
  }

  const {problem: unreadable, isPartial} = journal.state();
  const warning = problem ? `Some steps may be missing. ${problem.message}` : (unreadable ? `The events of added services may be missing. ${unreadable.message}`
    : isPartial && "The journal has too many events from that time, so the events of added services may be missing.");
  return h("div", {id: "order-timeline"}, card("Timeline", [
    warning && h("div", {class: "padded"}, notice("warn", warning)),
    h("ol", {class: "timeline"}, steps.map(step)),
    h("p", {class: "legend"}, "Select a step to see its event.",
      session.isStaff && " An added service's events appear if they came within seconds of another step.",
      session.isStaff && !session.isOperator && " Only operators see retries and dead letters.",
      uncovered?.length > 0 && ` Failures and spans of ${uncovered.join(", ")} are not shown. Run ./warren dead-letters list.`),
  ]));
}

function about({type, event, email, at, handledAt}, order) {
  if (email) return sentence(email.template.replaceAll("-", " "));
  return [
    /^payment\.refund-/.test(type) && typeof event?.data?.amount?.amount === "string" && money(event.data.amount),
    // It also follows a cancellation if earlier refunds have left nothing to refund.
    type.startsWith("payment.refunded.") && "Nothing of the payment is left",
    /^order\.(free-)?cancelled\./.test(type) && order.reason && sentence(cancelledBecause(order)),
    handledAt - at > LATE_MILLIS && `Handled ${duration(handledAt - at)} later`,
  ].filter(Boolean).join(" · ");
}

const failure = ({isParked, service, reason, time, href}) => h("div", {class: "failure"}, notice(isParked ? "bad" : "warn",
  h("strong", null, isParked ? `Parked in ${service}` : `${service} retries it ${relative(time)}`),
  h("p", {class: "cause"}, brief(reason.replace(/^Attempt \d+ in .+? has failed: /, ""))),
  h("a", {href}, isParked ? "Repair it" : "Open the retry")));
