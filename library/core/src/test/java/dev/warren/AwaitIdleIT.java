package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

@Tag("slow")
class AwaitIdleIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    AwaitIdleIT() throws SQLException {}

    @Test
    void a_connection_that_the_server_has_closed_does_not_end_the_wait() throws Exception {
        var staleFor = new AtomicReference<Thread>();
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(workshop.database, arguments);
                    if (result instanceof Connection connection
                            && staleFor.compareAndSet(Thread.currentThread(), null)) {
                        int session = connection.unwrap(PGConnection.class).getBackendPID();
                        workshop.texts("select pg_terminate_backend(%s, 10000)".formatted(session));
                    }
                    return result;
                });
        Warren warren = workshop.start(workshop.service().database(pool));
        staleFor.set(Thread.currentThread());

        warren.awaitIdle(Await.LIMIT);

        assertThat(staleFor).hasNullValue();
    }
}
