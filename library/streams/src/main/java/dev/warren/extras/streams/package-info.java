/**
 * Streaming request/reply with back pressure, in which both sides send a sequence of parts.
 *
 * <h2>Wire format</h2>
 *
 * <p>A stream starts with an ordinary request and reply, whose bodies have the fields {@code queue}, {@code id},
 * {@code credit} and {@code accept}. Each side then publishes to the exchange {@code replies}, with the other side's
 * {@code queue} as the routing key and its {@code id} as the correlation ID. Parts can arrive before the first reply. A
 * crash shows at the other side's next send, or at its timeout. The property {@code type} is one of these:
 *
 * <ul>
 *   <li>{@code PART} has JSON or CBOR, whichever the receiver accepts, and uses one credit.
 *   <li>{@code END} follows the last part. In both, the header {@code count} is the number of parts dropped before it.
 *   <li>{@code CREDIT} allows {@code count} more parts.
 *   <li>{@code PROBLEM} has problem details, and {@code CANCEL} has no body.
 * </ul>
 */
@NullMarked
package dev.warren.extras.streams;

import org.jspecify.annotations.NullMarked;
