package dev.warren.system.check;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One request of a client, and its outcome. Immutable.
 *
 * @param number from 1, in the order of sending
 * @param client the sender; the calls of one client do not overlap
 */
public record Call(long number, String client, Instant askedAt, Request request, Outcome outcome) {

    /** The request that was sent. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "invoke")
    @JsonSubTypes({
        @Type(value = Place.class, name = "place"),
        @Type(value = Cancel.class, name = "cancel"),
        @Type(value = CancelOwn.class, name = "cancel-own"),
        @Type(value = Fulfill.class, name = "fulfill"),
        @Type(value = Ship.class, name = "ship"),
        @Type(value = Return.class, name = "return"),
        @Type(value = Correct.class, name = "correct"),
        @Type(value = Look.class, name = "look"),
        @Type(value = Resend.class, name = "resend")
    })
    public sealed interface Request {}

    /** {@code POST /orders}; @param key the Idempotency-Key, or null */
    public record Place(UUID userId, @Nullable String key, Amount total) implements Request {}

    /** {@code POST /orders/{id}/cancel}, by staff or in an unsecured shop. */
    public record Cancel(UUID orderId) implements Request {}

    /** {@code POST /orders/{id}/cancel}, with the customer's token. */
    public record CancelOwn(UUID orderId) implements Request {}

    /** A request that lets goods leave. */
    public sealed interface Shipping extends Request {
        UUID orderId();
    }

    /** {@code POST /orders/{id}/fulfill} without a body. */
    public record Fulfill(UUID orderId) implements Shipping {}

    /** {@code POST /orders/{id}/fulfill} with a shipment. */
    public record Ship(UUID orderId, String key) implements Shipping {}

    /**
     * {@code POST /orders/{id}/returns}.
     *
     * @param namesRefund whether the request has {@code refund}, which can be less than the units' worth
     */
    public record Return(UUID orderId, String key, boolean namesRefund) implements Request {}

    /** {@code PUT /orders/{id}/address} or {@code PUT /orders/{id}/shipments/{number}}. */
    public record Correct(UUID orderId) implements Request {}

    /** {@code GET /orders/{id}}. */
    public record Look(UUID orderId) implements Request {}

    /** {@code POST /orders/{id}/resend}, by an operator. No other request makes an order repeat an event. */
    public record Resend(UUID orderId) implements Request {}

    /** What the client knows afterwards. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "result")
    @JsonSubTypes({
        @Type(value = Ok.class, name = "ok"),
        @Type(value = Fail.class, name = "fail"),
        @Type(value = Unknown.class, name = "unknown")
    })
    public sealed interface Outcome {}

    /** The order as the response showed it. */
    public record Ok(Instant at, UUID orderId, String status, boolean settled) implements Outcome {}

    /** The request was refused, and had no effect. */
    public record Fail(Instant at, int status) implements Outcome {}

    /** A timeout, a reset or a 5xx response. The request may have taken effect. */
    public record Unknown(String why) implements Outcome {}
}
