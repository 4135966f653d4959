// The names of the approvers, which only staff may read.
import {tryGet} from "./api.js";
import {blank, partCard} from "./cards.js";
import {h} from "./console/dom.js";
import {badge, detail} from "./console/parts.js";

export const readApprovers = () => tryGet("/orders/approvers");

export const approversCard = (approvers) => h("div", {id: "approvers"}, partCard("Approvers", approvers, ({items}) => (items.length === 0
  ? blank("Orders need no approval, because orders.approvals is not set.")
  : h("ul", {class: "rows"}, items.map(approver)))));

const approver = ({name, running}) => h("li", null,
  h("div", null, h("strong", null, name),
    detail(running ? "Every order needs its approval." : "It is not in the service registry. Unless it answers, every order is cancelled at its deadline.")),
  h("span", null, running ? badge("Running", "good") : badge("Not registered", "warn")));

/**
 * Returns a function that adds `approvers` to an order: those that it awaits, that refused it or that did not answer in time.
 * The field is missing if they cannot be read. Awaited names are read again after `keepMillis`; those of a refusal are final.
 */
export function approverNames({isStaff}, keepMillis = 0) {
  const known = new Map();
  return async (order) => {
    const {id, refusalCode, waitingFor} = order;
    if (!isStaff || !(refusalCode || waitingFor === "approval")) return order;
    const last = known.get(id);
    if (!last?.refusalCode && (refusalCode || !last || Date.now() - last.readAt >= keepMillis)) {
      const {data} = await tryGet(`/orders/${id}/approval`);
      known.set(id, {...data, readAt: Date.now()});
    }
    return {...order, approvers: known.get(id)[refusalCode ? "refusedBy" : "awaiting"]};
  };
}
