// Shows a view and keeps it current. A view is {title, load(): Promise<data>, render(data): content}.
// It can also have an `interval` in milliseconds, and a `close()` that is called when it is replaced.
import {h, patch} from "./dom.js";
import {card, empty, heading, notice} from "./parts.js";

const INTERVAL_MILLIS = 2000;
const REFRESH = "warren-refresh";

/** Reloads all mounted views now. */
export const refresh = () => dispatchEvent(new Event(REFRESH));

/** Returns a function that stops the updates. After a failure, the last data stays visible below a warning. */
export function mount(root, view) {
  const warning = h("div", {role: "alert"});
  const content = h("div", {class: "stack", "aria-busy": "true"},
    heading(view.title), h("div", {class: "skeleton", role: "status"}, h("span", {class: "hidden"}, "Loading")));
  root.replaceChildren(warning, content);
  let timer;
  let latest = 0;
  let loaded = false;

  function show(data) {
    patch(content, view.render(data));
    patch(warning, null);
    loaded = true;
  }

  function fail({message, status}) {
    if (loaded && status !== 404) return patch(warning, notice("bad", h("strong", null, "Out of date. "), message));
    loaded = false;
    patch(warning, null);
    patch(content, [heading(view.title), card(null, h("div", {role: "alert"},
      empty(status === 404 ? "Not found" : "This view cannot be loaded", message, "alert")))]);
  }

  async function update() {
    clearTimeout(timer);
    const turn = ++latest;
    try {
      if (!(document.hidden && loaded)) {
        const data = await view.load();
        if (turn === latest) show(data);
      }
    } catch (error) {
      if (turn === latest) fail(error);
    }
    if (turn !== latest) return;
    content.removeAttribute("aria-busy");
    timer = setTimeout(update, view.interval ?? INTERVAL_MILLIS);
  }

  addEventListener(REFRESH, update);
  update();
  return () => {
    latest++;
    clearTimeout(timer);
    removeEventListener(REFRESH, update);
    view.close?.();
  };
}
