package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/** The way a notification takes. Its text form is its name on the wire. */
@API(status = STABLE)
public enum Channel {
    EMAIL,
    /** Written down only; nothing leaves the house. */
    RECORD;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
