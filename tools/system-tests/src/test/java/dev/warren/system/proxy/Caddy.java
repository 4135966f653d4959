package dev.warren.system.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.TestTool;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A real Caddy with the production deployment's Caddyfile, on the loopback interface and without TLS. */
public final class Caddy implements AutoCloseable {

    private final int port = Ports.anyFree();
    private final Process process;

    /** @param ports by the name of a container, which only a Compose network could resolve */
    public Caddy(Map<String, Integer> ports, String addedPaths, Path folder) throws IOException {
        var addresses = new StringBuilder("bind 127.0.0.1\nmap {service} {address} {\n");
        ports.forEach((name, it) -> addresses.append("%s:8080 127.0.0.1:%s\n".formatted(name, it)));
        String shipped = Files.readString(Path.of("../../deploy/production/Caddyfile"));
        Files.writeString(
                folder.resolve("Caddyfile"),
                shipped.replace("admin 127.0.0.1:2019", "admin off")
                        .replace("{$SHOP_DOMAIN} {", "http://:%s {\n%s}".formatted(port, addresses))
                        .replace("reverse_proxy {service}", "reverse_proxy {address}"));
        Path log = folder.resolve("caddy.log");
        var builder = new ProcessBuilder(TestTool.CADDY.orLeaveOut().toString(), "run", "--config", "Caddyfile")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "ADDED_PATHS", addedPaths,
                        "XDG_DATA_HOME", folder.toString(),
                        "XDG_CONFIG_HOME", folder.toString()));
        process = builder.start();
        await().until(() -> !process.isAlive() || Ports.answers(port));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
