package dev.warren.system.admin;

import static dev.warren.system.http.ServiceCalls.done;
import static dev.warren.system.http.ServiceCalls.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Looks up orders for support staff. */
@Command(name = "orders", description = "Find orders, list delayed orders, or repeat the request that they wait for.")
public final class OrdersCommand extends CommandGroup {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Command(name = "find", description = "Find orders, newest first. Exits with 1 if no order matches.")
    int find(
            @Mixin SystemOptions which,
            @Parameters(
                            paramLabel = "TEXT",
                            arity = "1..*",
                            description = "An email address, customer name, amount, date, order reference, payment"
                                    + " reference or id, or the beginning or end of an order id.")
                    List<String> words,
            @Option(
                            names = "--limit",
                            defaultValue = "20",
                            description = "Maximum number of orders, 1 to 200 (default: ${DEFAULT-VALUE}).")
                    int limit) {
        Edge gateway = which.gateway();
        JsonNode page = done(() ->
                gateway.get("/orders?limit=" + limit + parameter("q", Optional.of(String.join(" ", words)))));
        print(page, customers(gateway, page));
        if (page.get("items").isEmpty()) {
            err().println("No order matches.");
            return 1;
        }
        return 0;
    }

    @Command(
            name = "waiting",
            description = "List orders that have been waiting longer than usual, grouped by cause, and payments"
                    + " that need an operator.")
    int waiting(
            @Mixin SystemOptions which,
            @Option(
                            names = "--limit",
                            defaultValue = "5",
                            description = "Maximum number of orders per cause, 1 to 200 (default: ${DEFAULT-VALUE}).")
                    int limit) {
        Edge gateway = which.gateway();
        JsonNode groups = done(() -> gateway.get("/orders/waiting")).get("items");
        if (groups.isEmpty()) {
            out().println("No orders have been waiting longer than usual.");
        }
        for (JsonNode it : groups) {
            out().printf(
                            "%s %s for %s since %s%n  If you do nothing: %s%s%n  What to do:        %s%n",
                            it.get("orders"),
                            it.get("orders").asLong() == 1 ? "order waiting" : "orders waiting",
                            text(it, "waitsFor"),
                            time(it, "since"),
                            text(it, "end"),
                            it.hasNonNull("firstEnd") ? " (first deadline: " + time(it, "firstEnd") + ")" : "",
                            step(it, which));
            print(done(() -> gateway.get("/orders?limit=%s&waiting=%s".formatted(limit, text(it, "cause")))), Map.of());
        }
        for (JsonNode it : done(() -> gateway.get("/payments?needsSomebody=true&limit=200"))
                .get("items")) {
            out().printf(
                            "The payment for order %s has been %s since %s: %s%n",
                            text(it, "orderId"), text(it, "status"), time(it, "updatedAt"), remedy(it));
            for (JsonNode owed : it.path("owed")) {
                out().printf(
                                "  It owes %s %s for %s: %s%n",
                                text(owed.get("amount"), "currency"),
                                text(owed.get("amount"), "amount"),
                                text(owed, "id"),
                                text(owed, "cause"));
            }
        }
        return 0;
    }

    private String remedy(JsonNode payment) {
        JsonNode disputes = payment.get("disputes");
        return switch (text(payment, "status")) {
            case "DISPUTED" ->
                "respond to the dispute at the payment provider by " + time(disputes.get(disputes.size() - 1), "until");
            case "UNRESOLVED" ->
                ("if the provider still knows the idempotency key or never performed the call, repeat it with POST"
                                + " /payments/%s/retry")
                        .formatted(text(payment, "id"));
            default ->
                "settle what /payments/%s owes; see docs/operations/runbooks.md#a-payment-needs-an-operator"
                        .formatted(text(payment, "id"));
        };
    }

    @Command(
            name = "resend",
            description = "Resend the pending request of the orders that are waiting for the given cause.")
    int resend(
            @Mixin SystemOptions which,
            @Parameters(
                            paramLabel = "CAUSE",
                            description =
                                    "The cause, as it appears in the resend command that orders waiting suggests.")
                    String cause) {
        JsonNode done = done(() -> which.gateway()
                .post("/orders/waiting/resend?" + parameter("cause", Optional.of(cause.toUpperCase(Locale.ROOT)))));
        out().println(done.get("orders") + " resent"
                + (done.get("more").asBoolean() ? ". More orders are waiting; run the command again." : ""));
        return 0;
    }

    /** Only payment-service knows the state of its provider. */
    private static String step(JsonNode group, SystemOptions which) {
        String usual = text(group, "step");
        if (!group.path("resendHelps").asBoolean()
                || !List.of("PAYMENT", "REFUND").contains(text(group, "cause"))) {
            return usual;
        }
        try {
            return duringOutage(which.edge(Service.PAYMENT).within(TIMEOUT).troubles())
                    .orElse(usual);
        } catch (LocalException notRunning) {
            return usual;
        }
    }

    static Optional<String> duringOutage(List<String> troubles) {
        return troubles.stream()
                .filter(it -> it.startsWith("payment-provider: "))
                .findFirst()
                .map(("wait for the payment provider. The orders continue automatically when it is"
                        + " available again (%s)")::formatted);
    }

    /** Returns the customers by user id. The orders are shown without them if user-service is unavailable. */
    private static Map<String, String> customers(Edge gateway, JsonNode page) {
        var customers = new HashMap<String, String>();
        Edge impatient = gateway.within(TIMEOUT);
        for (String id : Set.copyOf(page.findValuesAsText("userId"))) {
            try {
                JsonNode user = impatient.get("/users/" + id).body();
                if (user.hasNonNull("email")) {
                    customers.put(
                            id,
                            "  %s <%s>"
                                    .formatted(text(user, "name"), text(user, "email"))
                                    .replaceAll("\\p{Cc}", " "));
                }
            } catch (IOException noAnswer) {
                break;
            }
        }
        return customers;
    }

    private void print(JsonNode page, Map<String, String> customers) {
        for (JsonNode it : page.get("items")) {
            out().printf(
                            "  %s  %s  %10s %s  %s%s%s%s%n",
                            text(it, "id"),
                            time(it, "placedAt"),
                            text(it, "total/amount"),
                            text(it, "total/currency"),
                            text(it, "status"),
                            reason(it),
                            it.hasNonNull("waitingFor") ? ", waiting for " + text(it, "waitingFor") : "",
                            customers.getOrDefault(text(it, "userId"), ""));
        }
        if (page.hasNonNull("nextCursor")) {
            out().println("  … more orders match; raise --limit to see them");
        }
    }

    /** The approver's code is more specific than the reason. */
    static String reason(JsonNode order) {
        if (order.hasNonNull("refusalCode")) {
            return ", not approved: " + text(order, "refusalCode");
        }
        return order.hasNonNull("reason") ? " " + text(order, "reason") : "";
    }

    private static String text(JsonNode it, String path) {
        return it.at("/" + path).asText();
    }

    private static String time(JsonNode it, String field) {
        return text(it, field).replaceFirst("\\.\\d+", "");
    }
}
