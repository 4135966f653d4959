package dev.warren.payments.provider;

import dev.warren.events.PaymentStep;
import org.jspecify.annotations.Nullable;

/** How a charge stands, for certain. */
public sealed interface CaptureAnswer {

    /** No money has moved: ask again with the reference, once that is stored. */
    record Opened(String reference) implements CaptureAnswer {}

    /**
     * Neither taken nor over.
     *
     * @param reason why the attempt's method failed; null if it has not
     */
    record Waiting(Stage stage, @Nullable DeclineReason reason) implements CaptureAnswer {

        public Waiting(Stage stage) {
            this(stage, null);
        }
    }

    /** @param reference what the provider calls the capture */
    record Taken(String reference) implements CaptureAnswer {}

    /** Nothing was taken, and nothing will be. */
    record Refused() implements CaptureAnswer {}

    /** Whom an attempt waits for. It only goes forward, so an answer with an earlier stage is an old one. */
    enum Stage {
        PROVIDER,
        AUTHENTICATION,
        /** The customer pays a voucher, makes a transfer or verifies a bank account, which takes days. */
        INSTRUCTIONS,
        BANK,
        ANOTHER_METHOD;

        /** What the customer has to do; null if it is not up to them. */
        public PaymentStep.@Nullable Action action() {
            return switch (this) {
                case AUTHENTICATION, INSTRUCTIONS -> PaymentStep.Action.AUTHENTICATE;
                case ANOTHER_METHOD -> PaymentStep.Action.CHOOSE_ANOTHER_METHOD;
                case PROVIDER, BANK -> null;
            };
        }
    }
}
