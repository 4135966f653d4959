package dev.warren.conformance;

import java.util.List;
import java.util.stream.Stream;

/** The code that gets each parcel, with its own retries and dead letters. */
enum Receiver {
    HANDLER,
    SAGA,
    STORED_DECIDER,
    DECIDER;

    /** Returns those on which the parcels must have an effect. */
    static List<Receiver> of(FeatureSet features) {
        return Stream.of(values()).filter(it -> it.isIn(features)).toList();
    }

    private boolean isIn(FeatureSet features) {
        return switch (this) {
            case HANDLER -> !features.has(Feature.DECIDER);
            case SAGA -> features.acts(Feature.SAGA);
            case STORED_DECIDER -> features.acts(Feature.STORED_DECIDER);
            case DECIDER -> features.has(Feature.DECIDER);
        };
    }

    /** Returns the name under which an operator pauses it. */
    String handlerName(FeatureSet features) {
        return switch (this) {
            case HANDLER -> features.hasAny(Feature.NAMED_HANDLER, Feature.LISTENER_QUEUE) ? "sorter" : Parcels.TYPE;
            case SAGA -> "saga." + ParcelSaga.NAME;
            case STORED_DECIDER -> "saga." + ParcelDeciders.NAME;
            case DECIDER -> ParcelService.NAME;
        };
    }
}
