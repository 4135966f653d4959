// What the shop keeps of a payment. The rule is that of Returns.left in payment-service.

/** The customer has the money of these refunds, or is about to. */
const COUNTED = ["ASKED", "PENDING", "SUCCEEDED", "REPAID"];

/** Amounts have all the decimals of their currency. */
const minorUnits = ({amount}) => BigInt(amount.replace(".", ""));

/** Returns the sum of the first amounts minus that of the others, in the currency and with the decimals of `like`. */
export function difference(added, subtracted, like) {
  const sum = (amounts) => amounts.reduce((total, it) => total + minorUnits(it), 0n);
  const left = sum(added) - sum(subtracted);
  const decimals = like.amount.split(".")[1]?.length ?? 0;
  const digits = String(left < 0n ? -left : left).padStart(decimals + 1, "0");
  const amount = decimals ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits;
  return {amount: left < 0n ? `-${amount}` : amount, currency: like.currency};
}

/** Returns the payment minus its refunds and lost disputes. It is negative if the customer got both. */
export const balance = ({amount: paid, refunds, disputes}) => difference([paid], [
  ...refunds.filter((it) => COUNTED.includes(it.status)).map((it) => it.amount),
  ...disputes.filter((it) => it.outcome === "LOST").map((it) => (it.amount.currency === paid.currency ? it.amount : paid)),
], paid);

/** Returns what can still be refunded. An instance of the previous release does not report it. */
export const remaining = (payment) => payment.remaining ?? balance(payment);
