// The card of an order's timeline.
import {h} from "./console/dom.js";
import {absolute, brief, duration, relative} from "./console/format.js";
import {card, detail, notice} from "./console/parts.js";
import {reasonOf, showEvent} from "./event-dialog.js";
import {cancelledBecause, isApproversAnswer, isCancellation, orderInWords} from "./order-words.js";
import {clock, money, sentence} from "./words.js";

/** Beyond this, the time since the first step says less than the time of day. */
const ELAPSED_MILLIS = 60_000;

const LATE_MILLIS = 2000;

/** @param problem why the steps of order-service or the emails are missing, if they are */
export function timelineCard({order, steps, problem, uncovered}, {session, journal, consumers}) {
  const awaited = order.waitingFor === "approval" && steps.findLast((it) => it.type.startsWith("order.approval-requested."));

  function step(it, index) {
    const elapsed = it.at - steps[0].at;
    const open = () => showEvent({
      type: it.type || it.title, publisher: it.service, consumers: it.type ? consumers.of(it.type) : null, json: it.json,
      withoutJson: journal.whyNoJson(it),
      more: [["Time", absolute(it.at)], ["Reason", reason(it, order)]],
    });
    return h("li", {"data-key": it.key, class: it.failures.length ? (it.failures.some((one) => one.isParked) ? "bad" : "warn") : it.tone},
      h("div", null,
        h("button", {type: "button", onclick: open}, it.title),
        detail([
          it === awaited && `Waiting for ${orderInWords(order).waits}`, about(it, order),
          session.isStaff && it.service !== it.event?.data?.approver && it.service, session.isStaff && it.type !== it.title && it.type,
        ].filter(Boolean).join(" · "))),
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

const reason = ({type, event}, order) => (isCancellation(type) && order.reason ? sentence(cancelledBecause(order)) : reasonOf(event));

function about({type, event, email, at, handledAt, author}, order) {
  if (email) return sentence(email.template.replaceAll("-", " "));
  return [
    /^payment\.refund-/.test(type) && typeof event?.data?.amount?.amount === "string" && money(event.data.amount),
    // It also follows a cancellation if earlier refunds have left nothing to refund.
    type.startsWith("payment.refunded.") && "Nothing of the payment is left",
    ...isApproversAnswer(type) ? answer(type, event?.data ?? {}, order) : [],
    isCancellation(type) && order.reason && sentence(cancelledBecause(order)),
    author && !isCancellation(type) && `By ${author}`,
    handledAt - at > LATE_MILLIS && `Handled ${duration(handledAt - at)} later`,
  ].filter(Boolean).join(" · ");
}

/** The saga ignores a refusal that comes late, or from an approver that is not listed. */
function answer(type, {approver, code}, {status, refusalCode, approvers}) {
  const isCause = refusalCode && refusalCode !== "timeout" && (!approver || !approvers || approvers.includes(approver));
  const isIgnored = type.startsWith("order-approval.refused.") && status !== "PLACED" && !isCause;
  return [...[approver, code].filter((it) => typeof it === "string"), isIgnored && "No effect on the order"];
}

const failure = ({isParked, service, reason, time, href}) => h("div", {class: "failure"}, notice(isParked ? "bad" : "warn",
  h("strong", null, isParked ? `Parked in ${service}` : `${service} retries it ${relative(time)}`),
  h("p", {class: "cause"}, brief(reason.replace(/^Attempt \d+ in .+? has failed: /, ""))),
  href ? h("a", {href}, isParked ? "Repair it" : "Open the retry") : isParked && "Repair it with ./warren dead-letters."));
