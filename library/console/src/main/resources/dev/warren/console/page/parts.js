// The building blocks of all views. A tone is "good", "warn", "bad" or "info".
import {h} from "./dom.js";
import {absolute, relative} from "./format.js";
import {icon} from "./icons.js";

export const heading = (title, {about, back, actions, status} = {}) =>
  h("div", {class: "heading"},
    h("div", null,
      back && h("a", {class: "back", href: back.href}, icon("back"), back.label),
      h("div", {class: "title"}, h("h1", null, title), status),
      about && h("p", {class: "muted"}, about)),
    actions && h("div", {class: "actions"}, actions));

export const card = (title, content, aside) =>
  h("section", {class: "card"}, title && h("div", {class: "card-head"}, h("h2", null, title), aside), content);

export const badge = (text, tone = "") => h("span", {class: `badge ${tone}`}, text);

export const button = (label, onclick, kind = "") => h("button", {type: "button", class: kind, onclick}, label);

export const time = (instant) => h("time", {datetime: instant, title: absolute(instant)}, relative(instant));

export const mono = (text) => h("code", null, text);

export const detail = (text) => h("small", null, text);

export const code = (label, text) => h("pre", {tabindex: 0, role: "group", "aria-label": label}, text);

export const empty = (title, text, name = "check") =>
  h("div", {class: `empty ${name}`}, icon(name), h("strong", null, title), h("p", null, text));

export const notice = (tone, ...content) =>
  h("div", {class: `notice ${tone}`}, icon(tone === "good" ? "check" : "alert"), h("div", null, content));

export const forecastWarning = (messages) => `A forecast calls the handler of ${messages}, without a rate limit. `
  + "The transaction is rolled back, but emails, payments and other calls to other systems do happen.";

/** Shows pairs of a name and a value. A pair without a value is left out. */
export const facts = (pairs) =>
  h("dl", {class: "facts"}, pairs.filter(([, value]) => value != null).map(([name, value]) =>
    h("div", null, h("dt", null, name), h("dd", null, value))));

/**
 * A column is {title, cell(row), kind}; the kind is "number", "short" or "buttons". On a phone, each row becomes a block.
 * The key identifies a row, so that a refresh never puts another row's button under the focus.
 */
export const table = (columns, rows, key) => {
  const shown = columns.filter(Boolean);
  return h("table", null,
    h("thead", null, h("tr", null, shown.map(({title, kind}) =>
      h("th", {scope: "col", class: kind}, h("span", {class: kind === "buttons" && "hidden"}, title))))),
    h("tbody", null, rows.map((row) => h("tr", {"data-key": key(row)}, shown.map(({title, cell, kind}) =>
      h("td", {class: kind, "data-label": title}, cell(row)))))));
};

/** A tab is {label, href, current}. */
export const tabs = (label, entries) =>
  h("nav", {class: "tabs", "aria-label": label}, entries.map((tab) =>
    h("a", {href: tab.href, "aria-current": tab.current && "true"}, tab.label)));

/** Links to the first and the next page. `href` returns the link for changed parameters. */
export const pager = (page, parameters, href) =>
  Boolean(parameters.cursor || page.nextCursor) && h("nav", {class: "pager", "aria-label": "Pages"},
    parameters.cursor && h("a", {class: "button", href: href({...parameters, cursor: null})}, "First page"),
    page.nextCursor &&
      h("a", {class: "button", href: href({...parameters, cursor: page.nextCursor})}, "Next page", icon("next")));

/** A later page can be empty while earlier ones are not. */
export const pastEnd = ({cursor}) =>
  Boolean(cursor) && empty("This page is now empty", "Go to the first page to see what is left.", "clock");

/** An entry is {at, title, text, tone}. It can have an `aside` instead of the time. */
export const timeline = (entries) =>
  h("ol", {class: "timeline"}, entries.map(({at, aside, title, text, tone}) =>
    h("li", {class: tone}, h("div", null, h("strong", null, title), text && detail(text)), aside ?? (at && time(at)))));

/** A summary figure above the line of its recent values. */
export const figure = (label, value, unit, values, tone) => h("div", {class: "card figure"},
  h("span", {class: "muted"}, label), h("strong", null, value, " ", h("small", null, unit)), sparkline(values, tone));

function sparkline(values, tone = "") {
  const top = Math.max(...values, 1) * 1.25;
  const points = (values.length > 1 ? values : [values[0] ?? 0, values[0] ?? 0])
    .map((value, index, all) => `${(100 * index) / (all.length - 1)} ${29 - (26 * value) / top}`).join("L");
  return h("svg", {class: `sparkline ${tone}`, viewBox: "0 0 100 30", preserveAspectRatio: "none", "aria-hidden": "true"},
    h("path", {class: "area", d: `M0 30L${points}L100 30z`}), h("path", {d: `M${points}`}));
}
