package dev.warren.system.tour;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.system.load.Edge;
import dev.warren.system.load.Looking;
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
 * Breaks the running system, shows what happens, repairs it, and compares the books. Each step is over when what it shows was seen. The
 * tour's outage and dead letters are removed however it ends.
 */
public final class Tour {

    static final String STUCK = "TOUR_STUCK";
    private static final int COPIES = 3;
    private static final String PROVIDER = "/simulated-provider";

    /** A deadline that is further away is not waited for: the customer loses patience. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Edge door;
    private final Damage damage;
    private final Guide guide;

    /** Volatile, because a shutdown hook reads it. */
    private volatile Set<String> damaged = Set.of();

    /** @param door any edge: it answers for the whole system */
    public Tour(Edge door, ConnectionFactory broker, Guide guide) {
        this.door = door;
        this.damage = new Damage(broker);
        this.guide = guide;
    }

    /**
     * Goes all the way; blocks for one to four minutes, and as long as the guide does.
     *
     * @throws LocalException {@code TOUR_STUCK} if something was not seen in time, {@code NO_BALANCE} if the books do not balance
     */
    public void run() throws IOException, TimeoutException {
        try {
            SampleItem item = SampleItem.fromPriceList(door).orElse(SampleItem.book("12.50"));
            String user = register(item);
            goWell(user, item);
            List<String> waiting = breakProvider(user, item);
            List<JsonNode> cancelled = compensate(waiting);
            TourLetters letters = damage(cancelled);
            sendBackDamaged(letters);
            repair(waiting, letters);
            sendBackMended(letters);
            compareBooks(user);
        } finally {
            tidyUp();
        }
    }

    /** Ends the tour's outage, and discards those of its dead letters that are still parked. */
    public void tidyUp() throws IOException {
        try {
            mendProvider();
        } finally {
            new TourLetters(door, damaged).discard();
        }
    }

    private void mendProvider() throws IOException {
        door.put(PROVIDER, Map.of()).expect(200);
    }

    private String register(SampleItem item) throws IOException {
        return door.post("/users", item.user("Ada on Tour", "ada.on.tour@example.com", item.ampleCredit()))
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
        door.put(PROVIDER, Map.of("outage", true)).expect(200);
        List<String> waiting = place(user, item);
        awaitAll(waiting, "are waiting for payment", Tour::waitsForPayment);
        return waiting;
    }

    private List<JsonNode> compensate(List<String> waiting) throws IOException {
        Instant deadline =
                Instant.parse(order(waiting.getLast()).get("deadline").asText());
        boolean isSoon = deadline.isBefore(Instant.now().plus(PATIENCE));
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
                door.post("/orders/" + id + "/cancel").expect(202);
            }
        }
        return awaitAll(
                waiting, "are cancelled and have their credit released", is("CANCELLED"), PATIENCE.plus(Looking.SOON));
    }

    private TourLetters damage(List<JsonNode> cancelled) throws IOException, TimeoutException {
        guide.begins(
                4,
                "Publish malformed messages",
                "The tour publishes copies of three messages in which the amount is a number"
                        + " instead of a string. They cannot be parsed and become dead letters.");
        damaged = damage.of(cancelled);
        var letters = new TourLetters(door, damaged);
        Looking.until(
                STUCK,
                "the dead letters of user-service",
                Looking.SOON,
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
        Redriven redriven = letters.sendBack();
        require(redriven.failure().isPresent(), "fail again", redriven);
    }

    private void repair(List<String> waiting, TourLetters letters) throws IOException {
        guide.begins(
                6,
                "Restore the provider and fix the messages",
                "The provider becomes available again, and pending calls are retried with the same"
                        + " idempotency key. The tour edits the dead letters so that their amounts are"
                        + " strings.");
        mendProvider();
        guide.sees("%s messages fixed".formatted(letters.mend()));
        awaitAll(
                waiting,
                "are settled, with no replies outstanding",
                order -> order.get("settled").asBoolean());
    }

    private void sendBackMended(TourLetters letters) throws IOException {
        guide.begins(
                7, "Redrive the fixed messages", "This time the canary is handled, and the other dead letters follow.");
        Redriven redriven = letters.sendBack();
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

    private void compareBooks(String user) {
        guide.begins(8, "Verify the balances", "No credit or money was lost, and the customer was not charged twice.");
        TourBooks.of(door, user).requireBalance().lines().forEach(guide::sees);
    }

    private List<String> place(String user, SampleItem item) throws IOException {
        var ids = new ArrayList<String>();
        for (int n = 0; n < COPIES; n++) {
            var body = item.order(user, "pm_card_visa");
            ids.add(door.post("/orders", body).expect(202).get("id").asText());
        }
        return ids;
    }

    private void awaitAll(List<String> ids, String what, Predicate<JsonNode> isSo) {
        awaitAll(ids, what, isSo, Looking.SOON);
    }

    private List<JsonNode> awaitAll(List<String> ids, String what, Predicate<JsonNode> isSo, Duration atMost) {
        Looking.until(
                STUCK, "orders that " + what, atMost, () -> orders(ids).stream().allMatch(isSo));
        guide.sees("%s orders %s".formatted(ids.size(), what));
        return orders(ids);
    }

    private List<JsonNode> orders(List<String> ids) {
        return ids.stream().map(this::order).toList();
    }

    private JsonNode order(String id) {
        return SampleOrders.readUnlessRefused(STUCK, door, id);
    }

    private static Predicate<JsonNode> is(String status) {
        return order -> order.get("status").asText().equals(status);
    }

    private static boolean waitsForPayment(JsonNode order) {
        return order.get("waitingFor").asText().equals("payment");
    }

    /** Whoever is told what the tour does and sees. */
    public interface Guide {

        /** A step begins; may block until its reader is ready for it. */
        void begins(int number, String title, String text);

        /** Something that was to be seen was seen. */
        void sees(String what);
    }

    /**
     * What the tour's customer has, owes and paid; read from three services.
     *
     * @param sold the totals of the confirmed orders
     * @param kept what was captured and not refunded
     * @param unsettled orders that somebody owes an answer
     */
    record TourBooks(
            BigDecimal limit,
            BigDecimal reserved,
            BigDecimal available,
            BigDecimal sold,
            BigDecimal kept,
            int unsettled) {

        static TourBooks of(Edge door, String user) {
            JsonNode credit = door.read("/users/" + user).get("credit");
            var sold = BigDecimal.ZERO;
            var kept = BigDecimal.ZERO;
            int unsettled = 0;
            for (JsonNode order : door.read("/orders?limit=100&userId=" + user).get("items")) {
                sold = order.get("status").asText().equals("CONFIRMED") ? sold.add(amount(order, "total")) : sold;
                unsettled += order.get("settled").asBoolean() ? 0 : 1;
                for (JsonNode payment : door.read(
                                "/payments?orderId=" + order.get("id").asText())
                        .get("items")) {
                    kept = payment.get("status").asText().equals("CAPTURED")
                            ? kept.add(amount(payment, "amount"))
                            : kept;
                }
            }
            return new TourBooks(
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
        TourBooks requireBalance() {
            if (!balance()) {
                throw new LocalException(
                        "NO_BALANCE",
                        String.join("; ", lines()) + ". The balances do not match. For details, run ./warren check");
            }
            return this;
        }
    }
}
