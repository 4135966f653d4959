package dev.warren.local.internal.servers;

import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.RabbitAdministrator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files and the environment of a private node, all inside its folder. */
public record RabbitNodeFiles(Path folder) {
    private static final int SHOWN = 12;

    /** Group 1 starts every error line of the Erlang process that reports the crash. */
    private static final Pattern CRASHED_REQUEST =
            Pattern.compile("(\\[error] <[\\d.]+>).*(?:cowboy_stream_h:request_process|had its request process)");

    private static final String PRELOAD = "preload.erl";

    /** The node shares its cores with other programs, and at low rates one scheduler is cheaper than waking a second. */
    private static final String SCHEDULERS = "+stbt u +swt very_high";

    public Path log() {
        return folder.resolve("logs/broker.log");
    }

    Path pid() {
        return folder.resolve("broker.pid");
    }

    Path startOutput() {
        return folder.resolve("logs/start.log");
    }

    private Path crashDump() {
        return folder.resolve("logs/erl_crash.dump");
    }

    /** Returns why Erlang crashed after the last start, if it did. */
    Optional<String> crashReason() {
        if (!Files.exists(crashDump())) {
            return Optional.empty();
        }
        try (Stream<String> lines = Files.lines(crashDump(), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("Slogan: ")).findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<Certificates> certificates() {
        return Certificates.of(folder);
    }

    public void write(RabbitNodeState state) {
        PrivateFile.createFolders(folder.resolve("logs"));
        PrivateFile.createFolders(folder.resolve("conf.d"));
        PrivateFile.write(folder.resolve("rabbitmq.conf"), configuration(state));
        PrivateFile.write(folder.resolve("enabled_plugins"), "[rabbitmq_management].\n");
        PrivateFile.write(
                folder.resolve("definitions.json"),
                new RabbitAdministrator(state.user(), state.password()).definitions(state.vhost()));
        PrivateFile.write(folder.resolve("rabbitmq-env.conf"), "");
        try (InputStream script = RabbitNodeFiles.class.getResourceAsStream(PRELOAD)) {
            PrivateFile.write(
                    folder.resolve(PRELOAD), Objects.requireNonNull(script).readAllBytes());
            Files.deleteIfExists(pid());
            Folders.delete(crashDump());
            if (Files.exists(log())) {
                Files.move(log(), folder.resolve("logs/broker.previous.log"), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String configuration(RabbitNodeState state) {
        return """
                %s
                load_definitions = %s
                log.file.level = info
                log.file.rotation.size = 20971520
                log.file.rotation.count = 4
                # Laptops and build machines: say stop early enough, but not before a load test has begun.
                vm_memory_high_watermark.absolute = 2GB
                disk_free_limit.absolute = 200MB
                # 512 MB, the default, is what a quorum queue's log may keep in memory before it is written out.
                raft.wal_max_size_bytes = 134217728
                # 16 MiB, as the services do; RabbitMQ 3 would take eight times as much.
                max_message_size = 16777216
                """.formatted(listeners(state), folder.resolve("definitions.json"));
    }

    private String listeners(RabbitNodeState state) {
        return certificates()
                .map(its -> """
                        listeners.tcp = none
                        listeners.ssl.1 = 127.0.0.1:%1$s
                        ssl_options.cacertfile = %3$s
                        ssl_options.certfile = %4$s
                        ssl_options.keyfile = %4$s
                        ssl_options.versions.1 = tlsv1.3
                        ssl_options.versions.2 = tlsv1.2
                        # A password alone opens nothing: whoever connects needs a certificate, too.
                        ssl_options.verify = verify_peer
                        ssl_options.fail_if_no_peer_cert = true
                        management.ssl.ip = 127.0.0.1
                        management.ssl.port = %2$s
                        management.ssl.cacertfile = %3$s
                        management.ssl.certfile = %4$s
                        management.ssl.keyfile = %4$s
                        management.ssl.versions.1 = tlsv1.3
                        management.ssl.versions.2 = tlsv1.2""".formatted(state.amqpPort(), state.managementPort(), its.authority(), its.server()))
                .orElseGet(() -> """
                        listeners.tcp.1 = 127.0.0.1:%s
                        management.tcp.ip = 127.0.0.1
                        management.tcp.port = %s""".formatted(state.amqpPort(), state.managementPort()));
    }

    /** Nothing of a system-wide installation's settings gets in, and every listener stays on the loopback address. */
    Map<String, String> environment(RabbitInstallation installation, RabbitNodeState state) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "HOME", folder.toString(),
                "PATH", installation.searchPath(),
                "RABBITMQ_NODENAME", state.name(),
                "RABBITMQ_DIST_PORT", Integer.toString(state.distributionPort()),
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", SCHEDULERS + " -kernel inet_dist_use_interface {127,0,0,1}",
                "ERL_EPMD_PORT", Integer.toString(state.portMapperPort()),
                "ERL_EPMD_ADDRESS", "127.0.0.1"));
        Map<String, Path> files = Map.of(
                "RABBITMQ_CONF_ENV_FILE", folder.resolve("rabbitmq-env.conf"),
                "RABBITMQ_CONFIG_FILE", folder.resolve("rabbitmq.conf"),
                "RABBITMQ_CONFIG_FILES", folder.resolve("conf.d"),
                "RABBITMQ_ADVANCED_CONFIG_FILE", folder.resolve("advanced.config"),
                "RABBITMQ_ENABLED_PLUGINS_FILE", folder.resolve("enabled_plugins"),
                "RABBITMQ_MNESIA_BASE", folder.resolve("data"),
                "RABBITMQ_LOG_BASE", folder.resolve("logs"),
                "RABBITMQ_LOGS", log(),
                "RABBITMQ_PID_FILE", pid());
        files.forEach((name, file) -> environment.put(name, file.toString()));
        return environment;
    }

    /** Adds the script that shortens the boot. Erlang runs {@code ERL_AFLAGS} first, in the node's folder. */
    Map<String, String> serverEnvironment(RabbitInstallation installation, RabbitNodeState state) {
        Map<String, String> environment = environment(installation, state);
        environment.put("ERL_AFLAGS", "-eval 'file:eval(\"" + PRELOAD + "\")'");
        environment.put("ERL_CRASH_DUMP", crashDump().toString());
        String ofTests = System.getenv().getOrDefault("WARREN_TEST_ERL_ARGS", "");
        environment.merge("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", " -warren_preload " + ofTests, String::concat);
        return environment;
    }

    /** What matters of the last start: the broker's first errors if it named any, otherwise its last lines. */
    public String whatWentWrong() {
        List<String> lines = lines(log());
        // Polling a node that is still starting can crash a request of its management API, which is not the cause.
        List<String> requests = lines.stream()
                .flatMap(line -> CRASHED_REQUEST.matcher(line).results())
                .map(match -> match.group(1))
                .toList();
        List<String> errors = lines.stream()
                .filter(line -> line.contains("[error]") && requests.stream().noneMatch(line::contains))
                .limit(SHOWN)
                .toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN), lines.size());
        return Stream.of(
                        lines(startOutput()),
                        errors.isEmpty() ? last : errors,
                        crashReason().stream().toList())
                .flatMap(List::stream)
                .map(line -> "\n  " + line)
                .collect(Collectors.joining());
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            return List.of("(" + file + " cannot be read: " + e.getMessage() + ")");
        }
    }
}
