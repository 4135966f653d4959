package dev.warren.payments.provider;

import dev.warren.events.PaymentStep;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The customer's complaint to their bank.
 *
 * @param until when the shop may answer it, at the provider
 * @param outcome null while it is open
 */
@Introspected
public record Dispute(String reference, Money amount, Instant until, PaymentStep.@Nullable Outcome outcome) {}
