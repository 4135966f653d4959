import {h} from "./console/dom.js";

/** A search field with its button. `find` receives the trimmed text. */
export function finder(label, text, find) {
  function onsubmit(event) {
    event.preventDefault();
    find(new FormData(event.target).get("q").trim());
  }
  return h("form", {class: "finder", role: "search", onsubmit},
    h("input", {name: "q", type: "search", value: text, autocomplete: "off", spellcheck: "false", placeholder: label, "aria-label": label}),
    h("button", {class: "primary"}, "Find"));
}
