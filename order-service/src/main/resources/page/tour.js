// The card that leads through the guided tour. The tour's state survives a reload.
import {api} from "./api.js";
import {h} from "./console/dom.js";
import {icon} from "./console/icons.js";
import {refresh} from "./console/live.js";
import {button, card, notice} from "./console/parts.js";
import {link} from "./console/shell.js";
import {randomKey} from "./keys.js";
import {STEPS, tidyUp} from "./tour-steps.js";

const KEY = "warren.guided-tour";
const NOT_STARTED = {step: -1};

/** Leaving waits this long for a running action, so that its effects are undone too. */
const ACTION_MILLIS = 5000;

export function guidedTour() {
  let state = JSON.parse(localStorage.getItem(KEY)) ?? NOT_STARTED;
  let checks = [];
  let isChecking = false;
  let action = null;
  let isLeaving = false;
  let failure = null;
  const isDone = () => checks.length > 0 && checks.every((it) => it.holds || it.isSkipped);

  function save(next) {
    state = next;
    localStorage.setItem(KEY, JSON.stringify(state));
    checks = [];
    failure = null;
  }

  /** A button stays on the page until the next update, so it can be selected again after its step has ended. */
  function advance(from) {
    if (state.step !== from) return;
    save({...state, step: from + 1});
    refresh();
    document.getElementById("tour").focus();
  }

  function perform(act) {
    if (action || isLeaving) return;
    // The idempotency keys of a step's requests are made from this one, so repeating the step places no further orders.
    if (!state.key) save({...state, key: randomKey()});
    const before = state;
    action = act.run(api, state)
      .then((result) => state === before && save({...state, ...result}), (problem) => (failure = problem.message))
      .then(() => check())
      .finally(() => {
        action = null;
        refresh();
      });
    refresh();
  }

  async function leave() {
    if (isLeaving) return;
    isLeaving = true;
    refresh();
    await Promise.race([action, new Promise((resolve) => setTimeout(resolve, ACTION_MILLIS))]);
    const left = await tidyUp(api, state);
    save(NOT_STARTED);
    failure = left.length > 0 && `The tour has ended, but could not undo everything. ${left.join(" ")}`;
    isLeaving = false;
    refresh();
  }

  /** A step that is done is not checked again, so that its result stays readable. */
  async function check() {
    const checked = state;
    if (!STEPS[state.step] || isDone() || isChecking) return;
    isChecking = true;
    const result = await STEPS[state.step].seen(api, state).catch((problem) => [{text: problem.message, holds: false}]);
    isChecking = false;
    if (state !== checked) return;
    checks = result;
    if (isDone()) refresh();
  }

  const introduction = () => [
    h("p", {class: "muted"}, "Cause an outage and malformed messages, and watch the system recover. Use a test system."),
    failure && notice("warn", failure),
    h("div", {class: "buttons-row"}, button("Start the tour", () => advance(NOT_STARTED.step))),
  ];

  function stepContent({title, text, look, act}) {
    const {step} = state;
    const isLast = step === STEPS.length - 1;
    const control = (label, onclick, isEnabled) =>
      h("button", {type: "button", "data-key": label, class: isEnabled && "primary", disabled: !isEnabled, onclick}, label);
    return [
      h("progress", {max: STEPS.length, value: state.step + 1, "aria-label": "Progress of the tour"}),
      h("h3", null, `${state.step + 1} of ${STEPS.length}: ${title}`),
      h("p", {class: "muted"}, text, look && [" See ", h("a", {href: link(look.path)}, look.label), "."]),
      h("div", {role: "status"}, h("ul", {class: "checks"}, checks.map(({text: result, holds, isSkipped}) =>
        h("li", {class: holds && "good"}, icon(holds ? "check" : isSkipped ? "alert" : "clock"),
          h("span", {class: "hidden"}, holds ? "Done: " : isSkipped ? "Skipped: " : "Not yet: "), result)))),
      failure && notice("bad", failure),
      h("div", {class: "buttons-row"},
        act && !isDone()
          ? control(act.label, () => perform(act), !action && !isLeaving)
          : control(isLast ? "End the tour" : "Next step", isLast ? leave : () => advance(step), isDone() && !action && !isLeaving)),
    ];
  }

  return {
    check,
    card: () => card("Guided tour",
      h("div", {id: "tour", class: "tour", tabindex: -1}, STEPS[state.step] ? stepContent(STEPS[state.step]) : introduction()),
      state.step >= 0 && button("Leave the tour", leave)),
  };
}
