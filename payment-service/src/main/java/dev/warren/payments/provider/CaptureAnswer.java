package dev.warren.payments.provider;

import dev.warren.events.PaymentStep;
import org.jspecify.annotations.Nullable;

/** How a charge stands, for certain. */
public sealed interface CaptureAnswer {

    /**
     * This call has moved no money: ask again with the reference, once that is stored.
     *
     * @param isReplayed whether an earlier call created the payment, which may have been paid and refunded since
     */
    record Opened(String reference, boolean isReplayed) implements CaptureAnswer {

        public Opened(String reference) {
            this(reference, false);
        }
    }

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

    /**
     * The money was taken.
     *
     * @param reference what the provider calls the capture
     * @param method the provider's ID of the method that paid; null if the provider does not report it
     */
    record Taken(String reference, @Nullable String method) implements CaptureAnswer {

        public Taken(String reference) {
            this(reference, null);
        }
    }

    /**
     * The money was taken earlier, and this service had lost its record.
     *
     * @param returns what has gone back since
     * @param onlyIfCancelled whether the payment needs an operator unless its order is cancelled
     */
    record Adopted(String reference, Returns returns, boolean onlyIfCancelled) implements CaptureAnswer {}

    /**
     * An operator must decide, because the customer could be charged twice or has got money back.
     *
     * @param reference the order's own payment, if that is what is held; otherwise null
     */
    record Held(Hold reason, @Nullable String reference) implements CaptureAnswer {

        public Held(Hold reason) {
            this(reason, null);
        }
    }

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
