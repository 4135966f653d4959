package dev.warren.system.chaos.runner;

import dev.warren.internal.support.FailPoint;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import java.time.Duration;
import java.time.Instant;

/** Halts the processes of one system at fail points. Thread-safe. */
public final class CrashFaults {

    /** Counted from the latest start of any service, because a service gets no work while those before it restart. */
    private static final Duration REACHED_WITHIN = Duration.ofMinutes(3);

    /** The limit for one crash, however often the other services restart. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private static final int HALTED = 137;

    private volatile Instant latestStart = Instant.EPOCH;

    /**
     * Returns a fault that restarts the service with the fail point, and waits until it is reached for the n-th time.
     *
     * @param isLast whether the service then starts normally. Otherwise it stays down until its next crash starts it
     */
    public Fault of(ServiceProcess service, FailPoint point, int nth, boolean isLast) {
        return new Fault(
                () -> {
                    if (service.isAlive()) {
                        service.stop();
                    }
                    launch(service, Extras.flags("-Dwarren.fail-point=" + point + ":" + nth));
                    awaitHalt(service);
                },
                () -> {
                    if (isLast) {
                        launch(service, Extras.NONE);
                    }
                });
    }

    private void launch(ServiceProcess service, Extras extras) {
        latestStart = Instant.now();
        service.launch(extras);
    }

    private void awaitHalt(ServiceProcess service) {
        Await.until(MAX_WAIT, () -> !service.isAlive() || Instant.now().isAfter(latestStart.plus(REACHED_WITHIN)));
        if (service.isAlive()) {
            service.kill();
            throw new LocalException(
                    "FAIL_POINT_NOT_REACHED",
                    "%s did not halt within %s s of the latest start of a service; see %s"
                            .formatted(service.name(), REACHED_WITHIN.toSeconds(), service.log()));
        }
        int code = service.awaitExit(Duration.ZERO);
        if (code != HALTED) {
            throw new LocalException(
                    "FAIL_POINT_NOT_REACHED",
                    "%s exited with code %s instead of %s; see %s"
                            .formatted(service.name(), code, HALTED, service.log()));
        }
    }
}
