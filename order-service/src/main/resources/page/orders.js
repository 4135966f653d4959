// The Orders view: all orders, those at one node of the map, those that wait for one cause, or the result of a search.
import {api, tryGet} from "./api.js";
import {approverNames} from "./approvers.js";
import {isChoosingFrom} from "./choosing.js";
import {h, isolated} from "./console/dom.js";
import {query} from "./console/format.js";
import {refresh} from "./console/live.js";
import {button, card, detail, empty, heading, mono, pager, table, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {customerNames} from "./customer-names.js";
import {askForSales} from "./exports.js";
import {finder} from "./finder.js";
import {graph} from "./journey.js";
import {customerLink} from "./order-customer.js";
import {cancelledBecause, orderInWords, stageBadge} from "./order-words.js";
import {withReversals} from "./reversals.js";
import {money, sentence, shortId, ZONE} from "./words.js";

const LIMIT = 25;
const MOST_CUSTOMERS = 5;

/** The approvers take one request per order, so only the lists of Waiting name them, and read them this often. */
const APPROVERS_MILLIS = 10_000;

/** The list that was shown last, and how far it was scrolled. */
let last = {href: link("orders"), top: 0};

/** Returns the heading's link back to that list. */
export const backToOrders = () => ({label: "Orders", href: last.href});

export function ordersView({session, parameters}) {
  const {q, waiting, stage = "PLACED", from, to, cursor} = parameters;
  const isSearch = Boolean(q || waiting);
  const hasDays = Boolean(from || to);
  const common = {from, to, zone: q || hasDays ? ZONE : null, cursor, limit: LIMIT};
  const path = isSearch ? `/orders?${query({q, waiting, ...common})}` : `/page/api/orders?${query({stage, ...common})}`;
  const href = link("orders", parameters);
  let isShown = false;
  const customers = customerNames();
  const withApprovers = approverNames(session, APPROVERS_MILLIS);
  let page;
  let found = [];
  let isAskedAgain = false;

  function show(filters) {
    const before = location.hash;
    location.hash = link("orders", {from, to, ...filters});
    if (location.hash !== before) return;
    isAskedAgain = true;
    refresh();
  }

  /** Support may not list users, so it finds a customer only through that customer's orders. */
  async function findCustomers() {
    // A reference identifies no customer: it can be another customer's name or address.
    const owners = [...new Set(page.items.filter((it) => !it.reference?.toLowerCase().endsWith(q.toLowerCase().replace(/^# ?/, ""))).map((it) => it.userId))];
    const named = session.isOperator ? (await tryGet(`/page/api/customers?${query({q})}`)).data : null;
    return named ?? (owners.length === 1 ? owners : []);
  }

  async function loadOrders() {
    try {
      const read = await api.get(path);
      page = {...read, items: await withReversals(waiting ? await Promise.all(read.items.map(withApprovers)) : read.items)};
    } catch (problem) {
      // The search field and the days must stay on the page, so that the user can try others.
      if (!q && !(hasDays && problem.status === 400)) throw problem;
      found = [];
      page = {items: [], refusal: problem.message};
    }
    if (q && !cursor && !page.refusal) found = await findCustomers();
  }

  function customersCard() {
    const users = found.slice(0, MOST_CUSTOMERS).map(customers.get).filter(Boolean);
    return users.length > 0 && h("div", {id: "customers"}, card("Customers",
      h("ul", {class: "rows"}, users.map((it) => h("li", {"data-key": it.id}, h("div", null, customerLink(it), detail(it.email))))),
      found.length > MOST_CUSTOMERS && h("span", {class: "muted"}, `${MOST_CUSTOMERS} of ${found.length}`)));
  }

  /** The router scrolls to the top while the list is still loading, so the position is restored once it is on the page. */
  function restoreScroll() {
    if (isShown) return;
    isShown = true;
    if (last.href === href) queueMicrotask(() => scrollTo(0, last.top));
  }

  function render() {
    restoreScroll();
    return [
      heading("Orders", {
        about: session.isStaff ? "The newest orders are listed first." : "Your orders, the newest first.",
        actions: session.isOperator && button("Export sales", askForSales),
      }),
      h("div", {class: "filters"},
        session.isStaff && searchForm(q, show),
        isSearch ? button(q ? "Clear search" : "Show all orders", () => show({})) : stageChoice(stage, session, show),
        daysForm(parameters, (days) => show({...parameters, ...days, cursor: null}))),
      customersCard(),
      card(waiting && "Orders that have waited longer than usual",
        page.items.length ? orderTable(page.items, session.isStaff && customers) : nothing(page, {isSearch, hasDays, stage})),
      pager(page, parameters, (changed) => link("orders", changed)),
    ];
  }

  return {
    title: "Orders",
    async load() {
      // Each search is written to the audit log, so only the user repeats it.
      if (!page || isAskedAgain || !(q || isChoosingFrom("#view tbody"))) {
        isAskedAgain = false;
        await loadOrders();
      }
      if (session.isStaff) await customers.load([...page.items.map((it) => it.userId), ...found.slice(0, MOST_CUSTOMERS)]);
      return {};
    },
    render,
    close() {
      if (isShown) last = {href, top: scrollY};
    },
  };
}

const searchForm = (text, show) => finder("Email, name, amount, date or ID", text, (q) => show({q: q || null}));

const stageChoice = (stage, {hasApprovals}, show) =>
  h("select", {"aria-label": "Step", onchange: ({target}) => show({stage: target.value})},
    Object.entries(graph(hasApprovals).nodes).map(([value, {list}]) => h("option", {value, selected: value === stage}, list)));

/** It has a button, because a date field also reports a change for each digit of a year that is being typed. */
function daysForm({from, to}, show) {
  function onsubmit(event) {
    event.preventDefault();
    const form = new FormData(event.target);
    show({from: form.get("from") || null, to: form.get("to") || null});
  }
  const day = (label, name, value) => h("label", null, label, h("input", {type: "date", name, value}));
  return h("form", {class: "days", "aria-label": "Days on which the orders were placed", onsubmit},
    day("From", "from", from), day("To", "to", to), h("button", null, "Show days"),
    Boolean(from || to) && button("All days", () => show({from: null, to: null})));
}

function nothing({refusal}, {isSearch, hasDays, stage}) {
  if (refusal) return empty("This search is not possible", refusal, "alert");
  if (hasDays) return empty("No matching orders on these days", "Choose other days, or select All days.", "search");
  if (isSearch) return empty("No matching orders", "Try an email address, a name, an amount, a date, or the end of an order ID or of a reference.", "search");
  return stage === "PLACED" ? empty("No orders yet", "New orders appear here.", "box") : empty("No orders at this step", "Choose another step to see its orders.", "box");
}

export const orderTable = (orders, customers) => h("div", {class: "orders"}, table([
  {title: "Order", cell: (it) => [
    h("a", {href: link(`orders/${it.id}`)}, mono(shortId(it.id))),
    detail(it.items.map(({sku, quantity}) => `${quantity} × ${isolated(sku)}`).join(", ")),
    it.reference && h("small", {class: "reference"}, `Reference: ${it.reference}`),
  ]},
  customers && {title: "Customer", cell: (it) => customer(customers.get(it.userId), it.userId)},
  {title: "Status", cell: (it) => [stageBadge(it), it.reason ? detail(sentence(cancelledBecause(it))) : it.approvers && detail(`Needs ${orderInWords(it).waits}`)]},
  {title: "Total", kind: "number", cell: (it) => money(it.total)},
  {title: "Placed", kind: "short", cell: (it) => time(it.placedAt)},
], orders, (it) => it.id));

const customer = (user, id) => (user ? [customerLink(user), detail(user.email)] : h("span", {class: "muted"}, `User ${shortId(id)}`));
