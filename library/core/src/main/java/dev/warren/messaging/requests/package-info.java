/**
 * Request/reply between services over RabbitMQ, for queries that may fail or time out; use events for work that must
 * not be lost.
 *
 * <h2>Wire format</h2>
 *
 * <p>A caller publishes to the exchange {@code requests}, with the request's name as the routing key and as
 * {@code type}, and sets {@code reply_to} and {@code correlation_id}. The reply is published to the exchange
 * {@code replies}, with {@code reply_to} as its routing key. A service may handle several versions of a request.
 *
 * <ul>
 *   <li>The header {@code time-allowed-ms} is required, and counts from the delivery. The property {@code expiration}
 *       removes an expired request from the queue.
 *   <li>The property {@code content_type} names the request's encoding, and the header {@code accept} that of the
 *       reply. The header {@code traceparent} continues a trace.
 *   <li>The reply's header {@code status} is {@code OK}, {@code NOT_FOUND}, {@code BAD_REQUEST},
 *       {@code UNSUPPORTED_CONTENT_TYPE} or {@code FAILED}. The body of an error has RFC 9457 problem details.
 * </ul>
 */
@NullMarked
package dev.warren.messaging.requests;

import org.jspecify.annotations.NullMarked;
