package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.problem.ProblemException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CustomerTurnsTest {

    private final CustomerTurns turns = new CustomerTurns(Duration.ZERO);
    private final Caller ada = customer();

    private static Caller customer() {
        UUID id = UUID.randomUUID();
        return new Caller(id.toString(), List.of(Roles.CUSTOMER), Optional.of(id), Instant.MAX);
    }

    private String readOnAnotherThread(Caller caller) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return turns.run(caller, () -> "read");
                            } catch (SQLException | ProblemException e) {
                                return e.getMessage();
                            }
                        },
                        Thread::startVirtualThread)
                .join();
    }

    @Test
    void a_running_read_keeps_out_only_its_own_customer() throws SQLException {
        assertThat(turns.run(ada, () -> readOnAnotherThread(ada))).startsWith("TOO_MANY_REQUESTS");
        assertThat(turns.run(ada, () -> readOnAnotherThread(customer()))).isEqualTo("read");
        assertThat(turns.run(Caller.ANYBODY, () -> readOnAnotherThread(Caller.ANYBODY)))
                .isEqualTo("read");
    }

    @Test
    void a_read_that_fails_ends_its_turn() {
        assertThatThrownBy(() -> turns.run(ada, () -> {
                    throw new SQLException("unavailable");
                }))
                .hasMessage("unavailable");

        assertThat(readOnAnotherThread(ada)).isEqualTo("read");
    }
}
