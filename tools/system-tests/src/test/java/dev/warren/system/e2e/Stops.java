package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.rig.ServiceProcess;
import java.time.Duration;

/** What is expected of a service that is asked to stop, whatever it is doing. */
final class Stops {

    /** What a JVM ends with that SIGTERM has stopped. */
    private static final int TERMINATED = 143;

    private Stops() {}

    /** Sends SIGTERM, blocks until the process has ended, and checks that it neither crashed nor was killed. */
    static void gracefully(ServiceProcess service) {
        service.stop();
        assertThat(service.awaitExit(Duration.ZERO)).as("exit code").isIn(0, TERMINATED);
    }
}
