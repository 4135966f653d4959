package dev.warren.local.internal.servers;

import dev.warren.local.errors.LocalException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The broker's scripts as installed on this machine. Immutable.
 *
 * @param scripts the folder that holds {@code rabbitmq-server}, {@code rabbitmqctl} and {@code rabbitmq-plugins}
 */
public record RabbitInstallation(Path scripts) {
    /** Debian's /usr/sbin holds wrappers that insist on root or its own user; the scripts themselves are here. */
    private static final Path DEBIAN = Path.of("/usr/lib/rabbitmq/bin");

    private static final Path DEBIAN_WRAPPERS = Path.of("/usr/sbin");
    private static final Pattern APPLICATION = Pattern.compile("rabbit-(\\d+\\.\\d+\\.\\d+)");

    /** Looks on the PATH, in Debian's folder and in Homebrew's. Starts nothing. */
    public static Optional<RabbitInstallation> find() {
        Stream<Path> onPath = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isBlank())
                .map(Path::of);
        Stream<Path> known = Stream.of(
                        "/usr/sbin",
                        "/usr/lib/rabbitmq/bin",
                        "/usr/local/sbin",
                        "/opt/homebrew/sbin",
                        "/opt/homebrew/opt/rabbitmq/sbin",
                        "/usr/local/opt/rabbitmq/sbin",
                        "/opt/rabbitmq/sbin")
                .map(Path::of);
        return Stream.concat(onPath, known)
                .map(folder -> folder.equals(DEBIAN_WRAPPERS) ? DEBIAN : folder)
                .filter(folder -> Files.isExecutable(folder.resolve("rabbitmq-server")))
                .findFirst()
                .map(RabbitInstallation::new);
    }

    /** There is no RabbitMQ on this machine and it could not be installed; nothing was left behind. */
    public static LocalException notInstalled(String why) {
        return new LocalException(
                "BROKER_NOT_INSTALLED",
                why + " Install RabbitMQ 3.10 or newer (Debian, Ubuntu: "
                        + "sudo apt-get install rabbitmq-server; macOS:"
                        + " brew install rabbitmq).");
    }

    /** Reads the version from the name of the broker's own application among the plugins. Empty for an unknown layout. */
    public Optional<String> version() {
        try (Stream<Path> plugins = Files.list(server().toRealPath().resolveSibling("../plugins"))) {
            return plugins.map(
                            plugin -> APPLICATION.matcher(plugin.getFileName().toString()))
                    .filter(Matcher::lookingAt)
                    .map(name -> name.group(1))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the PATH for the scripts. An Erlang under the same prefix comes first, because each RabbitMQ series runs on only
     * a few Erlang versions.
     */
    public String searchPath() {
        Path besideIt = scripts.resolve("../../../bin").normalize();
        String first = Files.isExecutable(besideIt.resolve("erl")) ? besideIt + ":" : "";
        return first + System.getenv("PATH") + ":/usr/bin:/usr/local/bin:/opt/homebrew/bin";
    }

    public Path server() {
        return program("rabbitmq-server");
    }

    /** One of those for operators, such as {@code rabbitmqctl}. */
    public Path program(String name) {
        return scripts.resolve(name);
    }
}
