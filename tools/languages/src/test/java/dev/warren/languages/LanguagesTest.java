package dev.warren.languages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.spring.WarrenTemplate;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

class LanguagesTest {

    @Test
    void kotlin_and_lombok_events_keep_their_values_and_a_suspend_function_stays_in_its_transaction() throws Exception {
        var mutable = new LombokListeners.Mutable();
        mutable.setId("m");
        mutable.setPaid(true);
        List<Object> events = List.of(
                new Booked("b", true, 3, null),
                new Defaulted("d", true),
                new Boarded("e", "E-1", Cabin.FIRST),
                KotlinListenersKt.seated(),
                new Awaited("a", false),
                new LombokListeners.Valued("v", true),
                new LombokListeners.Single("s"),
                mutable,
                LombokListeners.Built.builder().id("j").cents(4200).build());

        try (var vhost = TestBroker.freshVhost();
                var context = SpringApplication.run(
                        Application.class,
                        Application.arguments(TestDatabase.fresh(), vhost).toArray(String[]::new))) {
            Application.prepare(context);
            Application.publish(context, new Awaited("rolled back", true));
            events.forEach(it -> Application.publish(context, it));

            var letters = context.getBean(WarrenTemplate.class).deadLetters();
            await().atMost(Await.LIMIT).untilAsserted(() -> {
                assertThat(letters.list(Filter.PARKED, Optional.empty(), 10))
                        .singleElement()
                        .satisfies(it -> assertThat(it.reason()).contains("failed after the delay"));
                assertThat(Application.notes(context))
                        .containsExactlyInAnyOrderElementsOf(events.stream().map(Object::toString).toList());
            });
        }
    }

    @Test
    void events_are_handled_before_and_after_a_restart_by_devtools(@TempDir Path watched, @TempDir Path logs)
            throws Exception {
        Path log = logs.resolve("log");
        try (var vhost = TestBroker.freshVhost()) {
            var command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:ReservedCodeCacheSize=256m",
                    "-XX:MetaspaceSize=256m",
                    "-cp",
                    watched + File.pathSeparator + System.getProperty("java.class.path"),
                    Application.class.getName(),
                    "--spring.devtools.livereload.enabled=false"));
            command.addAll(Application.arguments(TestDatabase.fresh(), vhost));
            var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            try {
                awaitLine(log, "handled 1 in RestartClassLoader");
                Files.writeString(watched.resolve("changed.txt"), "changed");
                awaitLine(log, "handled 2 in RestartClassLoader");
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static void awaitLine(Path log, String line) {
        await().atMost(Await.LIMIT).untilAsserted(() -> assertThat(log).content().contains(line));
    }
}
