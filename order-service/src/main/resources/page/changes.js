// Every change of an order or a payment is asked for and sent here.
import {api} from "./api.js";
import {ask} from "./console/dialog.js";
import {randomKey} from "./keys.js";

const SEE = "Close the dialog to see how things stand.";

/** The API words these refusals for programmers. */
const REFUSALS = {
  IDEMPOTENCY_KEY_REUSED: `Your first attempt was carried out, with the values that it had. ${SEE}`,
  SHIPPING_HOLD: `This order is on hold, so nothing was done. Do not ship it. ${SEE}`,
  UNITS_SHIPPED: "The customer keeps shipped units, so nothing was done. Tick the box to refund them too, or use Cancel items for the open ones.",
  REFUND_WITHHELD: "A return was refunded for less than its worth, so nothing was done. Tick the box to refund the difference too.",
  REFUND_REQUIRED: "Money has already gone back without naming units, so nothing was done. An operator must enter the amount to refund.",
};

const isStale = ({status, body}) => status === 412 || ["ORDER_CHANGED", "PAYMENT_CHANGED"].includes(body.code);

/** The keys of the requests that have not succeeded, so that a dialog that is opened again repeats its request. */
const pendingKeys = new Map();

/** Makes the next request a new action, even if it follows one whose response was lost. */
export const forgetPendingRequests = () => pendingKeys.clear();

/**
 * Returns the function with which one dialog sends its body. All its attempts have the same key, so a lost response
 * repeats nothing. They also have the version that the page showed, so they overwrite no change that the user has not seen.
 *
 * @param shown the order or payment when the dialog was opened; omitted for an action that no other change affects
 */
export function sender(method, path, shown, source = api) {
  const version = shown?.version;
  const action = `${path} ${version}`;
  const key = pendingKeys.get(action) ?? randomKey();
  let wasLost = pendingKeys.has(action);

  function explained(problem) {
    if (problem.status === 0) return `${problem.message} Try again: it will not be done twice.`;
    if (!isStale(problem)) return REFUSALS[problem.body.code] ?? problem.message;
    const outcome = wasLost ? ", perhaps by your first attempt" : ", so nothing was done";
    return `This ${path.startsWith("/payments/") ? "payment" : "order"} has changed since you opened the dialog${outcome}. ${SEE}`;
  }

  return async (body) => {
    // A body would turn a bare fulfillment into a shipment.
    const headers = {"Idempotency-Key": key, ...!body && version !== undefined && {"If-Match": `"${version}"`}};
    try {
      await source[method](path, body && {...body, expectedVersion: version}, headers);
      pendingKeys.delete(action);
    } catch (problem) {
      if ([0, 502, 503, 504].includes(problem.status)) {
        wasLost = true;
        pendingKeys.set(action, key);
      }
      if (problem.body.code === "IDEMPOTENCY_KEY_REUSED") pendingKeys.delete(action);
      throw new Error(explained(problem), {cause: problem});
    }
  };
}

/** Opens a dialog as `ask` does, and sends `body(form)`, or a request without a body, when it is confirmed. */
export function askToChange({shown, method = "post", path, body, ...dialog}) {
  const send = sender(method, path, shown);
  ask({...dialog, perform: (form) => send(body?.(form))});
}
