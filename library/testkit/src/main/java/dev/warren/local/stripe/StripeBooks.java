package dev.warren.local.stripe;

import static dev.warren.local.stripe.StripeObjects.text;
import static org.apiguardian.api.API.Status.INTERNAL;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Intents, refunds, disputes and their events. How a payment goes depends on its method:
 *
 * <ul>
 *   <li>{@code pm_card_visa} succeeds, and {@code pm_card_chargeDeclined} is declined
 *   <li>{@code pm_card_threeDSecure2Required} waits for the customer, and a {@link #debit} for the bank; {@code pm_sepa_debit} lacks its mandate
 *   <li>{@code pm_card_pendingRefund} has refunds that wait for the bank, and the first refund of {@code pm_card_refundFail} fails once it has succeeded
 *   <li>{@code pm_card_createDispute} is disputed at once
 *   <li>{@code pm_card_savedElsewhere} is saved for a customer of whom nothing is known
 * </ul>
 *
 * Whatever waits goes on by {@link #decide}. Thread-safe.
 */
@API(status = INTERNAL)
public final class StripeBooks {
    private static final String DEBIT = "pm_sepa_debit_";
    private static final Pattern METHOD = Pattern.compile(
            "pm_sepa_debit(_[0-9a-f_]{36})?|pm_card_(visa|chargeDeclined|threeDSecure2Required|pendingRefund|refundFail|createDispute|savedElsewhere|declined|flaky|lost_reply|slow)");
    private static final Map<String, Long> LEAST = Map.of("eur", 50L, "usd", 50L, "gbp", 30L, "jpy", 50L);

    private final InstantSource clock;
    private final String site;
    private final StripeObjects objects;

    /**
     * Money that has moved, or finally has not.
     *
     * @param kind CAPTURE, DECLINE or REFUND, which a lost dispute is as well
     */
    public record Line(
            String kind, UUID order, String reference, long amount, String currency, String intent, long atMillis) {}

    /**
     * @param site where customers authenticate
     * @param listener is told every event
     */
    public StripeBooks(InstantSource clock, String site, Consumer<JsonNode> listener) {
        this.clock = clock;
        this.site = site;
        this.objects = new StripeObjects(clock, listener);
    }

    /** The bank account that a user has saved, with its mandate. */
    public static String debit(Object userId) {
        return DEBIT + userId.toString().replace('-', '_');
    }

    /** @param path what follows {@code /v1/} */
    synchronized Reply read(List<String> path, Map<String, String> query) {
        if (path.size() == 1) {
            return objects.list(path.getFirst().replaceFirst("s$", ""), query);
        }
        String id = path.get(1);
        if (METHOD.matcher(id).matches()) {
            var method = JsonNodeFactory.instance
                    .objectNode()
                    .put("id", id)
                    .put("object", "payment_method")
                    .put("type", typeOf(id))
                    .put("customer", id.contains("saved") || id.startsWith(DEBIT) ? "cus_StandIn" : null);
            method.putObject("metadata")
                    .put(
                            "user_id",
                            id.startsWith(DEBIT) ? id.substring(DEBIT.length()).replace('_', '-') : null);
            return Reply.ok(method);
        }
        return objects.has(id) ? Reply.ok(objects.get(id)) : Reply.invalid("resource_missing");
    }

    synchronized Reply write(List<String> path, Map<String, String> form, boolean declines) {
        if (path.equals(List.of("payment_intents"))) {
            return create(form);
        }
        ObjectNode intent = objects.find(path.size() == 1 ? form.get("payment_intent") : path.get(1));
        if (intent == null) {
            return Reply.invalid("resource_missing");
        }
        if (path.equals(List.of("refunds"))) {
            return refund(intent, form);
        }
        if (!text(intent, "status")
                .startsWith(path.getLast().equals("confirm") ? "requires_confirmation" : "requires_")) {
            return Reply.error(400, "invalid_request_error", "payment_intent_unexpected_state", intent);
        }
        return switch (path.getLast()) {
            case "confirm" -> confirm(intent, form, declines);
            case "cancel" -> objects.enter(intent.putNull("next_action"), "canceled", "payment_intent.canceled");
            default -> choose(intent, form, "payment_intent.updated");
        };
    }

    private Reply create(Map<String, String> form) {
        long amount = Long.parseLong(form.getOrDefault("amount", "0"));
        if (amount < LEAST.getOrDefault(form.getOrDefault("currency", ""), 1L)) {
            return Reply.invalid("amount_too_small");
        }
        var intent = objects.made("pi", "payment_intent").put("amount", amount).put("currency", form.get("currency"));
        return choose(
                intent.put("client_secret", text(intent, "id") + "_secret_StandIn"), form, "payment_intent.created");
    }

    private Reply choose(ObjectNode intent, Map<String, String> form, String event) {
        String method = form.getOrDefault("payment_method", "");
        if (!METHOD.matcher(method).matches()) {
            return Reply.invalid("resource_missing");
        }
        if (method.startsWith(DEBIT) && !form.containsKey("customer")) {
            return Reply.invalid("parameter_missing");
        }
        if (!typeOf(method).equals(form.get("payment_method_types[0]"))) {
            return Reply.invalid("payment_intent_incompatible_payment_method");
        }
        return objects.enter(withMetadata(intent, form).put("payment_method", method), "requires_confirmation", event);
    }

    private Reply confirm(ObjectNode intent, Map<String, String> form, boolean declines) {
        switch (declines ? "pm_card_declined" : text(intent, "payment_method")) {
            case "pm_card_chargeDeclined", "pm_card_declined" -> {
                pay(intent, false);
                return Reply.error(402, "card_error", "card_declined", intent);
            }
            case "pm_card_threeDSecure2Required" -> {
                intent.putObject("next_action")
                        .put("type", "redirect_to_url")
                        .putObject("redirect_to_url")
                        .put("return_url", form.get("return_url"))
                        .put(
                                "url",
                                "%s/?id=%s&payment_intent_client_secret=%s"
                                        .formatted(site, text(intent, "id"), text(intent, "client_secret")));
                return objects.enter(intent, "requires_action", "payment_intent.requires_action");
            }
            case "pm_sepa_debit" -> {
                return Reply.invalid("payment_intent_mandate_invalid");
            }
            default -> {
                return text(intent, "payment_method").startsWith(DEBIT)
                        ? objects.enter(intent, "processing", "payment_intent.processing")
                        : pay(intent, true);
            }
        }
    }

    private Reply pay(ObjectNode intent, boolean succeeds) {
        intent.putNull("next_action");
        if (!succeeds) {
            return objects.enter(
                    intent.putNull("payment_method"), "requires_payment_method", "payment_intent.payment_failed");
        }
        Reply paid = objects.enter(intent, "succeeded", "payment_intent.succeeded");
        if (text(intent, "payment_method").endsWith("createDispute")) {
            var dispute = about(
                    intent, objects.made("du", "dispute"), intent.path("amount").asLong());
            dispute.putObject("evidence_details")
                    .put("due_by", clock.instant().plus(Duration.ofDays(9)).getEpochSecond());
            objects.enter(dispute, "needs_response", "charge.dispute.created");
        }
        return paid;
    }

    private Reply refund(ObjectNode intent, Map<String, String> form) {
        long left = intent.path("amount").asLong()
                - returned(intent).mapToLong(it -> it.path("amount").asLong()).sum();
        long amount = Long.parseLong(form.getOrDefault("amount", Long.toString(left)));
        if (objects.of("dispute", intent).anyMatch(it -> !text(it, "status").equals("won"))) {
            return Reply.invalid("charge_disputed");
        }
        if (!text(intent, "status").equals("succeeded") || amount < 1 || amount > left) {
            return Reply.invalid(left == 0 ? "charge_already_refunded" : "amount_too_large");
        }
        String method = text(intent, "payment_method");
        var refund = about(intent, withMetadata(objects.made("re", "refund"), form), amount)
                .put(
                        "doomed",
                        method.endsWith("refundFail")
                                && objects.of("refund", intent).findAny().isEmpty());
        Reply pending = objects.enter(refund, "pending", "refund.created");
        if (!method.endsWith("pendingRefund")) {
            objects.enter(refund, "succeeded", "refund.updated");
        }
        return pending;
    }

    /** The intents, refunds and disputes that wait for a customer or a bank. */
    public synchronized List<JsonNode> undecided() {
        return objects.undecided().stream()
                .<JsonNode>map(id -> objects.get(id).deepCopy())
                .toList();
    }

    /** Customer or bank have their say, if it is still waited for. A refund that is to fail does so either way. */
    public synchronized void decide(String id, boolean succeeds) {
        if (!objects.undecided().contains(id)) {
            return;
        }
        ObjectNode it = objects.get(id);
        boolean arrives = succeeds && !it.path("doomed").asBoolean();
        switch (text(it, "object")) {
            case "refund" ->
                objects.enter(
                        it.put("doomed", false),
                        arrives ? "succeeded" : "failed",
                        arrives ? "refund.updated" : "refund.failed");
            case "dispute" -> objects.enter(it, succeeds ? "won" : "lost", "charge.dispute.closed");
            default -> pay(it, succeeds);
        }
    }

    /** The truth, for whoever checks the books. */
    public synchronized List<Line> lines() {
        var lines = new ArrayList<Line>();
        for (String id : objects.intents()) {
            ObjectNode intent = objects.get(id);
            if (text(intent, "status").equals("succeeded")) {
                lines.add(line("CAPTURE", 1, intent, intent));
                returned(intent).forEach(it -> lines.add(line("REFUND", -1, it, intent)));
            } else if (text(intent, "status").equals("canceled")) {
                lines.add(line("DECLINE", 0, intent, intent));
            }
        }
        return lines;
    }

    private static Line line(String kind, int sign, JsonNode it, JsonNode intent) {
        return new Line(
                kind,
                UUID.fromString(intent.at("/metadata/order_id").asText()),
                text(it, "id"),
                sign * it.path("amount").asLong(),
                text(it, "currency").toUpperCase(Locale.ROOT),
                text(intent, "id"),
                it.path("changed").asLong());
    }

    private Stream<ObjectNode> returned(JsonNode intent) {
        return Stream.concat(objects.of("refund", intent), objects.of("dispute", intent))
                .filter(it -> text(it, "status").matches("pending|succeeded|lost"));
    }

    synchronized String methodOf(String intent) {
        return objects.has(intent) ? text(objects.get(intent), "payment_method") : "";
    }

    private static ObjectNode about(JsonNode intent, ObjectNode it, long amount) {
        return it.put("payment_intent", text(intent, "id"))
                .put("amount", amount)
                .put("currency", text(intent, "currency"));
    }

    private static ObjectNode withMetadata(ObjectNode it, Map<String, String> form) {
        var metadata = it.withObjectProperty("metadata");
        form.forEach((name, value) -> {
            if (name.startsWith("metadata[")) {
                metadata.put(name.replaceAll("metadata\\[|]", ""), value);
            }
        });
        return it;
    }

    private static String typeOf(String method) {
        return method.startsWith("pm_card") ? "card" : "sepa_debit";
    }

    /** Goes on from an event of an earlier run. */
    synchronized void remember(ObjectNode event) {
        objects.remember(event);
    }
}
