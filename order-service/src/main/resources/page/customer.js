// One customer: details, credit, notes and orders.
import {api, Problem, request, tryGet} from "./api.js";
import {blank, partCard} from "./cards.js";
import {ask, field} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {query} from "./console/format.js";
import {button, card, facts, heading, mono, notice, pager} from "./console/parts.js";
import {link} from "./console/shell.js";
import {askForCustomerData} from "./exports.js";
import {notesCard} from "./order-customer.js";
import {backToOrders, orderTable} from "./orders.js";
import {withReversals} from "./reversals.js";
import {money, parseAmount, shortId, zeroOf} from "./words.js";

const LIMIT = 25;

/** Returns the user with its version, or null if it is erased. */
async function readUser(id) {
  try {
    const response = await request("GET", `/users/${id}`, {signal: AbortSignal.timeout(15_000)});
    return {...await response.json(), version: response.headers.get("ETag")};
  } catch (problem) {
    if (problem.status === 410) return null;
    throw [400, 404].includes(problem.status) ? new Problem(`Customer ${id} does not exist, or you may not see them.`, {status: 404}) : problem;
  }
}

export function customerView({session, parameters}, id) {
  async function load() {
    const [{user, problem}, orders, notes] = await Promise.all([
      readUser(id).then((user) => ({user}), (problem) => (problem.status === 404 ? Promise.reject(problem) : {problem})),
      tryGet(`/orders?userId=${id}&${query({cursor: parameters.cursor, limit: LIMIT})}`),
      session.isStaff && tryGet(`/users/${id}/notes`),
    ]);
    if (orders.data) orders.data.items = await withReversals(orders.data.items);
    return {user, problem, orders, notes};
  }

  const render = ({user, problem, orders, notes}) => [
    heading(user?.name ?? `Customer ${shortId(id)}`, {
      back: backToOrders(), about: user?.email, actions: user && session.role !== "support" && button("Export data", () => askForCustomerData(id)),
    }),
    user ? h("div", {class: "columns even"}, detailsCard(user, session), creditCard(user, session))
      : problem ? notice("warn", problem.message) : notice("info", "This customer's personal data was erased."),
    user && notes && notesCard(notes),
    partCard("Orders", orders, ({items}) => (items.length ? orderTable(items) : blank("No orders yet."))),
    orders.data && pager(orders.data, parameters, (changed) => link(`customers/${id}`, changed)),
  ];

  return {title: "Customer", load, render};
}

/**
 * Sends a change with If-Match. Every order changes the version too, by reserving credit, so the change is sent again
 * if the fields that the dialog showed are still the same.
 */
async function change(user, fields, send) {
  try {
    await send({"If-Match": user.version});
  } catch (problem) {
    if (problem.status !== 412) throw problem;
    const current = await readUser(user.id);
    if (!current || JSON.stringify(fields(current)) !== JSON.stringify(fields(user))) {
      throw new Error("Someone else has changed this in the meantime, so nothing was saved. Close this dialog to see the current values.",
        {cause: problem});
    }
    await send({"If-Match": current.version});
  }
}

function detailsCard(user, {role}) {
  const edit = () => ask({
    title: "Edit the details",
    text: "Later emails go to the new address.",
    fields: [field("Name", "name", {value: user.name, required: true}), field("Email", "email", {value: user.email, inputmode: "email", required: true})],
    confirm: "Save",
    perform: ({name, email}) => change(user, (it) => [it.name, it.email],
      (headers) => api.patch(`/users/${user.id}`, {name: name.trim(), email: email.trim()}, headers)),
  });
  return card("Details", facts([["Name", user.name], ["Email", user.email], ["User ID", mono(user.id)]]), role !== "support" && button("Edit", edit));
}

function creditCard(user, {isOperator}) {
  const {limit, reserved, available} = user.credit;
  const toMoney = (form) => (limit ? parseAmount(form.limit, limit) : parseAmount(form.limit, zeroOf(form.currency.toUpperCase())));
  const setLimit = () => ask({
    title: "Set the credit limit",
    text: "The limit applies to the orders that are not yet paid. A lower limit cancels no order.",
    fields: [
      field(limit ? `Limit in ${limit.currency}` : "Limit", "limit", {value: limit?.amount, inputmode: "decimal", required: true}),
      !limit && field("Currency, such as EUR", "currency", {pattern: "[A-Za-z]{3}", required: true}),
    ],
    confirm: "Set limit",
    perform: (form) => change(user, (it) => it.credit.limit,
      (headers) => api.put(`/users/${user.id}/credit-limit`, toMoney(form), headers)),
  });
  const removeLimit = () => ask({
    title: "Remove the credit limit?",
    text: "The customer can then have unpaid orders of any total.",
    confirm: "Remove limit",
    perform: () => change(user, (it) => it.credit.limit, (headers) => api.delete(`/users/${user.id}/credit-limit`, headers)),
  });
  return card("Credit", facts(limit ? [["Limit", money(limit)], ["Reserved for unpaid orders", money(reserved)], ["Available", money(available)]] : [["Limit", "None"]]),
    isOperator && h("div", {class: "actions"}, limit && button("Remove limit", removeLimit), button("Set limit", setLimit)));
}
