// The way of an order through the services, as the events of the contract tell it, and the words for it. Pure.

export const SERVICES = ["order-service", "user-service", "payment-service", "notification-service"];

/**
 * The steps in their order. `good` and `bad` are what is said there, and with which word it is counted; `column` is where the step stands
 * in the map, `next` where the order goes from there.
 */
export const STEPS = [
  { id: "placed", column: 1, service: "order-service", good: ["order.placed", "placed"], next: "credit" },
  { id: "credit", column: 2, service: "user-service", good: ["user.credit-reserved", "credit reserved"], bad: ["user.credit-refused", "refused"], next: "asked" },
  { id: "asked", column: 3, service: "order-service", good: ["order.payment-requested", "payment requested"], next: "payment" },
  { id: "payment", column: 4, service: "payment-service", good: ["payment.captured", "payment captured"], bad: ["payment.declined", "declined"], next: "ended" },
  { id: "ended", column: 5, service: "order-service", good: ["order.confirmed", "confirmed"], bad: ["order.cancelled", "cancelled"], next: "told" },
  { id: "told", column: 6, service: "notification-service", good: ["notification.sent", "email sent"], bad: ["notification.failed", "failed"] },
  { id: "released", column: 6, service: "user-service", good: ["user.credit-released", "credit released"] },
  { id: "refunded", column: 6, service: "payment-service", good: ["payment.refunded", "payment refunded"] },
];

/** The statuses in which an order waits: the step that it made last, and what is told of it. */
export const OPEN = {
  PLACED: {
    step: "placed", state: "Placed",
    waits: "user-service to reserve the credit",
    next: "Once the credit is reserved, the payment is requested. If the reservation is refused or times out, the order is cancelled.",
  },
  CREDIT_RESERVED: {
    step: "asked", state: "Credit reserved, payment requested",
    waits: "payment-service to capture the payment",
    next: "Once the payment is captured, the order is confirmed and the customer receives an email. If the payment is declined or times out, the order is cancelled and the credit is released.",
  },
};

/** What an order is undone by: nobody waits there. */
export const UNDOING = new Set(["released", "refunded"]);

const BY_TYPE = new Map(
  STEPS.flatMap((step) => [
    [step.good[0], { step: step.id, isBad: false }],
    ...(step.bad ? [[step.bad[0], { step: step.id, isBad: true }]] : []),
  ]),
);

/** A free order skips the steps before its end. */
const FREE = new Map([["order.free-confirmed", { step: "ended", isBad: false }], ["order.free-cancelled", { step: "ended", isBad: true }]]);

const BY_ID = new Map(STEPS.map((step) => [step.id, step]));

export const stepOf = (id) => BY_ID.get(id);

/**
 * Where an event belongs on the way, whatever its version.
 *
 * @returns {{step: string, isBad: boolean}|undefined} nothing if it is none of an order's
 */
export function placeOf(type) {
  const name = type.replace(/\.v\d+$/, "");
  return BY_TYPE.get(name) ?? FREE.get(name);
}

const EVENTS = {
  "order.placed": "placed the order",
  "order.payment-requested": "requested the payment",
  "order.confirmed": "confirmed the order",
  "order.cancelled": "cancelled the order",
  "order.fulfilled": "marked the order as fulfilled",
  "order.free-confirmed": "confirmed the free order",
  "order.free-cancelled": "cancelled the free order",
  "user.credit-reserved": "reserved the credit",
  "user.credit-refused": "refused to reserve the credit",
  "user.credit-released": "released the credit",
  "payment.captured": "captured the payment",
  "payment.declined": "declined the payment",
  "payment.refunded": "refunded the payment",
  "payment.action-required": "requested customer action",
  "payment.settling": "started waiting for the bank",
  "payment.refund-succeeded": "completed a refund",
  "payment.refund-failed": "reported a failed refund",
  "payment.refund-cancelled": "reported a cancelled refund",
  "payment.disputed": "reported a dispute",
  "payment.dispute-closed": "reported the dispute as closed",
  "notification.sent": "sent an email",
  "notification.failed": "could not notify the customer",
};

/** What somebody did who says that. */
export const eventInWords = (type) => EVENTS[type.replace(/\.v\d+$/, "")] ?? type;
