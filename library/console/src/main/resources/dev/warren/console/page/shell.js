// The navigation of a page whose views have URLs of the form #/path?parameters.
import {h, patch} from "./dom.js";
import {query} from "./format.js";
import {icon} from "./icons.js";
import {mount} from "./live.js";

export const link = (path, parameters) => `#/${path}?${query(parameters)}`.replace(/\?$/, "");

/** Returns the {path, parameters} of the current URL. */
export function currentLocation() {
  const [, path = "", search] = location.hash.match(/^#\/([^?]*)\??(.*)$/) ?? [];
  return {path, parameters: Object.fromEntries(new URLSearchParams(search))};
}

/** An entry is {path, label, icon, count}. The count is the number of things in that view that need attention. */
export function showNavigation(entries, currentPath) {
  patch(document.getElementById("navigation"), entries.map(({path, label, icon: name, count}) =>
    h("a", {href: link(path), title: label, "aria-current": path === currentPath && "page"},
      icon(name), h("span", {class: "label"}, label),
      count > 0 && h("span", {class: "count"}, count > 99 ? "99+" : count))));
}

let stop = () => {};

/** Replaces the view. */
export function showView(view, product) {
  document.title = `${view.title} · ${product}`;
  document.querySelector("dialog")?.close();
  stop();
  stop = mount(document.getElementById("view"), view);
}

/** Calls `route` now and whenever the URL changes. */
export function startRouting(route) {
  addEventListener("hashchange", () => {
    route();
    document.querySelector("main").focus({preventScroll: true});
    scrollTo(0, 0);
  });
  route();
}
