// Downloads the month's sales and a customer's data. A plain link could not send the token.
import {request} from "./api.js";
import {ask, field} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {query} from "./console/format.js";
import {ZONE} from "./words.js";

/** The browser may still be reading the file after the click. */
const KEPT_MILLIS = 60_000;

/** Saves nothing unless the whole response has arrived, because a part of an export would look complete. */
async function download(path, name) {
  const response = await request("GET", path);
  const href = URL.createObjectURL(await response.blob().catch(() => {
    throw new Error("The export broke off, so nothing was saved. Try again.");
  }));
  h("a", {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MILLIS);
}

/** Returns the first and the last day of the month before that of a date. */
export function lastMonth(now) {
  const day = (month, date) => new Date(Date.UTC(now.getFullYear(), month, date)).toISOString().slice(0, 10);
  return {from: day(now.getMonth() - 1, 1), to: day(now.getMonth(), 0)};
}

export function askForSales() {
  const month = lastMonth(new Date());
  ask({
    title: "Export sales",
    text: `A CSV file with the sales, refunds and chargebacks of these days in the time zone ${ZONE ?? "UTC"}, and their tax by rate.`,
    fields: [field("First day", "from", {type: "date", value: month.from, required: true}), field("Last day", "to", {type: "date", value: month.to, required: true})],
    confirm: "Download",
    perform: ({from, to}) => download(`/payments/export?${query({from, to, zone: ZONE})}`, `sales-${from}-to-${to}.csv`),
  });
}

export const askForCustomerData = (id) => ask({
  title: "Export the customer's data",
  text: "A JSON file with the details, addresses, orders, payments and emails. It contains personal data.",
  confirm: "Download",
  perform: () => download(`/users/${id}/export`, `customer-${id}.json`),
});
