package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.Home;
import dev.warren.system.topology.Definitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A built checkout of Warren to compare with.
 *
 * @param name the revision or folder as the user gave it
 */
record Build(String name, Path project) {
    static final String CURRENT = "this build";

    private static final String STOCK = "examples/stock";

    /** Builds in the reactor, because the library in the local repository may be of another revision. */
    private static final String BUILD_STOCK = """
            cd "$0" || exit
            command -v mvn >/dev/null || mvn() { ./mvnw "$@"; }
            mvn -B -q -P 'examples,without-tests,!format' -Dmaven.test.skip=true -am -pl "$1" package
            """;

    /** Returns the build that runs this command. */
    static Build of(Home home) {
        return new Build(CURRENT, home.project());
    }

    /**
     * Finds a checkout in a folder, or builds a git revision. Each commit is built once, which takes a minute or two.
     *
     * @param builds the folder that keeps the built commits
     * @param output receives the output of a build
     * @throws LocalException {@code NO_SUCH_VERSION}, {@code NOT_BUILT} or {@code BUILD_FAILED}
     */
    static Build of(String name, Path repository, Path builds, Consumer<String> output) throws IOException {
        Path folder = Path.of(name).toAbsolutePath().normalize();
        if (!name.isBlank() && Files.isRegularFile(folder.resolve("warren"))) {
            var checkout = new Build(name, folder);
            if (!Files.exists(checkout.jar())) {
                throw new LocalException(
                        "NOT_BUILT",
                        "The checkout in %s is not built. Run ./warren bench --help there to build it"
                                .formatted(folder));
            }
            return checkout;
        }
        var resolved = git(repository, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        if (!resolved.succeeded()) {
            throw new LocalException(
                    "NO_SUCH_VERSION",
                    "--against must be a tag, branch or commit of this repository, or a folder with a checkout of"
                            + " Warren, but was '%s'".formatted(name));
        }
        String commit = resolved.lines().getLast();
        Path project = builds.resolve(commit);
        Path finished = project.resolve("built");
        if (!Files.exists(finished)) {
            output.accept("building %s in %s …".formatted(name, project));
            build(repository, commit, project);
            Files.createFile(finished);
        }
        return new Build(name, project);
    }

    private static void build(Path repository, String commit, Path project) throws IOException {
        Folders.delete(project);
        Files.createDirectories(project);
        Path sources = project.resolve("source.tar");
        require(commit, git(repository, "archive", "--output=" + sources, commit));
        require(
                commit,
                Command.of("tar", "-x", "-C", project.toString(), "-f", sources.toString())
                        .run());
        Files.delete(sources);
        // The revision's own script knows how to build it, and does so before it runs a command.
        require(
                commit,
                Command.of("sh", project.resolve("warren").toString(), "bench", "--help")
                        .run());
    }

    private static Command.Outcome git(Path repository, String... arguments) {
        var words = new ArrayList<>(List.of("git", "-C", repository.toString()));
        words.addAll(List.of(arguments));
        return new Command(words, Map.of()).run();
    }

    private static void require(String commit, Command.Outcome outcome) {
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "BUILD_FAILED", "Commit %s could not be built:%n%s".formatted(commit, outcome.tail()));
        }
    }

    /**
     * Returns the jar with all commands. Before the module {@code lab} existed, they were in {@code proof}. The POM
     * decides, because a checkout that has changed its revision keeps the jars of the other one.
     */
    Path jar() {
        String module = Files.exists(project.resolve("tools/proof/pom.xml")) ? "proof" : "lab";
        return project.resolve("tools", module, "target", module + ".jar");
    }

    Path stock() {
        return project.resolve(STOCK);
    }

    /**
     * Builds the template {@code stock}, unless its jar is newer than its sources and those of the library.
     *
     * @throws LocalException {@code BUILD_FAILED}
     */
    void buildStock(Consumer<String> output) throws IOException {
        Path jar = stock().resolve("target/stock-1.0-SNAPSHOT.jar");
        if (Files.exists(jar)
                && !hasSourceNewerThan(jar, stock())
                && !hasSourceNewerThan(jar, project.resolve("library"))) {
            return;
        }
        output.accept("building %s …".formatted(stock()));
        // The shade plugin would keep the library's classes from the earlier jar.
        Files.deleteIfExists(jar);
        var outcome = new Command(
                        List.of("sh", "-c", BUILD_STOCK, project.toString(), STOCK),
                        Map.of("JAVA_HOME", System.getProperty("java.home")))
                .run();
        if (!outcome.succeeded()) {
            throw new LocalException("BUILD_FAILED", "%s could not be built:%n%s".formatted(stock(), outcome.tail()));
        }
    }

    private static boolean hasSourceNewerThan(Path jar, Path folder) throws IOException {
        FileTime built = Files.getLastModifiedTime(jar);
        PathMatcher sources = folder.getFileSystem().getPathMatcher("glob:{**/src/main/**,**/pom.xml}");
        try (Stream<Path> newer = Files.find(
                folder,
                Integer.MAX_VALUE,
                (file, it) -> sources.matches(file) && it.lastModifiedTime().compareTo(built) > 0)) {
            return newer.findAny().isPresent();
        }
    }

    /** Returns the broker definitions for the shop and {@code stock}, which this build's own command writes to the file. */
    String definitionsWithStock(Path file) {
        var arguments = new ArrayList<>(Jvm.SHORT_LIVED);
        arguments.addAll(List.of("-Dwarren.home=" + project, "-jar", jar().toString()));
        arguments.addAll(List.of("topology", "--with", stock().toString(), "--write", file.toString()));
        var outcome = new Command(Jvm.command(arguments), Map.of()).run();
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "OTHER_BUILD_FAILED",
                    "%s could not write its broker definitions:%n%s".formatted(name, outcome.tail()));
        }
        return Definitions.read(file);
    }

    /** Returns a deployment that runs this build's launcher code, in an emptied folder. */
    Deployment deployment(Path folder, Path programs) {
        return new BuildClassLoader(this, jar()).deployment(folder, programs);
    }
}
