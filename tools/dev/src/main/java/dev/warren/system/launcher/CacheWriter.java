package dev.warren.system.launcher;

import dev.warren.local.Await;
import dev.warren.local.Jvm;
import dev.warren.local.PrivateFile;
import dev.warren.local.RunningProcess;
import dev.warren.local.Together;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Creates the services' {@linkplain AotCache AOT caches} in a process that outlives {@code down}, because that takes
 * about half a minute. The next {@code up} waits for it.
 */
public record CacheWriter(Home home) {

    private static final Duration LONGEST = Duration.ofMinutes(3);

    /**
     * Suspends the JVMs that write their recordings until {@code down} has ended, for at most 30 s, because they would take
     * its processors. The arguments are the process id of {@code down}, those of the JVMs, and the command to run then.
     */
    private static final String AFTER_DOWN = """
            down=$1; jvms=$2; shift 2; waited=0
            kill -STOP $jvms
            while [ $((waited += 1)) -le 30 ] && kill -0 $down 2>/dev/null; do sleep 1; done
            kill -CONT $jvms
            exec "$@"
            """;

    /** Starts the process and returns at once. The instances must be shutting down. */
    public void start(State state, List<Service> recorded) {
        var arguments = new ArrayList<>(List.of(
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=launcher-logback.xml",
                "-cp",
                home.tools().copied().toString(),
                CacheWriter.class.getName()));
        var jvms = new StringJoiner(" ");
        for (Service service : recorded) {
            AotCache cache = AotCache.of(service.program(home));
            long pid = state.run(state.instances().stream()
                            .filter(it -> it.isFirst() && it.service().equals(service))
                            .findFirst()
                            .orElseThrow())
                    .process()
                    .pid();
            jvms.add(Long.toString(pid));
            arguments.addAll(List.of(
                    Long.toString(pid), cache.folder().toString(), cache.jar().toString()));
        }
        var command = new ArrayList<>(List.of(
                "sh",
                "-c",
                AFTER_DOWN,
                "sh",
                Long.toString(ProcessHandle.current().pid()),
                jvms.toString()));
        command.addAll(Jvm.command(arguments));
        RunningProcess writer = Detached.start(command, home.project(), Map.of(), home.log("aot-caches"));
        PrivateFile.write(file(), writer.pid() + " " + writer.started());
    }

    private Path file() {
        return home.local().resolve("cache-writer");
    }

    boolean isRunning() {
        try {
            String[] process = Files.readString(file()).split(" ", 2);
            return new RunningProcess(Long.parseLong(process[0]), process[1]).isAlive();
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException noneWasStarted) {
            return false;
        }
    }

    /** Starting without the caches would take longer than waiting for them. */
    void await() {
        var unused = Await.until(LONGEST, () -> !isRunning());
    }

    /** @param arguments for each service: the id of its process, its cache's folder, and its jar */
    public static void main(String[] arguments) {
        Together.run(IntStream.range(0, arguments.length / 3).mapToObj(service -> () -> {
            var cache = new AotCache(Path.of(arguments[3 * service + 1]), Path.of(arguments[3 * service + 2]));
            RunningProcess.of(Long.parseLong(arguments[3 * service]))
                    .filter(AotCache::isRecording)
                    .filter(process -> !Await.until(LONGEST.dividedBy(2), () -> !process.isAlive()))
                    .ifPresent(process -> process.stop(Duration.ZERO));
            if (cache.hasRecording()) {
                cache.create(ServicePart.jvmFlags());
            }
        }));
    }
}
