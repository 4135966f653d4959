package dev.warren.extras.streams;

import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Request;

/**
 * Defines a stream by its name and the types of its parts. The caller and the service use the same definition.
 *
 * @param name the name of the request that opens the stream, for example {@code stock.counts.v1}
 * @param question the type of the parts that the caller sends
 * @param answer the type of the parts that the service sends
 * @since 0.1.0
 */
public record StreamType<Q, A>(String name, Class<Q> question, Class<A> answer) {

    /** Returns the request that opens this stream. A service handles it with {@link Streams#handler}. */
    public Request<End, End> request() {
        return new Request<>(name, End.class, End.class);
    }

    /**
     * The address at which one side of a stream receives parts. The two sides exchange these when the stream opens.
     *
     * @param queue the routing key of this side's queue on the reply exchange; starts with {@code replies.}
     * @param id the correlation ID of every message sent to this side
     * @param credit how many parts the other side may send before it must wait for more credit, 0 to 1,000
     * @param accept the content type of the parts: {@code application/json} or {@code application/cbor}
     */
    public record End(String queue, String id, int credit, String accept) {

        public End {
            if (queue == null
                    || !queue.matches("replies\\.[!-~]{1,240}")
                    || id == null
                    || !id.matches("[0-9a-zA-Z-]{1,64}")) {
                throw new IllegalArgumentException(
                        "queue must start with \"replies.\", and id must be 1 to 64 letters, digits and hyphens");
            }
            if (credit < 0 || credit > 1_000) {
                throw new IllegalArgumentException("credit must be 0..1000 but was " + credit);
            }
            if (!Format.JSON.mediaType().equals(accept)
                    && !Format.CBOR.mediaType().equals(accept)) {
                throw new IllegalArgumentException("accept must be application/json or application/cbor");
            }
        }

        Format format() {
            return Format.of(accept).orElseThrow();
        }
    }
}
