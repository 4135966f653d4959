// The progress of a bulk redrive, in the dialog that started it and above the lists of dead letters.
import {ask} from "./dialog.js";
import {h} from "./dom.js";
import {number} from "./format.js";
import {button, detail, notice, time} from "./parts.js";

const PROGRESS_MILLIS = 500;
const SHOWN_MILLIS = 86_400_000;
const STATES = {RUNNING: ["info", "Bulk redrive running"], DONE: ["good", "Bulk redrive done"], STOPPED: ["warn", "Bulk redrive stopped"]};

function progressOf({status, matching, sent, handled, outcome, byWhom, updatedAt}, ...more) {
  const [tone, title] = STATES[status];
  return notice(tone,
    h("strong", null, `${number(handled)} of ${number(matching)} handled`),
    h("p", null, title, status !== "DONE" && outcome && `: ${outcome}`),
    status === "RUNNING" && h("progress", {max: matching, value: handled, "aria-label": "Handled messages"}),
    detail([`Started by ${byWhom} · ${number(sent)} sent · last progress `, time(updatedAt)]),
    more);
}

/** Returns the result. A request that fails does not end the redrive, so it is repeated. */
export async function follow(source, started, {progress, stopWith, isOpen}) {
  let redrive = started;
  let problem = null;
  const stop = () => source.stopRedrive(started.id).catch((error) => (problem = `It was not stopped. ${error.message}`));
  stopWith(stop);
  let outdated = null;
  while (redrive.status === "RUNNING" && isOpen()) {
    progress([progressOf(redrive), [problem, outdated].map((it) => it && notice("bad", it))]);
    await new Promise((resolve) => setTimeout(resolve, PROGRESS_MILLIS));
    try {
      redrive = await source.progress(started.id);
      outdated = null;
    } catch (error) {
      outdated = `Out of date. ${error.message}`;
    }
  }
  return progressOf(redrive);
}

const stopButton = (source, {id}) => button("Stop redrive", () => ask({
  title: "Stop this redrive?",
  text: "The messages that it has sent are still handled. The others stay parked.",
  confirm: "Stop redrive",
  dismiss: "Back",
  perform: () => source.stopRedrive(id),
}));

/** Shows the redrives of a list that are running, or that have recently stopped and may have left some of its items. */
export const unfinishedRedrives = (source, {redrives = [], items}, mayChange) => redrives
  .filter((it) => it.status === "RUNNING"
    || (it.status === "STOPPED" && items.length > 0 && Date.now() - Date.parse(it.updatedAt) < SHOWN_MILLIS))
  .map((it) => progressOf(it, mayChange && it.status === "RUNNING" && h("p", null, stopButton(source, it))));
