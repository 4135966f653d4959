// The buttons that repair all instances that are parked in one step.
import {askAbout, reasonField} from "./dialog.js";
import {h} from "./dom.js";
import {brief, number, plural} from "./format.js";
import {button, notice} from "./parts.js";

const ACTIONS = {
  cancel: {label: "Cancel all", verb: "Cancel", kind: "danger", text: "The steps that may have taken effect are compensated."},
  "mark-compensated": {label: "Mark all compensated", verb: "Mark as compensated", text: "Do this only if the step was undone by other means."},
  skip: {label: "Skip all", verb: "Skip the step of", text: "Do this only if the step was done by other means, or is not needed."},
  retry: {label: "Retry all", verb: "Retry", kind: "primary", text: "The step, its compensation or the function that threw runs again now."},
};

const APPLIES = {
  cancel: (it) => it.mayCancel,
  "mark-compensated": (it) => it.steps.some((step) => step.mayMarkCompensated),
  skip: (it) => it.steps.some((step) => step.maySkip),
  retry: (it) => it.steps.some((step) => step.mayRetry),
};

/** Offers the actions that can work for one of the listed instances. The group is {saga, step, compensating}. */
export const parkedActions = (source, group, instances) => Object.entries(ACTIONS)
  .filter(([action]) => instances.some((it) => it.actions && APPLIES[action](it.actions)))
  .map(([action, {label, verb, kind, text}]) => button(label, () => askAbout(source.selection(group), ({count, token, causes}) => ({
    title: `${verb} ${plural(count, "instance")}?`,
    text,
    fields: [whyParked(count, Object.entries(causes)), action !== "retry" && reasonField()],
    confirm: label,
    dismiss: "Back",
    danger: kind === "danger",
    perform: async ({reason}) => result(await source.repairGroup(action, {...group, reason, selection: token})),
  })), kind));

const MOST_CAUSES = 5;

function whyParked(count, causes) {
  const examined = causes.reduce((sum, [, instances]) => sum + instances, 0);
  return examined > 0 && notice("warn",
    h("strong", null, examined < count ? `Why a sample of ${number(examined)} is parked` : "Why they are parked"),
    h("ul", null,
      causes.toSorted((a, b) => b[1] - a[1]).slice(0, MOST_CAUSES).map(([cause, instances]) => h("li", null, `${number(instances)} × ${brief(cause)}`)),
      causes.length > MOST_CAUSES && h("li", null, plural(causes.length - MOST_CAUSES, "other cause"))));
}

const result = ({matching, repaired, refused}) => notice(repaired === matching ? "good" : "warn",
  h("strong", null, `Applied to ${number(repaired)} of ${plural(matching, "instance")}`),
  h("ul", null, Object.entries(refused).map(([reason, count]) => h("li", null, `${number(count)} refused: ${reason}`))));
