/**
 * Converts message bodies between JSON and other encodings, such as CBOR and Protobuf.
 *
 * <p>The setting {@code messaging.encoding} selects how a service encodes its events. A queue can hold several
 * encodings, so change it only when all consumers can read the new one. Otherwise the events become dead letters.
 * Heartbeats and error replies are always JSON.
 *
 * <p>The journal, retries and redrives keep an event's original bytes. A dead letter is shown and corrected as JSON,
 * unless it exceeds 64 KiB or cannot be decoded, and it keeps its content type until it is corrected. It is stored as
 * JSON if its encoding hides a UUID from an erasure, as a CBOR string in chunks can.
 *
 * <p>To add an encoding, implement {@link dev.warren.messaging.encoding.Encoding}, and name the class in
 * {@code META-INF/services/dev.warren.messaging.encoding.Encoding}. The publisher and all its consumers need both on
 * their class path. The name in its media type must not begin with {@code x-}, because that prefix is ignored.
 */
@NullMarked
package dev.warren.messaging.encoding;

import org.jspecify.annotations.NullMarked;
