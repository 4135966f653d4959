package dev.warren.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.jdbc.RuntimeTables;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ErasuresIT {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final String LETTER = """
            insert into dead_letters (id, message_id, body_hash, type, reason, handler, attempts,
                                      first_failed_at, last_failed_at, status, version, properties, body)
            values (?, ?, decode(md5(?), 'hex'), ?, 'bad', 'test', 1, now(), now(), 'PARKED', 1, ?, ?)""";

    private final Erasures erasures = new Erasures(new Privacy(Optional.of("person.erased.v1"), Set.of("order.v1")));
    private final UUID ada = UUID.randomUUID();
    private final UUID eve = UUID.randomUUID();

    @AutoClose
    private final RuntimeTables tables = new RuntimeTables();

    @Test
    void dead_letters_go_with_a_person_who_is_their_subject_or_in_their_body() throws SQLException {
        letter("in the body", "person.v1", "", "x" + ada);
        letter("in the properties", "person.v1", ada.toString(), "");
        letter("by the person", "person.v1", Map.of("acting-user", ada.toString()), eve.toString());
        letter("of a type that nobody knows", null, "", ada + "x");
        letter("of somebody else", "person.v1", "", eve.toString());
        letter("of nobody", "person.v1", "", "");
        letter("of an order", "order.v1", "", ada.toString());

        erase(ada);

        assertThat(tables.texts("select message_id from dead_letters"))
                .containsExactlyInAnyOrder("by the person", "of somebody else", "of nobody", "of an order");
        assertThat(tables.texts("select message_id || ' ' || action || ' ' || by_whom from dead_letter_audit"))
                .containsExactlyInAnyOrder(
                        "in the body ERASED person.erased.v1",
                        "in the properties ERASED person.erased.v1",
                        "of a type that nobody knows ERASED person.erased.v1");
    }

    @Test
    void the_command_of_a_saga_stays_until_it_is_resolved() throws SQLException {
        Map<String, Object> command = Map.of(CommandKeys.OF_COMMAND, eve.toString());
        letter("parked", "person.v1", command, ada.toString());
        letter("discarded", "person.v1", command, ada.toString());
        tables.run("update dead_letters set status = 'DISCARDED' where message_id = 'discarded'");

        erase(ada);

        assertThat(tables.texts("select message_id from dead_letters")).containsExactly("parked");
        assertThat(tables.texts("select reason from dead_letters")).containsExactly("bad" + Erasures.SPARED_REASON);
    }

    @Test
    void the_erasure_of_a_number_reaches_only_its_tenant() throws SQLException {
        UUID member = Subjects.id(42);
        letter("north", "person.v1", Map.of("tenant", "north"), "north " + member);
        letter("south", "person.v1", Map.of("tenant", "south"), "south " + member);
        letter("none", "person.v1", "", "none " + member);

        try (Connection transaction = tables.database.getConnection()) {
            erasures.erase(transaction, List.of(member), "north", NOW);

            assertThat(tables.texts("select message_id from dead_letters")).containsExactly("south");
            assertThat(tables.texts("select reason from dead_letters").getFirst())
                    .containsOnlyOnce("erased in another tenant");
            byte[] body = bytes(member.toString());
            for (String tenant : List.of("north", "south")) {
                byte[] properties = WireProperties.write(new BasicProperties.Builder()
                        .headers(Map.of("X-Tenant-Id", tenant))
                        .build());
                assertThat(erasures.hasOvertaken(transaction, NOW.minusSeconds(1), "person.v1", properties, body))
                        .isEqualTo(tenant.equals("north"));
                assertThat(erasures.fate(transaction, "late", "person.v1", properties, body, NOW))
                        .isEqualTo(tenant.equals("north") ? Erasures.Fate.ERASED : Erasures.Fate.STORED);
            }
        }
    }

    @Test
    void of_the_events_from_the_handler_of_a_command_only_the_reply_stays() throws SQLException {
        Map<String, Object> caused =
                Map.of(CommandKeys.OF_CAUSE, eve.toString(), CommandKeys.REPLIES_OF_CAUSE, "welcome person.greeted");
        letter("reply", "person.greeted.v2", caused, ada.toString());
        letter("reminder", "person.reminded.v1", caused, ada.toString());

        erase(ada);

        assertThat(tables.texts("select message_id from dead_letters")).containsExactly("reply");
    }

    @Test
    void an_id_in_upper_case_counts_too() throws SQLException {
        String id = ada.toString().toUpperCase(Locale.ROOT);
        letter("in the body", "person.v1", "", id);
        letter("in the properties", "person.v1", id, "");

        erase(ada);

        assertThat(tables.texts("select message_id from dead_letters")).isEmpty();
        assertThat(mustForget("person.v1", "name of " + id)).isTrue();
    }

    @Test
    void what_people_noted_about_such_a_letter_goes_as_well() throws SQLException {
        letter("a letter", "person.v1", "", ada.toString());
        tables.run("""
                insert into dead_letter_audit (dead_letter_id, message_id, action, by_whom, note, at)
                select id, message_id, 'EDITED', 'operator', 'moved to Paris', now() from dead_letters""");

        erase(ada);

        assertThat(tables.texts("select action from dead_letter_audit where note is null"))
                .containsExactlyInAnyOrder("EDITED", "ERASED");
        assertThat(tables.texts("select note from dead_letter_audit where note is not null"))
                .isEmpty();
    }

    @Test
    void what_comes_late_is_not_kept() throws SQLException {
        erase(ada);
        erase(ada);

        assertThat(mustForget("person.v1", "name of " + ada)).isTrue();
        assertThat(mustForget(null, "name of " + ada)).isTrue();
        assertThat(mustForget("order.v1", "order of " + ada)).isFalse();
        assertThat(mustForget("person.v1", "name of " + eve)).isFalse();
        assertThat(tables.texts("select message_id from dead_letter_audit")).containsExactly("late", "late");
    }

    @Test
    void a_second_handler_of_an_erasure_without_a_time_keeps_the_clean_up_of_the_first() throws SQLException {
        try (Connection transaction = tables.database.getConnection()) {
            erasures.erasePublished(transaction, Map.of(ada, Instant.EPOCH), "", NOW);
            erasures.erasePublished(transaction, Map.of(ada, Instant.EPOCH), "", NOW.plusSeconds(2));

            byte[] body = bytes("name of " + ada);
            assertThat(erasures.hasOvertaken(transaction, NOW.minusSeconds(1), "person.v1", new byte[0], body))
                    .isTrue();
            assertThat(erasures.hasOvertaken(transaction, NOW.plusSeconds(1), "person.v1", new byte[0], body))
                    .isFalse();
        }
    }

    @Test
    void an_erasure_waits_for_a_letter_that_is_being_stored_and_takes_it_along() throws Exception {
        try (Connection storing = tables.database.getConnection()) {
            storing.setAutoCommit(false);
            erasures.holdOff(storing);
            var erasing = CompletableFuture.runAsync(this::eraseAda, Thread::startVirtualThread);
            await().until(() -> tables.texts(
                            "select 'waits' from pg_locks join pg_stat_activity using (pid) where not granted and datname = current_database()")
                    .contains("waits"));
            letter(storing, "stored meanwhile", "person.v1", Map.of(), ada.toString());
            storing.commit();
            erasing.join();
        }
        assertThat(tables.texts("select message_id from dead_letters")).isEmpty();
    }

    private void eraseAda() {
        try {
            erase(ada);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void erase(UUID subject) throws SQLException {
        try (Connection transaction = tables.database.getConnection()) {
            erasures.erase(transaction, List.of(subject), NOW);
        }
    }

    private boolean mustForget(String type, String body) throws SQLException {
        try (Connection transaction = tables.database.getConnection()) {
            return erasures.fate(transaction, "late", type, new byte[0], bytes(body), NOW) == Erasures.Fate.ERASED;
        }
    }

    private void letter(String messageId, String type, String subject, String body) throws SQLException {
        letter(messageId, type, Map.<String, Object>of("cloudEvents:subject", subject), body);
    }

    private void letter(String messageId, String type, Map<String, Object> headers, String body) throws SQLException {
        try (Connection connection = tables.database.getConnection()) {
            letter(connection, messageId, type, headers, body);
        }
    }

    private static void letter(
            Connection connection, String messageId, String type, Map<String, Object> headers, String body)
            throws SQLException {
        byte[] properties = WireProperties.write(
                new BasicProperties.Builder().headers(headers).build());
        Sql.update(connection, LETTER, UUID.randomUUID(), messageId, body, type, properties, bytes(body));
    }

    private static byte[] bytes(String text) {
        // A body need not be text from end to end.
        return ("\u0000" + text + "\u00ff").getBytes(StandardCharsets.ISO_8859_1);
    }
}
