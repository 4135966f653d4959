package dev.warren;

import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.recovery.RecoveryPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the steps of "Restore your own service" in the manual. Copy it into your service's project, and replace
 * {@code Billing} and the name {@code alice}, which goes into the audit log.
 *
 * <p>List every type that the service or its sagas consume in one of the two sets, and no other. The restored types are
 * those that a restored service publishes. They are recovered only up to the snapshot.
 *
 * <p>With the starter for Spring Boot or Micronaut, make the same calls in your application:
 *
 * <ul>
 *   <li>For {@code inspect}, set {@code warren.enabled=false}, and call {@code inspectQueues} and {@code inspectSagas}
 *       of {@code WarrenTester}. Pass both {@code service -> service.database(dataSource).broker(uri)}.
 *   <li>For {@code cancel}, start one instance with a broker port on which nothing listens, and call
 *       {@code WarrenTemplate.cancelOrPreventSaga}. Copy the keys, because an unknown one is accepted too.
 *   <li>For {@code recover} and {@code finish}, start one instance normally, and pass {@code WarrenTemplate.warren()}
 *       to {@link #recover}.
 * </ul>
 */
class Restore {
    static final Set<String> RESTORED_TYPES = Set.of("billing.invoiced.v1");
    static final Set<String> OTHER_TYPES = Set.of("shop.ordered.v1", "stock.requested.v1", "stock.reserved.v1");

    public static void main(String[] arguments) throws Exception {
        WarrenBuilder service = Billing.builder(); // Yours, with all handlers and sagas.
        Instant snapshot = Instant.parse(arguments[1]);
        switch (arguments[0]) {
            case "inspect" -> {
                service.inspectQueues().forEach(System.out::println);
                service.inspectSagas(snapshot).forEach(System.out::println);
            }
            case "cancel" -> cancel(service, List.of(arguments).subList(2, arguments.length));
            case "recover", "finish" -> {
                try (Warren warren = service.start()) {
                    recover(warren, snapshot, Instant.parse(arguments[2]), arguments[0].equals("finish"));
                }
            }
            default -> throw new IllegalArgumentException("Unknown step " + arguments[0]);
        }
    }

    static void cancel(WarrenBuilder service, List<String> keys) throws Exception {
        var saga = Billing.SAGAS.get(keys.getFirst()); // Yours, by their names.
        // No broker listens there, so no reply can arrive first.
        try (Warren warren = service.broker("amqp://127.0.0.1:1").start()) {
            for (String key : keys.subList(1, keys.size())) {
                boolean isCancelled = warren.transact(it -> warren.cancelOrPreventSaga(it, saga, key, "It had failed"));
                System.out.println((isCancelled ? "Cancelled " : "Not cancelled, so compare it: ") + key);
            }
        }
    }

    static void recover(Warren warren, Instant snapshot, Instant from, boolean finish) throws Exception {
        Recovery recovery = warren.recovery();
        warren.awaitBroker(Duration.ofMinutes(5));
        var periods = List.of(Map.entry(OTHER_TYPES, Instant.now()), Map.entry(RESTORED_TYPES, snapshot));
        for (var it : periods) {
            if (!it.getKey().isEmpty()) {
                var period = new RecoveryPeriod(from, it.getValue());
                System.out.println(recovery.recover(period, it.getKey(), "alice"));
                warren.awaitIdle(Duration.ofHours(1));
                if (recovery.forecast(period, it.getKey()).matching() > 0) {
                    throw new IllegalStateException("Events are still missing. Repeat this step");
                }
            }
        }
        if (finish && recovery.gap().orElse(null) instanceof Gap gap) {
            recovery.dismiss(gap.id(), "alice");
        }
        System.out.println(recovery.gap());
    }
}
