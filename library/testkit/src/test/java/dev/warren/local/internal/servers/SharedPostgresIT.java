package dev.warren.local.internal.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SharedPostgresIT {
    private final List<String> reports = new ArrayList<>();

    @Test
    void a_server_that_has_exited_is_reported_once_and_replaced() throws SQLException {
        LocalPostgres first = SharedPostgres.start("");
        var shared = new SharedPostgres(first, Await.LIMIT, reports::add);
        assertThat(shared.get()).isSameAs(first);
        assertThat(reports).isEmpty();

        first.stopImmediately();

        assertReplaced(shared, first, "SQLSTATE 08001");
        assertThat(shared.get()).isSameAs(shared.get());
        assertThat(reports).hasSize(1);
    }

    @Test
    void a_server_whose_connections_have_leaked_is_reported_and_replaced() throws SQLException {
        var shared = new SharedPostgres(null, Await.LIMIT, reports::add);
        LocalPostgres first = shared.get();
        var leaked = new ArrayList<Connection>();
        try {
            for (int i = 0; i < 290; i++) {
                leaked.add(first.connectAsSuperuser("postgres"));
            }

            assertReplaced(shared, first, "no free connections");
        } finally {
            for (Connection connection : leaked) {
                connection.close();
            }
        }
    }

    @Test
    void a_server_that_does_not_respond_is_reported_and_replaced() throws SQLException {
        var shared = new SharedPostgres(null, Duration.ofSeconds(1), reports::add);
        LocalPostgres first = shared.get();
        String pid = Long.toString(first.process().orElseThrow().pid());
        assertThat(Command.of("sh", "-c", "kill -STOP " + pid).run().succeeded())
                .isTrue();
        try {
            assertReplaced(shared, first, "SQLSTATE 08001");
        } finally {
            Command.of("sh", "-c", "kill -CONT " + pid).run();
        }
    }

    private void assertReplaced(SharedPostgres shared, LocalPostgres broken, String cause) throws SQLException {
        LocalPostgres next = shared.get();

        assertThat(next).isNotSameAs(broken);
        assertThat(reports)
                .singleElement()
                .asString()
                .startsWith("SHARED_DATABASE_BROKEN: ")
                .contains(cause);
        try (Connection connection = next.connectAsSuperuser("postgres")) {
            assertThat(connection.isValid(0)).isTrue();
        }
    }
}
