package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerDataTest {

    private static final Optional<RabbitInstallation> INSTALLED = Optional.of(new RabbitInstallation(Path.of("sbin")));

    @TempDir
    Path local;

    @TempDir
    Path cache;

    @TempDir
    Path programs;

    @Test
    void an_installation_comes_before_the_cache() {
        cached("4.2");

        assertThat(choose(INSTALLED)).isEqualTo(INSTALLED.orElseThrow());
        assertThat(data().belongsToCachedBroker()).isFalse();
    }

    @Test
    void data_stays_with_the_cached_series_that_wrote_it() {
        RabbitInstallation first = cached("3.10");
        // A start that has failed for lack of a broker leaves this.
        PrivateFile.write(local.resolve("secrets/orders"), "");
        assertThat(choose(Optional.empty())).isEqualTo(first);
        writeData();

        cached("4.2");

        assertThat(choose(INSTALLED)).isEqualTo(first);
    }

    @Test
    void a_series_that_was_deleted_from_the_cache_is_downloaded_again_and_never_replaced() throws IOException {
        RabbitInstallation first = cached("1.2");
        choose(Optional.empty());
        writeData();
        Folders.delete(cache);
        cached("4.2");

        assertThatThrownBy(() -> choose(INSTALLED)).hasMessageContaining("Only RabbitMQ 1.2 opens the local data");

        FakePrograms.write(programs, "micromamba", "[ \"$9\" = rabbitmq-server=1.2 ] && /bin/mkdir \"$5\"");
        assertThat(choose(INSTALLED)).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({
        "secrets/container/definitions.json, Start Docker",
        "broker/was-last,                    Install that version again",
        "secrets/broker-admin,               an external broker"
    })
    void the_data_of_another_broker_is_refused_and_that_broker_is_named(String file, String remedy) {
        cached("4.2");
        PrivateFile.write(local.resolve(file), "");

        assertThatThrownBy(() -> choose(Optional.empty()))
                .hasMessageContainingAll("BROKER_NOT_INSTALLED", "Docker is stopped", remedy);
        assertThat(data().belongsToCachedBroker()).isFalse();
    }

    @Test
    void a_failed_download_reports_docker_first_and_then_each_source() {
        assertThatThrownBy(() -> choose(Optional.empty()))
                .hasMessageStartingWith("BROKER_NOT_INSTALLED: A local RabbitMQ is needed, because Docker is stopped. ")
                .hasMessageContainingAll("no apt-get", "neither micromamba nor conda");
        assertThat(data().belongsToCachedBroker()).isFalse();
    }

    @Test
    void a_cached_broker_that_never_started_gives_way_for_good() {
        cached("4.2");
        choose(Optional.empty());

        assertThat(choose(INSTALLED)).isEqualTo(INSTALLED.orElseThrow());
        writeData();
        assertThat(data().belongsToCachedBroker()).isFalse();
    }

    private void writeData() {
        PrivateFile.createFolders(local.resolve("broker/data"));
    }

    private RabbitInstallation cached(String series) {
        PrivateFile.write(cache.resolve("rabbitmq-" + series + "/.installed"), "");
        return new RabbitRelease(series, cache).installation();
    }

    private BrokerData data() {
        return new BrokerData(local, new BrokerCache(cache, programs.toString()));
    }

    private RabbitInstallation choose(Optional<RabbitInstallation> installed) {
        return data().installation("Docker is stopped", () -> installed, line -> {});
    }
}
