package dev.warren;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * On a record: it is an event, called so wherever messages go. The record may be renamed, the name stays. What happened is about the record's
 * first component, such as the id of an order.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@API(status = STABLE)
public @interface Event {

    /** {@code <noun>.<what-happened>.v<major>}, such as {@code order.placed.v1}. */
    String value();

    /**
     * Whether it is handled after all ordered events that were committed before it about the same subject, and held back while one of those is
     * retried or is a dead letter. Both the publisher's record and the consumer's have to ask for it.
     */
    boolean ordered() default false;

    /** The URI of a JSON Schema that you keep yourself: the {@code dataschema} of its messages, and its payload in the AsyncAPI document. */
    String schema() default "";

    /** Types of CloudEvents from publishers without Warren that are consumed as this event, such as {@code com.example.OrderPlaced}. */
    String[] aliases() default {};
}
