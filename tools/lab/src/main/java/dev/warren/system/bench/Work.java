package dev.warren.system.bench;

import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.http.Edge;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a system has done until one moment, as its parts have counted it. The broker's figures, and the transactions of sessions at rest, lag behind by
 * seconds.
 *
 * @param counts by name; a count that the system does not provide is absent
 */
record Work(Map<String, Double> counts, Map<String, Double> allocated, Map<String, Batches> batches) {

    /** The events that the services have published. */
    static final String MESSAGES = "messages published";

    /** The same, once for each service that has consumed them. */
    static final String DELIVERIES = "messages delivered";

    static final String TRANSACTIONS = "database transactions";
    static final String STATEMENTS = "statements in them";
    static final String WAL = "bytes of write-ahead log";

    static final String COUNTS_TRANSACTIONS =
            "select xact_commit + xact_rollback from pg_stat_database where datname = current_database()";
    private static final String COUNTS_STATEMENTS =
            "select count(*) from pg_extension where extname = 'pg_stat_statements'";

    /** Blocks for a dozen round trips. */
    static Work of(Subject subject) {
        var counts = new LinkedHashMap<String, Double>();
        List<Participant> participants = subject.live().participants();
        participants.stream()
                .flatMap(participant -> participant.exchanges().stream())
                .distinct()
                .forEach(it -> counts.merge(MESSAGES, stat(subject, "exchanges", it, "publish_in"), Double::sum));
        participants.stream()
                .flatMap(participant -> participant.queues().keySet().stream())
                .forEach(it -> counts.merge(DELIVERIES, stat(subject, "queues", it, "deliver"), Double::sum));
        participants.forEach(participant -> countInDatabase(subject, participant.name(), counts));
        var allocated = new LinkedHashMap<String, Double>();
        var batches = new LinkedHashMap<String, Batches>();
        new TreeMap<>(subject.live().edges()).forEach((instance, edge) -> {
            String service = instance.substring(0, instance.indexOf('@'));
            var metrics = Metrics.of(instance, edge);
            allocated.merge(service, metrics.sum("jvm_gc_memory_allocated_bytes_total"), Double::sum);
            batches.merge(service, Batches.of(metrics), Batches::plus);
        });
        return new Work(counts, allocated, batches);
    }

    private static double stat(Subject subject, String kind, String name, String what) {
        return subject.live()
                .admin()
                .get("%s/%s/%s"
                        .formatted(kind, ManagementApi.encoded(subject.live().vhost()), ManagementApi.encoded(name)))
                .path("message_stats")
                .path(what)
                .asDouble();
    }

    private static void countInDatabase(Subject subject, String service, Map<String, Double> counts) {
        counts.merge(TRANSACTIONS, (double) subject.live().count(service, COUNTS_TRANSACTIONS), Double::sum);
        if (subject.live().count(service, COUNTS_STATEMENTS) > 0) {
            // Without those that only begin and end transactions.
            counts.merge(STATEMENTS, (double) subject.live().count(service, """
                    select coalesce(sum(calls), 0)::bigint from pg_stat_statements
                    where dbid = (select oid from pg_database where datname = current_database())
                    and query !~* '^\\s*(begin|commit|rollback)'"""), Double::sum);
        }
        // One server writes one log for all of its databases.
        counts.put(WAL, (double)
                subject.live().count(service, "select pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')::bigint"));
    }

    double messages() {
        return counts.getOrDefault(MESSAGES, 0.0);
    }

    Work since(Work earlier) {
        var grown = new LinkedHashMap<>(batches);
        earlier.batches.forEach((service, then) -> grown.computeIfPresent(service, (it, now) -> now.minus(then)));
        return new Work(difference(counts, earlier.counts), difference(allocated, earlier.allocated), grown);
    }

    private static Map<String, Double> difference(Map<String, Double> now, Map<String, Double> earlier) {
        var difference = new LinkedHashMap<>(now);
        earlier.forEach((name, then) -> difference.computeIfPresent(name, (it, value) -> value - then));
        return difference;
    }

    /** A service's Prometheus metrics. */
    record Metrics(String text) {

        private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)\\})? (\\S+)$");
        private static final Pattern BOUND = Pattern.compile("le=\"([0-9.]+)\"");

        static Metrics of(String instance, Edge edge) {
            try {
                return new Metrics(edge.text("/prometheus"));
            } catch (IOException e) {
                throw new LocalException("NO_METRICS", instance + " did not return its metrics: " + e.getMessage(), e);
            }
        }

        /** The sum of a metric over its labels; 0 if it is not there. */
        double sum(String name) {
            return samples(name).mapToDouble(Metrics::value).sum();
        }

        /** How many were counted up to each bound of a histogram, all together. */
        SortedMap<Double, Double> buckets(String name) {
            var buckets = new TreeMap<Double, Double>();
            samples(name + "_bucket").forEach(sample -> {
                var bound = BOUND.matcher(sample.group(2));
                double to = bound.find() ? Double.parseDouble(bound.group(1)) : Double.POSITIVE_INFINITY;
                buckets.merge(to, value(sample), Double::sum);
            });
            return buckets;
        }

        private Stream<MatchResult> samples(String name) {
            return SAMPLE.matcher(text)
                    .results()
                    .filter(sample -> sample.group(1).equals(name));
        }

        private static double value(MatchResult sample) {
            return Double.parseDouble(sample.group(3));
        }
    }

    /**
     * How large batches were.
     *
     * @param upTo how many were no larger than each bound, infinity included
     */
    record Batches(double batches, double inputs, SortedMap<Double, Double> upTo) {

        static Batches of(Metrics metrics) {
            String name = "warren_batch_size";
            return new Batches(metrics.sum(name + "_count"), metrics.sum(name + "_sum"), metrics.buckets(name));
        }

        double mean() {
            return batches == 0 ? 0 : inputs / batches;
        }

        Batches minus(Batches earlier) {
            return plus(earlier, -1);
        }

        Batches plus(Batches other) {
            return plus(other, 1);
        }

        private Batches plus(Batches other, int sign) {
            var all = new TreeMap<Double, Double>(upTo);
            other.upTo.forEach((bound, count) -> all.merge(bound, sign * count, Double::sum));
            return new Batches(batches + sign * other.batches, inputs + sign * other.inputs, all);
        }

        /** The share of batches in each interval, by the interval's name, such as {@code 5–16}. */
        Map<String, Double> shares() {
            var shares = new LinkedHashMap<String, Double>();
            double before = 0;
            long from = 1;
            for (var bound : upTo.entrySet()) {
                long to = bound.getKey().longValue();
                String name = from == to ? Long.toString(to) : from + "–" + to;
                shares.put(
                        bound.getKey().isInfinite() ? "more" : name,
                        batches == 0 ? 0 : (bound.getValue() - before) / batches);
                before = bound.getValue();
                from = to + 1;
            }
            return shares;
        }
    }
}
