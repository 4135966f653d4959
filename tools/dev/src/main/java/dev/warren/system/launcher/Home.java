package dev.warren.system.launcher;

import dev.warren.local.BuiltJar;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where things are on this machine: the project, and {@code .warren/} in it, which holds everything local.
 *
 * @param project the folder of the script {@code warren}
 */
public record Home(Path project) {

    /** As the script says with {@code -Dwarren.home}; the working folder otherwise. */
    public static Home here() {
        return new Home(
                Path.of(System.getProperty("warren.home", "")).toAbsolutePath().normalize());
    }

    public Path local() {
        return project.resolve(".warren");
    }

    public Path broker() {
        return local().resolve("broker");
    }

    public Path postgres() {
        return local().resolve("postgres");
    }

    /** What is unpacked and not written to: it outlives {@code --fresh}. */
    public Path programs() {
        return local().resolve("programs");
    }

    public Path logs() {
        return local().resolve("logs");
    }

    /** The changes of settings that the services follow: those in containers, or those of {@code up}. */
    public Path settings(boolean ofCompose) {
        return ofCompose ? project.resolve("deploy/docker/settings/settings.jsonl") : local().resolve("settings.jsonl");
    }

    /**
     * Has a file for each password, such as {@code user-service} or {@code database-users}, without a line break. A
     * restart sets a changed one on the broker or in the local database.
     */
    public Path secrets() {
        return local().resolve("secrets");
    }

    /** The secret of that name, in a file that only its owner may read; it is generated at its first use. */
    public String secret(String name) {
        Path file = secrets().resolve(name);
        // The services and the broker's definitions ask for the same secret from different threads.
        synchronized (Home.class) {
            if (!Files.exists(file)) {
                keepSecret(name, Secrets.newPassword());
            }
        }
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasSecret(String name) {
        return Files.exists(secrets().resolve(name));
    }

    /** Explains how to sign in to the management UI. It omits the password, because output is often shared or logged. */
    public String brokerSignIn(String user) {
        return "sign in as %s with the password in %s"
                .formatted(user, project.relativize(secrets().resolve(BrokerPart.ADMIN_SECRET)));
    }

    /** Keeps a secret that somebody else made. */
    void keepSecret(String name, String secret) {
        PrivateFile.write(secrets().resolve(name), secret);
    }

    /** They outlive {@code --fresh}: whoever has told a browser to trust them need not do so again. */
    public Certificates certificates() {
        return new Certificates(local().resolve("tls"));
    }

    /** Copies of the built jars that run, so that a build may replace the originals at any time. */
    Path running() {
        return local().resolve("running");
    }

    /** Where a service that uses the library writes which events it consumes and publishes. */
    Path needs(Service service) {
        return running().resolve(service.label() + ".needs");
    }

    /** The settings of the services that run in an IDE. */
    public Path ide() {
        return local().resolve("ide");
    }

    /** The jar of these commands, which also holds the mail sink and the fake Stripe server. */
    BuiltJar tools() {
        return new BuiltJar(project, running(), "tools/dev");
    }

    public Path log(String part) {
        return logs().resolve(part + ".log");
    }

    public Path definitions() {
        return project.resolve("deploy/rabbitmq/definitions.json");
    }
}
