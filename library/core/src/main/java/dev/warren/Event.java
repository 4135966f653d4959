package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class as an event and sets the name under which it is published and consumed. Messages carry this name instead
 * of the class name, so the class can be renamed and each service can declare its own copy. Any class that the JSON
 * mapper can write and read will do. For a class that you cannot annotate, use {@link WarrenBuilder#event}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Event {

    /** The event's name, in the form {@code <prefix>.<what-happened>.v<major>}, such as {@code order.placed.v1}. */
    String value();

    /**
     * The property that holds the event's <em>subject</em>: the entity that the event is about, such as the id of an
     * order. The default is the first record component or the first field. If an order, an erasure or a saga depends
     * on the subject, it must be set when that field is named like {@code eventId} or {@code tenant}.
     */
    String subject() default "";

    /**
     * Whether the CloudEvents {@code subject} attribute is the subject's own text. By default, a subject that is not a
     * UUID is sent as a UUID that is derived from its text.
     */
    boolean plainSubject() default false;

    /**
     * Whether the journal, a RabbitMQ stream, keeps these events and their bodies. It keeps at most a week and at most
     * 5 GB of events, whichever limit is reached first. Turn it off for personal data. Such an event cannot be
     * replayed, and it waits in the outbox until a consumer's queue is bound.
     *
     * <p>Turning it off removes the type's binding to the journal at the next start, if the service may do that, and
     * otherwise an administrator must. Earlier events stay until they expire.
     */
    boolean journal() default true;

    /**
     * Whether ordered events with the same subject are handled in the order in which they were committed. While one of
     * them is being retried or is a parked dead letter, the later ones are {@linkplain HeldEvents held back}. Set this
     * on both the publisher's record and the consumer's: an event that only the consumer orders becomes a dead letter.
     * By default, events can arrive in any order.
     *
     * <p>Give the subject the same Java type in all ordered classes of a publisher. The start is refused if two of
     * them could have one id in types that make it two subjects, such as {@code UUID} and {@code String}.
     *
     * <p>Events from before the consumer's first start with this option are accepted without an order, and so is a
     * redrive of such a dead letter. The broker must be available at that start. Handlers must use the isolation level
     * read committed. Delayed, recurring and aliased events are never ordered.
     *
     * <p>Transactions that publish about the same subject wait for each other, and each event needs two more SQL
     * statements. With several instances, each held event takes its own round trip through the broker, so a subject
     * whose events come faster than that does not catch up.
     *
     * <p>A publisher forgets a subject after 90 days without an event, so resolve dead letters before then. Do not sort
     * by the header {@code cloudEvents:sequence} instead: outside sagas and deciders it holds a time, and does not show
     * the commit order.
     */
    boolean ordered() default false;

    /**
     * The URI of a JSON Schema that you maintain. It is sent as the CloudEvents {@code dataschema} attribute, and the
     * AsyncAPI document refers to it. Message bodies are not validated against it.
     */
    String schema() default "";

    /**
     * Other publishers' names for this event, such as {@code com.example.OrderPlaced}. A CloudEvent matches by its type.
     * A plain JSON message with a {@code message_id} matches by its {@code __TypeId__} header, its {@code type} property,
     * its MassTransit {@code messageType} or its routing key.
     *
     * <p>Bind the queue {@code SERVICE.events} to the other publisher's exchange. Warren never publishes under an
     * alias. A CloudEvent, in binary or structured mode, is handled once for each combination of {@code source} and
     * {@code id}. Its data must be JSON in UTF-8.
     */
    String[] aliases() default {};
}
