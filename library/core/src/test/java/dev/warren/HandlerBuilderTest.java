package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandlerBuilderTest {

    private static final Warren.Handler<Object> NOTHING = (event, transaction) -> {};

    private final WarrenBuilder service = Warren.service("shop");

    @Test
    void only_a_name_or_threads_of_its_own_give_a_handler_a_queue() {
        service.on(Job.class, NOTHING)
                .handler(Note.class, it -> it.nonTransactional((note, message) -> {}))
                .handler("audit", Job.class, it -> it.transactional(NOTHING))
                .handler("audit", Step.class, it -> it.transactional(NOTHING));

        assertThat(service.participant().queues())
                .isEqualTo(Map.of(
                        "shop.events", Set.of("workshop.job.v1"),
                        "shop.handler.workshop.note.v1.events", Set.of("workshop.note.v1"),
                        "shop.handler.audit.events", Set.of("workshop.job.v1", "workshop.step.v1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "send mail", "a/b", "mail|.*", "почта", ".mail"})
    void a_name_that_is_unsafe_in_a_queue_name_or_permission_is_refused(String name) {
        assertThatThrownBy(() -> service.handler(name, Job.class, it -> {}))
                .hasMessageEndingWith("but was \"" + name + "\"");
    }

    @Test
    void two_handlers_of_an_event_need_different_names() {
        service.on(Job.class, NOTHING).handler("mail", Job.class, it -> it.transactional(NOTHING));

        assertThatThrownBy(() -> service.on(Job.class, NOTHING))
                .hasMessageContaining("give each additional handler a different name");
        assertThatThrownBy(() -> service.handler("mail", Job.class, it -> {})).hasMessageContaining("named mail");
    }

    @Test
    void contradictory_options_are_refused_before_the_start() {
        assertRefused(it -> it.handler(Job.class, job -> job.concurrency(2)), "exactly one of transactional");
        assertRefused(it -> it.handler(Job.class, job -> job.concurrency(0)), "concurrency must be 1..1000 but was 0");
        assertRefused(
                it -> it.handler(
                        Job.class, job -> job.batch(2, Duration.ofSeconds(1)).nonTransactional((event, message) -> {})),
                "no transaction");
        assertRefused(
                it -> it.handler("audit", Job.class, job -> job.concurrency(2).transactional(NOTHING))
                        .handler("audit", Note.class, note -> note.transactional(NOTHING)),
                "Handler audit has different concurrency");
        assertRefused(
                it -> it.on(Job.class, NOTHING)
                        .handler("workshop.job.v1", Note.class, note -> note.transactional(NOTHING)),
                "is already used by the unnamed handler");
    }

    private static void assertRefused(UnaryOperator<WarrenBuilder> handlers, String reason) {
        assertThatThrownBy(() -> handlers.apply(Warren.service("shop")).participant())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
