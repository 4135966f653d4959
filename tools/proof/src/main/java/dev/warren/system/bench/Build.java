package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A built checkout of Warren to compare with.
 *
 * @param name the revision or folder as the user gave it
 */
record Build(String name, Path project) {
    private static final String JAR = "tools/proof/target/proof.jar";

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
            if (!Files.exists(folder.resolve(JAR))) {
                throw new LocalException(
                        "NOT_BUILT",
                        "The checkout in %s is not built. Run ./warren bench --help there to build it"
                                .formatted(folder));
            }
            return new Build(name, folder);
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

    /** Returns a deployment that runs this build's launcher code, in an emptied folder. */
    Deployment deployment(Path folder, Path programs) {
        return new BuildClassLoader(this, project.resolve(JAR)).deployment(folder, programs);
    }
}
