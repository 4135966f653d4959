/**
 * Publishes and consumes events in the transactions of a Micronaut application.
 *
 * <p>Warren uses the primary data source and transaction manager, and of several brokers under {@code rabbitmq.servers}
 * the one named {@code default}. With JPA, it flushes the session after each call of a listener, so a constraint
 * violation counts against the event that caused it. The application's {@code @RabbitListener} methods start after
 * Warren and stop before it.
 *
 * <h2>JSON</h2>
 *
 * <p>By default, the application's {@code JsonMapper} converts the messages of existing queues and exchanges, and
 * Warren's mapper all others. If Serde and Jackson encode a field of the former differently, the start fails until you
 * set {@code warren.json}: {@code default} if the other programs use Jackson, or {@code application-for-existing} if
 * they use Serde. A mapper that a customizer sets replaces both mappers.
 *
 * <p>A header marks the messages that the application's mapper has written, so you can set
 * {@code warren.json=application} while events are waiting. An instance with {@code default} reads Serde's messages
 * with Jackson, and one with a {@code Duration} then becomes a dead letter, so change consumers together with the
 * publisher. Warren's mapper always converts the data of sagas, and, with a warning, a class that is not
 * {@code @Serdeable}.
 */
@NullMarked
package dev.warren.micronaut;

import org.jspecify.annotations.NullMarked;
