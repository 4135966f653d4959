import {h, patch} from "./dom.js";
import {refresh} from "./live.js";
import {button, notice} from "./parts.js";

/**
 * Asks for confirmation and then performs an action. A refusal is shown in the dialog, which stays open.
 * `perform` receives the form's values. If it returns content, the dialog shows it as the result.
 */
export function ask({title, text, fields, confirm, danger, wide, perform}) {
  const outcome = h("div", {role: "status"});
  const submit = h("button", {class: danger ? "danger solid" : "primary"}, confirm);
  const cancel = button("Cancel", () => dialog.close());
  const inputs = h("div", {class: "fields"}, text && h("p", {class: "muted"}, text), fields);
  const form = h("form", {onsubmit}, h("h2", {id: "dialog-title"}, title), inputs, outcome,
    h("div", {class: "actions"}, cancel, submit));
  const dialog = h("dialog", {class: wide && "wide", "aria-labelledby": "dialog-title", onclose: () => dialog.remove()}, form);

  async function onsubmit(event) {
    event.preventDefault();
    submit.disabled = true;
    const progress = (content) => patch(outcome, content);
    progress(h("p", {class: "muted"}, "Working…"));
    try {
      const result = await perform(Object.fromEntries(new FormData(form)), {progress, isOpen: () => dialog.open});
      if (!(result instanceof Node)) return dialog.close();
      progress(result);
      inputs.remove();
      submit.remove();
      cancel.textContent = "Close";
      cancel.focus();
    } catch (error) {
      progress(notice("bad", error.message));
    } finally {
      submit.disabled = false;
      refresh();
    }
  }

  document.body.append(dialog);
  dialog.showModal();
}

export const field = (label, name, attributes) =>
  h("label", null, label, h("input", {name, autocomplete: "off", ...attributes}));

export const reasonField = () => field("Reason, for the audit log", "reason", {required: true, maxlength: 1000});

export const textArea = (label, name, text, rows) =>
  h("label", null, label, h("textarea", {name, rows, spellcheck: "false"}, text));

export const checkbox = (label, name) => h("label", {class: "choice"}, h("input", {type: "checkbox", name}), label);
