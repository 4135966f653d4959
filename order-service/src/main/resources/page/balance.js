// What the shop keeps of a payment. The rule is that of Returns.left in payment-service.

/** The customer has the money of these refunds, or is about to. */
const COUNTED = ["ASKED", "PENDING", "SUCCEEDED", "REPAID"];

/** Amounts have all the decimals of their currency. */
const minorUnits = ({amount}) => BigInt(amount.replace(".", ""));

/** Returns the payment minus its refunds and lost disputes. It is negative if the customer got both. */
export function balance({amount: paid, refunds, disputes}) {
  const returned = [
    ...refunds.filter((it) => COUNTED.includes(it.status)).map((it) => it.amount),
    ...disputes.filter((it) => it.outcome === "LOST").map((it) => (it.amount.currency === paid.currency ? it.amount : paid)),
  ];
  const left = returned.reduce((sum, it) => sum - minorUnits(it), minorUnits(paid));
  const decimals = paid.amount.split(".")[1]?.length ?? 0;
  const digits = String(left < 0n ? -left : left).padStart(decimals + 1, "0");
  const amount = decimals ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits;
  return {amount: left < 0n ? `-${amount}` : amount, currency: paid.currency};
}
