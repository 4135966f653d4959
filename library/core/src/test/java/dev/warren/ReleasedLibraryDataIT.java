package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What each released library has left in a database is continued by this one. */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedLibraryDataIT {

    @AutoClose
    private static ReleaseJvm released;

    @BeforeAll
    static void launch() throws Exception {
        released = new ReleaseJvm();
    }

    @ParameterizedTest
    @EnumSource
    void a_delayed_event_a_held_event_and_a_dead_letter_are_handled_once(
            ReleasedLibrary release, TestDatabase tables, TestVhost vhost) throws Exception {
        DataSource database = tables.pool();
        String broker = vhost.amqpUri().toString();
        Sql.transact(database, it -> Sql.update(it, """
                create table parcels (position serial, item text); create table reminders (text text);
                create table shelf (item text); insert into shelf values ('pen'), ('ink')"""));
        released.run(release, ReleasedShop.class, tables.jdbcUrl(), tables.owner(), tables.password(), broker);

        try (var pool = (AutoCloseable) database;
                var warren = ReleasedShop.shop(database, broker).start()) {
            var letter = warren.deadLetters()
                    .list(Filter.PARKED, Optional.empty(), 10)
                    .getFirst();
            assertThat(warren.heldEvents().awaited(10))
                    .extracting(it -> it.event().toString())
                    .containsExactly(letter.messageId());
            assertThat(texts(database, "select id from outbox where said_at > now() + interval '2 days'"))
                    .as("recurring")
                    .hasSize(1);
            Sql.transact(database, it -> Sql.update(it, """
                    insert into shelf values ('book');
                    update outbox set claimed_at = claimed_at - interval '1 day'"""));
            assertThat(warren.deadLetters().forecast(Filter.PARKED)).hasToString("1 of 1 would be handled");

            warren.deadLetters().redrive(letter.id(), false, "operator");

            await().untilAsserted(() -> {
                assertThat(texts(database, "select item from parcels order by position"))
                        .containsExactly("pen", "book", "ink");
                assertThat(texts(database, "select text from reminders")).containsExactly("delayed");
            });
            assertThat(warren.deadLetters().find(letter.id()).status()).isEqualTo(DeadLetter.Status.HANDLED);
        }
    }

    private static List<String> texts(DataSource database, String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }
}
