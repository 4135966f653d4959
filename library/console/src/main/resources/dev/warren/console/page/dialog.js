import {h, patch} from "./dom.js";
import {refresh} from "./live.js";
import {button, notice} from "./parts.js";

/**
 * Asks for confirmation and then performs an action. A refusal is shown in the dialog, which stays open.
 * `perform` receives the form's values. If it returns content, the dialog shows it as the result.
 * Closing the dialog does not cancel an action that has begun, so `perform` passes a way to stop it to `stopWith`.
 */
export function ask({title, text, fields, confirm, dismiss = "Cancel", danger, wide, perform}) {
  const outcome = h("div", {role: "status"});
  const submit = h("button", {class: danger ? "danger solid" : "primary"}, confirm);
  const close = () => dialog.close();
  const cancel = button(dismiss, close);
  const offer = (textContent, onclick = close) => Object.assign(cancel, {textContent, onclick});
  const inputs = h("div", {class: "fields"}, text && h("p", {class: "muted"}, text), fields);
  const form = h("form", {onsubmit}, h("h2", {id: "dialog-title"}, title), inputs, outcome,
    h("div", {class: "actions"}, cancel, submit));
  const dialog = open(form, wide);

  async function onsubmit(event) {
    event.preventDefault();
    submit.disabled = true;
    const progress = (content) => patch(outcome, content);
    progress(h("p", {class: "muted"}, "Working…"));
    offer("Hide");
    const stopWith = (stop) => offer("Stop", stop);
    try {
      const result = await perform(Object.fromEntries(new FormData(form)), {progress, stopWith, isOpen: () => dialog.open});
      if (!(result instanceof Node)) return dialog.close();
      progress(result);
      inputs.remove();
      submit.remove();
      offer("Close").focus();
    } catch (error) {
      progress(notice("bad", error.message));
      offer(dismiss);
    } finally {
      submit.disabled = false;
      refresh();
    }
  }
}

/** Counts what a bulk action will affect, and then asks. `question` receives the selection {count, token}. */
export async function askAbout(counting, question) {
  const {selection, error} = await counting.then((it) => ({selection: it}), (it) => ({error: it}));
  // A double click counts twice.
  if (document.querySelector("dialog[open]")) return;
  if (error) inform("The items cannot be counted", notice("bad", error.message));
  else if (selection.count > 0) ask(question(selection));
  else inform("Nothing is left", h("p", null, "The action has nothing to apply to."));
}

/** Shows content in a dialog that only has to be closed. */
export function inform(title, content, wide) {
  open(h("form", {method: "dialog"}, h("h2", {id: "dialog-title"}, title), content,
    h("div", {class: "actions"}, h("button", null, "Close"))), wide);
}

function open(form, wide) {
  const dialog = h("dialog", {class: wide && "wide", "aria-labelledby": "dialog-title", onclose: () => dialog.remove()}, form);
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export const field = (label, name, attributes) =>
  h("label", null, label, h("input", {name, autocomplete: "off", ...attributes}));

export const reasonField = () => field("Reason, for the audit log", "reason", {required: true, maxlength: 1000});

export const textArea = (label, name, text, rows) =>
  h("label", null, label, h("textarea", {name, rows, spellcheck: "false"}, text));

export const checkbox = (label, name, checked = false) =>
  h("label", {class: "choice"}, h("input", {type: "checkbox", name, checked}), label);
