package dev.warren.conformance;

import static dev.warren.conformance.Feature.ALIAS;
import static dev.warren.conformance.Feature.LISTENER_QUEUE;
import static dev.warren.conformance.Feature.SOURCE_EXCHANGE;
import static dev.warren.conformance.Feature.SOURCE_QUEUE;

import dev.warren.conformance.Parcels.Parcel;
import dev.warren.conformance.Parcels.Postcard;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * For each route of plain JSON, sends a message that no other route can deliver. The other parcels arrive by all
 * routes at once, so one route would hide the failure of another.
 */
record RouteChecks(FeatureSet features, ParcelSystem system, Expectations expectations, ParcelWorkload workload) {

    /** Returns the id of each route's message. Afterwards, only an exchange source gets what other teams publish. */
    Map<Feature, UUID> run() throws Exception {
        var sent = new EnumMap<Feature, UUID>(Feature.class);
        system.unbindExistingExchange();
        for (Feature route : Decisions.PLAIN_JSON) {
            if (features.has(route)) {
                sent.put(route, features.has(LISTENER_QUEUE) ? sendToListener(route) : send(route));
            }
        }
        expectations.check("after a message on each route");
        return sent;
    }

    private UUID send(Feature route) throws Exception {
        Parcel parcel = expectedParcel();
        workload.sendPlain(
                route == SOURCE_EXCHANGE ? Parcels.EXISTING_EXCHANGE : "",
                route == SOURCE_QUEUE ? Shop.EXISTING_QUEUE : ParcelService.QUEUE,
                parcel.id(),
                system.service.typeId(),
                parcel);
        return parcel.id();
    }

    /** All routes share the listener's queue, and each contributes something else. */
    private UUID sendToListener(Feature route) throws Exception {
        if (route == SOURCE_QUEUE) {
            // Only the source's own id shows that these are duplicates.
            Parcel parcel = expectedParcel();
            workload.sendPlain("", Shop.EXISTING_QUEUE, UUID.randomUUID(), system.service.typeId(), parcel);
            // Two instances could call a non-transactional handler for both copies at once.
            expectations.check("before a duplicate with another message id");
            workload.sendPlain("", Shop.EXISTING_QUEUE, UUID.randomUUID(), system.service.typeId(), parcel);
            return parcel.id();
        }
        var card = new Postcard(UUID.randomUUID());
        expectations.add(card.id(), ParcelService.POSTCARD_EFFECT);
        String type = route == ALIAS ? Parcels.POSTCARD_ALIAS : Parcels.POSTCARD_TYPE;
        workload.sendPlain("", Shop.EXISTING_QUEUE, card.id(), type, card);
        return card.id();
    }

    private Parcel expectedParcel() throws Exception {
        Parcel parcel = ParcelWorkload.parcel(UUID.randomUUID(), 0);
        expectations.withoutHeaders().handled(List.of(parcel));
        return parcel;
    }
}
