package dev.warren.users.domain;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;

/**
 * The use of credit, under {@code users}.
 *
 * @param creditLimits whether unpaid orders count against their user's credit limit. If false, every registered user
 *     can order any amount in any currency, like a user without a limit
 */
@ConfigurationProperties("users")
public record CreditSettings(
        @Bindable(defaultValue = "true") boolean creditLimits) {}
