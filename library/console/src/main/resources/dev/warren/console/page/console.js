// The console's navigation. Each view has a URL of the form #/view?parameters.
import {consoleApi, query} from "./api.js";
import {deadLettersView} from "./dead-letters.js";
import {h, patch} from "./dom.js";
import {eventsView} from "./events.js";
import {handlersView} from "./handlers.js";
import {icon} from "./icons.js";
import {mount} from "./live.js";
import {overviewView} from "./overview.js";
import {badge} from "./parts.js";
import {withRates} from "./rates.js";
import {sagasView} from "./sagas.js";

const source = withRates(consoleApi("api/"));

const VIEWS = [
  {path: "overview", label: "Overview", icon: "overview", create: (context) => overviewView(source, context)},
  {path: "dead-letters", label: "Dead letters", icon: "letter", create: (context) => deadLettersView(source.deadLetters, context)},
  {path: "handlers", label: "Handlers", icon: "handler", create: (context) => handlersView(source, context)},
  {path: "sagas", label: "Sagas", icon: "saga", create: (context) => sagasView(source.sagas, context)},
  {path: "events", label: "Waiting events", icon: "clock", create: (context) => eventsView(source.events, context)},
];

const element = (id) => document.getElementById(id);
const link = (path, parameters) => `#/${path}?${query(parameters)}`.replace(/\?$/, "");

let session;
let stop = () => {};

/** Is the view until the session is known, so that a failure is shown and retried like any other. */
const signingIn = {
  title: "Console",
  async load() {
    session = await source.session();
    element("service").textContent = session.service;
    patch(element("user"), [h("span", null, session.user), !session.mayChange && badge("Read-only")]);
    route();
  },
};

function route() {
  const [, path, search] = location.hash.match(/^#\/([^?]*)\??(.*)$/) ?? [];
  const current = VIEWS.find((view) => view.path === path) ?? VIEWS[0];
  patch(element("navigation"), VIEWS.map((view) =>
    h("a", {href: link(view.path), title: view.label, "aria-current": view === current && "page"},
      icon(view.icon), h("span", null, view.label))));
  document.title = `${current.label} · ${session?.service ?? "Warren"}`;
  document.querySelector("dialog")?.close();
  stop();
  stop = mount(element("view"), !session ? signingIn : current.create({
    parameters: Object.fromEntries(new URLSearchParams(search)),
    href: (parameters) => link(current.path, parameters),
    link,
    mayChange: session.mayChange,
  }));
}

addEventListener("hashchange", () => {
  route();
  element("view").focus({preventScroll: true});
  scrollTo(0, 0);
});
route();
