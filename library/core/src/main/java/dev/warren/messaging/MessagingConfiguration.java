package dev.warren.messaging;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.encoding.Encodings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

@Setting.Group(name = "messaging", meaning = "Settings of the runtime, under `messaging`.")
@API(status = INTERNAL)
public record MessagingConfiguration(
        @Setting(usual = "256", meaning = "the most inputs decided about in one transaction, 1 to 10,000")
        int batchSize,

        @Setting(usual = "512", meaning = "deliveries that may be unacknowledged at a time, 1 to 65,535")
        int prefetch,

        @Setting(usual = "200ms", meaning = "how often passed deadlines are looked for")
        Duration deadlineInterval,

        @Setting(usual = "64", meaning = "the most effects under way at a time, 1 to 10,000")
        int effectConcurrency,

        @Setting(
                usual = "8192",
                meaning = "the most effects under way and waiting, 2 to 1,000,000; from half of it on no "
                        + "message is taken")
        int effectBacklog,

        @Setting(usual = "2s", meaning = "time between two calls of a dependency of the effects that is down")
        Duration probeInterval,

        @Setting(usual = "60s", meaning = "how often the queue's bindings are made again")
        Duration bindingsInterval,

        @Setting(
                meaning = "types to publish in another version than the newest, such as `order.placed.v1`; those that "
                        + "others publish have no effect, so all services may be told the same")
        List<String> versions,

        @Setting(
                meaning = "the broker's management API, with which missing bindings are told from present ones; "
                        + "optional; of a cluster, that of each node")
        List<URI> managementUri,

        OutboxConfiguration outbox,
        RegistryConfiguration registry,
        MigrationsConfiguration migrations,

        @Setting(
                usual = "json",
                meaning = "how events are published: `json`, `cbor` or `protobuf`; they are consumed in any of these")
        String encoding) {

    /** Publishes JSON. */
    public MessagingConfiguration(
            int batchSize,
            int prefetch,
            Duration deadlineInterval,
            int effectConcurrency,
            int effectBacklog,
            Duration probeInterval,
            Duration bindingsInterval,
            List<String> versions,
            List<URI> managementUri,
            OutboxConfiguration outbox,
            RegistryConfiguration registry,
            MigrationsConfiguration migrations) {
        this(
                batchSize,
                prefetch,
                deadlineInterval,
                effectConcurrency,
                effectBacklog,
                probeInterval,
                bindingsInterval,
                versions,
                managementUri,
                outbox,
                registry,
                migrations,
                "json");
    }

    /** Lists are null where nobody has set them. */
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
    }

    @Setting.Group(name = "messaging.outbox", meaning = "Settings of the outbox, under `messaging.outbox`.")
    public record OutboxConfiguration(
            @Setting(
                    usual = "100000",
                    meaning = "messages that may wait for the broker before commands are refused, 1 to 10,000,000")
            int capacity,

            @Setting(
                    usual = "10000",
                    meaning = "messages held in memory for the relay, 1 to 1,000,000; what does not fit is swept "
                            + "from the table")
            int memory,

            @Setting(usual = "1000", meaning = "messages in flight between publish and confirm, 1 to 100,000")
            int window,

            @Setting(
                    usual = "5s",
                    meaning = "how long a message stays with the instance that stored it before any "
                            + "instance may relay it")
            Duration claimAge,

            @Setting(usual = "10s", meaning = "how long a confirm may take before the channel counts as broken")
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

    @Setting.Group(name = "messaging.registry", meaning = "Settings of the heartbeats, under `messaging.registry`.")
    public record RegistryConfiguration(
            @Setting(usual = "5s", meaning = "time between two heartbeats of an instance, 50 ms to 10 min")
            Duration interval,

            @Setting(
                    usual = "15s",
                    meaning = "how long after its last heartbeat an instance counts as gone, twice the interval to "
                            + "1 h; an instance whose own interval is longer than a third of it has three of those")
            Duration expiry) {

        private static final Duration LONGEST_EXPIRY = Duration.ofHours(1);

        public RegistryConfiguration {
            Settings.between("messaging.registry.interval", interval, Duration.ofMillis(50), Duration.ofMinutes(10));
            // With less, one heartbeat that is late would end an instance.
            if (expiry.compareTo(interval.multipliedBy(2)) < 0 || expiry.compareTo(LONGEST_EXPIRY) > 0) {
                throw new IllegalArgumentException(
                        "messaging.registry.expiry must be at least twice messaging.registry.interval (%s), and %s at most, but was %s"
                                .formatted(
                                        Settings.written(interval),
                                        Settings.written(LONGEST_EXPIRY),
                                        Settings.written(expiry)));
            }
        }
    }

    @Setting.Group(name = "messaging.migrations", meaning = "Who makes the tables, under `messaging.migrations`.")
    public record MigrationsConfiguration(
            @Setting(
                    meaning = "the role that owns the database of `datasources.default`; without it that data "
                            + "source's own role makes the tables, or finds them up to date")
            @Nullable
            String username,

            @Setting(meaning = "the owner's") @Nullable String password,

            @Setting(
                    usual = "false",
                    meaning = "whether the service stays unready while the role of `datasources.default` could make "
                            + "or change tables")
            boolean byOwnerOnly,

            @Setting(
                    usual = "false",
                    meaning = "whether the process ends as soon as the tables are up to date: a step before the "
                            + "service starts, which then needs no owner")
            boolean only,

            @Setting(
                    usual = "true",
                    meaning = "whether the application's own scripts in `db/migration` run as well; not where it runs "
                            + "them itself")
            boolean applicationScripts,

            @Setting(
                    meaning = "a JDBC URL for migrations that leads directly to PostgreSQL, where the data source "
                            + "leads to a pooler such as PgBouncer; without it they connect as the data source does")
            @Nullable
            String url) {

        /** Everything by the role of {@code datasources.default}. */
        public static final MigrationsConfiguration BY_APPLICATION =
                new MigrationsConfiguration(null, null, false, false);

        /** With the scripts of the application. */
        public MigrationsConfiguration(
                @Nullable String username, @Nullable String password, boolean byOwnerOnly, boolean only) {
            this(username, password, byOwnerOnly, only, true);
        }

        /** Without a URL of their own. */
        public MigrationsConfiguration(
                @Nullable String username,
                @Nullable String password,
                boolean byOwnerOnly,
                boolean only,
                boolean applicationScripts) {
            this(username, password, byOwnerOnly, only, applicationScripts, null);
        }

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
                        "messaging.migrations.username must name the role that owns the database but was not set beside"
                                + " messaging.migrations.password");
            }
        }

        @Override
        public String toString() {
            return "tables made by %s".formatted(username == null ? "the application's role" : username);
        }
    }
}
