package dev.warren.events;

import dev.warren.events.NotificationEvent.NotificationFailed;
import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentEvent.PaymentDeclined;
import dev.warren.events.PaymentEvent.PaymentRefunded;
import dev.warren.events.UserEvent.CreditLimitChanged;
import dev.warren.events.UserEvent.CreditRefused;
import dev.warren.events.UserEvent.CreditReleased;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserRegistered;
import dev.warren.events.UserEvent.UserUpdated;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the shop's event types and request types, and maps each wire name, such as {@code order.placed.v2}, to a Java
 * record. {@link ShopEvents} also has the approval events, and writes events. All methods are thread-safe.
 *
 * @since 0.1.0
 */
public final class Catalogue {

    static final EventTypes<Event> EVENTS = new EventTypes<>(List.of(
            event("user.registered.v1", UserRegistered.class),
            event("user.updated.v1", UserUpdated.class),
            event("user.credit-limit-changed.v1", CreditLimitChanged.class),
            event("user.erased.v1", UserErased.class),
            event("user.credit-reserved.v1", CreditReserved.class),
            event("user.credit-released.v1", CreditReleased.class),
            event("user.credit-refused.v1", CreditRefused.class),
            older("order.placed.v1", OrderPlaced.class, OrderPlacedV1.class, OrderPlacedV1::upcast, OrderPlacedV1::of),
            event("order.placed.v2", OrderPlaced.class),
            event("order.payment-requested.v1", PaymentRequested.class),
            event("order.confirmed.v1", OrderConfirmed.class),
            event("order.cancelled.v1", OrderCancelled.class),
            event("order.fulfilled.v1", OrderEvent.OrderFulfilled.class),
            event("order.shipped.v1", OrderEvent.OrderShipped.class),
            event("order.shipment-corrected.v1", OrderEvent.ShipmentCorrected.class),
            event("order.items-returned.v1", OrderEvent.ItemsReturned.class),
            event("order.address-changed.v1", OrderEvent.AddressChanged.class),
            event("order.free-confirmed.v1", OrderEvent.FreeOrderConfirmed.class),
            event("order.free-cancelled.v1", OrderEvent.FreeOrderCancelled.class),
            event("payment.captured.v1", PaymentCaptured.class),
            event("payment.declined.v1", PaymentDeclined.class),
            event("payment.refunded.v1", PaymentRefunded.class),
            event("payment.charged-back.v1", PaymentEvent.PaymentChargedBack.class),
            event("payment.action-required.v1", PaymentStep.ActionRequired.class),
            event("payment.settling.v1", PaymentStep.PaymentSettling.class),
            event("payment.refund-succeeded.v1", PaymentStep.RefundSucceeded.class),
            event("payment.refund-failed.v1", PaymentStep.RefundFailed.class),
            event("payment.refund-cancelled.v1", PaymentStep.RefundCancelled.class),
            event("payment.disputed.v1", PaymentStep.PaymentDisputed.class),
            event("payment.dispute-closed.v1", PaymentStep.DisputeClosed.class),
            event("notification.sent.v1", NotificationSent.class),
            event("notification.failed.v1", NotificationFailed.class)));

    /** Looks up a user by ID. user-service replies to it. */
    public static final RequestType<UserLookup, UserLookup.Found> USER_LOOKUP =
            new RequestType<>("user.lookup.v1", UserLookup.class, UserLookup.Found.class);

    /** Searches for users by email address or name. user-service replies to it. */
    public static final RequestType<Search, Search.Hits> USER_SEARCH =
            new RequestType<>("user.search.v1", Search.class, Search.Hits.class);

    /** Searches for orders by payment ID or provider reference. payment-service replies to it. */
    public static final RequestType<Search, Search.Hits> PAYMENT_SEARCH =
            new RequestType<>("payment.search.v1", Search.class, Search.Hits.class);

    /** Lists a user's orders that are not finished. order-service replies to it. */
    public static final RequestType<UserLookup, Search.Hits> OPEN_ORDERS =
            new RequestType<>("order.open.v1", UserLookup.class, Search.Hits.class);

    /** Lists a user's orders whose payment, refund or dispute is open. payment-service replies to it. */
    public static final RequestType<UserLookup, Search.Hits> OPEN_PAYMENTS =
            new RequestType<>("payment.open.v1", UserLookup.class, Search.Hits.class);

    /** Finds the orders that must not be shipped because of a refund or a dispute. payment-service replies to it. */
    public static final RequestType<PaymentHolds, PaymentHolds.Found> PAYMENT_HOLDS =
            new RequestType<>("payment.holds.v1", PaymentHolds.class, PaymentHolds.Found.class);

    /** Stores a delivery address, and returns its ID. user-service replies to it. */
    public static final RequestType<AddressStore, AddressStore.Stored> ADDRESS_STORE =
            new RequestType<>("user.address-store.v1", AddressStore.class, AddressStore.Stored.class);

    /** Looks up a delivery address by ID. user-service replies to it. */
    public static final RequestType<AddressLookup, AddressLookup.Found> ADDRESS_LOOKUP =
            new RequestType<>("user.address-lookup.v1", AddressLookup.class, AddressLookup.Found.class);

    /** Looks up the tax of orders and of their returns, by rate. order-service replies to it. */
    public static final RequestType<OrderTaxes, OrderTaxes.Found> ORDER_TAXES =
            new RequestType<>("order.taxes.v1", OrderTaxes.class, OrderTaxes.Found.class);

    private static final List<RequestType<?, ?>> REQUESTS = List.of(
            USER_LOOKUP,
            USER_SEARCH,
            PAYMENT_SEARCH,
            OPEN_ORDERS,
            OPEN_PAYMENTS,
            PAYMENT_HOLDS,
            ADDRESS_STORE,
            ADDRESS_LOOKUP,
            ORDER_TAXES);

    private Catalogue() {}

    static <E> EventCodec<E> event(String name, Class<E> event) {
        return EventCodec.newest(type(name, event), event);
    }

    /** Every version of an event with personal data stays out of the journal. */
    private static EventType type(String name, Class<?> event) {
        boolean isPersonal = event.equals(UserRegistered.class) || event.equals(UserUpdated.class);
        return isPersonal ? EventType.personal(name, event) : EventType.of(name, event);
    }

    private static <E extends Event, S> EventCodec<E> older(
            String name, Class<E> event, Class<S> shape, Function<S, E> upcast, Function<E, S> downcast) {
        return EventCodec.older(type(name, event), event, shape, upcast, downcast);
    }

    /**
     * An older version that differs from the newest one only in the fields that it lacks.
     *
     * @param placeholders for each of those fields, the value that a consumer reads from the older version
     */
    static <E> EventCodec<E> lacking(String name, Class<E> event, Map<String, ?> placeholders) {
        List<String> older = EventCodec.fieldsOf(resource("/schemas/" + name + ".json"));
        List<String> added = Stream.of(event.getRecordComponents())
                .map(RecordComponent::getName)
                .filter(field -> !older.contains(field))
                .toList();
        if (!added.containsAll(placeholders.keySet())) {
            throw new IllegalArgumentException(
                    "%s has placeholders for %s, but lacks only %s. For a field that has changed, register it with older"
                            .formatted(name, placeholders.keySet(), added));
        }
        return EventCodec.lacking(type(name, event), event, placeholders);
    }

    /** Returns every version of every event type, in a fixed order. */
    public static List<EventType> types() {
        return EVENTS.types();
    }

    /** Returns the types of request that the services send to each other. */
    public static List<RequestType<?, ?>> requests() {
        return REQUESTS;
    }

    /** Returns the JSON Schema (2020-12) of the request body. It refers to {@link #sharedSchema()}. */
    public static String questionSchema(RequestType<?, ?> request) {
        return resource("/schemas/" + request.name() + ".question.json");
    }

    /** Returns the JSON Schema (2020-12) of the reply body. It refers to {@link #sharedSchema()}. */
    public static String answerSchema(RequestType<?, ?> request) {
        return resource("/schemas/" + request.name() + ".answer.json");
    }

    /** Returns the wire names of the event types that contain no personal data. */
    public static Set<String> impersonal() {
        return types().stream()
                .filter(type -> !type.personal())
                .map(EventType::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the type with this wire name, or an empty result if it is unknown or an {@link ApprovalEvent}. */
    public static Optional<EventType> find(@Nullable String type) {
        return EVENTS.find(type);
    }

    /**
     * Parses and validates the JSON data of an event. Parsing is strict: values are not coerced, and duplicate keys,
     * trailing content and nesting deeper than 32 levels are rejected. Unknown properties are ignored, and an unknown
     * enum value becomes {@code UNRECOGNIZED}, because a version may gain both. An older version is upcast to the
     * newest record, with placeholder values for the fields that it lacks.
     *
     * @throws UnknownEventTypeException if the type or its version is unknown; a consumer dead-letters the message
     * @throws InvalidEventException if the data is not valid JSON or fails validation; a consumer dead-letters the
     *     message
     */
    public static Event read(@Nullable String type, byte[] json) {
        return EVENTS.read(type, json);
    }

    /** Returns the JSON Schema with the shared definitions. Its {@code $id} is {@code urn:warren:schema:common}. */
    public static String sharedSchema() {
        return resource("/schemas/common.json");
    }

    static String resource(String name) {
        try (InputStream resource = Catalogue.class.getResourceAsStream(name)) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(name + " cannot be read from the class path", unreadable);
        }
    }
}
