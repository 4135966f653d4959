package dev.warren.local.internal.servers;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Temporary folders of test JVMs. What a JVM that was killed has left behind is stopped and deleted by the next one. */
public final class TestFolders {
    private static final Logger LOG = LoggerFactory.getLogger(TestFolders.class);
    private static final String NAME = "warren-tests-" + System.getProperty("user.name");
    private static final String TEMPORARY = System.getProperty("java.io.tmpdir");
    private static final Path PARENT = Path.of(System.getenv().getOrDefault("WARREN_TEST_DATA", TEMPORARY), NAME);

    /** The dot makes it the last file to be deleted: what a killed JVM has deleted by half is still known as abandoned. */
    private static final String OWNER = ".owner.json";

    /** Names the process of any other server in a folder, so that it is stopped too. */
    public static final String SERVER = "server.json";

    private TestFolders() {}

    /** PostgreSQL's programs are unpacked once for each user, apart from the data, whose file system may be noexec. */
    public static Path postgresPrograms() {
        return Path.of(TEMPORARY, NAME, "programs");
    }

    /** A new empty folder that belongs to this JVM. */
    public static Path create(String purpose) {
        try {
            Files.createDirectories(PARENT);
            Path folder = Files.createTempDirectory(PARENT, purpose + "-");
            PrivateFile.writeJson(
                    folder.resolve(OWNER),
                    RunningProcess.of(ProcessHandle.current().pid()).orElseThrow());
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cleans up after JVMs that are gone. */
    static synchronized void sweep() {
        if (!Files.isDirectory(PARENT)) {
            return;
        }
        try (Stream<Path> folders = Files.list(PARENT)) {
            List<Path> abandoned = folders.filter(TestFolders::isAbandoned).toList();
            abandoned.forEach(TestFolders::cleanUp);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void cleanUp(Path folder) {
        try {
            RabbitNode.attach(folder).ifPresent(RabbitNode::kill);
            PrivateFile.readJson(folder.resolve(SERVER), RunningProcess.class, "TEST_FOLDER")
                    .ifPresent(it -> it.stop(Duration.ZERO));
            LocalPostgres.in(folder, postgresPrograms()).stop();
            Folders.delete(folder);
        } catch (UncheckedIOException e) {
            LOG.debug("Could not delete the abandoned test folder {}. Another JVM may be deleting it", folder, e);
        }
    }

    private static boolean isAbandoned(Path folder) {
        try {
            return PrivateFile.readJson(folder.resolve(OWNER), RunningProcess.class, "TEST_FOLDER")
                    .filter(owner -> !owner.isAlive())
                    .isPresent();
        } catch (LocalException e) {
            LOG.debug(
                    "Could not read the owner file of test folder {}. Another JVM may be deleting the folder",
                    folder,
                    e);
            return false;
        }
    }
}
