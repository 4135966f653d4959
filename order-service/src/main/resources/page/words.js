// The shop's ids, amounts, times and reasons as text.

/** Ids differ at their end, because they begin with the time. */
export const shortId = (id) => (id ? `…${id.slice(-8)}` : "");

export const isId = (text) => /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text);

/** Groups the digits as text, because a number would lose the decimals of the currency. */
export const money = ({amount, currency}) => `${amount.replace(/^\d+/, (whole) => BigInt(whole).toLocaleString("en-US"))} ${currency}`;

/**
 * Reads an amount in the form of `money`, with or without its currency, or with a decimal comma. Returns it with all its decimals.
 * Throws an Error for any other text. `paid` shows the currency and its decimals.
 */
export function parseAmount(typed, paid) {
  const text = typed.trim().replace(new RegExp(`^${paid.currency}\\s*|\\s*${paid.currency}$`, "i"), "");
  const decimals = paid.amount.split(".")[1]?.length ?? 0;
  const isGrouped = /^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(text);
  // In a currency with three decimals, 1,250 can be a thousand times more or less than was meant.
  const isAmbiguous = decimals >= 3 && /^[1-9]\d{0,2},\d{3}$/.test(text);
  if (isAmbiguous || !(isGrouped || /^\d+([.,]\d+)?$/.test(text))) {
    throw new Error(`"${typed}" is not a clear amount in ${paid.currency}. Write it like ${money(paid)}.`);
  }
  const [whole, fraction = ""] = (isGrouped ? text.replaceAll(",", "") : text.replace(",", ".")).split(".");
  if (fraction.replace(/0+$/, "").length > decimals) {
    throw new Error(`"${typed}" has too many decimals: ${paid.currency} has ${decimals || "none"}. Write it like ${money(paid)}.`);
  }
  return {amount: decimals ? `${whole}.${fraction.padEnd(decimals, "0").slice(0, decimals)}` : whole, currency: paid.currency};
}

export const isPositive = ({amount}) => Number(amount) > 0;

/** Returns an amount of zero with the decimals of a currency. */
export const zeroOf = (currency) =>
  ({amount: (0).toFixed(new Intl.NumberFormat("en-US", {style: "currency", currency}).resolvedOptions().maximumFractionDigits), currency});

/** Turns the rate "0.08875" into "8.875%". A rate has at most six decimals. */
export const percent = (rate) => `${Math.round(rate * 1e6) / 1e4}%`;

/** Returns the trimmed values of a form without the empty ones, which the API refuses. */
export const filledIn = (form) => Object.fromEntries(Object.entries(form).map(([name, text]) => [name, text.trim()]).filter(([, text]) => text));

/** The page shows times in this zone. A browser that does not know its zone shows them in UTC. */
export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone?.replace("Etc/Unknown", "UTC");

const CLOCK = new Intl.DateTimeFormat("en-US", { hourCycle: "h23", hour: "2-digit", minute: "2-digit", second: "2-digit" });

const DAY = new Intl.DateTimeFormat("en-US", { hourCycle: "h23", dateStyle: "medium", timeStyle: "short" });

/** 20:58:01 today, otherwise Feb 3, 2027, 20:58; in the reader's time zone. */
export const clock = (time) => (new Date(time).toDateString() === new Date().toDateString() ? CLOCK : DAY).format(new Date(time));

const REASONS = {
  UNKNOWN_USER: "the user is unknown",
  INSUFFICIENT_CREDIT: "insufficient credit",
  CURRENCY_MISMATCH: "the credit limit is in a different currency",
  CREDIT_TIMEOUT: "the credit reservation timed out",
  PAYMENT_TIMEOUT: "the payment timed out",
  PAYMENT_DECLINED: "the payment was declined",
  BY_CUSTOMER: "requested by the customer",
  BY_STAFF: "requested by staff",
  APPROVAL_REFUSED: "approval refused",
  APPROVAL_TIMEOUT: "approval timed out",
  PAYMENT_ABANDONED: "the customer did not complete the payment",
  DECLINED_BY_PROVIDER: "the provider declined the payment",
  ABANDONED: "the customer did not complete the payment",
  ORDER_CANCELLED: "the order was already cancelled",
  REFUND_REFUSED: "a refund failed",
  CAPTURE_UNKNOWN: "it is unknown whether the customer was charged",
  REFUND_UNKNOWN: "it is unknown whether the refund succeeded",
  EARLIER_PAYMENT_RETURNED: "an earlier payment was refunded or disputed",
  EARLIER_PAYMENT_MISMATCH: "an earlier payment does not match the order",
  NO_ADDRESS: "the customer has no known email address",
  ERASED_USER: "the customer's personal data was erased",
  REFUSED_BY_MAIL_SERVER: "the mail server refused the email",
};

export const isCode = (text) => typeof text === "string" && /^[A-Z][A-Z\d_]*$/.test(text);

/** Returns the reason of an order, a payment or an email in words. An unknown code becomes its own words in lower case. */
export const because = (reason) => (isCode(reason) ? REASONS[reason] ?? reason.toLowerCase().replaceAll("_", " ") : reason);

export const sentence = (text) => text[0].toUpperCase() + text.slice(1);
