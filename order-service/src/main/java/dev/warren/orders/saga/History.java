package dev.warren.orders.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to an order besides its changes of state. It is stored as JSON, so no component may be renamed.
 *
 * @param addressId the address that has replaced the purchase's, or null
 * @param paidWith the token of the payment method that paid; null if the first attempt paid
 * @param refusedSku the article that an approver named in its refusal, or null
 * @param shipments in the order of their numbers
 * @param returns in the order of their numbers
 * @param fulfillment null unless a request without a body fulfilled the order; earlier releases did not store it
 * @param authors who overrode a price, changed the address, shipped or corrected a shipment, by the sequence of the event
 */
public record History(
        @Nullable UUID addressId,
        @Nullable String paidWith,
        @Nullable String refusedSku,
        List<Shipment> shipments,
        List<Return> returns,
        @Nullable Fulfillment fulfillment,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<Long, String> authors) {

    public static final History NONE = new History(null, null, null, List.of(), List.of(), null, Map.of());

    public History {
        shipments = List.copyOf(shipments);
        returns = List.copyOf(returns);
        authors = Collections.unmodifiableMap(new TreeMap<>(authors));
    }

    /**
     * The request without a body that fulfilled the order.
     *
     * @param key its idempotency key, or null
     * @param hadVersion whether it stated a version
     */
    public record Fulfillment(@Nullable String key, boolean hadVersion) {}

    /**
     * Identifies the request that caused a shipment or a return, so that a repetition is recognized.
     *
     * @param key the idempotency key, or null
     * @param fingerprint a hash of the request's fields
     */
    public record Request(@Nullable String key, UUID fingerprint) {

        /**
         * Returns whether this request has the key of the earlier one.
         *
         * @param result what the earlier request recorded, for the rejection
         * @throws Rejection if it has that key, but other fields
         */
        boolean repeats(Request earlier, String result) {
            if (key == null || !key.equals(earlier.key)) {
                return false;
            }
            if (!fingerprint.equals(earlier.fingerprint)) {
                throw Rejection.keyReused(result);
            }
            return true;
        }
    }

    /**
     * A shipment.
     *
     * @param sequence of the event that reported it
     * @param correctedSequence of the event that reported its last correction; 0 if it was never corrected
     */
    public record Shipment(
            int number,
            long sequence,
            Instant at,
            List<ShippedUnits> items,
            Tracking tracking,
            long correctedSequence,
            Request request) {

        public Shipment {
            items = List.copyOf(items);
        }
    }

    /**
     * A return, or a cancellation of single units.
     *
     * @param sequence of the event that reported it
     * @param author the name in the token of the member of staff; null in an unsecured shop
     * @param unassigned what had gone back of the payment without naming units; earlier releases did not store it
     */
    public record Return(
            int number,
            long sequence,
            Instant at,
            List<ReturnedUnits> items,
            boolean restock,
            Money refund,
            @Nullable String author,
            Request request,
            @Nullable Money unassigned) {

        public Return {
            items = List.copyOf(items);
        }
    }

    public History withAddress(UUID id) {
        return new History(id, paidWith, refusedSku, shipments, returns, fulfillment, authors);
    }

    public History withPaidWith(@Nullable String token) {
        return new History(addressId, token, refusedSku, shipments, returns, fulfillment, authors);
    }

    public History withRefusedSku(@Nullable String sku) {
        return new History(addressId, paidWith, sku, shipments, returns, fulfillment, authors);
    }

    History withAuthor(long sequence, @Nullable String author) {
        if (author == null) {
            return this;
        }
        var all = new TreeMap<>(authors);
        all.put(sequence, author);
        return new History(addressId, paidWith, refusedSku, shipments, returns, fulfillment, all);
    }

    /** Returns who caused the event with this sequence; null if no member of staff did, or the name is unknown. */
    public @Nullable String authorOf(long sequence) {
        for (Return it : returns) {
            if (it.sequence() == sequence) {
                return it.author();
            }
        }
        return authors.get(sequence);
    }

    History with(Fulfillment request) {
        return new History(addressId, paidWith, refusedSku, shipments, returns, request, authors);
    }

    /** Adds the shipment, or replaces the one with its number. */
    public History with(Shipment shipment) {
        var all = Stream.concat(shipments.stream().filter(it -> it.number() != shipment.number()), Stream.of(shipment))
                .sorted(Comparator.comparingInt(Shipment::number))
                .toList();
        return new History(addressId, paidWith, refusedSku, all, returns, fulfillment, authors);
    }

    public History with(Return added) {
        var all = Stream.concat(returns.stream(), Stream.of(added)).toList();
        return new History(addressId, paidWith, refusedSku, shipments, all, fulfillment, authors);
    }
}
