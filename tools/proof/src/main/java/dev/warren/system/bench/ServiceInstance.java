package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.load.Edge;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** The process of a service in an {@link OwnSystem}. */
record ServiceInstance(String name, int port, Process process, Path log) {

    /** In a comparison, eight services start at the same time. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Duration LOOK = Duration.ofMillis(500);

    /** Starts the process on a free port and returns immediately. */
    static ServiceInstance start(String name, ProcessBuilder command, Path log) {
        int port = Ports.anyFree();
        command.environment().put("MICRONAUT_SERVER_HOST", "127.0.0.1");
        command.environment().put("MICRONAUT_SERVER_PORT", Integer.toString(port));
        command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            return new ServiceInstance(name, port, command.start(), log);
        } catch (IOException e) {
            throw new LocalException("SERVICE_NOT_STARTED", name + ": " + e.getMessage(), e);
        }
    }

    /** Returns the name in the service registry. */
    String id() {
        return name + "@" + port;
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + port);
    }

    Edge edge() {
        return new Edge(uri());
    }

    /** @throws LocalException {@code SERVICE_NOT_READY} after five minutes, or as soon as the process has exited */
    void awaitReady() {
        Edge edge = edge();
        if (!Await.until(START, LOOK, () -> !process.isAlive() || edge.isReady()) || !process.isAlive()) {
            String fate = process.isAlive() ? "was not ready within " + START.toSeconds() + " s" : "has exited";
            throw new LocalException("SERVICE_NOT_READY", "%s %s; see %s".formatted(name, fate, log));
        }
    }

    /** Shuts the service down gracefully, and kills it if that takes two minutes. */
    void stop() {
        process.destroy();
        Await.until(Await.LIMIT, () -> !process.isAlive());
        kill();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
