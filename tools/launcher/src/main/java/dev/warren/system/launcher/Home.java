package dev.warren.system.launcher;

import dev.warren.fixtures.BuiltJar;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.shop.Project;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The project's folder, and the local data in its {@code .warren/}.
 *
 * @param project the folder of the script {@code warren}
 */
public record Home(Path project) {

    /** Returns the folder that the script passes as {@code -Dwarren.home}, or else the working folder. */
    public static Home here() {
        return new Home(Project.here().folder());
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

    /** Returns the folder of the unpacked programs, which {@code --fresh} keeps. */
    public Path programs() {
        return local().resolve("programs");
    }

    public Path logs() {
        return local().resolve("logs");
    }

    /** The file of live settings that the services follow. */
    public Path settings() {
        return local().resolve("settings.jsonl");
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

    /** Stores a secret that was created elsewhere. */
    void keepSecret(String name, String secret) {
        PrivateFile.write(secrets().resolve(name), secret);
    }

    /** {@code --fresh} keeps them, so that a browser that trusts them continues to do so. */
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
        return new BuiltJar(project, running(), "tools/launcher");
    }

    /** What Maven builds of a service. The folders of two added services may have the same name. */
    BuiltJar program(Service service) {
        Path folder = service.described().folder();
        Path copies = service.isAdded() ? running().resolve(service.label()) : running();
        return new BuiltJar(
                folder.resolveSibling(""), copies, folder.getFileName().toString());
    }

    public Path log(String part) {
        return logs().resolve(part + ".log");
    }

    public Path definitions() {
        return new Project(project).definitions();
    }
}
