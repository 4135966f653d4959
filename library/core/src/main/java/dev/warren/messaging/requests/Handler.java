package dev.warren.messaging.requests;

/**
 * Handles one type of request. It is called on virtual threads, up to {@code messaging.requests.concurrency} (default
 * 4) at a time, so it must be thread-safe. If an instance crashes before it replies, the request can be delivered
 * again, so the handler should only read data.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Handler<Q, A> {

    /**
     * Returns the reply to a request. It may block, and must not return null.
     *
     * @throws RequestException to send an error reply; the caller receives its reason and detail unchanged if the
     *     reason is {@code NOT_FOUND}, {@code BAD_REQUEST}, {@code UNSUPPORTED_CONTENT_TYPE} or {@code FAILED}
     * @throws Exception for any other failure; it is logged, and the caller receives {@code FAILED} without the cause
     */
    A answer(Q question) throws Exception;
}
