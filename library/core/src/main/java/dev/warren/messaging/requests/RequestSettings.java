package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Setting;
import dev.warren.messaging.Settings;
import org.apiguardian.api.API;

@Setting.Group(name = "messaging.requests", meaning = "Settings of request/reply, under `messaging.requests`.")
@API(status = INTERNAL)
public record RequestSettings(
        @Setting(
                usual = "1000",
                meaning = "requests of this process that may await an answer at a time, 1 to 100,000; one more is "
                        + "refused at once")
        int outstanding,

        @Setting(
                usual = "4",
                meaning = "requests that this process answers at a time, 1 to 1,000. Less than the database has "
                        + "connections, so that questions never hold up the messages")
        int concurrency) {

    public RequestSettings {
        Settings.between("messaging.requests.outstanding", outstanding, 1, 100_000);
        Settings.between("messaging.requests.concurrency", concurrency, 1, 1_000);
    }
}
