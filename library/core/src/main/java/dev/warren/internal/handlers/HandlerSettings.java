package dev.warren.internal.handlers;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.time.Duration;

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
        int connections) {

    public HandlerSettings {
        Settings.between("messaging.handlers.timeout", timeout, Duration.ofMillis(1), Duration.ofDays(1));
        Settings.between("messaging.handlers.shutdown-timeout", shutdownTimeout, Duration.ZERO, Duration.ofHours(1));
        Settings.between("messaging.handlers.connections", connections, 0, 10_000);
    }
}
