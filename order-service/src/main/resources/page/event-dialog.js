// The dialog that shows one event, with its publisher and its consumers.
import {tryGet} from "./api.js";
import {inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {indented} from "./console/format.js";
import {code, facts, notice} from "./console/parts.js";

export const REFUSAL_IN_JSON = "BY_CUSTOMER with byStaff also stands for an approval that was refused or timed out.";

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

/** Shows `json`, or else the text `withoutJson`. `more` has further facts. */
export const showEvent = ({type, publisher, consumers, json, withoutJson, more = [], action}) => inform(type, h("div", {class: "event"},
  facts([
    ["Publisher", publisher],
    ["Consumers", consumers && (consumers.join(", ") || "None is running. Any service can subscribe to it.")],
    ...more,
  ]),
  json ? code("The event as JSON", indented(json)) : notice("info", withoutJson),
  action), true);
