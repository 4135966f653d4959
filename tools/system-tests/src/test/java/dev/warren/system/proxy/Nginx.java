package dev.warren.system.proxy;

import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;

/** A real nginx in front of a service: in the foreground, as whoever runs the test, and with all its files in a folder of its own. */
public final class Nginx implements AutoCloseable {

    private static final Duration START = Duration.ofMinutes(2);

    /** One process, which needs no right to become somebody else; its folders are those of other users by default. */
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
                access_log access.log;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                gzip on;
                gzip_types application/json text/javascript;
                server {
                    listen 127.0.0.1:%s;
                    %s
                }
            }
            """;

    private final int port = Ports.anyFree();
    private final Process process;

    /**
     * Returns when it answers; skips the test where there is no nginx.
     *
     * @param locations as in its configuration, with the service at {@code http://127.0.0.1:8080}
     * @param service where that is in truth
     */
    public Nginx(String locations, int service) {
        Assumptions.assumeTrue(TestTool.NGINX.find().isPresent(), TestTool.NGINX.howToGet());
        try {
            Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "nginx-")
                    .toAbsolutePath();
            String real = locations.replace("http://127.0.0.1:8080", "http://127.0.0.1:" + service);
            Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.formatted(port, real));
            process = new ProcessBuilder(
                            TestTool.NGINX.find().orElseThrow().toString(),
                            "-p",
                            folder.toString(),
                            "-c",
                            "nginx.conf",
                            "-e",
                            "error.log")
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("output.log").toFile())
                    .start();
            if (!Await.until(START, () -> !process.isAlive() || Ports.answers(port)) || !process.isAlive()) {
                close();
                throw new LocalException("NGINX_NOT_STARTED", "nginx does not answer; its logs are in " + folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without a slash at its end. */
    public URI uri() {
        return URI.create("http://127.0.0.1:" + port);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
