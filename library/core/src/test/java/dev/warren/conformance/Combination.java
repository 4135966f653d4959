package dev.warren.conformance;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One environment of the workload. Eight dimensions of at most seven values need 49 combinations. One more dimension,
 * or an eighth value, would need 121.
 */
record Combination(
        Pool pool,
        PoolOption poolOption,
        Driver driver,
        Database database,
        Version version,
        Broker broker,
        Topology topology,
        Fault fault) {

    static final List<List<Enum<?>>> DIMENSIONS = Stream.of(Combination.class.getRecordComponents())
            .map(it -> List.of((Enum<?>[]) it.getType().getEnumConstants()))
            .toList();

    enum PoolOption {
        PLAIN_POOL,
        /** The pool sets the isolation level repeatable read on its connections. */
        POOL_ISOLATION,
        /** The pool replaces its connections often, and takes back those that it considers abandoned. */
        POOL_RECLAIMS
    }

    enum Driver {
        PLAIN_DRIVER(""),
        AUTOSAVE("&autosave=always"),
        PREPARE_THRESHOLD_0("&prepareThreshold=0"),
        SIMPLE_QUERIES("&preferQueryMode=simple"),
        REWRITE_INSERTS("&reWriteBatchedInserts=true"),
        CURRENT_SCHEMA("&currentSchema=store"),
        /** The driver switches the session to read-only where it would otherwise switch only a transaction. */
        READ_ONLY_ALWAYS("&readOnlyMode=always");

        final String parameters;

        Driver(String parameters) {
            this.parameters = parameters;
        }
    }

    enum Database {
        PLAIN_DATABASE,
        REPEATABLE_READ,
        SERIALIZABLE,
        PGBOUNCER,
        NO_DDL_RIGHTS,
        /** The database accepts fewer connections than the pool may open. */
        CONNECTION_LIMIT,
        /** The server ends idle sessions and idle transactions. */
        IDLE_TIMEOUTS
    }

    enum Version {
        RABBITMQ_4_2,
        RABBITMQ_3_10
    }

    enum Broker {
        /** Classic queues are not the virtual host's default. RabbitMQ 3.10 has no such setting. */
        QUORUM_BY_DEFAULT,
        CATCH_ALL_POLICY,
        MESSAGE_TTL,
        LENGTH_LIMIT,
        DELIVERY_LIMIT,
        SMALL_MESSAGES,
        /** The user has rights only to names with the service's prefix, and may read the existing queue. */
        OWN_PREFIX_ONLY
    }

    enum Topology {
        DECLARED,
        /** An administrator has imported the definitions, and the service connects as their user. */
        IMPORTED,
        /** Like {@link #IMPORTED}, with the definitions of a release whose retry queues depend on policies. */
        RELEASED
    }

    enum Fault {
        /** The open connections stop answering during statements of Warren. New connections work. */
        SILENT_DATABASE,
        NO_FAULT,
        /** The open connections stop reading before a large write. New connections work. */
        SILENT_BROKER,
        /** The database is unreachable, and meanwhile the broker connections are closed repeatedly. */
        DATABASE_OUTAGE,
        KILL_9
    }

    static Combination of(List<? extends Enum<?>> row) {
        return new Combination(
                (Pool) row.get(0),
                (PoolOption) row.get(1),
                (Driver) row.get(2),
                (Database) row.get(3),
                (Version) row.get(4),
                (Broker) row.get(5),
                (Topology) row.get(6),
                (Fault) row.get(7));
    }

    /** Reads the names of values, separated by commas or spaces. A dimension that is left out has its first value. */
    static Combination parse(String text) {
        List<String> names = List.of(text.strip().split("[, ]+"));
        var combination = of(DIMENSIONS.stream()
                .map(values -> values.stream()
                        .filter(it -> names.contains(it.name()))
                        .findFirst()
                        .orElse(values.getFirst()))
                .toList());
        if (!List.of(combination.toString().split(",")).containsAll(names)) {
            throw new IllegalArgumentException(
                    "%s must name at most one value of each of these dimensions: %s".formatted(text, DIMENSIONS));
        }
        return combination;
    }

    /** Behind PgBouncer, a pool would set its isolation level on the sessions of other clients. */
    boolean poolSetsIsolation() {
        return poolOption == PoolOption.POOL_ISOLATION && pool != Pool.NO_POOL && database != Database.PGBOUNCER;
    }

    /** The isolation level of the application's transactions. */
    String isolation() {
        if (poolSetsIsolation() || database == Database.REPEATABLE_READ) {
            return "repeatable read";
        }
        return database == Database.SERIALIZABLE ? "serializable" : "read committed";
    }

    String schema() {
        return driver == Driver.CURRENT_SCHEMA ? "store" : "public";
    }

    @Override
    public String toString() {
        return Stream.of(pool, poolOption, driver, database, version, broker, topology, fault)
                .map(Enum::name)
                .collect(Collectors.joining(","));
    }
}
