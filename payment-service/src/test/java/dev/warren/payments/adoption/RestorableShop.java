package dev.warren.payments.adoption;

import com.fasterxml.uuid.Generators;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import dev.warren.events.OrderId;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.Fixtures;
import dev.warren.payments.ProviderCalls;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.stripe.StripeApi;
import dev.warren.payments.provider.stripe.StripeProvider;
import dev.warren.payments.provider.stripe.StripeSettings;
import dev.warren.payments.storage.LostPayments;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Restores;
import java.net.URI;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.sql.DataSource;

/** The payment table with its calls to the fake Stripe, without a network. Payments are in memory, so that a test can lose them. */
final class RestorableShop extends HttpClient {
    private static final String NOWHERE = "http://127.0.0.1";

    Instant now = Fixtures.START;
    final StripeBooks books = new StripeBooks(() -> now, NOWHERE, event -> {});
    final Map<OrderId, Payment> payments = new HashMap<>();
    final List<String> requests = new ArrayList<>();
    Function<String, Luck> luck = request -> Luck.NONE;
    boolean canSearch = true;
    int pageSize = 100;
    PaymentProvider provider;

    private final StripeGate gate = new StripeGate(books, () -> now);
    private final DataSource database;

    RestorableShop(DataSource database) {
        var settings = new StripeSettings(StripeGate.KEY, null, false, NOWHERE, NOWHERE, 25, Duration.ofMinutes(5));
        this.provider = new StripeProvider(new StripeApi(settings, Duration.ofSeconds(1), this), settings);
        this.database = database;
    }

    OrderId newOrder() {
        return new OrderId(Generators.timeBasedEpochGenerator().construct(now.toEpochMilli()));
    }

    /** Decides the input and the results of its calls, and returns the payment as the API shows it. */
    PaymentSummary submit(PaymentInput input) {
        switch (new PaymentDecider(Fixtures.TERMS).decide(payments.get(input.orderId()), input, now)) {
            case Ignored<Payment, ProviderCall> nothing -> {}
            case Contradiction<Payment, ProviderCall> it -> throw new AssertionError(it.reason());
            case Decided<Payment, ProviderCall> it -> {
                payments.put(input.orderId(), it.state());
                it.effects().forEach(call -> submit(calls().perform(call)));
            }
        }
        return PaymentSummary.of(payments.get(input.orderId()));
    }

    PaymentSummary retryAtDeadline(OrderId order) {
        now = payments.get(order).deadline();
        return submit(new PaymentInput.DeadlinePassed(order));
    }

    private ProviderCalls calls() {
        var clock = Clock.fixed(now, ZoneOffset.UTC);
        var lost = new LostPeriods(new Restores(database), new LostPayments(database), provider, Fixtures.TERMS, clock);
        return new ProviderCalls(provider, clock, new Adoption(provider, lost, Fixtures.TERMS, clock));
    }

    /** Loses every payment, and lets time pass. Nothing records it. */
    void lose(Duration outage) {
        payments.clear();
        requests.clear();
        now = now.plus(outage);
    }

    /** Loses every payment, and records the restore half a minute later, when a search still finds none of them. */
    void restore() throws SQLException {
        lose(Duration.ofSeconds(30));
        Sql.transact(database, it -> Sql.update(it, "insert into restores values (?, ?)", now, Fixtures.START));
    }

    /** Charges and refunds, in cents. */
    List<Long> ledger() {
        return books.lines().stream().map(StripeBooks.Line::amount).toList();
    }

    @Override
    public StripeResponse request(StripeRequest request) {
        String line = request.method() + " " + request.url().getPath();
        requests.add(line);
        if (!canSearch && line.endsWith("/search")) {
            return new StripeResponse(400, HttpHeaders.of(Map.of()), """
                    {"error": {"type": "invalid_request_error"}}""");
        }
        var reply = gate.answer(
                URI.create(request.url().toString().replace("limit=100", "limit=" + pageSize)),
                name -> request.headers().firstValue(name).orElse(null),
                request.content() == null ? null : request.content().stringContent(),
                luck.apply(line));
        if (reply.body().contains("idempotency_error")) {
            throw new AssertionError(line + " used a key again with other parameters");
        }
        return new StripeResponse(reply.status(), HttpHeaders.of(reply.headers()), reply.body());
    }
}
