package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Address;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Messaging.Infrastructure;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runtime without any framework around it, with every setting as usual. */
@Tag("slow")
class PlainJavaIT {

    @Test
    void a_service_of_plain_java_counts_what_it_hears_and_says_it() throws Exception {
        try (var world = new TallyWorld();
                var database = world.surroundings.database();
                var messaging = new Messaging(
                        (name, type) -> null,
                        new Infrastructure(
                                world.surroundings.connectionFactory(),
                                List.of(new Address(world.surroundings.host(), world.surroundings.port())),
                                database,
                                List.of(),
                                new SimpleMeterRegistry(),
                                Tracing.none(),
                                new DatabaseClock(Clock.systemUTC())))) {
            messaging.serve(
                    TallyService.TALLY,
                    TallyEvent.CONTRACT,
                    new TallyDecider(),
                    new Tallies(),
                    effect -> new TallyInput.NumberFound(effect.tally(), 42));

            var tally = TallyWorld.aTally();
            world.ask(tally, 3);
            world.ask(tally, 4);

            await().untilAsserted(() -> assertThat(world.totals(tally)).containsExactly(3L, 7L));
        }
    }
}
