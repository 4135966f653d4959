// The card that leads through the guided tour. The tour's state survives a reload.
import {api} from "./api.js";
import {h} from "./console/dom.js";
import {icon} from "./console/icons.js";
import {refresh} from "./console/live.js";
import {button, card, notice} from "./console/parts.js";
import {link} from "./console/shell.js";
import {STEPS, tidyUp} from "./tour-steps.js";

const KEY = "warren.guided-tour";
const NOT_STARTED = {step: -1};

export function guidedTour() {
  let state = JSON.parse(localStorage.getItem(KEY)) ?? NOT_STARTED;
  let checks = [];
  let isChecking = false;
  let isActing = false;
  let failure = null;
  const isDone = () => checks.length > 0 && checks.every((it) => it.holds);

  function save(next) {
    state = next;
    localStorage.setItem(KEY, JSON.stringify(state));
    checks = [];
    failure = null;
  }

  function go(step) {
    save({...state, step});
    refresh();
    document.getElementById("tour").focus();
  }

  async function attempt(action) {
    const before = state;
    isActing = true;
    refresh();
    try {
      const next = await action();
      // The user may have left the tour meanwhile.
      if (state === before || next === NOT_STARTED) save(next);
    } catch (problem) {
      failure = problem.message;
    }
    isActing = false;
    refresh();
  }

  const leave = () => attempt(() => tidyUp(api, state).then(() => NOT_STARTED));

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
    h("div", {class: "buttons-row"}, button("Start the tour", () => go(0))),
  ];

  function stepContent({title, text, look, act}) {
    const isLast = state.step === STEPS.length - 1;
    const action = (label, onclick, isEnabled) =>
      h("button", {type: "button", "data-key": label, class: isEnabled && "primary", disabled: !isEnabled, onclick}, label);
    return [
      h("progress", {max: STEPS.length, value: state.step + 1, "aria-label": "Progress of the tour"}),
      h("h3", null, `${state.step + 1} of ${STEPS.length}: ${title}`),
      h("p", {class: "muted"}, text, look && [" See ", h("a", {href: link(look.path)}, look.label), "."]),
      h("div", {role: "status"}, h("ul", {class: "checks"}, checks.map(({text: result, holds}) =>
        h("li", {class: holds && "good"}, icon(holds ? "check" : "clock"), h("span", {class: "hidden"}, holds ? "Done: " : "Not yet: "), result)))),
      failure && notice("bad", failure),
      h("div", {class: "buttons-row"},
        act && !isDone()
          ? action(act.label, () => attempt(async () => ({...state, ...await act.run(api, state)})), !isActing)
          : action(isLast ? "End the tour" : "Next step", isLast ? leave : () => go(state.step + 1), isDone())),
    ];
  }

  return {
    check,
    isRunning: () => state.step >= 0,
    card: () => card("Guided tour",
      h("div", {id: "tour", class: "tour", tabindex: -1}, STEPS[state.step] ? stepContent(STEPS[state.step]) : introduction()),
      state.step >= 0 && button("Leave the tour", leave)),
  };
}
