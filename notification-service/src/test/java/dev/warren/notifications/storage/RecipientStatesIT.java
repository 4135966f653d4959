package dev.warren.notifications.storage;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ADDRESS;
import static dev.warren.notifications.Fixtures.ADDRESS_DEADLINE;
import static dev.warren.notifications.Fixtures.CANCELLATION;
import static dev.warren.notifications.Fixtures.CANCELLED;
import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.CONFIRMED;
import static dev.warren.notifications.Fixtures.DEADLINE;
import static dev.warren.notifications.Fixtures.ERASED;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.OTHER_CONFIRMED;
import static dev.warren.notifications.Fixtures.REGISTERED;
import static dev.warren.notifications.Fixtures.START;
import static dev.warren.notifications.Fixtures.ada;
import static dev.warren.notifications.Fixtures.adaErased;
import static dev.warren.notifications.Fixtures.adaWithAddress;
import static dev.warren.notifications.Fixtures.adaWithoutAddress;
import static dev.warren.notifications.Fixtures.failed;
import static dev.warren.notifications.Fixtures.otherConfirmation;
import static dev.warren.notifications.Fixtures.sending;
import static dev.warren.notifications.Fixtures.sent;
import static dev.warren.notifications.Fixtures.skipped;
import static dev.warren.notifications.Fixtures.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.OrderItem;
import dev.warren.events.UserId;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Contact;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.Recipient;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RecipientStatesIT {

    private static final String STEP = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private final RecipientStates states = new RecipientStates();

    @AutoClose
    private final Connection connection = DATABASE.getConnection();

    RecipientStatesIT() throws SQLException {}

    private Recipient load(NotificationInput... inputs) throws SQLException {
        return states.load(connection, List.of(inputs)).get(ADA);
    }

    private Recipient save(Recipient before, Recipient after) throws SQLException {
        states.save(connection, List.of(new Change<>(before, after)));
        return after;
    }

    static Stream<Recipient> recipients() {
        return Stream.of(
                adaWithoutAddress(waiting(CONFIRMATION), waiting(CANCELLATION)),
                adaWithAddress(sending(CONFIRMATION), failed(CANCELLATION)),
                adaWithAddress(skipped(CONFIRMATION), sent(CANCELLATION)),
                adaErased());
    }

    @ParameterizedTest
    @MethodSource("recipients")
    void what_is_saved_is_loaded_again(Recipient recipient) throws SQLException {
        save(null, recipient);
        assertThat(load(CONFIRMED)).isEqualTo(recipient);
    }

    @Test
    void the_items_and_who_cancelled_are_kept_for_a_later_attempt() throws SQLException {
        var items = List.of(new OrderItem("茶\"\\,{}", 1, Fixtures.TOTAL));
        var confirmed = new OrderConfirmed(ORDER, ADA, Fixtures.TOTAL, items);
        var cancelled =
                new NotificationInput.OrderCancelled(ORDER, ADA, Fixtures.TOTAL, CancellationReason.BY_CUSTOMER, true);

        var saved = save(
                null,
                adaWithoutAddress(
                        waiting(Notice.of(confirmed, Channel.EMAIL)), waiting(Notice.of(cancelled, Channel.EMAIL))));

        assertThat(load(CONFIRMED)).isEqualTo(saved);
    }

    @Test
    void a_receipt_and_a_shipment_are_kept_for_a_later_attempt() throws SQLException {
        var tea = Fixtures.goods("TEA", "茶\"", 3, "KWD 1.250", "0.08875").less(Money.parse("KWD 0.001"));
        Notice receipt = Fixtures.noticeOf(Fixtures.receipt("de-DE", List.of(tea)));
        Notice shipment = Fixtures.noticeOf(Fixtures.corrected(Fixtures.TRACKING));

        var saved = save(null, adaWithAddress(sending(receipt), sending(shipment)));

        assertThat(load(new NotificationInput.DeadlinePassed(ORDER, ADA, shipment.topic())))
                .isEqualTo(saved);
    }

    @Test
    void the_size_of_a_batch_counts_the_stored_confirmations_and_the_new_ones() throws SQLException {
        var items = Collections.nCopies(100, new OrderItem("TEA", 1, Fixtures.TOTAL));
        assertThat(states.bytes(connection, List.of(new OrderConfirmed(ORDER, ADA, Fixtures.TOTAL, items))))
                .isEqualTo(8_300);

        save(null, adaWithAddress(sending(CONFIRMATION)));
        Sql.update(connection, "update notifications set items = rpad('[]', 50000), details = rpad('{}', 20000)");
        assertThat(states.bytes(connection, List.of(Fixtures.cancelled(CancellationReason.BY_CUSTOMER))))
                .isEqualTo(70_000);
        var aboutShipment = new NotificationInput.DeadlinePassed(
                ORDER,
                ADA,
                Fixtures.noticeOf(Fixtures.corrected(Fixtures.TRACKING)).topic());
        assertThat(states.bytes(connection, List.of(aboutShipment))).isEqualTo(70_000);
    }

    @Test
    void a_notification_without_details_stores_none() throws SQLException {
        save(null, adaWithAddress(sending(CONFIRMATION)));

        assertThat(Sql.select(connection, "select 1 from notifications where details is null", row -> true))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void every_reason_is_kept_in_a_row_that_format_13_can_read(CancellationReason reason) throws SQLException {
        var saved = save(null, adaWithAddress(sending(Notice.of(Fixtures.cancelled(reason), Channel.EMAIL))));

        assertThat(load(CONFIRMED)).isEqualTo(saved);
        assertThat(Sql.select(
                        connection,
                        "select cancellation_reason from notifications",
                        row -> row.text("cancellation_reason")))
                .isSubsetOf(
                        "UNKNOWN_USER",
                        "INSUFFICIENT_CREDIT",
                        "CURRENCY_MISMATCH",
                        "CREDIT_TIMEOUT",
                        "PAYMENT_TIMEOUT",
                        "PAYMENT_DECLINED",
                        "BY_CUSTOMER");
    }

    @ParameterizedTest
    @CsvSource({"'', PAYMENT_DECLINED", "OF_A_LATER_RELEASE, UNRECOGNIZED"})
    void the_reason_of_another_release_is_read(String stored, CancellationReason read) throws SQLException {
        save(null, adaWithAddress(sending(CANCELLATION)));
        Sql.update(connection, "update notifications set exact_reason = nullif(?, '')", stored);

        assertThat(load(CONFIRMED))
                .isEqualTo(adaWithAddress(sending(Notice.of(Fixtures.cancelled(read), Channel.EMAIL))));
    }

    @ParameterizedTest
    @MethodSource("recipients")
    void what_has_changed_is_loaded_again(Recipient recipient) throws SQLException {
        var before = save(null, adaWithoutAddress(waiting(CONFIRMATION)));
        save(before, recipient.with(sending(CONFIRMATION)));
        assertThat(load(CONFIRMED)).isEqualTo(recipient.with(sending(CONFIRMATION)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL", "{a,\"b\"}", "back\\slash", "O'Neil; drop table recipients", " 愛達 🦊 "})
    void a_name_is_kept_to_the_letter(String name) throws SQLException {
        var recipient = save(null, ada(new Contact.Known(name, "ada@example.org", 7)));
        assertThat(load(CONFIRMED)).isEqualTo(recipient);
    }

    @Test
    void an_event_of_an_order_loads_the_notifications_of_that_order_only() throws SQLException {
        save(null, adaWithoutAddress(waiting(CONFIRMATION), waiting(otherConfirmation())));
        assertThat(load(CONFIRMED)).isEqualTo(adaWithoutAddress(waiting(CONFIRMATION)));
        assertThat(load(CANCELLED, OTHER_CONFIRMED).notifications()).hasSize(2);
    }

    @Test
    void news_of_a_user_load_everything_that_waits_for_the_address() throws SQLException {
        save(null, adaWithoutAddress(waiting(CONFIRMATION), waiting(otherConfirmation()), sent(CANCELLATION)));
        for (NotificationInput news : List.of(REGISTERED, ERASED)) {
            assertThat(load(news)).isEqualTo(adaWithoutAddress(waiting(CONFIRMATION), waiting(otherConfirmation())));
        }
    }

    @Test
    void erasing_leaves_neither_name_nor_address() throws SQLException {
        var before = save(null, adaWithAddress());
        save(before, adaErased());
        try (var row = connection.createStatement().executeQuery("select r::text from recipients r")) {
            row.next();
            assertThat(row.getString(1)).isEqualTo("(" + ADA + ",,,,t)");
        }
    }

    @Test
    void a_second_user_of_an_order_is_refused() throws SQLException {
        save(null, adaWithAddress(sent(CONFIRMATION)));
        var bob = UserId.parse("019a0b1c-0000-7000-8000-000000000002");
        var bobs = new OrderConfirmed(ORDER, bob, Fixtures.TOTAL);
        assertThat(states.load(connection, List.of(bobs))).isEmpty();
        var notice = new Notice(
                CONFIRMATION.id(),
                ORDER,
                bob,
                CONFIRMATION.topic(),
                CONFIRMATION.channel(),
                CONFIRMATION.total(),
                null);
        var state = new Recipient(bob, ADDRESS, Map.of()).with((Notification) sending(notice));
        assertThatThrownBy(() -> save(null, state)).hasMessageContaining("violates unique constraint");
    }

    @Test
    void deadlines_that_have_passed_are_due_oldest_first() throws SQLException {
        var rests = new Sending(otherConfirmation(), START, 2, START.plusSeconds(1));
        save(null, adaWithoutAddress(waiting(CONFIRMATION), sent(CANCELLATION), rests));

        assertThat(states.due(connection, START, 10)).isEmpty();
        assertThat(states.due(connection, START.plus(ADDRESS_DEADLINE), 1))
                .containsExactly(new NotificationInput.DeadlinePassed(
                        OTHER_CONFIRMED.orderId(), ADA, rests.notice().topic()));
        assertThat(states.due(connection, START.plus(ADDRESS_DEADLINE), 10))
                .hasSize(2)
                .last()
                .isEqualTo(DEADLINE);
    }

    @Test
    void a_deadline_knows_the_step_that_set_it_if_that_was_about_one_notification() throws SQLException {
        var one = adaWithoutAddress(waiting(CONFIRMATION));
        states.save(connection, List.of(new Change<>(null, one, STEP)));
        assertThat(states.steps(connection, List.of(DEADLINE))).isEqualTo(Map.of(DEADLINE, STEP));

        var rests = new Sending(CONFIRMATION, START, 2, START.plusSeconds(1));
        var both = adaWithoutAddress(rests, waiting(otherConfirmation()));
        states.save(connection, List.of(new Change<>(one, both, STEP)));
        assertThat(states.steps(connection, List.of(DEADLINE))).isEmpty();
    }

    @Test
    void an_outage_moves_the_deadlines_of_addresses_and_no_others() throws SQLException {
        save(null, adaWithoutAddress(waiting(CONFIRMATION), sending(otherConfirmation())));
        states.postpone(connection, Duration.ofMillis(90_500));
        Instant moved = START.plus(ADDRESS_DEADLINE).plusMillis(90_500);
        assertThat(load(CONFIRMED, OTHER_CONFIRMED))
                .isEqualTo(adaWithoutAddress(
                        new WaitingForAddress(CONFIRMATION, START, moved), sending(otherConfirmation())));
    }

    @Test
    void a_recipient_is_locked_until_the_transaction_ends() throws Exception {
        var before = save(null, adaWithoutAddress());
        connection.setAutoCommit(false);
        load(CONFIRMED);
        var other = CompletableFuture.supplyAsync(() -> loadElsewhere(REGISTERED), Thread::startVirtualThread);
        await().until(RecipientStatesIT::somebodyWaitsForALock);

        save(before, adaWithoutAddress(waiting(CONFIRMATION)));
        connection.commit();
        assertThat(other.get()).isEqualTo(adaWithoutAddress(waiting(CONFIRMATION)));
    }

    private Recipient loadElsewhere(NotificationInput input) {
        try (var other = DATABASE.getConnection()) {
            other.setAutoCommit(false);
            return states.load(other, List.of(input)).get(ADA);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean somebodyWaitsForALock() throws SQLException {
        return !Sql.select(
                        DATABASE,
                        "select 1 from pg_locks join pg_stat_activity using (pid) where not granted and datname = current_database()",
                        row -> true)
                .isEmpty();
    }
}
