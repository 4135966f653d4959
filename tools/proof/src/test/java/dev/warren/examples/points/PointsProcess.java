package dev.warren.examples.points;

import com.acme.points.PointsService;
import dev.warren.local.Await;
import dev.warren.local.Jvm;
import dev.warren.local.Ports;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.Participant;
import dev.warren.system.load.Edge;
import dev.warren.system.rig.Guest;
import dev.warren.system.rig.Rig;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** The fifth service beside a rig, as a process of its own: with its own user and queue on the rig's broker, and a database that is empty at first. */
final class PointsProcess implements AutoCloseable {

    private static final Participant POINTS = PointsService.PARTICIPANT;
    private static final Duration START = Duration.ofMinutes(2);

    private final Rig rig;
    private final Guest guest;
    private final TestDatabase database = TestDatabase.fresh();
    private final int port = Ports.anyFree();
    private final Process process;

    PointsProcess(Rig rig) throws IOException {
        this.rig = rig;
        guest = Guest.on(rig, POINTS);
        Path log = Files.createDirectories(Path.of("target", "points")).resolve("points-service.log");
        var builder = new ProcessBuilder(Jvm.brief("-Xmx128m", "-cp", classPath(), PointsService.class.getName()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(settings());
        process = builder.start();
    }

    /** What every service has, and not what the four bring: their beans and tables would be served as well. */
    private static String classPath() {
        String others = "(order|user|payment|notification)-service";
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*[/\\\\]" + others + "[/\\\\-].*"))
                .filter(entry -> !Path.of(entry).endsWith(Path.of("proof", "target", "classes")))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Map<String, String> settings() {
        var broker = rig.broker().administrator();
        return Map.ofEntries(
                Map.entry("MICRONAUT_APPLICATION_NAME", POINTS.name()),
                Map.entry("MICRONAUT_SERVER_PORT", Integer.toString(port)),
                Map.entry("RABBITMQ_HOST", broker.getHost()),
                Map.entry("RABBITMQ_PORT", Integer.toString(broker.getPort())),
                Map.entry("RABBITMQ_VIRTUAL_HOST", broker.getVirtualHost()),
                Map.entry("RABBITMQ_USERNAME", POINTS.name()),
                Map.entry("RABBITMQ_PASSWORD", guest.password()),
                Map.entry("MESSAGING_MANAGEMENT_URI", rig.broker().admin().uri().toString()),
                Map.entry("DATASOURCES_DEFAULT_URL", database.jdbcUrl()),
                Map.entry("DATASOURCES_DEFAULT_USERNAME", database.owner()),
                Map.entry("DATASOURCES_DEFAULT_PASSWORD", database.password()));
    }

    TestDatabase database() {
        return database;
    }

    /** Whether it has caught up and listens, within two minutes. */
    boolean becomesReady() {
        var edge = new Edge(URI.create("http://127.0.0.1:" + port));
        return Await.until(START, () -> {
                    try {
                        return edge.get("/health/readiness").status() == 200;
                    } catch (IOException e) {
                        return !process.isAlive();
                    }
                })
                && process.isAlive();
    }

    /** Leaves the rig as it was. */
    @Override
    public void close() throws Exception {
        process.destroy();
        process.waitFor();
        guest.close();
    }
}
