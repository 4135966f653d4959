// Signing in and out, and the user's settings.
import {setToken, token} from "./api.js";
import {inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {words} from "./console/format.js";
import {icon} from "./console/icons.js";
import {button, card, detail, notice} from "./console/parts.js";

const THEME = "warren.theme";

const FOR_THE_API = "This token is for the API. The page takes the token of a customer, support, a warehouse or an operator.";

/** Reloads the page, so that nothing of the previous user remains. */
export function useToken(text) {
  setToken(text);
  location.reload();
}

export const tokenField = () => h("label", null, "Token", h("input", {name: "token", type: "password", required: true, autocomplete: "off"}));

export const signInView = (problem) => ({
  title: "Sign in",
  interval: 60_000,
  load: async () => {},
  render: () => h("div", {class: "sign-in"}, card(null, h("form", {class: "fields", onsubmit: signIn},
    h("h1", null, "Sign in"),
    h("p", {class: "muted"}, "A token is required. An operator can create one."),
    token() && notice("bad", problem.body.code === "FORBIDDEN" ? FOR_THE_API : problem.message),
    tokenField(),
    h("button", {class: "primary"}, "Sign in"),
    detail("The token is stored only in this browser tab.")))),
});

function signIn(event) {
  event.preventDefault();
  useToken(new FormData(event.target).get("token"));
}

/** Returns the links to the tools that ./warren up has started, or none. */
export const toolLinks = ({links}, kind) => (!links?.broker ? [] : [["RabbitMQ", links.broker], ["Mailbox", links.mailbox], ["API reference", "openapi/view"]]
  .filter(([, href]) => href).map(([label, href]) => h("a", {class: kind, href, target: "_blank"}, label)));

export const accountButton = (session) => [
  h("div", {class: "tools"}, toolLinks(session)),
  h("button", {type: "button", title: "Account and settings", onclick: () => showSettings(session)},
    icon("user"), h("span", {class: "label"}, words(session.role.toUpperCase()), detail("Account and settings"))),
];

function showSettings({user, role, secured}) {
  const chosen = localStorage.getItem(THEME) ?? "";
  inform("Account and settings", [
    secured
      ? h("div", {class: "spread"}, h("p", null, h("strong", null, user), detail(`Signed in with the ${role} role`)), button("Sign out", () => useToken("")))
      : h("p", {class: "muted"}, "Security is off, so everyone who can open this page has the operator role."),
    h("label", null, "Theme", h("select", {onchange: ({target}) => setTheme(target.value)},
      [["", "Same as the system"], ["light", "Light"], ["dark", "Dark"]].map(([value, label]) =>
        h("option", {value, selected: value === chosen}, label)))),
    h("p", {class: "links"},
      h("a", {href: "openapi/view"}, "HTTP API (OpenAPI)"),
      h("a", {href: "asyncapi", download: "asyncapi.yaml"}, "Events (AsyncAPI)")),
  ]);
}

function setTheme(theme) {
  localStorage.setItem(THEME, theme);
  document.documentElement.dataset.theme = theme;
}
