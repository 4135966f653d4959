package dev.warren.local.stripe;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A test payment method, whose ID selects its behavior. See {@link StripeBooks}. */
record FakeMethod(String id) {
    static final String DEBIT = "pm_sepa_debit_";

    private static final Pattern KNOWN = Pattern.compile(
            "pm_sepa_debit(_[0-9a-f_]{36})?|pm_(link|ideal|multibanco|boleto)|pm_card_(visa|chargeDeclined(InsufficientFunds|StolenCard)?"
                    + "|threeDSecure2Required|pendingRefund|refundFail|createDispute(Inquiry)?|savedElsewhere|declined|flaky|lost_reply|slow)");
    private static final Pattern TOKEN = Pattern.compile("ctoken_(.+)_[A-Za-z0-9]+");
    private static final Map<String, String> DECLINE_CODES = Map.of(
            "pm_card_declined", "generic_decline",
            "pm_card_chargeDeclined", "generic_decline",
            "pm_card_chargeDeclinedInsufficientFunds", "insufficient_funds",
            "pm_card_chargeDeclinedStolenCard", "stolen_card");

    static @Nullable FakeMethod find(String id) {
        return KNOWN.matcher(id).matches() ? new FakeMethod(id) : null;
    }

    /** The method in a ConfirmationToken: {@code ctoken_card_visa_1} holds {@code pm_card_visa}. */
    static @Nullable FakeMethod inToken(String token) {
        var parts = TOKEN.matcher(token);
        return parts.matches() ? find("pm_" + parts.group(1)) : null;
    }

    String type() {
        return id.startsWith("pm_card")
                ? "card"
                : id.startsWith("pm_sepa_debit") ? "sepa_debit" : id.substring("pm_".length());
    }

    boolean isSaved() {
        return id.contains("saved") || id.startsWith(DEBIT);
    }

    /** A saved method has its mandate from a SetupIntent, and any other needs the one in a ConfirmationToken. */
    boolean needsMandate() {
        return (type().equals("sepa_debit") || type().equals("link")) && !isSaved();
    }

    /** Null unless the method is declined. */
    @Nullable
    String declineCode() {
        return DECLINE_CODES.get(id);
    }

    /**
     * The {@code next_action} after a confirmation; null if the customer has nothing to do.
     *
     * @param usesSdk whether Stripe.js handles the action, as it does for a ConfirmationToken
     */
    @Nullable
    ObjectNode nextAction(String page, @Nullable String returnUrl, boolean usesSdk) {
        boolean authenticates = id.endsWith("threeDSecure2Required");
        var action = JsonNodeFactory.instance.objectNode();
        if (authenticates && usesSdk) {
            action.put("type", "use_stripe_sdk").putObject("use_stripe_sdk").put("type", "stripe_3ds2_fingerprint");
        } else if (authenticates || type().equals("ideal")) {
            action.put("type", "redirect_to_url")
                    .putObject("redirect_to_url")
                    .put("return_url", returnUrl)
                    .put("url", page);
        } else if (type().matches("multibanco|boleto")) {
            action.put("type", type() + "_display_details")
                    .putObject(type() + "_display_details")
                    .put("hosted_voucher_url", page);
        }
        return action.isEmpty() ? null : action;
    }

    ObjectNode toJson() {
        var method = JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("object", "payment_method")
                .put("type", type())
                .put("customer", isSaved() ? "cus_StandIn" : null)
                .putNull("metadata");
        if (id.startsWith(DEBIT)) {
            method.putObject("metadata")
                    .put("user_id", id.substring(DEBIT.length()).replace('_', '-'));
        }
        return method;
    }
}
