package dev.warren.local.stripe;

import static dev.warren.local.stripe.StripeObjects.text;
import static dev.warren.local.stripe.StripeObjects.withMetadata;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests that create, update, confirm and cancel PaymentIntents. For one thread at a time. */
final class FakeIntents {
    private static final Map<String, Long> LEAST = Map.of("eur", 50L, "usd", 50L, "gbp", 30L, "jpy", 50L);
    private static final long MOST = 99_999_999;

    private final StripeObjects objects;
    private final String site;
    private final Consumer<ObjectNode> onPaid;
    private final Set<String> usedTokens = new HashSet<>();

    FakeIntents(StripeObjects objects, String site, Consumer<ObjectNode> onPaid) {
        this.objects = objects;
        this.site = site;
        this.onPaid = onPaid;
    }

    Reply create(Map<String, String> form) {
        long amount = Long.parseLong(form.getOrDefault("amount", "0"));
        if (amount < LEAST.getOrDefault(form.getOrDefault("currency", ""), 1L)) {
            return Reply.invalid("amount_too_small");
        }
        if (amount > MOST) {
            return Reply.invalid("amount_too_large");
        }
        var intent = objects.made("pi", "payment_intent").put("amount", amount).put("currency", form.get("currency"));
        intent.put("amount_received", 0);
        intent.put("client_secret", text(intent, "id") + "_secret_StandIn").put("status", "requires_payment_method");
        return update(intent, form, "payment_intent.created");
    }

    /** @param action the last segment of the path */
    Reply change(ObjectNode intent, String action, Map<String, String> form, boolean declines) {
        boolean setsOnlyMetadata = action.equals(text(intent, "id"))
                && form.keySet().stream().allMatch(name -> name.startsWith("metadata["));
        if (!text(intent, "status").startsWith("requires_") && !setsOnlyMetadata) {
            return unexpectedState(intent);
        }
        return switch (action) {
            case "confirm" -> confirm(intent, form, declines);
            case "cancel" -> objects.enter(intent.putNull("next_action"), "canceled", "payment_intent.canceled");
            default -> update(intent, form, "payment_intent.updated");
        };
    }

    private Reply update(ObjectNode intent, Map<String, String> form, String event) {
        String id = form.get("payment_method");
        if (id == null) {
            return objects.enter(withMetadata(intent, form), text(intent, "status"), event);
        }
        FakeMethod method = FakeMethod.find(id);
        Reply refusal = method == null ? Reply.invalid("resource_missing") : refusal(method, form);
        return refusal != null
                ? refusal
                : objects.enter(attach(withMetadata(intent, form), id), "requires_confirmation", event);
    }

    /** Without {@code payment_method_types}, the types are automatic, and this account has enabled all of them. */
    private static @Nullable Reply refusal(FakeMethod method, Map<String, String> form) {
        if (method.isSaved() && !form.containsKey("customer")) {
            return Reply.invalid("parameter_missing");
        }
        boolean isListed =
                form.containsValue(method.type()) && (!method.type().equals("link") || form.containsValue("card"));
        return form.containsKey("payment_method_types[0]") && !isListed
                ? Reply.invalid("payment_intent_incompatible_payment_method")
                : null;
    }

    private static ObjectNode attach(ObjectNode intent, String method) {
        return intent.put("payment_method", method).putNull("next_action").putNull("last_payment_error");
    }

    private Reply confirm(ObjectNode intent, Map<String, String> form, boolean declines) {
        String token = form.get("confirmation_token");
        if (token == null) {
            if (!text(intent, "status").equals("requires_confirmation")) {
                return unexpectedState(intent);
            }
            var method = new FakeMethod(text(intent, "payment_method"));
            return method.needsMandate()
                    ? Reply.invalid("payment_intent_mandate_invalid")
                    : charge(intent, method, form, declines);
        }
        FakeMethod method = FakeMethod.inToken(token);
        if (method == null) {
            return Reply.invalid("resource_missing");
        }
        Reply refusal = refusal(method, form);
        if (refusal != null) {
            return refusal;
        }
        return usedTokens.add(token)
                ? charge(attach(intent, method.id()), method, form, declines)
                : unexpectedState(intent);
    }

    private Reply charge(ObjectNode intent, FakeMethod method, Map<String, String> form, boolean declines) {
        String declineCode = declines ? "generic_decline" : method.declineCode();
        if (declineCode != null) {
            fail(intent, "card_declined", declineCode);
            return Reply.error(402, "card_error", "card_declined", intent);
        }
        String page = "%s/?id=%s&payment_intent_client_secret=%s"
                .formatted(site, text(intent, "id"), text(intent, "client_secret"));
        ObjectNode action = method.nextAction(page, form.get("return_url"), form.containsKey("confirmation_token"));
        if (action != null) {
            intent.set("next_action", action);
            return objects.enter(intent, "requires_action", "payment_intent.requires_action");
        }
        return method.type().equals("sepa_debit")
                ? objects.enter(intent, "processing", "payment_intent.processing")
                : succeed(intent);
    }

    /** Ends the wait for the customer or the bank. */
    void decide(ObjectNode intent, boolean succeeds) {
        if (succeeds) {
            succeed(intent);
        } else {
            fail(
                    intent,
                    text(intent, "status").equals("processing")
                            ? "payment_intent_payment_attempt_failed"
                            : "payment_intent_authentication_failure",
                    null);
        }
    }

    private Reply succeed(ObjectNode intent) {
        intent.put("amount_received", intent.path("amount").asLong());
        Reply paid = objects.enter(intent.putNull("next_action"), "succeeded", "payment_intent.succeeded");
        onPaid.accept(intent);
        return paid;
    }

    private void fail(ObjectNode intent, String code, @Nullable String declineCode) {
        intent.putNull("next_action")
                .putNull("payment_method")
                .putObject("last_payment_error")
                .put("code", code)
                .put("decline_code", declineCode);
        objects.enter(intent, "requires_payment_method", "payment_intent.payment_failed");
    }

    private static Reply unexpectedState(ObjectNode intent) {
        return Reply.error(400, "invalid_request_error", "payment_intent_unexpected_state", intent);
    }
}
