package dev.warren.system.e2e;

import static org.awaitility.Awaitility.await;

import dev.warren.system.demo.EventTap;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site.Extras;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A version of an event is rolled out and back, one instance after the other, while orders come in. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class RollingVersionsIT {

    private static final Logger log = LoggerFactory.getLogger(RollingVersionsIT.class);
    private static final String OLDER = "order.placed.v1";
    private static final String NEWER = "order.placed.v2";

    /** Half of what is promised, as the machine is shared: {@code -Dwarren.rolling-orders=100}. */
    private static final int ORDERS_PER_SECOND = Integer.getInteger("warren.rolling-orders", 50);

    /** Emails are the slowest step. Without a limit, the backlog would grow with the time that the restarts take. */
    private static final int MAX_UNSENT_EMAILS = 5 * ORDERS_PER_SECOND;

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void orders_are_said_in_both_versions_at_once_and_none_is_lost_or_parked(Rig rig) throws Exception {
        var said = new ConcurrentHashMap<String, Integer>();
        ServiceProcess second = rig.add("order-service");
        second.launch(saying(OLDER));
        rig.awaitReady();
        long earlierEmails = rig.mails().total();
        LongSupplier maxOrders = () -> rig.mails().total() - earlierEmails + MAX_UNSENT_EMAILS;
        var load = new Load(rig.edge("notification-service"));
        var placing = load.stream(ORDERS_PER_SECOND, Duration.ofSeconds(1), maxOrders);
        long begun = System.nanoTime();
        try (placing;
                var tap = new EventTap(
                        rig.broker().administrator(), event -> said.merge(event.type(), 1, Integer::sum))) {
            ServiceProcess first = rig.service("order-service");
            awaitBoth(said);
            first.stop();
            awaitMore(said, OLDER);
            first.launch(saying(NEWER));
            first.awaitReady();
            awaitBoth(said);
            rig.remove(second);
            rig.awaitReady();
        }
        List<String> accepted = placing.all();
        var took = Duration.ofNanos(System.nanoTime() - begun);
        log.info("{} orders accepted in {}; said: {}", accepted.size(), took, said);
        Audit.of(rig, accepted);
    }

    private static Extras saying(String type) {
        return new Extras(List.of(), Map.of("MESSAGING_VERSIONS", type));
    }

    private static void awaitBoth(Map<String, Integer> said) {
        awaitMore(said, OLDER);
        awaitMore(said, NEWER);
    }

    private static void awaitMore(Map<String, Integer> said, String type) {
        int before = said.getOrDefault(type, 0);
        await().atMost(SOON).until(() -> said.getOrDefault(type, 0) > before);
    }
}
