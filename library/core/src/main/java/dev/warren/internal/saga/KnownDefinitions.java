package dev.warren.internal.saga;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of this process's sagas, and those of other releases in the same database. Of two definitions, the one
 * that first ran later is newer. Thread-safe.
 */
final class KnownDefinitions {

    /** Formats 8 to 15 registered each definition a second time with this suffix, and gave it to some instances. */
    static final String SUFFIX = "+";

    private static final String REGISTER = """
            insert into /*warren.*/warren_saga_definitions values (?, ?, ?, clock_timestamp(), clock_timestamp())
            on conflict (fingerprint) do update set seen_at = excluded.seen_at returning seen_at""";

    /** A row that is locked is being updated by another process. */
    private static final String HEARTBEAT = """
            with seen as (
                update /*warren.*/warren_saga_definitions set seen_at = now() where fingerprint in (
                    select fingerprint from /*warren.*/warren_saga_definitions where fingerprint = any(?) for update skip locked))
            """;

    /** The argument is the present. Our previous heartbeat stands for it where an outage may have silenced all processes. */
    private static final String OTHERS = """
            select other.fingerprint, saga, other.steps, other.created_at, other.created_at > own.created_at as is_newer,
                other.seen_at > %s - interval '30 seconds' as is_running
            from /*warren.*/warren_saga_definitions as own join /*warren.*/warren_saga_definitions as other using (saga)
            where own.fingerprint = any(?) and other.fingerprint <> own.fingerprint
                and right(other.fingerprint, 1) <> '+'""";

    /** Only format 6 registered a definition with neither its links nor the {@link #SUFFIX}. */
    private static final String IN_FORMAT_6 = """
            select from /*warren.*/warren_saga_definitions as it
            where saga = ? and seen_at > now() - interval '30 seconds' and steps <> '{}' and links = '{}'
                and not exists (
                    select from /*warren.*/warren_saga_definitions
                    where fingerprint = rtrim(it.fingerprint, '+') || '+')""";

    private static final String REGISTER_SUFFIX = """
            insert into /*warren.*/warren_saga_definitions
            select fingerprint || '+', saga, steps, created_at, seen_at from /*warren.*/warren_saga_definitions
            where fingerprint = ? and steps <> '{}' and links = '{}' on conflict do nothing""";

    /** @param formerSteps those that it has renamed or removed */
    public record Own(String saga, String fingerprint, List<String> steps, Set<String> formerSteps) {}

    /** @param unknownSteps its steps that this process would skip */
    public record Other(
            String fingerprint, Instant createdAt, boolean isNewer, boolean isRunning, List<String> unknownSteps) {

        /** Completes the sentence "The instance …". */
        public String skippedSteps() {
            return ("was written by a newer release and would skip its steps %s. Run that release again; or, to skip them,"
                            + " run this in Warren's schema: delete from %s where fingerprint = '%s'")
                    .formatted(unknownSteps, "warren_saga_definitions", fingerprint);
        }
    }

    private final Map<String, Own> own;
    private final Sql.Values fingerprints;
    private volatile Map<String, Other> others = Map.of();
    private volatile Instant startedAt = Instant.MIN;

    public KnownDefinitions(List<Own> definitions) {
        own = definitions.stream().collect(Collectors.toUnmodifiableMap(Own::saga, it -> it));
        fingerprints = Sql.array("text", definitions, Own::fingerprint);
    }

    public String fingerprint(String saga) {
        return Objects.requireNonNull(own.get(saga)).fingerprint();
    }

    /** Returns null for this process's own definition, and for one that an operator has deleted. */
    public @Nullable Other other(@Nullable String fingerprint) {
        return fingerprint == null ? null : others.get(fingerprint);
    }

    /** Returns whether a newer release has stopped, and this process was started in its place. */
    public boolean isRolledBack(Other newer) {
        return !newer.isRunning() && newer.createdAt().isBefore(startedAt);
    }

    /** Returns the fingerprints whose instances another process continues. */
    public List<String> runningElsewhere() {
        return others.values().stream()
                .filter(it -> it.isNewer() && it.isRunning())
                .flatMap(it -> Stream.of(it.fingerprint(), it.fingerprint() + SUFFIX))
                .toList();
    }

    /** Returns whether each saga ran with this definition more recently than with any other. Call it before {@link #register}. */
    public boolean ranLast(Connection connection) throws SQLException {
        String latest = """
                select distinct on (saga) fingerprint from /*warren.*/warren_saga_definitions
                where right(fingerprint, 1) <> '+' order by saga, seen_at desc""";
        return Sql.select(connection, latest, row -> row.text("fingerprint"))
                .containsAll(List.of(fingerprints.elements()));
    }

    /** Such a process would drop an instance's snapshots and kept updates. Call it before {@link #register}. */
    static boolean runsInFormat6(Connection connection, String saga) throws SQLException {
        return !Sql.select(connection, IN_FORMAT_6, row -> true, saga).isEmpty();
    }

    /** A saga that only sleeps has no links, and must not look like one of format 6. Call it after they are stored. */
    void distinguishFromFormat6(Connection transaction, String saga) throws SQLException {
        Sql.update(transaction, REGISTER_SUFFIX, fingerprint(saga));
    }

    public void register(Connection transaction) throws SQLException {
        for (Own it : new TreeMap<>(own).values()) {
            var steps = Sql.array("text", it.steps(), step -> step);
            startedAt = Sql.select(
                            transaction, REGISTER, row -> row.time("seen_at"), it.fingerprint(), it.saga(), steps)
                    .getFirst();
        }
        read(transaction);
    }

    /** Records that this process is running, and reads which others are. */
    public void heartbeat(Connection transaction) throws SQLException {
        keep(Sql.select(
                transaction, HEARTBEAT + OTHERS.formatted("own.seen_at"), this::other, fingerprints, fingerprints));
    }

    /** Reads the other definitions, and changes nothing. */
    public void read(Connection connection) throws SQLException {
        keep(Sql.select(connection, OTHERS.formatted("now()"), this::other, fingerprints));
    }

    /** To be called with the definitions of the instances that are loaded, because a release may have started just now. */
    public void lookUp(Connection connection, Set<String> found) throws SQLException {
        if (found.stream().anyMatch(it -> !others.containsKey(it) && !isOwn(it))) {
            // The caller's snapshot may be old, so it only adds to what is known.
            var all = new HashMap<String, Other>();
            Sql.select(connection, OTHERS.formatted("now()"), this::other, fingerprints)
                    .forEach(it -> all.put(it.fingerprint(), it));
            all.putAll(others);
            others = Map.copyOf(all);
        }
    }

    private boolean isOwn(String fingerprint) {
        return own.values().stream().anyMatch(it -> it.fingerprint().equals(fingerprint));
    }

    private void keep(List<Other> found) {
        others = found.stream().collect(Collectors.toUnmodifiableMap(Other::fingerprint, it -> it));
    }

    private Other other(Row row) throws SQLException {
        Own known = Objects.requireNonNull(own.get(row.text("saga")));
        return new Other(
                row.text("fingerprint"),
                row.time("created_at"),
                row.flag("is_newer"),
                row.flag("is_running"),
                steps(row).stream()
                        .filter(it -> !known.steps().contains(it)
                                && !known.formerSteps().contains(it))
                        .toList());
    }

    /** Returns the steps of every definition in their order, by fingerprint. It also works before {@link #register}. */
    static Map<String, List<String>> allSteps(Connection connection) throws SQLException {
        String select = "select fingerprint, steps from /*warren.*/warren_saga_definitions";
        return Sql.select(connection, select, row -> Map.entry(row.text("fingerprint"), steps(row))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static List<String> steps(Row row) throws SQLException {
        return List.of((String[]) row.columns().getArray("steps").getArray());
    }
}
