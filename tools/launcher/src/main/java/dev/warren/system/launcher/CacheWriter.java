package dev.warren.system.launcher;

import dev.warren.fixtures.Together;
import dev.warren.local.Await;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/**
 * Creates the services' {@linkplain AotCache AOT caches} in a process that outlives {@code down}, because that takes
 * about half a minute. The next {@code up} waits for it. It gives up when {@code ./warren test} runs, which needs the
 * processors.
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
            AotCache cache = AotCache.of(home.program(service));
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
        RunningProcess writer = ProcessLauncher.of(command).in(home.project()).detach(home.log("aot-caches"));
        PrivateFile.write(file(), writer.pid() + " " + writer.started());
    }

    Path file() {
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

    /** The script {@code warren} keeps its process id in this file during a test run. */
    boolean testsAreRunning() {
        try {
            String pid = Files.readString(home.local().resolve("test.pid")).strip();
            return RunningProcess.of(Long.parseLong(pid)).isPresent();
        } catch (IOException | NumberFormatException noneWereStarted) {
            return false;
        }
    }

    /** @param arguments for each service: the id of its process, its cache's folder, and its jar */
    public static void main(String[] arguments) {
        var recordings = new ArrayList<Recording>();
        for (int i = 0; i < arguments.length; i += 3) {
            recordings.add(new Recording(
                    RunningProcess.of(Long.parseLong(arguments[i])).filter(AotCache::isRecording),
                    new AotCache(Path.of(arguments[i + 1]), Path.of(arguments[i + 2]))));
        }
        new CacheWriter(Home.here()).writeAll(recordings);
    }

    private void writeAll(List<Recording> recordings) {
        var writing = CompletableFuture.runAsync(
                () -> Together.run(recordings.stream().map(recording -> () -> write(recording))),
                Thread::startVirtualThread);
        while (!Await.until(Duration.ofMillis(500), writing::isDone)) {
            if (testsAreRunning()) {
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            }
        }
        if (testsAreRunning()) {
            System.out.println(
                    "Stopped writing the AOT caches, because ./warren test is running. The next ./warren up records again.");
        } else {
            writing.join();
        }
    }

    private void write(Recording recording) {
        recording.jvm().ifPresent(jvm -> {
            var unused = Await.until(LONGEST.dividedBy(2), () -> !jvm.isAlive() || testsAreRunning());
            jvm.stop(Duration.ZERO);
        });
        if (recording.cache().hasRecording() && !testsAreRunning()) {
            recording.cache().create(ServiceJvm.flags());
        }
    }

    /** @param jvm empty if it has already written the recording and exited */
    private record Recording(Optional<RunningProcess> jvm, AotCache cache) {}
}
