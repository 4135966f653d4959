package dev.warren.system.heartbeats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.requests.RegistryEvent.Left;
import dev.warren.messaging.registry.Profile;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeartbeatLinesTest {

    private static final Instant START = Instant.parse("2026-05-04T08:00:00Z");
    private static final Heartbeat OLD = heartbeat("stock", 1, at(-60));
    private static final Heartbeat NEW = heartbeat("stock", 2, at(1));

    private final List<String> shown = new ArrayList<>();
    private final HeartbeatLines lines =
            new HeartbeatLines(Duration.ofSeconds(15), START.atZone(ZoneOffset.UTC), shown::add);

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }

    private static Heartbeat heartbeat(String service, long id, Instant startedAt) {
        return new Heartbeat(
                new UUID(0, id),
                service,
                "127.0.0.1",
                8084,
                "1",
                startedAt,
                Duration.ofSeconds(5),
                List.of(),
                Profile.UNKNOWN,
                -1);
    }

    private void checkEachSecond(int from, int to) {
        IntStream.rangeClosed(from, to).forEach(second -> lines.check(at(second)));
    }

    /** Returns the time and the first word of each line but the JSON. */
    private List<String> changes() {
        return shown.stream()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.replaceFirst("^08:(\\S+)\\.000 +(\\w+).*", "$1 $2"))
                .toList();
    }

    @Test
    void an_instance_joins_with_its_json_and_does_not_expire_after_it_has_left() {
        lines.received(NEW, at(1));
        lines.received(NEW, at(2));
        lines.received(new Left(NEW.instanceId(), "stock"), at(3));
        checkEachSecond(4, 30);

        assertThat(changes()).containsExactly("00:01 joined", "00:02 heartbeat", "00:03 left");
        assertThat(shown.get(1)).contains("\"service\":\"stock\"", "\"interval\":\"PT5S\"");
        assertThat(shown.getLast())
                .isEqualTo("08:00:03.000  left        stock                 00000002  127.0.0.1:8084");
    }

    @Test
    void a_silent_instance_is_overdue_then_expires_and_joins_when_it_returns() {
        lines.received(OLD, at(0));
        checkEachSecond(1, 20);
        lines.received(OLD, at(21));

        assertThat(changes()).containsExactly("00:00 running", "00:08 overdue", "00:16 expired", "00:21 joined");
    }

    @Test
    void a_restart_on_the_same_port_replaces_a_crashed_instance() {
        lines.received(OLD, at(0));
        lines.received(NEW, at(2));

        assertThat(changes()).containsExactly("00:00 running", "00:02 replaced", "00:02 joined");
    }

    @Test
    void no_instance_expires_while_the_connection_is_lost() {
        lines.received(OLD, at(0));
        lines.check(at(59));
        lines.received(OLD, at(60));

        assertThat(changes()).containsExactly("00:00 running", "01:00 heartbeat");
    }

    @Test
    void no_message_controls_the_terminal() {
        lines.received(heartbeat("a\u001b[2J\n", 3, at(0)), at(0));
        lines.unreadable("type \u001b[2J", at(0));

        assertThat(shown).hasSize(3).allSatisfy(line -> assertThat(line).doesNotContain("\u001b", "\n"));
    }
}
