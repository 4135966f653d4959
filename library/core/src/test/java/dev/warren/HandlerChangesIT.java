package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.consume.Limits;
import dev.warren.internal.handlers.Completion;
import dev.warren.internal.handlers.ListenerAttributes;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.handlers.Signature;
import dev.warren.internal.spi.FrameworkHooks;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Instances that would repeat or miss events beside the other instances of their service. */
@Tag("slow")
class HandlerChangesIT {

    private static final String WORKER = "messaging.handlers.worker";

    @AutoClose
    private final Workshop workshop = new Workshop();

    HandlerChangesIT() throws SQLException {}

    @Test
    void a_second_listener_needs_a_name_so_that_the_first_keeps_its_handler() throws Exception {
        assertThat(listeners("ledger.book").check()).allMatch(it -> !it.contains("listeners"));
        workshop.start(listeners("ledger.book")).close();

        assertThat(listeners("ledger.book", "mail.send").check()).anyMatch(it -> it.startsWith("RENAMED_LISTENER"));
        assertRefused(listeners("ledger.book", "mail.send"), "[ledger.book, mail.send]", "add @WarrenListener(name");
        workshop.start(listeners("ledger.book", "mail.send=mail"));
    }

    @Test
    void listeners_that_began_together_keep_their_handlers_when_one_is_removed_or_its_method_renamed()
            throws Exception {
        String name = "ledger.book.workshop.job.v1";
        workshop.start(listeners("ledger.book", "mail.send")).close();
        workshop.start(listeners("ledger.book", "mail.send", "audit.log")).close();

        assertRefused(listeners("ledger.book"), "@WarrenListener(name = \"%s\")".formatted(name));
        assertRefused(listeners("ledger.post", "mail.send"), "@WarrenListener(name = \"%s\")".formatted(name));
        workshop.start(listeners("ledger.post=" + name));
        assertThat(listeners("ledger.book", "mail.send").participant().queues())
                .containsKey("workshop.handler." + name + ".events");
    }

    @Test
    void a_handler_gets_a_name_only_when_the_instances_without_it_have_stopped() throws Exception {
        var named = workshop.service().handler("ledger", Job.class, it -> it.transactional((job, transaction) -> {}));
        Warren old = workshop.start(workshop.service().on(Job.class, (job, transaction) -> {}));

        assertRefused(named, "the handler \"ledger\", and a running one with the unnamed handler", "stop the other");
        old.close();
        workshop.start(named);
    }

    @Test
    void a_running_listener_keeps_its_name_but_another_worker_may_have_another_listener() throws Exception {
        workshop.start(listeners("mail.send=mail"));

        assertRefused(listeners("mail.send=letters"), "mail.send is the handler \"mail\"");
        workshop.start(listeners("ledger.book=ledger").set(WORKER, "ledger"));
    }

    @Test
    void a_renamed_handler_gets_no_queue_until_the_instances_with_its_old_name_have_stopped() throws Exception {
        Warren old = workshop.start(withMail(named("book")));

        assertRefused(withMail(named("post")), "\"post\", which is new", "the handler \"book\"", WORKER);
        assertRefused(withMail(named("mail")), "\"mail\", which is new", "the handler \"book\"");
        try (var broker = new BrokerSetup(workshop.vhost)) {
            assertThat(broker.names("queues"))
                    .contains("workshop.handler.book.events")
                    .doesNotContain("workshop.handler.post.events");
        }
        old.close();
        workshop.start(withMail(named("post")));
    }

    @Test
    void a_separate_worker_starts_by_its_name_or_a_recorded_handler_but_cannot_rename_that_handler() throws Exception {
        workshop.start(named("index"));
        Warren export = workshop.start(named("export").set(WORKER, "heavy"));

        assertRefused(named("upload").set(WORKER, "heavy"), "\"upload\", which is new", "the handler \"export\"");
        export.close();
        workshop.start(named("export"));
    }

    @Test
    void a_named_worker_undoes_a_rename_only_when_the_instances_with_the_new_name_have_stopped() throws Exception {
        workshop.start(named("export").set(WORKER, "heavy")).close();
        Warren renamed = workshop.start(named("upload").set(WORKER, "heavy"));

        assertRefused(named("export").set(WORKER, "heavy"), "undoes a rename", "the handler \"upload\"");
        renamed.close();
        workshop.start(named("export").set(WORKER, "heavy"));
    }

    @Test
    void instances_share_the_inbox_for_different_queues_only_if_one_consumes_both() throws Exception {
        try (var broker = new BrokerSetup(workshop.vhost)) {
            broker.channel().queueDeclare("a", true, false, false, null);
            broker.channel().queueDeclare("b", true, false, false, null);
        }
        Warren old = workshop.start(from("a"));

        assertRefused(from("b"), "@WarrenListener(queues = \"b\")");
        workshop.start(from("a").consumes(Job.class, it -> it.queue("b")));
        // The instance on a could not restart beside it, once the one with both queues has stopped.
        assertRefused(from("b"), "@WarrenListener(queues = \"b\")");
        old.close();
        workshop.start(from("b"));
    }

    @Test
    void a_listener_of_an_existing_queue_returns_no_result() {
        var service = workshop.service();
        service.unwrap(FrameworkHooks.class).listeners(List.of(listener("prices.quote", "", String.class)), List.of());

        assertRefused(service.consumes(Job.class, it -> it.queue("a")), "prices.quote", "not be sent as a reply");
    }

    private WarrenBuilder named(String handler) {
        return workshop.service().handler(handler, Job.class, it -> it.transactional((job, transaction) -> {}));
    }

    private static WarrenBuilder withMail(WarrenBuilder service) {
        return service.handler("mail", Note.class, it -> it.transactional((note, transaction) -> {}));
    }

    private WarrenBuilder from(String queue) {
        return listeners("cache.clear").consumes(Job.class, it -> it.queue(queue));
    }

    private static void assertRefused(WarrenBuilder service, String... texts) {
        assertThatThrownBy(() -> service.start().close()).hasMessageContainingAll(texts);
    }

    /** @param methods each is {@code bean.method}, or {@code bean.method=name} */
    private WarrenBuilder listeners(String... methods) {
        var service = workshop.service();
        service.unwrap(FrameworkHooks.class)
                .listeners(
                        Stream.of(methods)
                                .map(it -> (it + "=").split("=", -1))
                                .map(it -> listener(it[0], it[1], void.class))
                                .toList(),
                        List.of());
        return service;
    }

    private static ListenerDeclaration listener(String method, String name, Class<?> result) {
        var signature = new Signature(
                List.of(Signature.Parameter.of(Job.class)),
                result,
                new Completion(type -> false, it -> (Flow.Publisher<?>) it),
                Event.class);
        var attributes = new ListenerAttributes(
                name,
                0,
                true,
                1,
                Optional.empty(),
                Optional.empty(),
                -1,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Limits.NONE,
                ListenerAttributes.Queues.NONE);
        return new ListenerDeclaration(
                method, signature, attributes, ListenerTransaction.usual(() -> {}), arguments -> null);
    }
}
