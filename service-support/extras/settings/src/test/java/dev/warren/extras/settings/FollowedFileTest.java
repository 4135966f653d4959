package dev.warren.extras.settings;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.warren.edge.settings.Live;
import dev.warren.internal.support.Settings;
import dev.warren.local.TestClient;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.system.Ports;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.runtime.server.EmbeddedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class FollowedFileTest {

    @Live
    @ConfigurationProperties("shop")
    record Shop(
            @Bindable(defaultValue = "5m") Duration inTime,
            @Bindable(defaultValue = "3") int tills) {
        Shop {
            Settings.between("shop.tills", tills, 1, 9);
        }
    }

    private static final Shop AT_START = new Shop(Duration.ofHours(1), 4);

    @TempDir
    Path folder;

    private Path file;
    private FollowedFile followed;
    private Supplier<Shop> shop;

    @BeforeEach
    void start() {
        file = folder.resolve("settings.jsonl");
        followed = new FollowedFile(new FileSettings(file), "shop", List.of());
        shop = followed.follow(AT_START);
    }

    private void set(String service, String setting, String value) throws IOException {
        Changes.append(file, new Change(Instant.EPOCH, "ada", service, setting, value, null));
        followed.look();
    }

    @Test
    void a_change_holds_through_a_restart_until_it_is_taken_back() throws IOException {
        set(null, "shop.in-time", "2s");
        assertThat(shop.get()).isEqualTo(new Shop(Duration.ofSeconds(2), 4));
        start();
        assertThat(shop.get().inTime()).hasSeconds(2);

        set(null, "shop.in-time", null);
        assertThat(shop.get()).isEqualTo(AT_START);
    }

    @Test
    void a_change_for_one_service_comes_before_that_for_all() throws IOException {
        set("shop", "shop.tills", "5");
        set(null, "shop.tills", "6");
        set("other", "shop.tills", "7");
        assertThat(shop.get().tills()).isEqualTo(5);

        set("shop", "shop.tills", null);
        assertThat(shop.get().tills()).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "{'at':",
                "{'setting':'shop.tills','value':'6'}",
                "{'at':0,'by':'a','setting':'shop.tills','value':'10'}",
                "{'at':0,'by':'a','setting':'shop.tills','valeu':'6'}"
            })
    void a_bad_line_is_left_out_while_running_and_at_a_start(String line) throws IOException {
        set(null, "shop.tills", "5");
        Files.writeString(file, line.replace('\'', '"'), StandardOpenOption.APPEND);
        set(null, "shop.in-time", "2s");
        Shop running = shop.get();
        start();

        assertThat(shop.get()).isEqualTo(running).isEqualTo(new Shop(Duration.ofSeconds(2), 5));
        assertThat(Changes.read(file, Changeable::check).refused())
                .singleElement()
                .asString()
                .startsWith("SETTING_REFUSED: line 2 of");
    }

    @Test
    void a_file_that_cannot_be_read_changes_nothing() throws IOException {
        set(null, "shop.tills", "5");
        Files.delete(file);
        Files.createDirectory(file);
        followed.look();

        assertThat(shop.get().tills()).isEqualTo(5);
    }

    @Test
    void links_that_are_swapped_as_those_of_a_config_map_are_followed() throws IOException {
        Files.createSymbolicLink(file, Path.of("..data/settings.jsonl"));
        for (String tills : List.of("5", "6")) {
            Changes.append(
                    folder.resolve(tills + "/settings.jsonl"),
                    new Change(Instant.EPOCH, "ada", null, "shop.tills", tills, null));
            Files.move(
                    Files.createSymbolicLink(folder.resolve("next"), Path.of(tills)),
                    folder.resolve("..data"),
                    StandardCopyOption.ATOMIC_MOVE);
            followed.look();

            assertThat(shop.get().tills()).hasToString(tills);
        }
    }

    @Test
    void a_server_has_its_levels_from_the_start_and_follows_them_and_its_rate_limit() throws IOException {
        Changes.append(file, new Change(Instant.EPOCH, "ada", null, "logger.levels.some.Class", "trace", null));
        var properties = Map.<String, Object>of(
                "warren.settings.file",
                file.toString(),
                "logger.levels.some.Class",
                "ERROR",
                "micronaut.server.port",
                -1,
                "rabbitmq.uri",
                "amqp://127.0.0.1:" + Ports.anyFree(),
                "micronaut.security.enabled",
                true,
                "edge.security.secret",
                TestTokens.SECRET);
        try (var server = ApplicationContext.run(EmbeddedServer.class, properties)) {
            followed = server.getApplicationContext().getBean(FollowedFile.class);
            var logger = ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger("some.Class");
            assertThat(logger.getLevel()).isEqualTo(Level.TRACE);
            set(null, "logger.levels.some.Class", null);
            assertThat(logger.getLevel()).isEqualTo(Level.ERROR);

            var stranger = new TestClient(server.getURI());
            Supplier<Stream<Integer>> answers =
                    () -> Stream.generate(() -> stranger.get("/info").status()).limit(10);
            assertThat(answers.get()).containsOnly(401);
            set(null, "edge.rate-limit.per-second", "1");
            set(null, "edge.rate-limit.burst", "1");
            assertThat(answers.get()).contains(429);
        }
    }
}
