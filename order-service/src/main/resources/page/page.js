// Finds out who the user is, and shows the views that the user's role allows.
import {accountButton, signInView} from "./account.js";
import {api, whenTokenIsRefused} from "./api.js";
import {forgetPendingRequests} from "./changes.js";
import {patch} from "./console/dom.js";
import {refresh} from "./console/live.js";
import {card, empty, heading} from "./console/parts.js";
import {currentLocation, link, showNavigation, showView, startRouting} from "./console/shell.js";
import {customerView} from "./customer.js";
import {allDeadLettersView} from "./dead-letters.js";
import {eventLog} from "./event-log.js";
import {openFeed} from "./feed.js";
import {liveView} from "./live.js";
import {messageSearchView} from "./message-search.js";
import {orderView} from "./order.js";
import {ordersView} from "./orders.js";
import {openedByLink} from "./refusals.js";
import {renewSession} from "./renewal.js";
import {servicesView} from "./services.js";
import {statistics} from "./statistics.js";
import {alerts, counts, watchStatus} from "./status.js";
import {traceView} from "./trace.js";
import {waitingView} from "./waiting.js";
import {packingView, toShipView} from "./warehouse.js";

const KEPT_SECONDS = 60;

const everyone = () => true;
const staff = (session) => session.isStaff;
const operators = (session) => session.isOperator;

/** `create(context, id)` returns the view; the id is the part of the path after the slash. */
const VIEWS = [
  {path: "live", label: "Live", icon: "pulse", allows: everyone, create: liveView},
  {path: "orders", label: "Orders", icon: "box", allows: everyone, create: (context, id) => (id ? orderView(context, id) : ordersView(context))},
  {path: "waiting", label: "Waiting", icon: "clock", allows: staff, create: waitingView},
  {path: "services", label: "Services", icon: "server", allows: operators, create: servicesView},
  {path: "dead-letters", label: "Dead letters", icon: "letter", allows: operators, create: allDeadLettersView},
  {path: "search", under: "dead-letters", allows: operators, create: messageSearchView},
  {path: "customers", under: "orders", allows: everyone, create: customerView},
  {path: "traces", under: "orders", allows: operators, create: traceView},
];

/** Links such as #queues lead to the view that has that content. Any other leads to Live. */
const ANCHORS = {
  "#find": "orders", "#order": "orders", "#trace": "orders", "#waiting": "waiting",
  "#services": "services", "#queues": "services", "#provider": "services", "#dead-letters": "dead-letters",
};

const forbidden = {
  title: "No access",
  load: async () => {},
  render: () => [heading("No access"), card(null, empty("Your role cannot open this view", "Sign in with another token, or choose a view from the menu.", "lock"))],
};

/** Is the view until the session is known, so that a failure is shown and retried like any other. */
const connecting = {
  title: "Warren",
  async load() {
    try {
      const session = await api.get("/page/api/session");
      patch(document.getElementById("account"), accountButton(session));
      if (session.role === "warehouse") startWarehouse({...session, isWarehouse: true});
      else start({...session, isOperator: session.role === "operator", isStaff: session.role !== "customer"});
    } catch (problem) {
      if (problem.status !== 401 && problem.status !== 403) throw problem;
      showView(signInView(problem), "Warren");
    }
  },
};

/** A warehouse may read neither the live feed nor the system's status. */
function startWarehouse(session) {
  showNavigation([{path: "orders", label: "To ship", icon: "box"}], "orders");
  whenTokenIsRefused(() => renewSession(session, refresh));
  startRouting(() => {
    const {path, parameters} = currentLocation();
    const [name, id] = path.split("/").map(encodeURIComponent);
    forgetPendingRequests();
    showView(name === "orders" && id ? packingView({session}, id) : toShipView({session, parameters}), "Warren");
  });
}

function start(session) {
  const feed = openFeed();
  const counted = statistics(KEPT_SECONDS);
  const log = eventLog(() => counted.rate("PLACED", 3));
  const status = watchStatus(session, showFrame);
  let current;

  function showFrame() {
    const count = counts(status.latest());
    const entries = VIEWS.filter((it) => it.label && it.allows(session)).map((it) => ({...it, count: count[it.path]}));
    const own = session.userId ? [{path: `customers/${session.userId}`, label: "My details", icon: "user"}] : [];
    showNavigation([...entries, ...own], own.find((it) => it.path === currentLocation().path)?.path ?? current.under ?? current.path);
    patch(document.getElementById("alerts"), alerts(status.latest(), session));
  }

  startRouting(() => {
    if (ANCHORS[location.hash]) history.replaceState(null, "", link(ANCHORS[location.hash]));
    const {path, parameters} = currentLocation();
    const [name, id] = path.split("/").map(encodeURIComponent);
    current = VIEWS.find((it) => it.path === name) ?? VIEWS[0];
    showFrame();
    forgetPendingRequests();
    const view = current.allows(session) ? current.create({session, parameters, feed, counted, log, status}, id) : forbidden;
    showView(id || Object.keys(parameters).length > 0 ? openedByLink(view) : view, "Warren");
  });

  feed.on(counted.add);
  feed.on(log.add);
  feed.onState(({name, isNew}) => {
    if (isNew) [counted, log].forEach((it) => it.restart());
    if (name !== "refused") return;
    renewSession(session, () => {
      feed.reopen();
      refresh();
    });
  });
  setInterval(() => document.hidden || counted.endSecond(), 1000);
}

// The second click of a double click would repeat an action, or hit the button that has taken its place.
addEventListener("click", (event) => {
  if (event.detail < 2 || !event.target.closest("button")) return;
  event.preventDefault();
  event.stopPropagation();
}, {capture: true});

showView(connecting, "Warren");
