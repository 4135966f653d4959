package dev.warren.edge.feed;

import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;

/**
 * Limits and timeouts of the live feed, under {@code edge.feed}.
 *
 * @param readers The maximum number of connections per instance, 1 to 100,000. Further clients receive status 503.
 * @param readersEach The maximum number of connections per caller when security is enabled, 1 to 100,000. Further
 *     connections receive status 429.
 * @param memory The size in bytes of the buffer of recent events that all clients share, 64 kB to 1 GB. A client that
 *     falls behind the buffer is disconnected.
 * @param heartbeat How long a connection can be idle before a heartbeat is sent.
 * @param patience How long a client can stop reading before it is disconnected.
 * @param lifetime The maximum duration of a connection, after which the client must reconnect. This frees connections
 *     that a proxy keeps open after the client has left.
 * @param linger How long the instance keeps reading the journal after the last client disconnects.
 */
@ConfigurationProperties("edge.feed")
public record FeedSettings(
        @Bindable(defaultValue = "2000") int readers,
        @Bindable(defaultValue = "20") int readersEach,
        @Bindable(defaultValue = "8388608") int memory,
        @Bindable(defaultValue = "15s") Duration heartbeat,
        @Bindable(defaultValue = "30s") Duration patience,
        @Bindable(defaultValue = "15m") Duration lifetime,
        @Bindable(defaultValue = "60s") Duration linger) {

    public FeedSettings {
        Settings.between("edge.feed.readers", readers, 1, 100_000);
        Settings.between("edge.feed.readers-each", readersEach, 1, 100_000);
        Settings.between("edge.feed.memory", memory, 1 << 16, 1 << 30);
        Settings.between("edge.feed.heartbeat", heartbeat, Duration.ofMillis(100), Duration.ofMinutes(4));
        Settings.between("edge.feed.patience", patience, Duration.ofMillis(100), Duration.ofHours(1));
        Settings.between("edge.feed.lifetime", lifetime, Duration.ofSeconds(1), Duration.ofDays(1));
        Settings.between("edge.feed.linger", linger, Duration.ZERO, Duration.ofDays(1));
    }
}
