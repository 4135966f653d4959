/**
 * The live page: what the whole system does, in a browser.
 *
 * <p>Customers get the views Live, Orders and My details, with only their own data. Support staff also get Waiting, and
 * all customers' orders. Operators get every view and action. A warehouse gets only the orders to ship. Other roles
 * cannot sign in. The browser keeps the token only in the current tab, and shows days and times in its own time zone.
 *
 * <p>The other services forward the page's paths, so it opens on their ports too. {@code #/orders/ID} links to an
 * order, and {@code #/traces/ID} to a trace. The routes below {@code /page/api} are not API.
 *
 * <p>Pausing a service stops only its consumption of events. A resumed payment-service can still charge orders that
 * were cancelled meanwhile, and then refunds them. user-service erases a user even while it is paused, but another
 * paused service learns of the erasure only when it is resumed.
 */
@NullMarked
package dev.warren.orders.page;

import org.jspecify.annotations.NullMarked;
