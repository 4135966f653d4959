package dev.warren.system.timings;

import dev.warren.system.timings.Row.Stage;
import java.util.List;
import java.util.Map;

/** The HTTP routes. An operator calls them, unless a row names the customer. */
final class RouteRows {

    /** Ends the name of a row that the large customer calls. */
    static final String AS_CUSTOMER = " as the customer";

    /** The routes without a row, and why. */
    static final Map<String, String> LEFT_OUT = Map.of(
            "GET /simulated-provider", "exists only with simulated payments",
            "PUT /simulated-provider", "exists only with simulated payments");

    private static final String PAGE = "a full page";
    private static final String ITEMS = "100 items";
    private static final String DAY = "1,440 orders";

    static final List<Row> ALL = List.of(
            read("GET /orders/{order}" + AS_CUSTOMER).withLarge(ITEMS),
            read("GET /orders/{order}/address"),
            read("GET /orders/{order}/approval"),
            read("GET /orders/{order}/events"),
            read("GET /orders?limit={limit}&to={day}").withLarge(PAGE),
            read("GET /orders?limit={limit}" + AS_CUSTOMER).withLarge(PAGE),
            read("GET /orders?status=CANCELLED" + AS_CUSTOMER),
            read("GET /orders?fulfilled=true&limit={limit}" + AS_CUSTOMER).withLarge(PAGE),
            read("GET /orders?status=CONFIRMED&fulfilled=false&limit={limit}").withLarge(PAGE),
            read("GET /orders?reference=cart-11"),
            read("GET /orders?q=ada11@example.com"),
            read("GET /orders?q=name11x"),
            read("GET /orders?q=12.50&limit={limit}").withLarge(PAGE),
            read("GET /orders?waiting=CREDIT&limit=1"),
            read("GET /orders/waiting"),
            read("GET /orders/approvers"),
            read("GET /orders/searches?limit={limit}").withLarge(PAGE),
            write(202, "POST /orders" + AS_CUSTOMER, "{orderBody}").withLarge(ITEMS),
            write(202, "PUT /orders/{newOrder}/address", Bodies.ADDRESS.replace("10115", "{number}")),
            write(202, "POST /orders/{newOrder}/cancel", "").withLarge(ITEMS),
            write(202, "POST /orders/{newOrder}/fulfill", """
                    {"carrier": "DHL", "items": [{items}], "expectedVersion": {version}}""").withLarge(ITEMS),
            write(202, "PUT /orders/{newShipped}/shipments/1", """
                    {"carrier": "UPS"}"""),
            write(202, "POST /orders/{newShipped}/returns", """
                    {"items": [{items}], "restock": true, "expectedVersion": {version}}""").withLarge(ITEMS),
            write(200, "POST /orders/{newShipped}/returns/preview", """
                    {"items": [{items}]}""").withLarge(ITEMS),
            write(202, "POST /orders/{newWaiting}/resend", ""),
            write(200, "POST /orders/waiting/resend?cause={newCause}", ""),
            read("GET /prices?sku=ARTICLE-1" + AS_CUSTOMER),
            read("GET /prices?limit={limit}" + AS_CUSTOMER).withLarge(PAGE),
            write(204, "POST /prices", "{prices}").withLarge("500 prices"),
            write(204, "DELETE /prices?sku={newPrice}", ""),
            read("GET /payments/{payment}"),
            read("GET /payments?orderId={order}"),
            read("GET /payments?limit={limit}" + AS_CUSTOMER).withLarge(PAGE),
            read("GET /payments?to={day}&limit={limit}").withLarge(PAGE),
            read("GET /payments?needsSomebody=true"),
            read("GET /payments/refunds?limit={limit}").withLarge(PAGE),
            read("GET /payments/export?from={day}&to={day}").withLarge(DAY),
            write(202, "PUT /payments/{newUnpaid}/method", """
                    {"paymentMethod": "pm_card_visa"}"""),
            write(202, "POST /payments/{newPayment}/refunds", "{}"),
            write(202, "POST /payments/{newFailedRefund}/repaid", ""),
            write(202, "POST /payments/{newFailedRefund}/retry", ""),
            write(202, "POST /payments/{newFailedRefund}/decisions", """
                    {"owed": "{owed}", "refund": {owedAmount}, "expectedVersion": {owedVersion}}"""),
            read("GET /notifications?orderId={order}"),
            read("GET /notifications?limit={limit}" + AS_CUSTOMER).withLarge(PAGE),
            read("GET /notifications/{email}/text").withLarge(ITEMS),
            write(202, "POST /notifications/{newEmail}/resend", ""),
            write(200, "POST /notifications/failed/resend?from={newFailure}", ""),
            read("GET /users/{customer}"),
            read("GET /users?limit={limit}").withLarge(PAGE),
            read("GET /users?email=ada11@example.com"),
            read("GET /users/{customer}/orders?limit={limit}").withLarge(PAGE),
            read("GET /users/{customer}/notes?limit={limit}").withLarge(PAGE),
            read("GET /users/{exported}/export").withLarge("200 orders"),
            write(201, "POST /users", Bodies.USER),
            write(200, "PATCH /users/{newUser}", """
                    {"name": "Ada Lovelace"}"""),
            write(200, "PUT /users/{newUser}/credit-limit", """
                    {"amount": "100.00", "currency": "EUR"}"""),
            write(200, "DELETE /users/{newLimited}/credit-limit", ""),
            write(201, "POST /users/{customer}/notes", """
                    {"orderId": "{order}", "text": "Called about the delivery."}"""),
            write(202, "DELETE /users/{newUser}", ""),
            read("GET /dead-letters?limit={limit}").withLarge(PAGE),
            read("GET /dead-letters/{letter}"),
            read("GET /dead-letters/forecast?type={type}"),
            write(200, "PUT /dead-letters/{newLetter}", """
                    {"version": {letterVersion}, "headers": {"note": "edited"}}"""),
            write(200, "DELETE /dead-letters/{newLetter}?reason=timed", ""),
            write(202, "POST /dead-letters/{newRepaired}/redrive", ""),
            write(202, "POST /dead-letters/redrive?type={newRepairedType}", ""),
            write(200, "GET /dead-letters/redrives/{newRedrive}", ""),
            write(200, "GET /traces/{newTrace}", ""),
            read("GET /page/api/stages"),
            read("GET /page/api/totals?since={midnight}"),
            read("GET /page/api/totals?since={midnight}" + AS_CUSTOMER),
            read("GET /page/api/orders?limit={limit}").withLarge(PAGE),
            read("GET /page/api/orders?stage=SETTLED&limit={limit}").withLarge(PAGE),
            read("GET /page/api/orders/{order}/journal?at={startSecond}"),
            read("GET /page/api/customers?q=name11x"),
            read("GET /page/api/reversals?orders={order}"),
            read("GET /page/api/paused"),
            constant("GET /page/api/missing"),
            constant("GET /page/api/consumers"),
            constant("GET /page/api/session"),
            read("GET /health"),
            read("GET /health/readiness"),
            read("GET /prometheus"),
            constant("GET /health/liveness"),
            constant("GET /info"),
            constant("GET /loggers"),
            constant("GET /loggers/dev.warren"),
            write(200, "POST /loggers/timed", """
                    {"configuredLevel": "INFO"}"""),
            constant("GET /services"),
            constant("GET /services/order-service"),
            write(200, "PUT /registry/timed", "{\"port\": {port}}"),
            write(204, "DELETE /registry/timed/{newInstance}", ""),
            constant("GET /openapi"),
            constant("GET /asyncapi"),
            constant("GET /schemas"),
            constant("GET /schemas/order.placed.v2"));

    private RouteRows() {}

    static Row read(String name) {
        return write(200, name, "").in(Stage.READ);
    }

    /** A read that does not depend on the stored data. */
    private static Row constant(String name) {
        return write(200, name, "");
    }

    private static Row write(int status, String name, String body) {
        return new Row(name, Stage.LAST, null, inputs -> {
            var request = inputs.client
                    .request(inputs.fill(name), inputs.fill(body), token(name, inputs))
                    .build();
            return () -> inputs.client.send(request, status).length;
        });
    }

    static String token(String name, Inputs inputs) {
        return name.contains(AS_CUSTOMER) ? inputs.client.tokenOf(inputs.data.largeCustomer) : inputs.client.operator;
    }
}
