package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StartWithoutFreeConnectionIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    StartWithoutFreeConnectionIT() throws SQLException {}

    @ParameterizedTest
    @CsvSource({
        "53300, too many connections for database",
        "57P05, terminating connection due to idle-session timeout",
        "08006, An I/O error occurred while sending to the backend"
    })
    void the_start_waits_until_it_gets_a_working_connection(String state, String message) throws Exception {
        Thread starting = Thread.currentThread();
        var refusals = new AtomicInteger(2);
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getConnection")
                            && Thread.currentThread().equals(starting)
                            && refusals.getAndDecrement() > 0) {
                        throw new SQLException(message, state);
                    }
                    return method.invoke(workshop.database, arguments);
                });

        // Only a service with a handler records its ordered types in the last steps of the start.
        workshop.start(workshop.service().database(pool).on(Workshop.Job.class, (job, transaction) -> {}));

        assertThat(refusals).hasNegativeValue();
    }
}
