package com.example.stacks;

import static com.example.stacks.TestApplication.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Requires;
import io.micronaut.retry.annotation.Retryable;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Events, listeners and sagas share the transactions of the application's data access. */
class TransactionsTest {
    private static final String ENVIRONMENT = "transactions";
    private static TestApplication application;

    private final WarrenTemplate warren = application.template;
    private final Notes notes = application.context.getBean(Notes.class);

    @Event("desk.ordered.v1")
    record Ordered(String text) {}

    @Event("desk.retried.v1")
    record Retried(String text) {}

    @Event("desk.batched.v1")
    record Batched(String id, String text) {}

    @Event("desk.pack.v1")
    record Pack(String parcel) {}

    @Event("desk.packed.v1")
    record Packed(String parcel) {}

    record Parcel(String id) {}

    private static final SagaDefinition<Parcel> SHIPPING = SagaDefinition.of("shipping", Parcel.class, Parcel::id)
            .step("pack", s -> s.publish(Pack.class, it -> new Pack(it.id())).completesOn(Packed.class).timeout(LIMIT))
            .onSuccess(Ordered.class, it -> new Ordered(it.id() + " shipped"));

    @Factory
    @Requires(env = ENVIRONMENT)
    static class Sagas {
        @Singleton
        SagaDefinition<Parcel> shipping() {
            return SHIPPING;
        }
    }

    @Singleton
    @Requires(env = ENVIRONMENT)
    static class Desk implements WarrenCustomizer {
        private final AtomicInteger calls = new AtomicInteger();

        @Inject
        Notes notes;

        @Inject
        WarrenTemplate warren;

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Ordered.class, Retried.class, Batched.class, Packed.class);
            // The outbox's sweep must not deliver what the commit should have.
            service.set("messaging.outbox.claim-age", Duration.ofMinutes(10));
        }

        @WarrenListener
        void ordered(Ordered ordered) {
            notes.addAndChange(ordered.text() + " handled");
        }

        @WarrenListener(retries = 0)
        @Retryable(attempts = "2", delay = "1ms")
        void retried(Retried retried) {
            notes.addAndChange(retried.text() + " call " + calls.incrementAndGet());
            if (calls.get() == 1) {
                throw new IllegalStateException("the first call fails");
            }
        }

        @WarrenListener(retries = 0, batchSize = 10)
        void batched(Batched batched) {
            notes.addAndChange(batched.text());
        }

        @WarrenListener
        void pack(Pack pack) {
            notes.addAndChange(pack.parcel() + " packed");
            warren.publish(new Packed(pack.parcel()));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        application = new TestApplication(ENVIRONMENT, Map.of());
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static void assertNotes(String prefix, String... expected) throws Exception {
        application.warren().awaitIdle(LIMIT);
        assertThat(application.notes(prefix)).containsExactlyInAnyOrder(expected);
    }

    @Test
    void the_application_starts_without_a_warning() {
        assertThat(application.startupWarnings).isEmpty();
    }

    @Test
    void an_event_is_sent_only_if_the_entities_are_committed() throws Exception {
        application.inTransaction(() -> {
            notes.addAndChange("order 1");
            warren.publish(new Ordered("order 1"));
        });
        assertThatRuntimeException().isThrownBy(() -> application.inTransaction(() -> {
            warren.publish(new Ordered("order 2"));
            notes.addAndChange("order 1");
        }));
        application.inTransaction(() -> {
            warren.publish(new Ordered("order 3"));
            Rule.ignoreFailure(() -> notes.add("order 1"));
        });

        assertNotes("order ", "1", "1 handled");
    }

    @Test
    void publishing_needs_a_writable_transaction() {
        var services = application.context.getBean(Services.class);

        assertThatIllegalStateException()
                .isThrownBy(() -> warren.publish(new Ordered("outside")))
                .withMessageContaining("no active transaction");
        assertThatIllegalStateException()
                .isThrownBy(() -> services.read(() -> warren.publish(new Ordered("reading"))))
                .withMessageContaining("read-only");
    }

    @Test
    void a_call_that_advice_repeats_leaves_no_entity_behind() throws Exception {
        application.inTransaction(() -> warren.publish(new Retried("retry")));

        assertNotes("retry ", "call 2");
    }

    @Test
    void a_deferred_write_that_fails_counts_only_against_its_own_event() throws Exception {
        application.inTransaction(() -> {
            warren.publish(new Batched("1", "batch a"));
            warren.publish(new Batched("2", "batch a"));
            warren.publish(new Batched("3", "batch b"));
        });

        assertNotes("batch ", "a", "b");
        assertThat(application.query("select type from dead_letters")).containsExactly("desk.batched.v1");
    }

    @Test
    void a_saga_starts_with_the_entities_of_its_transaction() throws Exception {
        application.inTransaction(() -> {
            notes.addAndChange("parcel 1");
            warren.startSaga(SHIPPING, new Parcel("parcel 1"));
        });
        assertThatRuntimeException().isThrownBy(() -> application.inTransaction(() -> {
            warren.startSaga(SHIPPING, new Parcel("parcel 2"));
            notes.addAndChange("parcel 1");
        }));

        assertNotes("parcel ", "1", "1 packed", "1 shipped handled");
    }
}
