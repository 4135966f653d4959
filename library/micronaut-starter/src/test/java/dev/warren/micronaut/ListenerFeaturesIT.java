package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.recovery.Gap;
import io.micronaut.context.ApplicationContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The listener features that are honoured. */
@Tag("slow")
class ListenerFeaturesIT {
    private static TestVhost vhost;
    private static ApplicationContext application;
    private static WarrenTemplate warren;
    private static Features features;

    @BeforeAll
    static void start() throws Exception {
        var tables = TestDatabase.fresh();
        vhost = TestBroker.freshVhost();
        application = ApplicationContext.run(Map.of(
                "micronaut.application.name", "features",
                "datasources.default.url", tables.jdbcUrl(),
                "datasources.default.username", tables.owner(),
                "datasources.default.password", tables.password(),
                "rabbitmq.uri", vhost.amqpUri().toString()));
        warren = application.getBean(WarrenTemplate.class);
        features = application.getBean(Features.class);
        warren.warren().transact(it -> Sql.update(it, "create table notes (text text)"));
        warren.warren().awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stop() {
        application.close();
        vhost.close();
    }

    private static void publish(Object... events) throws Exception {
        features.inTransaction(Executors.callable(() ->
                List.of(events).forEach(it -> warren.publish(it, Map.of("count", "7")))));
    }

    private static List<String> notes(String prefix) throws Exception {
        return features.inTransaction(() -> features.texts("select text from notes where text ^@ ?", prefix));
    }

    private static void awaitNotes(String prefix, String... expected) {
        await().untilAsserted(() -> assertThat(notes(prefix)).containsExactlyInAnyOrder(expected));
    }

    private static List<DeadLetter> parked(String name) throws SQLException {
        return warren.deadLetters().list(Filter.PARKED, Optional.empty(), 100).stream()
                .filter(it -> ("feature." + name + ".v1").equals(it.type()))
                .toList();
    }

    private static List<String> awaitReasons(String name, int count) {
        return await().until(() -> parked(name), it -> it.size() == count).stream()
                .map(DeadLetter::reason)
                .toList();
    }

    @Test
    void isolation() throws Exception {
        publish(new Features.Isolated("isolated"));

        awaitNotes("isolated", "isolated serializable");
    }

    @Test
    void the_isolation_of_a_called_method_is_honoured_or_the_attempt_fails() throws Exception {
        publish(new Features.Calling("called method"), new Features.Calling("called separate"));
        publish(new Features.CallingStrictly("called strictly"));

        assertThat(awaitReasons("calling", 1).getFirst())
                .contains("Features.repeatable needs the isolation level REPEATABLE_READ", "transactional = false");
        awaitNotes("called", "called separate serializable", "called strictly serializable");
    }

    @Test
    void the_dead_letter_of_a_listener_that_catches_a_failure_names_the_remedy() throws Exception {
        publish(
                new Features.Catching("caught directly"),
                new Features.Catching("caught"),
                new Features.Catching("caught sql"));

        assertThat(awaitReasons("catching", 3)).allMatch(it -> it.contains("transactional = false"));
        assertThat(notes("caught")).isEmpty();
    }

    @Test
    void an_event_whose_effect_was_undone_is_recovered() throws Exception {
        publish(new Features.Isolated("recovered"));
        awaitNotes("recovered", "recovered serializable");
        // The journal may receive its copy after the listener.
        warren.warren().awaitIdle(Await.LIMIT);
        features.inTransaction(() -> features.texts("""
                with undone as (delete from notes where text ^@ 'recovered' returning xmin)
                delete from inbox where xmin::text in (select xmin::text from undone) returning message_id"""));

        warren.recovery().suspect(Instant.now());
        Gap gap = warren.recovery().gap().orElseThrow();
        warren.recovery().recover(gap.id(), "alice");

        assertThat(gap.missing()).isOne();
        awaitNotes("recovered", "recovered serializable");
    }

    @Test
    void timeout() throws Exception {
        publish(new Features.Slow("slow"));

        awaitReasons("slow", 1);
        assertThat(notes("slow")).isEmpty();
    }

    @Test
    void read_only() throws Exception {
        publish(new Features.Read("reader", false), new Features.Read("writer", true));

        assertThat(awaitReasons("read", 1).getFirst()).contains("remove readOnly");
        await().until(() -> features.seen.contains("reader on"));
        assertThat(notes("writer")).isEmpty();
    }

    @Test
    void rollback_rules() throws Exception {
        publish(new Features.Kept("kept", true), new Features.Kept("undone", false));
        publish(new Features.KeptByJakarta("jakarta 1"), new Features.KeptByJakarta("jakarta 2"));

        assertThat(awaitReasons("kept", 2)).anyMatch(it -> it.contains("declined"));
        awaitReasons("kept-by-jakarta", 2);
        assertThat(notes("kept")).as("not retried").hasSize(1);
        assertThat(notes("undone")).isEmpty();
        assertThat(notes("jakarta")).containsExactlyInAnyOrder("jakarta 1", "jakarta 2");
    }

    @Test
    void transaction_manager() throws Exception {
        publish(new Features.Elsewhere("manager"));

        awaitNotes("manager", "manager repeatable read");
    }

    @Test
    void futures_and_reactive_types() throws Exception {
        publish(new Features.Later("async future", false), new Features.Later("async failed", true));
        publish(new Features.Reactive("async mono", false), new Features.Reactive("async failed", true));

        assertThat(awaitReasons("future", 1).getFirst()).contains("the mail server is down");
        assertThat(awaitReasons("reactive", 1).getFirst()).contains("the mail server is down");
        awaitNotes("async", "async future", "async mono");
    }

    @Test
    void other_results() throws Exception {
        publish(new Features.Valued("valued"));

        awaitNotes("valued", "valued");
    }

    @Test
    void headers() throws Exception {
        publish(new Features.Headed("header"));
        features.inTransaction(Executors.callable(() -> warren.publish(new Features.Headed("header missing"))));

        awaitNotes("header", "header 7 kg Optional.empty");
        assertThat(awaitReasons("headed", 1).getFirst()).contains("The header count is missing");
    }

    @Test
    void validation() throws Exception {
        publish(new Features.Validated("valid", "Ada"), new Features.Validated("valid not", " "));

        assertThat(awaitReasons("validated", 1).getFirst()).contains("ConstraintViolation");
        awaitNotes("valid", "valid");
    }

    @Test
    void generic_types() throws Exception {
        publish(new Features.Generic<>("generic", new Features.Line(42)), new Features.Inherited("a"));

        awaitNotes("generic", "generic 42");
        awaitNotes("inherited", "inherited Inherited[id=a]");
    }

    @Test
    void sealed_types() throws Exception {
        publish(new Features.Circle("a"), new Features.Square("b"));

        awaitNotes("shape", "shape Circle[id=a]", "shape Square[id=b]");
    }

    @Test
    void suspend_functions() throws Exception {
        publish(new Features.Suspended("suspended"));

        awaitNotes("suspended", "suspended");
    }

    @Test
    void advice_that_repeats() throws Exception {
        publish(new Features.Repeated("repeated"));

        await().until(() -> notes("repeated").contains("repeated echo 3"));
        warren.warren().awaitIdle(Await.LIMIT);
        assertThat(notes("repeated")).containsExactlyInAnyOrder("repeated call 3", "repeated echo 3");
    }

    @Test
    void listeners_take_part_in_a_saga_with_each_construct() throws Exception {
        features.inTransaction(
                () -> features.warren.startSaga(Features.BASKET, new Features.Basket("basket", List.of())));
        publish(new Features.Added("basket", "ink"));

        awaitNotes("basket", "basket pen", "basket ink", "basket reminder", "basket bag", "basket seal");
    }

    @Test
    void advice_that_swallows() throws Exception {
        publish(new Features.Swallowed("swallowed"));

        awaitNotes("swallowed", "swallowed fallback");
    }

    @Test
    void publishing_in_a_read_only_transaction_is_refused() throws Exception {
        assertThatThrownBy(features::publishReadOnly).hasMessageContaining("read-only");
    }
}
