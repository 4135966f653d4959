package dev.warren.system.demo;

import static dev.warren.system.demo.Demo.Story.Customer.POOR;
import static dev.warren.system.demo.Demo.Story.Customer.RICH;
import static dev.warren.system.demo.Demo.Story.Customer.UNKNOWN;
import static dev.warren.system.demo.Demo.Story.FollowUp.CANCEL_PAID;
import static dev.warren.system.demo.Demo.Story.FollowUp.CANCEL_UNPAID;
import static dev.warren.system.demo.Demo.Story.FollowUp.NONE;
import static dev.warren.system.demo.Demo.Story.FollowUp.SHIP_AND_RETURN;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.demo.Demo.Story.Customer;
import dev.warren.system.demo.EventTap.ObservedEvent;
import dev.warren.system.load.Eventually;
import dev.warren.system.load.SampleItem;
import dev.warren.system.load.SampleOrders;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Registers customers, places the order of every {@link Story}, prints its events, and checks its outcome. */
public final class Demo {

    private static final Set<String> FINISHED = Set.of("SENT", "FAILED");
    private static final Set<String> TERMINAL = Set.of("CONFIRMED", "CANCELLED");

    /**
     * The outcome of an order.
     *
     * @param asAnnounced whether it is the outcome that its story expects
     */
    public record Ending(
            int number,
            String title,
            String orderId,
            URI page,
            String status,
            @Nullable String reason,
            String payment,
            String mails,
            boolean asAnnounced) {}

    private final LiveSystem system;
    private final DemoOutput output;
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    public Demo(LiveSystem system, DemoOutput output) {
        this.system = system;
        this.output = output;
    }

    /**
     * Runs all stories concurrently, and returns when all orders are settled and their emails are sent. Blocks for up
     * to about a minute.
     */
    public List<Ending> run() throws IOException, TimeoutException {
        Optional<SampleItem> listed = SampleItem.fromPriceList(system.edge("order-service"));
        SampleItem usual = listed.orElse(SampleItem.book("12.50"));
        BigDecimal tooLittle =
                listed.isEmpty() ? new BigDecimal("10.00") : usual.price().divide(BigDecimal.TWO, RoundingMode.DOWN);
        var customers = Map.of(
                Customer.RICH, register("Ada Rich", "ada.rich@example.com", usual, usual.ampleCredit()),
                Customer.POOR, register("Paul Poor", "paul@example.com", usual, tooLittle));
        String unknownUser = UUID.randomUUID().toString();
        try (var tap = new EventTap(system.administrator(), this::observe)) {
            Story[] stories = Story.all();
            var ids = new ArrayList<String>();
            for (Story story : stories) {
                ids.add(place(
                        story,
                        listed.orElse(SampleItem.book(story.unitPrice())),
                        customers.getOrDefault(story.customer(), unknownUser)));
            }
            for (int i = 0; i < stories.length; i++) {
                follow(i + 1, stories[i], ids.get(i));
            }
            var endings = new ArrayList<Ending>();
            for (int i = 0; i < stories.length; i++) {
                endings.add(ending(i + 1, stories[i], ids.get(i)));
            }
            return endings;
        }
    }

    private String register(String name, String email, SampleItem item, BigDecimal limit) throws IOException {
        var user = system.edge("user-service")
                .post("/users", item.user(name, email, limit))
                .expect(201);
        output.print("Registered user %s with %s %s of credit".formatted(name, limit, item.currency()));
        return user.get("id").asText();
    }

    private synchronized String place(Story story, SampleItem item, String userId) throws IOException {
        var body = story.followUp() == SHIP_AND_RETURN
                ? Delivery.order(item, userId, story.paymentMethod())
                : item.order(userId, story.paymentMethod());
        String id = system.edge("order-service")
                .post("/orders", body)
                .expect(202)
                .get("id")
                .asText();
        numbers.put(id, numbers.size() + 1);
        output.print("#%s %s: POST /orders → 202, order ID %s".formatted(numbers.size(), story.title(), id));
        return id;
    }

    private void follow(int number, Story story, String id) throws IOException {
        if (story.followUp() == NONE) {
            return;
        }
        if (story.followUp() != CANCEL_UNPAID) {
            await(
                    "order " + id + " to be confirmed",
                    () -> order(id).get("status").asText().equals("CONFIRMED"));
        }
        if (story.followUp() == SHIP_AND_RETURN) {
            new Delivery(system.edge("order-service"), output).shipAndReturn(number, id);
            return;
        }
        system.edge("order-service").post("/orders/" + id + "/cancel", Map.of()).expect(202);
        output.print("#%s POST /orders/%s/cancel → 202".formatted(number, id));
    }

    /** On the broker's thread; waits while an order is being placed, so that its number is known. */
    private synchronized void observe(ObservedEvent event) {
        Integer number = numbers.get(event.order());
        if (number != null) {
            output.event(number, event);
        }
    }

    private Ending ending(int number, Story story, String id) {
        await(
                "order " + id + " to settle",
                () -> TERMINAL.contains(order(id).get("status").asText())
                        && order(id).get("settled").asBoolean());
        await(
                "the emails about order " + id,
                () -> ofOrder(id, "notification").stream()
                                .filter(n -> FINISHED.contains(n.get("status").asText()))
                                .count()
                        == story.followUp().emails);
        JsonNode order = order(id);
        String status = order.get("status").asText();
        String reason =
                order.path("reason").isNull() ? null : order.path("reason").asText(null);
        boolean asAnnounced = status.equals(story.status()) && Objects.equals(reason, story.reason());
        return new Ending(
                number,
                story.title(),
                id,
                system.edge("order-service").pageOf(id),
                status,
                reason,
                String.join(
                        ", ",
                        ofOrder(id, "payment").stream()
                                .map(p -> p.get("status").asText())
                                .toList()),
                String.join(
                        ", ",
                        ofOrder(id, "notification").stream()
                                .map(n -> n.get("template").asText() + " "
                                        + n.get("status").asText())
                                .toList()),
                asAnnounced);
    }

    private JsonNode order(String id) {
        return SampleOrders.readUnlessRefused("DEMO_STUCK", system.edge("order-service"), id);
    }

    /** @param resource {@code payment} or {@code notification}, which is also the name of its service */
    private List<JsonNode> ofOrder(String id, String resource) {
        return system.edge(resource + "-service")
                .read("/%ss?orderId=%s".formatted(resource, id))
                .get("items")
                .valueStream()
                .toList();
    }

    private static void await(String what, BooleanSupplier condition) {
        Eventually.until("DEMO_STUCK", what, Eventually.SOON, condition);
    }

    /** One of the demo's orders and how it must end. */
    record Story(
            String title,
            Customer customer,
            String unitPrice,
            String paymentMethod,
            FollowUp followUp,
            String status,
            @Nullable String reason) {

        enum Customer {
            RICH,
            POOR,
            UNKNOWN
        }

        /** What the demo does with the order after it has placed it. */
        enum FollowUp {
            NONE(1),
            CANCEL_UNPAID(1),
            CANCEL_PAID(2),
            SHIP_AND_RETURN(3);

            /** The number of emails about such an order. */
            final int emails;

            FollowUp(int emails) {
                this.emails = emails;
            }
        }

        static Story[] all() {
            return new Story[] {
                new Story("confirmed", RICH, "12.50", "pm_card_visa", NONE, "CONFIRMED", null),
                new Story("card declined", RICH, "20.00", "pm_card_declined", NONE, "CANCELLED", "PAYMENT_DECLINED"),
                new Story(
                        "over the credit limit",
                        POOR,
                        "99.99",
                        "pm_card_visa",
                        NONE,
                        "CANCELLED",
                        "INSUFFICIENT_CREDIT"),
                new Story("unknown user", UNKNOWN, "5.00", "pm_card_visa", NONE, "CANCELLED", "UNKNOWN_USER"),
                new Story("provider fails twice", RICH, "30.00", "pm_card_flaky", NONE, "CONFIRMED", null),
                new Story("provider's reply is lost", RICH, "40.00", "pm_card_lost_reply", NONE, "CONFIRMED", null),
                new Story(
                        "cancelled before payment",
                        RICH,
                        "50.00",
                        "pm_card_slow",
                        CANCEL_UNPAID,
                        "CANCELLED",
                        "BY_STAFF"),
                new Story(
                        "cancelled after payment", RICH, "60.00", "pm_card_visa", CANCEL_PAID, "CANCELLED", "BY_STAFF"),
                new Story("shipped and returned", RICH, "15.00", "pm_card_visa", SHIP_AND_RETURN, "CONFIRMED", null),
            };
        }
    }
}
