package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Suspends all threads while a transaction and a call are open, for longer than the usual lease and heartbeats.
 *
 * <p>The suspension lasts 25 seconds, or 200 with {@code -Dwarren.long=true}.
 */
@Tag("slow")
class BreakpointIT {

    private static final Duration PAUSE = Duration.ofSeconds(Boolean.getBoolean("warren.long") ? 200 : 25);

    @AutoClose
    private final Workshop workshop = new Workshop();

    BreakpointIT() throws SQLException {}

    @Test
    void each_handler_continues_and_is_called_once(@TempDir Path folder) throws Exception {
        int port = Ports.anyFree();
        Path log = folder.resolve("log");
        Process service = new ProcessBuilder(Jvm.brief(
                        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port,
                        "-Dwarren.max-pause=30m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName(),
                        workshop.database.getJdbcUrl(),
                        workshop.database.getUsername(),
                        workshop.database.getPassword(),
                        workshop.vhost.amqpUri().toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().until(() -> Files.readString(log).contains("is ready"));
            VirtualMachine debugged = attach(port);
            var method = debugged.classesByName(Service.class.getName())
                    .getFirst()
                    .methodsByName("breakpoint")
                    .getFirst();
            debugged.eventRequestManager()
                    .createBreakpointRequest(method.location())
                    .enable();
            workshop.start(workshop.service());
            workshop.publish(new Job("chair"), new Note("mail"));

            assertThat(debugged.eventQueue().remove(Await.LIMIT.toMillis()))
                    .anyMatch(BreakpointEvent.class::isInstance);
            Thread.sleep(PAUSE);
            debugged.dispose();

            await().until(() -> workshop.texts("select message_id from inbox").size() == 2);
            assertThat(workshop.done()).containsExactly("chair");
            assertThat(log)
                    .content()
                    .containsOnlyOnce("handles Job")
                    .containsOnlyOnce("handles Note")
                    .containsOnlyOnce("workshop consumes is open");
        } finally {
            service.destroyForcibly();
        }
    }

    private static VirtualMachine attach(int port) throws Exception {
        var connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(it -> it.name().endsWith("SocketAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(Integer.toString(port));
        return connector.attach(arguments);
    }

    static final class Service {

        private static final CountDownLatch CALLING = new CountDownLatch(1);
        private static final CountDownLatch RESUMED = new CountDownLatch(1);

        private Service() {}

        private static void breakpoint() {
            RESUMED.countDown();
        }

        public static void main(String[] arguments) throws Exception {
            var database = new HikariDataSource();
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            var broker = new ConnectionFactory();
            broker.setUri(arguments[3]);
            broker.setRequestedHeartbeat(5);
            Warren.service("workshop")
                    .database(database)
                    .broker(broker)
                    .on(Job.class, (job, transaction) -> {
                        System.out.println("handles Job");
                        Workshop.store(transaction, job.name());
                        Workshop.pass(CALLING);
                        breakpoint();
                    })
                    .handler(
                            Note.class,
                            it -> it.nonTransactional((note, message) -> {
                                System.out.println("handles Note");
                                CALLING.countDown();
                                Workshop.pass(RESUMED);
                            }))
                    .start()
                    .awaitBroker(Await.LIMIT);
            System.out.println("is ready");
        }
    }
}
