package dev.warren.system.check.collect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.support.Participant;
import dev.warren.local.internal.system.ProcessStatus;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Evidence.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The services' resource counts at one moment: broker connections and channels, threads, and sessions that are idle in
 * a transaction. The broker's counts lag by up to five seconds.
 */
public record Usage(Map<String, Long> held) {

    /** Thread pools grow with use, and do not shrink. */
    private static final long SPARE_THREADS = 40;

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    private static final String THREADS = "threads of ";

    /**
     * Blocks for about two seconds. Take a baseline after a warm-up, because channels and threads are created on
     * demand.
     */
    public static Usage of(LiveSystem system) {
        var held = new TreeMap<String, Long>();
        String vhost = ManagementApi.encoded(system.vhost());
        List<JsonNode> channels = lastingChannels(system, vhost);
        for (Participant participant : system.participants()) {
            String service = participant.name();
            held.put(
                    "connections of " + service,
                    usedBy(
                            service,
                            system.admin()
                                    .get("vhosts/" + vhost + "/connections")
                                    .valueStream()));
            held.put("channels of " + service, usedBy(service, channels.stream()));
            // Between two statements every transaction is idle for a moment.
            held.put("idle transactions of " + service, system.count(service, """
                    select count(*) from pg_stat_activity
                    where datname = current_database() and state like 'idle in transaction%'
                    and clock_timestamp() - state_change > interval '1 second'"""));
        }
        system.pids()
                .forEach((instance, pid) ->
                        ProcessStatus.number(pid, "Threads").ifPresent(count -> held.put(THREADS + instance, count)));
        return new Usage(held);
    }

    /** Returns each count with its baseline. */
    public List<Resource> since(Usage baseline) {
        var resources = new ArrayList<Resource>();
        held.forEach((name, now) -> {
            Long before = baseline.held.get(name);
            if (before != null) {
                resources.add(new Resource(name, before, now, name.startsWith(THREADS) ? SPARE_THREADS : 0));
            }
        });
        return resources;
    }

    /** A service opens a channel briefly to exchange its marker, so only the channels in two samples count. */
    private static List<JsonNode> lastingChannels(LiveSystem system, String vhost) {
        String path = "vhosts/" + vhost + "/channels";
        var earlier = new HashSet<String>();
        system.admin().get(path).forEach(it -> earlier.add(it.path("name").asText()));
        try {
            Thread.sleep(BETWEEN_LOOKS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread was interrupted while it counted the broker's channels", e);
        }
        return system.admin()
                .get(path)
                .valueStream()
                .filter(channel -> earlier.contains(channel.path("name").asText()))
                .toList();
    }

    private static long usedBy(String user, Stream<JsonNode> all) {
        return all.filter(it -> it.path("user").asText().equals(user)).count();
    }
}
