package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.DataOrigin;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.RabbitNodeState;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedCheckoutTest {
    private static final String NODE = "warren-1@localhost";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_copy_keeps_the_data_and_none_of_the_processes(boolean hasRecordedOrigin) throws IOException {
        Home original = running();
        if (hasRecordedOrigin) {
            new DataOrigin(original.local()).recordHere();
        }
        Home copy = copyOf(original);

        assertThat(new CopiedCheckout(original).separate()).isEmpty();
        assertThat(new CopiedCheckout(copy).separate()).isPresent();

        assertThat(runningParts(original)).containsOnly(true);
        assertThat(runningParts(copy)).containsOnly(false);
        assertThat(RabbitNode.in(copy.broker(), "warren").name()).isEqualTo(NODE);
        assertThat(LocalPostgres.in(copy.postgres(), copy.programs()).superuserPassword())
                .isEqualTo("secret");
        assertThat(copy.postgres().resolve("data/postmaster.pid")).doesNotExist();
        assertThat(copy.hasSecret(BrokerPart.ADMIN_SECRET)).isFalse();
        assertThat(new CopiedCheckout(copy).separate()).as("the next command").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_moved_checkout_can_still_stop_its_processes(boolean hasSuccessor) throws IOException {
        Home original = running();
        new DataOrigin(original.local()).recordHere();
        var moved = new Home(Files.move(original.project(), folder.resolve("moved")));
        if (hasSuccessor) {
            Files.createDirectories(original.local());
        }

        assertThat(new CopiedCheckout(moved).separate()).isEmpty();
        assertThat(runningParts(moved)).containsOnly(true);
    }

    /** Returns a checkout in which this JVM is recorded as every process. */
    private Home running() {
        var home = new Home(folder.resolve("original"));
        RunningProcess alive = RunningProcess.of(ProcessHandle.current().pid()).orElseThrow();
        new RabbitNodeState(NODE, "warren", "admin", "secret", 1, 2, 3, 4, alive).write(home.broker());
        home.keepSecret(BrokerPart.ADMIN_SECRET, "secret");
        PrivateFile.writeJson(
                home.postgres().resolve("postgres.json"), Map.of("password", "secret", "port", 5, "process", alive));
        Path data = home.postgres().resolve("data");
        PrivateFile.write(data.resolve("postmaster.pid"), alive.pid() + "\n" + data + "\n");
        PrivateFile.writeJson(new StripePart(home).processFile(), alive);
        StateFile.of(home).write(State.NOTHING.with(new State.Mail(6, "http://127.0.0.1:7", alive)));
        return home;
    }

    private Home copyOf(Home original) throws IOException {
        Path copy = folder.resolve("copy");
        try (Stream<Path> files = Files.walk(original.project())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.project().relativize(file)));
            }
        }
        return new Home(copy);
    }

    private static List<Boolean> runningParts(Home home) {
        return List.of(
                RabbitNode.attach(home.broker()).isPresent(),
                new DatabasePart(home, Map.of()).isOursRunning(),
                new StripePart(home).running().isPresent(),
                StateFile.of(home).read().startedMail() != null);
    }
}
