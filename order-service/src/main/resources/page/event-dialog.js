// The dialog that shows one event, with its publisher and its consumers.
import {tryGet} from "./api.js";
import {inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {indented} from "./console/format.js";
import {button, code, facts, notice} from "./console/parts.js";
import {because, isCode, sentence} from "./words.js";

export const publisherOf = (event) => event.source.replace(/^\//, "");

/** Knows the running services that consume each event type. `of` returns null if they are unknown, as they are to customers. */
export function consumerList({isStaff}) {
  let byType = null;
  return {
    async load() {
      if (isStaff) byType = (await tryGet("/page/api/consumers")).data ?? byType;
    },
    of: (type) => byType && (Object.hasOwn(byType, type) ? byType[type] : []),
  };
}

/** Returns the indented `data` of an event, or undefined. It is cut from the text, because parsing would round large numbers. */
export const dataOf = (json) => /^ {2}"data": ([^]*?),?\n(?: {2}"|\})/m.exec(indented(json))?.[1].replaceAll("\n  ", "\n");

/** Returns the `reason` of an event in words, or null if it has no such code. Events of data format 13 give BY_CUSTOMER for staff too. */
export function reasonOf(event) {
  const {reason, byStaff} = event?.data ?? {};
  if (reason === "BY_CUSTOMER" && byStaff) return "Requested by staff, or not approved. See the order.";
  return isCode(reason) ? sentence(because(reason)) : null;
}

function copyable(title, label, text) {
  const block = code(title, text);
  const outcome = h("span", {class: "muted", "aria-live": "polite"});
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      outcome.textContent = "Copied";
    } catch {
      // A browser offers the clipboard only over HTTPS and on localhost.
      getSelection().selectAllChildren(block);
      outcome.textContent = "Selected. Copy it with your browser.";
    }
  }
  return h("div", {class: "copyable"}, block, h("div", {class: "buttons-row"}, button(label, copy), outcome));
}

/** Shows the data of `json`, or else the text `withoutJson`. `more` has further facts. */
export function showEvent({type, publisher, consumers, json, withoutJson, more = [], action}) {
  const data = json && dataOf(json);
  const whole = json && copyable("The event as JSON", "Copy event", indented(json));
  inform(type, h("div", {class: "event"},
    data ? copyable("The event's data", "Copy data", data) : whole || notice("info", withoutJson),
    facts([
      ["Publisher", publisher],
      ["Consumers", consumers && (consumers.join(", ") || "None is running. Any service can subscribe to it.")],
      ...more,
    ]),
    data && h("details", {class: "fold"}, h("summary", null, "The whole event as JSON"), whole),
    action), true);
}
