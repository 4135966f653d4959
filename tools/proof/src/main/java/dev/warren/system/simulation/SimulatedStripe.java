package dev.warren.system.simulation;

import com.stripe.exception.ApiConnectionException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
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
import dev.warren.system.check.Books;
import dev.warren.system.check.collect.StripeLedger;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Production's client for Stripe before the stand-in, with chance in place of a network. No webhook ever comes. */
final class SimulatedStripe extends HttpClient implements Acquirer {
    static final Parts PARTS = new Parts() {
        @Override
        Acquirer acquirer(Chance chance, Clock clock) {
            return new SimulatedStripe(chance, clock);
        }
    };

    private static final String NOWHERE = "http://127.0.0.1";

    private final Chance chance;
    private final StripeBooks books;
    private final StripeGate gate;

    private SimulatedStripe(Chance chance, Clock clock) {
        this.chance = chance;
        this.books = new StripeBooks(clock, NOWHERE, event -> {});
        this.gate = new StripeGate(books, clock);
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
        return List.of("pm_card_visa", "pm_card_visa", "pm_card_threeDSecure2Required", StripeBooks.debit(user))
                .get(chance.below(4));
    }

    @Override
    public boolean isLate() {
        return gate.isLate() || !books.undecided().isEmpty();
    }

    @Override
    public void catchUp() {
        gate.catchUp();
        books.undecided().stream()
                .filter(it -> chance.below(8) == 0)
                .forEach(it -> books.decide(it.get("id").asText(), chance.below(3) > 0));
    }

    @Override
    public List<Books.Entry> ledger() {
        return StripeLedger.entries(books.lines());
    }
}
