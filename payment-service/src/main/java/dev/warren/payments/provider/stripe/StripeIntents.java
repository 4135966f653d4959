package dev.warren.payments.provider.stripe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeError;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.DeclineReason;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentRecords.Progress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates the state of a PaymentIntent into the terms of the payment table. */
final class StripeIntents {
    private static final JsonMapper JSON = new JsonMapper();

    /** The fields in which the kinds of {@code next_action} hold a page for the customer, the most general first. */
    private static final List<String> URL_FIELDS =
            List.of("url", "hosted_instructions_url", "hosted_voucher_url", "hosted_verification_url", "native_url");

    private static final Set<String> ACTIONS_THAT_TAKE_DAYS = Set.of(
            "boleto_display_details",
            "konbini_display_details",
            "multibanco_display_details",
            "oxxo_display_details",
            "display_bank_transfer_instructions",
            "verify_with_microdeposits");

    private StripeIntents() {}

    static boolean takesMethod(PaymentIntent intent) {
        return Set.of("requires_payment_method", "requires_confirmation", "requires_action")
                .contains(intent.getStatus());
    }

    static Progress progress(PaymentIntent intent) {
        return switch (intent.getStatus()) {
            case "succeeded" -> Progress.PAID;
            case "requires_payment_method" -> intent.getLastPaymentError() == null ? Progress.UNUSED : Progress.UNPAID;
            case "requires_confirmation", "canceled" -> Progress.UNPAID;
            default -> Progress.PENDING;
        };
    }

    /** Of an intent that was confirmed, or that Stripe refuses to confirm. */
    static CaptureAnswer standing(PaymentIntent intent) {
        return switch (intent.getStatus()) {
            case "succeeded" -> new Taken(intent.getId(), intent.getPaymentMethod());
            case "requires_action" -> new Waiting(takesDays(intent) ? Stage.INSTRUCTIONS : Stage.AUTHENTICATION);
            case "processing" -> new Waiting(Stage.BANK);
            case "requires_payment_method", "requires_confirmation" ->
                new Waiting(Stage.ANOTHER_METHOD, reason(intent.getLastPaymentError()));
            case "canceled" -> new Refused();
            default ->
                throw new OutcomeUnknownException(
                        "PaymentIntent %s has the unexpected status %s".formatted(intent.getId(), intent.getStatus()));
        };
    }

    /** The authentication of an earlier method remains open, and the customer can still complete it. */
    static CaptureAnswer afterUnusableMethod(PaymentIntent intent) {
        CaptureAnswer answer = standing(intent);
        return answer instanceof Waiting it && it.stage() != Stage.BANK
                ? new Waiting(it.stage(), DeclineReason.METHOD_UNUSABLE)
                : answer;
    }

    private static boolean takesDays(PaymentIntent intent) {
        return intent.getNextAction() != null
                && ACTIONS_THAT_TAKE_DAYS.contains(
                        Objects.toString(intent.getNextAction().getType(), ""));
    }

    /** Only listed codes are passed on, because Stripe asks shops not to reveal others such as {@code stolen_card}. */
    private static DeclineReason reason(@Nullable StripeError error) {
        if (error == null) {
            return DeclineReason.DECLINED;
        }
        return switch (Objects.toString(error.getDeclineCode(), Objects.toString(error.getCode(), ""))) {
            case "insufficient_funds", "card_velocity_exceeded", "withdrawal_count_limit_exceeded" ->
                DeclineReason.INSUFFICIENT_FUNDS;
            case "expired_card", "expired_payment_method" -> DeclineReason.EXPIRED_CARD;
            case "incorrect_cvc",
                    "invalid_cvc",
                    "incorrect_number",
                    "invalid_number",
                    "incorrect_zip",
                    "incorrect_postal_code",
                    "invalid_expiry_month",
                    "invalid_expiry_year" -> DeclineReason.INCORRECT_DETAILS;
            case "payment_intent_authentication_failure", "authentication_failure", "authentication_required" ->
                DeclineReason.AUTHENTICATION_FAILED;
            case "processing_error", "issuer_not_available", "reenter_transaction" -> DeclineReason.PROCESSING_ERROR;
            case "card_not_supported", "currency_not_supported" -> DeclineReason.METHOD_UNUSABLE;
            default -> DeclineReason.DECLINED;
        };
    }

    /** Reads the response as JSON, so that it also works for kinds of action that are newer than the library. */
    static Optional<NextAction> nextAction(PaymentIntent intent) {
        if (!intent.getStatus().equals("requires_action")) {
            return Optional.empty();
        }
        try {
            JsonNode action = JSON.readTree(intent.getLastResponse().body()).path("next_action");
            String type = action.path("type").textValue();
            // The contents of use_stripe_sdk are private to Stripe.js.
            JsonNode details = action.path(type == null || type.equals("use_stripe_sdk") ? "" : type);
            String url = URL_FIELDS.stream()
                    .map(details::path)
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::textValue)
                    .findFirst()
                    .orElse(null);
            return Optional.of(new NextAction(type, url, intent.getClientSecret()));
        } catch (JsonProcessingException e) {
            // Not the cause, which quotes the response and so the client secret.
            throw new OutcomeUnknownException("Stripe returned a PaymentIntent that is not valid JSON");
        }
    }
}
