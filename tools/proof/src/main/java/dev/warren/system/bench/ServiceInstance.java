package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.load.Edge;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The process of a service in an {@link OwnSystem}. */
record ServiceInstance(String name, int port, Process process, Path log, Optional<String> token) {

    /** In a comparison, up to ten services start at the same time. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Duration LOOK = Duration.ofMillis(500);

    /** Starts the process and returns immediately. */
    static ServiceInstance start(String name, int port, ProcessBuilder command, Path log, Optional<String> token) {
        command.environment().put("MICRONAUT_SERVER_HOST", "127.0.0.1");
        command.environment().put("MICRONAUT_SERVER_PORT", Integer.toString(port));
        command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            return new ServiceInstance(name, port, command.start(), log, token);
        } catch (IOException e) {
            throw new LocalException("SERVICE_NOT_STARTED", name + ": " + e.getMessage(), e);
        }
    }

    /** Returns the name in the service registry. */
    String id() {
        return name + "@" + port;
    }

    URI uri() {
        return uri(port);
    }

    static URI uri(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    Edge edge() {
        var edge = new Edge(uri());
        return token.map(edge::with).orElse(edge);
    }

    /** @throws LocalException {@code SERVICE_NOT_READY} after five minutes, or as soon as the process has exited */
    void awaitReady() {
        Edge edge = edge();
        if (!Await.until(START, LOOK, () -> !process.isAlive() || edge.isReady()) || !process.isAlive()) {
            String fate = process.isAlive() ? "was not ready within " + START.toSeconds() + " s" : "has exited";
            throw new LocalException("SERVICE_NOT_READY", "%s %s; see %s".formatted(name, fate, log));
        }
    }
}
