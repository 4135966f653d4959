package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every container runs the release series that the tests run on, and none downgrades its data. */
class ShippedBrokerTest {
    private static final Path PROJECT = Path.of("../..");
    private static final String LAUNCHER = "tools/dev/src/main/java/dev/warren/system/launcher/BrokerVolume.java";
    private static final String PRODUCTION = "deploy/production/compose.yaml";
    private static final Set<String> NOT_SHIPPED = Set.of("target", "node_modules", "test", ".git", ".warren");

    /** A number of four digits after the colon is a port. */
    private static final Pattern IMAGE =
            Pattern.compile("\\brabbitmq:(\\d{1,2}(\\.\\d+)*|latest|management|alpine)(-[a-z]+)*\\b");

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "deploy/kubernetes/base/broker.yaml", PRODUCTION, LAUNCHER})
    void the_tested_image_is_named(String file) {
        assertThat(PROJECT.resolve(file)).content().contains(RabbitRelease.CURRENT.image());
    }

    @Test
    void another_image_is_named_only_to_open_existing_data() throws IOException {
        var others = new ArrayList<String>();
        Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return NOT_SHIPPED.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && namesAnotherImage(file)) {
                    others.add(PROJECT.relativize(file).toString());
                }
                return FileVisitResult.CONTINUE;
            }
        });

        assertThat(others).isSubsetOf(LAUNCHER, "docs/operations/upgrades.md", "CHANGELOG.md");
    }

    @Test
    void the_manual_names_the_tested_series() {
        assertThat(PROJECT.resolve("docs/operations/deployment.md"))
                .content()
                .contains("The tests run on %s, and those that depend on the version also on %s."
                        .formatted(RabbitRelease.CURRENT, RabbitRelease.OLDEST.series()));
    }

    @ParameterizedTest
    @CsvSource({"4.2.9, 4.3", "4.9.0, 4.10", "4.3.1, 5.0"})
    void compose_refuses_data_of_a_newer_series(String image, String written) throws IOException {
        writtenBy(written);

        Command.Outcome outcome = check(image);

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.tail())
                .startsWith("BROKER_DOWNGRADE")
                .contains("WARREN_RABBITMQ_IMAGE=rabbitmq:" + written + "-management");
        assertThat(PROJECT.resolve("compose.yaml"))
                .content()
                .contains("refuse-downgrade &&", "image: ${WARREN_RABBITMQ_IMAGE:-");
    }

    @ParameterizedTest
    @CsvSource({"4.2.9, 4.1", "4.2.9, 4.2", "4.3.0-rc.1, 4.3", "4.10.0, 4.9"})
    void compose_accepts_data_of_the_same_or_an_older_series(String image, String written) throws IOException {
        writtenBy(written);

        assertThat(check(image)).isEqualTo(new Command.Outcome(0, List.of()));
    }

    @Test
    void compose_accepts_an_empty_volume() {
        assertThat(check("4.2.9")).isEqualTo(new Command.Outcome(0, List.of()));
    }

    private static boolean namesAnotherImage(Path file) throws IOException {
        // This charset also decodes binary files.
        return IMAGE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .results()
                .anyMatch(image -> !image.group().equals(RabbitRelease.CURRENT.image()));
    }

    private void writtenBy(String series) throws IOException {
        Files.writeString(
                Files.createDirectory(data.resolve("mnesia")).resolve("rabbit@rabbitmq-feature_flags"),
                "[quorum_queue,\n 'rabbitmq_4.0.0',\n 'rabbitmq_" + series + ".0',\n stream_queue].\n");
    }

    private Command.Outcome check(String version) {
        return new Command(
                        List.of(PROJECT.resolve("deploy/docker/refuse-downgrade")
                                .toString()),
                        Map.of("RABBITMQ_VERSION", version, "RABBITMQ_DATA_DIR", data.toString()))
                .run();
    }
}
