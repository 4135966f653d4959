package dev.warren.system.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.support.Participant;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.topology.SystemTopology;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Since RabbitMQ 4.2.7 and 4.3.1 a passive declare is answered only to who has a right, of any kind, on that exchange or queue. Older
 * brokers, such as the one of the tests, answer everybody; so what the services ask is read on its way and held against their rights.
 */
@ExtendWith(SharedRig.class)
@Tag("slow")
class SightIT {

    private static Rig system;

    @BeforeAll
    static void start(Rig rig) {
        system = rig;
    }

    static List<Participant> participants() {
        return SystemTopology.PARTICIPANTS;
    }

    @ParameterizedTest
    @MethodSource("participants")
    void a_service_has_a_right_on_everything_that_it_looks_at(Participant participant) throws Exception {
        ServiceProcess service = system.service(participant.name());
        var seen = new PassiveDeclares();
        service.toBroker().problem(seen);
        service.toBroker().reset();
        try {
            // Queues are checked again every few seconds.
            await().untilAsserted(() -> assertThat(seen.names()).containsAll(expected(participant)));
        } finally {
            service.toBroker().heal();
        }
        service.awaitReady();
        List<Pattern> rights = rights(participant);
        assertThat(seen.names())
                .allSatisfy(name -> assertThat(rights)
                        .as("the rights of %s, of which one must be on %s", participant.name(), name)
                        .anyMatch(right -> right.matcher(name).find()));
    }

    /** What it is known to look at, so that the test cannot pass by seeing nothing. */
    private static Set<String> expected(Participant participant) {
        return Set.of(participant.exchange(), participant.queue(), participant.deadQueue(), Definitions.JOURNAL);
    }

    private static List<Pattern> rights(Participant participant) throws Exception {
        JsonNode definitions = new ObjectMapper().readTree(SystemTopology.definitions(SystemTopology.VHOST));
        JsonNode permission = StreamSupport.stream(
                        definitions.get("permissions").spliterator(), false)
                .filter(it -> it.get("user").asText().equals(participant.name()))
                .findFirst()
                .orElseThrow();
        return Stream.of("configure", "write", "read")
                .map(right -> Pattern.compile(permission.get(right).asText()))
                .toList();
    }
}
