package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.messaging.NonRetryableException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InstanceMetersIT {
    private final MeterRegistry meters = new SimpleMeterRegistry();

    /** As Micrometer's global registry is. */
    private final MeterRegistry shared = new CompositeMeterRegistry().add(meters);

    @AutoClose
    private final Workshop north = Workshop.unmigrated();

    InstanceMetersIT() throws SQLException {}

    private WarrenBuilder failing(Workshop tenant) {
        return tenant.service()
                .meterRegistry(shared)
                // The registry updates its gauges with each heartbeat.
                .set("messaging.registry.interval", Duration.ofMillis(250))
                .on(Job.class, (job, it) -> {
                    throw new NonRetryableException("no");
                });
    }

    private Map<String, Double> deadLetters() {
        return meters.find("warren.dead.letters").gauges().stream()
                .collect(Collectors.toMap(it -> it.getId().getTag("service"), Gauge::value));
    }

    @Test
    void each_instance_has_its_own_gauges_until_it_is_closed() throws Exception {
        try (var south = new Workshop()) {
            String tag = "workshop@" + south.vhost.name();
            Warren first = north.start(failing(north));
            first.registry().announce("127.0.0.1", 8081, "1", List.of());
            await().until(() -> meters.find("warren.registry.instances").gauge() != null);
            south.start(failing(south)).registry().announce("127.0.0.1", 8082, "1", List.of());
            south.publish(new Job("a"));
            await().untilAsserted(() -> assertThat(deadLetters()).isEqualTo(Map.of("workshop", 0.0, tag, 1.0)));

            first.close();

            assertThat(deadLetters()).isEqualTo(Map.of(tag, 1.0));
            await().until(() ->
                    meters.find("warren.registry.instances").gauges().stream().anyMatch(it -> it.value() == 1));
            Warren replacement = north.start(failing(north));
            north.publish(new Job("b"));
            await().untilAsserted(() -> assertThat(deadLetters()).isEqualTo(Map.of("workshop", 1.0, tag, 1.0)));
            replacement.close();
        }
        assertThat(meters.getMeters()).isEmpty();
    }

    @Test
    void a_refused_start_leaves_no_meters_and_does_not_keep_the_tag() throws Exception {
        assertThatThrownBy(failing(north).set("messaging.batch-size", -1)::start)
                .isInstanceOf(IllegalArgumentException.class);
        north.execute("create table outbox (of_the_application text)");
        assertThatThrownBy(failing(north)::start).isInstanceOf(IllegalStateException.class);
        north.execute("drop table outbox");
        assertThat(meters.getMeters()).isEmpty();

        north.start(failing(north));

        assertThat(deadLetters()).containsOnlyKeys("workshop");
    }
}
