// Chooses the article for sample orders and the tour.

/**
 * Returns the {sku, unitPrice} of the first article that has a current price above zero, or null if the shop has no price
 * list. Throws if the list has no such article.
 */
export async function listedItem(api, now = new Date()) {
  let page = await api.get("/prices?limit=100");
  if (page.items.length === 0) return null;
  const isForSale = ({price, from, until}) => Number(price.amount) > 0 && (!from || new Date(from) <= now) && (!until || new Date(until) > now);
  for (;;) {
    const found = page.items.find(isForSale);
    if (found) return {sku: found.sku, unitPrice: found.price};
    if (!page.nextCursor) throw new Error("The price list has no current price above zero, so no sample order can be paid. Import one first.");
    page = await api.get(`/prices?limit=100&cursor=${page.nextCursor}`);
  }
}

/** Returns a credit limit that covers this many units. It is a whole number, which every currency allows. */
export const creditFor = (units, {amount, currency}) => ({amount: String(Math.ceil(units * Number(amount))), currency});
