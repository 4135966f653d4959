// The console's views and its session.
import {consoleApi} from "./api.js";
import {deadLettersView} from "./dead-letters.js";
import {h, patch} from "./dom.js";
import {eventsView} from "./events.js";
import {handlersView} from "./handlers.js";
import {overviewView} from "./overview.js";
import {badge} from "./parts.js";
import {withRates} from "./rates.js";
import {sagasView} from "./sagas.js";
import {searchView} from "./search.js";
import {currentLocation, link, showNavigation, showView, startRouting} from "./shell.js";

const source = withRates(consoleApi("api/"));

const VIEWS = [
  {path: "overview", label: "Overview", icon: "overview", create: (context) => overviewView(source, context)},
  {path: "dead-letters", label: "Dead letters", icon: "letter", create: (context) => deadLettersView(source.deadLetters, context)},
  {path: "handlers", label: "Handlers", icon: "handler", create: (context) => handlersView(source, context)},
  {path: "sagas", label: "Sagas", icon: "saga", create: (context) => sagasView(source.sagas, context)},
  {path: "events", label: "Waiting events", icon: "clock", create: (context) => eventsView(source.events, context)},
];

const SEARCH = {path: "search", create: (context) => searchView(source, context)};

const element = (id) => document.getElementById(id);

let session;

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
  const {path, parameters} = currentLocation();
  const current = [...VIEWS, SEARCH].find((view) => view.path === path) ?? VIEWS[0];
  showNavigation(VIEWS, current.path);
  element("search").q.value = (current === SEARCH && parameters.q) || "";
  const href = (changed) => link(current.path, changed);
  showView(session ? current.create({parameters, href, link, mayChange: session.mayChange}) : signingIn, session?.service ?? "Warren");
}

element("search").onsubmit = (event) => {
  event.preventDefault();
  location.href = link("search", {q: event.target.q.value.trim()});
};

startRouting(route);
