package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.support.Participant.Binding;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ReservedQueuesTest {

    private static <E> Consumer<HandlerBuilder<E>> from(String... queues) {
        return handler -> handler.queues(queues).transactional((event, transaction) -> {});
    }

    @Test
    void only_the_other_handlers_are_bound_to_warrens_exchange() {
        var service = Warren.service("shop")
                .handler("jobs", Job.class, from("urgent", "later"))
                .handler("notes", Note.class, from("notes"))
                .on(Note.class, (note, transaction) -> {})
                .participant();

        assertThat(service.bindings()).containsExactly(new Binding("workshop.events", "workshop.note.v1"));
        assertThat(service.bindings("shop.events")).isEqualTo(service.bindings());
        assertThat(service.queues())
                .containsOnlyKeys("shop.events", "shop.queue.later+urgent.events", "shop.queue.notes.events");
        assertThat(service.bindings("shop.queue.notes.events")).isEmpty();
        assertThat(new Recipient(service, "notes").queue("workshop.note.v1")).isEqualTo("shop.queue.notes.events");
    }

    @Test
    void several_handlers_get_the_messages_of_several_queues_only_if_they_ask_for_it() {
        UnaryOperator<WarrenBuilder> handlers =
                service -> service.handler("pin", Note.class, it -> it.transactional((note, transaction) -> {}))
                        .handler("unpin", Note.class, it -> it.transactional((note, transaction) -> {}));

        assertRefused(
                it -> handlers.apply(it)
                        .consumes(Note.class, source -> source.queue("pinned"))
                        .consumes(Note.class, source -> source.queue("unpinned")),
                "@WarrenListener(queues = \"pinned\")");
        var shared = handlers.apply(Warren.service("shop"))
                .consumes(Note.class, source -> source.queue("pinned").forAllHandlers())
                .consumes(Note.class, source -> source.queue("unpinned").forAllHandlers());
        assertThat(shared.participant().routes().queues()).containsExactly("pinned", "unpinned");
    }

    @Test
    void the_longest_queue_names_fit() {
        var service = Warren.service("shop").handler("jobs", Job.class, from("a".repeat(255), "ж".repeat(127)));

        assertThat(service.participant().queues().keySet()).allMatch(it -> it.length() < 60);
    }

    @Test
    void what_would_give_a_handler_other_messages_is_refused() {
        assertRefused(it -> it.handler(Job.class, from("jobs")), "needs a name");
        assertRefused(it -> it.handler("a", Job.class, from()), "at least one name");
        assertRefused(it -> it.handler("a", Job.class, from("shop.events")), "because Warren uses it");
        assertRefused(it -> it.handler("a", Step.class, from("steps")), "carry no order");
        assertRefused(
                it -> it.handler("a", Job.class, from("jobs")).handler("b", Job.class, from("jobs", "more")),
                "a and b both consume the queue jobs");
        assertRefused(
                it -> it.handler("a", Job.class, from("jobs")).handler("a", Note.class, from("notes")),
                "different queues");
        assertRefused(
                it -> it.handler("a", Job.class, from("jobs"))
                        .on(Note.class, (note, transaction) -> {})
                        .consumes(Note.class, source -> source.queue("jobs").type("Note")),
                "only handler a gets its messages");
        assertRefused(
                it -> it.publishes(Job.class, to -> to.exchange("work"))
                        .handler("a", Job.class, from("jobs"))
                        .on(Job.class, (job, transaction) -> {}),
                "would never receive it");
    }

    private static void assertRefused(UnaryOperator<WarrenBuilder> handlers, String reason) {
        assertThatThrownBy(() -> handlers.apply(Warren.service("shop")).participant())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
