// A refund does not change an order's status, so payment-service is asked which orders are no longer paid, or not yet repaid.
import {tryGet} from "./api.js";
import {query} from "./console/format.js";
import {stageOf} from "./journey.js";

const mayBeReversed = (order) => ["CONFIRMED", "FULFILLED", "RELEASE", "REFUND", "SETTLED"].includes(stageOf(order)) && Number(order.total.amount) > 0;

/** order-service waits only briefly for payment-service, so a hold can be UNKNOWN although the payment has no reversal. */
const withReversal = (order, reversal) =>
  (!reversal && order.shippingHold === "UNKNOWN" ? {...order, shippingHold: undefined} : {...order, reversal});

/** Returns the orders, with a `reversal` where there is one: REFUND_FAILED, REFUNDED, CHARGED_BACK or DISPUTED. */
export async function withReversals(orders, read = tryGet) {
  const ids = orders.filter(mayBeReversed).map((it) => it.id);
  if (ids.length === 0) return orders;
  const {data} = await read(`/page/api/reversals?${query({orders: ids.join(",")})}`);
  return data ? orders.map((it) => withReversal(it, data[it.id])) : orders;
}
