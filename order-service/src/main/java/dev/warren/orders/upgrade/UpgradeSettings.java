package dev.warren.orders.upgrade;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;

/**
 * What an operator confirms for an upgrade, under {@code orders}.
 *
 * @param chargesHaveRates confirms that your backend now sends a {@code taxRate} with each shipping or fee charge. Set
 *     it if the upgrade from format 16 asks for it. It has no effect afterwards
 */
@ConfigurationProperties("orders")
public record UpgradeSettings(
        @Bindable(defaultValue = "false") boolean chargesHaveRates) {}
