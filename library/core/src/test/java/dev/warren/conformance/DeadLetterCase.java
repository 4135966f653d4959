package dev.warren.conformance;

import static dev.warren.conformance.Feature.BULK_REDRIVE;
import static dev.warren.conformance.Feature.DISCARD;
import static dev.warren.conformance.Feature.EDIT;
import static dev.warren.conformance.Feature.ERASURE;
import static dev.warren.conformance.Feature.FORECAST;
import static dev.warren.conformance.Feature.ORDERED;
import static dev.warren.conformance.Feature.REDRIVE;
import static dev.warren.conformance.Feature.RESTORE_DISCARDED;
import static dev.warren.conformance.Feature.SKIP_AWAITED;

import dev.warren.conformance.Parcels.Parcel;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A person whose first parcel becomes a dead letter. Each action can end that, and would hide what the others do, so
 * there is a case for each action and for each two of them.
 */
record DeadLetterCase(Parcel first, Parcel second, FeatureSet actions) {

    private static final List<Feature> ACTIONS =
            List.of(SKIP_AWAITED, RESTORE_DISCARDED, DISCARD, ERASURE, REDRIVE, BULK_REDRIVE);

    static List<DeadLetterCase> of(FeatureSet features) {
        var used = ACTIONS.stream().filter(features::has).toList();
        var cases = new ArrayList<DeadLetterCase>();
        // An edit and the order show only in a dead letter that is handled while its successor still waits.
        if (!features.hasAny(REDRIVE, BULK_REDRIVE) && (features.hasAny(EDIT, FORECAST) || features.acts(ORDERED))) {
            cases.add(with());
        }
        used.forEach(it -> cases.add(with(it)));
        Pair.among(used).forEach(it -> cases.add(with(it.first(), it.second())));
        return cases;
    }

    private static DeadLetterCase with(Feature... actions) {
        UUID person = UUID.randomUUID();
        return new DeadLetterCase(
                ParcelWorkload.parcel(person, 0), ParcelWorkload.parcel(person, 1), FeatureSet.of(actions));
    }

    Stream<Parcel> parcels() {
        return Stream.of(first, second);
    }

    /** Returns whether the second parcel stops waiting although the first was not handled. */
    boolean releasesSecond() {
        return actions.hasAny(SKIP_AWAITED, RESTORE_DISCARDED, DISCARD, ERASURE);
    }

    /** Returns whether the second parcel is still held when its person is erased. */
    boolean erasesSecond(FeatureSet features) {
        return features.acts(Feature.ORDERED)
                && actions.has(ERASURE)
                && !actions.hasAny(SKIP_AWAITED, RESTORE_DISCARDED, DISCARD);
    }

    boolean staysParked() {
        return !actions.hasAny(DISCARD, ERASURE);
    }

    /** A skip records the event in the inbox, so its dead letter cannot be redriven. */
    boolean isSkipped() {
        return staysParked() && actions.has(SKIP_AWAITED);
    }
}
