// Asks for a new token above the current view and its dialog, so that what the user has typed is kept.
import {cleanToken, request, setToken, stopUsingToken} from "./api.js";
import {tokenField, useToken} from "./account.js";
import {h, patch} from "./console/dom.js";
import {button, notice} from "./console/parts.js";

/** Calls `resume` once the same user has signed in again. For any other user, it reloads the page. */
export function renewSession({user, role}, resume) {
  stopUsingToken();
  const outcome = h("div", {role: "status"});
  const dialog = h("dialog", {id: "renewal", "aria-labelledby": "renewal-title", onclose: () => dialog.showModal()},
    h("form", {onsubmit},
      h("h2", {id: "renewal-title"}, "Sign in again"),
      h("p", {class: "muted"}, "Your session has ended. Enter a new token to continue where you were."),
      tokenField(), outcome,
      h("div", {class: "actions"}, button("Sign out", () => useToken("")), h("button", {class: "primary"}, "Sign in"))));
  document.body.append(dialog);
  dialog.showModal();

  async function onsubmit(event) {
    event.preventDefault();
    const text = cleanToken(new FormData(event.target).get("token"));
    try {
      const response = await request("GET", "/page/api/session", {isAnonymous: true, headers: {Authorization: `Bearer ${text}`}});
      const next = await response.json();
      if (next.user !== user || next.role !== role) return useToken(text);
    } catch (problem) {
      return patch(outcome, notice("bad", problem.message));
    }
    if (!dialog.isConnected) return;
    setToken(text);
    dialog.onclose = null;
    dialog.close();
    dialog.remove();
    resume();
  }
}
