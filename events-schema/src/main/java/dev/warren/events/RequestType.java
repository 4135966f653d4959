package dev.warren.events;

import java.net.URI;

/**
 * A type of request that one service sends to another, which must reply before a deadline.
 *
 * @param name the wire name, such as {@code user.lookup.v1}; also the routing key and the prefix of the schema files
 * @param question the record of the request body
 * @param answer the record of the reply body
 * @since 0.1.0
 */
public record RequestType<Q, A>(String name, Class<Q> question, Class<A> answer) {

    /**
     * Returns the {@code $id} of the request's JSON Schema, such as {@code urn:warren:schema:user.lookup.v1.question}.
     */
    public URI questionSchema() {
        return URI.create("urn:warren:schema:" + name + ".question");
    }

    /** Returns the {@code $id} of the reply's JSON Schema, such as {@code urn:warren:schema:user.lookup.v1.answer}. */
    public URI answerSchema() {
        return URI.create("urn:warren:schema:" + name + ".answer");
    }
}
