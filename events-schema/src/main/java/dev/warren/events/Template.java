package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/** What a notification tells. Its text form is its name on the wire. */
@API(status = STABLE)
public enum Template {
    ORDER_CONFIRMED,
    ORDER_CANCELLED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
