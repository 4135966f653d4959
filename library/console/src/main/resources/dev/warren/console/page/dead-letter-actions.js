// The buttons and dialogs that forecast, redrive, edit, discard and restore dead letters.
import {ask, askAbout, checkbox, field, reasonField, textArea} from "./dialog.js";
import {h} from "./dom.js";
import {brief, indented, number, plural} from "./format.js";
import {button, forecastWarning, notice} from "./parts.js";
import {follow} from "./redrive.js";

const MOST_FORECAST = 1000;

const force = () => checkbox("Include messages older than the inbox's retention period, which may be handled twice", "force");

export const letterActions = (source, letter) => [
  button("Discard", () => ask({
    title: "Discard this message?",
    text: "It is not handled unless you restore it. Ordered events that wait for it are released.",
    fields: reasonField(),
    confirm: "Discard",
    danger: true,
    perform: ({reason}) => source.discard(letter.id, reason),
  }), "danger"),
  button("Edit", () => edit(source, letter)),
  button("Forecast", () => ask({
    title: "Forecast a redrive",
    text: forecastWarning("this message"),
    fields: force(),
    confirm: "Run forecast",
    perform: async (form) => forecast(await source.forecast(letter.id, "force" in form)),
  })),
  button("Redrive", () => ask({
    title: "Redrive this message?",
    text: "It goes back to its handler. If it fails again, it is parked again.",
    fields: force(),
    confirm: "Redrive",
    perform: (form) => source.redrive(letter.id, "force" in form),
  }), "primary"),
];

export const restoreButton = (source, letter) => button("Restore", () => ask({
  title: "Restore this message?",
  text: "It is parked again, so that you can redrive it. If it is ordered, later events may already have been handled.",
  confirm: "Restore",
  perform: () => source.restore(letter.id),
}));

export const revertButton = (source, letter) => button("Revert", () => ask({
  title: "Revert to the original message?",
  text: "All edits are undone. The message stays parked.",
  confirm: "Revert",
  perform: () => source.revert(letter.id),
}));

export const groupActions = (source, group) => [
  button("Discard", () => askAbout(source.selection(group), ({count, token}) => ({
    title: `Discard ${plural(count, "message")}?`,
    text: "They are not handled unless you restore them one by one. Messages that fail from now on are not included.",
    fields: reasonField(),
    confirm: "Discard",
    danger: true,
    perform: async ({reason}) =>
      notice("good", `Discarded ${plural((await source.discardGroup(group, reason, token)).discarded, "message")}.`),
  })), "danger"),
  button("Forecast", () => askAbout(source.selection(group), ({count}) => ({
    title: "Forecast a redrive",
    text: forecastWarning(count === 1 ? "this message"
      : count > MOST_FORECAST ? `each of the oldest ${number(MOST_FORECAST)} messages` : `all ${number(count)} messages`),
    fields: force(),
    confirm: "Run forecast",
    perform: async (form) => forecast(await source.forecastGroup(group, "force" in form)),
  }))),
  button("Redrive all", () => askAbout(source.selection(group), ({count, token}) => ({
    title: `Redrive ${plural(count, "message")}?`,
    text: "One is sent first, then ten, then the rest. Until you stop it, the redrive continues, also if you leave this page.",
    fields: force(),
    confirm: "Redrive all",
    perform: async (form, dialog) => follow(source, await source.redriveGroup(group, "force" in form, token), dialog),
  })), "primary"),
];

const forecast = ({matching, handled, failing, skipped}) => notice(handled === matching ? "good" : "warn",
  h("strong", null, `${number(handled)} of ${number(matching)} would be handled`),
  h("ul", null,
    Object.entries(failing).map(([reason, count]) => h("li", null, `${number(count)} would fail again: ${brief(reason)}`)),
    skipped > 0 && h("li", null, `${number(skipped)} not tried, because the handler is non-transactional or the event was never published`)));

function edit(source, letter) {
  const isShownWhole = letter.body != null && !letter.truncated;
  // A text area reports line breaks as \n, whatever the body had.
  const before = {
    type: letter.type ?? "",
    messageId: letter.messageId,
    body: isShownWhole ? indented(letter.body).replace(/\r\n?/g, "\n") : "",
  };
  const changed = (form, name) => (form[name] === before[name] ? undefined : form[name]);
  ask({
    title: "Edit the message",
    text: "The message stays parked until you redrive it. The original is kept.",
    wide: true,
    fields: [
      field("Type", "type", {value: before.type}),
      field("Message id", "messageId", {value: before.messageId, required: true}),
      textArea(isShownWhole ? "Body" : "Complete new body; leave it empty to keep the current one", "body", before.body, 10),
      textArea("Headers to change, one name=value per line; a name alone removes the header", "headers", "", 2),
    ],
    confirm: "Save",
    perform: (form) => source.edit(letter.id, {
      version: letter.version,
      type: changed(form, "type"),
      messageId: changed(form, "messageId"),
      body: changed(form, "body"),
      headers: Object.fromEntries(form.headers.split("\n").filter((line) => line.trim()).map((line) => {
        const [, name, value = null] = line.match(/^([^=]*)(?:=(.*))?$/s);
        return [name.trim(), value];
      })),
    }),
  });
}
