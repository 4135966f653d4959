package dev.warren.system.heartbeats;

import dev.warren.internal.requests.KnownInstances;
import dev.warren.internal.requests.RegistryContract;
import dev.warren.internal.requests.RegistryEvent;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.requests.RegistryEvent.Left;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Instance.State;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Writes a line for each registry message, and for each instance that is overdue or expires. The registry's own
 * {@link KnownInstances} decides when that happens. Thread-safe.
 */
public final class HeartbeatLines {

    static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** A longer time between two checks means that the connection was lost, or that this process was suspended. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    /** The end of an id distinguishes it, because its beginning is a time. */
    private static final int SHORT_ID = 8;

    private final KnownInstances known;
    private final Duration expiry;
    private final ZonedDateTime start;
    private final Consumer<String> out;
    private Map<UUID, Instance> listed = new LinkedHashMap<>();
    private Instant checkedAt;

    /**
     * @param expiry the value of {@code messaging.registry.expiry}
     * @param start when watching begins, in the time zone of the lines
     */
    public HeartbeatLines(Duration expiry, ZonedDateTime start, Consumer<String> out) {
        this.known = new KnownInstances(UUID.randomUUID(), expiry);
        this.expiry = expiry;
        this.start = start;
        this.out = out;
        this.checkedAt = start.toInstant();
    }

    synchronized void received(RegistryEvent event, Instant now) {
        check(now);
        switch (event) {
            case Heartbeat heartbeat -> {
                boolean isNew = known.hear(heartbeat, now);
                showChanges("replaced", now);
                String instance = describe(heartbeat.service(), heartbeat.instanceId())
                        + place(heartbeat.address(), heartbeat.port())
                        + (heartbeat.profile().ready() ? "" : "  not ready");
                if (isNew) {
                    show(now, wasRunning(heartbeat, now) ? "running" : "joined", instance);
                    out.accept("  " + plain(new RegistryContract().json(heartbeat)));
                } else {
                    show(now, "heartbeat", instance);
                }
            }
            case Left left -> {
                known.hear(left, now);
                Instance last = listed.remove(left.instanceId());
                show(now, "left", last == null ? describe(left.service(), left.instanceId()) : describe(last));
            }
        }
    }

    synchronized void unreadable(String why, Instant now) {
        show(now, "unreadable", why);
    }

    /** Call it once in each {@link #CHECK_INTERVAL} while messages can be received. */
    synchronized void check(Instant now) {
        if (now.isAfter(checkedAt.plus(LONGEST_PAUSE))) {
            known.deaf(checkedAt);
        }
        checkedAt = now;
        showChanges("expired", now);
    }

    /** @param whyGone the word for an instance that is no longer listed */
    private void showChanges(String whyGone, Instant now) {
        var current = new LinkedHashMap<UUID, Instance>();
        known.instances(now).forEach(it -> current.put(it.id(), it));
        for (Instance before : listed.values()) {
            Instance after = current.get(before.id());
            if (after == null) {
                show(now, whyGone, describe(before));
            } else if (before.state() == State.UP && after.state() == State.SUSPECT) {
                show(now, "overdue", describe(before));
            }
        }
        listed = current;
    }

    /** An older instance that appears later has returned after it expired, so it joins. */
    private boolean wasRunning(Heartbeat heartbeat, Instant now) {
        Duration interval = heartbeat.interval();
        Duration firstRound = interval.compareTo(expiry) > 0 ? interval : expiry;
        return heartbeat.startedAt().isBefore(start.toInstant())
                && now.isBefore(start.toInstant().plus(firstRound));
    }

    private void show(Instant now, String what, String about) {
        out.accept("%s  %-10s  %s".formatted(TIME.format(now.atZone(start.getZone())), what, plain(about)));
    }

    private static String describe(Instance instance) {
        return describe(instance.service(), instance.id()) + place(instance.address(), instance.port());
    }

    private static String describe(String service, UUID instance) {
        String id = instance.toString();
        return "%-20s  %s".formatted(service, id.substring(id.length() - SHORT_ID));
    }

    private static String place(String address, int port) {
        return "  " + address + ":" + port;
    }

    /** Text from a message must not control the terminal. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
