package dev.warren.internal.jdbc;

import dev.warren.internal.codec.Encodings;
import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Setting.Group(name = "messaging", meaning = "General settings of the library, under `messaging`.")
public record MessagingConfiguration(
        @Setting(
                usual = "256",
                meaning = "Maximum number of inputs (messages, commands and deadlines) that a decider processes in "
                        + "one transaction, 1 to 10,000")
        int batchSize,

        @Setting(
                usual = "512",
                meaning =
                        "Maximum number of unacknowledged messages that the broker delivers to a consumer, 1 to 65,535")
        int prefetch,

        @Setting(usual = "200ms", meaning = "Interval between checks for expired deadlines")
        Duration deadlineInterval,

        @Setting(
                usual = "64",
                meaning =
                        "Maximum number of effects (calls to other systems) that run at the same time, 1 to 10,000; in sagas, for each effect")
        int effectConcurrency,

        @Setting(
                usual = "8192",
                meaning = "Maximum number of running and queued effects, 2 to 1,000,000; the service pauses "
                        + "consuming when half of this number is reached")
        int effectBacklog,

        @Setting(
                usual = "2s",
                meaning = "Interval between trial calls to an unavailable dependency, such as a payment provider")
        Duration probeInterval,

        @Setting(
                usual = "60s",
                meaning = "Interval at which the queue's bindings are declared again, which restores deleted ones")
        Duration bindingsInterval,

        @Setting(
                meaning = "Event versions to publish instead of the newest, such as `order.placed.v1`; a "
                        + "service ignores types that it does not publish, so all services can use the same "
                        + "value")
        List<String> versions,

        @Setting(
                meaning = "Optional URI of the RabbitMQ management API, used to check bindings, policies and "
                        + "limits; for a cluster, list the URI of each node")
        List<URI> managementUri,

        OutboxConfiguration outbox,
        RegistryConfiguration registry,
        MigrationsConfiguration migrations,

        @Setting(
                usual = "json",
                meaning = "Encoding of published events: `json`, `cbor` or `protobuf`; consumers accept all "
                        + "available encodings regardless of this setting")
        String encoding,

        @Setting(
                meaning =
                        "Database schema of Warren's tables. By default, they are found through the connection's search path")
        @Nullable
        String schema) {

    /** A list that is not set arrives as null. */
    public MessagingConfiguration {
        versions = versions == null ? List.of() : List.copyOf(versions);
        managementUri = managementUri == null ? List.of() : List.copyOf(managementUri);
        Settings.between("messaging.batch-size", batchSize, 1, 10_000);
        Settings.between("messaging.prefetch", prefetch, 1, 65_535);
        Settings.between("messaging.effect-concurrency", effectConcurrency, 1, 10_000);
        Settings.between("messaging.effect-backlog", effectBacklog, 2, 1_000_000);
        Settings.between("messaging.probe-interval", probeInterval, Duration.ofMillis(10), Duration.ofMinutes(5));
        Settings.between("messaging.deadline-interval", deadlineInterval, Duration.ofMillis(10), Duration.ofMinutes(1));
        Settings.between("messaging.bindings-interval", bindingsInterval, Duration.ofMillis(100), Duration.ofHours(1));
        Encodings.named(encoding);
        schema = schema == null || schema.isEmpty() ? null : schema;
        if (schema != null && !schema.matches("(?!pg_)[a-z_][a-z0-9_]{0,62}")) {
            throw new IllegalArgumentException(
                    ("messaging.schema must have 1 to 63 lower-case ASCII letters, digits or underscores,"
                                    + " and must not begin with a digit or pg_, but was '%s'")
                            .formatted(schema));
        }
    }

    @Setting.Group(name = "messaging.outbox", meaning = "Settings of the outbox, under `messaging.outbox`.")
    public record OutboxConfiguration(
            @Setting(
                    usual = "100000",
                    meaning = "Number of unsent messages in the outbox at which new commands are rejected, 1 "
                            + "to 10,000,000")
            int capacity,

            @Setting(
                    usual = "10000",
                    meaning = "Maximum number of unsent messages kept in memory, 1 to 1,000,000; the rest are"
                            + " read from the outbox table later")
            int memory,

            @Setting(
                    usual = "1000",
                    meaning =
                            "Maximum number of published messages that the broker has not confirmed yet, 1 to 100,000")
            int window,

            @Setting(
                    usual = "5s",
                    meaning = "Age at which any instance may send a message from the outbox; until then, only"
                            + " the instance that stored it sends it")
            Duration claimAge,

            @Setting(
                    usual = "10s",
                    meaning = "How long to wait for a publisher confirm before the channel is treated as failed")
            Duration confirmTimeout) {

        public OutboxConfiguration {
            Settings.between("messaging.outbox.capacity", capacity, 1, 10_000_000);
            Settings.between("messaging.outbox.memory", memory, 1, 1_000_000);
            Settings.between("messaging.outbox.window", window, 1, 100_000);
            Settings.between("messaging.outbox.claim-age", claimAge, Duration.ofMillis(100), Duration.ofHours(1));
            Settings.between(
                    "messaging.outbox.confirm-timeout", confirmTimeout, Duration.ofSeconds(1), Duration.ofMinutes(5));
        }
    }

    @Setting.Group(
            name = "messaging.registry",
            meaning = "Settings of the service registry's heartbeats, under `messaging.registry`.")
    public record RegistryConfiguration(
            @Setting(
                    usual = "5s",
                    meaning = "Interval between the heartbeats of an instance, 50 ms to 10 min. Every instance consumes"
                            + " every heartbeat, so from about 200 instances on, use 30s with an expiry of 90s")
            Duration interval,

            @Setting(
                    usual = "15s",
                    meaning = "Time without a heartbeat after which an instance is removed from the registry,"
                            + " from twice the interval to 1 h; an instance is never removed before it has "
                            + "missed three heartbeats")
            Duration expiry) {

        private static final Duration LONGEST_EXPIRY = Duration.ofHours(1);

        public RegistryConfiguration {
            Settings.between("messaging.registry.interval", interval, Duration.ofMillis(50), Duration.ofMinutes(10));
            // With less, one heartbeat that is late would end an instance.
            if (expiry.compareTo(interval.multipliedBy(2)) < 0 || expiry.compareTo(LONGEST_EXPIRY) > 0) {
                throw new IllegalArgumentException(
                        ("messaging.registry.expiry must be at least twice messaging.registry.interval (%s) "
                                        + "and at most %s, but was %s")
                                .formatted(
                                        Settings.written(interval),
                                        Settings.written(LONGEST_EXPIRY),
                                        Settings.written(expiry)));
            }
        }
    }

    @Setting.Group(
            name = "messaging.migrations",
            meaning = "Settings of the database migrations, under `messaging.migrations`.")
    public record MigrationsConfiguration(
            @Setting(
                    meaning = "Database role that owns the tables and runs the migrations; by default, the "
                            + "data source's role runs them. With `messaging.migrations.url`, that role's login is taken"
                            + " only from a HikariCP pool")
            @Nullable
            String username,

            @Setting(meaning = "Password of the role in `messaging.migrations.username`") @Nullable
            String password,

            @Setting(
                    usual = "false",
                    meaning = "If true, the service is not ready while the data source's role has "
                            + "permission to create or alter tables")
            boolean byOwnerOnly,

            @Setting(
                    usual = "false",
                    meaning = "If true, the process runs the migrations and exits; use it as a separate "
                            + "deployment step, so that the service does not need the owner's credentials. It waits"
                            + " for the database, and exits with 1 if a migration is broken or refused")
            boolean only,

            @Setting(
                    usual = "true",
                    meaning = "Whether Warren also runs the application's scripts in `db/migration`; set it "
                            + "to false if the application runs them")
            boolean applicationScripts,

            @Setting(
                    meaning = "JDBC URL that connects migrations directly to PostgreSQL; set it if the data "
                            + "source uses a pooler such as PgBouncer. By default, migrations connect in the "
                            + "same way as the data source. Through a pooler, they need two connections and no"
                            + " `idle_transaction_timeout`, and PostgreSQL's timeouts can interrupt an index build. Without this URL or a HikariCP pool,"
                            + " they must end within the builder's `startupTimeout`")
            @Nullable
            String url) {

        /** Everything by the role of {@code datasources.default}. */
        public static final MigrationsConfiguration BY_APPLICATION =
                new MigrationsConfiguration(null, null, false, false, true, null);

        public MigrationsConfiguration {
            url = url == null || url.isBlank() ? null : url;
            if (url != null && !url.startsWith("jdbc:")) {
                // The rest may contain a password.
                throw new IllegalArgumentException(
                        "messaging.migrations.url must be a JDBC URL such as jdbc:postgresql://host:5432/database but began with '%s'"
                                .formatted(url.split("[^A-Za-z0-9.-]", 2)[0]));
            }
            if (username == null && password != null) {
                throw new IllegalArgumentException(
                        "messaging.migrations.username must be set when messaging.migrations.password is "
                                + "set. Set it to the role that owns the database");
            }
        }

        @Override
        public String toString() {
            return "tables created by %s".formatted(username == null ? "the application's role" : username);
        }
    }
}
