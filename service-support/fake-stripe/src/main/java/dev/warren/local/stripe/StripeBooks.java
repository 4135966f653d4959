package dev.warren.local.stripe;

import static dev.warren.local.stripe.StripeObjects.text;
import static dev.warren.local.stripe.StripeObjects.withMetadata;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Intents, refunds, disputes and their events. How a payment goes depends on its method:
 *
 * <ul>
 *   <li>{@code pm_card_visa} succeeds, and {@code pm_card_chargeDeclined} is declined
 *   <li>{@code pm_card_threeDSecure2Required} waits for the customer, and a {@link #debit} for the bank; {@code pm_sepa_debit} lacks its mandate
 *   <li>{@code pm_card_pendingRefund} has refunds that wait for the bank, and the first refund of {@code pm_card_refundFail} fails once it has succeeded
 *   <li>{@code pm_card_createDispute} is disputed at once
 *   <li>{@code pm_card_createDisputeInquiry} gets an inquiry, which allows refunds
 *   <li>{@code pm_boleto} shows a voucher, and cannot be refunded
 *   <li>{@code pm_card_savedElsewhere} is saved for a customer of whom nothing is known
 *   <li>{@code pm_card_chargeDeclinedInsufficientFunds} and {@code pm_card_chargeDeclinedStolenCard} are declined with those codes
 *   <li>{@code pm_ideal} redirects the customer, {@code pm_multibanco} shows a voucher, and {@code pm_link} lacks its mandate
 *   <li>{@code ctoken_NAME_SUFFIX} is a ConfirmationToken for {@code pm_NAME}. It works once and carries a mandate
 *   <li>{@code pm_sepa_debit_USER}, with {@code _} for each hyphen of the user's ID, is that user's saved debit.
 *       {@code ctoken_sepa_debit_1} is an unsaved one
 *   <li>{@code pm_card_flaky} gets one 500 without a charge, and {@code pm_card_lost_reply} one with a charge.
 *       {@code pm_card_slow} drops the connection, and gets 409 until the request is processed. In a
 *       ConfirmationToken, these three simply succeed
 * </ul>
 *
 * Whatever waits goes on by {@link #decide}. Thread-safe.
 */
public final class StripeBooks {

    private final InstantSource clock;
    private final FakeIntents intents;
    private final StripeObjects objects;
    private final FakeSearch search;
    private boolean isBalanceLow;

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

        this.objects = new StripeObjects(clock, listener);
        this.intents = new FakeIntents(objects, site, this::disputeIfDue);
        this.search = new FakeSearch(objects, clock);
    }

    /** Sets how long a new or changed PaymentIntent stays unknown to a search. The default is one minute. */
    public synchronized void searchDelay(Duration delay) {
        search.delay(delay);
    }

    /** The bank account that a user has saved, with its mandate. */
    public static String debit(Object userId) {
        return FakeMethod.DEBIT + userId.toString().replace('-', '_');
    }

    /** @param path what follows {@code /v1/} */
    synchronized Reply read(List<String> path, Map<String, String> query) {
        if (path.size() == 1) {
            return new FakeLists(objects).list(path.getFirst().replaceFirst("s$", ""), query);
        }
        if (path.equals(List.of("payment_intents", "search"))) {
            return search.search(query);
        }
        String id = path.get(1);
        FakeMethod method = FakeMethod.find(id);
        if (method != null) {
            return Reply.ok(method.toJson());
        }
        return objects.has(id) ? Reply.ok(objects.get(id)) : Reply.invalid("resource_missing");
    }

    synchronized Reply write(List<String> path, Map<String, String> form, boolean declines) {
        if (path.equals(List.of("payment_intents"))) {
            return intents.create(form);
        }
        ObjectNode intent = objects.find(path.size() == 1 ? form.get("payment_intent") : path.get(1));
        if (intent == null) {
            return Reply.invalid("resource_missing");
        }
        if (path.equals(List.of("refunds"))) {
            return refund(intent, form);
        }
        return intents.change(intent, path.getLast(), form, declines);
    }

    private void disputeIfDue(ObjectNode intent) {
        String method = text(intent, "payment_method");
        if (method.contains("createDispute")) {
            openDispute(text(intent, "id"), method.endsWith("Inquiry"));
        }
    }

    /**
     * Disputes the whole amount of a payment, as the customer's bank would.
     *
     * @param isInquiry whether the bank only asks. If the shop fails to satisfy it, the inquiry becomes a chargeback
     * @return the ID of the dispute
     */
    public synchronized String openDispute(String intentId, boolean isInquiry) {
        ObjectNode intent = objects.get(intentId);
        ObjectNode dispute = about(
                intent, objects.made("du", "dispute"), intent.path("amount").asLong());
        dispute.putObject("evidence_details")
                .put("due_by", clock.instant().plus(Duration.ofDays(9)).getEpochSecond());
        enterDispute(dispute, isInquiry ? "warning_needs_response" : "needs_response", "charge.dispute.created");
        return text(dispute, "id");
    }

    private void enterDispute(ObjectNode dispute, String status, String event) {
        objects.enter(dispute.put("is_charge_refundable", status.matches("warning_.*|won")), status, event);
    }

    /** While the balance is low, the refund of a card waits until {@link #decide} ends it, and any other one fails. */
    public synchronized void lowBalance(boolean isLow) {
        isBalanceLow = isLow;
    }

    private Reply refund(ObjectNode intent, Map<String, String> form) {
        long left = intent.path("amount").asLong()
                - returned(intent).mapToLong(it -> it.path("amount").asLong()).sum();
        long amount = Long.parseLong(form.getOrDefault("amount", Long.toString(left)));
        if (objects.of("dispute", intent)
                .anyMatch(it -> text(it, "status").matches("needs_response|under_review|lost"))) {
            return Reply.invalid("charge_disputed");
        }
        if (!text(intent, "status").equals("succeeded") || amount < 1 || amount > left) {
            return Reply.invalid(left == 0 ? "charge_already_refunded" : "amount_too_large");
        }
        String method = text(intent, "payment_method");
        if (method.equals("pm_boleto")) {
            return Reply.invalid("charge_not_refundable");
        }
        if (isBalanceLow && !method.startsWith("pm_card")) {
            return Reply.invalid("balance_insufficient");
        }
        var refund = about(intent, withMetadata(objects.made("re", "refund"), form), amount)
                .put(
                        "doomed",
                        method.endsWith("refundFail")
                                && objects.of("refund", intent).findAny().isEmpty());
        if (isBalanceLow) {
            refund.put("pending_reason", "insufficient_funds");
        }
        Reply pending = objects.enter(refund, "pending", "refund.created");
        if (!method.endsWith("pendingRefund") && !isBalanceLow) {
            objects.enter(refund, "succeeded", "refund.updated");
        }
        return pending;
    }

    /**
     * Refunds part of a payment as a user of the Dashboard would.
     *
     * @return the ID of the refund; empty if Stripe would refuse it
     */
    public synchronized Optional<String> refundInDashboard(String intent, long amount) {
        return refund(objects.get(intent), Map.of("amount", Long.toString(amount)))
                                .status()
                        == 200
                ? objects.of("refund", objects.get(intent))
                        .map(it -> text(it, "id"))
                        .reduce((earlier, later) -> later)
                : Optional.empty();
    }

    /** Cancels a refund as a user of the Dashboard would, unless it has failed. */
    public synchronized void cancelRefund(String id) {
        ObjectNode refund = objects.get(id);
        if (text(refund, "status").matches("pending|succeeded")) {
            objects.enter(
                    refund.put("doomed", false).put("failure_reason", "merchant_request"),
                    "canceled",
                    "refund.updated");
        }
    }

    /** Changes an open dispute, as submitted evidence or the bank would. */
    public synchronized void updateDispute(String id, String status, @Nullable Instant dueBy) {
        ObjectNode dispute = objects.get(id);
        dispute.putObject("evidence_details").put("due_by", dueBy == null ? null : dueBy.getEpochSecond());
        enterDispute(dispute, status, "charge.dispute.updated");
    }

    /** Where the customer returns from the page of this intent; empty unless it waits for a redirect. */
    synchronized String returnUrlOf(String intent) {
        return objects.has(intent)
                ? objects.get(intent)
                        .at("/next_action/redirect_to_url/return_url")
                        .asText("")
                : "";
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
                        it.put("doomed", false).putNull("pending_reason"),
                        arrives ? "succeeded" : "failed",
                        arrives ? "refund.updated" : "refund.failed");
            case "dispute" -> decideDispute(it, succeeds);
            default -> intents.decide(it, succeeds);
        }
    }

    private void decideDispute(ObjectNode dispute, boolean isWon) {
        if (!text(dispute, "status").startsWith("warning_")) {
            enterDispute(dispute, isWon ? "won" : "lost", "charge.dispute.closed");
        } else if (isWon) {
            enterDispute(dispute, "warning_closed", "charge.dispute.closed");
        } else {
            enterDispute(dispute, "needs_response", "charge.dispute.updated");
        }
    }

    /** The money that moved for orders. Payments without an {@code order_id} belong to other systems. */
    public synchronized List<Line> lines() {
        var lines = new ArrayList<Line>();
        for (String id : objects.intents()) {
            ObjectNode intent = objects.get(id);
            if (!intent.path("metadata").has("order_id")) {
                continue;
            }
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

    /** Goes on from an event of an earlier run. */
    synchronized void remember(ObjectNode event) {
        objects.remember(event);
    }
}
