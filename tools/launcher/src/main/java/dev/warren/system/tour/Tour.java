package dev.warren.system.tour;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Eventually;
import dev.warren.system.load.SampleItem;
import dev.warren.system.load.SampleOrders;
import dev.warren.system.tour.TourLetters.Redriven;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Injects failures into the running system, shows their effects, repairs them, and checks that the money balances. Each
 * step waits until its effect is visible. The tour's outage and dead letters are removed however it ends.
 */
public final class Tour {

    static final String STUCK = "TOUR_STUCK";
    private static final int COPIES = 3;
    private static final String PROVIDER = "/simulated-provider";

    /** The tour does not wait for a deadline that is further away. The customer cancels the order instead. */
    private static final Duration LONGEST_DEADLINE = Duration.ofSeconds(90);

    private final Edge gateway;
    private final Damage damage;
    private final Guide guide;

    /** Volatile, because a shutdown hook reads it. */
    private volatile Set<String> damaged = Set.of();

    /** @param gateway a client for the shop's gateway */
    public Tour(Edge gateway, ConnectionFactory broker, Guide guide) {
        this.gateway = gateway;
        this.damage = new Damage(broker);
        this.guide = guide;
    }

    /**
     * Runs all steps. Blocks for one to four minutes, plus the guide's pauses.
     *
     * @throws LocalException {@code TOUR_STUCK} if an effect did not appear in time, {@code NO_BALANCE} if the money
     *     does not balance
     */
    public void run() throws IOException, TimeoutException {
        try {
            SampleItem item = SampleItem.fromPriceList(gateway).orElse(SampleItem.book("12.50"));
            String user = register(item);
            goWell(user, item);
            List<String> waiting = breakProvider(user, item);
            List<JsonNode> cancelled = compensate(waiting);
            TourLetters letters = damage(cancelled);
            sendBackDamaged(letters);
            repair(waiting, letters);
            redriveCorrected(letters);
            checkBalance(user);
        } finally {
            cleanUp();
        }
    }

    /** Ends the tour's outage, and discards those of its dead letters that are still parked. */
    public void cleanUp() throws IOException {
        try {
            restoreProvider();
        } finally {
            new TourLetters(gateway, damaged).discard();
        }
    }

    private void restoreProvider() throws IOException {
        gateway.put(PROVIDER, Map.of()).expect(200);
    }

    private String register(SampleItem item) throws IOException {
        return gateway.post("/users", item.user("Ada on Tour", "ada.on.tour@example.com", item.ampleCredit()))
                .expect(201)
                .get("id")
                .asText();
    }

    private void goWell(String user, SampleItem item) throws IOException {
        guide.begins(
                1,
                "Place successful orders",
                "A customer with %s %s of credit places three orders.".formatted(item.ampleCredit(), item.currency()));
        awaitAll(place(user, item), "are confirmed", is("CONFIRMED"));
    }

    private List<String> breakProvider(String user, SampleItem item) throws IOException {
        guide.begins(
                2,
                "Simulate a payment provider outage",
                "The provider becomes unavailable, and the customer places three more orders. The"
                        + " orders are still accepted.");
        gateway.put(PROVIDER, Map.of("outage", true)).expect(200);
        List<String> waiting = place(user, item);
        awaitAll(waiting, "are waiting for payment", Tour::waitsForPayment);
        return waiting;
    }

    private List<JsonNode> compensate(List<String> waiting) throws IOException {
        Instant deadline =
                Instant.parse(order(waiting.getLast()).get("deadline").asText());
        boolean isSoon = deadline.isBefore(Instant.now().plus(LONGEST_DEADLINE));
        guide.begins(
                3,
                "Cancel the waiting orders",
                "The orders are cancelled automatically at their deadline, %s. %s"
                        .formatted(
                                deadline,
                                isSoon
                                        ? "The tour waits for the deadline."
                                        : "To save time, the tour cancels them now. (For a shorter"
                                                + " deadline, start Warren with ORDERS_PAYMENT_DEADLINE=30s"
                                                + " ./warren up.)"));
        if (!isSoon) {
            for (String id : waiting) {
                gateway.post("/orders/" + id + "/cancel").expect(202);
            }
        }
        return awaitAll(
                waiting,
                "are cancelled and have their credit released",
                is("CANCELLED"),
                LONGEST_DEADLINE.plus(Eventually.SOON));
    }

    private TourLetters damage(List<JsonNode> cancelled) throws IOException, TimeoutException {
        guide.begins(
                4,
                "Publish malformed messages",
                "The tour publishes copies of three messages in which the amount is a number"
                        + " instead of a string. They cannot be parsed and become dead letters.");
        damaged = damage.of(cancelled);
        var letters = new TourLetters(gateway, damaged);
        Eventually.until(
                STUCK,
                "the dead letters of user-service",
                Eventually.SOON,
                () -> letters.found().size() == cancelled.size());
        List<JsonNode> found = letters.found();
        guide.sees("%s dead letters in user-service: %s"
                .formatted(found.size(), found.getFirst().get("reason").asText()));
        return letters;
    }

    private void sendBackDamaged(TourLetters letters) throws IOException {
        guide.begins(
                5,
                "Redrive without a fix",
                "One dead letter, the canary, is redriven first. The others follow only if it is"
                        + " handled. The message is still malformed, so the canary fails.");
        Redriven redriven = letters.redrive();
        require(redriven.failure().isPresent(), "fail again", redriven);
    }

    private void repair(List<String> waiting, TourLetters letters) throws IOException {
        guide.begins(
                6,
                "Restore the provider and fix the messages",
                "The provider becomes available again, and pending calls are retried with the same"
                        + " idempotency key. The tour edits the dead letters so that their amounts are"
                        + " strings.");
        restoreProvider();
        guide.sees("%s messages fixed".formatted(letters.correct()));
        awaitAll(
                waiting,
                "are settled, with no replies outstanding",
                order -> order.get("settled").asBoolean());
    }

    private void redriveCorrected(TourLetters letters) throws IOException {
        guide.begins(
                7, "Redrive the fixed messages", "This time the canary is handled, and the other dead letters follow.");
        Redriven redriven = letters.redrive();
        require(redriven.isDone(), "be handled", redriven);
    }

    private void require(boolean isSo, String expected, Redriven redriven) {
        if (!isSo) {
            throw new LocalException(
                    STUCK,
                    ("expected the redriven dead letters to %s, but the result was: %s. To see the"
                                    + " parked ones, run ./warren dead-letters list")
                            .formatted(expected, redriven.describe()));
        }
        guide.sees(redriven.describe());
    }

    private void checkBalance(String user) {
        guide.begins(8, "Verify the balances", "No credit or money was lost, and the customer was not charged twice.");
        TourBalance.of(gateway, user).requireBalance().lines().forEach(guide::sees);
    }

    private List<String> place(String user, SampleItem item) throws IOException {
        var ids = new ArrayList<String>();
        for (int n = 0; n < COPIES; n++) {
            var body = item.order(user, "pm_card_visa");
            ids.add(gateway.post("/orders", body).expect(202).get("id").asText());
        }
        return ids;
    }

    private void awaitAll(List<String> ids, String what, Predicate<JsonNode> isSo) {
        awaitAll(ids, what, isSo, Eventually.SOON);
    }

    private List<JsonNode> awaitAll(List<String> ids, String what, Predicate<JsonNode> isSo, Duration atMost) {
        Eventually.until(
                STUCK, "orders that " + what, atMost, () -> orders(ids).stream().allMatch(isSo));
        guide.sees("%s orders %s".formatted(ids.size(), what));
        return orders(ids);
    }

    private List<JsonNode> orders(List<String> ids) {
        return ids.stream().map(this::order).toList();
    }

    private JsonNode order(String id) {
        return SampleOrders.readUnlessRefused(STUCK, gateway, id);
    }

    private static Predicate<JsonNode> is(String status) {
        return order -> order.get("status").asText().equals(status);
    }

    private static boolean waitsForPayment(JsonNode order) {
        return order.get("waitingFor").asText().equals("payment");
    }

    /** Receives the tour's steps and observations. */
    public interface Guide {

        /** A step begins; may block until its reader is ready for it. */
        void begins(int number, String title, String text);

        /** Reports an expected effect. */
        void sees(String what);
    }

    /**
     * The credit and the payments of the tour's customer, read from three services.
     *
     * @param sold the totals of the confirmed orders
     * @param kept what was captured and not refunded
     * @param unsettled the orders that still wait for a reply
     */
    record TourBalance(
            BigDecimal limit,
            BigDecimal reserved,
            BigDecimal available,
            BigDecimal sold,
            BigDecimal kept,
            int unsettled) {

        static TourBalance of(Edge gateway, String user) {
            JsonNode credit = gateway.read("/users/" + user).get("credit");
            var sold = BigDecimal.ZERO;
            var kept = BigDecimal.ZERO;
            int unsettled = 0;
            for (JsonNode order :
                    gateway.read("/orders?limit=100&userId=" + user).get("items")) {
                sold = order.get("status").asText().equals("CONFIRMED") ? sold.add(amount(order, "total")) : sold;
                unsettled += order.get("settled").asBoolean() ? 0 : 1;
                for (JsonNode payment : gateway.read(
                                "/payments?orderId=" + order.get("id").asText())
                        .get("items")) {
                    kept = payment.get("status").asText().equals("CAPTURED")
                            ? kept.add(amount(payment, "amount"))
                            : kept;
                }
            }
            return new TourBalance(
                    amount(credit, "limit"),
                    amount(credit, "reserved"),
                    amount(credit, "available"),
                    sold,
                    kept,
                    unsettled);
        }

        private static BigDecimal amount(JsonNode holder, String money) {
            return new BigDecimal(holder.get(money).get("amount").asText());
        }

        boolean balance() {
            return reserved.add(available).compareTo(limit) == 0
                    && reserved.signum() == 0
                    && kept.compareTo(sold) == 0
                    && unsettled == 0;
        }

        List<String> lines() {
            return List.of(
                    "Credit: %s reserved + %s available = %s, the limit".formatted(reserved, available, limit),
                    "Credit: %s reserved, and paid or cancelled orders should hold none".formatted(reserved),
                    "Money: %s captured and not refunded = %s of confirmed orders".formatted(kept, sold),
                    "%s orders not settled".formatted(unsettled));
        }

        /** @throws LocalException {@code NO_BALANCE} */
        TourBalance requireBalance() {
            if (!balance()) {
                throw new LocalException(
                        "NO_BALANCE",
                        String.join("; ", lines()) + ". The balances do not match. For details, run ./warren check");
            }
            return this;
        }
    }
}
