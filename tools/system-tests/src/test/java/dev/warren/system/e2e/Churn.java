package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.Await;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of the instances of a service, and whether a witness among the others sees it. Not thread-safe. */
final class Churn {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final Duration EXPIRY = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(Churn.class);
    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final String GONE = "GONE";

    private final Rig rig;
    private final ServiceProcess witness;
    private final Runnable beforeFault;
    private final List<Instant> kills = new ArrayList<>();

    /** @param witness is left alone */
    Churn(Rig rig, ServiceProcess witness, Runnable beforeFault) {
        this.rig = rig;
        this.witness = witness;
        this.beforeFault = beforeFault;
    }

    /** When something was killed. */
    List<Instant> kills() {
        return kills;
    }

    /** One instance is killed, another one freezes for a while, a new one comes: there are as many as before. */
    void round(String service) {
        List<ServiceProcess> victims = rig.instances(service).stream()
                .filter(instance -> instance != witness)
                .toList();
        boolean hasSpare = rig.instances(service).size() > 2;
        ServiceProcess added = rig.add(service);
        added.launch();
        if (!hasSpare) {
            // One instance must answer while one is dead and one is frozen.
            awaitUp(added);
        }
        beforeFault.run();
        kill(victims.getFirst());
        beforeFault.run();
        freeze(victims.getLast());
        awaitUp(added);
    }

    private void awaitUp(ServiceProcess instance) {
        instance.awaitReady();
        assertShown(instance, "UP"::equals);
    }

    private void kill(ServiceProcess victim) {
        kills.add(Instant.now());
        victim.kill();
        assertShown(victim, GONE::equals);
        rig.remove(victim);
    }

    private void freeze(ServiceProcess victim) {
        victim.pause();
        assertShown(victim, state -> !state.equals("UP"));
        assertShown(victim, GONE::equals);
        victim.resume();
        assertShown(victim, "UP"::equals);
    }

    private void assertShown(ServiceProcess instance, Predicate<String> state) {
        long begun = System.nanoTime();
        assertThat(Await.until(LONGEST, LOOK, () -> state.test(shown(instance))))
                .as("%s is shown as expected, but as %s", instance.instance(), shown(instance))
                .isTrue();
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        log.info("{} is shown as {} after {} ms", instance.instance(), shown(instance), took.toMillis());
    }

    /** As the witness shows it. */
    private String shown(ServiceProcess instance) {
        try {
            for (JsonNode item : witness.edge().get("/services").expect(200).get("items")) {
                if (item.get("port").asInt() == instance.port()) {
                    return item.get("state").asText();
                }
            }
            return GONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
