package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import dev.warren.events.Address;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lays out a delivery address for the customer to check. It is not a shipping label. */
final class AddressLines {

    private static final Set<String> POSTAL_CODE_LAST = Set.of("AU", "CA", "GB", "IE", "IN", "NZ", "US");

    private AddressLines() {}

    static List<String> of(Address it, LocalFormats formats) {
        String place = POSTAL_CODE_LAST.contains(it.country())
                ? words(it.city(), it.region(), it.postalCode())
                : words(it.postalCode(), it.city(), it.region());
        String country = formats.country(it.country());
        return present(it.name(), it.company(), it.line1(), it.line2(), place, country, it.phone())
                .map(UserText::isolated)
                .toList();
    }

    private static String words(@Nullable String... words) {
        return present(words).collect(joining(" "));
    }

    private static Stream<String> present(@Nullable String... texts) {
        return Stream.of(texts).filter(Objects::nonNull);
    }
}
