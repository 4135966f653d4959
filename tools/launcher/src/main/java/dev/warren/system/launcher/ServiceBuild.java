package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Runs the command under the key {@code build} of a custom service, with the launcher's JDK. */
public record ServiceBuild(Home home, Steps steps, Map<String, String> environment) {

    private static final int MOST_LINES = 40;
    private static final String COLOUR = "\\e\\[[0-9;]*m";

    /** The checkout's wrapper stands in for a Maven that is not installed. */
    private static final String SHELL = """
            PATH=$JAVA_HOME/bin:$PATH
            wrapper=$1
            command -v mvn >/dev/null || mvn() { "$wrapper" "$@"; }
            cd "$0" && eval "$2"
            """;

    /**
     * Does nothing for a service without that key.
     *
     * @throws LocalException {@code BUILD_FAILED} with the command's output
     */
    public void run(Path folder) {
        DescribedService.buildCommand(folder).ifPresent(command -> {
            var library = new InstalledLibrary(home, environment);
            if (library.isUsedBy(folder)) {
                provide(library);
            }
            steps.step("build", () -> {
                detachJars(folder);
                execute(folder, command, mavenOptions(folder));
                return folder.toString();
            });
        });
    }

    private void provide(InstalledLibrary library) {
        if (!library.exists()) {
            steps.step("library", () -> {
                execute(home.project(), "mvn -B -q install -Dlibrary", List.of());
                return "installed in " + library.repository();
            });
        } else if (library.isOlderThanCheckout()) {
            steps.note(
                    "The library in %s is older than this checkout. To replace it, run JAVA_HOME=%s ./mvnw install -Dlibrary"
                            .formatted(library.repository(), System.getProperty("java.home")));
        }
    }

    /** A build overwrites its jar in place. With a copy in that place, the running JVM keeps the file that it has open. */
    private static void detachJars(Path folder) {
        if (!Files.isDirectory(folder.resolve("target"))) {
            return;
        }
        try (var jars = Files.newDirectoryStream(folder.resolve("target"), "*.jar")) {
            var all = new ArrayList<Path>();
            jars.forEach(all::add);
            for (Path jar : all) {
                Path copy = jar.resolveSibling(jar.getFileName() + ".copy");
                Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
                Files.move(copy, jar, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The jars in " + folder.resolve("target") + " could not be copied", e);
        }
    }

    /** Maven starts faster with a CDS archive, which its first run writes. Maven splits its options at spaces. */
    private List<String> mavenOptions(Path folder) {
        var options = new ArrayList<>(Jvm.SHORT_LIVED);
        String identity = home.project() + " " + folder + " " + Jvm.JAVA;
        Path archive = home.running()
                .resolve("maven-" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + ".jsa");
        if (!archive.toString().matches(".*\\s.*")) {
            PrivateFile.createFolders(home.running());
            options.addAll(
                    List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off"));
        }
        return options;
    }

    private void execute(Path folder, String command, List<String> mavenOptions) {
        var words = new ArrayList<>(List.of("env"));
        environment.keySet().stream()
                .filter(ProcessLauncher::isAdministrators)
                .forEach(it -> words.addAll(List.of("-u", it)));
        words.addAll(List.of(
                "sh",
                "-c",
                SHELL,
                folder.toString(),
                home.project().resolve("mvnw").toString(),
                command));
        var variables = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MAVEN_OPTS",
                String.join(" ", mavenOptions) + " " + environment.getOrDefault("MAVEN_OPTS", ""));
        Command.Outcome outcome = new Command(words, variables).run();
        if (!outcome.succeeded()) {
            List<String> lines = outcome.lines().stream()
                    .map(it -> it.replaceAll(COLOUR, ""))
                    .toList();
            throw new LocalException(
                    "BUILD_FAILED",
                    "%s failed in %s, so nothing was stopped or started. Its output ends with:%n%s"
                            .formatted(
                                    command,
                                    folder,
                                    String.join(
                                            "\n",
                                            lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size()))));
        }
    }
}
