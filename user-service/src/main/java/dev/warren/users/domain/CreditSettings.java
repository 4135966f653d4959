package dev.warren.users.domain;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;

/**
 * The use of credit, under {@code users}.
 *
 * @param creditLimits whether orders count against their user's credit limit. If false, a registered user can order
 *     any amount in any currency, and users can be registered without a limit
 */
@ConfigurationProperties("users")
public record CreditSettings(
        @Bindable(defaultValue = "true") boolean creditLimits) {}
