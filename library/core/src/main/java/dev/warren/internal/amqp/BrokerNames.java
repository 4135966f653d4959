package dev.warren.internal.amqp;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Checks names that the application chooses against the limits of AMQP. */
public final class BrokerNames {

    private static final int MAX_BYTES = 255;

    private BrokerNames() {}

    public static boolean fits(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    public static String check(String what, @Nullable String name) {
        if (name == null || !fits(name)) {
            throw new IllegalArgumentException("%s must be text of at most %s bytes but was %s"
                    .formatted(what, MAX_BYTES, MessageSize.shortened(String.valueOf(name))));
        }
        return name;
    }

    public static String checkNotEmpty(String what, String name) {
        if (check(what, name).isEmpty()) {
            throw new IllegalArgumentException(what + " must not be empty");
        }
        return name;
    }
}
