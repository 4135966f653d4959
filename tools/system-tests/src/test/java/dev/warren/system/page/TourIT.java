package dev.warren.system.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.extras.settings.Change;
import dev.warren.extras.settings.Changes;
import dev.warren.system.check.Limits;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.http.Edge;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.tour.Tour;
import dev.warren.system.tour.Tour.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tour as the terminal goes it. */
@OnThePage
@Tag("slow")
class TourIT {

    @Test
    void it_breaks_the_system_waits_for_the_deadline_repairs_its_own_and_the_books_balance(Rig system)
            throws Exception {
        ServiceProcess orders = system.service("order-service");
        // The tour waits for a deadline of less than 90 seconds. The listener brings it forward.
        setPaymentDeadline(system, "80s");
        var told = new ArrayList<String>();
        Set<String> before = violations(system);
        try (var foreign = new ForeignLetters(system);
                var prices = new YenPriceList(orders.edge())) {
            new Tour(orders.edge(), system.broker().administrator(), new Listener(told, system)).run();
            foreign.areUntouched();
        } finally {
            setPaymentDeadline(system, null);
        }
        assertThat(violations(system)).isSubsetOf(before);
        assertThat(told)
                .anyMatch(it -> it.startsWith("3: Cancel the waiting orders")
                        && it.endsWith("The tour waits for the deadline."))
                .contains("3 messages fixed")
                .anyMatch(it -> it.matches("1 of 3 sent, 0 handled: dead letter .* failed again: .*"))
                .anyMatch(it -> it.startsWith("3 of 3 sent, 3 handled"))
                .contains("Money: 3600 captured and not refunded = 3600 of confirmed orders");
    }

    @Test
    void a_tour_that_is_interrupted_leaves_no_dead_letter_and_no_outage(Rig system) {
        Edge shop = system.edge("order-service");
        String parked = "/services/user-service/dead-letters?status=PARKED";
        List<String> before = shop.read(parked).findValuesAsText("id");
        var leaving = new Guide() {
            @Override
            public void begins(int number, String title, String text) {
                if (number == 5) {
                    throw new CancellationException();
                }
            }

            @Override
            public void sees(String what) {}
        };

        assertThatThrownBy(new Tour(shop, system.broker().administrator(), leaving)::run)
                .isInstanceOf(CancellationException.class);

        assertThat(shop.read(parked).findValuesAsText("id")).isEqualTo(before);
        assertThat(shop.read("/simulated-provider").get("outage").asBoolean()).isFalse();
    }

    @Test
    void another_teams_queue_is_listed_apart_whatever_its_name(Rig system) throws Exception {
        String queue = "order-service.events-audit";
        try (var connection = system.broker().administrator().newConnection();
                var channel = connection.createChannel()) {
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            assertThat(system.live().foreignQueues())
                    .contains(queue + ", message count 0")
                    .noneMatch(it -> it.contains("user-service"));
            channel.queueDelete(queue);
        }
    }

    /** Of the rule that only what was published is handled: the others need a system at rest. */
    private static Set<String> violations(Rig system) {
        var found = new TreeSet<String>();
        Shares.check(system.live(), Limits.DEFAULT, it -> found.add(it.toString()));
        found.removeIf(it -> !it.contains("message in the inbox of user-service"));
        return found;
    }

    /** Blocks until order-service has taken it. */
    private static void setPaymentDeadline(Rig system, @Nullable String value) throws IOException {
        var change = new Change(Instant.now(), "the tour", null, "orders.payment-deadline", value, null);
        Changes.append(system.settings(), change);
        String taken = value == null ? "Setting reverted: " + change.setting() : "Setting applied: " + change;
        await().until(() ->
                Files.readString(system.service("order-service").log()).contains(taken));
    }

    /** Makes the payment deadlines that this test has shortened expire now. */
    private static void expirePaymentDeadlines(Rig system) {
        try (var connection = system.database().connect("order-service");
                var statement = connection.createStatement()) {
            statement.execute("""
                    update orders set deadline = now() where id in (
                        select id from orders where status = 'CREDIT_RESERVED' and deadline < now() + interval '90 seconds'
                        order by id for update)""");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private record Listener(List<String> told, Rig system) implements Guide {

        @Override
        public void begins(int number, String title, String text) {
            told.add(number + ": " + title + ": " + text);
            if (title.equals("Cancel the waiting orders")) {
                Edge payments = system.edge("payment-service");
                await().untilAsserted(() ->
                        assertThat(payments.troubles()).anyMatch(it -> it.startsWith("payment-provider: ")));
                expirePaymentDeadlines(system);
            }
        }

        @Override
        public void sees(String what) {
            told.add(what);
        }
    }
}
