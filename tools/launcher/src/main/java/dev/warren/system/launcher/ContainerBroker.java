package dev.warren.system.launcher;

import dev.warren.fixtures.DockerCommand;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.StartupWait;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Docker;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.RabbitAdministrator;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A broker in a Docker container. Its data is in a volume of the same name, and opens with any password. */
public final class ContainerBroker {
    static final String USER = SystemTopology.LOCAL_ADMINISTRATOR;

    /** Each check starts one or two processes. */
    private static final Duration LOOK = Duration.ofMillis(500);

    private final Home home;
    private final String name;
    private final BrokerVolume volume;

    public ContainerBroker(Home home) {
        this.home = home;
        this.name = "warren-rabbitmq-"
                + Integer.toHexString(home.project().toString().hashCode());
        this.volume = new BrokerVolume(
                name, arguments -> must(arguments.toArray(String[]::new)).lines());
    }

    /**
     * Returns why it cannot be started, in words that follow "because"; empty if it can. It may pull the image first.
     */
    Optional<String> hindrance(Consumer<String> progress) {
        Optional<String> hindrance = Docker.hindrance();
        if (hindrance.isPresent()) {
            return hindrance;
        }
        if (Files.exists(pendingDeletion())) {
            deleteData();
        }
        String image = volume.image();
        return DockerCommand.ON_PATH.obtainImage(image, progress)
                ? Optional.empty()
                : Optional.of("Docker cannot pull " + image);
    }

    /** See {@link BrokerVolume#whyNotTheTestedImage}. */
    Optional<String> whyNotTheTestedImage() {
        return volume.whyNotTheTestedImage();
    }

    /**
     * Starts it with the data of its last run, if there are any, and blocks until the broker in it admits its administrator.
     *
     * @return false when it runs but is not reached from here, as with an engine on another machine; then it is stopped again
     * @throws LocalException {@code BROKER_NOT_STARTED} with its last lines, at once when it ends; then it is stopped, too
     */
    boolean start(String password, BrokerPorts ports) {
        try {
            create(password, ports);
            must("start", name);
            ManagementApi admin = admin(password, ports);
            var wait = StartupWait.whileGrowing(
                    () -> Command.of("docker", "logs", name).run().lines().size());
            boolean decided = wait.until(LOOK, () -> admin.admitsUs() || !runs() || isOutOfReach(ports));
            if (admin.admitsUs()) {
                return true;
            }
            if (runs() && isOutOfReach(ports)) {
                stop();
                return false;
            }
            throw new LocalException(
                    "BROKER_NOT_STARTED",
                    ("the broker container %s. Its data is kept in the volume %s until ./warren up"
                                    + " --fresh. Last lines of its log:%n%s")
                            .formatted(
                                    decided ? "exited during startup" : "was not ready within " + wait.seconds() + " s",
                                    name,
                                    Command.of("docker", "logs", "--tail", "15", name)
                                            .run()
                                            .tail()));
        } catch (LocalException e) {
            stop();
            throw e;
        }
    }

    private void create(String password, BrokerPorts ports) {
        succeeds("rm", "-f", name);
        volume.createIfMissing();
        must(("create --name %1$s --hostname warren -p 127.0.0.1:%2$s:5672 -p 127.0.0.1:%3$s:15672"
                        + " -v %1$s:/var/lib/rabbitmq %4$s")
                .formatted(name, ports.amqp(), ports.management(), volume.image())
                .split(" "));
        // The image's variables create a user only in an empty broker, but this file is loaded at every start.
        copy(
                "definitions.json",
                new RabbitAdministrator(USER, password).definitions(BrokerPart.VHOST),
                "/etc/rabbitmq");
        copy(
                "90-warren.conf",
                "load_definitions = /etc/rabbitmq/definitions.json\nmax_message_size = 16777216\n",
                "/etc/rabbitmq/conf.d");
    }

    /**
     * A file keeps its mode in the container, where the broker is not its owner. On the host, its folder is private.
     */
    private void copy(String file, String content, String folder) {
        Path source = home.secrets().resolve("container").resolve(file);
        try {
            PrivateFile.write(source, content);
            Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            throw new UncheckedIOException(source + " could not be made readable", e);
        }
        must("cp", source.toString(), name + ":" + folder + "/" + file);
    }

    /** Ports of a container are open as soon as it runs, or at the latest when the broker in it says that it has started. */
    private boolean isOutOfReach(BrokerPorts ports) {
        return !Ports.answers(ports.amqp())
                && Command.of("docker", "logs", "--tail", "100", name).run().lines().stream()
                        .anyMatch(line -> line.contains("Server startup complete"))
                && !Ports.answers(ports.amqp());
    }

    ManagementApi admin(String password, BrokerPorts ports) {
        return new ManagementApi(URI.create(ports.managementUrl()), USER, password);
    }

    /** Skips an unresponsive Docker engine, which could block for ever. */
    boolean isRunning() {
        return Docker.hindrance().isEmpty() && runs();
    }

    private boolean runs() {
        return run("inspect", "-f", "{{.State.Running}}", name).lines().equals(List.of("true"));
    }

    /** Where it listens on this machine while it runs. */
    BrokerPorts ports() {
        return new BrokerPorts(port(BrokerPorts.USUAL.amqp()), port(BrokerPorts.USUAL.management()));
    }

    private int port(int inside) {
        String address = must("port", name, inside + "/tcp").lines().getFirst();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Stops and removes the container; its data stays. */
    void stop() {
        succeeds("stop", "-t", "30", name);
        succeeds("rm", "-f", name);
    }

    /** Without Docker, the volume is deleted before its next use, because its messages belong to deleted orders. */
    public void deleteData() {
        if (Docker.hindrance().isEmpty()) {
            succeeds("rm", "-f", name);
            succeeds("volume", "rm", "-f", name);
            Folders.delete(pendingDeletion());
        } else if (Files.exists(home.secrets().resolve("container"))) {
            PrivateFile.write(pendingDeletion(), name);
        }
    }

    private Path pendingDeletion() {
        return home.local().resolve("delete-volume");
    }

    private static boolean succeeds(String... arguments) {
        return run(arguments).succeeded();
    }

    private static Command.Outcome must(String... arguments) {
        Command.Outcome outcome = run(arguments);
        if (!outcome.succeeded()) {
            throw new LocalException("BROKER_NOT_STARTED", "docker " + arguments[0] + " failed: " + outcome.tail());
        }
        return outcome;
    }

    private static Command.Outcome run(String... arguments) {
        return DockerCommand.ON_PATH.run(arguments);
    }
}
