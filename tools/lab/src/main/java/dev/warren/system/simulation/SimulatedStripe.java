package dev.warren.system.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.exception.ApiConnectionException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.stripe.StripeApi;
import dev.warren.payments.provider.stripe.StripeProvider;
import dev.warren.payments.provider.stripe.StripeSettings;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.system.check.Ledger;
import dev.warren.system.rig.StripeLedger;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The production client with the fake Stripe server, and random network faults. Only refunds and disputes have
 * webhooks.
 */
final class SimulatedStripe extends HttpClient implements Acquirer {
    static final Parts PARTS = new WithStripe();

    /** Production's parts, paid through Stripe. */
    static class WithStripe extends Parts {
        @Override
        Acquirer acquirer(Chance chance, Clock clock) {
            return new SimulatedStripe(chance, clock);
        }
    }

    private static final String NOWHERE = "http://127.0.0.1";

    private final Chance chance;
    private final StripeBooks books;
    private final StripeGate gate;
    private final StripeSignals signals;
    private final RefundingStaff staff;

    /** The intents whose customers never complete their authentication. */
    private final Set<String> abandoned = new HashSet<>();

    private SimulatedStripe(Chance chance, Clock clock) {
        this.chance = chance;
        this.signals = new StripeSignals(clock);
        this.books = new StripeBooks(clock, NOWHERE, this::notice);
        this.staff = new RefundingStaff(chance, books);
        this.gate = new StripeGate(books, clock);
    }

    private void notice(JsonNode event) {
        JsonNode it = event.at("/data/object");
        if (it.path("status").asText().equals("requires_action") && chance.below(3) == 0) {
            abandoned.add(it.path("id").asText());
        }
        signals.notice(it);
        staff.notice(it);
    }

    @Override
    public void offer(Shop world, Services services, List<Runnable> steps) {
        signals.offer(world, services, steps);
        staff.offer(steps);
    }

    @Override
    public boolean isDone() {
        return signals.areDone() && staff.areDone();
    }

    @Override
    public boolean hasReturns(OrderId order) {
        return signals.concerned(order);
    }

    @Override
    public PaymentProvider client() {
        var settings = new StripeSettings(StripeGate.KEY, null, false, NOWHERE, NOWHERE, 25, Duration.ofMinutes(5));
        return new StripeProvider(new StripeApi(settings, Duration.ofSeconds(1), this), settings);
    }

    @Override
    public StripeResponse request(StripeRequest request) throws ApiConnectionException {
        var reply = gate.answer(
                URI.create(request.url().toString()),
                name -> request.headers().firstValue(name).orElse(null),
                request.content() == null ? null : request.content().stringContent(),
                luck());
        if (reply.status() == 0) {
            throw new ApiConnectionException("the connection was reset");
        }
        return new StripeResponse(reply.status(), HttpHeaders.of(reply.headers()), reply.body());
    }

    private Luck luck() {
        if (chance.happens(Fault.PROVIDER_AWAY)) {
            return List.of(Luck.FAILS_BEFORE, Luck.UNREACHABLE, Luck.TOO_MANY).get(chance.below(3));
        }
        if (chance.happens(Fault.PROVIDER_REPLY_LOST)) {
            return chance.below(2) == 0 ? Luck.FAILS_AFTER : Luck.CUT;
        }
        if (chance.happens(Fault.PROVIDER_LATE)) {
            return Luck.LATE;
        }
        return chance.happens(Fault.PROVIDER_DECLINES) ? Luck.DECLINES : Luck.NONE;
    }

    @Override
    public String method(UserId user) {
        return List.of(
                        "pm_card_visa",
                        "pm_card_visa",
                        "pm_card_threeDSecure2Required",
                        StripeBooks.debit(user),
                        "pm_card_createDispute")
                .get(chance.below(5));
    }

    @Override
    public boolean isLate() {
        return gate.isLate() || !undecided().isEmpty();
    }

    private List<String> undecided() {
        return books.undecided().stream()
                .map(it -> it.get("id").asText())
                .filter(id -> !abandoned.contains(id))
                .toList();
    }

    @Override
    public void catchUp() {
        gate.catchUp();
        undecided().stream().filter(it -> chance.below(8) == 0).forEach(it -> books.decide(it, chance.below(3) > 0));
    }

    @Override
    public List<Ledger.Entry> ledger() {
        return StripeLedger.entries(books.lines());
    }
}
