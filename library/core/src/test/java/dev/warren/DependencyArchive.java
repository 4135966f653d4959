package dev.warren;

import dev.warren.local.Await;
import dev.warren.local.internal.servers.AtExit;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A CDS archive of the classes that a service loads from the JDK and from Warren's dependencies. It has none of Warren's
 * own classes, so it also serves the released libraries.
 */
final class DependencyArchive {

    private static final Logger log = LoggerFactory.getLogger(DependencyArchive.class);

    private DependencyArchive() {}

    /**
     * Runs a service to learn which classes it loads, and archives them.
     *
     * @return the options of a JVM that uses the archive; none if it could not be written, which only costs time
     */
    static List<String> write(String dependencies, String classPath) {
        try {
            Path folder =
                    Files.createTempDirectory(Path.of("target"), "archive").toAbsolutePath();
            AtExit.run(() -> Folders.delete(folder));
            Path classes = folder.resolve("classes.txt");
            try (var workshop = Workshop.unmigrated()) {
                run(
                        folder,
                        "-XX:DumpLoadedClassList=" + classes,
                        "-cp",
                        classPath,
                        BusyService.class.getName(),
                        workshop.database.getJdbcUrl(),
                        workshop.database.getUsername(),
                        workshop.database.getPassword(),
                        workshop.vhost.amqpUri().toString(),
                        "PT1M",
                        folder.resolve("health").toString());
            }
            String archive = "-XX:SharedArchiveFile=" + folder.resolve("dependencies.jsa");
            run(folder, "-Xshare:dump", "-XX:SharedClassListFile=" + classes, archive, "-cp", dependencies);
            // The JVM's warnings would mix with the output that a test reads.
            return List.of(archive, "-Xlog:disable");
        } catch (Exception e) {
            log.info("Child JVMs start without an archive of classes", e);
            return List.of();
        }
    }

    private static void run(Path folder, String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(Jvm.brief(arguments))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        AtExit.run(process::destroyForcibly);
        try {
            // The service then ends as soon as it has started.
            process.getOutputStream().close();
            if (!process.waitFor(Await.LIMIT.multipliedBy(3).toSeconds(), TimeUnit.SECONDS)
                    || process.exitValue() != 0) {
                throw new IOException("A JVM failed or did not end: " + Files.readString(output));
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
