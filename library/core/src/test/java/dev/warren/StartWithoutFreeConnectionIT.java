package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StartWithoutFreeConnectionIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    StartWithoutFreeConnectionIT() throws SQLException {}

    @Test
    void the_start_waits_until_the_database_accepts_another_connection() throws Exception {
        Thread starting = Thread.currentThread();
        var refusals = new AtomicInteger(2);
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getConnection")
                            && Thread.currentThread().equals(starting)
                            && refusals.getAndDecrement() > 0) {
                        throw new SQLException("FATAL: too many connections for database", "53300");
                    }
                    return method.invoke(workshop.database, arguments);
                });

        workshop.start(workshop.service().database(pool));

        assertThat(refusals).hasNegativeValue();
    }
}
