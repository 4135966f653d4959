package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.payments.PaymentService;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.load.Load;
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.Replay;
import dev.warren.system.replay.Selection;
import dev.warren.system.replay.Target;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What was said is told again.
 *
 * <p>{@code -Dwarren.replayed-orders=100000 -Dtest.heap=4g} replays a day's events twice to every service.
 */
@ExtendWith(SharedRig.class)
@Tag("slow")
class ReplayIT {

    private static final Logger log = LoggerFactory.getLogger(ReplayIT.class);
    private static final String LEFT_ALONE = "warren_replays_left_alone_total[{].*";
    private static final String REQUESTED = "order.payment-requested.v1";

    /** A day's worth takes a while: {@code -Dwarren.replayed-orders=100000}. */
    private static final int ORDERS = Integer.getInteger("warren.replayed-orders", 20);

    private static Rig system;
    private static Load load;

    private final Instant start = Instant.now();

    @BeforeAll
    static void start(Rig rig) throws IOException {
        system = rig;
        load = new Load(rig.edge("order-service"));
    }

    @Test
    void everything_told_twice_to_everybody_changes_no_balance_captures_nothing_and_mails_nothing() throws Exception {
        Audit.ofOwnOrders(system, load.place(ORDERS, 32));
        Snapshot before = Snapshot.of(system);
        String marker = Snapshot.marker(system, "order-service");
        for (int time = 1; time <= 2; time++) {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (var told : threads.invokeAll(SystemTopology.PARTICIPANTS.stream()
                        .map(participant -> (Callable<Void>) () -> tellHistory(participant))
                        .toList())) {
                    told.get();
                }
            }
        }
        // Otherwise chance would decide whether the periodic exchange of markers falls between the snapshots.
        await().until(() -> !Snapshot.marker(system, "order-service").equals(marker));
        Snapshot after = Snapshot.of(system);

        assertThat(after.differencesFrom(before)).isEmpty();
    }

    private Void tellHistory(Participant participant) throws Exception {
        double leftAlone = system.service(participant.name()).metric(LEFT_ALONE);
        var outcome = replay(participant, false).send(told -> {});
        log.info("told {} {} messages, {}/s", participant.name(), outcome.sent(), (long) outcome.perSecond());
        assertThat(outcome.sent()).isGreaterThanOrEqualTo(ORDERS);
        await().untilAsserted(
                        () -> assertThat(system.service(participant.name()).metric(LEFT_ALONE))
                                .isEqualTo(leftAlone + outcome.sent()));
        return null;
    }

    @Test
    void what_a_lost_binding_missed_is_handled_when_it_is_told_as_missed_and_not_when_it_is_told_as_history()
            throws Exception {
        String order;
        try (Connection connection = system.broker().administrator().newConnection("somebody");
                Channel channel = connection.createChannel()) {
            channel.queueUnbind(PaymentService.DESCRIPTION.participant().queue(), "order.events", REQUESTED);
            channel.queueUnbind(
                    PaymentService.DESCRIPTION.participant().queue(), "order.events", "order.payment-requested.*");
            order = load.place();
            await().untilAsserted(() -> assertThat(status(order)).isEqualTo("CREDIT_RESERVED"));
            await().untilAsserted(() -> assertThat(replay(PaymentService.DESCRIPTION.participant(), true)
                            .survey()
                            .consumed())
                    .containsKey(REQUESTED));
            channel.queueBind(PaymentService.DESCRIPTION.participant().queue(), "order.events", REQUESTED);
        }
        var payments = system.service("payment-service");
        double leftAlone = payments.metric(LEFT_ALONE);
        replay(PaymentService.DESCRIPTION.participant(), false).send(told -> {});
        await().untilAsserted(() -> assertThat(payments.metric(LEFT_ALONE)).isGreaterThan(leftAlone));
        assertThat(status(order)).isEqualTo("CREDIT_RESERVED");
        assertThat(payments.edge().get("/payments?orderId=" + order).expect(200).get("items"))
                .isEmpty();
        var missed = replay(PaymentService.DESCRIPTION.participant(), true);
        assertThat(missed.refusals(missed.survey(), SystemTopology.personal(), false))
                .isEmpty();
        missed.send(told -> {});
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("CONFIRMED"));
    }

    @Test
    void a_recording_that_order_service_locates_has_all_that_reading_the_whole_journal_finds() throws Exception {
        var broker = system.broker().administrator();
        UUID order = UUID.fromString(load.place());

        await().ignoreException(LocalException.class)
                .untilAsserted(() -> assertThat(Recording.of(order, broker, system.edge("order-service"), Await.LIMIT))
                        .anyMatch(it -> it.isA("notification.sent"))
                        .isEqualTo(Recording.of(order, broker, Await.LIMIT)));
    }

    private Replay replay(Participant participant, boolean isMissed) {
        var administrator = system.broker().administrator();
        return new Replay(
                administrator,
                new JournalSource(administrator, start),
                Selection.between(start, Instant.now()),
                new Target(participant, isMissed));
    }

    private static String status(String order) throws Exception {
        return system.edge("order-service")
                .get("/orders/" + order)
                .expect(200)
                .get("status")
                .asText();
    }
}
