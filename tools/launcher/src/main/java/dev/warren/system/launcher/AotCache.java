package dev.warren.system.launcher;

import dev.warren.fixtures.BuiltJar;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The AOT cache of a service (JEP 483 and 515): its classes, loaded and linked, and their method profiles. The first
 * instance after a build records its run, {@link #create} turns the recording into a cache, and later instances start
 * from it.
 *
 * @param folder holds the recording or the cache of one build
 * @param jar the jar that runs, with its libraries in {@code lib} beside it
 */
record AotCache(Path folder, Path jar) {
    private static final String RECORD = "-XX:AOTMode=record";

    /** The JVM would log a warning for each class that it cannot cache. */
    private static final String QUIET = "-Xlog:aot*=off,cds*=off";

    static AotCache of(BuiltJar program) {
        return new AotCache(program.target().resolve("aot"), program.copy());
    }

    /** A cache takes three times as long to write as a CDS archive, so tests that start a system once turn it off. */
    static boolean isAvailable() {
        return !Boolean.getBoolean("warren.no-aot-cache");
    }

    /** Whether the process writes a recording when it exits. */
    static boolean isRecording(RunningProcess process) {
        return ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().commandLine())
                .filter(line -> line.contains(RECORD))
                .isPresent();
    }

    /** Whether the service has shut down, and its JVM is only writing the recording. */
    boolean isWritingRecording() {
        try {
            return Files.readString(progress(), StandardCharsets.ISO_8859_1).contains("Rewriting and linking classes");
        } catch (IOException notYet) {
            return false;
        }
    }

    private Path progress() {
        return folder.resolve("recording.log");
    }

    /** @param isFirst whether this is the service's first instance; only that one records */
    List<String> flags(boolean isFirst) {
        Path cache = file("cache");
        if (Files.exists(cache)) {
            // Cached adapters are machine code for the CPU that wrote them, and can crash another (JDK-8388703).
            return List.of("-XX:AOTCache=" + cache, QUIET, "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
        }
        if (!isFirst) {
            return List.of();
        }
        Folders.delete(folder);
        PrivateFile.createFolders(folder);
        return List.of(
                RECORD,
                "-XX:AOTConfiguration=" + file("recording"),
                QUIET,
                "-Xlog:aot=info:file=\"%s\"::filecount=0".formatted(progress()));
    }

    boolean hasRecording() {
        return Files.exists(file("recording"));
    }

    /**
     * Replaces the recording with a cache. Blocks for about ten seconds.
     *
     * @param jvmFlags the flags of the service; a JVM rejects a cache that was created with other module options
     * @throws LocalException {@code CACHE_NOT_CREATED}; the next start then records again
     */
    void create(List<String> jvmFlags) {
        Path recording = file("recording");
        Path partial = file("partial");
        List<String> command = Jvm.command(jvmFlags);
        command.addAll(List.of(
                "-Xmx512m",
                "-XX:AOTMode=create",
                "-XX:AOTConfiguration=" + recording,
                "-XX:AOTCache=" + partial,
                "-jar",
                jar.toString()));
        try {
            Command.Outcome outcome = new Command(command, Map.of()).run();
            if (!outcome.succeeded()) {
                throw new LocalException(
                        "CACHE_NOT_CREATED",
                        "the JVM could not create the AOT cache of %s. The next ./warren down tries again. Output:%n%s"
                                .formatted(jar.getFileName(), outcome.tail()));
            }
            Files.move(partial, file("cache"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(partial + " could not be renamed", e);
        } finally {
            Folders.delete(recording);
            Folders.delete(progress());
        }
    }

    /** The name changes with the JDK and with each jar, because a JVM ignores an outdated cache but never replaces it. */
    private Path file(String extension) {
        try (Stream<Path> libraries = Files.list(jar.resolveSibling("lib"))) {
            String build = Stream.concat(Stream.of(jar), libraries.sorted())
                    .map(Path::toFile)
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .collect(Collectors.joining("\n", Jvm.JAVA + Runtime.version(), ""));
            return folder.resolve(UUID.nameUUIDFromBytes(build.getBytes(StandardCharsets.UTF_8)) + "." + extension);
        } catch (IOException e) {
            throw new UncheckedIOException("The libraries of " + jar + " could not be listed", e);
        }
    }
}
