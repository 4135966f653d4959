package dev.warren.edge.support;

import dev.warren.internal.support.Settings;

/** Checks the range of a setting. At startup, all settings that are out of range are reported together. */
public final class Ranges {

    private Ranges() {}

    /** @throws IllegalArgumentException if the value is outside of the bounds, which are inclusive */
    public static <T extends Comparable<T>> void require(String setting, T value, T least, T most) {
        Settings.between(setting, value, least, most);
    }
}
