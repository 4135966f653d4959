package dev.warren.internal.handlers;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

@Setting.Group(name = "messaging.handlers", meaning = "Settings of the library's handlers, under `messaging.handlers`.")
public record HandlerSettings(
        @Setting(
                usual = "60s",
                meaning = "How long a handler may run before it is reported as overdue in health, metrics and the log")
        Duration timeout,

        @Setting(
                usual = "10s",
                meaning = "How long a shutdown waits for running handlers before it rolls back their transactions")
        Duration shutdownTimeout,

        @Setting(
                usual = "0",
                meaning = "Maximum number of database connections that all handlers together may use."
                        + " 0 means the pool size minus a reserve of one fifth, or of two connections if"
                        + " that is more")
        int connections,

        @Setting(
                meaning = "Names a kind of instance whose handlers differ on purpose from those of the service's other"
                        + " instances. Without it, a new handler that starts beside a different one is refused as a"
                        + " possible rename")
        @Nullable
        String worker) {

    public HandlerSettings {
        Settings.between("messaging.handlers.timeout", timeout, Duration.ofMillis(1), Duration.ofDays(1));
        Settings.between("messaging.handlers.shutdown-timeout", shutdownTimeout, Duration.ZERO, Duration.ofHours(1));
        Settings.between("messaging.handlers.connections", connections, 0, 10_000);
        if (worker != null && !worker.matches("[A-Za-z0-9._-]{0,120}")) {
            throw new IllegalArgumentException(
                    "messaging.handlers.worker must have at most 120 ASCII letters, digits, dots, hyphens or underscores but was "
                            + worker);
        }
    }
}
