package dev.warren.orders.page;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import java.net.URL;
import org.jspecify.annotations.Nullable;

/**
 * The links that the live page shows to operators, under {@code orders.links}. {@code ./warren up} sets them.
 *
 * @param broker The URL of RabbitMQ's management UI.
 * @param mailbox The URL of the test mailbox.
 */
@Introspected
@ConfigurationProperties("orders.links")
record Links(@Nullable URL broker, @Nullable URL mailbox) {}
