package dev.warren.conformance;

import dev.warren.Event;
import java.util.UUID;

/** The events of {@link ParcelService}. The builder names those whose options depend on the features. */
final class Parcels {

    static final String TYPE = "post.parcel.v2";
    static final String OLD_TYPE = "post.parcel.v1";
    static final String ALIAS = "com.acme.Parcel";
    static final String POSTCARD_TYPE = "post.postcard.v1";
    static final String POSTCARD_ALIAS = "com.acme.Postcard";
    static final String ERASED_TYPE = "post.erased.v1";
    static final String EXISTING_EXCHANGE = "legacy";

    /** @param number 0 for the first parcel of a person, and 1 for the second */
    record Parcel(UUID id, UUID person, int number, String note) {

        Parcel withNote(String text) {
            return new Parcel(id, person, number, text);
        }
    }

    /** The version that is upcast. */
    record OldParcel(UUID id, UUID person, int number, String note) {}

    /** The form that goes to the existing exchange, and returns from it as plain JSON. */
    record ExportedParcel(UUID id, UUID person, int number, String note) {}

    /** A second type on a listener's queue, so that a message has to select its type. */
    record Postcard(UUID id) {}

    @Event(ERASED_TYPE)
    record Erased(UUID id) {}

    /** How the stored decider reports its effect. */
    @Event(value = "shop.counted.v1", subject = "person")
    record Counted(UUID id, UUID person, String effect) {}

    /** The saga's last event. It follows a call and has no cause, so the recovery of a restore would also deliver the old one. */
    @Event(value = "shop.delivered.v1", journal = false)
    record Delivered(UUID id, String effect) {}

    /** Nothing publishes it, so the step that waits for it ends only when an operator cancels the saga. */
    @Event("post.collected.v1")
    record Collected(UUID id) {}

    private Parcels() {}
}
