// Pauses and resumes a handler or a decider. The source has `pause` and `resume` of source.js.
import {ask, checkbox, reasonField} from "./dialog.js";
import {button, detail, time} from "./parts.js";

export const pauseButton = (source, name) => button("Pause", () => ask({
  title: `Pause ${name}?`,
  text: "All instances stop the handler within five seconds, and keep it paused after a restart. Its messages wait.",
  fields: [reasonField(), checkbox("Only this instance, until it restarts", "here")],
  confirm: "Pause",
  perform: (form) => source.pause(name, "here" in form ? "instance" : "service", form.reason),
}));

export const resumeButton = (source, name, isEverywhere) => button("Resume", () => ask({
  title: `Resume ${name}?`,
  text: `${isEverywhere ? "All instances handle" : "This instance handles"} the waiting messages again within 15 seconds.`,
  confirm: "Resume",
  perform: () => source.resume(name, isEverywhere ? "service" : "instance"),
}), "primary");

/** Returns the pause of all instances, if an overview has one for that name. */
export const pauseOf = ({pauses}, name) => Object.hasOwn(pauses, name) && pauses[name];

export const pausedBy = ({actor, since, reason}) => detail([`Paused in all instances by ${actor}, `, time(since), reason && `: ${reason}`]);

/** A decider is paused only in all instances. The `warning` names a consequence for the application. */
export const deciderButton = (source, overview, warning = "") => (pauseOf(overview, overview.decider)
  ? resumeButton(source, overview.decider, true)
  : button("Pause", () => ask({
    title: `Pause ${overview.decider}?`,
    text: "All instances stop consuming within five seconds, and stay paused after a restart. The service's messages and deadlines wait,"
      + ` and it still answers requests. ${warning}`,
    fields: reasonField(),
    confirm: "Pause",
    perform: ({reason}) => source.pause(overview.decider, "service", reason),
  })));
