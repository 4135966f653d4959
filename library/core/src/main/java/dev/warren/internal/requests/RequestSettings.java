package dev.warren.internal.requests;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;

@Setting.Group(name = "messaging.requests", meaning = "Settings of request/reply, under `messaging.requests`.")
public record RequestSettings(
        @Setting(
                usual = "1000",
                meaning = "Maximum number of requests from this instance that wait for a reply, 1 to 100,000;"
                        + " further requests fail immediately")
        int outstanding,

        @Setting(
                usual = "4",
                meaning = "Maximum number of requests that this instance handles at the same time, 1 to "
                        + "1,000. Keep it below the size of the database connection pool, so that requests do"
                        + " not delay event handling")
        int concurrency) {

    public RequestSettings {
        Settings.between("messaging.requests.outstanding", outstanding, 1, 100_000);
        Settings.between("messaging.requests.concurrency", concurrency, 1, 1_000);
    }
}
