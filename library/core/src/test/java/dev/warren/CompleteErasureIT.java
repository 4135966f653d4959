package dev.warren;

import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Order;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An erasure leaves no copy, and ends. {@code -Dwarren.dead-letters} sets how many dead letters it has to search.
 *
 * <p>With {@code -Dwarren.dead-letters=1000000 -Dwarren.benchmark=true} on two virtual cores, the erasing transaction
 * took 22 ms, and the search in the background 19 s.
 */
@Tag("slow")
class CompleteErasureIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    CompleteErasureIT() throws SQLException {}

    private static final int OTHER_LETTERS = Integer.getInteger("warren.dead-letters", 2_500);
    private static final String ADDRESS = "ann@example.com";

    @Event("workshop.left.v1")
    record Left(String address) {}

    @Event("workshop.joined.v1")
    record Joined(String address, String name) {}

    private final SagaDefinition<Order> welcome =
            saga("welcome").sleep("wait", ofDays(1)).erasedWith(Order::id);

    private WarrenBuilder members() {
        return service(workshop, welcome)
                .publishes(Left.class, Joined.class)
                .erasesSubjectOn(Left.class, Joined.class)
                .on(Joined.class, (it, transaction) -> {
                    throw new NonRetryableException("cannot greet " + it);
                });
    }

    /** Searches every column, whether it holds text or bytes. */
    private List<String> tablesWith(String text) throws SQLException {
        var found = new ArrayList<String>();
        for (String table : Schema.TABLES) {
            found.addAll(workshop.texts(
                    "select distinct '%1$s' from %1$s as r where r::text ~ ('%2$s|' || encode('%2$s', 'hex'))"
                            .formatted(table, text)));
        }
        return found;
    }

    @Test
    void no_table_keeps_a_copy_of_the_data_or_of_a_reason() throws Exception {
        Warren warren = workshop.start(members());
        workshop.publish(new Joined(ADDRESS, "Ann"));
        UUID letter = workshop.awaitDeadLetters(1).getFirst().id();
        UUID redrive =
                warren.deadLetters().redrive(Filter.PARKED, false, "operator").id();
        String outcome =
                await().until(() -> warren.deadLetters().findRedrive(redrive).outcome(), Objects::nonNull);
        // As an earlier release has stored it.
        workshop.execute("insert into redrives values (gen_random_uuid(), '', 1, 1, 0, 'STOPPED', '%s', now(), now())"
                .formatted(outcome));
        warren.deadLetters().discard(letter, "wrote to " + ADDRESS, "operator");
        start(warren, welcome, new Order(ADDRESS, null));
        warren.sagas().cancel("welcome", ADDRESS, "by mail", "operator");
        workshop.execute("delete from warren_sagas");
        assertThat(tablesWith(ADDRESS)).contains("dead_letters", "dead_letter_audit", "redrives", "warren_saga_audit");

        workshop.publish(new Left(ADDRESS));

        await().untilAsserted(() -> assertThat(tablesWith(ADDRESS)).isEmpty());
    }

    @Test
    void the_next_owner_of_an_address_keeps_dead_letters_until_their_own_erasure() throws Exception {
        Warren warren = workshop.start(members()
                .handler(
                        "leaving",
                        Left.class,
                        it -> it.transactional((left, transaction) -> Workshop.store(
                                transaction, transaction.message().id().toString()))));
        warren.pause("leaving");
        warren.transact(it -> warren.publishAt(Instant.now().plusSeconds(2), it, new Joined(ADDRESS, "Ann")));
        workshop.publish(new Left(ADDRESS));
        await().until(() ->
                workshop.texts("select action from dead_letter_audit").contains("ERASED"));
        workshop.publish(new Joined(ADDRESS, "Annika"));
        workshop.awaitDeadLetters(1);

        warren.resume("leaving");
        await().until(() -> workshop.done().size() == 1);
        assertThat(workshop.texts("select reason from dead_letters"))
                .singleElement()
                .asString()
                .contains("Annika");

        workshop.publish(new Left(ADDRESS));
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @Test
    void a_long_search_is_reported_continues_after_a_restart_and_lets_no_redrive_through() throws Exception {
        Warren first = workshop.start(members());
        workshop.publish(new Joined(ADDRESS, "Ann"), new Joined(ADDRESS, "Annie"));
        UUID letter = workshop.awaitDeadLetters(2).getFirst().id();
        FullTables.fill(workshop.database, "dead_letters", OTHER_LETTERS);
        workshop.execute("""
                create function stand_still() returns trigger language plpgsql as 'begin return null; end';
                create trigger stand_still before update on warren_erasures for each row execute function stand_still()""");

        long began = System.nanoTime();
        workshop.publish(new Left(ADDRESS));
        System.out.printf("The erasure's transaction took %s%n", Duration.ofNanos(System.nanoTime() - began));
        await().until(() -> first.health().containsKey("erasures"));
        assertThatThrownBy(() -> first.deadLetters().redrive(letter, false, "operator"))
                .hasMessageContaining("There is no dead letter");
        first.close();
        workshop.execute("drop trigger stand_still on warren_erasures");

        began = System.nanoTime();
        Warren second = workshop.start(members());
        await().until(() -> workshop.texts("select id from warren_erasures").isEmpty()
                && !second.health().containsKey("erasures"));
        System.out.printf("The erasure's search took %s%n", Duration.ofNanos(System.nanoTime() - began));
        assertThat(workshop.texts("select count(*) from dead_letters")).containsExactly("" + OTHER_LETTERS);
    }
}
