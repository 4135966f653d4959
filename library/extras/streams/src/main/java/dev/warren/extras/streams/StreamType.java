package dev.warren.extras.streams;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Request;
import org.apiguardian.api.API;

/**
 * A kind of stream, as both sides know it.
 *
 * @param name as that of a request, for example {@code stock.counts.v1}
 * @param question a part from the caller
 * @param answer a part from the service
 */
@API(status = STABLE)
public record StreamType<Q, A>(String name, Class<Q> question, Class<A> answer) {

    /** The request that opens it. */
    public Request<End, End> request() {
        return new Request<>(name, End.class, End.class);
    }

    /**
     * Where one side takes its parts.
     *
     * @param queue its routing key at the exchange for replies
     * @param id the correlation id of all that is sent to it
     * @param credit how many parts it takes before it has granted more
     * @param accept the content type in which it wants them
     */
    public record End(String queue, String id, int credit, String accept) {

        public End {
            if (queue == null
                    || !queue.matches("replies\\.[!-~]{1,240}")
                    || id == null
                    || !id.matches("[0-9a-zA-Z-]{1,64}")) {
                throw new IllegalArgumentException(
                        "queue must begin with replies., and id be 1 to 64 letters, digits and hyphens");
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
