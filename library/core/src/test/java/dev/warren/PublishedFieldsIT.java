package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.internal.spi.FrameworkHooks;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases of one service that publish different classes under the same name. */
@Tag("slow")
class PublishedFieldsIT {
    private static final String TYPE = "workshop.sold.v1";

    record Line(int price) {}

    record RenamedLine(int amount) {}

    @Event(TYPE)
    record First(String order) {}

    @Event(TYPE)
    record Extended(String order, Line line) {}

    @Event(TYPE)
    record Renamed(String order, RenamedLine line) {}

    @Event(TYPE)
    record SameJson(@JsonProperty("order") String number, Line line, String note) {}

    @Event(TYPE)
    record Noted(String order, String note) {}

    @Event(TYPE)
    record Signed(String order, String note, String author) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    PublishedFieldsIT() throws SQLException {}

    private WarrenBuilder release(Class<?> event) {
        return workshop.service().publishes(event);
    }

    /** As the Spring starter describes a listener of an event whose prefix the application may publish. */
    private WarrenBuilder consumer(Class<?> event) {
        var service = workshop.service().on(event, (it, transaction) -> {});
        service.unwrap(FrameworkHooks.class).mayPublish(List.of(event));
        return service;
    }

    private List<String> recorded(String condition) throws SQLException {
        return workshop.texts("""
                select replace(convert_from(fields, 'UTF8'), chr(10), ' ') from warren_published_fields
                where type = '%s' and %s order by position""".formatted(TYPE, condition));
    }

    private static void assertRefused(WarrenBuilder service, String... texts) {
        assertThatThrownBy(() -> service.start().close())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(texts);
    }

    @Test
    void a_renamed_field_is_refused_with_the_remedies_and_nothing_is_recorded() throws Exception {
        release(Extended.class).start().close();

        assertThat(release(Renamed.class).check()).anyMatch(it -> it.matches("REMOVED_FIELD: .*line\\.price.*"));
        assertRefused(
                release(Renamed.class),
                "@JsonProperty(\"price\")",
                "new version",
                "removedFields(Renamed.class, \"line.price\")");
        var failsLater = release(SameJson.class)
                .recurring(
                        now -> {
                            throw new IllegalStateException("no schedule");
                        },
                        time -> new Workshop.Job("never"));
        assertThatThrownBy(failsLater::start).hasStackTraceContaining("no schedule");
        assertThat(recorded("true")).containsExactly("line line.price order");
    }

    @Test
    void an_old_instance_restarts_beside_a_newer_one_and_a_release_can_be_rolled_back() throws Exception {
        release(First.class).start().close();
        Warren newer = workshop.start(release(Extended.class));

        release(First.class).start().close();
        newer.close();
        release(First.class).start().close();

        assertThat(recorded("true")).containsExactly("order", "line line.price order");
        assertRefused(release(Noted.class), "the fields [line],");
    }

    @Test
    void a_confirmed_removal_needs_no_confirmation_in_later_releases() throws Exception {
        release(Extended.class).start().close();

        release(Noted.class).removedFields(Noted.class, "line").start().close();
        release(Signed.class).start().close();

        assertThat(recorded("true")).hasSize(3);
    }

    @Event(TYPE)
    record Commented(String order, String comment) {}

    @Event(TYPE)
    record Aliased(String order, @JsonAlias("note") String comment) {}

    @Event(TYPE)
    record Attributed(String order, String author) {}

    private WarrenBuilder reader(Class<?> event) {
        return workshop.service().on(event, (it, transaction) -> {});
    }

    @Test
    void a_consumer_may_drop_a_field_but_replaces_one_only_with_its_json_name_or_a_confirmation() throws Exception {
        reader(Noted.class).start().close();

        assertRefused(reader(Commented.class), "@JsonProperty(\"note\")", "removedFields(Commented.class, \"note\")");
        assertThat(List.of(
                        reader(First.class),
                        reader(Extended.class),
                        reader(Aliased.class),
                        reader(Attributed.class).removedFields(Attributed.class, "note")))
                .allSatisfy(it -> assertThat(it.check()).noneMatch(problem -> problem.startsWith("REMOVED_FIELD")));
        assertThat(reader(Attributed.class).check()).anyMatch(it -> it.startsWith("REMOVED_FIELD"));
    }

    @Test
    void a_worker_is_compared_only_with_its_own_releases() throws Exception {
        String worker = "messaging.handlers.worker";
        reader(Noted.class).set(worker, "export").start().close();
        reader(Attributed.class).set(worker, "mail").start().close();

        assertRefused(reader(Commented.class).set(worker, "export"), "@JsonProperty(\"note\")");
    }

    @Test
    void an_inferred_publisher_that_consumes_the_type_is_checked_only_once_it_has_published() throws Exception {
        consumer(Extended.class).start().close();
        Warren publisher = workshop.start(consumer(Noted.class));
        assertThat(recorded("is_published")).isEmpty();

        workshop.publish(new Noted("1", "fragile"));
        await().until(() -> !recorded("is_published").isEmpty());
        publisher.close();

        assertRefused(consumer(First.class), "the fields [note],");
    }
}
